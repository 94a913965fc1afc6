"""Tests for the warning that was still repeating at a program's end."""

import pytest

from kafkalab.analysis.output.repeats import repeating_warning
from kafkalab.analysis.telemetry.runs import OutputLine


def lines_of(template, times_s):
    return [OutputLine(at_s * 1000, template.format(at_s)) for at_s in times_s]


@pytest.mark.parametrize(
    ("template", "times_s"),
    [
        ("12:00:{} WARN Connection to node -1 could not be established", (97, 98, 99)),
        ('{{"level":"error","attempt":{}}}', (40, 60, 80)),
        ("%3|{}.1|FAIL|rdkafka#producer-1| Connection refused", (97, 98, 99)),
    ],
)
def test_a_warning_that_repeats_until_the_end_is_quoted(template, times_s):
    lines = lines_of(template, times_s)
    assert repeating_warning(lines, ended_ms=100_000) == (lines[-1].text, 3)


@pytest.mark.parametrize(
    ("template", "times_s"), [("WARN attempt {}", (1, 2, 3)), ("WARN attempt {}", (98, 99)), ("INFO no error in batch {}", (97, 98, 99))]
)
def test_other_lines_are_not_quoted(template, times_s):
    assert repeating_warning(lines_of(template, times_s), ended_ms=100_000) is None
