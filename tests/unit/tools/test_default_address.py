"""Tests which cluster ``kafkalab TOOL`` uses when it is given no address."""

import shlex
from contextlib import ExitStack, closing

import pytest
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli import commands
from kafkalab.control.discovery import DIRECTORY_VARIABLE, Registration, RunningLab
from kafkalab.tools import launch
from kafkalab.tools.frame.call import ToolCall
from kafkalab.tools.frame.default_address import VARIABLE, DefaultAddress, address_for_tool
from kafkalab.tools.frame.parser import parse
from kafkalab.tools.table import load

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
    monkeypatch.delenv(VARIABLE, raising=False)
    fields = {"name": "shop", "source": "serve", "pid": 1, "started_ms": 0, "cluster_id": "", "url": "", "token": "", "version": ""}
    with ExitStack() as stack:
        yield lambda address: stack.enter_context(closing(Registration(RunningLab(bootstrap_servers=address, **fields))))


def choice(line):
    name, *words = shlex.split(line)
    tool = load(name)
    with closing(ToolCall(f"kafkalab {name}", argparse=tool.argparse)) as call:
        parse(tool, words, call)
        return address_for_tool(name, words, tool, call)


@pytest.mark.parametrize("line", READS + CHANGES)
def test_the_variable_applies_to_every_action(line, register, monkeypatch):
    register("lab:1")
    monkeypatch.setenv(VARIABLE, "other:1")
    assert choice(line).address == "other:1"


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
