"""The operator's manual: its tables agree with the program, and its procedures work as written."""

import copy
import functools
import json
import os
import re
import shutil
import ssl
import subprocess
import textwrap
import urllib.request

import pytest
from driver.configuration import NO_TELEGRAM
from driver.processes import ROOT, Node, binary
from driver.seeding import administrator
from driver.waiting import free_ports, wait_until

DOCS = ROOT / "docs"
EXAMPLE = json.loads((ROOT / "cluster" / "node1.example.json").read_text())
SETTINGS = "reference/node-configuration.md"
CLI = "reference/cli.md"


def section(page, heading=None):
    """The text of a page, or of one of its second-level sections."""
    text = (DOCS / page).read_text()
    return text.split(f"\n## {heading}\n")[1].split("\n## ")[0] if heading else text


def spans(text):
    return re.findall(r"`([^`]+)`", text)


def rows(text):
    """The cells of each table row that begins with a code span or a number."""
    return [line[2:-2].split(" | ") for line in re.findall(r"^\| [`\d].*", text, re.MULTILINE)]


@functools.cache
def source(*patterns):
    paths = [path for pattern in patterns for path in (ROOT / "Sources").glob(pattern)]
    assert paths, patterns
    return "\n".join(path.read_text() for path in paths if "telegram-standin" not in path.parts)


def complaint(*words):
    """The error message of a command that must fail before it does anything."""
    done = subprocess.run(
        [binary("roundhouse"), *words], capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode in (os.EX_USAGE, os.EX_CONFIG), done
    return done.stderr.strip()


def operator_pages():
    reference = ["node-configuration", "cli", "metrics", "limits"]
    paths = [*DOCS.glob("operating/*.md"), *(DOCS / f"reference/{name}.md" for name in reference)]
    return "\n".join(path.read_text() for path in paths)


# Node configuration


def refusal_of(tmp_path, path, value):
    """The error of `config check` for the example configuration with one setting changed."""
    configuration = target = copy.deepcopy(EXAMPLE)
    for key in path[:-1]:
        target = target[key]
    target[path[-1]] = value
    file = tmp_path / "node.json"
    file.write_text(json.dumps(configuration))
    return complaint("config", "check", file)


def accepted_settings(tmp_path, path=(), example=EXAMPLE):
    """Every setting, taken from the lists that the program prints for an unknown key."""
    listing = re.search(r"(\w+, )*\w+$", refusal_of(tmp_path, (*path, "unknown"), 1))[0]
    for key in listing.split(", "):
        if isinstance(example.get(key), dict):
            yield from accepted_settings(tmp_path, (*path, key), example[key])
        else:
            yield ".".join((*path, key))


def limit_rows():
    return {spans(row[0])[0]: row for row in rows(section(SETTINGS, "Limits"))}


def test_the_documented_settings_are_the_accepted_ones(tmp_path):
    documented = {name for row in rows(section(SETTINGS, "Settings")) for name in spans(row[0])}
    documented |= {f"limits.{name}" for name in limit_rows()}
    assert documented == set(accepted_settings(tmp_path))
    assert set(re.findall(r"`(limits\.\w+)`", operator_pages())) <= documented


def test_the_required_settings_are_marked(tmp_path):
    for names, default, _ in rows(section(SETTINGS, "Settings")):
        if default == "required":
            [name] = spans(names)
            assert f"$.{name}: is missing" in refusal_of(tmp_path, name.split("."), None)


def test_the_ranges_of_limits(tmp_path):
    for name, (_, _, documented, _) in limit_rows().items():
        refusal = refusal_of(tmp_path, ("limits", name), -1)
        assert documented == "–".join(re.search(r"from (\d+) to (\d+)", refusal).groups()), name


def test_the_defaults():
    code = source("Base/Config/NodeConfiguration.swift")
    found = re.findall(
        r"public var (\w+) = ([\d_]+)(?: << (\d+))?\n", code.split("struct NodeLimits")[1])
    defaults = {name: str(int(number) << int(shift or 0)) for name, number, shift in found}
    documented = {name: row[1] for name, row in limit_rows().items()}
    assert documented == {
        **defaults, "connectionsPerAddress": "derived", "botConnections": "derived"}
    for names, default, _ in rows(section(SETTINGS, "Settings")):
        if default.startswith('`"'):
            field, value = spans(names)[0].split(".")[-1], re.escape(default.strip('`"'))
            assert re.search(rf'var {field} = (Text\("|"|LogLevel\.){value}\b', code), names


# Metrics and log messages


def documented_metrics():
    """The type of each metric, by the rule at the top of the page."""
    return {
        name: "histogram" if meaning.startswith("Histogram")
        else "counter" if name.endswith("_total") else "gauge"
        for names, meaning in rows(section("reference/metrics.md")) for name in spans(names)}


def test_the_documented_metrics_are_those_in_the_source():
    # `roundhouse_handover` is a kind of Bot API update.
    name = r"\b(?!roundhouse_handover\b)(?:roundhouse|process)_[a-z_]+"
    in_source = set(re.findall(name, source("**/*.swift")))
    assert set(documented_metrics()) == in_source
    assert set(re.findall(name, operator_pages())) == in_source


def test_the_documented_metrics_are_those_of_a_node(new_cluster):
    backup = {"directory": "backups", "archive": True}
    node = new_cluster(nodes=1, tls=True, changes={"backup": backup})[1]
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=10) as response:
        exposed = dict(re.findall(r"^# TYPE (\w+) (\w+)$", response.read().decode(), re.MULTILINE))
    assert documented_metrics() == exposed


def test_the_quoted_log_messages_exist():
    code = source("**/*.swift")
    for message, _ in rows(section("operating/monitoring.md", "Logs")):
        assert f'"{spans(message)[0]}' in code


# Command line


def synopses():
    """Each command in the tables, with its arguments."""
    found = [text for row in rows(section(CLI)) for text in spans(row[0])]
    return [text for text in found if not text.startswith("--")]


def command_words(synopsis):
    """The command and subcommands of a synopsis: its lowercase words that are not options."""
    return re.findall(r"(?<![\w-])[a-z][a-z-]*", synopsis)


def options(text):
    return set(re.findall(r"--([a-z][a-z-]*)", text))


def test_the_documented_commands_are_those_of_the_program():
    documented = {}
    for synopsis in synopses():
        command, *subcommands = command_words(synopsis)
        documented.setdefault(command, set()).update(subcommands)

    actual = {command: set(completions(command)) for command in completions()}
    assert documented == actual | {"help": set()}


def completions(*words, typed=""):
    return subprocess.check_output(
        [binary("roundhouse"), "completion", "words", "--", *words, typed], text=True,
        timeout=60).split()


def test_the_documented_options_are_those_of_the_program():
    manual = subprocess.check_output([binary("roundhouse"), "man"], text=True, timeout=60)
    actual = options(manual.replace("\\-", "-")) | {"help", "token", "password"}
    assert options(section(CLI)) | options(section(SETTINGS)) == actual
    code = source("roundhouse/Program*.swift", "AdminCLI/Admin*.swift")
    variables = r"ROUNDHOUSE_[A-Z_]+"
    assert set(re.findall(variables, section(CLI))) == set(re.findall(variables, code))


def test_each_command_accepts_its_documented_options():
    for synopsis in synopses():
        if given := [word for name in options(synopsis) for word in (f"--{name}", "value")]:
            # Options are parsed in order, so the error names the first one that is unknown.
            assert "--last" in complaint(command_words(synopsis)[0], *given, "--last"), synopsis


def test_the_documented_exit_codes_are_those_in_the_source():
    code = source("roundhouse/**/*.swift", "AdminCLI/**/*.swift", "NodeRuntime/**/*.swift",
                  "Base/Release.swift")
    named = {getattr(os, name) for name in re.findall(r"\bEX_[A-Z]+", code)}
    literal = {int(n) for n in re.findall(r"(?:code:|Code: Int32 =|return) (\d\d)\b", code)}
    assert {int(row[0]) for row in rows(section(CLI, "Exit codes"))} == {0} | named | literal


# Procedures


def blocks(page, heading, language):
    found = re.findall(
        rf"^( *)```{language}\n(.*?)^\1```", section(page, heading), re.MULTILINE | re.DOTALL)
    return [textwrap.dedent(body) for _, body in found]


class Machines:
    """The machines of the manual's examples, as directories and loopback ports.

    A shell block is run if its first line names a machine. This class stands in for systemd and
    for the steps that copy files to a machine."""

    SETUP = ("operating/deployment.md", "Set up three nodes")
    PATH = f"{ROOT}/cluster/package:{os.environ['PATH']}"

    def __init__(self, directory):
        self.directory = directory
        self.addresses, self.nodes = {}, {}
        self.numbers, self.commands = [1, 2, 3], 0

    def localize(self, text, number):
        def address(match):
            # Each host becomes a loopback address of its own, and each port a free one.
            host = int(match[1][-1])
            if not match[2]:
                return f"127.0.0.{host}"
            if (host, match[2]) not in self.addresses:
                self.addresses[host, match[2]] = f"127.0.0.{host}:{free_ports(1)[0]}"
            return self.addresses[host, match[2]]

        text = re.sub(r"(\d+(?:\.\d+){3})(:\d+)?", address, text)
        return re.sub(r"/(etc|var/lib)/roundhouse", rf"{self.directory}/{number}/\1", text)

    def install(self, number):
        etc = shutil.copytree(
            self.directory / f"support/node{number}", self.directory / f"{number}/etc")
        for file in etc.iterdir():
            file.chmod(0o640)
        configuration = json.loads(self.localize((etc / "node.json").read_text(), number))
        configuration["dataDirectory"] = str(self.home(number) / f"node{number}")
        configuration["telegram"] = {"apiURL": NO_TELEGRAM}
        configuration["limits"] = {"diskReserveMiB": 16, "passwordCost": 10}
        configuration["drainSeconds"] = 0
        self.home(number).mkdir(parents=True)
        (etc / "node.json").write_text(json.dumps(configuration))
        self.nodes[number] = Node(etc / "node.json", bound=True)
        self.nodes[number].environment["PATH"] = self.PATH

    def home(self, number):
        return self.directory / f"{number}/var/lib"

    def run(self, block):
        """Runs a block on the machines that it names; returns the last command's output."""
        header = re.match(r"# (workstation|every node|node (\d))(?:; exits with (\d+))?\n", block)
        numbers = self.numbers if header[1] == "every node" else [int(header[2] or 0)]
        for number in numbers:
            for line in block[header.end():].replace("\\\n", " ").splitlines():
                output = self.run_line(line, number, int(header[3] or 0))
        return output

    def run_line(self, line, number, code):
        self.commands += 1
        if re.fullmatch(r"sudo install -g roundhouse -m 640 -t /etc/roundhouse node./\*", line):
            return self.install(number)
        if service := re.fullmatch(r"sudo systemctl (enable --now|start|stop) roundhouse", line):
            node = self.nodes[number]
            return node.stop() if service[1] == "stop" else node.start()
        line = line.replace("-offsite ", "-offsite --settings /etc/roundhouse/offsite.env ")
        command = self.localize(re.sub("^sudo (-u roundhouse )?", "", line), number)
        assert command.startswith(("roundhouse", f"rm -r {self.directory}")), command
        if "--until" in command and "--force" not in command:
            code = os.EX_TEMPFAIL
        path = f"{os.path.dirname(binary('roundhouse'))}:{self.PATH}"

        def attempt():
            done = subprocess.run(
                ["sh", "-c", command.replace("~/", f"{self.directory}/")], cwd=ROOT, text=True,
                env={**os.environ, "PATH": path}, capture_output=True, timeout=120, check=False)
            # These codes can be the result of an election, and an operator would try again.
            is_temporary = done.returncode in (os.EX_TEMPFAIL, os.EX_UNAVAILABLE)
            if is_temporary and done.returncode != code:
                raise OSError(done.stdout + done.stderr)
            return done

        done = wait_until(line, attempt)
        assert done.returncode == code, (line, done.stdout, done.stderr)
        return done.stdout

    def set_up(self, off_site=None):
        # The later steps need a public name.
        init, start, listing = blocks(*self.SETUP, "sh")[:3]
        self.run(init.replace(" init ", f" init --off-site {off_site} ") if off_site else init)
        self.run(start)
        for node in self.nodes.values():
            node.wait_ready()
        wait_until("the nodes reach each other", lambda: len(
            re.findall(r"^\d +yes +yes ", self.run(listing), re.MULTILINE)) == 3)

    def add_node_4(self):
        init, start, add = blocks("operating/membership.md", "Add a node", "sh")
        self.run(init)
        self.run(start)
        self.nodes[1].wait_ready()
        assert self.run(add).endswith("node 4 is a voter\n")
        self.nodes[4].wait_ready()

    def voters(self):
        return [each["node"] for each in self.nodes[1].status()["membership"] if each["isVoter"]]

    def sign_in(self, number, password=None):
        """Signs in as the first administrator, by default with the password of the setup."""
        folder = self.directory / "support/node1"
        password = password or (folder / "admin.password").read_text().strip()
        tls = ssl.create_default_context(cafile=folder / "ca.pem")
        administrator(self.nodes[number].url, password, tls)


@pytest.fixture
def machines(tmp_path):
    made = Machines(tmp_path)
    try:
        made.set_up()
        yield made
    finally:
        for node in made.nodes.values():
            node.kill()


def test_replacing_a_dead_node(machines):
    listing, remove = blocks("operating/membership.md", "Replace a dead node", "sh")
    machines.nodes[3].kill()
    wait_until(
        "node 3 is listed as unreachable",
        lambda: re.search(r"^3 +yes +no ", machines.run(listing), re.MULTILINE))
    machines.run(remove)
    machines.add_node_4()
    assert machines.voters() == [1, 2, 4]
    machines.sign_in(4)


def test_backing_up_and_restoring(machines):
    page = "operating/backup-and-recovery.md"
    applied = int(machines.nodes[2].status()["applied"])
    machines.nodes[2].wait_settled(applied)
    machines.run(*blocks(page, "Make a backup", "sh"))
    assert "matches" in machines.run(*blocks(page, "Verify a backup", "sh"))
    for node in machines.nodes.values():
        node.kill()
        shutil.rmtree(node.data)
    for name in ("backup.db", "backup.db.sha256"):
        shutil.move(machines.home(2) / name, machines.home(1))
    for block in blocks(page, "Restore a backup", "sh"):
        machines.run(block)
    machines.add_node_4()
    assert machines.voters() == [1, 4]
    # An empty cluster would have created the same administrator, so check the origin of the data.
    assert int(machines.nodes[1].status()["base"]) >= applied
    machines.sign_in(4)


def test_restoring_after_losing_every_machine(tmp_path):
    page, machines = "operating/backup-and-recovery.md", Machines(tmp_path)

    def admin(number):
        folder = next((tmp_path / "support").glob("node1*"))
        tls = ssl.create_default_context(cafile=folder / "ca.pem")
        password = (folder / "admin.password").read_text().strip()
        return administrator(machines.nodes[number].url, password, tls)

    def wait_copied():
        for node in machines.nodes.values():
            wait_until("its copies", lambda node=node: len(
                list(node.data.glob("off-site-*.pruned"))) == 2, 120)

    try:
        machines.set_up(off_site=tmp_path / "remote")
        machines.run(blocks(page, "Copy backups off-site", "sh")[1])
        admin(1).post("/api/v1/projects", {"name": "Support", "botUsername": "acme_support_bot"})
        # A restart archives the log at once.
        for node in machines.nodes.values():
            node.stop()
        for node in machines.nodes.values():
            node.start()
        wait_copied()
        for number in machines.numbers:
            machines.nodes.pop(number).kill()
            shutil.rmtree(tmp_path / str(number))

        machines.numbers, machines.commands = [4, 5, 6], 0
        for block in blocks(page, "Restore after losing every machine", "sh"):
            machines.run(block)
        copies_of_folders = len(machines.numbers)
        assert machines.commands + copies_of_folders <= 15
        machines.nodes[6].wait_ready()
        assert [each["name"] for each in admin(6).get("/api/v1/projects")["items"]] == ["Support"]
        wait_copied()
    finally:
        for node in machines.nodes.values():
            node.kill()


def test_recovering_from_a_lost_quorum_and_resetting_a_password(machines):
    page = "operating/backup-and-recovery.md"
    for number in (2, 3):
        machines.nodes[number].kill()
    for block in blocks(page, "Recover from a lost quorum", "sh"):
        machines.run(block)
    machines.add_node_4()
    assert machines.voters() == [1, 4]
    output = machines.run(*blocks(page, "Reset a password", "sh"))
    machines.sign_in(4, output.split()[-1])
