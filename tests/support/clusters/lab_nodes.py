"""Runs individual KafkaLab nodes in a quorum with nodes of another implementation."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from types import TracebackType
from typing import Final, Self

from kafkalab.engine.common.features import FEATURE_ORDER, METADATA_VERSION_FEATURE, default_level
from kafkalab.engine.common.metadata_versions import metadata_version_named
from kafkalab.engine.controller.activation import feature_records
from kafkalab.engine.metadata.bootstrap import BOOTSTRAP_FILE, bootstrap_file_content
from kafkalab.engine.server.identity import identity_settings
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.apache.apache_kafka import VERSION
from tests.support.ports import free_port

START_TIMEOUT_S: Final = 60.0
STOP_TIMEOUT_S: Final = 15.0


def write_levels(directory: Path, release: str) -> None:
    """Initialize a new controller directory with the feature levels of an earlier release."""
    version = metadata_version_named(release)
    assert version is not None
    levels = {METADATA_VERSION_FEATURE: version.level} | {name: default_level(name, version.level) for name in FEATURE_ORDER}
    directory.mkdir(parents=True, exist_ok=True)
    (directory / BOOTSTRAP_FILE).write_bytes(bootstrap_file_content(feature_records(levels), wall_ms=0))


class LabNodes:
    """Nodes that run as threads in this process. Each gets its address up front and is initially stopped."""

    def __init__(self, directory: Path, cluster_id: str, *, config: Mapping[str, str] | None = None) -> None:
        self.hub = TelemetryHub()
        self._directory = directory
        self._cluster_id = cluster_id
        self._config = dict(config or {})
        self._specs: dict[int, NodeSpec] = {}
        self._runners: dict[int, NodeRunner] = {}

    def add(
        self,
        node_id: int,
        role: str,
        voters: Mapping[int, tuple[str, int]],
        *,
        port: int | None = None,
        bootstrap_servers: Sequence[tuple[str, int]] = (),
    ) -> None:
        """Configure a ``broker`` or ``controller`` node. If no voters are given, the node discovers them through the bootstrap servers."""
        port = free_port() if port is None else port
        self._specs[node_id] = NodeSpec(
            node_id=node_id,
            roles=frozenset({role}),
            data_dir=self.data_dir(node_id),
            cluster_id=self._cluster_id,
            host="127.0.0.1",
            broker_port=port if role == "broker" else None,
            controller_port=port if role == "controller" else None,
            voters=voters,
            bootstrap_servers=tuple(bootstrap_servers),
            config=self._config,
            # Under Wine, a process lookup can block all nodes for long enough to trigger an election.
            identify_processes=False,
        )
        if role == "controller" and VERSION < "4.4" and not self.data_dir(node_id).exists():
            # The default feature levels would exclude nodes of an earlier release.
            write_levels(self.data_dir(node_id), VERSION)

    def data_dir(self, node_id: int) -> Path:
        """Where a node keeps its files."""
        return self._directory / f"lab-{node_id}"

    def properties_file(self, node_id: int) -> Path:
        """Write the node's equivalent ``server.properties``, for tools that need one."""
        file = self._directory / f"lab-{node_id}.properties"
        settings = {**self._config, **identity_settings(self._specs[node_id])}
        file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
        return file

    @property
    def bootstrap_servers(self) -> str:
        """The brokers' addresses."""
        return ",".join(f"{spec.host}:{spec.broker_port}" for spec in self._specs.values() if spec.broker_port is not None)

    @property
    def brokers(self) -> dict[int, str]:
        """The addresses of the brokers that are alive."""
        alive = ((node_id, self._specs[node_id]) for node_id, runner in self._runners.items() if runner.is_alive)
        return {node_id: f"{spec.host}:{spec.broker_port}" for node_id, spec in alive if spec.broker_port is not None}

    def runner(self, node_id: int) -> NodeRunner:
        """Return the runner of a started node."""
        return self._runners[node_id]

    def start(self, *node_ids: int) -> None:
        """Start the given nodes (default: all), and wait until they have bound their ports."""
        for node_id in node_ids or self._specs:
            runner = self._runners[node_id] = NodeRunner(self._specs[node_id], self.hub)
            runner.start()
        for node_id in node_ids or self._specs:
            self._runners[node_id].wait_ready(START_TIMEOUT_S)

    def kill(self, node_id: int) -> None:
        """Kill a node, simulating SIGKILL."""
        self._runners[node_id].kill()

    def stop(self, node_id: int) -> None:
        """Shut down a node gracefully."""
        self._runners[node_id].stop(STOP_TIMEOUT_S)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        # Stop brokers first, because a controlled shutdown needs the quorum. Controllers skip the handover, because all of them are
        # stopping.
        for node_id in sorted(self._runners, key=lambda node_id: "broker" not in self._specs[node_id].roles):
            runner = self._runners[node_id]
            if runner.is_alive and error is None:
                runner.stop(STOP_TIMEOUT_S, hands_over="broker" in self._specs[node_id].roles)
            elif runner.is_alive:
                runner.kill()
