"""Tests the override file. Docker Compose itself judges the merged project, which needs no engine."""

import json
import os
import shlex
import shutil
import socket
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.containers.compose.relays import relay_source
from kafkalab.cluster.containers.docker import volumes
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError
from kafkalab.cluster.containers.docker.override import override_text
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.relay_ports import relay_request
from kafkalab.cluster.containers.docker.up import named_services
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S

Config = Callable[..., dict[str, Any]]
FILES = {
    "compose.yaml": """
include: [registry.yaml]
services:
  kafka.main:
    extends: {file: base.yaml, service: broker}
    container_name: broker
    build: .
    read_only: true
    user: "1001"
    restart: always
    ports: ["9092:9092"]
    volumes: ["data:/data", /scratch, {type: volume, target: /spool}]
    networks: {back: {aliases: [events]}}
    healthcheck: {disable: true}
    depends_on: [zookeeper]
  zookeeper: {image: zookeeper, ports: ["2181:2181"], networks: [back]}
  billing: {image: "billing:${TAG}", networks: [back], depends_on: {kafka.main: {condition: service_healthy}}}
  ui: {image: ui, profiles: [tools]}
networks: {back: {}}
volumes: {data: {}}
""",
    "base.yaml": """
services:
  broker:
    image: confluentinc/cp-kafka:7.6.1
    platform: linux/amd64
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://events:9092"}
""",
    "registry.yaml": "services: {registry: {image: confluentinc/cp-schema-registry, ports: ['8081:8081']}}",
    "compose.override.yaml": "services: {billing: {environment: {DEBUG: '1'}}}",
    ".env": "TAG=project",
    "other.env": "TAG=other",
    "sub/.env": "TAG=sub",
    "listed/.env": "COMPOSE_FILE=../compose.yaml",
}
REPLACED = ("kafka.main", "zookeeper", "registry")


def no_engine(options: ProjectOptions) -> list[Container]:
    raise DockerError("not running")


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name, text in FILES.items():
        (tmp_path / "shop" / name).parent.mkdir(exist_ok=True)
        (tmp_path / "shop" / name).write_text(text, encoding="utf-8")
    monkeypatch.chdir(tmp_path / "shop")
    monkeypatch.setattr(volumes, "list_containers", no_engine)
    return tmp_path / "shop"


@pytest.fixture
def config() -> Config:
    """Return a function that runs ``docker compose config``."""
    candidates = [words for words in (["docker-compose"], ["docker", "compose"]) if shutil.which(words[0])]
    working = [words for words in candidates if subprocess.run([*words, "version"], capture_output=True, check=False).returncode == 0]
    if not working:
        pytest.skip("needs Docker Compose on the PATH; conda-forge has it as docker-compose")
    return lambda *words: json.loads(subprocess.check_output([*working[0], *words, "config", "--format", "json"]))


def printed(*arguments: str) -> str:
    result = CliRunner().invoke(commands, ["compose", *arguments, "override"])
    assert result.exit_code == 0, result.output
    return result.stdout


def command_in(override: str, line: int) -> list[str]:
    return [word.strip('"') for word in shlex.split(override.splitlines()[line].removeprefix("#"), posix=sys.platform != "win32")]


@pytest.mark.integration
@pytest.mark.parametrize(
    ("directory", "arguments"),
    [
        (".", []),
        ("sub", []),
        ("listed", []),
        (".", ["-f", "compose.yaml", "--env-file", "other.env", "--profile", "tools", "-p", "up"]),
        ("..", ["--project-directory", "shop"]),
    ],
)
def test_only_the_kafka_services_change(config: Config, tmp_path: Path, directory: str, arguments: list[str]) -> None:
    os.chdir(directory)
    override = printed(*arguments)
    (tmp_path / "override.yaml").write_text(override, encoding="utf-8")
    before = config(*arguments)
    after = config(*command_in(override, 2)[2:-2], str(tmp_path / "override.yaml"))
    assert after["name"] == before["name"]
    assert after["networks"] == before["networks"]
    for name in REPLACED:
        assert after["services"].pop(name)["image"].startswith("python:")
        del before["services"][name]
    assert after["services"] == before["services"]


def held_paths(override: str) -> list[list[str]]:
    lists = [json.loads(line.partition("!override")[2]) for line in override.splitlines() if line.startswith("    volumes: !override")]
    return sorted([volume["target"] for volume in held] for held in lists)


def test_the_printed_override_holds_the_declared_volumes_without_an_engine() -> None:
    assert held_paths(printed()) == [["/data", "/datalog"], ["/scratch", "/spool", "/var/lib/kafka/data"]]


def test_the_printed_override_holds_a_containers_volumes_and_spares_its_other_data(monkeypatch: pytest.MonkeyPatch) -> None:
    container = Container("1f", "registry", is_running=False, is_relay=False, volume_paths=("/custom",))
    monkeypatch.setattr(volumes, "list_containers", lambda _: [container])
    monkeypatch.setattr(volumes, "data_outside_volumes", lambda _: ["/tmp/logs"])
    refused = CliRunner().invoke(commands, ["compose", "override"])
    assert refused.exit_code != 0
    assert refused.stdout == ""
    assert "/tmp/logs" in refused.stderr
    forced = CliRunner().invoke(commands, ["compose", "override", "--discard-container-data"])
    assert ["/custom"] in held_paths(forced.stdout)


@pytest.mark.integration
def test_a_relay_keeps_only_the_names_and_volumes(config: Config, tmp_path: Path) -> None:
    options = ProjectOptions().resolved()
    relays = read_compose(options.files, relay=relay_request("172.17.0.1", 24000)).relays
    (tmp_path / "override.yaml").write_text(
        override_text(options.read(), relays, "172.17.0.1", {"kafka.main": ["/var/lib/kafka/data"]}), encoding="utf-8"
    )
    merged = config(*options.arguments(), "-f", str(tmp_path / "override.yaml"))
    relay = merged["services"]["kafka.main"]
    assert set(relay) == {"image", "entrypoint", "command", "healthcheck", "configs", "labels", "volumes", "container_name", "networks"}
    assert relay["networks"] == {"back": {"aliases": ["events"]}}
    assert [(volume.get("source"), volume["target"]) for volume in relay["volumes"]] == [(None, "/var/lib/kafka/data")]
    assert "disable" not in relay["healthcheck"]
    assert merged["configs"]["kafkalab-relay"]["content"] == relay_source()


@pytest.mark.integration
def test_the_printed_command_starts_the_cluster_that_the_relay_expects() -> None:
    Path("one.yaml").write_text(
        "services: {kafka: {image: apache/kafka, environment: {KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092'}}}", encoding="utf-8"
    )
    port = free_port()
    override = printed("-f", "one.yaml", "--relay-host", "127.0.0.1", "--relay-port", str(port))
    assert f'"9092={port}"' in override
    command = [sys.executable, "-m", *command_in(override, 1), "--headless", "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert any(line.startswith("READY") for line in process.stdout or ())
            socket.create_connection(("127.0.0.1", port), WAIT_S).close()
        finally:
            process.terminate()


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="needs a POSIX shell")
def test_the_health_check_starts_python_only_until_it_has_succeeded() -> None:
    check = json.loads(printed().partition("healthcheck: !override ")[2].splitlines()[0])["test"][1].replace("/dev/shm/", "")
    statuses = [subprocess.call(["sh", "-c", f"python() {{ return {status}; }}; {check}"]) for status in (1, 1, 0, 1)]
    assert statuses == [1, 1, 0, 0]


def test_naming_a_service_enables_its_profile() -> None:
    assert ProjectOptions().resolved().read_settings(["ui"])["environment"]["COMPOSE_PROFILES"] == "tools"


def test_values_of_options_are_not_services() -> None:
    assert named_services(["-d", "--exit-code-from", "tests", "billing", "--pull=always", "ui", "-t", "3"]) == ["billing", "ui"]


@pytest.mark.integration
def test_a_service_that_runs_the_tools_against_the_relays_may_change_the_cluster(config: Config, tmp_path: Path) -> None:
    def service(command: str, address: str) -> dict[str, object]:
        return {"image": "python", "command": command, "environment": [f"KAFKA_BOOTSTRAP_SERVERS={address}"]}

    services = {
        "seed": service("kafkalab import orders.csv --topic orders", "events:9092"),
        "publish": service("kafkalab import orders.csv --topic orders", "staging:9092"),
        "shop": service("python shop.py", "events:9092"),
    }
    Path("compose.override.yaml").write_text(json.dumps({"services": services}), encoding="utf-8")
    override = printed()
    (tmp_path / "override.yaml").write_text(override, encoding="utf-8")
    merged = config(*command_in(override, 2)[2:-2], str(tmp_path / "override.yaml"))["services"]
    assert merged["seed"]["environment"] == {"KAFKA_BOOTSTRAP_SERVERS": "events:9092", "KAFKALAB_OWN_CLUSTER": "events:9092"}
    assert list(merged["publish"]["environment"]) == list(merged["shop"]["environment"]) == ["KAFKA_BOOTSTRAP_SERVERS"]
