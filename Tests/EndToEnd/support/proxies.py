"""Proxies on loopback: Debian's tinyproxy and microsocks, and a relay with limited bandwidth."""

import contextlib
import socket
import subprocess
import threading
import time

from driver.processes import bound_to_parent
from driver.waiting import free_ports, pause, wait_until


class Proxy:
    """tinyproxy (`http`) or microsocks (`socks5`); runs inside a `with` block."""

    def __init__(self, scheme, directory, credentials=None):
        [self.port] = free_ports(1)
        self.url = f"{scheme}://127.0.0.1:{self.port}"
        self.log = directory / f"proxy{self.port}.log"
        self.process = None
        if scheme == "http":
            settings = directory / f"proxy{self.port}.conf"
            lines = [f"Port {self.port}", "Listen 127.0.0.1", "Timeout 60", "LogLevel Connect"]
            if credentials:
                lines.append("BasicAuth " + " ".join(credentials))
            settings.write_text("\n".join(lines) + "\n")
            self.command = ["tinyproxy", "-d", "-c", str(settings)]
        else:
            self.command = ["microsocks", "-i", "127.0.0.1", "-p", str(self.port)]
            if credentials:
                self.command += ["-u", credentials[0], "-P", credentials[1]]

    def __enter__(self):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                bound_to_parent(self.command), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        wait_until("the proxy listens", self._listens)
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def _listens(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0


class SlowLink:
    """Relays connections to a loopback port at `rate` bytes per second, for each connection and
    direction. A connection goes silent after `budget` bytes in one direction."""

    def __init__(self, port):
        self.target = ("127.0.0.1", port)
        self.rate = self.budget = float("inf")
        self.reply_piece_bytes = 16 << 10
        self.listener = socket.socket()
        self.listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 32 << 10)
        self.listener.bind(("127.0.0.1", 0))
        self.listener.listen()
        self.url = f"http://127.0.0.1:{self.listener.getsockname()[1]}"
        self.sockets = [self.listener]

    def __enter__(self):
        threading.Thread(target=self._accept, daemon=True).start()
        return self

    def __exit__(self, *_):
        for each in self.sockets:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)
            each.close()

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                client, _ = self.listener.accept()
                server = socket.create_connection(self.target)
                self.sockets += [client, server]
                for ends in ((client, server, 16 << 10), (server, client, self.reply_piece_bytes)):
                    threading.Thread(target=self._copy, args=ends, daemon=True).start()

    def _copy(self, source, sink, piece_bytes):
        copied, due = 0, 0
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(piece_bytes):
                copied = copied + len(data) if self.budget < float("inf") else 0
                if copied > self.budget:
                    return
                due = max(due, time.monotonic() - 0.001) + len(data) / self.rate
                pause(max(0, due - time.monotonic()))
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)
