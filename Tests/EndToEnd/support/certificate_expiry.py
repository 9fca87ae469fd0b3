"""Makes short-lived certificates, and lets those of a running cluster expire."""

import subprocess


def self_signed(folder, name, days=2):
    """The files of a certificate for the public listener, and of its key."""
    pair = folder / f"{name}.pem", folder / f"{name}.key"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
         "-nodes", "-days", str(days), "-subj", f"/O={name}/CN=127.0.0.1", "-addext",
         "subjectAltName=IP:127.0.0.1", "-out", pair[0], "-keyout", pair[1]],
        check=True, capture_output=True)
    return pair


def reissue(cluster, node, days):
    """Changes the lifetime of a running node's certificate."""
    folder, name = cluster.directory / "certs", f"node{node.number}"
    for arguments in (f"-x509toreq -in {name}.pem -key {name}.key -out new.csr",
                      f"-req -in new.csr -CA ca.pem -CAkey ca.key -days {days} -out new.pem"):
        subprocess.run(["openssl", "x509", "-copy_extensions", "copy", *arguments.split()],
                       cwd=folder, check=True, capture_output=True)
    (folder / "new.pem").replace(folder / f"{name}.pem")


def wait_expiry_known(cluster, nodes):
    def expiring(asked):
        members = asked.status()["membership"]
        return {each["node"] for each in members if "certificateExpiresAt" in each}

    wanted = {node.number for node in nodes}
    cluster.advance_until("the expiry is known", lambda: all(
        wanted <= expiring(asked) for asked in cluster.nodes))


def expire(cluster, nodes):
    """Gives these nodes certificates for one day, and moves all wall clocks past that day."""
    for node in nodes:
        reissue(cluster, node, 1)
    wait_expiry_known(cluster, nodes)
    for node in cluster.nodes:
        node.shim.set_clock(25 * 3600)
