"""Tests for the text that ``kafkalab ctl`` prints."""

from dataclasses import replace

from kafkalab.control.text import result_text
from tests.unit.analysis.findings.test_causes import finding


def test_a_finding_that_has_ended_is_marked_on_its_own_line(snapshot):
    active = finding()
    assert result_text([active, replace(active, is_over=True)]).splitlines() == snapshot
