"""Tests for the warning that was still repeating at a program's end."""

import pytest

from kafkalab.analysis.output.repeats import repeating_warning
from kafkalab.engine.telemetry.runs import OutputLine


@pytest.mark.parametrize(
    ("template", "times_s", "is_quoted"),
    [
        ("12:00:{} WARN Connection to node -1 could not be established", (97, 98, 99), True),
        ('{{"level":"error","attempt":{}}}', (40, 60, 80), True),
        ("%3|{}.1|FAIL|rdkafka#producer-1| Connection refused", (97, 98, 99), True),
        ("WARN attempt {}", (1, 2, 3), False),
        ("WARN attempt {}", (98, 99), False),
        ("INFO no error in batch {}", (97, 98, 99), False),
    ],
)
def test_which_lines_are_quoted(template, times_s, is_quoted):
    lines = [OutputLine(at_s * 1000, template.format(at_s)) for at_s in times_s]
    assert repeating_warning(lines, ended_ms=100_000) == ((lines[-1].text, 3) if is_quoted else None)
