"""Tests for relating a null error to a record's null key, value or header."""

import pytest

from kafkalab.analysis.applications.evidence.contents import contents_of
from kafkalab.analysis.applications.evidence.matching import find_match
from kafkalab.analysis.applications.links import Link
from kafkalab.engine.record.batch import Record
from kafkalab.engine.telemetry.evidence import PrintedException, RecordPosition

USUAL = Record(0, 0, b"k", b"v", (("tenant", b"a"),))
ODD = {
    "readKey": USUAL._replace(key=None),
    "deserialize": USUAL._replace(value=None),
    "copyHeaders": USUAL._replace(headers=(("tenant", None),)),
}


def link(function, *records, kind="NullPointerException"):
    exception = PrintedException(kind, "", "java", text=f"{kind}\n\tat shop.Codec.{function}(Codec.java:3)")
    fetched = [contents_of(RecordPosition("orders", 0, offset), record) for offset, record in enumerate(records)]
    return Link(match=find_match(exception, fetched, ()))


@pytest.mark.parametrize("function", ODD)
def test_the_only_record_with_a_null_part_is_a_possible_cause(function, snapshot):
    found = link(function, USUAL, ODD[function], USUAL)
    assert found.match.records == (("orders", 0, 1),)
    assert found.record is None
    assert found.explanation == snapshot


@pytest.mark.parametrize("function", ODD)
def test_a_null_part_needs_a_null_error_in_code_that_mentions_it(function):
    assert link("connect", USUAL, ODD[function]).match is None
    assert link(function, USUAL, ODD[function], kind="TimeoutException").match is None


@pytest.mark.parametrize("function", ODD)
def test_a_null_part_that_may_be_usual_is_not_named(function):
    assert link(function, ODD[function]).match is None
    assert link(function, USUAL, ODD[function], ODD[function]).match is None
