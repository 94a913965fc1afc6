"""Generates random fault injection rules. The rules inject only failures that can occur in a real cluster or network, so all guarantees
must still hold.
"""

from collections.abc import Sequence
from dataclasses import replace
from random import Random
from typing import Final

from kafkalab.cluster.preset_faults import CLASSICS
from kafkalab.engine.faults.subjects import conditions_of
from kafkalab.engine.protocol.names import api_named
from kafkalab.engine.telemetry.rules import Rule

_OF_CLIENTS: Final = ("Produce", "Produce", "Fetch", "OffsetCommit", "OffsetFetch", "JoinGroup", "SyncGroup", "Heartbeat", "EndTxn")
_OF_NODES: Final = ("Fetch", "AlterPartition", "BrokerHeartbeat", "Vote", "BeginQuorumEpoch", "WriteTxnMarkers", "AddPartitionsToTxn")
_ERRORS: Final = (
    Rule(api="Produce", error="NOT_LEADER_OR_FOLLOWER"),
    Rule(api="Produce", error="NOT_ENOUGH_REPLICAS"),
    Rule(api="Produce", error="REQUEST_TIMED_OUT", after_work=True),
    Rule(api="Produce", error="NOT_ENOUGH_REPLICAS_AFTER_APPEND", after_work=True),
    Rule(api="Fetch", error="NOT_LEADER_OR_FOLLOWER"),
    Rule(api="Fetch", error="FETCH_SESSION_ID_NOT_FOUND"),
    Rule(api="OffsetCommit", error="COORDINATOR_NOT_AVAILABLE", after_work=True),
    Rule(api="Heartbeat", error="NOT_COORDINATOR"),
    Rule(api="EndTxn", error="COORDINATOR_NOT_AVAILABLE", after_work=True),
    CLASSICS["failed-commit"].rule,
    CLASSICS["expired-session"].rule,
)


def random_rule(rng: Random, topics: Sequence[str], *, from_nodes: bool) -> Rule:
    """Generate a random rule that targets either client requests or inter-node requests."""
    api = rng.choice(_OF_NODES if from_nodes else _OF_CLIENTS)
    after_work = rng.random() < 0.5
    rule = rng.choice(
        (
            Rule(api=api, drop=rng.choice(("request", "response"))),
            Rule(api=api, close=True, after_work=after_work),
            Rule(api=api, delay_ms=rng.choice((20.0, 500.0, 4_000.0)), after_work=after_work),
            Rule(api=api, hold=True),
            *(() if from_nodes else (Rule(api=api, throttle_ms=rng.choice((50, 1_000))), *rng.sample(_ERRORS, 3))),
        )
    )
    if not from_nodes and rule.api is not None and "partition" in conditions_of(api_named(rule.api)) and rng.random() < 0.5:
        rule = replace(rule, topic=rng.choice(topics), partition=rng.choice((None, 0, 1)))
    return replace(
        rule,
        from_nodes=from_nodes,
        after=rng.choice((0, 0, 3)),
        times=rng.choice((1, 3, 20)),
        probability=rng.choice((1.0, 0.3)),
        seed=rng.getrandbits(32),
    )
