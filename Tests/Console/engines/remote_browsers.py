"""Starts Debian's Firefox and WebKitGTK, which Playwright cannot drive, and sends them commands.

Both implement the commands of W3C WebDriver. WebKitGTK takes them over HTTP. Firefox takes them
over its own Marionette protocol, because Debian does not package geckodriver.
"""

import contextlib
import http.client
import json
import os
import shutil
import signal
import socket
import subprocess

from driver.privileges import NeedsRoot
from driver.processes import faked_clock
from driver.waiting import free_ports, wait_until
from firefox_push import FirefoxPush

START_SECONDS = COMMAND_SECONDS = 120
# Each command's name in Marionette, and its method and path in WebDriver.
COMMANDS = {
    "navigate": ("WebDriver:Navigate", "POST", "/url"),
    "script": ("WebDriver:ExecuteScript", "POST", "/execute/sync"),
    "actions": ("WebDriver:PerformActions", "POST", "/actions"),
    "resize": ("WebDriver:SetWindowRect", "POST", "/window/rect"),
    "screenshot": ("WebDriver:TakeScreenshot", "GET", "/screenshot"),
    "delete cookies": ("WebDriver:DeleteAllCookies", "DELETE", "/cookie"),
}
FIREFOX_PREFERENCES = {
    "media.autoplay.default": 0,
    "media.navigator.streams.fake": True,
    "media.navigator.permission.disabled": True,
    # Every other name resolves to this machine, so Firefox cannot call its maker's services.
    "network.dns.forceResolve": "127.0.0.1",
    "dom.ipc.processPrelaunch.enabled": False,
    "fission.autostart": False,
}


class BrowserError(Exception):
    """The browser refused a command, or a script threw."""


@contextlib.contextmanager
def running(package, command, directory, variables=None, **options):
    """Runs a program with `directory` as its home, and ends it together with its children."""
    if not shutil.which(command[0]):
        raise NeedsRoot(f"to install {package} (cluster/prepare test)")
    environment = {"PATH": os.environ["PATH"], "HOME": str(directory), "LANG": "C.UTF-8"}
    environment |= faked_clock()
    with (directory / f"{package}.log").open("wb") as log:
        # Threads that do not preempt each other use less processor time.
        process = subprocess.Popen(
            ["chrt", "--batch", "0", *command], env=environment | (variables or {}), stderr=log,
            start_new_session=True, **{"stdout": log, **options})
    with process:
        try:
            yield process
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)


def connect(port):
    def attempt():
        with contextlib.suppress(ConnectionRefusedError):
            return socket.create_connection(("127.0.0.1", port), COMMAND_SECONDS)
    return wait_until("the browser listens", attempt, START_SECONDS)


@contextlib.contextmanager
def firefox(directory, preferences):
    """Yields a function that runs one of COMMANDS in a new Firefox."""
    [port] = free_ports(1)
    preferences = {**FIREFOX_PREFERENCES, **preferences, "marionette.port": port}
    (directory / "user.js").write_text("".join(
        f'user_pref("{name}", {json.dumps(value)});\n' for name, value in preferences.items()))
    program = ["firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", directory]
    with (running("firefox-esr", program, directory), connect(port) as connection,
          connection.makefile("rb") as stream):
        def receive():
            length = b"".join(iter(lambda: stream.read(1).strip(b":"), b""))
            return json.loads(stream.read(int(length)))

        def call(name, parameters):
            packet = json.dumps([0, 1, name, parameters]).encode()
            connection.sendall(b"%d:%s" % (len(packet), packet))
            _, _, error, result = receive()
            if error:
                raise BrowserError(error["message"])
            return result.get("value")

        receive()
        call("WebDriver:NewSession", {})
        yield lambda command, **parameters: call(COMMANDS[command][0], parameters)


@contextlib.contextmanager
def webkit(directory):
    """Yields a function that runs one of COMMANDS in a new WebKitGTK, on a display of its own."""
    [port] = free_ports(1)

    def call(method, path, parameters):
        client = http.client.HTTPConnection("127.0.0.1", port, timeout=COMMAND_SECONDS)
        with contextlib.closing(client):
            client.request(method, path, json.dumps(parameters) if method == "POST" else None)
            response = client.getresponse()
            value = json.load(response)["value"]
        if response.status != http.HTTPStatus.OK:
            raise BrowserError(f"{value['error']}: {value['message']}")
        return value

    screen = ["Xvfb", "-displayfd", "1", "-screen", "0", "1600x1200x24", "-nolisten", "tcp"]
    with running("xvfb", screen, directory, stdout=subprocess.PIPE) as display:
        variables = {
            "DISPLAY": f":{int(display.stdout.readline())}", "NO_AT_BRIDGE": "1",
            "WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
        with running(
                "webkit2gtk-driver", ["WebKitWebDriver", f"--port={port}"], directory, variables):
            connect(port).close()
            session = "/session/" + call("POST", "/session", {"capabilities": {}})["sessionId"]
            yield lambda command, **parameters: call(
                COMMANDS[command][1], session + COMMANDS[command][2], parameters)


@contextlib.contextmanager
def firefox_with_push(directory):
    with FirefoxPush() as service, firefox(directory, service.preferences) as command:
        yield command


ENGINES = {"firefox": firefox_with_push, "webkit": webkit}
