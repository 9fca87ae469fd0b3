"""Every code that the server can send for a reason, release or finding has a text in the console.

The codes are read from the server's source, so a new one fails here until it is translated.
"""

import re

import pytest
from asset_files import FOLDER, texts

pytestmark = pytest.mark.quick

MODELS = FOLDER.parents[1] / "APIModels"
ENGLISH = texts("en")
WORD = r'case [^\n]*: "(\w+)"'
FINDING = r'Self\(\s*"(\w+)"'
# Findings that never need a fix, and those whose fix follows from their cause.
WITHOUT_FIX = {
    "more", "clocksAgree", "bot", "webhook", "polling", "noLinks", "linksWork", "staffed",
    "staffedWithPools", "inScope", "outOfScope", "seatsUnlimited", "seats", "noTabs", "tabsCurrent",
    "notificationsAllowed", "active", "completedQuiet", "delivered", "pollingFails", "syncFails",
    "deliveryFailed", "programConnected", "chatsServed"}


def codes(file, pattern, within=None):
    source = (MODELS / file).read_text()
    if within:
        source = source.split(within)[1].split("\n    }\n")[0]
    found = set(re.findall(pattern, source))
    assert found
    return found


FINDINGS = codes("Text/CheckupCodes.swift", FINDING)
RELEASES = codes("Views/ReleaseViews.swift", r'(?:of\(agent, |the\(\s*|code: )"(\w+)"')
UNREACHABLE = codes("Text/DeliveryWords.swift", WORD, "extension Unreachable")
OBSTACLES = codes("../RoutingModel/Outbox/ReplyObstacle.swift", r"\n    case (\w+)\n")
CAUSES = codes("Text/FailureCause.swift", r"(?m)^    case (\w+)$")
GROUPS = {
    "delivery.advice.": CAUSES,
    "why.reason.": codes("Text/Words.swift", r'\(\.\w+, "(\w+)", "'),
    "why.cause.": codes("Text/Words.swift", WORD, "extension Decision.Cause"),
    "why.method.": codes("Text/Words.swift", WORD, "extension Decision.Way"),
    "why.release.":
        RELEASES | {"notAwayYou", "projectOpenLimitRemoved", "projectNewPerMinuteRemoved"},
    "why.effect.": RELEASES - {"time", "online", "pageVisible"},
    "checkup.check.": codes("CheckupModels.swift", r'case \.\w+: \("(\w+)"') | {"clocks"},
    "checkup.verdict.": codes("CheckupModels.swift", WORD),
    "checkup.finding.": FINDINGS,
    "checkup.fix.": FINDINGS - WITHOUT_FIX,
    "checkup.cause.": codes("Text/CheckupCodes.swift", WORD) | UNREACHABLE
    | codes("Text/DeliveryWords.swift", r"(?:return|:) \.(\w+)\b", "func general"),
    "deliveries.reason.":
        codes("Conversions/ConversionFacts.swift", WORD, "var word: String")
        | codes("../Routing/Core/Links/ReportableClick.swift", WORD, "var word: String"),
    "words.obstacle.": {f"{code}.{part}" for code in OBSTACLES for part in ("text", "advice")},
    "words.reach.":
        {f"{code}.{part}" for code in UNREACHABLE for part in ("fact", "event", "advice")},
}


@pytest.mark.parametrize("prefix", GROUPS)
def test_the_catalogue_has_exactly_the_codes_of_the_server(prefix):
    assert {key.removeprefix(prefix) for key in ENGLISH if key.startswith(prefix)} == GROUPS[prefix]
