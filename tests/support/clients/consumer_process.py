"""A confluent-kafka consumer in a process of its own, which a test can kill."""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

from kafkalab import GroupMemberSnapshot, Lab
from tests.support.waiting import wait_for

SESSION_MS = 600_000
LONG_SESSIONS = {
    "offsets.topic.num.partitions": 1,
    "group.initial.rebalance.delay.ms": 0,
    "group.consumer.assignment.interval.ms": 0,
    **{f"group.{protocol}.{name}session.timeout.ms": SESSION_MS for protocol in ("consumer", "share", "streams") for name in ("", "max.")},
    **{f"group.{protocol}.{name}heartbeat.interval.ms": 100 for protocol in ("consumer", "share") for name in ("", "min.")},
}
"""Broker configs with which no session expires during a test."""
CLASSIC = {"session.timeout.ms": SESSION_MS, "max.poll.interval.ms": SESSION_MS, "heartbeat.interval.ms": 100}
CONSUMER = {"group.protocol": "consumer"}
_SCRIPT = """
import json, sys, confluent_kafka
config = json.loads(sys.argv[2])
consumer = getattr(confluent_kafka, sys.argv[1])(config)
consumer.subscribe([config["group.id"]])
while True:
    consumer.poll(0.2)
"""


@contextmanager
def consumer_process(lab: Lab, group: str, config: dict[str, object], kind: str = "Consumer") -> Iterator[subprocess.Popen[bytes]]:
    """Consume the topic that has the group's name. The process is killed at the end of the block."""
    config = {**lab.client_config(), "group.id": group, "log_level": 0, **config}
    with subprocess.Popen([sys.executable, "-c", _SCRIPT, kind, json.dumps(config)]) as process:
        try:
            yield process
        finally:
            process.kill()


def members(lab: Lab, group: str) -> list[GroupMemberSnapshot]:
    found = lab.describe().groups.get(group)
    return [] if found is None else list(found.members)


def wait_for_owner(lab: Lab, group: str, other_than: str = "") -> str:
    """Wait until a member has partitions, and return its id."""

    def owner() -> str | None:
        return next((member.member_id for member in members(lab, group) if member.assignment and member.member_id != other_than), None)

    return wait_for(owner, "a member has partitions")
