"""Tests for looking up a topic's counts by application name, in Python and in JSON."""

import json
import pickle

import pytest

from kafkalab.analysis.ledger.statement import TopicLedger
from kafkalab.analysis.ledger.totals import Writer
from kafkalab.analysis.telemetry.ledger import LedgerLevel, ProducerCounts
from kafkalab.cluster.queries.serialization import encode

WRITTEN = {"job.py": 1, "mail/job.py": 2, "shop/app.py": 4, "pay/app.py": 8}


@pytest.fixture
def ledger():
    rows = tuple(ProducerCounts("rdkafka", acknowledged=count, application=name) for name, count in WRITTEN.items())
    spans = [(0, Writer.of(row), row.acknowledged, 2 * row.acknowledged) for row in rows]
    return TopicLedger.of("orders", LedgerLevel(applications=rows), [], spans)


@pytest.mark.parametrize(
    ("name", "acknowledged"), [("job.py", 3), ("app.py", 12), ("job.py #1", 1), ("mail/job.py", 2), ("shop/app.py", 4), ("shop", 4)]
)
def test_a_lookup_adds_up_the_applications_that_a_name_selects(ledger, name, acknowledged):
    assert name in ledger.applications
    assert ledger.applications[name].acknowledged == acknowledged
    assert pickle.loads(pickle.dumps(ledger)).applications.get(name).acknowledged == acknowledged


def test_added_counts_keep_their_offsets(ledger):
    assert ledger.applications["app.py"].acknowledged.ranges == {0: (range(4, 16),)}


def test_an_unknown_name_is_not_found(ledger):
    assert "billing.py" not in ledger.applications
    with pytest.raises(KeyError):
        ledger.applications["billing.py"]


def test_iterating_counts_each_record_once(ledger):
    assert {name: counts.acknowledged for name, counts in ledger.applications.items()} == WRITTEN


@pytest.mark.parametrize(("key", "expected"), [("applications", WRITTEN | {"job.py": 3, "app.py": 12}), ("by_application", WRITTEN)])
def test_json_keys(ledger, key, expected):
    applications = json.loads(encode(ledger))[key]
    assert {name: counts["acknowledged"]["records"] for name, counts in applications.items()} == expected
