"""The shipped alerting rules, their unit tests and their runbook."""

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


def test_each_rule_is_tested_firing_and_not_firing():
    tests = yaml.safe_load((MONITORING / "alerts.test.yaml").read_text())["tests"]
    wanted = {f"{rule['alert']} {case}" for rule in rules() for case in ("fires", "does not fire")}
    assert wanted <= {test["name"] for test in tests}
    promtool("test", "rules", "alerts.test.yaml")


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
