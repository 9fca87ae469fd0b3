"""A self-signed certificate goes to Telegram with every registration of its webhook."""

import json
import pathlib
import signal
import ssl
import subprocess

import pytest
from certificate_expiry import self_signed
from driver.api import request
from driver.configuration import peer_section, write_secret
from driver.processes import binary
from driver.seeding import SECRET
from driver.waiting import free_ports, wait_until
from hurrying import hurried, hurry_until
from intake import NEEDED, Intake
from node_control import follower
from proxies import SlowLink


def start(new_cluster, pairs, authorities=None, **changes):
    """A cluster with one certificate per node; gives its bot."""
    cluster = new_cluster(
        len(pairs), start=False, own_telegram=True, certificate=pairs[0], changes=changes)
    for node, (certificate, key) in zip(cluster.nodes, pairs, strict=True):
        node.configuration["public"].update(certificateFile=str(certificate), keyFile=str(key))
        node.path.write_text(json.dumps(node.configuration))
    cluster.start()
    trusted = authorities or [certificate for certificate, _ in pairs]
    tls = ssl.create_default_context(cadata="".join(each.read_text() for each in trusted))
    tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
    bot = Intake(cluster, cluster.standin, tls=tls)
    hurry_until(bot.desk, "every URL is known", lambda: len(bot.view()["entrances"]) == len(pairs))
    return bot


def register_by_hand(bot, certificate):
    """What Telegram's guide does with curl."""
    parts = [("url", "", bot.url), ("secret_token", "", SECRET),
             ("certificate", '; filename="cert.pem"', certificate.read_text())]
    body = "".join(
        f'--cut\r\nContent-Disposition: form-data; name="{name}"{more}\r\n\r\n{value}\r\n'
        for name, more, value in parts) + "--cut--\r\n"
    hurry_until(bot.desk, "Telegram accepts the webhook", lambda: request(
        bot.standin.url, "POST", f"/bot{bot.desk.token}/setWebhook",
        {"Content-Type": "multipart/form-data; boundary=cut"}, body.encode()).status == 200)
    expect_intake(bot)


def expect_intake(bot):
    hurry_until(
        bot.desk, "the webhook has a certificate", lambda: bot.info()["has_custom_certificate"])
    bot.write()
    bot.expect_all()


def change(bot, **settings):
    bot.admin.put(bot.path, settings)
    bot.wait_synced()
    expect_intake(bot)


def test_each_node_has_its_own_certificate(new_cluster, tmp_path):
    pairs = [self_signed(tmp_path, f"node{number}") for number in (1, 2, 3)]
    bot = start(new_cluster, pairs)
    cluster = bot.cluster
    first = follower(cluster)
    bot.url = first.url + bot.desk.path
    register_by_hand(bot, pairs[first.number - 1][0])
    change(bot, webhookSecret="second")
    assert bot.info()["url"] == bot.url and set(bot.info()["allowed_updates"]) == NEEDED

    # A stopping node uploads its successor's certificate.
    cluster.advance(1)
    first.stop()
    assert bot.info()["url"] != bot.url
    expect_intake(bot)
    first.start()
    first.wait_ready()

    holder = next(node for node in cluster.nodes if bot.info()["url"].startswith(node.url + "/"))
    holder.kill()
    hurry_until(bot.desk, "the webhook fails over",
                lambda: not bot.info()["url"].startswith(holder.url + "/"), within=15)
    expect_intake(bot)


def test_every_kind_of_registration_keeps_the_certificate(new_cluster, tmp_path):
    pair = self_signed(tmp_path, "node")
    bot = start(new_cluster, [pair])
    register_by_hand(bot, pair[0])
    bot.revoke()
    change(bot, token=bot.desk.token)
    bot.admin.post(f"{bot.path}/polling", {})
    change(bot, intake="webhook")

    bot.control("refuse-webhook")
    refused = hurried(bot.desk, lambda: bot.admin.attempt(
        "POST", f"{bot.path}/webhook", {"url": bot.url}), within=2)
    assert refused.json()["detail"].endswith("was restored.")
    expect_intake(bot)

    # Another URL that leads to the same listener.
    with SlowLink(int(bot.cluster[1].public.rsplit(":", 1)[1])) as link:
        bot.url = link.url.replace("http:", "https:") + bot.desk.path
        bot.cluster.advance(1)
        bot.register()
        expect_intake(bot)


def test_a_webhook_can_be_registered_after_a_key_rotation(new_cluster, tmp_path):
    bot = start(new_cluster, [self_signed(tmp_path, "node")])
    node = bot.cluster[1]
    key_file = pathlib.Path(node.configuration["clusterKeyFile"])
    write_secret(key_file, key_file.read_text() + "ab12" * 8 + "34cd" * 8)
    node.signal(signal.SIGHUP)
    wait_until("the new key", lambda: "cluster key file changed" in node.log.read_text())
    subprocess.run([binary("roundhouse"), "key", "rotate", "--config", node.path], check=True,
                   capture_output=True)
    bot.register()
    expect_intake(bot)


@pytest.mark.parametrize("is_configured", [False, True])
def test_a_private_ca_must_be_configured(new_cluster, certificates, is_configured):
    authority = certificates / "ca.pem"
    settings = {"webhookCertificateFile": str(authority)} if is_configured else {}
    bot = start(new_cluster, [(certificates / "good.pem", certificates / "good.key")],
                [authority], telegram=settings)
    register_by_hand(bot, authority)
    if is_configured:
        change(bot, webhookSecret="second")
        return
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    bot.wait_check("warning", "telegram.webhookCertificateFile")
    bot.cluster[1].wait_logged("webhookCertificateFile")
    refused = bot.admin.attempt("POST", f"{bot.path}/webhook", {"url": bot.url})
    assert refused.status == 502 and "webhookCertificateFile" in refused.json()["detail"]
    expect_intake(bot)


def test_the_clusters_own_ca_is_uploaded_but_not_for_an_ip_address(new_cluster, tmp_path):
    folder = tmp_path
    subprocess.run([binary("roundhouse"), "certificate", "issue", "1", "127.0.0.1", "localhost",
                    "--cluster", "local", "--directory", folder], check=True, capture_output=True)
    peer = peer_section(f"127.0.0.1:{free_ports(1)[0]}", folder, 1) | {"insecure": False}
    members = [{"node": 1, "peer": peer["listen"]}]
    bot = start(new_cluster, [(folder / "node1.pem", folder / "node1.key")],
                [folder / "ca.pem"], peer=peer, members=members)
    refused = bot.admin.attempt("POST", f"{bot.path}/webhook", {"url": bot.url})
    assert refused.status == 502 and "DNS names" in refused.json()["detail"]
    assert bot.info()["url"] == ""
    bot.standin.set_dns("localhost", "127.0.0.1")
    bot.url = bot.url.replace("127.0.0.1", "localhost")
    bot.register()
    change(bot, webhookSecret="second")


def test_a_fallback_brings_the_certificate_back(new_cluster, tmp_path):
    bot = start(new_cluster, [self_signed(tmp_path, "node")])
    bot.register()
    bot.standin.cut_webhook_route(bot.desk.bot, bot.url)
    bot.write()
    hurry_until(bot.desk, "the webhook is removed", lambda: not bot.info()["url"], within=60)
    bot.expect_all()
    bot.standin.restore_webhook_route(bot.desk.bot, bot.url)
    hurry_until(bot.desk, "the webhook is back", lambda: bot.info()["url"], within=90)
    expect_intake(bot)


def test_a_file_without_a_root_certificate_is_refused(new_cluster, certificates):
    settings = {"webhookCertificateFile": str(certificates / "good.pem")}
    node = new_cluster(1, start=False, changes={"telegram": settings})[1]
    done = subprocess.run([binary("roundhouse"), "config", "check", "--config", node.path],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 78 and "no self-signed or root CA" in done.stdout + done.stderr
