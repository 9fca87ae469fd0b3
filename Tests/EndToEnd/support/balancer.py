"""A balancer in front of a cluster: each request goes to the next node."""

import http.server
import itertools
import threading

from driver.api import request

# What belongs to one connection, or is written anew.
OWN = ("connection", "content-length", "transfer-encoding")


class Balancer:
    """Listens on a free port of this machine until it is closed."""

    def __init__(self, cluster):
        # (path, least index that was asked for, index of the node that answered), in order.
        self.passed = []
        nodes = itertools.cycle(cluster.nodes)
        balancer = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def pass_on(self):
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                answer = request(
                    next(nodes).url, self.command, self.path, dict(self.headers), body or None)
                balancer.passed.append((
                    self.path, int(self.headers.get("Roundhouse-At-Least", 0)),
                    int(answer.headers["Roundhouse-Index"])))
                self.send_response_only(answer.status)
                for name, value in answer.headers.items():
                    if name.lower() not in OWN:
                        self.send_header(name, value)
                self.send_header("Content-Length", str(len(answer.body)))
                self.end_headers()
                self.wfile.write(answer.body)

            do_GET = do_POST = do_PUT = pass_on

            def log_message(self, *arguments):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.daemon_threads = True
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_address[1]}"

    def close(self):
        """Listens no more."""
        self.server.shutdown()
        self.server.server_close()
