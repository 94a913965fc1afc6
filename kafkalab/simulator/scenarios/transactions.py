"""Scenarios R14 to R18: zombie producers, delayed requests, and a coordinator that fails during a commit."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import iter_headers, records_of
from kafkalab.simulator.clients.committed_records import CommittedRecords
from kafkalab.simulator.scenarios.client import PartitionClient, Written
from kafkalab.simulator.scenarios.replication import TOPIC, one_topic
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import ScenarioStage, Setup

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AddPartitionsToTxnRequest, EndTxnRequest, InitProducerIdRequest, WriteTxnMarkersRequest

TRANSACTIONAL_ID: Final = "transfers"
TIMEOUT_MS: Final = 60_000
_TRANSACTION_KEY_TYPE: Final = 1
SETUP: Final = Setup(config={"transaction.state.log.num.partitions": 1})


class TransactionalProducer:
    """A transactional producer for scenario scripts. All scripts use the same transactional id. Requests are not retried unless a method
    says otherwise.

    :param is_old: whether to use the protocol from before transaction version 2 (KIP-890). Such a producer adds partitions explicitly and
        keeps the same epoch across transactions.
    """

    def __init__(self, stage: ScenarioStage, partition: PartitionClient, *, is_old: bool = False) -> None:
        self._stage = stage
        self._partition = partition
        self._is_old = is_old
        self.sequence = 0
        body: InitProducerIdRequest.Body = {
            "transactional_id": TRANSACTIONAL_ID,
            "transaction_timeout": TIMEOUT_MS,
            "producer_id": -1,
            "producer_epoch": -1,
        }

        def attempt() -> Any | None:
            response = stage.ask(coordinator(stage), ApiKey.INIT_PRODUCER_ID, 4, body)
            return None if response is None or response.error_code else response

        response = stage.ask_until(attempt, "the producer gets its id and epoch")
        self.id: int = response.producer_id
        self.epoch: int = response.producer_epoch

    def begin(self) -> None:
        """Explicitly add the partition to the transaction, as transaction versions 0 and 1 require.

        :raises Violated: on timeout.
        """
        body: AddPartitionsToTxnRequest.Body = {
            "v3_and_below_transactional_id": TRANSACTIONAL_ID,
            "v3_and_below_producer_id": self.id,
            "v3_and_below_producer_epoch": self.epoch,
            "v3_and_below_topics": [{"name": self._partition.topic, "partitions": [self._partition.index]}],
        }

        def attempt() -> bool | None:
            response = self._stage.ask(coordinator(self._stage), ApiKey.ADD_PARTITIONS_TO_TXN, 3, body)
            if response is None:
                return None
            return True if not response.results_by_topic_v3_and_below[0].results_by_partition[0].partition_error_code else None

        self._stage.ask_until(attempt, "the partition is added to the transaction")

    def put(self, values: Sequence[bytes]) -> Written | None:
        """Send one batch to the partition's leader."""
        leader = self._partition.wait_leader()
        version = 11 if self._is_old else 12
        written = self._partition.put(
            leader,
            values,
            producer_id=self.id,
            epoch=self.epoch,
            sequence=self.sequence,
            transactional_id=TRANSACTIONAL_ID,
            version=version,
        )
        if written is not None and written.error is Errors.NONE:
            self.sequence += len(values)
        return written

    def write(self, values: Sequence[bytes]) -> None:
        """Send one batch, retrying until it is written.

        :raises Violated: on timeout.
        """

        def attempt() -> bool | None:
            written = self.put(values)
            return True if written is not None and written.error is Errors.NONE else None

        self._stage.ask_until(attempt, "records are written in a transaction")

    def end(self, *, is_commit: bool, epoch: int | None = None) -> Errors | None:
        """Send an EndTxn request. Returns the error code, or None if there was no response.

        :param epoch: the producer epoch to send. Defaults to the current epoch. If an epoch is given, the producer ignores the new epoch in
            the response.
        """
        body: EndTxnRequest.Body = {
            "transactional_id": TRANSACTIONAL_ID,
            "producer_id": self.id,
            "producer_epoch": self.epoch if epoch is None else epoch,
            "committed": is_commit,
        }
        response = self._stage.ask(coordinator(self._stage), ApiKey.END_TXN, 4 if self._is_old else 5, body)
        if response is None:
            return None
        error = Errors(response.error_code)
        if error is Errors.NONE and not self._is_old and epoch is None:
            self.id, self.epoch, self.sequence = response.producer_id, response.producer_epoch, 0
        return error


def coordinator(stage: ScenarioStage) -> int:
    """Return the coordinator for the transactional id that all scenarios use."""
    asked = [node_id for node_id in stage.broker_ids if stage.is_alive(node_id)]

    def attempt() -> int | None:
        asked.append(asked.pop(0))
        response = stage.ask(
            asked[0], ApiKey.FIND_COORDINATOR, 4, {"key_type": _TRANSACTION_KEY_TYPE, "coordinator_keys": [TRANSACTIONAL_ID]}
        )
        found = None if response is None else response.coordinators[0]
        return None if found is None or found.error_code else found.node_id

    answer: int = stage.ask_until(attempt, "the transactional id has a coordinator")
    return answer


def committed(partition: PartitionClient) -> list[bytes]:
    """Return the values that are visible to READ_COMMITTED consumers."""
    part = partition.stage.ask_until(lambda: _fetch(partition), f"{partition} can be read with isolation.level=read_committed")
    return [
        record.value or b""
        for at, header, is_returned in CommittedRecords(part.aborted_transactions or ()).batches(part.records or b"")
        for record in (records_of(part.records, at, header) if is_returned else ())
    ]


def markers(partition: PartitionClient) -> int:
    """Return the number of transaction markers in the partition."""
    part = partition.stage.ask_until(lambda: _fetch(partition, is_committed=False), f"{partition} can be read")
    return sum(header.is_control for _, header in iter_headers(part.records or b""))


def _fetch(partition: PartitionClient, *, is_committed: bool = True) -> Any | None:
    part = partition.fetch(partition.wait_leader(), 0, is_committed=is_committed)
    return None if part is None or part.error_code else part


def _error(written: Written | None) -> Errors | None:
    return None if written is None else written.error


def _wait_committed(partition: PartitionClient, values: Sequence[bytes], what: str) -> None:
    partition.stage.ask_until(lambda: committed(partition) == list(values) or None, what)


def _wait_markers(partition: PartitionClient, count: int, what: str) -> None:
    partition.stage.ask_until(lambda: markers(partition) == count or None, what)


# --- scripts -------------------------------------------------------------------------------------------


def zombie(stage: ScenarioStage) -> None:
    """Scenario R14: a zombie producer is fenced."""
    partition = one_topic(stage, 1, 2, 3)
    old = TransactionalProducer(stage, partition)
    old.write([b"old-0"])
    stage.tell(translatable("a producer with epoch {epoch} writes a record in a transaction, then stalls").format(epoch=old.epoch))
    new = TransactionalProducer(stage, partition)
    stage.check((new.id, new.epoch) > (old.id, old.epoch), "the second producer with the same transactional.id gets a higher epoch")
    stage.tell(
        translatable(
            "a second producer starts with the same transactional.id and is assigned epoch {epoch}, so the coordinator aborts the "
            "open transaction"
        ).format(epoch=new.epoch)
    )
    _wait_markers(partition, 1, "the transaction is aborted")
    end = partition.end(1)
    error = _error(old.put([b"old-1"]))
    stage.check(error is Errors.INVALID_PRODUCER_EPOCH, f"the first producer's next batch gets INVALID_PRODUCER_EPOCH, not {error!r}")
    error = old.end(is_commit=True)
    stage.check(error is Errors.PRODUCER_FENCED, f"its commit gets PRODUCER_FENCED, not {error!r}")
    stage.check(partition.end(1) == end, "nothing from the fenced producer is appended")
    stage.tell(
        translatable(
            "the first producer resumes, but its write fails with INVALID_PRODUCER_EPOCH and its commit fails with PRODUCER_FENCED"
        )
    )
    new.write([b"new-0"])
    error = new.end(is_commit=True)
    stage.check(error is Errors.NONE, f"the second producer can commit; it gets {error!r}")
    _wait_committed(partition, [b"new-0"], "consumers get only the second producer's record")
    stage.tell(translatable("consumers receive only the records that the second producer committed"))


def late_batch(stage: ScenarioStage) -> None:
    """Scenario R15: a transactional batch arrives late."""
    partition = one_topic(stage, 1, 2, 3)
    producer = TransactionalProducer(stage, partition, is_old=True)
    producer.begin()
    producer.write([b"aborted"])
    error = producer.end(is_commit=False)
    stage.check(error is Errors.NONE, f"the producer can abort; it gets {error!r}")
    _wait_markers(partition, 1, "the transaction is aborted")
    stage.tell(translatable("a producer that uses the old transaction protocol writes a record and aborts the transaction"))
    end = partition.end(1)
    error = _error(producer.put([b"late"]))
    stage.check(error is Errors.TRANSACTION_ABORTABLE, f"a batch that comes after the marker gets TRANSACTION_ABORTABLE, not {error!r}")
    stage.check(partition.end(1) == end, "the late batch is not appended, so it cannot cause a hanging transaction")
    stage.tell(
        translatable(
            "a delayed batch from the aborted transaction arrives after the abort marker and is rejected with TRANSACTION_ABORTABLE"
        )
    )
    partition.write(1)
    _wait_committed(partition, [partition.acknowledged[-1][1]], "consumers get the records that follow")
    stage.tell(translatable("the last stable offset advances, so consumers can read the next record"))


def late_end(stage: ScenarioStage) -> None:
    """Scenario R16: an EndTxn request arrives late."""
    partition = one_topic(stage, 1, 2, 3)
    producer = TransactionalProducer(stage, partition)
    producer.write([b"first"])
    epoch = producer.epoch
    error = producer.end(is_commit=True)
    stage.check(error is Errors.NONE, f"the producer can commit; it gets {error!r}")
    stage.check(producer.epoch > epoch, "the end of a transaction raises the producer's epoch")
    _wait_markers(partition, 1, "the first transaction is complete")
    producer.write([b"second"])
    stage.tell(
        translatable("a producer commits a transaction in epoch {epoch} and begins a second transaction in epoch {next_epoch}").format(
            epoch=epoch, next_epoch=producer.epoch
        )
    )
    for is_commit in (False, True):
        error = producer.end(is_commit=is_commit, epoch=epoch)
        stage.check(error is Errors.PRODUCER_FENCED, f"a late EndTxn of the first transaction gets PRODUCER_FENCED, not {error!r}")
    stage.check(committed(partition) == [b"first"], "the second transaction is still open")
    stage.tell(translatable("a delayed EndTxn request from the first transaction is rejected with PRODUCER_FENCED and has no effect"))
    producer.write([b"third"])
    error = producer.end(is_commit=True)
    stage.check(error is Errors.NONE, f"the producer can commit the second transaction; it gets {error!r}")
    _wait_committed(partition, [b"first", b"second", b"third"], "consumers get all records of both transactions")
    stage.tell(translatable("all records in the second transaction are committed"))


def late_marker(stage: ScenarioStage) -> None:
    """Scenario R17: a transaction marker arrives late."""
    partition = one_topic(stage, 1, 2, 3)
    producer = TransactionalProducer(stage, partition)
    producer.write([b"first"])
    error = producer.end(is_commit=True)
    stage.check(error is Errors.NONE, f"the producer can commit; it gets {error!r}")
    _wait_markers(partition, 1, "the first transaction is complete")
    producer.write([b"second"])
    stage.tell(
        translatable(
            "a producer commits a transaction, which raises its epoch to {next_epoch}, and then begins a second transaction"
        ).format(next_epoch=producer.epoch)
    )
    marker: WriteTxnMarkersRequest.Marker.Body = {
        "producer_id": producer.id,
        "producer_epoch": producer.epoch,
        "transaction_result": True,
        "topics": [{"name": TOPIC, "partition_indexes": [0]}],
        "coordinator_epoch": 0,
        "transaction_version": 2,
    }
    response = stage.ask(partition.wait_leader(), ApiKey.WRITE_TXN_MARKERS, 2, {"markers": [marker]})
    error = None if response is None else Errors(response.markers[0].topics[0].partitions[0].error_code)
    stage.check(error is Errors.INVALID_PRODUCER_EPOCH, f"the marker's duplicate gets INVALID_PRODUCER_EPOCH, not {error!r}")
    stage.check(committed(partition) == [b"first"], "the second transaction is still open")
    stage.tell(
        translatable(
            "a delayed duplicate of the commit marker is rejected with INVALID_PRODUCER_EPOCH, so the second transaction stays open"
        )
    )
    error = producer.end(is_commit=False)
    stage.check(error is Errors.NONE, f"the producer can abort the second transaction; it gets {error!r}")
    _wait_markers(partition, 2, "the second transaction is aborted")
    stage.check(committed(partition) == [b"first"], "no record of the aborted transaction is read")
    stage.tell(translatable("the second transaction is aborted, and consumers receive none of its records"))


def coordinator_dies(stage: ScenarioStage) -> None:
    """Scenario R18: the coordinator dies during a commit."""
    first = coordinator(stage)
    leader, second = sorted({1, 2, 3} - {first})
    partition = one_topic(stage, leader, second)
    producer = TransactionalProducer(stage, partition)
    producer.write([b"one", b"two"])
    stage.isolate(first, leader)
    stage.tell(
        translatable(
            "a transaction writes to {partition}, and then its coordinator, broker {first}, loses contact with the partition leader"
        ).format(first=first, partition=partition)
    )
    error = producer.end(is_commit=True)
    stage.check(error is Errors.NONE, f"the commit is confirmed as soon as it is decided; it gets {error!r}")
    stage.check(not markers(partition), "the marker cannot be written yet")
    stage.kill(first)
    stage.heal()
    stage.tell(
        translatable("broker {first} acknowledges the commit, but is killed before it can write the commit marker").format(first=first)
    )
    stage.wait(lambda: coordinator(stage) != first, "another broker coordinates the transaction")
    _wait_committed(partition, [b"one", b"two"], "the next coordinator completes the commit")
    stage.tell(
        translatable(
            "broker {broker} becomes the transaction coordinator and writes the commit marker, so consumers can read the records"
        ).format(broker=coordinator(stage))
    )
    stage.restart(first)
    stage.wait(stage.is_settled, "all brokers are back")
    producer.write([b"three"])
    error = producer.end(is_commit=True)
    stage.check(error is Errors.NONE, f"the producer can continue; it gets {error!r}")
    _wait_committed(partition, [b"one", b"two", b"three"], "consumers also get the next transaction")
    stage.check(markers(partition) == 2, f"each transaction has one marker; there are {markers(partition)}")
    stage.tell(translatable("the producer commits a second transaction, and the log has exactly one commit marker for each transaction"))


SCENARIOS: Final = (
    Scenario(
        "R14",
        translatable("A producer resumes after another producer has started with the same transactional.id"),
        "KIP-98, KIP-588",
        translatable("The old producer is fenced: its writes and commits are rejected."),
        zombie,
        SETUP,
    ),
    Scenario(
        "R15",
        translatable("A transactional batch arrives after its transaction was aborted"),
        "KIP-890, KAFKA-14402",
        translatable("The batch is rejected, so no transaction is left open and consumers are not blocked."),
        late_batch,
        SETUP,
    ),
    Scenario(
        "R16",
        translatable("An EndTxn request arrives during the producer's next transaction"),
        "KIP-890, KAFKA-17754",
        translatable("The request is rejected, and the next transaction is committed in full."),
        late_end,
        SETUP,
    ),
    Scenario(
        "R17",
        translatable("A duplicate commit marker arrives during the producer's next transaction"),
        "KIP-1228",
        translatable("The duplicate marker is rejected and does not end the next transaction."),
        late_marker,
        SETUP,
    ),
    Scenario(
        "R18",
        translatable("The transaction coordinator is killed after deciding to commit"),
        "KIP-98",
        translatable("The new coordinator completes the commit, and each partition ends up with one commit marker."),
        coordinator_dies,
        SETUP,
    ),
)
