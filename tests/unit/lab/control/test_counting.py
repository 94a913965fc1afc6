"""Tests for counting records, and for reading some fields or the last records, through Lab, HTTP and ctl."""

import json
from decimal import Decimal

import pytest
from confluent_kafka import Producer
from typer.testing import CliRunner

from kafkalab import FilterWarning, HostError, Lab
from kafkalab.cli.main import commands
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clients.sample_records import produce
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration

VALUES = [
    '{"status": "PAID", "total": 10.50}',
    '{"status": "NEW", "total": 9007199254740993}',
    '{"status": null, "total": NaN}',
    '{"status": "PAID", "total": 3}',
    '{"total": 4}',
]


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", 2)
        produce(
            lab, "orders", ({"key": f"o-{n}", "value": value, "partition": n % 2, "timestamp": 1000 + n} for n, value in enumerate(VALUES))
        )
        yield lab


@pytest.fixture
def ctl(lab):
    env = {"KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token}
    return lambda *words: CliRunner().invoke(commands, ["ctl", *words], env=env)


def test_records_are_counted_by_a_field(lab):
    counts = lab.count_records("orders", "value.status")
    assert (counts.records, counts.as_dict(), counts.null, counts.missing, counts.is_exact) == (5, {"PAID": 2, "NEW": 1}, 1, 1, True)
    assert lab.count_records("orders").as_dict() == {0: 3, 1: 2}
    some = lab.count_records("orders", "key", "value.total > 3", limit=1)
    assert (some.records, some.distinct, len(some.values)) == (3, 3, 1)


def test_the_last_matches_and_their_fields(lab):
    assert [record.key for record in lab.find_records("orders", last=2)] == [b"o-3", b"o-4"]
    assert [record.key for record in lab.find_records("orders", "value.total > 5", last=1)] == [b"o-1"]
    assert lab.find_fields("orders", ["key", "value.total"], limit=1) == [{"key": "o-0", "value.total": Decimal("10.50")}]
    assert lab.find_fields("orders", ["value.status"], last=3) == [{"value.status": None}, {"value.status": "PAID"}, {}]


@pytest.mark.parametrize(
    "call",
    [
        lambda lab: lab.find_records("orders", limit=1, last=1),
        lambda lab: lab.find_records("orders", last=0),
        lambda lab: lab.find_fields("orders", "key"),
        lambda lab: lab.find_fields("orders", []),
        lambda lab: lab.find_fields("orders", ["status"]),
        lambda lab: lab.count_records("orders", "status"),
        lambda lab: lab.count_records("orders", "value.statsu", strict=True),
        lambda lab: lab.count_records("nowhere", timeout=0),
    ],
)
def test_a_wrong_call_is_an_error(lab, call):
    with pytest.raises(HostError):
        call(lab)


def test_a_misspelled_or_undecodable_field_causes_a_warning(lab):
    with pytest.warns(FilterWarning, match=r"value\.status"):
        assert lab.count_records("orders", "value.statsu").missing == 5
    with pytest.warns(FilterWarning, match=r"value\.total"):
        lab.find_fields("orders", ["value.totl"])
    lab.create_topic("framed", 1)
    lab.produce("framed", b"\0\0\0\0\x07\xff\xfe\xfd\xfc")
    assert lab.count_records("framed", "value.id").undecodable == 1
    with pytest.warns(FilterWarning, match="cannot be decoded"):
        assert lab.find_fields("framed", ["offset", "value.id"]) == [{"offset": 0}]


def test_only_committed_records_count_even_after_an_open_transaction(lab):
    lab.create_topic("paid", 1)
    producers = [Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": name, "log_level": 0}) for name in "ab"]
    for producer in producers:
        producer.init_transactions(WAIT_S)
    stalled, busy = producers
    stalled.begin_transaction()
    stalled.produce("paid", b"", b"open")
    stalled.flush(WAIT_S)
    for number in range(6):
        busy.begin_transaction()
        busy.produce("paid", b"", b"%d" % number)
        # A backward scan then reaches the earlier transactions in a later step.
        for _ in range(2000):
            busy.produce("paid", b"")
        busy.flush(WAIT_S)
        (busy.abort_transaction if number % 2 else busy.commit_transaction)(WAIT_S)
    assert lab.count_records("paid", "key").as_dict() == {"0": 1, "2": 1, "4": 1}
    assert [record.key for record in lab.find_records("paid", "key != null", last=9)] == [b"0", b"2", b"4"]
    stalled.abort_transaction(WAIT_S)


def test_ctl_prints_tables(ctl, snapshot):
    assert ctl("count-records", "orders", "value.status").stdout == snapshot
    assert ctl("find-fields", "orders", "key, value.status,not_null(value.total, key)", "last=4").stdout == snapshot
    assert "value.status" in ctl("count-records", "orders", "value.statsu").stderr


def test_json_keeps_the_digits(ctl):
    counts = json.loads(ctl("count-records", "orders", "value.total", "--json").stdout, parse_float=str, parse_constant=pytest.fail)
    assert {entry["value"] for entry in counts["values"]} == {"10.50", 9007199254740993, "NaN", 3, 4}
    found = json.loads(ctl("find-fields", "orders", "value.total", "key = o-0", "--json").stdout, parse_float=str)
    assert found == {"fields": ["value.total"], "records": [{"value.total": "10.50"}], "warnings": []}
    assert [record["key"] for record in json.loads(ctl("find-records", "orders", "--last", "1", "--json").stdout)] == ["o-4"]
