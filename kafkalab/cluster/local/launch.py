"""Starts a cluster's nodes in the order that makes the cluster ready soonest."""

import os
import time
from contextlib import suppress
from typing import Final

from kafkalab.cluster.local.gauge_waits import GaugeWaits
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor
from kafkalab.cluster.plan.layout import (
    ClusterPlan,
)
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.levels import BrokerKey

MANY_LOGS: Final = 200
"""If the cluster has at least this many logs, the brokers are not started until a controller is active. At this size, loading the logs
takes longer than electing a controller.
"""
ACTIVE_CONTROLLER_WAIT_S: Final = 3.0


def launch_nodes(supervisor: NodeSupervisor, gauges: GaugeWaits, cluster: ClusterPlan, isolation: str) -> dict[int, str]:
    """Start all nodes, and return the reason for each node that failed to start."""
    first = [node.node_id for node in (*cluster.zookeepers, *cluster.controllers)]
    others = [node.node_id for node in cluster.nodes if node.node_id not in first]
    failures: dict[int, str] = {}
    for node_id in first:
        supervisor.launch(node_id)
    if isolation == "thread":
        # Start the controllers or ZooKeeper servers first, so that the brokers can connect without retrying.
        failures.update(supervisor.await_started(first))
        first = []
        if (
            not failures
            and not cluster.zookeepers
            and sum(_estimate_log_count(supervisor.node(node_id).spec) for node_id in others) >= MANY_LOGS
        ):
            _await_active_controller(gauges)
    for node_id in others:
        supervisor.launch(node_id)
    failures.update(supervisor.await_started([*first, *others]))
    return failures


def _estimate_log_count(spec: NodeSpec) -> int:
    """The approximate number of logs that a node will open when it starts."""
    logs = 0
    for directory in spec.directories:
        with suppress(OSError):
            logs += len(os.listdir(directory))
    return logs


def _await_active_controller(gauges: GaugeWaits) -> None:
    """Wait briefly until a controller is active and has loaded the broker registrations.

    The brokers start only after this wait, because all nodes share the GIL and loading many logs would slow down the controller
    election. A slow election would also keep killed brokers' sessions alive for longer, because session timeouts do not start until a
    controller is elected.
    """
    with gauges.until(time.monotonic() + ACTIVE_CONTROLLER_WAIT_S, kinds=(BrokerKey,)) as versions:
        for brokers in versions:
            if brokers:
                return
