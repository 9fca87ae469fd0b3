"""A local push service for Firefox, which then subscribes and decrypts as it does at Mozilla's."""

import http.server
import json
import threading
import uuid

from EndToEnd.support.push_service import encode
from websockets.sync.server import serve


class FirefoxPush:
    """Passes each push, still encrypted, to the Firefox that has these `preferences`."""

    def __init__(self):
        service = self

        class Endpoint(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                service.browser.send(json.dumps({
                    "messageType": "notification", "channelID": self.path[1:],
                    "version": uuid.uuid4().hex,
                    "headers": {"encoding": self.headers["Content-Encoding"]},
                    "data": encode(self.rfile.read(int(self.headers["Content-Length"])))}))
                self.send_response(201)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *arguments):
                pass

        self.endpoints = http.server.HTTPServer(("127.0.0.1", 0), Endpoint)
        self.sockets = serve(self._talk, "127.0.0.1", 0, subprotocols=["push-notification"])
        self.preferences = {
            "dom.push.serverURL": f"ws://127.0.0.1:{self.sockets.socket.getsockname()[1]}/",
            "dom.push.testing.allowInsecureServerURL": True,
            "dom.push.connection.enabled": True,
            "permissions.default.desktop-notification": 1,
            "alerts.useSystemBackend": False}

    def _talk(self, connection):
        self.browser = connection
        for message in map(json.loads, connection):
            kind, channel = message.get("messageType"), message.get("channelID")
            if kind in ("hello", "register", "unregister"):
                connection.send(json.dumps({
                    "messageType": kind, "status": 200, "uaid": "test", "use_webpush": True,
                    "channelID": channel,
                    "pushEndpoint": f"http://127.0.0.1:{self.endpoints.server_port}/{channel}"}))

    def __enter__(self):
        for server in (self.endpoints, self.sockets):
            threading.Thread(target=server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *error):
        self.sockets.shutdown()
        self.endpoints.shutdown()
        self.endpoints.server_close()
