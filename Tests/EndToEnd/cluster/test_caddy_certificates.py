"""Three Caddy servers with one name and no shared storage get and renew their certificates."""

import contextlib
import socket
import ssl

from driver.api import request
from driver.waiting import free_ports, wait_until
from load_balancers import CaddyMachine, issue_certificate
from pebble import Pebble

# Caddy renews in the last third of a certificate's life.
VALID_SECONDS = 5
# OpenSSL's X509_V_FLAG_NO_CHECK_TIME: on a busy machine, such a certificate expires too soon.
IGNORE_DATES = 0x200000


def serial_number(machine, tls):
    with (socket.create_connection(("127.0.0.1", machine.port), 10) as plain,
          tls.wrap_socket(plain, server_hostname="localhost") as connection):
        return connection.getpeercert()["serialNumber"]


def test_challenges_reach_the_machine_that_ordered(tmp_path):
    issue_certificate(tmp_path, "public", "Pebble", "IP:127.0.0.1")
    http_ports, nodes = free_ports(3), [f"127.0.0.1:{port}" for port in free_ports(3)]
    # The name leads the CA only to the second machine.
    pebble = Pebble(tmp_path, http_ports[1], VALID_SECONDS)
    first, second, third = (
        CaddyMachine(tmp_path / f"machine{index}", port, http_ports, index)
        for index, port in enumerate(free_ports(3)))
    for machine in (first, second, third):
        machine.install(nodes, pebble)

    def wait_for_new_certificate(machine, known):
        known |= wait_until("a new certificate", lambda: {serial_number(machine, tls)} - known)

    with contextlib.ExitStack() as stack:
        stack.enter_context(pebble.running())
        tls, issued = ssl.create_default_context(cadata=pebble.root()), set()
        tls.verify_flags |= IGNORE_DATES
        for machine in (second, first, third):
            stack.enter_context(machine.running())
            wait_for_new_certificate(machine, issued)

        # The third machine's next challenge is relayed past one that is down.
        first.process.kill()
        first.process.wait()
        issued.add(serial_number(third, tls))
        for machine in (second, third):
            wait_for_new_certificate(machine, issued)

        plain = f"http://localhost:{http_ports[1]}"
        assert request(plain, "GET", "/.well-known/acme-challenge/unknown").status == 404
        redirect = request(plain, "GET", "/?code=private")
        assert redirect.headers["location"] == "https://localhost/?code=private"
    assert "code=private" not in second.log.read_text()
