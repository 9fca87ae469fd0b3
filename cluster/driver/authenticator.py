"""An authenticator app for two-factor sign-in. Its codes come from oathtool."""

import subprocess
import time

from .api import Api

STEP_SECONDS = 30


def current_step(ahead: float = 0) -> int:
    """The time step of a clock that is ahead by some seconds."""
    return int(time.time() + ahead) // STEP_SECONDS


class Authenticator:
    """A new secret for the account of `api`. `enrol` turns it on."""

    def __init__(self, api: Api) -> None:
        self.api = api
        self.offer = api.post("/api/v1/me/two-factor/secret")
        self.secret: str = self.offer["secret"]
        self.recovery_codes: list[str] = []
        self.last_step = 0

    def code(self, ahead: float = 0) -> str:
        """An unused code. Nodes accept the next step's too, so two are available at once."""
        self.last_step = max(self.last_step + 1, current_step(ahead))
        return code_at(self.secret, self.last_step)

    def enrol(self, password: str, ahead: float = 0, **more: str) -> "Authenticator":
        """Turns two-factor sign-in on, and keeps the recovery codes."""
        self.recovery_codes = self.api.post("/api/v1/me/two-factor", {
            "password": password, "secret": self.secret, "code": self.code(ahead), **more,
        })["recoveryCodes"]
        return self


def code_at(secret: str, step: int) -> str:
    """The code of a Base32 secret in a time step."""
    return subprocess.check_output(
        ["oathtool", "--totp", "--base32", f"--now=@{step * STEP_SECONDS}", secret],
        text=True, timeout=30).strip()
