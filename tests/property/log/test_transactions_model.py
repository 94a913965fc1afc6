"""Model-based tests for transactions in a replicated log. read_committed consumers must see exactly the committed records."""

import shutil
import tempfile
from pathlib import Path
from typing import NamedTuple

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import FileStorage
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.record.batch import Record, build_batch, iter_headers, records_of
from kafkalab.engine.record.control import ControlType, decode_key, end_transaction_batch
from tests.support.fakes.manual_clock import ManualClock

TP = TopicPartition("orders", 0)
CONFIG = LogConfig(segment_bytes=600, index_interval_bytes=100)
STRICT = {3, 4}
"""The ids of the producers that use transaction version 2. The other producers keep their epoch when a transaction ends."""
PRODUCERS = st.sampled_from([1, 2, 3, 4])


class Batch(NamedTuple):
    """A batch in the model. It holds either a producer's records or a transaction marker."""

    first_offset: int
    last_offset: int
    producer_id: int
    epoch: int
    is_transactional: bool
    is_commit: bool | None


class Transaction(NamedTuple):
    producer_id: int
    first_offset: int
    marker: Batch | None


class TransactionsMachine(RuleBasedStateMachine):
    """A leader and a follower. Each may stop at any time, and the follower may take over."""

    def __init__(self) -> None:
        super().__init__()
        self.folder = Path(tempfile.mkdtemp(prefix="kafkalab-transactions-"))
        self.storage = FileStorage()
        self.clock = ManualClock()
        self.loaded_to: dict[str, int] = {}
        """The offset up to which each log loaded producer state from a snapshot. Snapshots do not record where transactions ended."""
        self.leader = self.open("a")
        self.follower = self.open("b")
        self.batches: list[Batch] = []
        self.leader_epoch = 0
        self.high_watermark = 0
        self.log_start_offset = 0

    def open(self, name: str, *, clean: bool = False, log_start_offset: int = 0) -> Log:
        log = Log.open(
            self.folder / name / str(TP), TP, CONFIG, self.clock, storage=self.storage, clean=clean, log_start_offset=log_start_offset
        )
        self.loaded_to[name] = log.log_end_offset
        return log

    # --- the model -------------------------------------------------------------------------------

    def transactions(self) -> list[Transaction]:
        found: list[Transaction] = []
        begun: dict[int, int] = {}
        for batch in self.batches:
            if batch.is_commit is not None:
                first_offset = begun.pop(batch.producer_id, None)
                if first_offset is not None:
                    found.append(Transaction(batch.producer_id, first_offset, batch))
            elif batch.is_transactional:
                begun.setdefault(batch.producer_id, batch.first_offset)
        return found + [Transaction(producer_id, first_offset, None) for producer_id, first_offset in begun.items()]

    def next_of(self, producer_id: int) -> tuple[int, int, bool]:
        """The producer's epoch and next sequence number, and whether it has an open transaction."""
        epoch = sequence = 0
        for batch in self.batches:
            if batch.producer_id == producer_id:
                if batch.epoch != epoch:
                    epoch, sequence = batch.epoch, 0
                if batch.is_commit is None:
                    sequence += batch.last_offset - batch.first_offset + 1
        return (
            epoch,
            sequence,
            any(transaction.producer_id == producer_id and transaction.marker is None for transaction in self.transactions()),
        )

    def stable_offset(self, high_watermark: int, committed_to: int) -> int:
        """Return the last stable offset, treating markers at or after ``committed_to`` as uncommitted."""
        unstable = [
            transaction.first_offset
            for transaction in self.transactions()
            if transaction.marker is None or transaction.marker.first_offset >= committed_to
        ]
        return max(min([*unstable, high_watermark]), self.log_start_offset)

    # --- what happens ----------------------------------------------------------------------------

    @rule(producer_id=PRODUCERS, count=st.integers(1, 3), transactional=st.sampled_from([True, True, False]))
    def write(self, producer_id: int, count: int, transactional: bool) -> None:
        epoch, sequence, is_open = self.next_of(producer_id)
        data = build_batch(
            [Record(0, self.clock.wall_ms(), None, b"v")] * count,
            producer_id=producer_id,
            producer_epoch=epoch,
            base_sequence=sequence,
            transactional=transactional,
        )
        if transactional:
            verification = self.leader.producer_state.begin_verification(producer_id, epoch, sequence, adds_partition=False, now_ms=0)
            assert (verification is None) is is_open
            if verification is not None:
                verification.is_verified = True
        elif is_open:
            with pytest.raises(ApiError) as refusal:
                self.leader.append_as_leader(data, self.leader_epoch)
            assert refusal.value.error == Errors.INVALID_TXN_STATE
            return
        info = self.leader.append_as_leader(data, self.leader_epoch)
        self.batches.append(Batch(info.first_offset, info.last_offset, producer_id, epoch, transactional, None))

    @rule(producer_id=PRODUCERS, is_commit=st.booleans(), is_late=st.sampled_from([False, False, True]))
    def end(self, producer_id: int, is_commit: bool, is_late: bool) -> None:
        epoch, _, is_open = self.next_of(producer_id)
        is_strict = producer_id in STRICT
        marker_epoch = epoch + (is_strict and not is_late)
        data = end_transaction_batch(producer_id, marker_epoch, is_commit=is_commit, coordinator_epoch=0, timestamp_ms=self.clock.wall_ms())

        def append() -> int:
            return self.leader.append_as_leader(data, self.leader_epoch, client=False, transaction_version=2 * is_strict).first_offset

        if is_strict and is_late and is_open:
            with pytest.raises(ApiError) as refusal:
                append()
            assert refusal.value.error == Errors.INVALID_PRODUCER_EPOCH
            return
        offset = append()
        self.batches.append(Batch(offset, offset, producer_id, marker_epoch, True, is_commit))

    @rule(max_bytes=st.integers(1, 500))
    def replicate(self, max_bytes: int) -> None:
        end_offset = self.follower.log_end_offset
        if end_offset < self.leader.log_end_offset:
            self.follower.append_as_follower(self.leader.read(end_offset, max_bytes))
            self.high_watermark = max(self.high_watermark, self.follower.log_end_offset)

    @rule()
    def take_over(self) -> None:
        """Promote the follower. The old leader loses its unreplicated records."""
        end_offset = self.follower.log_end_offset
        self.leader, self.follower = self.follower, self.leader
        self.follower.truncate_to(end_offset)
        assert self.follower.log_end_offset == end_offset
        self.loaded_to[self.follower.directory.parent.name] = end_offset
        self.batches = [batch for batch in self.batches if batch.first_offset < end_offset]
        self.leader_epoch += 1

    @rule(is_leader=st.booleans(), clean=st.booleans())
    def restart(self, is_leader: bool, clean: bool) -> None:
        log = self.leader if is_leader else self.follower
        if clean:
            log.close()
        else:
            log.abandon()
        log = self.open(log.directory.parent.name, clean=clean, log_start_offset=self.log_start_offset)
        if is_leader:
            self.leader = log
        else:
            self.follower = log

    @rule()
    def roll(self) -> None:
        self.leader.roll()

    @rule(part=st.floats(0, 1))
    def delete_records(self, part: float) -> None:
        if self.follower.log_end_offset < self.high_watermark:
            return
        offset = int(self.log_start_offset + (self.high_watermark - self.log_start_offset) * part)
        self.log_start_offset = offset
        self.leader.increment_log_start_offset(offset)
        self.follower.increment_log_start_offset(offset)

    # --- what must hold --------------------------------------------------------------------------

    @invariant()
    def the_last_stable_offset_is_right(self) -> None:
        for log in (self.leader, self.follower):
            high_watermark = min(self.high_watermark, log.log_end_offset)
            found = log.last_stable_offset(high_watermark)
            # As in Kafka, a transaction marker takes effect immediately when the log is loaded. The coordinator has already decided the
            # outcome and would rewrite the marker if necessary.
            loaded_to = max(high_watermark, self.loaded_to[log.directory.parent.name])
            assert self.stable_offset(high_watermark, high_watermark) <= found <= self.stable_offset(high_watermark, loaded_to)

    @rule(part=st.floats(0, 1), max_bytes=st.integers(1, 2_000))
    def consume(self, part: float, max_bytes: int) -> None:
        """Read committed records as Kafka's consumer does."""
        bound = self.leader.last_stable_offset(self.high_watermark)
        offset = int(self.log_start_offset + (bound - self.log_start_offset) * part)
        if offset >= bound:
            return
        chunk = self.leader.read(offset, max_bytes, max_offset=bound)
        begun = sorted(
            (transaction.first_offset, transaction.producer_id) for transaction in self.leader.aborted_transactions(offset, chunk)
        )
        aborted: set[int] = set()
        seen: list[int] = []
        end_offset = offset
        for pos, header in iter_headers(chunk):
            end_offset = header.next_offset
            while begun and begun[0][0] <= header.last_offset:
                aborted.add(begun.pop(0)[1])
            if header.is_control:
                (marker,) = records_of(chunk, pos, header)
                if decode_key(marker.key) is ControlType.ABORT:
                    aborted.discard(header.producer_id)
            elif not (header.is_transactional and header.producer_id in aborted):
                seen += range(header.base_offset, header.next_offset)
        dropped = [
            transaction for transaction in self.transactions() if transaction.marker is not None and not transaction.marker.is_commit
        ]
        expected = [
            number
            for batch in self.batches
            if batch.is_commit is None
            and not any(
                batch.is_transactional
                and transaction.producer_id == batch.producer_id
                and transaction.marker is not None
                and transaction.first_offset <= batch.first_offset < transaction.marker.first_offset
                for transaction in dropped
            )
            for number in range(batch.first_offset, batch.last_offset + 1)
        ]
        assert [number for number in seen if number >= offset] == [number for number in expected if offset <= number < end_offset]

    def teardown(self) -> None:
        self.leader.abandon()
        self.follower.abandon()
        self.storage.close()
        shutil.rmtree(self.folder)


TransactionsMachine.TestCase.settings = settings(max_examples=60, stateful_step_count=40, deadline=None)


@pytest.mark.timeout(300)
class TestTransactionsModel(TransactionsMachine.TestCase):  # type: ignore[misc]
    """Run by pytest as a test case."""
