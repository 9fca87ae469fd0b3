"""A request whose response is read later, so that a test can act or skip time in between."""

import contextlib
import http.client
import json
import urllib.parse

from driver.api import Answer


class PendingRequest:
    """Sends a request over plain HTTP, with the cookie of an `Api`."""

    def __init__(self, api, method, path, body=None, headers=None):
        fields = {"Content-Type": "application/json", **(headers or {})}
        if api.cookie:
            fields["Cookie"] = api.cookie
        self.connection = http.client.HTTPConnection(
            urllib.parse.urlsplit(api.url).netloc, timeout=30)
        self.connection.request(
            method, path, None if body is None else json.dumps(body).encode(), fields)

    def response(self):
        """Waits for the response, whatever its status."""
        with contextlib.closing(self.connection):
            return Answer(self.connection.getresponse())
