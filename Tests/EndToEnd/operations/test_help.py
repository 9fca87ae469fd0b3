"""`--help`, the man page and completion in real shells."""

import os
import pty
import re
import select
import shlex
import subprocess

import pytest
from driver.processes import binary
from driver.waiting import wait_until

EX_USAGE = 64


def run(*words, **options):
    return subprocess.run(
        [binary("roundhouse"), *words], capture_output=True, text=True, timeout=60, check=False,
        stdin=subprocess.DEVNULL, **options)


def completions(path):
    return run("completion", "words", "--", *path, "").stdout.split()


def commands(manual):
    """Every command and subcommand of the man page, all of which completion must offer."""
    names = re.findall(r"^\.SS ((?:[a-z]\S*\s)+)", manual.replace("\\-", "-"), re.MULTILINE)
    paths = [tuple(name.split()) for name in names]
    found = {path[:length] for path in paths for length in range(1, len(path) + 1)}
    # Every top-level command is asked too, in case the man page omits all its subcommands.
    top_level = {path[:1] for path in found} - {("help",)}
    parents = {path[:-1] for path in found} | top_level | {("members", "add")}
    assert {(*parent, word) for parent in parents for word in completions(parent)} == found
    return sorted(found)


def test_every_command_has_help_and_a_valid_example(tmp_path):
    manual = run("man").stdout
    found = commands(manual)
    assert {("serve",), ("members",), ("members", "update"), ("session", "send-file")} <= set(found)
    page = subprocess.run(
        ["mandoc", "-Tascii", "-Wwarning,stop", "-Owidth=300"], input=manual, text=True,
        capture_output=True, check=True).stdout
    page = re.sub(".\b", "", page)
    for command in found:
        done = run(*command, "--help", cwd=tmp_path)
        assert (done.returncode, done.stderr) == (0, ""), command
        assert done.stdout.startswith(f"Usage: roundhouse {' '.join(command)}")
        text, example = done.stdout.split("Example:\n  ")
        assert max(map(len, text.splitlines())) <= 80, command
        assert example.strip() in page
        words = shlex.split(re.split(" [|>] ", example)[0])
        assert tuple(words[1:len(command) + 1]) == command
        if command[0] not in ("help", "man", "version", "completion"):
            # Options are parsed in order, so the error names the first one that is unknown.
            refusal = run(*words[1:], "--last", cwd=tmp_path)
            assert refusal.returncode == EX_USAGE and "option --last" in refusal.stderr, example
    assert not list(tmp_path.iterdir())


def test_the_ways_to_ask_for_help():
    expected = run("members", "add", "--help").stdout
    assert "--wait" in expected
    for words in ("help members add", "--help members add", "members add -h",
                  "members --config x add 4 --help"):
        assert run(*words.split()).stdout == expected, words
    assert run("--help").stdout == run("-h").stdout == run("help").stdout == run().stderr
    assert run("membres", "--help").returncode == EX_USAGE
    for words in ("session search -- --help", "session send-file 1 a --caption --help"):
        assert "no credentials" in run(*words.split(), env={}).stderr, words


SHELLS = {
    "bash": (["bash", "--norc", "-i"], 'eval "$(roundhouse completion bash)"'),
    "zsh": (["zsh", "-f", "-i"],
            'autoload compinit; compinit -D -u; eval "$(roundhouse completion zsh)"'),
    "fish": (["fish", "--no-config", "-i"], "roundhouse completion fish | source"),
}


@pytest.mark.parametrize("shell", SHELLS)
def test_a_shell_completes_commands_options_and_files(shell, tmp_path):
    (tmp_path / "cluster-one.json").touch()
    (tmp_path / "bin").mkdir()
    wrapper = tmp_path / "bin/roundhouse"
    wrapper.write_text(
        f'#!/bin/sh\n[ "$1" = completion ] && exec {binary("roundhouse")} "$@"\n'
        'echo "$@" > typed\n')
    wrapper.chmod(0o755)
    command, setup = SHELLS[shell]
    ours, theirs = pty.openpty()
    environment = {"PATH": f"{wrapper.parent}:/usr/bin:/bin", "HOME": tmp_path, "TERM": "xterm"}
    process = subprocess.Popen(
        ["setsid", "--ctty", *command], stdin=theirs, stdout=theirs, stderr=theirs, cwd=tmp_path,
        env=environment)

    def written(name):
        while select.select([ours], [], [], 0)[0]:
            os.read(ours, 65536)
        return (tmp_path / name).exists() and (tmp_path / name).read_text()

    try:
        os.write(ours, f"{setup}; echo yes > ready\n".encode())
        wait_until("the script is loaded", lambda: written("ready"))
        os.write(ours, b"roundhouse memb\tad\t--wa\t--conf\tcluster-\t\n")
        typed = wait_until("the command ran", lambda: written("typed"))
        assert typed == "members add --wait --config cluster-one.json\n"
    finally:
        process.kill()
        process.wait()
        os.close(ours)
        os.close(theirs)
