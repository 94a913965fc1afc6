"""Tests that text from outside cannot send control characters to a terminal."""

import io
import json
import logging
import sys
import threading
from importlib import import_module
from unittest.mock import MagicMock

import pytest
import typer
from typer.testing import CliRunner

from kafkalab.cli.escaping import EscapingGroup
from kafkalab.cli.main import commands
from kafkalab.cli.tools import launch
from kafkalab.common.terminal_output import escape_output, unescaped, write_utf8
from kafkalab.lab.control.client import ControlError

CONTROLS = "\x00\x07\x08\x1b\r\x7f\x85\x9b\u202e\u2066"
TEXT = f"한\\{CONTROLS}!"
ESCAPED = r"한\\x00\x07\x08\x1b\r\u007f\u0085\u009b\u202e\u2066!"


class Stream(io.TextIOWrapper):
    def __init__(self, *, is_terminal, encoding="utf-8"):
        super().__init__(io.BytesIO(), encoding=encoding, newline="", write_through=True)
        self._is_terminal = is_terminal

    def isatty(self):
        return self._is_terminal

    @property
    def text(self):
        return self.buffer.getvalue().decode()


@pytest.fixture
def redirect(monkeypatch):
    monkeypatch.setattr(sys, "excepthook", sys.__excepthook__)
    monkeypatch.setattr(threading, "excepthook", threading.__excepthook__)

    def redirect(**options):
        stream = Stream(**options)
        monkeypatch.setattr(sys, "stdout", stream)
        monkeypatch.setattr(sys, "stderr", stream)
        return stream

    return redirect


@pytest.fixture
def client(monkeypatch):
    """The control client that ``ctl`` uses."""
    client = MagicMock()
    monkeypatch.setattr(import_module("kafkalab.lab.control.ctl"), "select_cluster", lambda command, name, deadline: client)
    return client


def respond(client, text):
    response = client.open.return_value.__enter__.return_value
    response.read.return_value = text.encode()
    response.getheader.return_value = None


WRITERS = {
    "echo": typer.echo,
    "echo to stderr": lambda text: typer.echo(text, err=True),
    "writelines": lambda text: sys.stdout.writelines([text, "\n"]),
    "logging": lambda text: logging.StreamHandler().emit(logging.makeLogRecord({"msg": text})),
    "UTF-8": lambda text: write_utf8(text + "\n"),
}


@pytest.mark.parametrize("is_terminal", [True, False])
@pytest.mark.parametrize("writer", WRITERS)
def test_every_way_of_writing_is_escaped_once(redirect, writer, is_terminal):
    stream = redirect(is_terminal=is_terminal)
    escape_output()
    escape_output()
    WRITERS[writer](f"{TEXT}\ttab\nline")
    assert stream.text == f"{ESCAPED}\ttab\nline\n"


def test_a_traceback_is_escaped(redirect):
    stream = redirect(is_terminal=True)
    escape_output()
    sys.excepthook(ValueError, ValueError(TEXT), None)
    assert stream.text == f"ValueError: {ESCAPED}\n"


@pytest.mark.integration
@pytest.mark.parametrize(("kind", "expected"), [(ValueError, f"Exception in thread worker:\nValueError: {ESCAPED}\n"), (SystemExit, "")])
def test_a_traceback_of_a_thread_is_escaped(redirect, client, kind, expected):
    stream = redirect(is_terminal=True)
    respond(client, "")
    commands(["ctl", "applications"], standalone_mode=False)
    stream.seek(0)
    stream.truncate()
    threading.excepthook(threading.ExceptHookArgs((kind, kind(TEXT), None, threading.Thread(name="worker"))))
    assert stream.text == expected


def test_record_bytes_are_unchanged(redirect):
    stream = redirect(is_terminal=True)
    escape_output()
    unescaped(sys.stdout).buffer.write(TEXT.encode())
    assert stream.text == TEXT


@pytest.mark.parametrize(("is_terminal", "expected"), [(True, ESCAPED), (False, TEXT)])
def test_an_export_is_escaped_only_on_a_terminal(redirect, is_terminal, expected):
    stream = redirect(is_terminal=is_terminal)
    escape_output()
    write_utf8(TEXT, only_on_terminal=True)
    assert stream.text == expected


@pytest.mark.parametrize(("is_terminal", "expected"), [(True, r"a\u009bb"), (False, "a\x9bb")])
def test_a_kafka_tool_is_escaped_only_on_a_terminal(redirect, tmp_path, is_terminal, expected):
    stream = redirect(is_terminal=is_terminal)
    escape_output()
    launch.run("dump-log", ["--files", str(tmp_path / "a\x9bb.log")])
    assert expected in stream.text


def test_missing_streams_are_left_alone(monkeypatch):
    monkeypatch.setattr(sys, "stdout", None)
    monkeypatch.setattr(sys, "stderr", None)
    escape_output()
    assert sys.stdout is None


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_json_keeps_its_values(redirect, client, encoding):
    stream = redirect(is_terminal=False, encoding=encoding)
    respond(client, json.dumps({TEXT: TEXT}, ensure_ascii=False))
    commands(["ctl", "applications", "--json"], standalone_mode=False)
    assert not set(stream.text) & set(CONTROLS)
    assert json.loads(stream.text) == {TEXT: TEXT}


def test_an_error_from_the_cluster_is_escaped(client):
    client.open.side_effect = ControlError(TEXT)
    assert ESCAPED in CliRunner().invoke(commands, ["ctl", "applications"]).stderr


@pytest.mark.parametrize("words", [["--\x1b]0;x"], ["ps", "--\x1b]0;x"], ["ps", "\x1b]0;x"], ["copy", "--from", "\x1b]0;x", "--to", "x"]])
def test_a_usage_error_is_escaped(words):
    assert "\x1b]" not in CliRunner().invoke(commands, words).output


def test_a_rejected_parameter_is_escaped():
    program = typer.Typer(cls=EscapingGroup, rich_markup_mode=None)

    @program.callback(invoke_without_command=True)
    def reject():
        raise typer.BadParameter(TEXT)

    assert ESCAPED in CliRunner().invoke(program).stderr


def test_the_help_has_no_escape_sequences(redirect, monkeypatch):
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.delenv("NO_COLOR", raising=False)
    stream = redirect(is_terminal=True)
    commands(["ps", "--help"], standalone_mode=False)
    assert "--json" in stream.text
    assert r"\x1b" not in stream.text
