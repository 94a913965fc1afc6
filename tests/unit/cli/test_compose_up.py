"""Tests ``kafkalab compose up`` with a stand-in for the ``docker`` command."""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psutil
import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.cluster.containers.docker.docker_cli import DockerError, find_relay_host, guess_relay_host
from kafkalab.cluster.containers.docker.override import RELAY_IMAGE
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.sessions import SessionLock
from kafkalab.cluster.containers.docker.tools_image import TOOLS_IMAGE, source_digest
from kafkalab.cluster.containers.docker.up import EXIT_UNREACHABLE
from tests.support.fakes.fake_docker import FakeDocker, container
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration
needs_signals = pytest.mark.skipif(sys.platform == "win32", reason="sends POSIX signals")

PROJECT = """
services:
  kafka: {image: apache/kafka, environment: {KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}}
  billing: {image: billing}
  db: {image: postgres}
"""
UP = [sys.executable, "-m", "kafkalab", "compose", "up", "--headless", "--port", "0"]


@pytest.fixture(autouse=True)
def docker(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeDocker:
    (tmp_path / "shop").mkdir()
    (tmp_path / "shop" / "compose.yaml").write_text(PROJECT, encoding="utf-8")
    monkeypatch.chdir(tmp_path / "shop")
    fake = FakeDocker(tmp_path / "bin", tools_image=source_digest())
    monkeypatch.setenv("PATH", f"{fake.directory}{os.pathsep}{os.environ['PATH']}")
    # Every test's project has the same name, so each needs its own directory of sessions.
    for name in ("XDG_CACHE_HOME", "WIN_PD_OVERRIDE_LOCAL_APPDATA"):
        monkeypatch.setenv(name, str(tmp_path / "cache"))
    return fake


@contextmanager
def running_up(*arguments: str) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen([*UP, *arguments], stdout=subprocess.PIPE, text=True, start_new_session=True) as process:
        try:
            yield process
        finally:
            process.terminate()


@needs_signals
def test_ctrl_c_stops_only_what_was_started(docker: FakeDocker) -> None:
    docker.answer(containers=[container("db", is_running=True), container("kafka", is_running=False, volumes=("/var/lib/kafka/data",))])
    with running_up("--build", "-t", "3", "-p", "store", "billing") as process:
        words = wait_for(lambda: next(iter(docker.calls("up")), None), "docker compose up")
        os.killpg(process.pid, signal.SIGINT)
        assert process.wait(WAIT_S) == 0
    override = Path(words[4])
    assert words[:4] == ["compose", "-f", os.path.abspath("compose.yaml"), "-f"]
    assert words[5:] == ["-p", "store", "up", "--build", "-t", "3", "billing", "kafka"]
    assert "/var/lib/kafka/data" in override.read_text(encoding="utf-8")
    assert os.listdir() == ["compose.yaml"]
    assert docker.arguments("stop") == [["--timeout", "3", "billing", "kafka"]]
    assert docker.calls("signal") == []
    assert not psutil.pid_exists(int(docker.arguments("pid")[0][0]))


@needs_signals
def test_the_cluster_outlives_a_detached_up(docker: FakeDocker) -> None:
    docker.answer(up_status=0)
    with running_up("-d") as process:
        assert any(line.startswith("CONTAINERS") for line in process.stdout or ())
        assert docker.calls("stop") == []
        process.terminate()
        assert process.wait(WAIT_S) == 0
    assert docker.arguments("stop") == [["billing", "db", "kafka"]]


@needs_signals
def test_the_session_outlasts_a_kill_of_its_only_node(docker: FakeDocker) -> None:
    Path("compose.yaml").write_text(PROJECT.replace("environment: {", "environment: {KAFKA_PROCESS_ROLES: 'broker,controller', "), "utf-8")
    docker.answer(up_status=0)
    with running_up("-d") as process:
        assert any(line.startswith("CONTAINERS") for line in process.stdout or ())
        for command in ("kill", "restart"):
            assert CliRunner().invoke(commands, ["ctl", command, "1"]).exit_code == 0
        process.terminate()
        assert process.wait(WAIT_S) == 0


def node_states() -> list[str]:
    return [node["state"] for node in json.loads(CliRunner().invoke(commands, ["ctl", "--json", "describe"]).stdout)["nodes"]]


@needs_signals
def test_the_only_node_follows_its_container_until_down(docker: FakeDocker) -> None:
    Path("compose.yaml").write_text(PROJECT.replace("environment: {", "environment: {KAFKA_PROCESS_ROLES: 'broker,controller', "), "utf-8")
    docker.answer(up_status=0)
    with running_up("-d") as process:
        assert any(line.startswith("CONTAINERS") for line in process.stdout or ())
        docker.answer(containers=[container("kafka", is_running=False, is_relay=True)])
        wait_for(lambda: node_states() == ["stopped"], "the node to stop")
        docker.answer(containers=[container("kafka", is_running=True, is_relay=True)])
        wait_for(lambda: node_states() == ["running"], "the node to start")
        assert CliRunner().invoke(commands, ["compose", "down"]).exit_code == 0
        assert process.poll() == 0


@needs_signals
def test_the_services_of_another_file_stop_first(docker: FakeDocker) -> None:
    earlier = container("cache", is_running=True)
    docker.answer(containers=[earlier])
    with running_up() as process:
        wait_for(lambda: bool(docker.calls("up")), "docker compose up")
        docker.answer(containers=[earlier, container("mailer", is_running=True)])
        process.terminate()
        assert process.wait(WAIT_S) == 0
    assert docker.arguments("stop") == [["id-mailer"], ["billing", "db", "kafka"]]


def test_the_last_line_says_that_the_cluster_has_ended(docker: FakeDocker) -> None:
    docker.answer(up_status=0)
    done = subprocess.run(UP, capture_output=True, text=True, timeout=WAIT_S, check=True)
    assert "stopped the cluster" in done.stderr.splitlines()[-1]


def test_a_failing_up_ends_the_command_with_its_status(docker: FakeDocker) -> None:
    docker.answer(up_status=17, containers=[container("kafka", is_running=False)], diff="A /tmp/logs/meta.properties\n")
    done = subprocess.run([*UP, "--discard-container-data"], capture_output=True, text=True, timeout=WAIT_S, check=False)
    assert done.returncode == 17
    assert "last words of up" in done.stdout
    assert docker.arguments("stop") == [["billing", "db", "kafka"]]


def test_an_engine_may_define_the_hosts_name_itself(docker: FakeDocker) -> None:
    docker.answer(has_host_gateway=False, up_status=0)
    assert subprocess.run(UP, capture_output=True, timeout=WAIT_S, check=False).returncode == 0
    assert "extra_hosts: " not in Path(docker.calls("up")[0][4]).read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("answers", "options", "builds", "image"),
    [
        ({}, [], 0, TOOLS_IMAGE),
        ({"tools_image": None}, [], 1, TOOLS_IMAGE),
        ({"tools_image": "older"}, [], 1, TOOLS_IMAGE),
        ({"tools_image": "older", "can_build": False}, [], 1, TOOLS_IMAGE),
        ({"tools_image": None, "can_build": False}, [], 1, RELAY_IMAGE),
        ({"tools_image": None}, ["--no-relay-tools"], 0, RELAY_IMAGE),
    ],
)
def test_the_relay_has_tools_if_their_image_can_be_built(docker, answers, options, builds, image) -> None:
    docker.answer(up_status=0, **answers)
    # Under Wine, a start that copies the package for a build takes almost a minute.
    assert subprocess.run([*UP, *options], capture_output=True, timeout=3 * WAIT_S, check=False).returncode == 0
    assert len(docker.calls("build")) == builds
    assert f'"{image}"' in Path(docker.calls("up")[0][4]).read_text(encoding="utf-8")


def test_a_relay_with_tools_keeps_only_the_mounts_of_existing_files(docker: FakeDocker) -> None:
    sources = {"/kept": ("bind", os.path.abspath("compose.yaml")), "/missing": ("bind", os.path.abspath("data")), "/named": ("volume", ".")}
    docker.answer(up_status=0, mounts=[{"type": kind, "source": source, "target": target} for target, (kind, source) in sources.items()])
    subprocess.run(UP, capture_output=True, timeout=WAIT_S, check=True)
    override = Path(docker.calls("up")[0][4]).read_text(encoding="utf-8")
    assert [target for target in sources if f'"{target}"' in override] == ["/kept"]


@needs_signals
def test_on_a_terminal_the_error_is_quoted_too(docker: FakeDocker) -> None:
    docker.answer(up_status=17)
    screen, terminal = os.openpty()
    with open(screen, "rb"), open(terminal, "wb"):
        done = subprocess.run(UP, stdout=terminal, stderr=subprocess.PIPE, text=True, timeout=WAIT_S, check=False)
    assert "last words of up" in done.stderr


class TestSecondCommand:
    @pytest.fixture(autouse=True)
    def session(self, docker: FakeDocker, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[SessionLock]:
        monkeypatch.setattr("platformdirs.user_cache_dir", lambda *_, **__: str(tmp_path / "cache"))
        docker.answer(up_status=7, run_status=7)
        session = SessionLock("shop")
        session.publish(
            ProjectOptions((Path("compose.yaml").absolute(), Path("override.yaml")), profiles=("tools",)), ["kafka"], "localhost:19092"
        )
        yield session
        session.release()

    @pytest.mark.parametrize("words", [["up", "--build", "billing"], ["run", "-p", "80:80", "billing", "ls", "-f", "--", "--help"]])
    def test_it_gets_the_sessions_options(self, docker: FakeDocker, words: list[str]) -> None:
        assert CliRunner().invoke(commands, ["compose", *words]).exit_code == 7
        options = ["-f", os.path.abspath("compose.yaml"), "-f", "override.yaml", "--profile", "tools"]
        assert docker.calls("compose") == [["compose", *options, *words]]

    @pytest.mark.parametrize("options", [["-p", "other"], ["-f", "shop/compose.yaml"]])
    def test_another_project_does_not_get_them(self, docker: FakeDocker, options: list[str]) -> None:
        Path("shop").mkdir()
        Path("shop/compose.yaml").write_text(PROJECT, encoding="utf-8")
        assert CliRunner().invoke(commands, ["compose", *options, "restart"]).exit_code == 125
        assert docker.calls("compose") == []

    @pytest.mark.parametrize(
        ("default", "options", "files"),
        [
            ("mailer: {image: mailer}", [], ["kafka.yaml", "compose.yaml", "override.yaml"]),
            ("mailer: {image: mailer}", ["-f", "compose.yaml"], ["compose.yaml"]),
            ("mailer: {image: mailer}", ["-f", "kafka.yaml"], ["kafka.yaml", "override.yaml"]),
            ("billing: {image: other}", [], ["kafka.yaml", "override.yaml"]),
            ("panda: {image: redpandadata/redpanda}", [], ["kafka.yaml", "override.yaml"]),
        ],
    )
    def test_kafka_may_have_its_own_file(
        self, docker: FakeDocker, session: SessionLock, default: str, options: list[str], files: list[str]
    ) -> None:
        own = Path("compose.yaml").rename("kafka.yaml").absolute()
        Path("compose.yaml").write_text(f"services:\n  {default}", encoding="utf-8")
        session.publish(ProjectOptions((own, Path("override.yaml"))), ["kafka"], "localhost:19092")
        result = CliRunner().invoke(commands, ["compose", *options, "up"])
        assert [Path(word).name for word in docker.calls("up")[0][2::2]] == files
        assert ", ".join(files) in result.stderr

    @pytest.mark.parametrize(("service", "count"), [("kafka", 1), ("db", 0)])
    def test_exec_in_a_relay_names_the_command_for_the_host(self, service: str, count: int) -> None:
        result = CliRunner().invoke(commands, ["compose", "exec", "-u", "root", service, "kafka-topics", "--list"])
        assert result.stderr.count("kafkalab topics --bootstrap-server localhost:19092 --list") == count

    @pytest.mark.parametrize(("option", "count"), [("--bootstrap-server", 0), ("--zookeeper", 1)])
    def test_exec_in_a_relay_with_tools_names_only_what_would_fail(self, session: SessionLock, option: str, count: int) -> None:
        options = ProjectOptions((Path("compose.yaml").absolute(), Path("override.yaml")))
        session.publish(options, ["kafka"], "localhost:19092", has_tools=True)
        result = CliRunner().invoke(commands, ["compose", "exec", "kafka", "kafka-topics", option, "kafka:1", "--list"])
        assert result.stderr.count("kafkalab topics --bootstrap-server localhost:19092 --list") == count

    def test_a_session_that_has_ended_is_not_used(self, session: SessionLock) -> None:
        session.release()
        assert CliRunner().invoke(commands, ["compose", "restart"]).exit_code == 125


def test_no_service_starts_behind_a_firewall(docker: FakeDocker) -> None:
    docker.answer(run_status=EXIT_UNREACHABLE)
    done = subprocess.run(UP, capture_output=True, text=True, timeout=WAIT_S, check=False)
    assert done.returncode == 1
    assert "firewall" in done.stderr
    assert docker.calls("up") + docker.calls("stop") == []
    # The cluster has stopped, so the real probe must fail in the same way.
    probe = docker.arguments("run")[0][-1].replace("host.docker.internal", "127.0.0.1")
    assert subprocess.run([sys.executable, "-c", probe], check=False).returncode == EXIT_UNREACHABLE


@pytest.mark.parametrize(
    ("answers", "advice"),
    [
        ({"compose_version": ""}, "Install the Docker Compose plugin"),
        ({"compose_version": "2.24.3"}, "2.24.4"),
        ({"is_running": False}, "Start Docker"),
        ({"containers": [container("kafka", is_running=True)]}, "stop kafka"),
        ({"containers": [container("kafka", is_running=False)], "diff": "C /tmp\nA /tmp/logs/meta.properties\n"}, "/tmp/logs"),
    ],
)
def test_an_obstacle_is_explained_before_anything_starts(docker: FakeDocker, answers: dict[str, object], advice: str) -> None:
    docker.answer(**answers)
    result = CliRunner().invoke(commands, ["compose", "up", "--headless"])
    assert result.exit_code == 125
    assert advice in result.output
    assert docker.calls("up") + docker.calls("stop") == []


@pytest.mark.skipif(sys.platform == "darwin", reason="Docker is also looked for outside the PATH")
def test_a_missing_docker_is_explained(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    result = CliRunner().invoke(commands, ["compose", "up"])
    assert result.exit_code == 125
    assert "Install Docker" in result.output


@pytest.mark.parametrize("arguments", [["--no-recreate"], ["--relay-host", "0.0.0.0"], ["--compose", "."], ["-f", "missing.yaml"]])
def test_invalid_arguments_are_rejected(docker: FakeDocker, arguments: list[str]) -> None:
    assert CliRunner().invoke(commands, ["compose", "up", "--headless", *arguments]).exit_code == 2
    assert docker.calls("up") == []


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has a local bridge")
class TestRelayHost:
    @pytest.mark.parametrize(
        ("system", "pool", "expected"),
        [
            ("Ubuntu", {"Gateway": "127.17.0.1"}, "127.17.0.1"),
            ("Ubuntu", {"Subnet": "127.17.0.0/16"}, "127.17.0.1"),
            ("Docker Desktop", {"Gateway": "127.17.0.1"}, "127.0.0.1"),
            ("A virtual machine", {"Gateway": "192.0.2.1"}, "127.0.0.1"),
        ],
    )
    def test_it_is_the_bridge_only_if_that_is_local(self, docker: FakeDocker, system: str, pool: dict[str, str], expected: str) -> None:
        docker.answer(info={"OperatingSystem": system}, bridge=[pool])
        assert find_relay_host() == expected

    def test_rootless_docker_needs_the_option(self, docker: FakeDocker) -> None:
        docker.answer(info={"SecurityOptions": ["name=rootless"]})
        with pytest.raises(DockerError, match="--relay-host"):
            find_relay_host()


@pytest.mark.skipif(sys.platform != "linux", reason="loopback is the right address on other systems")
def test_a_guessed_relay_host_comes_with_a_warning(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    warnings = []
    assert guess_relay_host(warnings.append) == "127.0.0.1"
    assert len(warnings) == 1
