"""The faults by name: what each does to which node, and what heals it.

A fault is a function of the storm and a generator of chance; it begins the fault and gives
`Begun`, or None when it has no target now. Healing may take a while: as long as `heal` gives False
it is asked again. Which fault comes when is planned from the seed alone;
whom it hits may depend on who leads then.
"""

import contextlib
import dataclasses
import random
import signal
import time
from collections.abc import Callable
from typing import Any

from driver.seeding import TOKEN

from . import relay, webhook_bot
from .planned import election_count, planned_change

# Seconds that a fault lasts, from and to.
SHORT, MIDDLE, LONG = (0.4, 2.0), (1.5, 4.0), (3.0, 6.0)
# Longer than a node may take to notice a fault and become unready.
UNTIL_UNREADY = (13.0, 14.0)
# How long some chats are limited.
LIMIT_SECONDS = 30.0
# A leader moves a webhook after a stall of 20 s, for which it looks every 10 s.
UNTIL_MOVED = (55.0, 60.0)
# The usual seconds until messages flow again past a broken webhook.
FALLBACK = 30.0
# Within this time a calm cluster has registered a webhook.
REGISTRATION_SECONDS = 15.0
# Seconds of calm between a fault's end and the next one's begin.
CALM = (1.0, 3.0)
# How many of the faults come while the one before still lasts.
OVERLAPPING = 0.15
# How much longer each sync takes, in seconds, before every node is killed.
SLOW_BEFORE_THE_CUT = 0.1
# The exit code of a node that can't write what it has to.
STORAGE_FAILED = {74}
# Within this a new member has to vote.
PROMOTION_SECONDS = 30.0
# A node that starts without data is still catching up within this time.
CATCHING_UP_SECONDS = 0.5
# How long a node misses updates before another one loses its disk.
STALE_SECONDS = 1.5
# A process that runs this long listens to signals.
STARTING_SECONDS = 2.0
# How long the load is observed after the leader was killed, and nothing else happens.
OBSERVED_SECONDS = 3.0


@dataclasses.dataclass
class Begun:
    """A fault under way."""

    text: str
    heal: object
    nodes: tuple = ()
    killed_leader_at: float | None = None


def _kill(storm, node):
    storm.supervisor.kill(node)
    return lambda: storm.supervisor.want(node)


def kill_leader(storm, chance):
    """kill -9 of the leader, with nothing else wrong: the gap that follows is measured."""
    leader = storm.calm_leader()
    if leader is None:
        return None
    at = time.monotonic()
    return Begun(f"kill -9 of the leader, node {leader}", _kill(storm, leader), (leader,), at)


def kill_any(storm, chance):
    """kill -9 of any node."""
    node = storm.pick(chance)
    return node and Begun(f"kill -9 of node {node}", _kill(storm, node), (node,))


def kill_all(storm, chance):
    """kill -9 of every node at once, as a power cut does, while their disks are slow: what was
    acknowledged and not yet written would be lost."""
    nodes = storm.free()
    if len(nodes) < len(storm.numbers):
        return None
    if storm.shims:
        for node in nodes:
            storm.shim(node).slow_syncs(SLOW_BEFORE_THE_CUT)
        time.sleep(chance.uniform(2, 5) * SLOW_BEFORE_THE_CUT)
    for node in nodes:
        storm.node(node).signal(signal.SIGSTOP)
    ends = [_kill(storm, node) for node in nodes]

    def heal():
        for node, end in zip(nodes, ends):
            if storm.shims:
                storm.shim(node).slow_syncs(0)
            end()
    return Begun("kill -9 of every node", heal, tuple(nodes))


def _pause(storm, node):
    storm.node(node).signal(signal.SIGSTOP)
    return Begun(
        f"SIGSTOP of node {node}", lambda: storm.node(node).signal(signal.SIGCONT), (node,))


def pause_leader(storm, chance):
    """SIGSTOP of the leader."""
    node = storm.leader()
    return node and _pause(storm, node)


def pause_any(storm, chance):
    """SIGSTOP of any node."""
    node = storm.pick(chance)
    return node and _pause(storm, node)


def restart(storm, chance):
    """An orderly end and a new start."""
    node = storm.pick(chance)
    # Before it has begun to listen to signals a process ends by the signal itself.
    if not node or storm.supervisor.age(node) < STARTING_SECONDS:
        return None
    return _restart(storm, node)


def _restart(storm: Any, node: int) -> Begun:
    code = storm.supervisor.stop(node)
    if code:
        storm.problem(f"node {node} was asked to end and ended with {code}")
    return Begun(
        f"orderly restart of node {node}", lambda: storm.supervisor.want(node), (node,))


def restart_leader(storm: Any, chance: random.Random) -> Begun | None:
    """SIGTERM of the leader, with nothing else wrong."""
    leader = storm.calm_leader()
    if leader is None:
        return None
    with planned_change(storm, leader, f"stopping node {leader}"):
        return _restart(storm, leader)


def transfer(storm: Any, chance: random.Random) -> Begun | None:
    """`roundhouse transfer`, with nothing else wrong."""
    leader = storm.calm_leader()
    if leader is None:
        return None
    successor = chance.choice([node for node in storm.numbers if node != leader])
    text = f"the transfer from node {leader} to node {successor}"
    with planned_change(storm, leader, text):
        error = storm.members.transfer(leader, successor)
    return Begun(f"{text} failed: {error}" if error else text, lambda: None)


def telegram_outage(storm: Any, chance: random.Random) -> Begun:
    """The Bot API responds to every call with 502."""
    return Begun("every node gets 502 from Telegram", storm.bot_api.fail())


def telegram_one_node(storm: Any, chance: random.Random) -> Begun | None:
    """Only one node's calls get 502, as behind a broken proxy."""
    node = storm.pick(chance)
    return node and Begun(
        f"node {node} gets 502 from Telegram", storm.bot_api.fail(storm.network.host(node)))


def telegram_slow_429(storm: Any, chance: random.Random) -> Begun:
    """Some messages get `429 retry after 8` after 7 s, and half of those arrive."""
    return Begun("some messages get a slow 429", storm.bot_api.slow_429())


def _observed(storm: Any, op: str, text: str, end: Callable[[], relay.Json]) -> Begun:
    """A fault whose `end` reports what the nodes did meanwhile, for the checks in `relay`."""
    call, elections = storm.history.invoke(op), election_count(storm)
    return Begun(text, lambda: call.ok(**end(), elections=election_count(storm) - elections))


def telegram_stall(storm: Any, chance: random.Random) -> Begun | None:
    """The Bot API loses its data centre, with nothing else wrong."""
    if storm.calm_leader() is None:
        return None
    loss = storm.bot_api.lose_data_centre()

    def end() -> relay.Json:
        storm.bot_api.restore_data_centre()
        return loss.report()
    return _observed(storm, "telegram-stall", "Telegram loses its data centre", end)


def telegram_chat_limit(storm: Any, chance: random.Random) -> Begun | None:
    """Some chats of the round robin's bot get a flood wait, with nothing else wrong."""
    if storm.calm_leader() is None:
        return None
    limit = storm.bot_api.chat_limit = relay.ChatLimit(
        TOKEN.partition(":")[0], storm.history.now() + LIMIT_SECONDS * 1000)
    return _observed(storm, "telegram-chat-limit", "Telegram limits some chats", limit.report)


def telegram_unreachable(storm: Any, chance: random.Random) -> Begun | None:
    """Telegram cannot reach the node that has a webhook, with nothing else wrong."""
    webhook = storm.bot_api.webhooks[webhook_bot.BOT]
    if storm.calm_leader() is None or not webhook.url:
        return None
    node, earlier = webhook.node, len(webhook.moves)
    webhook.unreachable = node

    def end() -> relay.Json:
        webhook.unreachable = None
        return {"node": node, "moves": webhook.moves[earlier:]}
    return _observed(storm, "telegram-unreachable", f"Telegram cannot reach {node}", end)


def _wait_for(condition: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition() and time.monotonic() < deadline:
        time.sleep(0.1)
    return condition()


def _balanced_webhook(storm: Any) -> webhook_bot.Webhook | None:
    """The webhook at the shared name, once a calm cluster has registered it again."""
    webhook: webhook_bot.Webhook = storm.bot_api.webhooks[webhook_bot.BALANCED_BOT]
    if storm.calm_leader() is None:
        return None
    webhook.needs_registration = True
    is_set = _wait_for(lambda: not webhook.needs_registration, REGISTRATION_SECONDS)
    return webhook if is_set else None


def _await_messages(storm: Any, webhook: webhook_bot.Webhook, begun: Begun) -> Begun:
    """Holds up the plan until a message that is written from now on has arrived."""
    call, earlier = storm.history.invoke("broken-webhook", text=begun.text), webhook.newest
    call.ok(flows=_wait_for(lambda: webhook.confirmed > earlier, webhook_bot.HEALING_SECONDS))
    return begun


def webhook_machine_dies(storm: Any, chance: random.Random) -> Begun | None:
    """kill -9 of the node whose address Telegram has cached for the shared name."""
    webhook = _balanced_webhook(storm)
    if not webhook:
        return None
    node = storm.pick(chance)
    webhook.cached = storm.node(node).url
    return _await_messages(storm, webhook, Begun(
        f"node {node}, whose address Telegram uses, is dead", _kill(storm, node), (node,)))


def webhook_no_route(storm: Any, chance: random.Random) -> Begun | None:
    """Telegram's connections to the shared name time out, although every node runs."""
    webhook = _balanced_webhook(storm)
    if not webhook:
        return None
    webhook.unreachable = webhook.cached
    return _await_messages(storm, webhook, Begun(
        "Telegram cannot reach the shared name", lambda: setattr(webhook, "unreachable", None)))


def webhook_silent_proxy(storm: Any, chance: random.Random) -> Begun | None:
    """A proxy passes updates on and closes without a response, so Telegram records no error."""
    webhook = _balanced_webhook(storm)
    if not webhook:
        return None
    webhook.drops_responses = True
    return _await_messages(storm, webhook, Begun(
        "a proxy drops the webhook's responses",
        lambda: setattr(webhook, "drops_responses", False)))


def _cut(storm, pairs, share=1.0):
    ends = [storm.network.lose(a, b, share) for a, b in pairs]

    def heal():
        for end in ends:
            end()
    return heal


def _around(storm, inside):
    """The pairs (sender, receiver) over the border of a set of nodes, both ways."""
    outside = [n for n in storm.numbers if n not in inside]
    return [(a, b) for a in inside for b in outside] + [(b, a) for a in inside for b in outside]


def isolate_leader(storm, chance):
    """The leader alone on its side."""
    node = storm.leader()
    return node and Begun(
        f"node {node}, the leader, is cut off", _cut(storm, _around(storm, [node])))


def isolate_minority(storm, chance):
    """A minority of the nodes, any, on one side."""
    size = chance.randint(1, max(1, (len(storm.numbers) - 1) // 2))
    inside = chance.sample(storm.numbers, size)
    return Begun(f"nodes {inside} are cut off", _cut(storm, _around(storm, inside)))


def shatter(storm, chance):
    """Every node alone: no majority anywhere."""
    pairs = [(a, b) for a in storm.numbers for b in storm.numbers if a != b]
    return Begun("every node is cut off", _cut(storm, pairs))


def one_way(storm, chance):
    """One node does not hear another."""
    sender, receiver = chance.sample(storm.numbers, 2)
    return Begun(f"node {receiver} does not hear {sender}", _cut(storm, [(sender, receiver)]))


def deaf_leader(storm, chance):
    """The leader is heard and hears nobody, or the other way round."""
    node = storm.leader()
    if not node:
        return None
    pairs = [(n, node) for n in storm.numbers if n != node]
    if chance.random() < 0.5:
        return Begun(f"node {node}, the leader, hears nobody", _cut(storm, pairs))
    return Begun(
        f"nobody hears node {node}, the leader", _cut(storm, [(b, a) for a, b in pairs]))


def loss(storm, chance):
    """A share of what passes between the nodes is lost."""
    share = chance.uniform(0.03, 0.3)
    pairs = [(a, b) for a in storm.numbers for b in storm.numbers if a != b]
    return Begun(f"{share:.0%} of the packets are lost", _cut(storm, pairs, share))


def delay(storm, chance):
    """What one node sends and gets takes longer."""
    node, seconds = storm.pick(chance), chance.uniform(0.01, 0.15)
    return node and Begun(
        f"{seconds * 1000:.0f} ms between node {node} and everybody",
        storm.network.delay(node, seconds), (node,))


def disk_full(storm, chance):
    """A node's disk has no room left."""
    node = storm.pick(chance)
    if not node:
        return None
    storm.supervisor.excuse(node, "disk-full", STORAGE_FAILED)
    empty = storm.disks.fill(node)

    def heal():
        empty()
        storm.supervisor.accuse(node, "disk-full")
    return Begun(f"the disk of node {node} is full", heal, (node,))


def fsync_error(storm, chance):
    """A sync of a node fails."""
    node = storm.pick(chance)
    if not node:
        return None
    storm.supervisor.excuse(node, "fsync-error", STORAGE_FAILED)
    storm.shim(node).fail_syncs(chance.choice([1, 1, 3, 1000]))

    def heal():
        storm.shim(node).fail_syncs(0)
        storm.supervisor.accuse(node, "fsync-error")
    return Begun(f"syncs of node {node} fail", heal, (node,))


def _slow_syncs(storm, node, seconds):
    storm.shim(node).slow_syncs(seconds)
    return Begun(
        f"syncs of node {node} take {seconds * 1000:.0f} ms longer",
        lambda: storm.shim(node).slow_syncs(0), (node,))


def slow_disk(storm, chance):
    """Each sync of a node takes some milliseconds longer."""
    node = storm.pick(chance)
    return node and _slow_syncs(storm, node, chance.uniform(0.005, 0.2))


def stalled_disk(storm, chance):
    """The leader's syncs take seconds."""
    node = storm.leader()
    return node and _slow_syncs(storm, node, chance.uniform(1, 3))


def _hang_syncs(storm: Any, nodes: list[int]) -> Begun:
    def hang(is_hanging: bool) -> None:
        for node in nodes:
            storm.shim(node).hang_syncs(is_hanging)
    hang(True)
    return Begun(f"syncs of nodes {nodes} hang", lambda: hang(False), tuple(nodes))


def hung_disk(storm: Any, chance: random.Random) -> Begun | None:
    """No sync of one node returns until the fault is healed."""
    node = storm.pick(chance)
    return node and _hang_syncs(storm, [node])


def hung_majority(storm: Any, chance: random.Random) -> Begun | None:
    """The disks of a majority hang, so that even a healthy node can commit nothing."""
    free, majority = storm.free(), len(storm.numbers) // 2 + 1
    return _hang_syncs(storm, chance.sample(free, majority)) if len(free) >= majority else None


def clock_jump(storm, chance):
    """A node's wall clock jumps, and jumps back when it heals."""
    node = storm.pick(chance)
    seconds = chance.choice([-1, 1]) * chance.choice([0.5, 10, 600, 86_400])
    if not node:
        return None
    storm.shim(node).set_clock(seconds)
    return Begun(
        f"the wall clock of node {node} jumps by {seconds:+.1f} s",
        lambda: storm.shim(node).set_clock(0), (node,))


def fall_behind(storm, chance):
    """A node is away until the others have cut their logs: it comes back by a snapshot."""
    node = storm.pick(chance)
    return node and Begun(f"node {node} falls behind", _kill(storm, node), (node,))


def replace(storm, chance):
    """A node is removed for good, and a new one joins in its place."""
    leader = storm.calm_leader()
    if leader is None:
        return None
    node = storm.pick(chance)
    try:
        with (planned_change(storm, leader, f"removing node {node}") if node == leader
              else contextlib.nullcontext()):
            fresh = storm.members.replace(node)
    except TimeoutError as error:
        storm.problem(f"replacing node {node}: {error}")
        storm.supervisor.want(node)
        return None
    text = f"node {fresh} replaces node {node}"
    if chance.random() < 0.5:
        _empty_soon(storm, chance, fresh)
        text += " and loses its disk while it joins"
    return Begun(text, _until_it_votes(storm, fresh), (fresh,))


def _empty_soon(storm, chance, node):
    """Empties the disk of a node that is starting, often while it receives a snapshot."""
    time.sleep(chance.uniform(0, CATCHING_UP_SECONDS))
    storm.members.empty(node)
    storm.supervisor.want(node)


def empty_disk(storm, chance):
    """A node starts again with an empty data directory, and may lose that one too."""
    leader = storm.calm_leader()
    if leader is None:
        return None
    node = chance.choice([leader, storm.pick(chance)])
    storm.members.empty(node)
    storm.supervisor.want(node)
    text = f"node {node} loses its disk"
    if chance.random() < 0.5:
        _empty_soon(storm, chance, node)
        text += " twice"
    return Begun(text, _until_it_votes(storm, node), (node,))


def empty_beside_stale(storm, chance):
    """Two nodes acknowledge what the third misses. Then one of them is killed and the other loses
    its disk, so the only nodes that run lack acknowledged updates."""
    if storm.calm_leader() is None or len(storm.numbers) != 3:
        return None
    stale, emptied, keeper = chance.sample(storm.numbers, 3)
    storm.supervisor.kill(stale)
    time.sleep(STALE_SECONDS)
    storm.supervisor.kill(keeper)
    storm.members.empty(emptied)
    storm.supervisor.want(emptied)
    storm.supervisor.want(stale)
    votes = _until_it_votes(storm, emptied)

    def heal():
        storm.supervisor.want(keeper)
        return votes()
    return Begun(
        f"node {emptied} loses its disk while node {stale} is behind and node {keeper} is down",
        heal, tuple(storm.numbers))


def _until_it_votes(storm, fresh):
    """A `heal` that waits until a node is a voter whose disk counts."""
    calm_since = None

    def heal():
        # Its clock runs only while nothing else is wrong: a vote needs a majority.
        nonlocal calm_since
        now = time.monotonic()
        calm_since = (calm_since or now) if storm.active == 1 else None
        if storm.members.votes(fresh):
            return True
        if calm_since is not None and now > calm_since + PROMOTION_SECONDS:
            storm.problem(f"node {fresh} got no vote in {PROMOTION_SECONDS:.0f} s")
            return True
        return False
    return heal


@dataclasses.dataclass(frozen=True)
class Kind:
    """A fault that can be asked for by name."""

    begin: object
    seconds: tuple
    needs: str | None = None
    is_alone: bool = False
    """No other fault begins while it lasts, because its effect is measured."""
    holds_up: float = 0
    """About how many seconds its beginning holds up the plan. They count as time of the run."""


KINDS = {
    "kill-leader": Kind(kill_leader, (OBSERVED_SECONDS, OBSERVED_SECONDS + 1), is_alone=True),
    "kill": Kind(kill_any, SHORT),
    "kill-all": Kind(kill_all, SHORT),
    "pause-leader": Kind(pause_leader, SHORT),
    "pause": Kind(pause_any, MIDDLE),
    "restart": Kind(restart, SHORT),
    "restart-leader": Kind(restart_leader, SHORT),
    "transfer": Kind(transfer, SHORT),
    "telegram-outage": Kind(telegram_outage, (2.0, 14.0)),
    "telegram-one-node": Kind(telegram_one_node, UNTIL_UNREADY, needs="addresses"),
    "telegram-slow-429": Kind(telegram_slow_429, LONG),
    "telegram-stall": Kind(telegram_stall, (10.0, 35.0), is_alone=True),
    "telegram-chat-limit": Kind(telegram_chat_limit, (LIMIT_SECONDS, LIMIT_SECONDS), is_alone=True),
    "telegram-unreachable": Kind(telegram_unreachable, UNTIL_MOVED, is_alone=True),
    "webhook-machine-dies": Kind(webhook_machine_dies, SHORT, is_alone=True, holds_up=FALLBACK),
    "webhook-no-route": Kind(webhook_no_route, SHORT, is_alone=True, holds_up=FALLBACK),
    "webhook-silent-proxy": Kind(webhook_silent_proxy, SHORT, is_alone=True, holds_up=FALLBACK),
    "isolate-leader": Kind(isolate_leader, MIDDLE),
    "isolate-minority": Kind(isolate_minority, LONG),
    "shatter": Kind(shatter, SHORT),
    "one-way": Kind(one_way, MIDDLE),
    "deaf-leader": Kind(deaf_leader, MIDDLE),
    "loss": Kind(loss, LONG),
    "delay": Kind(delay, LONG, needs="delay"),
    "disk-full": Kind(disk_full, LONG, needs="disks"),
    "fsync-error": Kind(fsync_error, SHORT, needs="shim"),
    "slow-disk": Kind(slow_disk, LONG, needs="shim"),
    "stalled-disk": Kind(stalled_disk, LONG, needs="shim"),
    "hung-disk": Kind(hung_disk, UNTIL_UNREADY, needs="shim"),
    "hung-majority": Kind(hung_majority, UNTIL_UNREADY, needs="shim"),
    "clock-jump": Kind(clock_jump, LONG, needs="shim"),
    "fall-behind": Kind(fall_behind, (8.0, 12.0)),
    "replace": Kind(replace, MIDDLE, needs="members"),
    "empty-disk": Kind(empty_disk, MIDDLE),
    "empty-beside-stale": Kind(empty_beside_stale, MIDDLE),
}


@dataclasses.dataclass(frozen=True)
class Planned:
    """One fault of the plan; times in seconds since the plan began."""

    at: float
    kind: str
    seconds: float
    seed: int


def plan(seed, kinds, minutes):
    """The faults of a run. Every kind comes once before any comes again."""
    chance = random.Random(f"{seed} plan")
    planned, deck, at, end = [], [], chance.uniform(*CALM), minutes * 60
    while True:
        deck = deck or chance.sample(kinds, len(kinds))
        kind = deck.pop()
        seconds = chance.uniform(*KINDS[kind].seconds)
        end -= KINDS[kind].holds_up
        if at + seconds > end:
            return planned
        planned.append(Planned(at, kind, seconds, chance.getrandbits(32)))
        if not KINDS[kind].is_alone and chance.random() < OVERLAPPING:
            at += chance.uniform(0.2, 0.8) * seconds
        else:
            at += seconds + chance.uniform(*CALM)
