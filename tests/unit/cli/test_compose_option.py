"""Tests that ``--compose`` starts the cluster defined in a Compose file, as described in the guide."""

import json
import re
import shlex
import socket
import subprocess
import sys
from pathlib import Path
from urllib.request import urlopen

import pytest
import typer.main
from confluent_kafka.admin import AdminClient, ConfigResource
from typer.testing import CliRunner

from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cli.exec import prepare
from kafkalab.cli.main import commands
from kafkalab.cluster.errors import HostError
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S
from tests.unit.cli.test_env_file import running

GUIDE = Path(__file__).parents[3] / "resources" / "manual" / "replace-kafka-in-docker-compose.md"
FILE = Path("docker-compose.yml")
GIVEN = {**NOTHING_GIVEN, "compose": [FILE]}


@pytest.fixture(autouse=True)
def in_own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "140")


def blocks(page: str, language: str) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", page, re.DOTALL)


@pytest.mark.integration
def test_the_guide_starts_what_it_shows() -> None:
    ports = {shown: free_port() for shown in ("19092", "29092", "22181", "18081")}
    page = re.sub("|".join(ports), lambda shown: str(ports[shown[0]]), GUIDE.read_text(encoding="utf-8"))
    FILE.write_text(blocks(page, "yaml")[0], encoding="utf-8")
    serve = shlex.split(blocks(page, "sh")[-1])
    with (
        Path("log").open("wb") as log,
        subprocess.Popen([sys.executable, "-m", *serve], stdout=subprocess.PIPE, stderr=log, text=True) as process,
    ):
        try:
            assert any(line.startswith("READY") for line in process.stdout or ()), Path("log").read_text(encoding="locale")
            found = AdminClient({"bootstrap.servers": f"localhost:{ports['29092']}"}).list_topics(timeout=WAIT_S)
            socket.create_connection(("127.0.0.1", ports["22181"]), WAIT_S).close()
            with urlopen(f"http://127.0.0.1:{ports['18081']}/config", timeout=WAIT_S) as response:
                assert json.load(response)["compatibilityLevel"] == "FULL"
        finally:
            process.terminate()
    assert {broker.id: broker.port for broker in found.brokers.values()} == {1: ports["19092"], 2: ports["29092"]}
    assert len(found.topics["orders"].partitions) == 3
    assert Path("log").read_text(encoding="locale").startswith(blocks(page, "text")[0])


@pytest.mark.integration
def test_brokers_have_their_own_ids_and_configs_after_a_restart() -> None:
    FILE.write_text(
        """
x-common: &common
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@a:9093
  KAFKA_CFG_LISTENERS: CLIENT://:9092
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_PLAINTEXT
  KAFKA_CLIENT_USERS: ann
  KAFKA_CLIENT_PASSWORDS: ann-1
services:
  a: {image: bitnami/kafka, environment: {<<: *common, KAFKA_CFG_NODE_ID: 0}}
  b: {image: bitnami/kafka, environment: {<<: *common, KAFKA_CFG_NODE_ID: 500, KAFKA_PROCESS_ROLES: broker, KAFKA_NUM_PARTITIONS: 7}}
""",
        encoding="utf-8",
    )
    options = read_options("serve", {**GIVEN, "port": 0, "data_dir": Path("data")})
    with running(options) as host:
        assert host.add_broker() == 501
    with running(options) as host:
        login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "ann", "sasl.password": "ann-1"}
        admin = AdminClient({"bootstrap.servers": host.bootstrap_servers, **login})
        for node_id, expected in {0: "1", 500: "7", 501: "1"}.items():
            (future,) = admin.describe_configs([ConfigResource("broker", str(node_id))]).values()
            assert future.result(WAIT_S)["num.partitions"].value == expected


@pytest.mark.integration
@pytest.mark.parametrize("mode", ["KAFKA_ZOOKEEPER_CONNECT=z:2181", "KAFKA_PROCESS_ROLES=broker"])
def test_restrictive_topic_defaults_do_not_prevent_the_start(mode: str) -> None:
    variables = "KAFKA_DELETE_TOPIC_ENABLE=false, KAFKA_MIN_INSYNC_REPLICAS=2, KAFKA_LOG_CLEANUP_POLICY=compact"
    FILE.write_text(
        f"kafka: {{image: bitnami/kafka, environment: ['{mode}', {variables}, KAFKA_LOG_SEGMENT_BYTES=9000]}}", encoding="utf-8"
    )
    with running(read_options("serve", {**GIVEN, "port": 0})) as host:
        assert len(host.broker_ids) == 1


@pytest.mark.integration
def test_exec_uses_the_published_port_and_reports_if_it_is_busy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.common.processes.log_format.log_to_stderr", lambda _: None)
    with socket.create_server(("127.0.0.1", 0)) as busy:
        port = busy.getsockname()[1]
        FILE.write_text(f"kafka: {{image: apache/kafka, ports: ['{port}:9092']}}", encoding="utf-8")
        options, _ = prepare("exec", GIVEN, [sys.executable], None, brokers=1, controllers=1)
        with pytest.raises(HostError, match=f"Port {port} .* stop the container"), running(options):
            pass


@pytest.mark.parametrize(
    ("text", "given", "message"),
    [
        ("", {"brokers": 2}, "Remove --brokers"),
        ("", {"compose": None, "compose_service": "a"}, "needs --compose"),
        ("", {"compose": [Path("absent.yml")]}, "absent.yml cannot be read"),
        ("a: 1\nb: hunter2: c", {}, "line 2: invalid YAML"),
    ],
)
def test_invalid_input_is_a_usage_error(text: str, given: dict[str, object], message: str, capsys: pytest.CaptureFixture[str]) -> None:
    FILE.write_text(text, encoding="utf-8")
    with pytest.raises(typer.Exit) as raised:
        read_options("serve", {**GIVEN, **given})
    output = capsys.readouterr().err
    assert raised.value.exit_code == 2 and message in output and "hunter2" not in output


def test_a_control_character_in_the_file_is_escaped() -> None:
    FILE.write_text('"\\e[2J": {image: x}', encoding="utf-8")
    result = CliRunner().invoke(commands, ["serve", "--compose", str(FILE)])
    assert result.exit_code == 2
    assert r"(\x1b[2J)" in result.stderr
