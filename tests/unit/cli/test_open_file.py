"""Tests for the time formats that ``kafkalab open --at`` accepts."""

from datetime import datetime

import pytest
import typer

from kafkalab.cli.open_file import read_moment

START_MS = datetime(2026, 3, 1, 23, 59, 50).astimezone().timestamp() * 1000
END_MS = START_MS + 20_000


@pytest.mark.parametrize(
    ("text", "after_ms"), [("+0", 0), ("+12.5", 12_500), ("+20.001", 20_000), ("23:59:51.250", 1_250), ("00:00:05", 15_000)]
)
def test_seconds_and_times_of_day_name_a_moment_also_across_midnight(text: str, after_ms: float) -> None:
    assert read_moment(text, START_MS, END_MS) == START_MS + after_ms


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("+21", "runs from 23:59:50 to 00:00:10"),
        ("12:00", "outside the recording"),
        ("12", "not a valid time"),
        ("+nan", "not a valid time"),
        ("", "not a valid time"),
    ],
)
def test_other_moments_are_rejected(text: str, words: str) -> None:
    with pytest.raises(typer.BadParameter, match=words):
        read_moment(text, START_MS, END_MS)
