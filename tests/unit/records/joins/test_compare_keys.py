"""Tests for comparing the keys of two topics on a real cluster."""

import json
import subprocess
import sys
from collections.abc import Iterator, Sequence
from itertools import count

import pytest
from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from syrupy.assertion import SnapshotAssertion

from kafkalab import Lab
from kafkalab.analysis.joins.inputs import JoinClues
from kafkalab.analysis.joins.results import KeyComparison, KeyTiming
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.interface import QUERIES
from kafkalab.cluster.queries.serialization import decode_result, encode
from kafkalab.engine.telemetry.streams import StreamsFacts, SubtopologyFacts
from kafkalab.records.joins import comparing
from kafkalab.records.streams.wording import NOT_COMPARED
from kafkalab.records.tracing.search import TraceSource

pytestmark = pytest.mark.integration

KEYS = (b"1", b"2", b"3", b"5", b"8", b"9")
"""With three partitions, murmur2 and CRC32 disagree on each of these."""
_numbers = count()


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, combined=True, control=True, identify_processes=False, schema_registry=True) as lab:
        yield lab


class Application:
    """The topics of a stream-table join."""

    def __init__(self, lab: Lab, name: str, events: str = "events") -> None:
        self.lab = lab
        self.name = name
        self.events = f"{name}-{events}"
        self.rows = f"{name}.rows"
        self.out = f"{name}.out"
        self.changelog = f"{name}-{self.rows}-STATE-STORE-0000000001-changelog"
        for topic in (self.events, self.rows, self.out):
            lab.create_topic(topic, partitions=3)

    def write(
        self, topic: str, keys: Sequence[bytes | None] = KEYS, *, at_s: int = 10, by: str = "murmur2", value: bytes | None = b"v"
    ) -> None:
        for key in keys:
            self.lab.produce(topic, value, key=key, timestamp_ms=at_s * 1000, partitioner=by)

    def compare(self, *, is_declared: bool = True, has_store: bool = True) -> KeyComparison:
        topics = (self.rows, self.events)
        facts = StreamsFacts(subtopologies=(SubtopologyFacts("0", topics, copartitioned=(topics,)),))
        clues = JoinClues(self.name, facts, is_declared, (self.changelog,) if has_store else (), written=(self.out,))
        (found,) = comparing.compare_keys(TraceSource(self.lab.bootstrap_servers), clues, ()).comparisons
        return found


@pytest.fixture
def app(lab: Lab) -> Application:
    made = Application(lab, f"app{next(_numbers)}")
    made.write(made.events)
    return made


def test_another_partition_is_certain_only_in_a_declared_join(app: Application) -> None:
    app.write(app.rows, by="crc32")
    assert app.compare().cause == "other-partition"
    assert app.compare().is_certain
    assert not app.compare(is_declared=False).is_certain
    assert app.compare(is_declared=False, has_store=False).cause is None


def test_null_keys_are_a_cause_only_while_rows_are_missing(app: Application) -> None:
    app.write(app.rows, [None])
    assert app.compare(is_declared=False).is_certain
    app.write(app.rows, KEYS[:1])
    assert app.compare().cause == "null-key"
    assert not app.compare().is_certain
    app.write(app.rows)
    assert app.compare().cause is None


@pytest.mark.parametrize("key", [(1).to_bytes(8), b'"1"', b"Struct{id=1}", b'{"schema":{},"payload":{"id":1}}'])
def test_the_same_id_in_other_bytes(app: Application, key: bytes) -> None:
    app.write(app.rows, [key, b"", b"\xff\xfe", b"[" * 5000])
    assert app.compare().counts == {"other-bytes": 1, "no-partner": 5}


def test_a_younger_row_is_no_cause_once_the_event_has_a_result(app: Application) -> None:
    app.write(app.rows, at_s=500)
    app.write(app.out, at_s=600)
    assert app.compare().cause == "younger-row"
    app.write(app.out)
    assert app.compare().cause is None


def test_an_update_is_not_a_younger_row_even_if_the_first_row_is_not_read(app: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    app.write(app.rows, at_s=1)
    app.write(app.rows, KEYS[:1] * 8, at_s=500)
    assert app.compare().counts == {"partner": 6}
    monkeypatch.setattr(comparing, "RECORDS_MAX", 7)
    assert app.compare().counts == {"partner": 1, "unknown": 5}


def test_a_tombstone_counts_only_before_the_event(app: Application) -> None:
    app.write(app.rows, at_s=1)
    app.write(app.rows, KEYS[:2], at_s=5, value=None)
    app.write(app.rows, KEYS[2:], at_s=20, value=None)
    assert app.compare().counts == {"deleted": 2, "partner": 4}


def test_only_committed_rows_are_partners(app: Application) -> None:
    with Producer({**app.lab.client_config(), "transactional.id": app.name, "partitioner": "murmur2"}) as producer:
        producer.init_transactions()
        for key, end in zip(KEYS, (producer.commit_transaction, producer.abort_transaction, producer.flush), strict=False):
            producer.begin_transaction()
            producer.produce(app.rows, b"row", key, timestamp=1)
            producer.flush()
            end()
        found = app.compare()
        producer.abort_transaction()
    assert found.counts == {"partner": 1, "unknown": 5}


def test_a_named_store_shows_which_topic_is_the_table(app: Application) -> None:
    app.changelog = f"{app.name}-customers-changelog"
    app.lab.create_topic(app.changelog, partitions=3)
    app.write(app.rows, at_s=500)
    assert app.compare().cause is None
    app.write(app.changelog, at_s=500)
    assert app.compare().cause == "younger-row"


@pytest.mark.parametrize(("partitioner", "cause"), [("murmur2", None), ("crc32", "other-partition")])
def test_a_purged_input_leaves_only_the_partitioner_to_check(lab: Lab, partitioner: str, cause: str | None) -> None:
    app = Application(lab, partitioner, "by-id-repartition")
    app.write(app.events)
    app.write(app.rows, by=partitioner)
    lab.empty_topic(app.events)
    assert app.compare().cause == cause


def test_a_purged_input_is_explained_with_a_key_of_the_table(lab: Lab, snapshot: SnapshotAssertion) -> None:
    app = Application(lab, "rentals", "by-id-repartition")
    app.write(app.events)
    app.write(app.rows, [b'{"customer_id":1}'])
    lab.empty_topic(app.events)
    found = app.compare()
    assert f"{found.headline} {found.advice}" == snapshot


@pytest.mark.parametrize(
    ("name", "payload", "cause"),
    [("short", b"\x04k1", "other-bytes"), ("binary", b"\x02", "other-bytes"), ("longs", b"\x00\x10\x01", "no-partner")],
)
def test_keys_that_differ_in_their_schema_id(lab: Lab, name: str, payload: bytes, cause: str, snapshot: SnapshotAssertion) -> None:
    app = Application(lab, name)
    app.write(app.events, [(1).to_bytes(5) + payload])
    app.write(app.rows, [(2).to_bytes(5) + payload])
    found = app.compare()
    assert found.cause == cause
    assert f"{found.keys[0].key}: {found.summary} {found.advice}" == snapshot


def test_registered_key_schemas_that_differ_in_their_name(lab: Lab, snapshot: SnapshotAssertion) -> None:
    app = Application(lab, "avro")
    with SchemaRegistryClient({"url": lab.schema_registry_url}) as registry:
        for topic, name in ((app.events, "EventKey"), (app.rows, "RowKey")):
            schema = {"type": "record", "name": name, "fields": [{"name": "id", "type": "string"}]}
            schema_id = registry.register_schema(f"{topic}-key", Schema(json.dumps(schema), "AVRO"))
            app.write(topic, [schema_id.to_bytes(5) + b"\x04k1"])
    (found,) = lab.compare_keys("", app.events, app.rows).comparisons
    assert f"{found.summary}" == snapshot


def test_the_query_finds_the_join_of_a_stopped_application(lab: Lab, snapshot: SnapshotAssertion) -> None:
    app = Application(lab, "shop")
    app.write(app.events)
    app.write(app.rows, by="crc32")
    lab.create_topic(app.changelog)
    lab.set_offsets("shop", {f"{app.events}-0": 1})
    report = lab.compare_keys("shop")
    assert decode_result(QUERIES["compare_keys"], encode(report)) == report
    command = [sys.executable, "-m", "kafkalab", "ctl", "--lab", lab.control_url, "compare-keys", "shop"]
    assert subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout == snapshot


@pytest.mark.parametrize("arguments", [(), ("absent",), ("", "a", "a"), ("", "a", "b"), (1,)])
def test_bad_arguments(lab: Lab, arguments: tuple[str, ...], snapshot: SnapshotAssertion) -> None:
    with pytest.raises(HostError) as raised:
        lab.compare_keys(*arguments)
    assert str(raised.value) == snapshot


@pytest.mark.parametrize("committed", [(), ("orders",)])
def test_unknown_inputs_differ_from_a_topology_without_joins(lab: Lab, committed: tuple[str, ...], snapshot: SnapshotAssertion) -> None:
    assert comparing.compare_keys(TraceSource(lab.bootstrap_servers), JoinClues("app", committed=committed), ()).notes == snapshot


def test_a_foreign_key_join_is_said_not_to_be_compared(app: Application) -> None:
    parts = (SubtopologyFacts("0", ("orders",), repartition_sources=("app-by-user-subscription-response-topic",)),)
    source = TraceSource(app.lab.bootstrap_servers)
    assert NOT_COMPARED in comparing.compare_keys(source, JoinClues("app", StreamsFacts(subtopologies=parts)), ()).notes
    parts += (SubtopologyFacts("1", (app.events, app.rows)),)
    report = comparing.compare_keys(source, JoinClues("app", StreamsFacts(subtopologies=parts)), ())
    assert len(report.comparisons) == 1
    assert NOT_COMPARED in report.notes


@pytest.mark.parametrize(
    ("window_ms", "outside", "is_checked"), [(None, None, False), (10_000, 2, False), (119_999, 2, False), (120_000, 0, True)]
)
def test_two_streams_are_checked_only_against_a_window(
    app: Application, window_ms: int | None, outside: int | None, is_checked: bool
) -> None:
    app.write(app.rows, at_s=130)
    report = app.lab.compare_keys("", app.events, app.rows, window_ms)
    assert decode_result(QUERIES["compare_keys"], encode(report)) == report
    (found,) = report.comparisons
    assert found.counts == {"partner": 6}
    assert found.keys_outside_window == (6 if outside else 0)
    assert {key.timing for key in found.keys} == {KeyTiming(120_000, 2, outside, (10_000,), (130_000,))}
    assert {key.is_checked for key in found.keys} == {is_checked}


def test_a_matching_pair_does_not_hide_a_record_that_misses_the_window(app: Application) -> None:
    app.write(app.rows, at_s=12)
    app.write(app.rows, [b"8"], at_s=1)
    app.write(app.rows, [b"9"], at_s=900, value=None)
    (found,) = app.lab.compare_keys("", app.events, app.rows, 5_000).comparisons
    assert found.keys_outside_window == 1
    assert found.keys[0].key == "8"
    assert found.keys[0].right.timestamp_ms == 1_000
    assert found.keys[0].timing == KeyTiming(-9_000, 3, 1, (10_000,), (1_000, 12_000))


def test_a_table_has_no_window(app: Application) -> None:
    app.write(app.rows, at_s=1)
    keys = app.compare().keys
    assert {key.timing for key in keys} == {None}
    assert all(key.is_checked for key in keys)


@pytest.mark.parametrize(("name", "window_ms", "results"), [("unknown", None, None), ("missed", 10_000, 0), ("met", 120_000, 2)])
def test_what_is_said_about_a_windowed_join(
    lab: Lab, name: str, window_ms: int | None, results: int | None, snapshot: SnapshotAssertion
) -> None:
    app = Application(lab, name)
    changelog = f"{name}-KSTREAM-JOINTHIS-0000000004-store-changelog"
    lab.create_topic(changelog, config={"retention.ms": "86420000"})
    app.write(app.events)
    app.write(app.rows, at_s=130)
    app.write(app.out, KEYS[: results or 0])
    facts = StreamsFacts(subtopologies=(SubtopologyFacts("0", (app.events, app.rows)),))
    clues = JoinClues(name, facts, changelogs=(changelog,), written=(changelog,) if results is None else (changelog, app.out))
    (found,) = comparing.compare_keys(TraceSource(lab.bootstrap_servers), clues, (), window_ms=window_ms).comparisons
    assert "\n".join((found.headline, found.advice, *found.notes, found.keys[0].result, found.keys[0].detail)) == snapshot


@pytest.mark.parametrize("window_ms", [-1, 2**63, "10 s"])
def test_a_bad_window_is_rejected(app: Application, window_ms: object) -> None:
    with pytest.raises(HostError, match="window"):
        app.lab.compare_keys("", app.events, app.rows, window_ms)
