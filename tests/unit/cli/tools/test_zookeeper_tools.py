"""Tests for the three ZooKeeper scripts, including Kafka 3.9's quickstart."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from kafkalab.cli.tools.servers.registry import REGISTRY_VARIABLE, Registration
from kafkalab.cli.tools.table import tool_of_program
from kafkalab.cluster.standalone.zookeeper import single_zookeeper_spec
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.clients.program import Program
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S, wait_for
from tests.unit.cli.tools.test_servers import KAFKALAB, command, server, until_ready


@pytest.fixture(autouse=True)
def _own_registry(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setenv(REGISTRY_VARIABLE, str(tmp_path / "servers"))
    monkeypatch.setenv("LOG_DIR", str(tmp_path / "output"))
    monkeypatch.delenv("SIGNAL", raising=False)
    monkeypatch.chdir(tmp_path)
    yield
    monkeypatch.setenv("SIGNAL", "KILL")
    run_tool("zookeeper-server-stop")


@pytest.fixture
def ports() -> Iterator[int]:
    return iter(free_port, None)


@pytest.fixture
def connect(ports: Iterator[int]) -> Iterator[str]:
    """The address of a standalone server in this process."""
    port = next(ports)
    runner = NodeRunner(single_zookeeper_spec({"dataDir": "data", "clientPort": str(port)}), TelemetryHub())
    runner.start()
    runner.wait_ready(WAIT_S)
    yield f"localhost:{port}"
    runner.kill()


def shell(connect: str, *lines: str) -> tuple[list[str], list[str]]:
    """Return the stdout and stderr lines, without the greeting and hints."""
    said = run_tool("zookeeper-shell", connect, stdin="\n".join(lines))
    out = said.out.partition("type:None path:null\n")[2]
    return [line for line in out.splitlines() if line], [line for line in said.err.splitlines() if not line.startswith("Hint: ")]


def test_the_scripts_have_no_kafka_in_their_names() -> None:
    names = ["bin/zookeeper-shell.sh", r"bin\windows\zookeeper-server-start.bat", "kafka-zookeeper-shell", "zookeeper-topics"]
    assert list(map(tool_of_program, names)) == ["zookeeper-shell", "zookeeper-server-start", None, None]


@pytest.mark.integration
def test_one_command_prints_its_result_last_and_ends_with_its_status(connect: str) -> None:
    assert run_tool("zookeeper-shell", connect, "create", "/a", "two words").err == "Created /a\n"
    said = run_tool("zookeeper-shell", "-server", connect, "get", "/a")
    assert said.out == f"Connecting to {connect}\n\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\ntwo words\n"
    data, stat = json_lines(run_tool("zookeeper-shell", "--json", connect, "get", "-s", "/a"))
    assert (data, stat["data_length"]) == ({"data": "two words"}, 9)
    assert [run_tool("zookeeper-shell", connect, *words.split()).code for words in ("ls /a", "ls /b", "list /")] == [0, 1, 127]


@pytest.mark.integration
def test_watches_fire_once_and_ephemeral_znodes_go_with_quit(connect: str) -> None:
    out, _ = shell(connect, "create /a 1", "get -w /a", "ls -w /a", "set /a 2", "set /a 3", "create -e /a/mine", "sync /", "quit", "ls /")
    events = [line.split(maxsplit=2)[2] for line in out if line.startswith("WatchedEvent")]
    assert events == ["type:NodeDataChanged path:/a", "type:NodeChildrenChanged path:/a"] and out[-1] == "Sync is OK"
    shell(connect, "create -e /a/left")
    assert shell(connect, "ls -R /a", "deleteall /a", "ls /")[0] == ["/a", "/a/left", "[zookeeper]"]


@pytest.mark.integration
def test_a_znode_with_a_digest_needs_the_password(connect: str) -> None:
    shell(connect, "addauth digest ada:secret", "create /own text auth::r")
    assert shell(connect, "addauth digest ada:wrong", "get /own") == ([], ["Insufficient permission : /own"])
    assert shell(connect, "addauth digest ada:secret", "get /own") == (["text"], [])
    out, err = shell(connect, "addauth unknown x", "ls /", "ls /")
    assert "WatchedEvent state:AuthFailed type:None path:null" in out and err[-1] == "Not connected"


@pytest.mark.integration
def test_a_chroot_is_a_prefix_and_is_not_created(connect: str) -> None:
    assert shell(f"{connect}/kafka", "ls /")[1] == ["Node does not exist: /"]
    shell(connect, "create /kafka", "create /kafka/a")
    assert shell(f"{connect}/kafka", "ls /")[0] == ["[a]"]


@pytest.mark.integration
def test_wrong_commands_change_nothing_and_the_shell_continues(connect: str) -> None:
    wrong = ["set /a two words", "setAcl /a world:anyone:rx", "setAcl /a rubbish", "delete -v x /a", "delete -q /a", "ls a", "ls /a//b"]
    out, err = shell(connect, "create /a 1", *wrong, "deleteall /", "get -v", "get /a", "getAcl /a")
    assert len(err) == len(wrong) + 3 and out == ["1", "'world,'anyone", ": cdrwa"]


@pytest.mark.integration
def test_an_address_without_a_server_is_a_connection_loss(ports: Iterator[int]) -> None:
    said = run_tool("zookeeper-shell", "--timeout", "100", f"localhost:{next(ports)}", "ls", "/")
    assert said.code == 1 and said.err.startswith("KeeperErrorCode = ConnectionLoss for /\nHint: No ZooKeeper server")
    assert "is not host:port" in run_tool("zookeeper-shell", "localhost:port").err


def test_each_stop_script_leaves_the_other_ones_nodes_alone() -> None:
    for role, tool in (("zookeeper", "server-stop"), ("broker", "zookeeper-server-stop")):
        with closing(Registration(1, [role])) as entry:
            assert run_tool(tool).code == 1 and entry.request() is None


@pytest.mark.integration
def test_the_quickstart_of_kafka_39_keeps_its_records_over_a_restart(ports: Iterator[int]) -> None:
    client_port, port = next(ports), next(ports)
    Path("zk.properties").write_text(
        f"dataDir=zookeeper\nclientPort={client_port}\nmaxClientCnxns=0\nadmin.enableServer=false\n", encoding="utf-8"
    )
    lines = ["broker.id=0", f"listeners=PLAINTEXT://localhost:{port}", "log.dirs=kafka-logs", "offsets.topic.replication.factor=1"]
    lines += ["offsets.topic.num.partitions=1", "group.initial.rebalance.delay.ms=0", f"zookeeper.connect=localhost:{client_port}"]
    Path("server.properties").write_text("\n".join([*lines, "zookeeper.connection.timeout.ms=18000"]), encoding="utf-8")
    cluster = ("--topic", "events", "--bootstrap-server", f"localhost:{port}")
    with (
        Program([*KAFKALAB, "zookeeper-server-start.sh", "zk.properties"], Path("zk.out")) as zookeeper,
        server("server.properties") as broker,
    ):
        until_ready(zookeeper, broker)
        assert "[KafkaServer id=0] started" in broker.said and f"READY zookeeper=127.0.0.1:{client_port}" in zookeeper.said
        assert run_tool("topics", "--create", *cluster).code == 0
        assert run_tool("console-producer", "--sync", *cluster, stdin="first\nsecond\n").code == 0
        assert shell(f"localhost:{client_port}", "ls /brokers/ids", "ls /brokers/topics")[0] == ["[0]", "[events]"]
        for tool, program in (("server-stop", broker), ("zookeeper-server-stop", zookeeper)):
            assert run_tool(tool).code == 0
            program.finish()
        zookeeper.start()
        broker.start()
        until_ready(zookeeper, broker, times=2)
        assert run_tool("console-consumer", "--from-beginning", "--max-messages", "2", *cluster).out == "first\nsecond\n"


@pytest.mark.thorough
def test_an_ensemble_of_three_daemons_survives_one_failure(ports: Iterator[int]) -> None:
    servers = [f"server.{number}=127.0.0.1:{next(ports)}:{next(ports)}" for number in (1, 2, 3)]
    addresses = {number: next(ports) for number in (1, 2, 3)}
    for number, port in addresses.items():
        Path(str(number)).mkdir()
        Path(str(number), "myid").write_text(str(number), encoding="utf-8")
        Path(f"{number}.cfg").write_text("\n".join([f"dataDir={number}", f"clientPort={port}", "tickTime=500", *servers]), encoding="utf-8")
        assert command("zookeeper-server-start.sh", "-daemon", f"{number}.cfg").returncode == 0
    wait_for(lambda: run_tool("zookeeper-shell", f"localhost:{addresses[3]}", "create", "/a", "kept").code == 0, "a leader")
    assert run_tool("zookeeper-server-stop", "--node-id", "3").code == 0
    wait_for(lambda: shell(f"localhost:{addresses[1]}", "sync /", "get /a")[0][-1:] == ["kept"], "the znode on another server")


@pytest.mark.thorough
def test_a_broker_without_zookeeper_says_what_to_do(ports: Iterator[int]) -> None:
    lines = ["broker.id=0", f"listeners=PLAINTEXT://localhost:{next(ports)}", "log.dirs=kafka-logs"]
    lines += [f"zookeeper.connect=localhost:{next(ports)}", "zookeeper.connection.timeout.ms=100"]
    Path("server.properties").write_text("\n".join(lines), encoding="utf-8")
    ended = command("server-start", "server.properties")
    assert ended.returncode == 1 and "Start ZooKeeper, or check zookeeper.connect." in ended.stderr
