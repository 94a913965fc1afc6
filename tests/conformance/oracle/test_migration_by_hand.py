"""Tests for Kafka's documented migration procedure with our scripts and properties files, starting from a broker on Apache ZooKeeper."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from kafkalab.cli.tools.servers.registry import REGISTRY_VARIABLE
from tests.support.apache.apache_zookeeper import apache_zookeeper
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.ports import free_port
from tests.support.waiting import wait_for
from tests.unit.cli.tools.test_servers import command

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]


@pytest.fixture
def connect(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setenv(REGISTRY_VARIABLE, str(tmp_path / "servers"))
    monkeypatch.setenv("LOG_DIR", str(tmp_path / "output"))
    monkeypatch.delenv("SIGNAL", raising=False)
    monkeypatch.chdir(tmp_path)
    with apache_zookeeper(tmp_path) as (server,):
        yield f"{server.address}/kafka"
        monkeypatch.setenv("SIGNAL", "KILL")
        run_tool("server-stop")


def restart(node_id: int, *lines: str) -> None:
    run_tool("server-stop", "--node-id", str(node_id))
    Path(f"{node_id}.properties").write_text("\n".join(lines), encoding="utf-8")
    assert command("kafka-server-start.sh", "-daemon", f"{node_id}.properties").returncode == 0


def znode(connect: str, path: str) -> dict[str, object]:
    return json.loads(json_lines(run_tool("zookeeper-shell", "--json", connect, "get", path))[0].get("data", "{}"))


def test_records_of_every_phase_are_there_at_the_end(connect: str) -> None:
    address, voter = (f"localhost:{free_port()}" for _ in range(2))
    topic = ("--topic", "events", "--bootstrap-server", address)
    broker = ["broker.id=0", f"listeners=PLAINTEXT://{address}", "log.dirs=logs"]
    quorum = [f"controller.quorum.voters=3000@{voter}", "controller.listener.names=CONTROLLER"]
    controller = ["process.roles=controller", "node.id=3000", f"listeners=CONTROLLER://{voter}", "log.dirs=metadata", *quorum]
    migrates = ["zookeeper.metadata.migration.enable=true", f"zookeeper.connect={connect}"]

    def write(value: str) -> None:
        assert run_tool("console-producer", "--sync", *topic, stdin=value).code == 0

    restart(0, *broker, f"zookeeper.connect={connect}")
    write("zookeeper")
    Path("format.properties").write_text("\n".join(controller), encoding="utf-8")
    assert run_tool("storage", "format", f"--cluster-id={znode(connect, '/cluster/id')['id']}", "-c", "format.properties").code == 0
    restart(3000, *controller, *migrates, "inter.broker.listener.name=PLAINTEXT")
    restart(0, *broker, *quorum, *migrates, "inter.broker.protocol.version=3.9")
    wait_for(lambda: int(str(znode(connect, "/migration").get("kraft_metadata_offset", -1))) > 0, "the metadata is copied")
    write("both")
    restart(0, *broker, *quorum, "process.roles=broker")
    restart(3000, *controller)
    write("kraft")
    read = run_tool("console-consumer", "--partition", "0", "--offset", "earliest", "--max-messages", "3", *topic)
    assert read.out.split() == ["zookeeper", "both", "kraft"]
