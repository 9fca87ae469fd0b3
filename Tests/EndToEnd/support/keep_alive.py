"""A small HTTP client for thousands of requests, which `http.client` makes five times as costly."""

import socket
import urllib.parse
from collections.abc import Mapping
from typing import NamedTuple


class Response(NamedTuple):
    """The names of the headers are in lower case."""

    status: int
    headers: dict[str, str]
    body: bytes


class Connection:
    """One plain connection, which is opened again after the server has closed it."""

    def __init__(self, url: str) -> None:
        self.host = urllib.parse.urlsplit(url).netloc
        self._open()

    def _open(self) -> None:
        host, port = self.host.split(":")
        self.socket = socket.create_connection((host, int(port)), timeout=30)
        self.reader = self.socket.makefile("rb")

    def close(self) -> None:
        self.reader.close()
        self.socket.close()

    def request(self, method: str, target: str, headers: Mapping[str, str] | None = None,
                body: bytes = b"") -> Response:
        self.send(method, target, headers, body)
        return self.receive()

    def send(self, method: str, target: str, headers: Mapping[str, str] | None = None,
             body: bytes = b"") -> None:
        """Sends a request without waiting for its response. HEAD is not supported."""
        fields = {"Host": self.host, **(headers or {})}
        if body:
            fields["Content-Length"] = str(len(body))
        head = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
        self.socket.sendall(f"{method} {target} HTTP/1.1\r\n{head}\r\n".encode() + body)

    def receive(self) -> Response:
        status, headers = int(self.reader.readline().split()[1]), {}
        while line := self.reader.readline().rstrip():
            name, _, value = line.decode().partition(": ")
            headers[name.lower()] = value
        body = self.reader.read(int(headers.get("content-length", 0)))
        if headers.get("transfer-encoding") == "chunked":
            while size := int(self.reader.readline(), 16):
                body += self.reader.read(size + 2)[:-2]
            self.reader.readline()
        if headers.get("connection") == "close":
            self.close()
            self._open()
        return Response(status, headers, body)
