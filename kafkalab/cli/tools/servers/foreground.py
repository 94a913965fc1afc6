"""Runs one node in this process, until a signal or ``kafka-server-stop.sh`` stops it."""

import logging
import os
import queue
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from functools import partial
from typing import Final

from kafkalab.cli.tools.servers.registry import Registration, StopRequest
from kafkalab.cluster.command import STOP_TIMEOUT_S
from kafkalab.cluster.nodes.node_supervisor import QUICK_STOP_TIMEOUT_S
from kafkalab.cluster.plan.layout import ClusterPlan, NodePlan
from kafkalab.cluster.plan.ports import accepts_connections
from kafkalab.cluster.plan.reach import warning_of_reach
from kafkalab.cluster.watchers.event_log import EventLog
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.common.processes.session_end import handle_session_end
from kafkalab.common.processes.signals import end_signals, handle_signals
from kafkalab.engine.common.config import settings_without_effect, warning_of
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.security.protocols import protocol_in
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.engine.telemetry.zookeeper import EnsembleKey, ZkBrokerKey

_log = logging.getLogger(__name__)

POLL_S: Final = 0.1
SIGNALS_BEFORE_KILL: Final = 3
QUESTION_S: Final = 1.0


def run_node(spec: NodeSpec, say: Callable[[str], None]) -> int:
    """Run the node until it stops, and return the exit status. The ``say`` callback receives a ``NODE`` line when the node starts
    listening, and a ``READY`` line when it can serve requests.
    """
    collect_rarely()
    hub, event_log = TelemetryHub(), EventLog(Voice())
    hub.on_event = event_log.write
    runner = NodeRunner(spec, hub)
    signals: queue.SimpleQueue[int] = queue.SimpleQueue()
    with (
        _registered(spec) as request,
        closing(event_log),
        handle_signals(end_signals(), signals.put),
        handle_session_end(partial(signals.put, 0)),
    ):
        runner.start()
        threading.Thread(target=_announce, args=(runner, hub, say), name="kafkalab-announce", daemon=True).start()
        stopping: threading.Thread | None = None
        while runner.is_alive:
            time.sleep(POLL_S)
            asked = (
                StopRequest.KILL
                if signals.qsize() >= SIGNALS_BEFORE_KILL
                else request() or (None if signals.empty() else StopRequest.IN_ORDER)
            )
            if asked is StopRequest.KILL:
                _log.warning("killing node %d", spec.node_id)
                runner.kill()
                return 1
            if asked is not None and stopping is None:
                _log.info("stopping")
                event_log.is_cluster_stopping = asked is StopRequest.WITH_QUORUM
                stopping = threading.Thread(target=_stop, args=(runner, hub, asked), name="kafkalab-stop", daemon=True)
                stopping.start()
    if runner.failure is not None:
        _log.error("node %d exited: %s", spec.node_id, runner.failure)
        return 1
    _log.info("node %d was stopped", spec.node_id)
    return 0


def warn_of_settings(spec: NodeSpec) -> None:
    """Warn about configs that have no effect and about listeners that other machines can reach. :class:`ClusterHost` logs the same warnings
    at startup.
    """
    if spec.is_zookeeper:
        if warning := warning_of_reach(ClusterPlan("", (_plan_of(spec),))):
            _log.warning("%s To allow only local connections, remove clientPortAddress.", warning)
        return
    if unheeded := settings_without_effect(spec.config):
        _log.warning(warning_of(unheeded))
    protocols = {
        endpoint.name: protocol_in(spec.config["listener.security.protocol.map"], endpoint.name).name for endpoint in spec.endpoints
    }
    if warning := warning_of_reach(ClusterPlan(spec.cluster_id, (_plan_of(spec),)), protocols):
        _log.warning("%s To allow only local connections, use localhost as the host of every listener.", warning)


def node_line_start(spec: NodeSpec) -> str:
    """The prefix of the line that is printed once the node has opened its files and ports."""
    return f"NODE {_plan_of(spec).role} {spec.node_id} "


def stop_script(spec: NodeSpec) -> str:
    """Return the name of the script that stops this kind of node."""
    return "zookeeper-server-stop.sh" if spec.is_zookeeper else "kafka-server-stop.sh"


def _plan_of(spec: NodeSpec) -> NodePlan:
    return NodePlan(spec.node_id, spec.roles, spec.endpoints)


@contextmanager
def _registered(spec: NodeSpec) -> Iterator[Callable[[], StopRequest | None]]:
    try:
        registration = Registration(spec.node_id, spec.roles)
    except OSError as e:
        _log.warning("%s will not be able to find this node because %s could not be written: %s", stop_script(spec), e.filename, e.strerror)
        registration = None
    if registration is None:
        yield lambda: None
    else:
        with closing(registration):
            yield registration.request


def _announce(runner: NodeRunner, hub: TelemetryHub, say: Callable[[str], None]) -> None:
    spec, address = runner.spec, _plan_of(runner.spec).address
    try:
        runner.wait_ready(threading.TIMEOUT_MAX)
    except NodeFailed:
        return  # The main thread logs the failure.
    say(f"{node_line_start(spec)}{address} pid={os.getpid()}")
    while not _is_serving(runner, hub):
        if not runner.is_alive:
            return
        time.sleep(POLL_S)
    # Log the same messages as Kafka and ZooKeeper, because scripts wait for this exact text.
    if spec.is_zookeeper:
        _log.info("binding to port /%s", address)
    else:
        log_started(spec.node_id, is_broker=bool(spec.broker_endpoints), on_zookeeper=_is_zookeeper_broker(spec))
    say(f"READY {'bootstrap' if spec.broker_endpoints else _plan_of(spec).role}={address}")


def log_started(node_id: int, *, is_broker: bool, on_zookeeper: bool) -> None:
    """Log Kafka's startup messages, which scripts and Testcontainers wait for."""
    if on_zookeeper:
        _log.info("[KafkaServer id=%d] started (kafka.server.KafkaServer)", node_id)
        return
    if is_broker:
        _log.info("[BrokerLifecycleManager id=%d] The broker has been unfenced. Transitioning from RECOVERY to RUNNING.", node_id)
    _log.info("[KafkaRaftServer nodeId=%d] Kafka Server started (kafka.server.KafkaRaftServer)", node_id)


def _is_zookeeper_broker(spec: NodeSpec) -> bool:
    return bool(spec.broker_endpoints) and spec.mode is not MetadataMode.KRAFT


def _is_serving(runner: NodeRunner, hub: TelemetryHub) -> bool:
    spec = runner.spec
    if spec.is_zookeeper:
        level = hub.view().get(EnsembleKey(spec.node_id))
        return level is not None and level.state in ("following", "leading")
    if not _is_zookeeper_broker(spec):
        # A KRaft broker accepts connections once the controller has unfenced it.
        return accepts_connections(*spec.endpoints[0].local_address)
    with suppress(TimeoutError):
        return bool(runner.visit(lambda node: spec.node_id in node.image.brokers, QUESTION_S))
    return False


def _stop(runner: NodeRunner, hub: TelemetryHub, request: StopRequest) -> None:
    level = hub.view().get(ZkBrokerKey(runner.spec.node_id))
    has_controller = level is not None and level.is_connected and level.controller_id >= 0
    if not (runner.spec.is_zookeeper or _is_zookeeper_broker(runner.spec)):
        with suppress(TimeoutError):
            has_controller = runner.visit(lambda node: node.raft is not None and node.raft.leader_id >= 0, QUESTION_S)
    runner.stop(STOP_TIMEOUT_S if has_controller and request is StopRequest.IN_ORDER else QUICK_STOP_TIMEOUT_S)
