"""ZooKeeper servers in threads, without brokers or a host."""

from collections.abc import Mapping
from pathlib import Path
from typing import Self

from kafkalab.common.endpoints import ZOOKEEPER_LISTENER, ZOOKEEPER_PEER_LISTENER, Endpoint
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.apache.apache_zookeeper import four_letter_word
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S, wait_for

HOST = "127.0.0.1"


class BareEnsemble:
    """A ZooKeeper ensemble whose server ids start at 201. It is ready for clients once the context is entered."""

    def __init__(self, directory: Path, servers: int = 3, config: Mapping[str, str] | None = None) -> None:
        ports = {node_id: (free_port(), free_port()) for node_id in range(201, 201 + servers)}
        self.hub = TelemetryHub()
        self.addresses = {node_id: f"{HOST}:{port}" for node_id, (port, _) in ports.items()}
        self.connect = ",".join(self.addresses.values())
        self.runners: dict[int, NodeRunner] = {}
        self.specs = {
            node_id: NodeSpec(
                node_id=node_id,
                roles=frozenset({ZOOKEEPER}),
                data_dir=directory / f"zookeeper-{node_id}",
                cluster_id="",
                host=HOST,
                broker_port=None,
                controller_port=None,
                voters={},
                config={"tickTime": "100", "initLimit": "100", "syncLimit": "50", "maxSessionTimeout": "60000", **(config or {})},
                listeners=(Endpoint.at(ZOOKEEPER_LISTENER, HOST, port), Endpoint.at(ZOOKEEPER_PEER_LISTENER, HOST, peer_port)),
                ensemble={other: (HOST, other_port) for other, (_, other_port) in ports.items()},
            )
            for node_id, (port, peer_port) in ports.items()
        }

    def start(self, node_id: int) -> None:
        runner = self.runners[node_id] = NodeRunner(self.specs[node_id], self.hub)
        runner.start()
        runner.wait_ready(WAIT_S)

    def kill(self, node_id: int) -> None:
        self.runners.pop(node_id).kill()

    def leader(self) -> int:
        """Return the leader, waiting until all running servers are ready."""

        def ask() -> int | None:
            answers = {node_id: four_letter_word(self.addresses[node_id], "srvr") for node_id in self.runners}
            leaders = [node_id for node_id, answer in answers.items() if "Mode: follower" not in answer]
            return leaders[0] if len(leaders) == 1 and "Mode:" in answers[leaders[0]] else None

        return wait_for(ask, "a leader that all servers follow")

    def __enter__(self) -> Self:
        try:
            for node_id in self.specs:
                self.start(node_id)
            self.leader()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *exception: object) -> None:
        failures = [runner.failure for runner in self.runners.values() if runner.failure]
        for node_id in list(self.runners):
            self.kill(node_id)
        assert not failures, failures
