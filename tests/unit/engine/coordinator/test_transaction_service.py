"""Tests for the transaction coordinator's responses to producer requests."""

from collections.abc import Callable, Mapping
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.holds import HeldClients, Holds
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TRANSACTIONS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.transaction import ProducerIdAndEpoch, TransactionCoordinator
from kafkalab.engine.metadata.image import MetadataDelta
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.record_parts import encode_key
from kafkalab.engine.protocol.transactions_topic import TransactionLogKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.events import TransactionTimedOut
from kafkalab.engine.telemetry.levels import LEVEL_INTERVAL_MS, TransactionKey, TransactionLevel
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink
from tests.unit.engine.broker.asking import ask
from tests.unit.engine.coordinator.lab import FakeLog
from tests.unit.engine.coordinator.lab import Lab as GroupLab

PARTITIONS = 4
FIRST = ProducerIdAndEpoch(1_000, 0)
NEW = ProducerIdAndEpoch(-1, -1)
ORDERS = [{"name": "orders", "partitions": [0, 1]}]


class Lab:
    """One broker that leads all partitions and writes markers on demand."""

    def __init__(self, version: int = 2, **config: str) -> None:
        self.config = BrokerConfig({key.replace("_", "."): value for key, value in config.items()})
        self.clock = ManualClock()
        self.log = FakeLog()
        self.holds = Holds()
        groups = GroupLab()
        self.image = groups.image
        self.image.features["transaction.version"] = version
        groups.add_topic(TRANSACTIONS_TOPIC, PARTITIONS)
        self.created = groups.created
        self.next_id = FIRST.producer_id
        self.unanswered_ids: list[Callable[[int | None], None]] | None = None
        self.markers: list[tuple[Mapping[str, Any], Callable[[Any], None]]] = []
        self.services = SimpleNamespace(
            topic_creation=groups.services.topic_creation,
            image=self.image,
            config=self.config,
            group_coordinator=groups.coordinator,
            producer_ids=SimpleNamespace(next=self._next),
        )
        self.start()

    def start(self) -> None:
        self.sink = RecordingSink()
        self.coordinator = TransactionCoordinator(
            node_id=1,
            config=self.config,
            clock=self.clock,
            sink=self.sink,
            image=self.image,
            log=self.log,
            network=self,
            next_producer_id=self._next,
            holds=self.holds,
        )
        self.services.transactions = self.coordinator
        for number in range(PARTITIONS):
            self.coordinator.on_leader(number, 3)

    def _next(self, on_id: Callable[[int | None], None]) -> None:
        if self.unanswered_ids is not None:
            self.unanswered_ids.append(on_id)
            return
        self.next_id += 1
        on_id(self.next_id - 1)

    def send(
        self,
        node_id: int,
        api_key: ApiKey,
        body: Mapping[str, Any],
        on_response: Callable[[Any | None], None],
        *,
        timeout_ms: float,
        version: int | None = None,
    ) -> None:
        assert (node_id, api_key) == (1, ApiKey.WRITE_TXN_MARKERS)
        self.markers.append((body, on_response))

    def write_markers(self) -> list[Mapping[str, Any]]:
        """Respond to the in-flight requests, and return their markers."""
        markers, self.markers = self.markers, []
        for body, respond in markers:
            rows = [
                {
                    "producer_id": marker["producer_id"],
                    "topics": [
                        {"name": topic["name"], "partitions": [{"partition_index": p, "error_code": 0} for p in topic["partition_indexes"]]}
                        for topic in marker["topics"]
                    ],
                }
                for marker in body["markers"]
            ]
            encoded = codec.encode_response_body(ApiKey.WRITE_TXN_MARKERS, 2, {"markers": rows})
            respond(codec.decode_response(ApiKey.WRITE_TXN_MARKERS, 2, encoded))
        return [marker for body, _ in markers for marker in body["markers"]]

    def init(self, name: str | None = "t", *, timeout_ms: int = 60_000, version: int = 5, before: ProducerIdAndEpoch = NEW) -> Any:
        body = {
            "transactional_id": name,
            "transaction_timeout": timeout_ms,
            "producer_id": before.producer_id,
            "producer_epoch": before.epoch,
        }
        return ask(self.services, ApiKey.INIT_PRODUCER_ID, version, body)

    def add(self, producer: ProducerIdAndEpoch, *, version: int = 3, name: str = "t", topics: Any = None) -> dict[TopicPartition, int]:
        """The error of each partition, as a client gets it."""
        body = {
            "v3_and_below_transactional_id": name,
            "v3_and_below_producer_id": producer.producer_id,
            "v3_and_below_producer_epoch": producer.epoch,
            "v3_and_below_topics": ORDERS if topics is None else topics,
        }
        return errors(ask(self.services, ApiKey.ADD_PARTITIONS_TO_TXN, version, body).results_by_topic_v3_and_below)

    def end(
        self, producer: ProducerIdAndEpoch, *, is_commit: bool = True, version: int = 5, name: str = "t"
    ) -> tuple[int, ProducerIdAndEpoch]:
        body = {
            "transactional_id": name,
            "producer_id": producer.producer_id,
            "producer_epoch": producer.epoch,
            "committed": is_commit,
        }
        answer = ask(self.services, ApiKey.END_TXN, version, body)
        return answer.error_code, ProducerIdAndEpoch(*(getattr(answer, field, -1) for field in ("producer_id", "producer_epoch")))

    def describe(self, name: str = "t") -> Any:
        return ask(self.services, ApiKey.DESCRIBE_TRANSACTIONS, 0, {"transactional_ids": [name]}).transaction_states[0]

    def names(self, version: int = 2, **filters: Any) -> set[str]:
        answer = ask(self.services, ApiKey.LIST_TRANSACTIONS, version, {"state_filters": (), "producer_id_filters": (), **filters})
        assert answer.error_code == Errors.NONE
        return {row.transactional_id for row in answer.transaction_states}


def errors(topics: Any) -> dict[TopicPartition, int]:
    return {
        TopicPartition(topic.name, row.partition_index): Errors(row.partition_error_code)
        for topic in topics
        for row in topic.results_by_partition
    }


def both(error: Errors) -> dict[TopicPartition, int]:
    return dict.fromkeys((TopicPartition("orders", 0), TopicPartition("orders", 1)), error)


def test_a_transaction_over_the_wire() -> None:
    lab = Lab()
    answer = lab.init()
    assert (answer.error_code, answer.producer_id, answer.producer_epoch) == (Errors.NONE, *FIRST)
    assert lab.add(FIRST) == both(Errors.NONE)
    described = lab.describe()
    assert (described.transaction_state, described.transaction_timeout, described.producer_id) == ("Ongoing", 60_000, FIRST.producer_id)
    assert described.transaction_start_time == lab.clock.wall_ms()
    assert [(topic.topic, topic.partitions) for topic in described.topics] == [("orders", (0, 1))]
    assert lab.end(FIRST) == (Errors.NONE, ProducerIdAndEpoch(FIRST.producer_id, 1))
    assert lab.describe().transaction_state == "PrepareCommit"
    (marker,) = lab.write_markers()
    assert (marker["producer_epoch"], marker["coordinator_epoch"], marker["transaction_version"]) == (1, 3, 2)
    assert (lab.describe().transaction_state, lab.describe().topics) == ("CompleteCommit", ())


@pytest.mark.parametrize("version", range(6))
def test_every_version_of_init_producer_id(version: int) -> None:
    lab = Lab()
    assert lab.init(version=version).error_code == Errors.NONE
    assert lab.init("", version=version).error_code == Errors.INVALID_REQUEST
    for timeout_ms in (0, -1, 900_001):
        assert lab.init(version=version, timeout_ms=timeout_ms).error_code == Errors.INVALID_TRANSACTION_TIMEOUT
    assert lab.init(version=version, timeout_ms=900_000).producer_epoch == 1
    if version >= 3:
        fenced = Errors.PRODUCER_FENCED if version >= 4 else Errors.INVALID_PRODUCER_EPOCH
        assert lab.init(version=version, before=ProducerIdAndEpoch(5, 0)).error_code == fenced
        assert lab.init(version=version, before=ProducerIdAndEpoch(5, -1)).error_code == Errors.INVALID_REQUEST


@pytest.mark.parametrize("version", range(4))
def test_fenced_and_unknown_producers_cannot_add_partitions(version: int) -> None:
    lab = Lab()
    lab.init()
    lab.init()
    fenced = Errors.PRODUCER_FENCED if version >= 2 else Errors.INVALID_PRODUCER_EPOCH
    for epoch in (0, 2, -1):
        assert lab.add(ProducerIdAndEpoch(FIRST.producer_id, epoch), version=version) == both(fenced)
    assert lab.add(ProducerIdAndEpoch(5, 1), version=version) == both(Errors.INVALID_PRODUCER_ID_MAPPING)
    current = ProducerIdAndEpoch(FIRST.producer_id, 1)
    assert lab.add(current, version=version, name="unknown") == both(Errors.INVALID_PRODUCER_ID_MAPPING)
    assert lab.add(current, version=version, name="") == both(Errors.INVALID_REQUEST)
    assert lab.add(current, version=version, topics=[{"name": "orders", "partitions": [0, 9]}]) == {
        TopicPartition("orders", 0): Errors.OPERATION_NOT_ATTEMPTED,
        TopicPartition("orders", 9): Errors.UNKNOWN_TOPIC_OR_PARTITION,
    }
    assert lab.add(current, version=version) == both(Errors.NONE)


@pytest.mark.parametrize("version", [4, 5])
def test_brokers_ask_for_several_transactions_at_once(version: int) -> None:
    lab = Lab()
    for name in "tu":
        lab.init(name)
    lab.add(FIRST, topics=[{"name": "orders", "partitions": [0]}])
    rows = [
        {"transactional_id": "t", "producer_id": 1_000, "producer_epoch": 0, "verify_only": True, "topics": ORDERS},
        {"transactional_id": "u", "producer_id": 1_001, "producer_epoch": 0, "verify_only": False, "topics": ORDERS},
        {"transactional_id": "v", "producer_id": 1_001, "producer_epoch": 0, "verify_only": True, "topics": ORDERS},
    ]
    answer = ask(lab.services, ApiKey.ADD_PARTITIONS_TO_TXN, version, {"transactions": rows})
    results = {row.transactional_id: errors(row.topic_results) for row in answer.results_by_transaction}
    assert results == {
        "t": {TopicPartition("orders", 0): Errors.NONE, TopicPartition("orders", 1): Errors.TRANSACTION_ABORTABLE},
        "u": both(Errors.NONE),
        "v": both(Errors.INVALID_PRODUCER_ID_MAPPING),
    }
    assert not ask(lab.services, ApiKey.ADD_PARTITIONS_TO_TXN, version, {"transactions": ()}).results_by_transaction


@pytest.mark.parametrize("version", range(5))
def test_the_partition_of_a_group_joins_the_transaction(version: int) -> None:
    lab = Lab()
    lab.init()
    body = {"transactional_id": "t", "producer_id": FIRST.producer_id, "producer_epoch": 0, "group_id": "g"}
    assert ask(lab.services, ApiKey.ADD_OFFSETS_TO_TXN, version, body).error_code == Errors.NONE
    assert [topic.topic for topic in lab.describe().topics] == [OFFSETS_TOPIC]
    fenced = Errors.PRODUCER_FENCED if version >= 2 else Errors.INVALID_PRODUCER_EPOCH
    assert ask(lab.services, ApiKey.ADD_OFFSETS_TO_TXN, version, body | {"producer_epoch": 3}).error_code == fenced


@pytest.mark.parametrize("version", range(6))
def test_every_version_of_end_txn(version: int) -> None:
    lab = Lab()
    lab.init()
    lab.add(FIRST)
    after = ProducerIdAndEpoch(FIRST.producer_id, 1) if version >= 5 else ProducerIdAndEpoch(-1, -1)
    assert lab.end(FIRST, version=version) == (Errors.NONE, after)
    (marker,) = lab.write_markers()
    assert (marker["producer_epoch"], marker["transaction_version"]) == ((1, 2) if version >= 5 else (0, 0))
    fenced = Errors.PRODUCER_FENCED if version >= 2 else Errors.INVALID_PRODUCER_EPOCH
    assert lab.end(ProducerIdAndEpoch(FIRST.producer_id, 9), version=version)[0] == fenced
    assert lab.end(FIRST, version=version, name="")[0] == Errors.INVALID_REQUEST


def test_requests_wait_for_a_new_producer_id() -> None:
    lab = Lab()
    answers: list[tuple[Errors, ProducerIdAndEpoch | None]] = []

    def answer(error: Errors, producer: ProducerIdAndEpoch | None) -> None:
        answers.append((error, producer))

    lab.unanswered_ids = []
    for _ in range(3):
        lab.coordinator.init_producer("t", timeout_ms=1_000, expected=None, answer=answer)
    assert not answers
    late, first, second = lab.unanswered_ids
    late(None)
    first(7)
    second(8)
    assert answers == [
        (Errors.COORDINATOR_LOAD_IN_PROGRESS, None),
        (Errors.NONE, ProducerIdAndEpoch(7, 0)),
        (Errors.NONE, ProducerIdAndEpoch(7, 1)),
    ]


def test_open_transactions_time_out() -> None:
    lab = Lab()
    lab.init(timeout_ms=15_000)
    lab.add(FIRST)
    lab.clock.advance(15_000)
    assert lab.describe().transaction_state == "Ongoing"
    lab.clock.advance(5_000)
    assert lab.describe().transaction_state == "PrepareAbort"
    assert [marker["transaction_result"] for marker in lab.write_markers()] == [False]
    assert lab.add(FIRST) == both(Errors.PRODUCER_FENCED)


def test_a_transaction_does_not_time_out_while_its_producer_is_held() -> None:
    lab = Lab()
    lab.init(timeout_ms=15_000)
    lab.add(FIRST)
    lab.holds.clients = HeldClients(producer_ids=frozenset({FIRST.producer_id}))
    lab.clock.advance(120_000)
    assert lab.describe().transaction_state == "Ongoing"
    lab.holds.clients = HeldClients(producer_ids=frozenset({FIRST.producer_id + 1}))
    lab.clock.advance(10_000)
    assert lab.describe().transaction_state == "PrepareAbort"


def test_each_transactional_id_is_reported_to_telemetry() -> None:
    lab = Lab()
    lab.init()
    lab.add(FIRST)
    lab.clock.advance(LEVEL_INTERVAL_MS)
    level = lab.sink.levels[TransactionKey("t")]
    assert isinstance(level, TransactionLevel)
    assert (level.state, level.producer_id, level.producer_epoch, level.coordinator_id) == ("Ongoing", *FIRST, 1)
    assert level.partitions == (("orders", 0), ("orders", 1)) and level.started_ms == lab.clock.wall_ms() - LEVEL_INTERVAL_MS
    lab.clock.advance(70_000)
    (event,) = [event for event in lab.sink.events if isinstance(event, TransactionTimedOut)]
    assert event.transactional_id == "t" and event.open_ms > event.timeout_ms == 60_000
    lab.write_markers()
    lab.clock.advance(LEVEL_INTERVAL_MS)
    level = lab.sink.levels[TransactionKey("t")]
    assert isinstance(level, TransactionLevel) and (level.state, level.partitions) == ("CompleteAbort", ())
    lab.start()
    lab.clock.advance(LEVEL_INTERVAL_MS)
    assert lab.sink.levels[TransactionKey("t")] == level, "the next coordinator reports what it has loaded"


@pytest.mark.parametrize("is_deleted", [False, True])
def test_transactional_ids_leave_telemetry_on_topic_deletion_but_not_on_failover(is_deleted: bool) -> None:
    lab = Lab()
    lab.init()
    lab.clock.advance(LEVEL_INTERVAL_MS)
    delta, topic = MetadataDelta(), lab.image.topics_by_name[TRANSACTIONS_TOPIC]
    if is_deleted:
        delta.deleted_topics[topic.topic_id] = topic
    lab.coordinator.on_resigned(lab.coordinator.partition_for("t"))
    lab.coordinator.on_image(delta)
    assert (lab.sink.levels.get(TransactionKey("t")) is None) == is_deleted


def test_unused_transactional_ids_expire() -> None:
    lab = Lab(transactional_id_expiration_ms="5000000")
    lab.init()
    lab.clock.advance(3_600_000)
    assert lab.names() == {"t"}
    lab.clock.advance(3_600_000)
    assert lab.names() == set()
    assert lab.describe().error_code == Errors.TRANSACTIONAL_ID_NOT_FOUND


def test_another_coordinator_finishes_the_markers() -> None:
    lab = Lab()
    lab.init()
    lab.add(FIRST)
    lab.end(FIRST)
    lab.coordinator.shutdown()
    ((_, late),) = lab.markers
    lab.markers.clear()
    late(None)
    assert lab.describe().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    lab.start()
    assert len(lab.write_markers()) == 1
    assert lab.describe().transaction_state == "CompleteCommit"


def test_transactions_can_be_filtered() -> None:
    lab = Lab()
    for name in ("a-1", "a-2", "b-1"):
        lab.init(name)
    lab.add(FIRST, name="a-1")
    lab.clock.advance(1_000)
    lab.add(ProducerIdAndEpoch(1_002, 0), name="b-1")
    assert lab.names(version=0) == {"a-1", "a-2", "b-1"}
    assert lab.names(state_filters=["Ongoing", "CompleteAbort"]) == {"a-1", "b-1"}
    assert lab.names(producer_id_filters=[1_001, 5]) == {"a-2"}
    assert lab.names(duration_filter=999, state_filters=["Ongoing"]) == {"a-1"}
    assert lab.names(transactional_id_pattern="a-.*", state_filters=["Ongoing"]) == {"a-1"}
    assert lab.names(transactional_id_pattern="a") == set(), "the whole id must match"
    answer = ask(lab.services, ApiKey.LIST_TRANSACTIONS, 0, {"state_filters": ["Dead", "Asleep"], "producer_id_filters": ()})
    assert (answer.unknown_state_filters, answer.transaction_states) == (("Asleep",), ())
    answer = ask(
        lab.services, ApiKey.LIST_TRANSACTIONS, 2, {"state_filters": (), "producer_id_filters": (), "transactional_id_pattern": "("}
    )
    assert answer.error_code == Errors.INVALID_REGULAR_EXPRESSION


def test_other_brokers_are_not_the_coordinator() -> None:
    lab = Lab()
    lab.init()
    number = lab.coordinator.partition_for("t")
    lab.coordinator.on_resigned(number)
    for version in range(6):
        assert lab.init(version=version).error_code == Errors.NOT_COORDINATOR
        assert lab.end(FIRST, version=version)[0] == Errors.NOT_COORDINATOR
    assert lab.add(FIRST) == both(Errors.NOT_COORDINATOR)
    assert lab.describe().error_code == Errors.NOT_COORDINATOR


@pytest.mark.expects_warnings
def test_an_invalid_record_stops_only_its_own_partition(caplog: pytest.LogCaptureFixture) -> None:
    lab = Lab()
    names = {lab.coordinator.partition_for(name): name for name in "abcdefgh"}
    assert len(names) == PARTITIONS
    for name in names.values():
        lab.init(name)
    lab.log.put(TopicPartition(TRANSACTIONS_TOPIC, 2), build_batch([Record(0, 1, encode_key(TransactionLogKey("x")), b"\0\1bad")]))
    lab.coordinator.shutdown()
    lab.start()
    expected = {number: Errors.NOT_COORDINATOR if number == 2 else Errors.NONE for number in names}
    assert {number: lab.describe(name).error_code for number, name in names.items()} == expected
    assert "could not load the coordinator state from __transaction_state-2: the record at offset 0 is invalid" in caplog.text


def test_a_broker_finds_the_transaction_coordinator() -> None:
    lab = Lab()
    assert lab.coordinator.coordinator_of("t") == 1
    ask_for = partial(lab.coordinator.coordinator_of, "t")
    partitions = lab.image.topics_by_name[TRANSACTIONS_TOPIC].partitions
    number = lab.coordinator.partition_for("t")
    partitions[number] = partitions[number]._replace(leader=-1)
    assert ask_for() is None


@pytest.mark.parametrize("version", range(1, 7))
def test_producers_find_the_coordinator(version: int) -> None:
    lab = Lab()

    def find() -> Any:
        answer = ask(lab.services, ApiKey.FIND_COORDINATOR, version, {"key": "t", "key_type": 1, "coordinator_keys": ["t"]})
        return answer.coordinators[0] if version >= 4 else answer

    assert (find().error_code, find().node_id, find().host) == (Errors.NONE, 1, "127.0.0.1")
    assert not lab.created
    del lab.image.topics_by_name[TRANSACTIONS_TOPIC]
    assert find().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    assert lab.created == [TRANSACTIONS_TOPIC]
