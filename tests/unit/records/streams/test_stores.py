"""Tests for reading state stores from changelogs in a real cluster."""

import itertools
import struct
from datetime import UTC
from functools import partial

import pytest
from confluent_kafka import Producer

from kafkalab import HostError, Lab
from kafkalab.analysis.telemetry.drops import DroppedRecord, ExpiredWindow
from kafkalab.client.client import KafkaClient
from kafkalab.engine.telemetry.streams import StreamsFacts
from kafkalab.lab.control.text import result_text
from kafkalab.records.formats import automatic
from kafkalab.records.streams import changelog, wording
from kafkalab.records.streams.reader import StoreReader
from kafkalab.records.streams.results import StoreRequest, StreamsEvidence, Windows
from kafkalab.records.times import format_time
from tests.support.changelogs import LATE_CLEANING, WINDOW_CONFIG, WindowedCount, at, long, window_store_key
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration
_NUMBERS = itertools.count()


@pytest.fixture(scope="module")
def cluster():
    with Lab(brokers=1, controllers=1, port=0, fast=True, config=LATE_CLEANING) as lab:
        yield lab


@pytest.fixture
def app(cluster, monkeypatch):
    monkeypatch.setattr(wording, "format_time", partial(format_time, zone=UTC))
    made = WindowedCount(cluster, f"app{next(_NUMBERS)}")
    made.commit(69)
    return made


@pytest.fixture
def follow(app):
    """Provides a function that reads the counts again with the same reader."""
    with KafkaClient(app.lab.bootstrap_servers, "follower") as client:
        reader = StoreReader(client, partial(automatic, None))

        def read(**evidence):
            known = StreamsEvidence(app.name, StreamsFacts(), (app.counts, app.buffer), {})._replace(**evidence)
            return next(store for store in reader.read(StoreRequest(known, (app.counts,))) if store.name == "counts")

        yield read


def counts(app, **options):
    (store,) = app.lab.stores(app.name, store="counts", **options)
    return store


def values(store):
    return [(entry.key, entry.value) for entry in store.partitions[0].entries]


def late(app):
    return DroppedRecord(app.input, 0, 0, at(1), ExpiredWindow(at(0), at(60), False, at(60), at(70)), logged_ms=5.0)


def test_held_and_released_windows(app, snapshot):
    app.hold(b"door", 1)
    app.hold(b"door", 5, 2)
    app.hold(b"door", 70)
    app.release(b"door", 0)
    app.commit(70)
    store = counts(app)
    newer, older = store.partitions[0].entries
    assert store.windows == Windows(60_000, 10_000, "buffer", is_grace_estimated=True)
    assert store.partitions[0].stream_time_ms == at(70)
    assert newer.state == "held"
    assert older.state == "released"
    assert older.times_ms == (at(1), at(5))
    assert result_text(app.lab.stores(app.name)) == snapshot


def test_a_window_stays_held_behind_a_filter(app, snapshot):
    app.hold(b"door", 1)
    app.commit(201)
    assert counts(app).held == 1
    assert counts(app).partitions[0].waiting_for == snapshot


def test_closed_windows_wait_for_the_next_check(app, snapshot):
    app.count(b"door", 1)
    app.commit(201, emitted_until_s=1)
    assert counts(app).partitions[0].waiting_for == snapshot


def test_a_global_store_has_its_topics_name_and_no_stream_time(app):
    table = f"{app.name}-customers"
    app.lab.create_topic(table, partitions=1)
    app.lab.produce(table, "Ann", key="c1")
    with KafkaClient(app.lab.bootstrap_servers, "follower") as client:
        request = StoreRequest(StreamsEvidence(app.name, StreamsFacts(), (), {}), (table,))
        (store,) = StoreReader(client, partial(automatic, None)).read(request)
    assert store.name == table
    assert store.partitions[0].stream_time_ms is None


def test_a_search_without_a_match_says_so(app, snapshot):
    app.count(b"door", 1)
    assert result_text(counts(app, key="gate")) == snapshot


def test_the_old_default_of_a_day_is_named(app, snapshot):
    app.lab.alter_topic(app.counts, {"retention.ms": 2 * 86_400_000})
    app.hold(b"door", 1)
    app.hold(b"door", 61)
    assert counts(app).partitions[0].waiting_for == snapshot


def test_entries_that_were_deleted_from_the_changelog_are_counted(app, follow):
    app.count(b"door", 1)
    follow()
    app.lab.empty_topic(app.counts)
    assert values(follow()) == []
    assert follow().partitions[0].deleted == 1


def test_a_time_limit_says_nothing_about_the_window_size(app):
    app.hold(b"door", 5, until_closed=False)
    assert counts(app).windows == Windows()
    assert counts(app).partitions[0].entries[0].end_ms is None
    assert counts(app, window_size_ms=30_000).partitions[0].entries[0].end_ms == at(30)


def test_an_early_release_disproves_the_estimated_grace(app):
    app.hold(b"door", 1)
    app.hold(b"door", 61)
    app.release(b"door", 0)
    assert counts(app).windows.grace_ms is None


def test_stream_time_is_unknown_if_either_input_may_feed_the_store(app):
    app.count(b"door", 1)
    app.lab.create_topic(f"{app.name}.other")
    app.commit(500, f"{app.name}.other")
    assert counts(app).partitions[0].stream_time_ms is None


def test_a_log_line_gives_the_exact_grace(app, follow):
    app.lab.produce(app.input, b"opened", key=b"gate")
    app.count(b"door", 70)
    store = follow(late_records=(late(app),))
    assert store.windows == Windows(60_000, 10_000, "log")
    assert store.partitions[0].late_records[0].key == "gate"


@pytest.mark.parametrize(("retention_ms", "expected"), [(86_470_000, 0), (86_700_000, 1)])
def test_a_late_record_goes_to_the_only_store_that_fits(app, follow, retention_ms, expected):
    other = f"{app.name}-other-changelog"
    app.lab.create_topic(other, partitions=1, config={**WINDOW_CONFIG, "retention.ms": retention_ms})
    app.lab.produce(app.input, b"opened", key=b"gate")
    assert len(follow(late_records=(late(app),), changelogs=(app.counts, other)).partitions[0].late_records) == expected


def test_a_reader_follows_updates_and_deletions(app, follow):
    assert values(follow()) == []
    app.count(b"door", 1)
    assert values(follow()) == [("door", "1")]
    app.count(b"door", 2, 2)
    assert values(follow()) == [("door", "2")]
    app.lab.produce(app.counts, None, key=window_store_key(b"door", 0))
    assert values(follow()) == []


def test_only_committed_entries_count(app, follow):
    with Producer({"bootstrap.servers": app.lab.bootstrap_servers, "transactional.id": app.name}) as producer:
        producer.init_transactions()
        for key, end in ((b"aborted", producer.abort_transaction), (b"committed", producer.commit_transaction)):
            producer.begin_transaction()
            producer.produce(app.counts, long(1), window_store_key(key, 0))
            producer.flush()
            assert values(follow()) == []
            end()
    assert wait_for(lambda: values(follow()) or None, "the commit marker") == [("committed", "1")]


def test_a_search_finds_a_key_beyond_the_latest_entries(app, monkeypatch):
    monkeypatch.setattr(changelog, "KEPT", changelog.Budget(2, 1_000))
    for key in (b"Oldest", b"b", b"c"):
        app.count(key, 1)
    assert values(counts(app)) == [("c", "1"), ("b", "1")]
    assert not counts(app).partitions[0].is_complete
    assert values(counts(app, key="old")) == [("Oldest", "1")]


def test_a_damaged_key_stays_undecoded(app):
    app.count(b"door", 1)
    app.count(b"gate", 1)
    app.lab.produce(app.counts, long(1), key=b"\xff\x01")
    assert [key for key, _ in values(counts(app))] == ["gate", "door", "ff 01"]


@pytest.mark.parametrize(("value", "text"), [(struct.pack(">d", 10.1), "10.1"), (long(3), "3"), (b"Alphabet", "Alphabet")])
def test_eight_bytes_are_a_double_a_long_or_text(app, value, text):
    app.lab.produce(app.counts, value, key=window_store_key(b"door", 0))
    assert values(counts(app)) == [("door", text)]


@pytest.mark.parametrize("options", [{"application_id": "absent"}, {"store": "absent"}, {"limit": 0}, {"window_size_ms": -1}])
def test_bad_arguments_are_refused(app, options):
    with pytest.raises(HostError):
        app.lab.stores(**{"application_id": app.name, **options})


SUBSCRIPTION_KEY = b"\x00\x00\x00\x02u3o5"
SUBSCRIPTION = b"\x01\x03" + bytes(range(16)) + b"o5\x00\x00\x00\x02"


@pytest.mark.parametrize("name", ["KTABLE-FK-JOIN-SUBSCRIPTION-STATE-STORE-0000000010", "by-user-subscription-store"])
@pytest.mark.parametrize("search", ["", "u3", "o5"])
def test_a_subscription_has_two_keys(app, name, search):
    topic = f"{app.name}-{name}-changelog"
    app.lab.create_topic(topic, config={"cleanup.policy": "compact"})
    app.lab.produce(topic, SUBSCRIPTION, key=SUBSCRIPTION_KEY, partition=0)
    (store,) = app.lab.stores(app.name, store=name, key=search)
    (entry,) = store.partitions[0].entries
    assert entry.key == "o5"
    assert entry.foreign_key == "u3"
    assert wording.NOT_COMPARED in wording.store_text(store)


def test_a_store_that_is_only_named_like_subscriptions_keeps_its_keys(app):
    topic = f"{app.name}-subscription-store-changelog"
    app.lab.create_topic(topic, config={"cleanup.policy": "compact"})
    app.lab.produce(topic, b"monthly", key=SUBSCRIPTION_KEY, partition=0)
    (store,) = app.lab.stores(app.name, store="subscription-store")
    assert not store.has_subscriptions
    assert store.partitions[0].entries[0].foreign_key is None
