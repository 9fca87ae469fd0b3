"""A tracker and Meta's Conversions API in one server on this machine."""

import dataclasses
import http.server
import json
import threading
import urllib.parse

from driver.waiting import wait_until


@dataclasses.dataclass
class Call:
    """One request, and the status of its response."""

    target: str
    body: dict | None
    status: int

    @property
    def query(self):
        query = urllib.parse.urlsplit(self.target).query
        return dict(urllib.parse.parse_qsl(query, keep_blank_values=True))


class AdPlatform:
    """Records requests until it is closed."""

    def __init__(self):
        self.calls = []
        # Gives the status and the JSON body of a response. It may block.
        self.answer = lambda target: (200, {})
        platform = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                call = Call(self.path, json.loads(sent) if sent else None, 0)
                platform.calls.append(call)
                call.status, document = platform.answer(self.path)
                body = json.dumps(document).encode()
                self.send_response(call.status)
                self.send_header("Content-Length", str(len(body)))
                self.send_header("Connection", "close")
                self.end_headers()
                self.wfile.write(body)

            def do_POST(self):
                self.do_GET()

            def log_message(self, *arguments):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_address[1]}"
        # The node settings that send postbacks and Meta's events here.
        self.settings = {"hooks": {"allowPrivate": True, "metaURL": f"{self.url}/v27.0"}}

    def received(self, prefix):
        """The requests whose path begins like this."""
        return [call for call in self.calls if call.target.startswith(prefix)]

    def wait(self, prefix, count, seconds=20):
        """Waits for so many of those requests, and returns all."""
        wait_until(f"{count} requests to {prefix}",
                   lambda: len(self.received(prefix)) >= count, seconds)
        return self.received(prefix)

    def close(self):
        self.server.shutdown()
        self.server.server_close()
