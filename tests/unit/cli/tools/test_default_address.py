"""Tests which cluster ``kafkalab TOOL`` uses when it is given no address."""

import shlex
from contextlib import ExitStack, closing

import pytest
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli.main import commands
from kafkalab.cli.tools import launch
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.default_address import VARIABLE, DefaultAddress, address_for_tool
from kafkalab.cli.tools.frame.parser import parse
from kafkalab.cli.tools.table import load
from kafkalab.cluster.runs.environment import DEFAULT_TEMPLATES, OWN_CLUSTER_VARIABLE
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE, Registration, RunningLab
from kafkalab.testing.environment import variables_of

READS = [
    "topics --list",
    "topics --describe --topic a",
    "console-consumer --topic a",
    "consumer-groups --describe --group a",
    "get-offsets --topic a",
    "cluster cluster-id",
    "metadata-quorum describe --status",
]
CHANGES = [
    "topics --delete --topic list",
    "console-producer --topic a",
    "console-consumer --topic a --group billing",
    "console-consumer --topic a --command-property group.id=billing",
    "console-share-consumer --topic a",
    "consumer-groups --reset-offsets --group a --all-topics --to-earliest --execute",
    "reassign-partitions --verify --reassignment-json-file plan.json",
    "features upgrade",
]


@pytest.fixture
def register(tmp_path, monkeypatch):
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "labs"))
    for name in (VARIABLE, OWN_CLUSTER_VARIABLE, "KAFKALAB_URL"):
        monkeypatch.delenv(name, raising=False)
    fields = {"name": "shop", "source": "serve", "pid": 1, "started_ms": 0, "cluster_id": "", "url": "", "token": "", "version": ""}
    with ExitStack() as stack:
        yield lambda address: stack.enter_context(closing(Registration(RunningLab(bootstrap_servers=address, **fields))))


def choice(line):
    name, *words = shlex.split(line)
    tool = load(name)
    with closing(ToolCall(f"kafkalab {name}", argparse=tool.argparse)) as call:
        parse(tool, words, call)
        return address_for_tool(name, words, tool, call)


@pytest.mark.parametrize("line", READS)
def test_a_read_uses_the_variable(line, register, monkeypatch):
    register("lab:1")
    monkeypatch.setenv(VARIABLE, "other:1")
    assert choice(line).address == "other:1"


@pytest.mark.parametrize("line", CHANGES)
def test_a_change_does_not_go_to_a_foreign_cluster_in_the_variable(line, register, monkeypatch):
    monkeypatch.setenv(VARIABLE, "other:1")
    name, _, options = line.partition(" ")
    default = choice(line)
    assert default.address == ""
    assert default.message.endswith(f"\n  kafkalab {name} --bootstrap-server other:1 {options}")


@pytest.mark.parametrize("is_listed", [True, False])
@pytest.mark.parametrize(
    ("named", "is_used"),
    [("127.0.0.1:1,lab:2", True), ("PLAINTEXT://localhost:1", True), ("lab:3", False), ("lab:2,other:2", False), (",", False)],
)
def test_a_change_uses_the_variable_if_all_of_it_names_an_own_cluster(named, is_used, is_listed, register, monkeypatch):
    if is_listed:
        register("127.0.0.1:1,lab:2")
    else:
        monkeypatch.setenv(OWN_CLUSTER_VARIABLE, "127.0.0.1:1,lab:2")
    monkeypatch.setenv(VARIABLE, named)
    expected = named if is_used else ""
    assert choice("topics --delete --topic a").address == expected


@pytest.mark.integration
def test_a_cluster_is_recognized_by_its_environment_and_by_a_broker_that_was_added(register, monkeypatch, tmp_path):
    def is_used(**variables):
        with monkeypatch.context() as patch:
            for name, value in variables.items():
                patch.setenv(name, value)
            return bool(choice("topics --delete --topic a").address)

    with Lab(brokers=1, controllers=1, port=0, control=True) as lab:
        lab.add_broker()
        address = {VARIABLE: lab.bootstrap_servers}
        assert is_used(**address)
        monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "none"))
        assert not is_used(**address)
        assert is_used(**address, KAFKALAB_URL=lab.control_url, KAFKALAB_TOKEN=lab.control_token)
        assert is_used(**variables_of(lab, DEFAULT_TEMPLATES) | {"KAFKALAB_URL": ""})


def test_import_does_not_write_to_a_foreign_cluster_in_the_variable(register):
    result = CliRunner().invoke(commands, "import - --topic orders", env={VARIABLE: "127.0.0.1:1"})
    assert result.exit_code == 2
    assert "--bootstrap-server 127.0.0.1:1" in result.stderr


@pytest.mark.parametrize("line", READS)
def test_a_read_uses_the_running_cluster(line, register):
    register("lab:1")
    assert choice(line).address == "lab:1"


@pytest.mark.parametrize("line", CHANGES)
def test_a_change_gets_the_complete_command(line, register):
    register("lab:1,lab:2")
    name, _, options = line.partition(" ")
    default = choice(line)
    assert default.address == ""
    assert default.message.endswith(f"\n  kafkalab {name} --bootstrap-server lab:1 {options}")


def test_none_of_several_clusters_is_chosen(register):
    register("lab:1")
    register("lab:2")
    default = choice("topics --list")
    assert default.address == ""
    assert default.message.count("--bootstrap-server") == 2


def test_an_empty_variable_is_not_replaced(register, monkeypatch):
    register("lab:1")
    monkeypatch.setenv(VARIABLE, "")
    assert choice("topics --list").address == ""


@pytest.mark.parametrize(
    "line",
    [
        "topics --list --bootstrap-server ''",
        "features --bootstrap-controller a:1 describe",
        "features version-mapping",
        "configs --zookeeper a:1 --describe",
        "consumer-groups --validate-regex a",
        "producer-perf-test --producer-props acks=1 bootstrap.servers=a:1",
        "producer-perf-test --producer.config client.properties",
        "storage random-uuid",
    ],
)
def test_a_command_that_has_a_target_or_needs_none_is_unchanged(line, register, monkeypatch, tmp_path):
    monkeypatch.setenv(VARIABLE, "other:1")
    monkeypatch.chdir(tmp_path)
    (tmp_path / "client.properties").write_text("bootstrap.servers=a:1\n", encoding="utf-8")
    assert choice(line) == DefaultAddress()


def test_the_scripts_still_need_an_address(register, monkeypatch, capsys):
    monkeypatch.setenv(VARIABLE, "other:1")
    assert launch.run("topics", ["--list"], "kafka-topics.sh") == 1
    assert "other:1" not in capsys.readouterr().err


@pytest.mark.integration
@pytest.mark.parametrize("line", ["topics --describe", "export - --topic orders"])
def test_the_cluster_is_named_on_stderr(line, register):
    with Lab(brokers=1, controllers=1, port=0, control=False) as lab:
        address = lab.bootstrap_servers
        register(address)
        CliRunner().invoke(commands, "topics --create --topic orders", env={VARIABLE: address})
        result = CliRunner().invoke(commands, line)
    assert result.exit_code == 0, result.output
    assert address in result.stderr
    assert address not in result.stdout


def test_import_gets_the_complete_command(register):
    register("lab:1")
    result = CliRunner().invoke(commands, "import - --topic orders")
    assert result.exit_code == 2
    assert "--bootstrap-server lab:1" in result.stderr


@pytest.mark.parametrize(("line", "is_explained"), [("console-consumer --topic a --group b", True), ("console-producer --topic a", False)])
def test_a_consumer_in_a_group_is_told_what_it_would_change(line, is_explained, register):
    register("a:1")
    assert ("commits its offsets" in choice(line).message) is is_explained
