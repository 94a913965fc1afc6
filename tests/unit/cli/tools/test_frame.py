"""Tests for behavior common to all tools: option parsing, help, Java conventions and process handling."""

import io
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from kafkalab.cli.tools.frame import java, terminal
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.options import Arguments, Option
from kafkalab.cli.tools.frame.parser import parse
from kafkalab.cli.tools.launchers import own_command
from kafkalab.cli.tools.table import TOOLS, load, tool_of_program
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.waiting import wait_for

OPTIONS = [Option("flag", ""), Option("name", "", "X", aliases=("n",)), Option("state", "", "[X]"), Option("props", "", "X...")]


@pytest.fixture
def silent_server() -> Iterator[socket.socket]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(60)
        yield server


@pytest.mark.parametrize(
    ("line", "argparse", "given"),
    [
        ("--name=a=b -name c -n -1", False, [("name", "a=b"), ("name", "c"), ("name", "-1")]),
        ("--name --flag", False, [("name", "--flag")]),
        ("--state --flag --state x", False, [("state", None), ("flag", None), ("state", "x")]),
        ("--props a b --fl --na -1", True, [("props", "a"), ("props", "b"), ("flag", None), ("name", "-1")]),
        ("-- --flag", False, []),
    ],
)
def test_options_are_read_as_kafka_reads_them(line: str, argparse: bool, given: list[tuple[str, str | None]]) -> None:
    arguments = Arguments(argparse=argparse)
    parse(ToolCommand(OPTIONS, argparse=argparse), line.split(), arguments)
    assert arguments.given == given


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("topics --bootstrap-servers x", "bootstrap-servers is not a recognized option\nHint: Did you mean --bootstrap-server?"),
        ("topics --zookeeper x", "even in ZooKeeper mode"),
        ("acls --authorizer-properties zookeeper.connect=x", "KafkaLab does not implement this Kafka 3.9 option"),
        ("topics –list", "typographic dash"),
        ("topics --list --bootstrap-server=", "Check for an unset shell variable"),
        ("topics --list --bootstrap-server a:b:c", "is not a valid address"),
        ("cluster clusterid", "Did you mean cluster-id?"),
        ("cluster unregister", "argument --id is required"),
        ("cluster unregister --id one", "could not convert 'one' to integer"),
        ("cluster cluster-id --boot x", "ambiguous option"),
        ("cluster cluster-id extra", "unrecognized arguments: 'extra'"),
    ],
)
def test_a_wrong_command_line_says_what_to_write(line: str, expected: str) -> None:
    said = run_tool(*line.split())
    assert said.code == 1 and expected in said.everything


@pytest.mark.parametrize("name", TOOLS)
def test_the_help_of_every_tool_names_its_options(name: str) -> None:
    tool = load(name)
    for subcommand, command in {"": tool, **tool.subcommands}.items():
        said = run_tool(name, *subcommand.split(), "--help")
        assert said.code == (0 if tool.argparse else 1)
        assert all(f"-{option.name}" in said.everything for option in command.all_options)


@pytest.mark.integration
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_command_config_sets_the_timeout(silent_server: socket.socket, tmp_path: Path, encoding: str) -> None:
    (path := tmp_path / "client.properties").write_text("default.api.timeout.ms = 20 \r\n", encoding)
    address = f"127.0.0.1:{silent_server.getsockname()[1]}"
    said = run_tool("topics", "--list", "--json", "--bootstrap-server", address, "--command-config", str(path))
    [failure] = json_lines(said)
    assert said.code == 1 and failure["error"] == "REQUEST_TIMED_OUT" and f"{address} did not respond" in failure["message"]


@pytest.mark.integration
@pytest.mark.parametrize(
    ("text", "expected"), [(None, "cannot be read"), ("security.protocol=TLS", "SASL_SSL"), ("request.timeout.ms=1s", "Not a number")]
)
def test_a_wrong_command_config_is_named(silent_server: socket.socket, tmp_path: Path, text: str | None, expected: str) -> None:
    if text is not None:
        (tmp_path / "file").write_text(text, encoding="utf-8")
    said = run_tool("cluster", "cluster-id", "-b", f"127.0.0.1:{silent_server.getsockname()[1]}", "-c", str(tmp_path / "file"))
    assert said.code == 1 and expected in said.err


def test_values_are_shown_and_ordered_as_in_java() -> None:
    assert (
        java.show([None, True, 1024.0, 1e7, 10485760.0, 0.0005, float("inf")])
        == "[null, true, 1024.0, 1.0E7, 1.048576E7, 5.0E-4, Infinity]"
    )
    assert java.hash_order(["one", "two", "three", "four"]) == ["four", "one", "two", "three"]
    assert java.split("a,,b,,") == ["a", "", "b"]


def test_the_tool_is_selected_by_executable_name() -> None:
    names = ["bin/kafka-topics.sh", "kafka-e2e-latency", r"C:\x\Kafka-Topics.BAT", "kafka-acls.sh.exe", "kafkalab", "kafka-topics/x"]
    assert list(map(tool_of_program, names)) == ["topics", "e2e-latency", "topics", "acls", None, None]


class Screen(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.mark.integration
def test_progress_is_drawn_on_a_terminal_and_erased(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("NO_COLOR", "1")
    monkeypatch.setattr(terminal, "PROGRESS_AFTER_S", 0)
    monkeypatch.setattr(sys, "stderr", screen := Screen())
    with closing(ToolCall("tool")) as call:
        call.progress("Moving")
        call.terminal.start_progress()
        wait_for(lambda: "Moving" in screen.getvalue(), "the progress line")
        call.warn("failed")
    assert "  \rfailed\n" in screen.getvalue()


@pytest.mark.skipif(sys.platform == "win32", reason="Windows needs a real console")
def test_only_a_terminal_gets_colours(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.delenv("NO_COLOR", raising=False)
    monkeypatch.setattr(sys, "stdout", pipe := io.StringIO())
    monkeypatch.setattr(sys, "stderr", screen := Screen())
    call = ToolCall("tool")
    call.print("a", style="bad")
    call.warn("b")
    assert (pipe.getvalue(), screen.getvalue()) == ("a\n", "\x1b[31mb\x1b[0m\n")


@pytest.mark.integration
def test_a_closed_pipe_is_no_failure() -> None:
    reader, writer = os.pipe()
    os.close(reader)
    with open(writer, "wb") as pipe:
        done = subprocess.run([*own_command(), "features", "version-mapping"], stdout=pipe, stderr=subprocess.PIPE)
    assert (done.returncode, done.stderr) == (0, b"")


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="Ctrl+C requires a console on Windows")
def test_a_tool_starts_without_heavy_modules_and_ends_quietly_on_ctrl_c(silent_server: socket.socket) -> None:
    # Children of a background test run inherit an ignored SIGINT.
    program = (
        "import atexit, signal, sys; signal.signal(signal.SIGINT, signal.default_int_handler);"
        "atexit.register(lambda: print(*(name for name, module in sys.modules.items() if module)));"
        "from kafkalab.__main__ import main; main()"
    )
    command = [sys.executable, "-c", program, "topics", "--list", "--bootstrap-server", f"127.0.0.1:{silent_server.getsockname()[1]}"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process, silent_server.accept()[0] as peer:
        assert peer.recv(4)
        process.send_signal(signal.SIGINT)
        modules, err = process.communicate(timeout=90)
    assert process.returncode == 130 and "Traceback" not in err
    heavy = {"typer", "PySide6", "asyncio", "confluent_kafka", "cryptography", "hypothesis", "kafkalab.engine.server"}
    assert "kio" in modules.split() and not heavy & set(modules.split())
