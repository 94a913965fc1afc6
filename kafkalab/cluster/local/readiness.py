"""Checks that a cluster is healthy, accepts connections and can store a record."""

import threading
import time
from collections.abc import Collection
from typing import Final

from kafkalab.client.topics import create_topic, delete_topic, write_first
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.errors import HostError, RequestRejected
from kafkalab.cluster.health import why_never_ready, why_unhealthy
from kafkalab.cluster.local.gauge_waits import GaugeWaits
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState, seconds_left
from kafkalab.cluster.plan.layout import (
    BROKER,
)
from kafkalab.cluster.plan.ports import accepts_connections
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.levels import BrokerKey, QuorumKey
from kafkalab.engine.telemetry.zookeeper import EnsembleKey, ZkBrokerKey

LISTENING_RETRY_S: Final = 0.002
READY_TOPIC: Final = "__kafkalab_ready"
"""A temporary topic for the readiness check, which produces one record to it."""


def wait_until_healthy(supervisor: NodeSupervisor, gauges: GaugeWaits, deadline: float, *, partitions: bool, only_running: bool) -> None:
    timeout = max(0.0, seconds_left(deadline))
    found = translatable("the cluster state is unknown")
    with gauges.until(deadline, kinds=None if partitions else (BrokerKey, QuorumKey, EnsembleKey, ZkBrokerKey)) as versions:
        for levels in versions:
            nodes = supervisor.facts()
            found = why_unhealthy(nodes, levels, partitions=partitions, only_running=only_running) or ""
            if not found:
                return
            if only_running and (why := why_never_ready(nodes)):
                raise HostError(translatable("The cluster failed to become ready: {reason}.").format(reason=why))
    raise HostError(translatable("The cluster is still not healthy after {seconds:.1f} s: {reason}.").format(seconds=timeout, reason=found))


def wait_until_listening(supervisor: NodeSupervisor, closing: threading.Event, deadline: float, *, only: int | None = None) -> None:
    """Wait until clients can connect to all running brokers, or just to the broker given by ``only``.

    A broker opens its listeners only after learning that it has been unfenced. This happens a few milliseconds after the controller
    makes the change.
    """
    for node in supervisor.facts():
        while BROKER in node.roles and only in (None, node.node_id) and supervisor.node(node.node_id).state is RunState.RUNNING:
            if accepts_connections(*supervisor.node(node.node_id).plan.listeners[0].local_address):
                break
            if closing.wait(LISTENING_RETRY_S) or seconds_left(deadline) <= 0:
                raise HostError(
                    translatable("Broker {node_id} is not accepting connections on {address}.").format(
                        node_id=node.node_id, address=node.address
                    )
                )


def write_test_record(admin: AdminClient, supervisor: NodeSupervisor, changed: Collection[str], deadline: float) -> float:
    """Produce a record to a temporary topic, and return the :func:`time.monotonic` time at which it was acknowledged.

    :param changed: the names of the broker configs that the cluster sets.
    """
    # Assign the replicas explicitly. The controller could otherwise choose a killed broker whose session has not expired yet.
    brokers = [node.node_id for node in supervisor.facts() if BROKER in node.roles and node.state == RunState.RUNNING]
    # Override the cluster's topic defaults, which could otherwise cause the test record to be rejected.
    overrides = {"log.cleanup.policy": "delete", "min.insync.replicas": "1"}
    config = {key.removeprefix("log."): value for key, value in overrides.items() if key in changed}
    try:
        with admin.task(translatable("Creating topic {topic!r}").format(topic=READY_TOPIC), seconds_left(deadline)) as client:
            create_topic(client, READY_TOPIC, -1, -1, config, [brokers[:3]])
    except RequestRejected as e:
        # The topic may already exist if KafkaLab previously exited before deleting it.
        if e.error is not Errors.TOPIC_ALREADY_EXISTS:
            raise
    try:
        record = Record(offset=0, timestamp=int(time.time() * 1000), key=None, value=b"ready", headers=())
        with admin.task(translatable("Writing to topic {topic!r}").format(topic=READY_TOPIC), seconds_left(deadline)) as client:
            write_first(client, READY_TOPIC, build_batch([record]))
        ready_at = time.monotonic()
    finally:
        try:
            with admin.task(translatable("Deleting topic {topic!r}").format(topic=READY_TOPIC), max(1.0, seconds_left(deadline))) as client:
                delete_topic(client, READY_TOPIC)
        except RequestRejected as e:
            # Ignore two expected errors. A concurrent call to this method may already have deleted the topic, or delete.topic.enable
            # may be false. In the latter case, the topic is left in place.
            if e.error not in (Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.TOPIC_DELETION_DISABLED):
                raise
    return ready_at
