"""Tests when the console ends a line that a service has left unfinished."""

import threading
from contextlib import closing

import pytest

from kafkalab.runner import console as console_module
from kafkalab.runner.console import Console
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration


class Expired(threading.Event):
    """Each wait times out, as it does when output arrives just after a silence."""

    def wait(self, timeout=None):
        super().wait(0.001)
        return False


def test_a_line_that_begins_as_a_silence_ends_stays_whole(monkeypatch):
    printed = []
    monkeypatch.setattr(console_module, "SILENCE_S", 3_600)
    with closing(Console(["web"], printed.append, has_colors=False)) as console:
        waiting = console._has_work
        console._has_work = Expired()
        waiting.set()
        for piece in (b"one\n", b"two\nfirst half, "):
            count = len(printed)
            console.buffers["web"].append(piece)
            wait_for(lambda count=count: len(printed) > count, "the output")
        console.buffers["web"].append(b"second half\n")
    assert "".join(printed).splitlines() == ["web | one", "web | two", "web | first half, second half"]


def test_a_prompt_appears_while_another_service_keeps_printing():
    printed = []
    with closing(Console(["web", "job"], printed.append, has_colors=False)) as console:
        console.buffers["web"].append(b"Continue?")

        def has_prompt():
            console.buffers["job"].append(b"working\n")
            return "web | Continue?\n" in printed

        wait_for(has_prompt, "the prompt")


@pytest.mark.parametrize(
    ("has_ended", "lines"), [(False, ["web | [notice]", "web | one two"]), (True, ["web | one", "web | [notice]", "web |  two"])]
)
def test_only_a_notice_about_its_end_cuts_a_services_line(monkeypatch, has_ended, lines):
    printed = []
    monkeypatch.setattr(console_module, "SILENCE_S", 3_600)
    with closing(Console(["web"], printed.append, has_colors=False)) as console:
        console.buffers["web"].append(b"one")
        console.say("web", "notice", has_ended=has_ended)
        console.buffers["web"].append(b" two\n")
    assert "".join(printed).splitlines() == lines
