"""Tests that control characters are escaped on a terminal, and unchanged in a pipe."""

import sys
from contextlib import closing

import pytest

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.common.terminal_output import escape_output


@pytest.mark.parametrize(
    ("is_terminal", "name", "cell"), [(True, r"한\x1b[2J\u009b\r!", r"a\nb"), (False, "한\x1b[2J\x9b\r!", "a\nb")], ids=["terminal", "pipe"]
)
def test_names(is_terminal: bool, name: str, cell: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NO_COLOR", "1")
    for stream in (sys.stdout, sys.stderr):
        monkeypatch.setattr(stream, "isatty", lambda: is_terminal)
    for name_in_sys in ("stdout", "stderr"):
        monkeypatch.setattr(sys, name_in_sys, getattr(sys, name_in_sys))  # restored after the test
    escape_output(only_on_terminal=True)
    with closing(ToolCall("tool", argparse=False)) as call:
        call.print("\t한\x1b[2J\x9b\r!")
        call.warn("한\x1b[2J\x9b\r!")
        call.table(["G"], [["a\nb"]], widths=[1])
    assert capsys.readouterr() == (f"\t{name}\nG\n{cell}\n", f"{name}\n")
