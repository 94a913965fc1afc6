"""Mistakes on the command line of ``kafkalab audit``."""

from __future__ import annotations

import os
import sys

import pytest
from typer.testing import CliRunner

from kafkalab.cli import commands


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (["--fault", "kill-leader"], "The nearest is killed-leader"),
        (["--time-limit", "nan"], "more than 0"),
        (["--watch", "0"], "more than 0"),
        (["--data-dir", "data"], "leave out --data-dir"),
        (["--feed", "my orders"], "my orders"),
        (["--feed", "orders=missing.txt"], "cannot be read"),
        (["--feed", f"orders={os.devnull}"], "a value in each line"),
        (["--json", "-", "--junit", "-"], "the same place"),
        (["--junit", "."], "cannot be written"),
    ],
)
def test_mistakes_are_named_before_a_cluster_starts(options: list[str], message: str) -> None:
    done = CliRunner().invoke(commands, ["audit", *options, "--", sys.executable])
    assert done.exit_code == 2 and message in done.output
