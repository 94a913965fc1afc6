"""Tests that a guess works, or fails with the command that was meant."""

import re
import shlex
import sys
from contextlib import closing
from unittest.mock import Mock

import pytest
from typer.testing import CliRunner

from kafkalab import __main__
from kafkalab.cli.main import commands
from kafkalab.cluster.queries.serialization import encode
from kafkalab.lab.control.arguments import InvalidRequest, from_text_command, operation_named, options_as_pairs
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE, Registration, RunningLab
from kafkalab.lab.control.guesses import GUESSES, advice_for
from tests.support.released_commands.parsing import parse_command

LAB = {"name": "shop", "pid": 4711, "started_ms": 0, "cluster_id": "id", "url": "", "token": "", "version": "1"}


@pytest.fixture(autouse=True)
def no_other_cluster(tmp_path, monkeypatch):
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "labs"))
    monkeypatch.delenv("KAFKA_BOOTSTRAP_SERVERS", raising=False)


def run(line):
    return CliRunner().invoke(commands, line)


def suggested(text):
    return re.findall(r"^  (.*)", text, re.MULTILINE)


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("start --brokers 1", "kafkalab serve --brokers 1"),
        ("status", "kafkalab ps"),
        ("ls", "kafkalab ps"),
        ("version", "kafkalab --version"),
        ("-v", "kafkalab --version"),
        ("learn", "kafkalab lesson"),
        ("kill 2", "kafkalab ctl kill 2"),
        ("stop 2", "kafkalab ctl stop 2"),
        ("add-partitions orders 6", "kafkalab ctl add-partitions orders 6"),
        ("consume orders", "kafkalab console-consumer --topic orders --from-beginning"),
        ("consume --from-beginning --topic orders", "kafkalab console-consumer --topic orders --from-beginning"),
        ("consume", "kafkalab console-consumer --topic TOPIC --from-beginning"),
        ("send orders hello key=a", "kafkalab ctl produce orders hello key=a"),
        ("--port 25000 serve", "kafkalab serve --port 25000"),
        ("--brokers 1 compose up --build", "kafkalab compose up --brokers 1 --build"),
        ("exec --sasl -- python a.py", "kafkalab exec --secure -- python a.py"),
        ("serve --detach --port 0", "kafkalab serve --port 0 > kafkalab.log 2>&1 &"),
        ("ctl topics", "kafkalab topics --list"),
        ("ctl lag billing", "kafkalab consumer-groups --describe --group billing"),
        ("ctl status", "kafkalab ctl describe"),
        ("ctl logs billing", "kafkalab ctl output billing"),
        ("help start", "kafkalab serve"),
    ],
)
def test_a_guess_fails_with_the_command(line, command):
    result = run(line)
    assert result.exit_code == 2
    assert suggested(result.stderr)[0] == command


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("topics list", "kafkalab topics --list"),
        ("topics --bootstrap-server a:1 list", "kafkalab topics --list --bootstrap-server a:1"),
        ("topics delete old --bootstrap-server a:1", "kafkalab topics --bootstrap-server a:1 --delete --topic old"),
        ("console-consumer orders", "kafkalab console-consumer --topic orders --from-beginning"),
    ],
)
def test_a_tool_keeps_its_exit_status(line, command):
    result = run(line)
    assert result.exit_code == 1
    assert suggested(result.stderr) == [command]


@pytest.mark.parametrize(("line", "value"), [("serve --brokers three", "'three'"), ("audit --time-limit 1,5 -- true", "'1,5'")])
def test_a_bad_number_is_quoted(line, value):
    result = run(line)
    assert result.exit_code == 2
    assert value in result.output


def test_a_plain_ctl_call_gets_the_same_advice(monkeypatch, capsys):
    monkeypatch.setattr(sys, "argv", ["kafkalab", "ctl", "status"])
    monkeypatch.setattr(__main__, "block_hypothesis", lambda: None)
    with pytest.raises(SystemExit, match="2"):
        __main__.main()
    assert suggested(capsys.readouterr().err) == ["kafkalab ctl describe"]


@pytest.mark.parametrize("line", ["stop", "ctl stop"])
@pytest.mark.parametrize(("source", "names_process"), [("serve", True), ("python", False)])
def test_stop_names_only_a_process_that_is_just_a_cluster(line, source, names_process):
    with closing(Registration(RunningLab(source=source, bootstrap_servers="a:1", **LAB))):
        assert ("4711" in run(line).stderr) is names_process


@pytest.mark.parametrize(
    ("line", "similar"), [("serv", ["serve"]), ("serve --brokrs 1", ["--brokers"]), ("stuff", []), ("serve --fats-mode", []), ("ps -x", [])]
)
def test_only_a_typo_gets_a_similar_word(line, similar):
    result = run(line)
    assert result.exit_code == 2
    assert re.findall(r"Did you mean (\S+)\?", result.stderr) == similar


def test_every_suggested_command_is_valid():
    lines = [line for guess in GUESSES for line in guess.commands if line.startswith("kafkalab ") and line != "kafkalab --version"]
    for line in lines:
        command = re.sub(r"<[A-Z:]+>", "1", line.replace("<...>", "")).partition(" >")[0]
        parse_command(command)
        if verb := re.match(r"kafkalab ctl ([a-z][\w-]+)", command):
            operation_named(verb[1])


def test_advice_repeats_no_password():
    assert "hunter2" not in advice_for(["consume", "orders", "--command-property", "ssl.key.password=hunter2"])


@pytest.mark.parametrize("line", ["--port 9093", "--name serve --port 9093"])
def test_options_without_a_command_open_the_app(line, monkeypatch):
    open_app = Mock(return_value=0)
    monkeypatch.setattr("kafkalab.cli.main.open_app", open_app)
    monkeypatch.setattr("kafkalab.cli.main.set_up_log", Mock())
    monkeypatch.setattr("kafkalab.cli.log_file.redirect_lost_stderr", Mock())
    monkeypatch.setattr("kafkalab.common.processes.login_shell.note_app_start", Mock())
    assert run(line).exit_code == 0
    assert open_app.call_args.args[1].port == 9093


def arguments_of(words):
    return from_text_command(encode({"words": words}))[1]


@pytest.mark.parametrize(
    ("options", "pairs"),
    [
        ("create-topic a --partitions 3", "create-topic a partitions=3"),
        ("create-topic --topic a --replication-factor=1 --config retention.ms=5", "create-topic a replication-factor=1 retention.ms=5"),
        ("reset-offsets --dry-run billing --shift -5", "reset-offsets billing dry-run shift=-5"),
        ("switch-rule 1 --on false", "switch-rule 1 on=false"),
        ("produce --topic a hello --key k=1", "produce a hello key=k=1"),
        ("produce a value=--key", "produce a value=--key"),
        ("find-records a --strict --limit 2", "find-records a strict=true limit=2"),
    ],
)
def test_ctl_takes_arguments_as_options(options, pairs):
    assert arguments_of(options_as_pairs(shlex.split(options))) == arguments_of(pairs.split())


@pytest.mark.parametrize("line", ["create-topic a --partitions", "create-topic a --partition 3", "--partitions 3 create-topic a"])
def test_ctl_rejects_a_wrong_option(line):
    with pytest.raises(InvalidRequest, match="--partitions"):
        options_as_pairs(line.split())


def test_over_http_an_option_is_still_a_value():
    assert arguments_of(["trace", "--limit"])["value"] == "--limit"
