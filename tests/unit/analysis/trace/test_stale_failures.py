"""Tests for records that carry the headers of a failure which a retry has overcome."""

import pytest

from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.analysis.trace.activity import with_activity
from kafkalab.analysis.trace.results import Trace, TracedField, TracedRecord, TraceSubject

ORIGIN = Origin("commands", None, None)
LETTER = DeadLetter("", "", "timed out", ORIGIN, ORIGIN, "", False, frozenset())
RETRY = TracedRecord("commands.retry", 0, 0, 1_000, value="pay", dead_letter=LETTER._replace(is_retry=True))
RETURNED = TracedRecord("commands", 0, 1, 2_000, value="pay")
REPLY = TracedRecord("replies", 0, 0, 3_000, value="paid", dead_letter=LETTER, fields=(TracedField("error", (), "timed out"),))


def last_of(*records: TracedRecord) -> TracedRecord:
    return with_activity(Trace(TraceSubject("x"), records), {}).records[-1]


def test_the_output_of_a_successful_retry_is_not_a_dead_letter() -> None:
    assert last_of(RETRY, RETURNED, REPLY) == REPLY._replace(dead_letter=None, fields=())


@pytest.mark.parametrize(
    "records",
    [
        (RETRY, REPLY),
        (RETRY, RETURNED, REPLY._replace(value="pay")),
        (RETRY, RETURNED, REPLY._replace(topic="commands.dlq")),
        (RETRY, RETURNED, REPLY._replace(dead_letter=LETTER._replace(message="declined"))),
    ],
    ids=["never returned", "a copy", "in a dead-letter topic", "another error"],
)
def test_a_further_failure_stays_a_dead_letter(records: tuple[TracedRecord, ...]) -> None:
    assert last_of(*records).dead_letter is not None
