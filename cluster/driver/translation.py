"""The fake translation service in telegram-standin."""

import uuid
from typing import Any

from .standin import StandIn

# The same as in Sources/telegram-standin/Translation/FakeTranslator.swift.
KEY = "standin-translation-key"
SERVICES = ("openai", "deepl", "libretranslate")
# The node settings that allow a service on this machine.
NODE_SETTINGS = {"hooks": {"allowPrivate": True}}


class FakeTranslator:
    """A service with its own URL, fault and list of requests."""

    def __init__(self, standin: StandIn, name: str | None = None) -> None:
        name = name or uuid.uuid4().hex
        self.url = f"{standin.url}/translation/{name}"
        self._standin = standin
        self._control = f"/standin/translation/{name}"

    def settings(self, service: str = "deepl") -> dict[str, Any]:
        """The body of `PUT /projects/{id}/translation` that turns this service on."""
        settings = {"enabled": True, "service": service, "url": self.url, "apiKey": KEY}
        if service == "openai":
            settings |= {"url": f"{self.url}/v1", "model": "standin"}
        return settings

    def fault(self, **fault: str | int | bool) -> None:
        """Replaces the fault and releases held requests. FakeTranslator.swift lists the faults."""
        self._standin.post(self._control, fault)

    def requests(self) -> list[dict[str, Any]]:
        """Each request's `service`, `target`, `texts`, `headers` and `body`, oldest first."""
        return list(self._standin.get(self._control))

    def texts(self) -> list[str]:
        """Every text that the service received, with placeholders."""
        return [text for request in self.requests() for text in request["texts"]]
