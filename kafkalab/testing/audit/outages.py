"""The broker outages that an audit's faults consist of: a kill with a failover, and a rolling restart."""

import time
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.lab.cluster import READY_TIMEOUT_S, ClusterHost

OUTAGE_FEED_INTERVAL_S: Final = 1.0
"""The interval between writes to the input topics while brokers restart. The records are written more slowly so that they cover more of the
outage.
"""
FENCING_WAIT_S: Final = 30.0
"""The maximum time to wait for a killed broker to be fenced. A limit is needed because the broker may also be the only controller, in which
case it is not fenced until it restarts.
"""
RECONNECT_WAIT_S: Final = 1.0
"""The time for clients to reconnect to a restarted broker before the next one stops. A broker can restart within a client's reconnect
backoff, so without this wait, a client may see all brokers as down at once.
"""

Steps = Iterator[str]
"""An iterator that advances a fault one step at a time and yields a progress message for each step. The caller monitors the application
between steps.
"""


def kill_and_restart(host: ClusterHost, broker_id: int) -> Steps:
    """Kill a broker in the first step, and restart it after the failover."""
    host.kill(broker_id)
    killed_at = time.monotonic()
    while not host.describe(sync=False).node(broker_id).fenced and time.monotonic() < killed_at + FENCING_WAIT_S:
        yield "The run ended before its partitions had a new leader."
    note = f"Its partitions were without a leader for {time.monotonic() - killed_at:.1f} s."
    host.restart(broker_id)
    yield from _until_healthy(host, note)


def restart_all(host: ClusterHost, first_id: int) -> Steps:
    """Restart each broker gracefully, once all replicas are in sync."""
    broker_ids = sorted(host.broker_ids, key=lambda broker_id: broker_id != first_id)
    for number, broker_id in enumerate(broker_ids, 1):
        host.restart(broker_id)
        note = f"Brokers restarted: {number} of {len(broker_ids)}."
        yield from _until_healthy(host, note)
        next_restart_at = time.monotonic() + RECONNECT_WAIT_S
        while number < len(broker_ids) and time.monotonic() < next_restart_at:
            yield note


def _until_healthy(host: ClusterHost, note: str) -> Steps:
    deadline = time.monotonic() + READY_TIMEOUT_S
    while time.monotonic() < deadline:
        yield note
        with suppress(HostError):
            host.check_healthy()
            return
    host.wait_until_healthy(timeout=0)
