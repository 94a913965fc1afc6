"""Builds fault rules from presets or from a captured request. The presets cover common faults that every Kafka client encounters."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from types import MappingProxyType
from typing import Any, Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.engine.faults.rule_checks import CONDITIONS, InvalidRule, checked
from kafkalab.engine.faults.subjects import conditions_of
from kafkalab.engine.protocol.names import api_named, nearest
from kafkalab.engine.telemetry.rules import Rule


class Classic(NamedTuple):
    """A named preset fault."""

    name: str
    title: str
    tip: str
    rule: Rule


_CLASSICS: Final = (
    Classic(
        "lost-response",
        translatable("Lost response"),
        translatable("A batch is written, but the response is lost. Without idempotence, the retry creates duplicates."),
        Rule(api="Produce", drop="response"),
    ),
    Classic(
        "failed-commit",
        translatable("Failed commit"),
        translatable("An offset commit fails with REBALANCE_IN_PROGRESS."),
        Rule(api="OffsetCommit", error="REBALANCE_IN_PROGRESS"),
    ),
    Classic(
        "expired-session",
        translatable("Expired session"),
        translatable(
            "The coordinator removes the member from the group when the next heartbeat arrives. The member loses its partitions "
            "and must rejoin."
        ),
        Rule(expire=True),
    ),
    Classic(
        "fenced-producer",
        translatable("Fenced producer"),
        translatable("Another producer takes over the transactional id just before the transaction ends, so the transaction is aborted."),
        Rule(fence=True),
    ),
    Classic(
        "moved-leader",
        translatable("Moved leader"),
        translatable("A request to a partition's leader fails with NOT_LEADER_OR_FOLLOWER. The client must refresh its metadata."),
        Rule(error="NOT_LEADER_OR_FOLLOWER"),
    ),
    Classic(
        "moved-coordinator",
        translatable("Moved coordinator"),
        translatable("A request to a coordinator fails with NOT_COORDINATOR. The client must rediscover the coordinator."),
        Rule(error="NOT_COORDINATOR"),
    ),
)
CLASSICS: Final[Mapping[str, Classic]] = MappingProxyType({classic.name: classic for classic in _CLASSICS})
ALIASES: Final = {"lost-answer": "lost-response"}
"""Maps the former names of preset faults to their current names. Lesson files and saved commands can hold them."""


def classic_named(name: str) -> Classic:
    """Look up a preset fault by name. Hyphens in the name may be written as spaces or underscores.

    :raises InvalidRule: if there is no such preset.
    """
    key = "-".join(str(name).lower().replace("_", " ").split())
    classic = CLASSICS.get(ALIASES.get(key, key))
    if classic is None:
        text = translatable("Unknown fault '{name}'. Did you mean {nearest}? Available faults: {names}.")
        raise InvalidRule(text.format(name=name, nearest=nearest(name, CLASSICS), names=", ".join(CLASSICS)))
    return classic


def classic_rule(name: str, *, app: str | None = None, client: str | None = None, times: int | None = 1, after: int = 0) -> Rule:
    """Build the fault rule for a preset. The rule can target one application, one client id or all clients.

    :raises InvalidRule: if there is no such preset, or ``times`` or ``after`` is invalid.
    """
    return checked(replace(classic_named(name).rule, app=app, client=client, times=times, after=after))


def rule_like(
    api: str, client_id: str, *, topics: Sequence[str] = (), groups: Sequence[str] = (), transactional_id: str | None = None, **effect: Any
) -> Rule:
    """Build a fault rule from a captured request. The rule fires the next time the same client calls the same API. If the captured request
    refers to a topic, group or transactional id, the new request must refer to the same one.

    :param effect: additional rule fields, such as ``hold=True``.
    :raises InvalidRule: if the API does not support this effect.
    """
    only = {"topic": topics, "group": groups, "transactional_id": [transactional_id] if transactional_id else []}
    has = conditions_of(api_named(api))
    conditions: dict[str, Any] = {name: only[name][0] for name in CONDITIONS if name in has and len(only.get(name, ())) == 1}
    return checked(Rule(**{"api": api, "client": client_id, "times": 1, **conditions, **effect}))
