"""Weights, head starts and the other routing settings in an export and an import."""

import json

from command import admin_json
from driver.menus import buttons, handover, publish
from held_levels import signed_in
from sales_team import members, sales_desk

SETTINGS = {"mode": "fairShare", "backlogSeconds": 600, "dedicatedAgents": True}


def test_another_cluster_gets_the_same_routing(new_desk, new_cluster, standin, tmp_path):
    source, target = (new_cluster(nodes=1, telegram=standin.url) for _ in range(2))
    desk = sales_desk(new_desk, "Ana", "Wei", on=source, **SETTINGS)
    desk.admin.put(f"{desk.project}/members", members(desk, Wei={"weight": 50}))
    desk.admin.post(f"{desk.project}/pools", {
        "name": "Billing", "only": {"agents": [desk.ids["Wei"]]}, "acceptsTransfers": True})
    desk.admin.post("/api/v1/links", {
        "name": "ad", "project": desk.id, "headStartSeconds": 60,
        "rules": [{"name": "plan", "value": "pro", "project": desk.id, "headStartSeconds": 120}]})
    desk.admin.put(
        f"{desk.project}/customer-schema", {"tags": [{"name": "VIP", "headStartSeconds": 180}]})
    publish(desk.admin, desk.id, {"start": "main", "steps": [
        buttons("main", "Hello", ("Help", "help")), handover("help", headStartSeconds=240)]})
    desk.admin.post(
        f"{desk.project}/segments", {"name": "Wei", "filter": {"dedicatedAgent": desk.ids["Wei"]}})

    document, file = admin_json(source, "export"), tmp_path / "export.json"
    file.write_text(json.dumps(document))
    admin_json(target, "import", file)
    report = admin_json(target, "import", file)["report"]
    assert all(line.endswith(": unchanged") for line in report)

    admin = signed_in(target)
    [project] = admin.get("/api/v1/projects")["items"]
    path = f"/api/v1/projects/{project['id']}"
    assert {name: project[name] for name in SETTINGS} == SETTINGS
    ana, wei = admin.get(f"{path}/members")
    assert (ana["weight"], wei["weight"]) == (100, 50)
    assert [pool["name"] for pool in admin.get(f"{path}/transfer-pools")["items"]] == ["Billing"]
    [link] = admin.get("/api/v1/links")["items"]
    [tag] = admin.get(f"{path}/customer-schema")["tags"]
    step = admin.get(f"{path}/menu")["published"]["steps"][1]
    assert [each["headStartSeconds"] for each in (link, link["rules"][0], tag, step)] == [
        60, 120, 180, 240]
    [segment] = admin.get(f"{path}/segments")["items"]
    assert segment["filter"] == {"dedicatedAgent": wei["agent"]["id"]}
