"""Tests for templates, pacing and partition selection."""

import re
from itertools import islice

import pytest
from aiokafka.partitioner import murmur2
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from kafkalab.client.partitioner import partition_of
from kafkalab.records.formats import FormatError
from kafkalab.records.writing.drafts import Draft, Typed
from kafkalab.records.writing.sending import SendingPace
from kafkalab.records.writing.templates import GENERATORS, Template, Turn


@settings(deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])
@given(st.binary(max_size=40), st.integers(1, 2**31 - 1))
def test_keys_are_hashed_as_another_port_of_javas_partitioner_does(key, count):
    assert partition_of(key, count) == (murmur2(key) & 0x7FFFFFFF) % count


def test_a_template_fills_key_value_and_headers():
    draft = Draft(Typed('{{cycle a, "b c"}}'), Typed('{"{{key}}":{"n":{{ seq 10 5 }}}}'), (("n", Typed("{{seq}}")),), is_template=True)
    assert [record[:3] for record in islice(draft.records(), 2)] == [
        (b"a", b'{"a":{"n":10}}', (("n", b"1"),)),
        (b"b c", b'{"b c":{"n":15}}', (("n", b"2"),)),
    ]


def test_a_single_record_is_no_template():
    assert next(Draft(None, Typed("{{seq}}")).records()).value == b"{{seq}}"


def test_the_example_of_each_generator():
    text = Template(" ".join(generator.example for generator in GENERATORS.values())).render(Turn(1, "k"))
    assert re.fullmatch(r"2 \d{1,3} \d{1,3}\.\d\d (red|green|blue) green [a-z]{100} [-\da-f]{36} [-\d]+T[:.\d]+Z \d{13} k", text)


@pytest.mark.parametrize("text", ["{{nope}}", "{{int 5 1}}", "{{int}}", "{{cycle}}", "{{seq}", "{{text 9999999999}}", '{{choice "a}}'])
def test_a_wrong_generator_is_named_with_its_field(text):
    with pytest.raises(FormatError, match=r"Header h: .*generator"):
        next(Draft(None, None, (("h", Typed(text)),), is_template=True).records())


@pytest.mark.parametrize("per_second", [0.5, 7, 10_000])
def test_the_pace_holds_and_an_outage_brings_no_burst(per_second):
    pace, sent = SendingPace(per_second, 0.0), 0
    for tick in range(1001):
        due = pace.due(tick * 0.03)
        pace.spend(due)
        sent += due
    assert sent == pytest.approx(30 * per_second, abs=1)
    assert pace.due(1000.0) <= 1 + per_second / 2
