"""nginx, HAProxy and Caddy with the files from cluster/proxies, in front of a local cluster."""

import contextlib
import json
import os
import pathlib
import re
import signal
import socket
import ssl
import subprocess
from collections.abc import Callable, Iterator

from driver.api import request
from driver.processes import ROOT, Cluster, Node, bound_to_parent
from driver.waiting import free_ports, wait_until
from pebble import Pebble

SHIPPED = ROOT / "cluster" / "proxies"
CADDY = "/usr/bin/caddy"
# The parts of Debian's nginx.conf and haproxy.cfg into which the shipped files are installed.
NGINX_MAIN = """
daemon off; worker_processes 2; pid {folder}/nginx.pid; error_log stderr;
user {user};
events {{}}
http {{
    access_log off;
    client_body_temp_path {folder}/body; proxy_temp_path {folder}/proxy;
    fastcgi_temp_path {folder}/fastcgi; scgi_temp_path {folder}/scgi;
    uwsgi_temp_path {folder}/uwsgi;
    include {folder}/shipped;
}}
"""
HAPROXY_MAIN = """
global
    maxconn 256
    log stdout format raw local0
    stats socket ipv4@127.0.0.1:{admin_port} level admin
"""
CADDY_OPTIONS = """
    admin unix/admin.sock
    default_bind 127.0.0.1
    http_port {http_port}
    https_port {port}
    auto_https {automation}
    renew_interval 250ms
    grace_period 1s
    skip_install_trust
    ocsp_stapling off
"""


def issue_certificate(folder: pathlib.Path, name: str, subject: str, host: str) -> None:
    """Writes NAME.pem and NAME.key, signed by the folder's CA, which the first call creates."""
    # Caddy keeps the real clock when the tests move theirs forward.
    real_clock = {**os.environ, "STORM_WALL_SECONDS": "0"}

    def new_certificate(stem: str, common_name: str, *options: str) -> None:
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
             "-nodes", "-days", "2", "-subj", f"/CN={common_name}", "-keyout", f"{stem}.key",
             "-out", f"{stem}.pem", *options],
            cwd=folder, env=real_clock, check=True, capture_output=True)

    if not (folder / "ca.pem").exists():
        new_certificate("ca", "Test CA", "-addext", "keyUsage=keyCertSign")
    new_certificate(
        name, subject, "-CA", "ca.pem", "-CAkey", "ca.key",
        "-addext", "basicConstraints=CA:FALSE", "-addext", f"subjectAltName={host}")


def configure(node: Node, **settings: object) -> None:
    """Changes top-level settings of a node for its next start."""
    node.configuration.update(settings)
    node.path.write_text(json.dumps(node.configuration))
    node.url = node.configuration["public"]["url"]


def replace_once(text: str, pattern: str, replacement: str) -> str:
    text, count = re.subn(pattern, replacement, text)
    assert count == 1, pattern
    return text


class LoadBalancer:
    """One URL for a cluster. Configures the nodes, which must not be running yet."""

    shipped_file: str
    host = "127.0.0.1"
    # `roundhouse init` certifies either a host name or, as for these nodes, an IP address.
    nodes_by_address: tuple[int, ...] = (3,)

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.folder = cluster.directory / "balancer"
        self.folder.mkdir()
        self.log = self.folder / "log"
        self.port, self.admin_port = free_ports(2)
        self.url = f"https://{self.host}:{self.port}"
        issue_certificate(self.folder, "public", "Proxy", "IP:127.0.0.1")
        self.tls = ssl.create_default_context(cafile=self.folder / "ca.pem")
        for node in cluster.nodes:
            name = f"node{node.number}"
            by_address = node.number in self.nodes_by_address
            host = "IP:127.0.0.1" if by_address else f"DNS:{name}.example.com"
            issue_certificate(self.folder, name, f"Roundhouse node {node.number} of local", host)
            configure(node, trustedProxies=["127.0.0.1"], public={
                "listen": node.public, "url": self.url,
                "certificateFile": str(self.folder / f"{name}.pem"),
                "keyFile": str(self.folder / f"{name}.key")})
        self.install()

    def install(self) -> None:
        """Writes the shipped file with the test's addresses and paths."""
        cluster = self.cluster
        text = (SHIPPED / self.shipped_file).read_text()
        text = re.sub(r"/etc/\w+/roundhouse/", f"{self.folder}/", text)
        text = text.replace("/var/log/nginx/access.log", str(self.log))
        text = re.sub(r"10\.0\.0\.(\d):8443", lambda match: cluster[int(match[1])].public, text)
        text = text.replace("node3.example.com", '"Roundhouse node 3 of local"')
        self.configuration = self.folder / "shipped"
        self.configuration.write_text(text.replace("0.0.0.0:443", f"127.0.0.1:{self.port}"))

    def command(self) -> list[str]:
        raise NotImplementedError

    def set_in_service(self, node: Node, is_in_service: bool) -> None:
        """Takes a node out, or puts it back, as docs/operating/upgrades.md describes."""
        raise NotImplementedError

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with self.log.open("ab") as log:
            # Linux shares the processors among sessions first. In the busy session of the tests,
            # TLS handshakes can exceed the shipped timeouts.
            self.process = subprocess.Popen(
                bound_to_parent(self.command()), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                start_new_session=True)
        try:
            wait_until("the load balancer serves", self._serves)
            yield
        finally:
            self.process.terminate()
            self.process.wait(15)

    def _serves(self) -> bool:
        assert self.process.poll() is None, self.log.read_text()
        return request(self.url, "GET", "/readyz", tls=self.tls).status == 200


class Nginx(LoadBalancer):
    shipped_file = "nginx.conf"

    def command(self) -> list[str]:
        main = self.folder / "main"
        # Under root, the workers would run as nobody and could not write to the folder.
        main.write_text(NGINX_MAIN.format(folder=self.folder, user=self.folder.owner()))
        return ["/usr/sbin/nginx", "-e", "stderr", "-p", str(self.folder), "-c", str(main)]

    def set_in_service(self, node: Node, is_in_service: bool) -> None:
        up, down = f"server {node.public} ", f"server {node.public} down "
        text = self.configuration.read_text()
        self.configuration.write_text(
            text.replace(down, up) if is_in_service else text.replace(up, down))
        old = self._workers()
        self.process.send_signal(signal.SIGHUP)
        # Until they shut down, the old workers accept requests and send them to the old nodes.
        wait_until("nginx has reloaded", lambda: old.isdisjoint(self._workers()))

    def _workers(self) -> set[str]:
        """The process IDs of the workers that accept connections."""
        workers = set()
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            # A process can exit while it is being read.
            with contextlib.suppress(OSError):
                if (f"\nPPid:\t{self.process.pid}\n" in (process / "status").read_text()
                        and b"shutting down" not in (process / "cmdline").read_bytes()):
                    workers.add(process.name)
        return workers


class HAProxy(LoadBalancer):
    shipped_file = "haproxy.cfg"

    def command(self) -> list[str]:
        chain, main = self.folder / "public.pem", self.folder / "main"
        chain.write_text(chain.read_text() + (self.folder / "public.key").read_text())
        main.write_text(
            HAPROXY_MAIN.format(admin_port=self.admin_port) + self.configuration.read_text())
        return ["/usr/sbin/haproxy", "-db", "-f", str(main)]

    def set_in_service(self, node: Node, is_in_service: bool) -> None:
        state = "ready" if is_in_service else "maint"
        with socket.create_connection(("127.0.0.1", self.admin_port), 10) as admin:
            admin.sendall(f"set server roundhouse/node{node.number} state {state}\n".encode())
            assert admin.makefile().read().strip() == ""


class CaddyMachine:
    """The Caddy of one of three machines, which differ by port. Its folder is a subfolder of the
    one with the test certificates."""

    def __init__(self, folder: pathlib.Path, port: int, http_ports: list[int], index: int) -> None:
        folder.mkdir()
        self.folder, self.port = folder, port
        self.http_ports, self.http_port = http_ports, http_ports[index]
        self.log, self.configuration = folder / "log", folder / "Caddyfile"
        # Caddy keeps its certificates under HOME.
        self.environment = {"HOME": str(folder)}

    def install(self, nodes: list[str], pebble: Pebble | None) -> None:
        """Writes the shipped file, with Pebble or a fixed certificate instead of Let's Encrypt."""
        text = (SHIPPED / "Caddyfile").read_text().replace("/etc/caddy/roundhouse/", "../")
        text = text.replace("127.0.0.1:80 ", f"127.0.0.1:{self.http_port} ")
        for number, (node, port) in enumerate(zip(nodes, self.http_ports, strict=True), 1):
            text = text.replace(f"10.0.0.{number}:8443", node)
            text = text.replace(f"10.0.0.{number}:80", f"127.0.0.1:{port}")
        text = replace_once(text, r"admin unix/.*", CADDY_OPTIONS.format(
            http_port=self.http_port, port=self.port,
            automation="disable_redirects" if pebble else "off"))
        if pebble:
            # After a failure, Caddy would otherwise try a public staging CA.
            text = replace_once(text, r"\bdir https:.*", (
                f"dir {pebble.url}/dir\ntest_dir {pebble.url}/dir\ntrusted_roots ../ca.pem"))
        else:
            text = replace_once(text, r"(?s)\ttls \{.*?\n\t\}", "tls ../public.pem ../public.key")
        assert not re.search(r"letsencrypt|10\.0\.0\.", text)
        self.configuration.write_text(
            text.replace("support.example.com", "localhost" if pebble else "127.0.0.1"))

    def reload(self) -> None:
        subprocess.run(
            [CADDY, "reload", "--config", "Caddyfile", "--address", "unix/admin.sock"],
            cwd=self.folder, env=self.environment, check=True)

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                bound_to_parent([CADDY, "run"]), cwd=self.folder, env=self.environment,
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        try:
            yield
        finally:
            self.process.terminate()
            self.process.wait(15)


class Caddy(LoadBalancer):
    # Caddy verifies the address that it connects to.
    nodes_by_address = (1, 2, 3)

    def install(self) -> None:
        self.machine = CaddyMachine(self.folder / "caddy", self.port, free_ports(3), 0)
        self.log = self.machine.log
        self.machine.install([node.public for node in self.cluster.nodes], self.authority())

    def authority(self) -> Pebble | None:
        return None

    def set_in_service(self, node: Node, is_in_service: bool) -> None:
        up, down = f"\tto {node.public}", f"\t# to {node.public}"
        text = self.machine.configuration.read_text()
        self.machine.configuration.write_text(
            text.replace(down, up) if is_in_service else text.replace(up, down))
        self.machine.reload()

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with self.machine.running():
            self.process = self.machine.process
            wait_until("the load balancer serves", self._serves)
            yield


class CaddyWithPebble(Caddy):
    """Gets its certificate through an HTTP challenge. Clients trust only Pebble's root."""

    host = "localhost"

    def authority(self) -> Pebble:
        self.pebble = Pebble(self.folder, self.machine.http_port, valid_seconds=2 * 86_400)
        return self.pebble

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with self.pebble.running():
            self.tls = ssl.create_default_context(cadata=self.pebble.root())
            with super().running():
                yield


KINDS: dict[str, Callable[[Cluster], LoadBalancer]] = {
    "nginx": Nginx, "haproxy": HAProxy, "caddy": Caddy}
