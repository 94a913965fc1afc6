"""Tests for the syntax and responses of text commands in ``kafkalab serve``."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from kafkalab.cli.orders import obey
from kafkalab.cluster.commands.cluster import COMMANDS, parse_order
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.cluster import ClusterHost
from tests.support.fakes.fake_nodes import FakeCluster


@pytest.fixture
def host(tmp_path: Path) -> Iterator[ClusterHost]:
    host = ClusterHost(ClusterOptions(data_dir=tmp_path / "data"), runner_factory=FakeCluster())
    host.start()
    yield host
    host.close()


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("isolate 1 2", ("isolate", [1, 2], {})),
        ("isolate 1", ("isolate", [1], {})),
        ("cut clients 2", ("cut", ["clients", 2], {})),
        ("delay 1 2 100", ("delay", [1, 2, 100.0], {})),
        ("delay 1 2 100 20 one-way", ("delay", [1, 2, 100.0, 20.0], {"one_way": True})),
        ("slow 1 clients 1e3 one-way", ("slow", [1, "clients", 1000.0], {"one_way": True})),
        ("heal", ("heal", [], {})),
        ("jump-clock 101 -3600.5", ("jump_clock", [101, -3600.5], {})),
        ("power-loss 1 512", ("power_loss", [1, 512], {})),
    ],
)
def test_text_commands_are_parsed_as_commands(line: str, expected: Any) -> None:
    asked = parse_order(line)
    assert (asked.name, list(asked.args), dict(asked.named)) == expected


@pytest.mark.parametrize(
    "line", ["isolate", "cut 1", "cut 1 2 3", "kill one", "kill clients", "delay 1 2", "lose 1 2 much", "heal 1 2 3", "cut 1 2 one-way"]
)
def test_an_invalid_text_command_is_answered_with_its_usage(line: str) -> None:
    with pytest.raises(ValueError, match="Usage: " + line.split()[0]):
        parse_order(line)


@pytest.mark.parametrize("word", ["drop=respons", "times=x", "colour=red", "after-work=ture", "hold="])
def test_the_wrong_word_of_a_text_command_is_named(word: str) -> None:
    with pytest.raises(ValueError, match=f"^Usage: add-rule .*; invalid argument '{word}'"):
        parse_order(f"add-rule Produce topic=orders {word}")


def test_a_text_command_reads_the_value_of_a_flag() -> None:
    assert parse_order("delay 1 2 5 one-way=0").values["one_way"] is False
    assert [parse_order(f"switch-rule 1 on={word}").values["on"] for word in ("True", "yes", "false", "NO")] == [True, True, False, False]


def test_an_argument_may_be_spelled_as_in_python() -> None:
    assert parse_order("add-rule delay_ms=5 after_work") == parse_order("add-rule delay-ms=5 after-work")


def test_an_unknown_text_command_is_answered_with_the_known_ones() -> None:
    with pytest.raises(ValueError, match=r"Unknown command 'shout'\. Available commands: .*kill, stop"):
        parse_order("shout 1")


@pytest.mark.integration
def test_every_text_command_is_answered_even_after_an_error(host: ClusterHost) -> None:
    answers: list[str] = []
    obey(host, ["\n", "# a remark\n", "isolate  1 2\n", "kill 9\n", "nonsense\n", "kill 1\n", "heal\n"], answers.append)
    assert [answer.split(":")[0] for answer in answers] == ["OK isolate 1 2", "ERROR kill 9", "ERROR nonsense", "OK kill 1", "OK heal"]
    assert "Node 9 does not exist" in answers[1]
    assert host.describe().node(1).state == "killed"


@pytest.mark.integration
def test_every_command_is_a_text_command(host: ClusterHost) -> None:
    for command in COMMANDS.values():
        assert command.usage.startswith(command.verb) and hasattr(host, command.name)


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="a process cannot handle SIGTERM on Windows")
def test_a_served_cluster_takes_text_commands_on_stdin(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "kafkalab", "serve", "--port", "0", "--brokers", "2", "--controllers", "1", "--commands"]
    with subprocess.Popen(
        [*command, "--data-dir", str(tmp_path)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    ) as process:
        assert process.stdin is not None and process.stdout is not None
        answers = []
        for line in process.stdout:
            if line.startswith("READY"):
                break
        for order in ("isolate 1 2", "heal", "kill 7"):
            process.stdin.write(f"{order}\n")
            process.stdin.flush()
            answers.append(process.stdout.readline().strip())
        assert answers[:2] == ["OK isolate 1 2", "OK heal"] and answers[2].startswith("ERROR kill 7: Node 7 does not exist")
        # EOF on stdin does not stop the cluster.
        process.stdin.close()
        process.stdin = None
        process.terminate()
        _, err = process.communicate(timeout=60)
    assert process.returncode == 0, err
