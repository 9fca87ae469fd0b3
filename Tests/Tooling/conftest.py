"""Fixtures for the tests of the test tools. These tests never run the real compiler."""

import os

import builds
import pytest


@pytest.fixture
def swift_calls(tmp_path, monkeypatch):
    """Puts a stub `swift` on PATH, which exits with SWIFT_STATUS; returns a reader of its calls."""
    log, stub = tmp_path / "calls", tmp_path / "swift"
    log.touch()
    stub.write_text(f'#!/bin/sh\necho "$*" >>"{log}"\nexit "${{SWIFT_STATUS:-0}}"\n')
    stub.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    for name in ("ROUNDHOUSE_BIN", builds.BUILT):
        monkeypatch.setenv(name, "")
    return lambda: log.read_text().splitlines()
