"""Cases for the operations listener. The status of a command is its exit code."""

import functools
import subprocess

from driver.api import request
from driver.processes import binary
from driver.waiting import free_ports

from .operation import Operation, case
from .world import BODY_BYTES, HEAD_BYTES, World


def send(world: World, method: str, path: str, **parts: object) -> tuple[int, bytes]:
    answer = request(f"http://{world.node.operations}", method, path, **parts)
    return answer.status, answer.body


@case("/healthz", "/readyz", "/metrics", "/status", "/routes", "/stalls", "/challenge")
def read(world: World, op: Operation) -> None:
    op.measure("no input", lambda: send(world, "GET", op.name))
    op.measure("over: 16 KiB of headers",
               lambda: send(world, "GET", op.name, headers={"X-Padding": "x" * HEAD_BYTES}), [431])


@case("/password", "/level", "/members", "/transfer", is_last=True)
def change(world: World, op: Operation) -> None:
    def run(arguments: list[str]) -> tuple[int, bytes]:
        done = subprocess.run(
            [binary("roundhouse"), *arguments, "--config", world.node.path],
            capture_output=True, check=False)
        return done.returncode, done.stdout + done.stderr

    op.measure("256 KiB without a proof",
               lambda: send(world, "POST", op.name, body=b" " * BODY_BYTES), [401, 403])
    op.measure("over: a body of 256 KiB + 1",
               lambda: send(world, "POST", op.name, body=b" " * (BODY_BYTES + 1)), [413])
    commands = {
        "/password": [["reset-password", world.new_agent()["login"]]],
        "/level": [["level", "raise"]],
        "/members": [["members", "add", "9", f"127.0.0.1:{free_ports(1)[0]}"],
                     ["members", "remove", "9"]],
        "/transfer": [["transfer"]],
    }
    if len(world.cluster.nodes) > 1 or op.name in ("/password", "/level"):
        for arguments in commands[op.name]:
            op.measure(" ".join(word for word in arguments[:2] if not word[0].isdigit()),
                       functools.partial(run, arguments), [0], op.name == "/transfer")
