"""The shipped alerting rules, their unit tests and their runbook."""

import collections
import json
import re
import subprocess

import yaml
from driver.processes import ROOT
from prometheus_server import MONITORING, rules


def promtool(*words):
    done = subprocess.run(
        ["promtool", *words], cwd=MONITORING, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_example_configuration_and_the_rules_are_valid():
    promtool("check", "config", "--lint-fatal", "prometheus.yaml")


def unit_tests():
    text = (MONITORING / "alerts.test.yaml").read_text()
    document, strings = (yaml.load(text, loader) for loader in (yaml.CSafeLoader, yaml.CBaseLoader))
    # A series such as `0x10` is no hexadecimal number.
    for test, untyped in zip(document["tests"], strings["tests"], strict=True):
        test["input_series"] = untyped["input_series"]
    return document


def only_alert(test):
    """The name of the one alert that a test looks at, or None if it may see others."""
    names = {check["alertname"] for check in test.get("alert_rule_test", [])}
    for check in test.get("promql_expr_test", []):
        found = re.fullmatch(r'\w+\(ALERTS\{alertname="(\w+)"[^{]*\)', check["expr"])
        names.add(found and found[1])
    return names.pop() if len(names) == 1 else None


def test_each_rule_is_tested_firing_and_not_firing(tmp_path):
    document = unit_tests()
    by_name = {rule["alert"]: rule for rule in rules()}
    wanted = {f"{name} {case}" for name in by_name for case in ("fires", "does not fire")}
    assert wanted <= {test["name"] for test in document["tests"]}
    assert document["rule_files"] == ["alerts.yaml"]
    # promtool evaluates every loaded rule at every minute, so each test gets only what it needs.
    assert not any("ALERTS" in rule["expr"] for rule in by_name.values())
    by_alert = collections.defaultdict(list)
    for test in document["tests"]:
        by_alert[only_alert(test)].append(test)
    for name, tests in by_alert.items():
        file = tmp_path / f"{name}.rules" if name else MONITORING / "alerts.yaml"
        if name:
            file.write_text(json.dumps({"groups": [{"name": name, "rules": [by_name[name]]}]}))
        (tmp_path / f"{name}.test").write_text(
            json.dumps({**document, "rule_files": [str(file)], "tests": tests}))
    promtool("test", "rules", *tmp_path.glob("*.test"))


def test_each_alert_links_to_its_own_runbook_entry():
    page = "docs/operating/runbook.md"
    entries = dict(re.findall(
        r"^### (\w+)\n(.*?)(?=^#|\Z)", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL))
    assert list(entries) == [rule["alert"] for rule in rules()]
    for rule in rules():
        entry = " ".join(entries[rule["alert"]].split())
        assert rule["annotations"]["runbook_url"] == f"{page}#{rule['alert'].lower()}"
        assert re.findall(r"- \*\*(\w+):\*\*", entry) == ["Meaning", "Impact", "Check", "Action"]
        assert f"Severity: {rule['labels']['severity']}." in entry
