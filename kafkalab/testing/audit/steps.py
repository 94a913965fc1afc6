"""The steps from which the audit and the exercises build their fault scripts."""

import math
from collections.abc import Callable, Iterator
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.coordinators import ask_coordinator
from kafkalab.client.group_descriptions import describe_by, list_groups
from kafkalab.client.groups import remove_members
from kafkalab.cluster.nodes.rule_control import held_in
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.testing.audit.testbed import Testbed

AUTO_COMMIT_WAIT_S: Final = 7.0
"""How long to hold the application's Produce requests while waiting for an auto-commit. Most client libraries auto-commit every 5
seconds.
"""
WRITE_WAIT_S: Final = 2.0
DISCONNECT_WAIT_S: Final = 10.0
UNTIL_REMOVED_MS: Final = 3_600_000
LEAVE_EPOCH: Final = -1

Script = Iterator[None]
"""A generator that injects a fault, and yields whenever it has to wait. The code before the first yield runs before the application
starts.
"""


def wait_until(condition: Callable[[], object], timeout_s: float = math.inf) -> Script:
    """Yield until the condition is true or the timeout has expired. Without a timeout, only the run's own limits end the wait."""
    deadline = running_s() + timeout_s
    while not condition() and running_s() < deadline:
        yield


def kill_application(testbed: Testbed) -> Script:
    """Kill the application, discard its held requests, and remove the rules."""
    host = testbed.host
    testbed.instances.kill()
    # Keep the fault rule until the brokers notice the disconnect and discard the held requests. Removing the rule earlier would let the
    # brokers process those requests.
    host.flush_telemetry()
    yield from wait_until(lambda: not held_in(host.hub.levels()), DISCONNECT_WAIT_S)
    host.clear_rules()


def expire_sessions(client: KafkaClient) -> None:
    """Remove the killed application's consumers from their groups now, instead of waiting for their sessions to time out."""
    for group in list_groups(client):
        name = group.group_id
        if group.type == "Share":
            for member in describe_by(client, ApiKey.SHARE_GROUP_DESCRIBE, name).members:
                ask_coordinator(
                    client,
                    name,
                    ApiKey.SHARE_GROUP_HEARTBEAT,
                    {"group_id": name, "member_id": member.member_id, "member_epoch": LEAVE_EPOCH},
                )
        elif group.type != "Streams":
            remove_members(client, name, None)
