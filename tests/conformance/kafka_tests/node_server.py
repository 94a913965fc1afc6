"""Runs KafkaLab nodes for Kafka's tests, one process per connection to a Unix socket.

The server imports the engine once and forks, because importing it takes longer than most tests. Each side of a connection sends lines of
JSON: ``{"method": NAME, ...arguments}`` calls a method of :class:`Node`, and the reply has a ``result`` or an ``error``. The node dies when
its connection closes.
"""

import base64
import gc
import importlib
import json
import logging
import os
import pkgutil
import signal
import socketserver
import sys
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

import kafkalab.engine
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.ports import accepts_connections
from kafkalab.cluster.plan.settings import read_settings
from kafkalab.cluster.standalone.node import single_node_spec
from kafkalab.cluster.watchers.event_log import EventLog
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.metadata.image_writer import image_records
from kafkalab.engine.protocol.metadata_records import encode_record
from kafkalab.engine.replica.upkeep import UpkeepRefused
from kafkalab.engine.security.principal import USER, Principal
from kafkalab.engine.server import connection
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeFailed
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.voice import Voice

TIMEOUT_S: Final = 60.0


class Node:
    """One node, configured as by ``kafka-server-start.sh``."""

    def start(self, properties: str, log: str, kafka_opts: str, users: Mapping[str, str]) -> None:
        """Start the node, and wait until it has opened its files and ports."""
        os.environ["KAFKA_OPTS"] = kafka_opts
        logging.basicConfig(filename=log, level=logging.INFO, format=f"%(asctime)s {Path(properties).stem} %(levelname)s %(message)s")
        if users:
            _name_users_by_listener(users)
        spec = single_node_spec(read_settings((), Path(properties), owned_keys=()))
        hub = TelemetryHub()
        hub.on_event = EventLog(Voice()).write
        self._runner = NodeRunner(spec, hub)
        self._runner.start()
        self._runner.wait_ready(TIMEOUT_S)

    def stop(self, timeout_ms: int) -> None:
        """Perform a controlled shutdown."""
        self._runner.stop(min(timeout_ms / 1000, TIMEOUT_S))

    def is_alive(self) -> bool:
        return self._runner.is_alive

    def is_serving(self) -> bool:
        """Whether the node accepts connections. A broker does so once the controller has unfenced it."""
        if not self._runner.is_alive:
            raise NodeFailed(self._runner.failure or "the node has stopped")
        return accepts_connections(*self._runner.spec.endpoints[0].local_address)

    def quorum(self) -> dict[str, Any]:
        return self._runner.visit(_quorum, TIMEOUT_S)

    def metadata(self) -> list[str]:
        """Return the records of the metadata that the node has applied, in Base64."""
        values = self._runner.visit(lambda node: [encode_record(record) for record in image_records(node.image)], TIMEOUT_S)
        return [base64.b64encode(value).decode() for value in values]

    def replica(self, topic: str, partition: int) -> dict[str, Any] | None:
        return self._runner.visit(lambda node: _replica(node, topic, partition), TIMEOUT_S)

    def upkeep(self, topic: str, partition: int, action: str) -> None:
        """Do what *Roll now* (``roll``) or *Clean now* (``clean``) does, unless there is nothing to do."""

        def act(node: KafkaNode) -> None:
            with suppress(UpkeepRefused):
                getattr(node.replica_manager.upkeep((topic, partition)), action)()

        self._runner.visit(act, TIMEOUT_S)


def _quorum(node: KafkaNode) -> dict[str, Any]:
    return {
        "appliedOffset": node.image.offset,
        "endOffset": node.metadata_log.log_end_offset,
        "leaderId": node.raft.leader_id,
        "leaderEpoch": node.raft.epoch,
        "isActiveController": node.controller is not None and node.controller.is_active,
        "brokerEpoch": node.broker_epoch,
    }


def _replica(node: KafkaNode, topic: str, partition: int) -> dict[str, Any] | None:
    replica = node.replica_manager.partition((topic, partition))
    if replica is None:
        return None
    return {
        "isLeader": replica.is_leader,
        "leaderId": replica.leader_id,
        "leaderEpoch": replica.leader_epoch,
        "isr": replica.isr.committed,
        "highWatermark": replica.high_watermark,
        "logStartOffset": replica.log.log_start_offset,
        "logEndOffset": replica.log.log_end_offset,
        "firstDirtyOffset": replica.log.first_dirty_offset,
        "segments": replica.log.segment_count,
        "size": replica.log.size_bytes,
        "directory": str(replica.log.directory),
    }


def _name_users_by_listener(users: Mapping[str, str]) -> None:
    """Stand in for a test's ``principal.builder.class``, which gives all connections to a PLAINTEXT listener the same user."""

    def named_connection(connection_id: int, listener_name: str, host: str, port: int) -> ConnectionInfo:
        info = ConnectionInfo(connection_id, listener_name, host, port)
        info.principal = Principal(USER, users[listener_name])
        return info

    connection.ConnectionInfo = named_connection


class _Calls(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        node = Node()
        for line in self.rfile:
            arguments = json.loads(line)
            method = getattr(node, arguments.pop("method"))
            try:
                reply = {"result": method(**arguments)}
            except (ConfigError, HostError, NodeFailed, TimeoutError) as e:
                reply = {"error": f"{type(e).__name__}: {e}"}
            with suppress(ConnectionError):  # The test has ended.
                self.wfile.write(json.dumps(reply).encode() + b"\n")


class _Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
    max_children = 1_000
    request_queue_size = 100


def main(socket_path: str) -> None:
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # End without a traceback.
    for module in pkgutil.walk_packages(kafkalab.engine.__path__, "kafkalab.engine."):
        importlib.import_module(module.name)
    gc.collect()
    collect_rarely()
    with _Server(socket_path, _Calls) as server:
        print("READY", flush=True)  # noqa: T201
        server.serve_forever()


if __name__ == "__main__":
    main(sys.argv[1])
