"""The commands of docs/operating/install.md, and a reader who follows its first section."""

import re
import subprocess
from collections.abc import Callable

from driver.api import Api
from driver.standin import StandIn
from driver.waiting import wait_until
from manual_pages import DOCS, Block, code_blocks
from manual_reader import BOT, BOT_TOKEN, MARTA, matches

PAGE = DOCS / "operating" / "install.md"
FIRST_SECTION = "From the package to the first customer"
# Runs a shell command with the given standard input, and returns its output.
Shell = Callable[[str, str], str]


def output_of(*command, text: str = "", **options) -> str:
    """Runs a program, which must succeed, and returns its standard output."""
    done = subprocess.run(
        list(map(str, command)), input=text, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, f"{command}: {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def blocks(heading: str) -> list[Block]:
    """The code blocks between a heading and the next one."""
    [section] = [
        part for part in re.split(r"^#+ ", PAGE.read_text(), flags=re.MULTILINE)
        if part.startswith(heading + "\n")]
    return [block for block in code_blocks(PAGE) if f"\n{block.text}```" in section]


def commands(heading: str) -> list[str]:
    """A section's commands, with continuation lines joined."""
    return [
        " ".join(line.split()) for block in blocks(heading)
        for line in block.text.replace("\\\n", " ").splitlines()]


def route_a_customer(shell: Shell, telegram: StandIn, steps: list[str]) -> None:
    """Runs the steps without pauses. The last must come to print what the first section shows."""
    *setup, look = steps
    for command in setup:
        shell(command, BOT_TOKEN + "\n")
    Api(telegram.url).put(f"/standin/customers/{MARTA}", {"first_name": "Marta", "last_name": ""})
    telegram.customer_writes(BOT, MARTA, "Hello")
    wait_for_the_customer(shell, look)


def wait_for_the_customer(shell: Shell, look: str) -> None:
    """Repeats a `session list` command until it prints what the first section shows."""
    shown, printed = blocks(FIRST_SECTION)[-1].output, []

    def is_as_shown() -> bool:
        printed.append(shell(look, ""))
        return matches(shown, printed[-1])

    try:
        wait_until("the customer is routed", is_as_shown, every=0.25)
    except TimeoutError:
        raise AssertionError(f"{look} printed:\n{printed[-1]}\nnot:\n{shown.text}") from None
