"""Tests for the container image's scripts, run as ordinary processes on loopback."""

import json
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path

import pytest

from kafkalab.cli.image import options_from
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.standalone.node import single_node_spec
from kafkalab.engine.common.config import ConfigError
from kafkalab.lab.control.client import ControlClient, ControlError
from kafkalab.lab.control.mirror import LabMirror
from kafkalab.lab.control.published import published_lab_at
from tests.support.ports import free_port
from tests.support.waiting import wait_for

ROOT = Path(__file__).parents[2]
IMAGE = ROOT / "packaging" / "image"
needs_shell = pytest.mark.skipif(os.name == "nt", reason="the scripts need a POSIX shell")


def free_ports(count: int) -> list[int]:
    return [free_port() for _ in range(count)]


def is_healthy(directory: Path) -> bool:
    return subprocess.run([IMAGE / "healthcheck"], env={"TMPDIR": str(directory)}, capture_output=True).returncode == 0


@contextmanager
def running(directory: Path, variables: dict[str, str], ready_message: str) -> Iterator[ControlClient]:
    environment = {
        "PATH": f"{Path(sys.executable).parent}:{os.defpath}",
        "PYTHONPATH": str(ROOT),
        "TMPDIR": str(directory),
        "KAFKALAB_LABS": str(directory),
        "KAFKALAB_DATA_DIR": str(directory / "data"),
    }
    log = directory / "output"
    assert not is_healthy(directory)
    with (
        log.open("w", encoding="utf-8") as output,
        subprocess.Popen([IMAGE / "run"], env=environment | variables, stdout=output, stderr=output) as process,
    ):
        try:
            wait_for(lambda: ready_message in log.read_text(encoding="utf-8") or process.poll() is not None, ready_message, 120)
            assert is_healthy(directory), log.read_text(encoding="utf-8")
            entry = json.loads(next(directory.glob("*.kafkalab-lab")).read_text(encoding="utf-8"))
            yield ControlClient(entry["url"], entry["token"])
        finally:
            process.terminate()
    assert process.returncode == 0, log.read_text(encoding="utf-8")
    assert not is_healthy(directory)


@pytest.mark.integration
@needs_shell
@pytest.mark.parametrize(
    ("mode", "ready_message"),
    [
        ({"KAFKA_PROCESS_ROLES": "broker,controller"}, "Transitioning from RECOVERY to RUNNING"),
        ({"KAFKA_ZOOKEEPER_CONNECT": "zookeeper.invalid:2181"}, "[KafkaServer id=1] started"),
    ],
)
def test_testcontainers_variables(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, mode: dict[str, str], ready_message: str) -> None:
    client, mapped, broker, controller, control, registry = free_ports(6)
    variables = {
        "CLUSTER_ID": "4L6g3nShT-eMCtK--X86sw",
        "KAFKA_NODE_ID": "1",
        "KAFKA_LISTENERS": f"BROKER://127.0.0.1:{broker},CONTROLLER://127.0.0.1:{controller},PLAINTEXT://127.0.0.1:{client}",
        "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://localhost:{mapped},BROKER://localhost:{broker},",
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "BROKER:PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "KAFKA_INTER_BROKER_LISTENER_NAME": "BROKER",
        "KAFKA_CONTROLLER_QUORUM_VOTERS": f"1@localhost:{controller}",
        "KAFKA_LOG_FLUSH_INTERVAL_MESSAGES": str(2**63 - 1),
        "KAFKALAB_CONTROL_PORT": str(control),
        "KAFKALAB_SCHEMA_REGISTRY_PORT": str(registry),
    }
    with running(tmp_path, variables | mode, ready_message) as api:
        socket.create_connection(("127.0.0.1", client)).close()
        with closing(HTTPConnection("127.0.0.1", registry)) as connection:
            connection.request("GET", "/subjects")
            assert json.load(connection.getresponse()) == []

        monkeypatch.setenv("KAFKALAB_URL", f"http://127.0.0.1:{control}")
        monkeypatch.setenv("KAFKALAB_TOKEN", "wrong")
        with pytest.raises(ControlError, match="token"):
            published_lab_at(f"localhost:{mapped}")
        monkeypatch.setenv("KAFKALAB_TOKEN", api.token)
        assert published_lab_at(f"localhost:{controller}") is None
        lab = published_lab_at(f"localhost:{mapped}")
        assert lab is not None and lab.cluster_id == variables["CLUSTER_ID"]
        with closing(LabMirror(lab)) as mirror:
            mirror.start()
            assert mirror.access.bootstrap_servers == f"localhost:{mapped}"
            mirror.kill(1)
        wait_for(lambda: not is_healthy(tmp_path), "the health check fails")


@pytest.mark.integration
@needs_shell
def test_a_restart_keeps_the_data_and_accepts_a_new_mapped_port(tmp_path: Path) -> None:
    port, *mapped_ports = free_ports(3)
    for mapped, topics in zip(mapped_ports, ("orders:1:1", ""), strict=True):
        variables = {
            "KAFKA_CFG_NODE_ID": "7",
            "KAFKA_LISTENERS": f"PLAINTEXT://127.0.0.1:{port}",
            "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://localhost:{mapped}",
            "KAFKA_CREATE_TOPICS": topics,
        }
        with running(tmp_path, variables, "Kafka Server started") as api:
            assert api.post("wait_for_leader", {"topic": "orders"}) == 7
            assert api.post("info")["listeners"]["PLAINTEXT"] == f"localhost:{mapped}"


def test_a_single_zookeeper_broker_accepts_the_controller_listener_that_dotnet_configures(tmp_path: Path) -> None:
    settings = {
        "broker.id": "1",
        "log.dirs": str(tmp_path),
        "zookeeper.connect": "localhost:2181",
        "listeners": "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9094",
        "advertised.listeners": "PLAINTEXT://localhost:9092",
    }
    assert [endpoint.name for endpoint in single_node_spec(settings).endpoints] == ["PLAINTEXT"]


def test_only_the_broker_is_published_by_default() -> None:
    options = options_from({"KAFKALAB_HOST": "0.0.0.0"})
    assert options.config == {"listeners": "PLAINTEXT://0.0.0.0:9092", "advertised.listeners": "PLAINTEXT://localhost:9092"}
    assert options.control.host == "127.0.0.1"
    assert not options.schema_registry
    assert options_from({"KAFKALAB_HOST": "0.0.0.0", "KAFKALAB_CONTROL_PORT": "9900"}).control.host == "0.0.0.0"


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("KAFKA_PROCESS_ROLES", "controller", "several containers"),
        ("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:9093,2@b:9093", "several containers"),
        ("KAFKA_NODE_ID", "one", "must be a number"),
        ("KAFKA_LISTENERS", "9092", "NAME://HOST:PORT"),
        ("KAFKA_NUM_PARTITIONS", "many", "num.partitions"),
        ("KAFKALAB_BROKERS", "0", "number of brokers"),
        ("KAFKALAB_CONTROL_PORT", "70000", "65535"),
    ],
)
def test_invalid_variables_are_explained(name: str, value: str, message: str) -> None:
    with pytest.raises((ConfigError, HostError), match=message):
        options_from({name: value})
