"""The requests of the fuzz test. They depend only on docs/openapi.yaml and the pinned packages.

Drawing them takes several times as long as sending them, so they are kept in .build/fuzz-cases. Run
as a program, this module draws all that are missing, which needs no node and no build.
"""

import copy
import functools
import hashlib
import os
import pathlib
import pickle
import tempfile
import zlib
from unittest import mock

import api_description
from driver.processes import ROOT

REQUESTS_OF_AN_OPERATION = 15 if os.environ.get("ROUNDHOUSE_LONG") == "1" else 5
PARTS = ("path_parameters", "headers", "cookies", "query", "body", "media_type")


@functools.cache
def schema():
    """The description as schemathesis reads it."""
    import schemathesis

    schema = schemathesis.openapi.from_dict(copy.deepcopy(api_description.description()))
    schema.config.phases.coverage.enabled = False
    schema.config.generation.with_security_parameters = False
    return schema


def operation_of(name):
    method, path = name.split()
    return schema()[path][method]


def seed_of(name):
    return zlib.crc32(name.encode())


def draw(name):
    """The parts of each request for an operation, both valid and invalid ones."""
    import hypothesis
    import schemathesis
    from hypothesis.internal.conjecture import providers
    from schemathesis.core import NOT_SET

    drawn = []

    @hypothesis.seed(seed_of(name))
    @hypothesis.settings(
        max_examples=REQUESTS_OF_AN_OPERATION, deadline=None, database=None,
        phases=[hypothesis.Phase.generate], suppress_health_check=list(hypothesis.HealthCheck))
    @hypothesis.given(case=hypothesis.strategies.one_of([
        operation_of(name).as_strategy(generation_mode=mode)
        for mode in schemathesis.GenerationMode]))
    def keep(case):
        parts = {part: getattr(case, part) for part in PARTS}
        drawn.append({part: value for part, value in parts.items() if value is not NOT_SET})

    # Hypothesis mixes in the literals of all imported modules of this repository, so the requests
    # would depend on which other tests the process has loaded.
    with mock.patch.object(providers, "_get_local_constants", providers.Constants):
        keep()
    return drawn


@functools.cache
def folder():
    """The folder for the present inputs of `draw`."""
    inputs = (api_description.PATH, ROOT / "Tests" / "requirements.txt", pathlib.Path(__file__))
    digest = hashlib.sha256(b"".join(path.read_bytes() for path in inputs)).hexdigest()[:16]
    return ROOT / ".build" / "fuzz-cases" / f"{digest}-{REQUESTS_OF_AN_OPERATION}"


def stored(name):
    """The file with an operation's requests, which are drawn if it is missing."""
    file = folder() / hashlib.sha256(name.encode()).hexdigest()[:16]
    if not file.exists():
        content = pickle.dumps(draw(name))
        folder().mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile(dir=folder(), delete=False) as draft:
            draft.write(content)
        os.replace(draft.name, file)
    return file


def cases(name):
    """An operation's requests as cases of schemathesis."""
    return [operation_of(name).Case(**parts) for parts in pickle.loads(stored(name).read_bytes())]


if __name__ == "__main__":
    for each in api_description.operation_names():
        stored(each)
