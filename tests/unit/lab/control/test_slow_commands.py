"""Tests what ``kafkalab ctl`` says while a command takes long."""

import io
import threading
from contextlib import contextmanager

import pytest

from kafkalab.lab.control import ctl


class Terminal(io.StringIO):
    def isatty(self):
        return True


class Response(io.BytesIO):
    def getheader(self, name):
        return None


class SlowClient:
    """Responds only after ctl's timer has fired, if one was started."""

    @contextmanager
    def open(self, *arguments, **options):
        for thread in threading.enumerate():
            if isinstance(thread, threading.Timer) and thread.function is ctl._tell:
                thread.join()
        yield Response(b"OK\n")


@pytest.fixture(autouse=True)
def no_quiet_wait(monkeypatch):
    monkeypatch.setattr(ctl, "QUIET_WAIT_S", 0)


def stderr_of(verb, stream, monkeypatch):
    monkeypatch.setattr("sys.stderr", stream)
    ctl.run_words(SlowClient(), [verb], as_json=False)
    return stream.getvalue()


@pytest.mark.integration
def test_a_terminal_is_told_which_command_is_slow(monkeypatch):
    assert "produce" in stderr_of("produce", Terminal(), monkeypatch)


def test_a_script_is_not_told(monkeypatch):
    assert stderr_of("produce", io.StringIO(), monkeypatch) == ""


def test_a_command_that_is_meant_to_wait_says_nothing(monkeypatch):
    assert stderr_of("wait-for-records", Terminal(), monkeypatch) == ""
