"""Tests that the log keeps its secrets when logging itself goes wrong."""

import logging
import sys

from kafkalab.common.passwords import MASK
from kafkalab.common.processes.log_format import LineFormatter

SECRET = "tr0ub4dor-and-3"


def stderr_handler():
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(LineFormatter("%(message)s"))
    return handler


def test_a_first_line_that_is_logged_while_python_exits_is_masked(monkeypatch, capsys):
    monkeypatch.setattr(sys, "argv", ["kafkalab", "--password", SECRET])
    handler = stderr_handler()
    with monkeypatch.context() as exiting:
        exiting.setattr(sys, "argv", None)
        handler.handle(logging.makeLogRecord({"msg": "refused %s", "args": (SECRET,)}))
    assert capsys.readouterr().err == f"refused {MASK}\n"


def test_a_line_that_cannot_be_formatted_shows_its_place_and_not_its_arguments(monkeypatch, capsys):
    monkeypatch.setenv("DB_PASSWORD", SECRET)
    stderr_handler().handle(logging.makeLogRecord({"name": "kafkalab.login", "lineno": 7, "msg": "refused %d", "args": (SECRET,)}))
    printed = capsys.readouterr().err
    assert SECRET not in printed
    assert "kafkalab.login:7" in printed
    assert "TypeError" in printed


def test_a_variable_that_is_set_after_the_first_line_is_masked(monkeypatch, capsys):
    handler = stderr_handler()
    handler.handle(logging.makeLogRecord({"msg": "started"}))
    monkeypatch.setenv("DB_PASSWORD", SECRET)
    handler.handle(logging.makeLogRecord({"msg": "refused %s", "args": (SECRET,)}))
    assert capsys.readouterr().err == f"started\nrefused {MASK}\n"
