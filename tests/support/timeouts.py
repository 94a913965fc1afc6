"""A pytest plugin that keeps a cluster's timers from firing just because the machine is slow.

Clusters in the test's process get a long broker session timeout, and no retention check unless the test schedules one. A test that needs a
session to expire calls :func:`expire_session`. If it depends on real time instead, it is marked ``real_timeouts``: its clusters keep their
own timeouts, and ``make integration`` gives it priority over the other tests.
"""

from collections.abc import Generator, Mapping
from functools import partial
from typing import Any, Final

import pytest

from kafkalab.cluster.local import cluster as local_cluster
from kafkalab.engine.server.node import KafkaNode
from kafkalab.lab.cluster import LocalCluster
from tests.support.clusters.retention import LATE_RETENTION
from tests.support.waiting import WAIT_S, wait_for

SESSION_TIMEOUT: Final = "broker.session.timeout.ms"
LONG_SESSION_MS: Final = 600_000
SHORT_MS: Final = 20_000
"""A busy machine can delay a node for several seconds, so a test that sets a node's timeout below this must be marked."""
NODE_TIMEOUTS: Final = (SESSION_TIMEOUT, "zookeeper.session.timeout.ms", "replica.lag.time.max.ms", "controller.quorum.fetch.timeout.ms")
KEEP_TIMEOUTS: Final = ("real_timeouts", "thorough", "oracle")
"""The slower suites wait for real failovers, and compare configs with Apache Kafka's."""
_node_settings: Final = local_cluster.node_settings


def _with_long_timeouts(config: Mapping[str, str], *args: Any, **named: Any) -> dict[str, str]:
    retention = {} if LATE_RETENTION.keys() & config.keys() else LATE_RETENTION
    settings = _node_settings({SESSION_TIMEOUT: str(LONG_SESSION_MS), **retention, **config}, *args, **named)
    if short := [name for name in NODE_TIMEOUTS if int(settings.get(name, SHORT_MS)) < SHORT_MS]:
        pytest.fail(f"{', '.join(short)} can expire on a busy machine. Call expire_session instead, or mark the test real_timeouts.")
    return settings


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    # A hook and not a fixture, so that it also covers the setup of shared clusters.
    with pytest.MonkeyPatch.context() as patches:
        if not any(item.get_closest_marker(name) for name in KEEP_TIMEOUTS):
            patches.setattr(local_cluster, "node_settings", _with_long_timeouts)
        return (yield)


def expire_session(lab: LocalCluster, broker_id: int) -> None:
    """Advance the clock of a silent broker's session past its timeout, and wait until the controller has fenced the broker."""

    def is_fenced() -> bool:
        # Repeat, because a heartbeat that was already on its way, or a new controller, starts the session again.
        cluster = lab.describe()
        if cluster.node(broker_id).fenced:
            return True
        if cluster.controller != -1 and cluster.node(cluster.controller).is_running:
            lab._supervisor.nodes[cluster.controller].runner.visit(partial(_expire, broker_id), WAIT_S)
        return False

    wait_for(is_fenced, f"broker {broker_id} to be fenced")


def _expire(broker_id: int, node: KafkaNode) -> None:
    sessions = node.controller.sessions
    session = sessions.get(broker_id)
    if session is not None and session.timer is not None:
        session.last_contact_ms -= sessions._timeout_ms
        session.timer.cancel()
        sessions._arm(broker_id, session, 0)
