"""Tests that a valid filter returns its result, and that a suspected typo is a warning in Python, over HTTP and in ``ctl``."""

import json
import warnings
from itertools import count

import pytest
from typer.testing import CliRunner

from kafkalab import FilterWarning, HostError, Lab
from kafkalab.cli.main import commands
from kafkalab.client.errors import ConnectionFailed
from kafkalab.cluster.errors import InvalidArgument
from kafkalab.lab.control.app import NOTICE_BYTES_MAX
from kafkalab.records import finding
from kafkalab.records.reading import filter_check
from tests.support.http_calls import call

pytestmark = pytest.mark.integration

NUMBERS = count()
UNKNOWN_SCHEMA = b"\0\0\0\0\x2a\xff\xfe"
PARCEL = {"weight": 3, "sender": {"city": "Busan"}}


@pytest.fixture
def topic_with(lab):
    """Return a function that creates a topic with some values."""

    def topic_with(*values):
        name = f"warnings-{next(NUMBERS)}"
        lab.create_topic(name, 1)
        for value in values:
            lab.produce(name, value)
        return name

    return topic_with


def ctl(lab, *words):
    return CliRunner().invoke(commands, ["ctl", *words], env={"KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token})


def offsets(records):
    return [record.offset for record in records]


@pytest.mark.parametrize(
    ("values", "where", "expected"),
    [
        ([PARCEL], "value.sender.weight != null", []),
        ([PARCEL], "value.city = Busan", []),
        ([PARCEL], "value.wieght = null", [0]),
        ([PARCEL], "value.sender = Busan", []),
        ([PARCEL], "value.weight != None", [0]),
        ([PARCEL], "PARCEL IS LOST", []),
        ([PARCEL], "attempt = 2", []),
        ([PARCEL], "weight=4", []),
        ([PARCEL], "transaction = aborted or value.weight = 3", [0]),
        ([], "attempt = 2", []),
        (["attempt = 1"], "attempt = 2", []),
        (["keys = 1"], "keys = 2", []),
        ([b"\x06kim\xff"], "value.weight = 3", []),
        ([UNKNOWN_SCHEMA], "value.weight = 3", []),
        ([PARCEL, UNKNOWN_SCHEMA], "value.weight = 3", [0]),
        ([PARCEL, UNKNOWN_SCHEMA], "value.weight = null", [1]),
    ],
)
def test_a_doubtful_filter_returns_its_result_with_a_warning_unless_strict(lab, topic_with, values, where, expected):
    topic = topic_with(*values)
    with pytest.warns(FilterWarning):
        assert offsets(lab.find_records(topic, where)) == expected
    with pytest.raises(InvalidArgument):
        lab.find_records(topic, where, strict=True)


@pytest.mark.parametrize("value", ["next attempt = 2", {"attempt": 1, "note": "next attempt = 2"}])
def test_text_that_is_found_causes_no_warning(lab, topic_with, value):
    topic = topic_with(value)
    with warnings.catch_warnings(action="error", category=FilterWarning):
        assert offsets(lab.find_records(topic, "attempt = 2")) == [0]
        assert offsets(lab.wait_for_records(topic, "attempt = 2")) == [0]


@pytest.mark.parametrize("where", ["weight > 1", "weight > 5", "weight=3", "vaule.weight > 1", "ofset >= 0", "length(values.sender) != 1"])
def test_a_comparison_without_its_root_is_an_error_if_the_records_confirm_it(lab, topic_with, where):
    with pytest.raises(InvalidArgument):
        lab.find_records(topic_with(PARCEL), where)


def test_a_check_that_cannot_read_its_sample_fails_only_a_strict_search(lab, topic_with, monkeypatch):
    def fail(*arguments):
        raise ConnectionFailed("The leader has gone.")

    topic = topic_with(PARCEL)
    monkeypatch.setattr(filter_check, "latest_records", fail)
    assert offsets(lab.find_records(topic, "value.weight = 3")) == [0]
    with pytest.raises(HostError):
        lab.find_records(topic, "value.weight = 3", strict=True)


def test_a_wait_returns_its_result_with_a_warning_unless_strict(lab, topic_with):
    topic = topic_with(PARCEL)
    with pytest.warns(FilterWarning, match=r"value\.weight"):
        assert offsets(lab.wait_for_records(topic, "value.wieght != 0")) == [0]
    with pytest.raises(InvalidArgument):
        lab.wait_for_records(topic, "value.wieght != 0", strict=True)


def test_a_wait_for_text_outlasts_a_record_with_a_field_of_that_name(lab, topic_with, monkeypatch):
    topic = topic_with(PARCEL)
    pending = [{"note": "weight = 3"}]
    new_matches = finding.MatchReader.new_matches

    def write_after_the_first_search(reader):
        yield from new_matches(reader)
        if pending:
            lab.produce(topic, pending.pop())

    monkeypatch.setattr(finding.MatchReader, "new_matches", write_after_the_first_search)
    assert offsets(lab.wait_for_records(topic, "weight = 3")) == [1]


def test_a_strict_wait_rejects_an_unknown_field_without_waiting(lab):
    with pytest.raises(InvalidArgument):
        lab.wait_for_records("not-created", "weight > 1", timeout=0, strict=True)


@pytest.mark.parametrize("strict", [False, True])
def test_a_timeout_mentions_the_typo(lab, topic_with, strict):
    with pytest.raises(HostError, match=r"value\.sender\.city"):
        lab.wait_for_records(topic_with(PARCEL), "value.city = Busan", timeout=0, strict=strict)


@pytest.mark.parametrize("isolation", ["thread", "process"])
def test_a_warning_names_the_caller(isolation):
    with Lab(brokers=1, controllers=1, combined=True, isolation=isolation) as own:
        own.create_topic("parcels", 1)
        own.produce("parcels", PARCEL)
        with pytest.warns(FilterWarning) as caught:
            own.find_records("parcels", "value.wieght = null")
            own.wait_for_records("parcels", "value.wieght = null")
    assert [warning.filename for warning in caught if warning.category is FilterWarning] == [__file__, __file__]


@pytest.mark.parametrize("route", ["/v1/find_records", "/v1/wait_for_records"])
def test_http_returns_a_list_unless_it_is_asked_for_warnings(lab, topic_with, route):
    arguments = {"topic": topic_with(PARCEL), "where": "value.wieght = null"}
    records = call(lab, route, arguments).body
    assert [record["value_decoded"] for record in records] == [PARCEL]
    body = call(lab, route, {**arguments, "with_warnings": True}).body
    assert body["records"] == records
    (warning,) = body["warnings"]
    assert "value.weight" in warning
    assert call(lab, route, {**arguments, "strict": True}).status == 400


def test_http_returns_no_warnings_for_a_correct_filter(lab, topic_with):
    body = call(lab, f"/v1/find_records/{topic_with(PARCEL)}?where=value.weight>5&with_warnings=true").body
    assert body == {"records": [], "warnings": []}


@pytest.mark.parametrize("where", ["무게 > 5", "load = 100%25"])
def test_ctl_prints_a_warning_on_stderr(lab, topic_with, where):
    result = ctl(lab, "find-records", topic_with(PARCEL), where, "--json")
    assert result.exit_code == 0
    assert json.loads(result.stdout) == []
    assert where in result.stderr


def test_a_long_warning_is_shortened_to_fit_a_header(lab, topic_with):
    result = ctl(lab, "find-records", topic_with(PARCEL), "무" * 1900 + " > 5")
    assert result.exit_code == 0
    assert NOTICE_BYTES_MAX / 2 < len(result.stderr.encode()) < 2 * NOTICE_BYTES_MAX


def test_ctl_prints_requested_warnings_after_the_records(lab, topic_with, snapshot):
    assert ctl(lab, "find-records", topic_with(PARCEL), "value.wieght = 3", "with-warnings=true").stdout == snapshot


@pytest.mark.parametrize("word", ["strict", "with-warnings"])
def test_ctl_searches_for_the_name_of_a_switch(lab, topic_with, word):
    result = ctl(lab, "find-records", topic_with("other", word), word, "--json")
    assert [record["value"] for record in json.loads(result.stdout)] == [word]


def test_the_warning_counts_the_records_that_cannot_be_decoded(lab, topic_with):
    topic = topic_with(UNKNOWN_SCHEMA, json.dumps(PARCEL).encode(), b"\x1f\x8b\x08 corrupt \xff", UNKNOWN_SCHEMA)
    with pytest.warns(FilterWarning, match=r"offset 0, .*cannot be decoded: 3\."):
        assert offsets(lab.find_records(topic, "value.weight > 1")) == [1]
