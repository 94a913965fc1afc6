"""Fuzzes the readers of exceptions and log lines in a program's output."""

import random

import pytest

from kafkalab.analysis.output.log_formats import local_clock, parse_log_line
from kafkalab.analysis.output.skipped_records import read_drop
from kafkalab.analysis.output.trace import MESSAGE_LENGTH_MAX, TEXT_LENGTH_MAX, TYPE_LENGTH_MAX
from tests.support.fuzzing import RUNS, fuzz, mutated_text
from tests.support.printed_traces import SAMPLES, exceptions_in
from tests.unit.analysis.applications.evidence.test_drops import keyless, late
from tests.unit.analysis.output.test_log_formats import LINES


class NothingFound(Exception):
    pass


def read(text: str) -> None:
    exceptions = exceptions_in(text)
    if not exceptions:
        raise NothingFound("The text has no exception.")
    for exception in exceptions:
        assert 0 < len(exception.type) <= TYPE_LENGTH_MAX
        assert len(exception.message) <= MESSAGE_LENGTH_MAX
        assert len(exception.text) <= TEXT_LENGTH_MAX


@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_mutated_trace_is_read_within_the_limits(seed: int, multiplier: int) -> None:
    rng = random.Random(seed)
    texts = [sample.text for sample in SAMPLES.values()]
    fuzz(read, [mutated_text(rng, rng.choice(texts)) for _ in range(3_000 * multiplier)], NothingFound)


@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_mixed_lines_are_read_within_the_limits(seed: int, multiplier: int) -> None:
    rng = random.Random(seed)
    traces = [sample.text.split("\n") for sample in SAMPLES.values()]

    def mixture() -> str:
        parts = [lines[rng.randrange(len(lines)) :][: rng.randint(1, 8)] for lines in rng.choices(traces, k=rng.randint(1, 8))]
        return "\n".join(line for part in parts for line in part * rng.choice((1, 1, 1, 1, 30)))

    fuzz(read, [mixture() for _ in range(300 * multiplier)], NothingFound)


def split(text: str) -> None:
    line = parse_log_line(text)
    if line is None:
        raise NothingFound("The format is unknown.")
    assert len(local_clock(line.time)) in (0, len("12:00:05"))


@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_mutated_log_line_is_split_or_left_alone(seed: int, multiplier: int) -> None:
    rng = random.Random(seed)
    texts = [text for text, _, _ in LINES.values()]
    fuzz(split, [mutated_text(rng, rng.choice(texts)) for _ in range(3_000 * multiplier)], NothingFound)


def read_skipped(text: str) -> None:
    if read_drop(text) is None:
        raise NothingFound("The line is not about a dropped record.")


@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_mutated_skipping_line_is_read_or_ignored(seed: int, multiplier: int) -> None:
    rng = random.Random(seed)
    fuzz(read_skipped, [mutated_text(rng, rng.choice((late(1), keyless(1)))) for _ in range(1_000 * multiplier)], NothingFound)
