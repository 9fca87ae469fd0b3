"""Pebble, an ACME certificate authority for tests, which validates challenges like a public one."""

import contextlib
import json
import pathlib
import ssl
import subprocess
from collections.abc import Iterator

from driver.api import request
from driver.processes import bound_to_parent
from driver.waiting import free_ports, wait_until

# Pebble otherwise delays validations, rejects nonces and skips challenges at random.
ENVIRONMENT = {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0", "PEBBLE_AUTHZREUSE": "0"}


class Pebble:
    """Serves with a load balancer's test certificate, and sends every challenge to one port."""

    def __init__(self, folder: pathlib.Path, challenge_port: int, valid_seconds: int) -> None:
        self.folder = folder
        self.log = folder / "pebble.log"
        port, management_port, unused_port = free_ports(3)
        self.url = f"https://127.0.0.1:{port}"
        self._management_url = f"https://127.0.0.1:{management_port}"
        self._tls = ssl.create_default_context(cafile=folder / "ca.pem")
        (folder / "pebble.json").write_text(json.dumps({"pebble": {
            "listenAddress": f"127.0.0.1:{port}",
            "managementListenAddress": f"127.0.0.1:{management_port}",
            "certificate": "public.pem", "privateKey": "public.key",
            "httpPort": challenge_port, "tlsPort": unused_port,
            "certificateValidityPeriod": valid_seconds}}))

    def root(self) -> str:
        """The root certificate of what Pebble issues, which is new at each start."""
        return str(request(self._management_url, "GET", "/roots/0", tls=self._tls).body, "ascii")

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with self.log.open("ab") as log:
            process = subprocess.Popen(
                bound_to_parent(["/usr/bin/pebble", "-config", "pebble.json"]), cwd=self.folder,
                env=ENVIRONMENT, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

        def serves() -> bool:
            assert process.poll() is None, self.log.read_text()
            return bool(request(self.url, "GET", "/dir", tls=self._tls) and self.root())

        try:
            wait_until("Pebble serves", serves)
            yield
        finally:
            process.terminate()
            process.wait(15)
