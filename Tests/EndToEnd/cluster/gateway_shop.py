"""A shop whose nodes each reach the fake Telegram server through a gateway that can fail."""

import contextlib
import json
import socket
import threading
import time
from http.server import BaseHTTPRequestHandler

from desk import Desk, new_user
from driver.api import request
from driver.menus import buttons, end, handover, publish, question
from driver.waiting import free_ports, wait_until

MENU = {"start": "main", "steps": [
    buttons("main", "Welcome", ("Talk to a person", "order"), ("Shipping", "shipping")),
    question("order", "Order number?", "number", "order", "team", retry="Digits, please"),
    handover("team", "One moment"), end("shipping", "Two days")]}


class Trap:
    """Catches the next call that contains a text, and holds its response until `release` is set."""

    def __init__(self, text, delivers, status):
        self.text, self.delivers, self.status = text.encode(), delivers, status
        self.caught, self.release = threading.Event(), threading.Event()


class Gateway:
    """One node's route. `failed` lists the methods of the calls that an outage has swallowed."""

    def __init__(self, target, traps):
        self.target, self.traps = target, traps
        [self.port] = free_ports(1)
        self.outage, self.failed, self.sockets = "refused", [], []
        self.delay = None
        self.set_outage(None)

    def set_outage(self, outage):
        """Takes "502", "refused", "silence", or None to end the outage."""
        before, self.outage = self.outage, outage
        if outage == "refused":
            while self.sockets:
                with self.sockets.pop(0) as each, contextlib.suppress(OSError):
                    each.shutdown(socket.SHUT_RDWR)
        elif before == "refused":
            listener = socket.create_server(("127.0.0.1", self.port))
            self.sockets.append(listener)
            threading.Thread(target=self._accept, args=[listener], daemon=True).start()

    def _accept(self, listener):
        with contextlib.suppress(OSError):
            while True:
                client, address = listener.accept()
                self.sockets.append(client)
                threading.Thread(target=Call, args=[client, address, self], daemon=True).start()


class Call(BaseHTTPRequestHandler):
    """Serves one connection to a `Gateway`."""

    protocol_version = "HTTP/1.1"

    def handle(self):
        with contextlib.suppress(OSError):
            super().handle()

    def do_POST(self):
        gateway = self.server
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if outage := gateway.outage:
            gateway.failed.append(self.path.rsplit("/", 1)[1])
            if outage == "502":
                self.respond(502, b"Bad Gateway")
            return
        trap = next((each for each in gateway.traps
                     if each.text in body and not each.caught.is_set()), None)

        def deliver():
            return request(
                gateway.target, self.command, self.path, dict(self.headers), body, timeout=90)

        response = deliver() if not trap or trap.delivers else None
        if trap:
            trap.caught.set()
            trap.release.wait()
        if gateway.delay:
            gateway.delay(self.path)
        if trap and trap.status:
            self.respond(trap.status, json.dumps(
                {"ok": False, "error_code": trap.status, "description": "Failed"}).encode())
        else:
            response = response or deliver()
            self.respond(response.status, response.body)

    do_GET = do_POST

    def respond(self, status, body):
        head = f"HTTP/1.1 {status} -\r\nContent-Length: {len(body)}\r\n\r\n"
        self.wfile.write(head.encode() + body)


class Shop:
    """Starts a cluster that has `own_telegram`. Agents and the webhook use the node `entry`."""

    def __init__(self, cluster):
        self.cluster, self.standin, self.traps = cluster, cluster.standin, []
        self.gateways = {node: Gateway(self.standin.url, self.traps) for node in cluster.nodes}
        for node, gateway in self.gateways.items():
            node.configuration["telegram"] = {"apiURL": f"http://127.0.0.1:{gateway.port}"}
            node.path.write_text(json.dumps(node.configuration))
        cluster.start()
        self.desk = Desk(cluster, self.standin, ["Ana"])
        self.bot, self.project = self.desk.bot, f"/api/v1/projects/{self.desk.id}"
        self.standin.configure(self.bot, rate_limited=False)
        self.leader = cluster.wait_leader()
        self.followers = [node for node in cluster.nodes if node is not self.leader]
        self.entry = (self.followers or cluster.nodes)[0]
        self.admin = self.desk.admin.at(self.entry.url)
        self.admin.post(f"{self.project}/webhook", {"url": self.entry.url + self.desk.path})

    def close(self):
        for trap in self.traps:
            trap.release.set()
        self.set_outage("refused")

    def set_outage(self, outage):
        for gateway in self.gateways.values():
            gateway.set_outage(outage)

    def slow_down(self, node, seconds):
        """Delays a node's responses, counting skipped time. Returns a growing list of the paths."""
        paths = []

        def now():
            return time.monotonic() + self.cluster.skipped

        def delay(path):
            due = now() + seconds
            wait_until("the response is due", lambda: now() >= due)
            paths.append(path)

        self.gateways[node].delay = delay
        return paths

    def failed_calls(self, method):
        return sum(gateway.failed.count(method) for gateway in self.gateways.values())

    def hold(self, text, delivers=True, status=None):
        """Holds Telegram's confirmation of the next message with this text, or else its call."""
        self.traps.append(Trap(text, delivers, status))
        return self.traps[-1]

    def fail(self, text, status=502, delivers=False):
        """Responds with an error to the next message with this text."""
        self.traps.append(Trap(text, delivers, status))
        self.traps[-1].release.set()
        return self.traps[-1]

    def wait_caught(self, *traps):
        wait_until("the calls begin", lambda: all(trap.caught.is_set() for trap in traps))

    def publish_menu(self):
        self.admin.put(f"{self.project}/customer-schema", {
            "fields": [{"key": "order", "label": "Order", "type": "number"}]})
        publish(self.admin, self.desk.id, MENU)
        self.desk.wait_known()

    def write(self, user, text):
        self.standin.customer_writes(self.bot, user, text)

    def press(self, user, label):
        return self.standin.press(self.bot, user, label)

    def wait_updates_accepted(self):
        wait_until("Telegram's queue is empty", lambda: not self.standin.get(
            f"/bot{self.desk.token}/getWebhookInfo")["result"]["pending_update_count"])

    def visitor(self):
        """A new customer who starts the bot."""
        user = new_user()
        self.write(user, "/start")
        return user

    def customer(self):
        """A new customer whose session is open. The shop must not have a menu yet."""
        user = self.visitor()
        wait_until("the session opens", lambda: self.session(user))
        return user

    def session(self, user):
        """The customer's open session, if agents have it in their lists."""
        return next((each for each in self.admin.sessions("all", project=self.desk.id, fresh=1)
                     if each["customer"]["id"] == str(user)), None)

    def reply(self, user, text):
        self.admin.post(f"/api/v1/sessions/{self.session(user)['id']}/reply", {"text": text})

    def upload(self, user, node, name):
        path = f"/api/v1/sessions/{self.session(user)['id']}/files?kind=document&name={name}"
        headers = self.admin.at(node.url).browser_headers()
        return request(node.url, "POST", path,
                       {**headers, "Content-Type": "application/octet-stream"}, bytes(1000))

    def broadcast(self, text, **more):
        """Starts a broadcast to all customers, and returns its path."""
        segment = self.admin.post(f"{self.project}/segments", {"name": text, "filter": {}})
        made = self.admin.post(f"{self.project}/broadcasts", {
            "name": text, "segmentId": segment["id"], "text": text, **more})
        path = f"{self.project}/broadcasts/{made['id']}"
        self.admin.post(f"{path}/start")
        return path

    def subscriber(self):
        """A new customer whose session is completed."""
        user = self.customer()
        session = self.session(user)
        self.admin.act(session, "complete")
        return user

    def report(self, broadcast):
        return {name: count for name, count in self.admin.get(broadcast)["report"].items() if count}

    def received(self, user):
        return [each.get("text") or each["kind"]
                for each in self.standin.chat(self.bot, user) if each["from"] == "bot"]

    def deliveries(self, user):
        history = self.admin.history(self.session(user)["id"])
        return [item["delivery"] for item in history if item.get("outbox")]

    def outcomes(self, user):
        """Like `deliveries`, but waits until all have ended."""
        wait_until("the deliveries end",
                   lambda: not {"queued", "sending"} & set(self.deliveries(user)))
        return self.deliveries(user)

    def counter(self, name):
        """The sum of a metric over the running nodes."""
        pages = [request(f"http://{node.operations}", "GET", "/metrics").body.decode()
                 for node in self.cluster.running()]
        return sum(int(line.split()[1]) for page in pages for line in page.splitlines()
                   if line.startswith(f"roundhouse_{name}_total "))
