"""Tests for ``kafka-server-start.sh``, ``kafka-server-stop.sh`` and ``kafka-run-class.sh``, with nodes in separate processes."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from kafkalab.cli.tools.run_class import CLASSES
from kafkalab.cli.tools.servers.registry import REGISTRY_VARIABLE, Registration, running_nodes
from kafkalab.cli.tools.table import TOOLS
from kafkalab.cluster.plan.ports import accepts_connections
from kafkalab.engine.log.disk.dir_lock import LOCK_FILE
from kafkalab.version import __version__
from tests.support.apache.apache_tools import MAIN_CLASSES
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.clients.program import Program
from tests.support.ports import free_port
from tests.support.thorough import thorough
from tests.support.waiting import WAIT_S, wait_for

KAFKALAB = (sys.executable, "-m", "kafkalab")
CLEAN_SHUTDOWN = ".kafka_cleanshutdown"


@pytest.fixture(autouse=True)
def registry(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Keeps the tests away from the developer's own nodes."""
    monkeypatch.setenv(REGISTRY_VARIABLE, str(tmp_path / "servers"))
    monkeypatch.setenv("LOG_DIR", str(tmp_path / "output"))
    monkeypatch.delenv("SIGNAL", raising=False)
    monkeypatch.chdir(tmp_path)
    yield tmp_path / "servers"
    monkeypatch.setenv("SIGNAL", "KILL")
    run_tool("server-stop")


@pytest.fixture
def ports() -> Iterator[int]:
    return iter(free_port, None)


def node_file(node_id: int, roles: str, listeners: str, *lines: str, quorum: str = "CONTROLLER") -> str:
    own = [f"process.roles={roles}", f"node.id={node_id}", f"listeners={listeners}", f"controller.listener.names={quorum}"]
    Path(f"{node_id}.properties").write_text(
        "\n".join([*own, f"log.dirs=logs-{node_id}", "offsets.topic.replication.factor=1", *lines]), encoding="utf-8"
    )
    return f"{node_id}.properties"


def format_storage(file: str, *flags: str) -> None:
    assert run_tool("storage", "format", "-t", "quick-start", "-c", file, *flags).code == 0


def standalone(ports: Iterator[int], *lines: str) -> tuple[str, int]:
    """Format a single-node cluster, and return its properties file and client port."""
    port, quorum = next(ports), f"localhost:{next(ports)}"
    listeners = f"PLAINTEXT://localhost:{port},CONTROLLER://{quorum}"
    file = node_file(1, "broker,controller", listeners, f"controller.quorum.bootstrap.servers={quorum}", *lines)
    format_storage(file, "--standalone")
    return file, port


def server(file: str, *words: str) -> Program:
    return Program([*KAFKALAB, "kafka-server-start.sh", file, *words], Path(f"{file}.out"))


def until_ready(*nodes: Program, times: int = 1) -> None:
    for node in nodes:
        wait_for(lambda node=node: node.said.count("READY") == times or not node.is_running, "READY")
        assert node.is_running, node.said


def command(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([*KAFKALAB, *words], capture_output=True, text=True, timeout=WAIT_S, check=False)


@pytest.mark.integration
def test_the_quickstart_keeps_its_records_over_a_restart(ports: Iterator[int], registry: Path) -> None:
    file, port = standalone(ports)
    cluster = ("--bootstrap-server", f"localhost:{port}")
    with server(file, "--override", "num.partitions=2") as node:
        until_ready(node)
        assert "Kafka Server started" in node.said and f"READY bootstrap=localhost:{port}" in node.said
        assert run_tool("cluster", "cluster-id", *cluster).out == "Cluster ID: quick-start\n"
        assert run_tool("topics", "--create", "--topic", "events", *cluster).code == 0
        assert run_tool("console-producer", "--topic", "events", "--sync", *cluster, stdin="first\nsecond\n").code == 0
        assert run_tool("server-stop").code == 0
        assert Path("logs-1", CLEAN_SHUTDOWN).exists() and Path("logs-1", "events-1").is_dir()
        node.finish()
        assert list(registry.iterdir()) == []
        node.start()
        until_ready(node, times=2)
        read = run_tool("console-consumer", "--topic", "events", "--from-beginning", "--max-messages", "2", *cluster)
        assert sorted(read.out.split()) == ["first", "second"]


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
def test_a_signal_stops_the_node_gracefully(ports: Iterator[int]) -> None:
    with server(standalone(ports)[0]) as node:
        until_ready(node)
        os.kill(running_nodes()[0].pid, signal.SIGTERM)
        node.finish()
    assert Path("logs-1", CLEAN_SHUTDOWN).exists()


@pytest.mark.integration
def test_a_daemon_outlives_its_command_and_a_second_one_says_why_it_cannot_start(ports: Iterator[int]) -> None:
    file, port = standalone(ports)
    first = command("kafka-run-class.sh", "-daemon", "-name", "kafkaServer", "-loggc", "kafka.Kafka", file)
    assert first.returncode == 0 and str(Path("output", "kafkaServer")) in first.stderr
    wait_for(lambda: accepts_connections("127.0.0.1", port), "the broker")
    second = command("kafka-server-start.sh", "-daemon", file)
    assert second.returncode == 1 and "is in use by process" in second.stderr
    assert [line["node_id"] for line in json_lines(run_tool("server-stop", "--json"))] == [1]
    assert Path("logs-1", CLEAN_SHUTDOWN).exists() and not accepts_connections("127.0.0.1", port)


@pytest.mark.integration
def test_signal_kill_ends_a_node_without_a_shutdown(ports: Iterator[int], monkeypatch: pytest.MonkeyPatch) -> None:
    with server(standalone(ports)[0]) as node:
        until_ready(node)
        monkeypatch.setenv("SIGNAL", "KILL")
        assert run_tool("server-stop").code == 0
        wait_for(lambda: not node.is_running, "the end of the process")
    assert not Path("logs-1", CLEAN_SHUTDOWN).exists()


@pytest.mark.integration
def test_an_unformatted_directory_is_rejected_and_not_made(ports: Iterator[int]) -> None:
    file, _ = standalone(ports)
    done = command("kafka-server-start.sh", file, "--override", "log.dirs=other")
    assert done.returncode == 1 and "No readable meta.properties files found." in done.stderr and "kafka-storage.sh format" in done.stderr
    assert not Path("other").exists()


@pytest.mark.integration
@pytest.mark.parametrize("is_static", [True, thorough(False)])
def test_nodes_form_a_cluster_and_stop_by_id_and_by_role(ports: Iterator[int], is_static: bool) -> None:
    """Uses a custom controller listener name, which a dynamic quorum stores in its log."""
    voters = {node_id: f"localhost:{next(ports)}" for node_id in (0, 3000)}
    brokers = {node_id: f"localhost:{next(ports)}" for node_id in (0, 200, 201)}
    static = "controller.quorum.voters=" + ",".join(f"{node_id}@{address}" for node_id, address in voters.items())
    quorum = static if is_static else "controller.quorum.bootstrap.servers=" + ",".join(voters.values())
    initial = ",".join(f"{node_id}@{address}:{run_tool('storage', 'random-uuid').out.strip()}" for node_id, address in voters.items())
    with ExitStack() as stack:
        nodes = {}
        for node_id in voters | brokers:
            own = [("broker", "PLAINTEXT", brokers.get(node_id)), ("controller", "RAFT", voters.get(node_id))]
            roles = ",".join(role for role, _, address in own if address)
            file = node_file(node_id, roles, ",".join(f"{name}://{address}" for _, name, address in own if address), quorum, quorum="RAFT")
            format_storage(file, *([] if is_static else ["--initial-controllers", initial] if node_id in voters else ["-N"]))
            nodes[node_id] = stack.enter_context(server(file))
        until_ready(*nodes.values())
        cluster = ("--bootstrap-server", brokers[200])
        assert run_tool("topics", "--create", "--topic", "copies", "--replication-factor", "3", *cluster).code == 0
        assert run_tool("console-producer", "--topic", "copies", "--sync", *cluster, stdin="on all three\n").code == 0

        def stopped(*words: str) -> list[int]:
            return [line["node_id"] for line in json_lines(run_tool("server-stop", "--json", *words))]

        assert "--node-id" in run_tool("server-stop", "200.properties").err
        assert "0 (broker,controller), 200 (broker)" in run_tool("server-stop", "--node-id=7").err
        assert stopped("--node-id=201", "--process-role=controller") == [201]
        assert stopped("--process-role=broker") == [200]
        assert stopped() == [0, 3000]
        for node in nodes.values():
            node.finish()
    assert all(Path(f"logs-{node_id}", CLEAN_SHUTDOWN).exists() for node_id in brokers)


@pytest.mark.integration
def test_a_node_has_several_log_dirs_and_its_metadata_elsewhere(ports: Iterator[int]) -> None:
    file, port = standalone(ports, "log.dirs=a,deep/b", "metadata.log.dir=meta")
    with server(file) as node:
        until_ready(node)
        cluster = ("--bootstrap-server", f"localhost:{port}")
        assert run_tool("topics", "--create", "--topic", "spread", "--partitions", "6", *cluster).code == 0
        wait_for(lambda: len(list(Path().glob("**/spread-*"))) == 6, "all logs")
        assert run_tool("server-stop").code == 0
    assert {path.parent.name for path in Path().glob("**/spread-*")} == {"a", "b"}
    assert {path.parent.name for path in Path().glob("**/__cluster_metadata-0")} == {"meta"}


@pytest.mark.integration
def test_a_stale_node_entry_does_not_stop_a_process_that_reuses_its_pid(ports: Iterator[int], registry: Path) -> None:
    with server(standalone(ports)[0]) as node:
        until_ready(node)
    wait_for(lambda: list(registry.iterdir()), "the entry")
    with Program([sys.executable, "-c", "import os, time; print(os.getpid(), flush=True); time.sleep(600)"], Path("other.out")) as other:
        [entry] = registry.iterdir()
        (entry / LOCK_FILE).write_text(f"{wait_for(lambda: other.said or None, 'its id').strip()} 1 broker,controller\n", encoding="utf-8")
        said = run_tool("server-stop")
        assert (said.code, said.out) == (1, "No kafka server to stop\n") and other.is_running
    assert list(registry.iterdir()) == []


def test_files_of_others_in_the_registry_stay(registry: Path) -> None:
    (registry / "notes").mkdir(parents=True)
    (registry / "notes" / "stop").write_text("mine", encoding="utf-8")
    with closing(Registration(4, ["broker"])):
        [node] = running_nodes()
        (node.folder / "mine").write_text("too", encoding="utf-8")
    assert running_nodes() == [] and sorted(path.name for path in registry.glob("*/*")) == ["mine", "stop"]


@pytest.mark.parametrize(("words", "expected"), [("--process-role=boss", "is not a valid role"), ("--node-id=one", "Cannot parse")])
def test_a_wrong_choice_stops_nothing(words: str, expected: str) -> None:
    with closing(Registration(1, ["broker"])) as entry:
        said = run_tool("server-stop", words)
        assert said.code == 1 and expected in said.err and entry.request() is None


def test_every_tool_has_the_class_that_kafka_runs() -> None:
    assert set(CLASSES.values()) == TOOLS.keys() - {"run-class", "server-stop", "zookeeper-server-stop"}
    assert all(CLASSES[java.rpartition(".")[2]] == name for name, java in MAIN_CLASSES.items() if name in TOOLS)


@pytest.mark.parametrize("name", ["kafka.admin.TopicCommand", "org.apache.kafka.tools.TopicCommand"])
def test_a_class_gets_all_words_after_its_name(name: str) -> None:
    assert run_tool("run-class", name, "--help").err == run_tool("topics", "--help").err


@pytest.mark.integration
def test_get_offset_shell_takes_its_old_option(ports: Iterator[int]) -> None:
    file, port = standalone(ports)
    with server(file) as node:
        until_ready(node)
        assert run_tool("console-producer", "--topic", "t", "--sync", "--bootstrap-server", f"localhost:{port}", stdin="one\n").code == 0
        said = run_tool("run-class", "kafka.tools.GetOffsetShell", "--broker-list", f"localhost:{port}", "--topic", "t", "--time", "-1")
    assert said.out == "t:0:1\n"


@pytest.mark.parametrize(
    ("name", "hint"),
    [
        ("com.example.TopicCommand", "can run only the classes"),
        ("kafka.tools.DumpLogSegment", "Did you mean DumpLogSegments?"),
        ("kafka.tools.ConsumerOffsetChecker", "kafka-consumer-groups.sh --describe"),
    ],
)
def test_another_class_is_rejected_by_name(name: str, hint: str) -> None:
    said = run_tool("run-class", name, "--whatever")
    assert said.code == 1 and f"Could not find or load main class {name}" in said.err and hint in said.err


@pytest.mark.parametrize("name", TOOLS)
def test_version_prints_the_kafka_then_the_kafkalab_version(name: str) -> None:
    assert run_tool(name, "--version").out.split(maxsplit=1) == ["4.4.0", f"(KafkaLab {__version__})\n"]
