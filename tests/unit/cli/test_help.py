"""Tests that a command's help names its options in full."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from typer.main import get_command
from typer.testing import CliRunner

from kafkalab.cli import commands

COLUMNS = 79
"""The width of redirected output on Windows. Elsewhere it is 80."""


def cases(command: Any, *words: str) -> Iterator[object]:
    visible = [parameter for parameter in command.params if not parameter.hidden]
    names = [name for parameter in visible for name in (*parameter.opts, *parameter.secondary_opts) if name.startswith("--")]
    if names:
        yield pytest.param(words, names, id=" ".join(("kafkalab", *words)))
    for word, subcommand in getattr(command, "commands", {}).items():
        yield from cases(subcommand, *words, word)


@pytest.mark.parametrize(("words", "names"), list(cases(get_command(commands))))
def test_no_option_is_cut_off(words: tuple[str, ...], names: list[str]) -> None:
    printed = CliRunner().invoke(commands, [*words, "--help"], env={"COLUMNS": str(COLUMNS)}).output
    assert [name for name in names if name not in printed] == []
