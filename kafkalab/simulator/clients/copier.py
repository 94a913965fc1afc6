"""A simulated client that copies a topic with exactly-once semantics. It writes the records and commits its offsets in the same
transaction.

After an abort or a crash, the client resumes from the committed offsets. If a transaction committed its records without its offsets,
records would be copied twice. If it committed only the offsets, records would be skipped.
"""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.simulator.checks.history import Commit, CommitRead, History, Outcome, Send
from kafkalab.simulator.clients.consumer import SimConsumer
from kafkalab.simulator.clients.transactor import CRASH_PROBABILITY, SimTransactor
from kafkalab.simulator.world.cluster import SimCluster
from kafkalab.simulator.world.environment import SimEnvironment

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        FetchResponse,
        OffsetFetchRequest,
        OffsetFetchResponse,
        TxnOffsetCommitRequest,
        TxnOffsetCommitResponse,
    )


class CopierInput(SimConsumer):
    """The consumer that feeds :class:`SimCopier`. It reads committed records from the given offsets, and buffers them until they are
    copied.
    """

    def __init__(self, world: SimEnvironment, name: str, history: History, partitions: Sequence[TopicPartition]) -> None:
        super().__init__(world, name, history, [], is_committed=True)
        self.topics = tuple(sorted({topic for topic, _ in partitions}))
        self._unread: list[tuple[TopicPartition, int]] = []

    def seek(self, positions: Mapping[TopicPartition, int]) -> None:
        """Seek to these offsets and discard the buffered records."""

        def go_on() -> None:
            self.run_number += 1
            self._unread.clear()
            self.positions = dict(positions)
            self._fetch_all()

        self.later(0.0, go_on)

    def take(self) -> list[tuple[TopicPartition, int]]:
        """Return the partition and offset of each record read since the last call."""
        taken, self._unread = self._unread, []
        return taken

    def _read(self, tp: TopicPartition, data: bytes, aborted: Sequence[FetchResponse.AbortedTransaction]) -> None:
        known = len(self.history.polls)
        super()._read(tp, data, aborted)
        for poll in self.history.polls[known:]:
            self._unread += [(tp, offset) for offset, _ in poll.records]


class SimCopier(SimTransactor):
    """Copies every record from the source partitions to the target partitions.

    It always uses transaction version 2. In earlier versions, a delayed duplicate TxnOffsetCommit request could become part of the next
    transaction (KIP-890).

    :param sources: the partitions to read, which must contain only transactional records.
    :param targets: the partitions to write the copies to.
    """

    def __init__(
        self,
        world: SimCluster,
        name: str,
        history: History,
        sources: Sequence[TopicPartition],
        targets: list[TopicPartition],
        *,
        pause_ms: float,
    ) -> None:
        super().__init__(world, name, history, targets, pause_ms=pause_ms)
        self.group: Final = f"{name}-offsets"
        self.input = CopierInput(world, f"{name}-input", history, sources)
        self.sources = sources
        self._cluster = world
        self._ends: Mapping[TopicPartition, int] | None = None
        self._offsets: dict[TopicPartition, int] = {}
        """The offsets to commit in the current transaction."""
        history.copied.update(sources)

    def start(self) -> None:
        self.input.start()
        super().start()

    def stop_at(self, ends: Mapping[TopicPartition, int]) -> None:
        """Stop once all records before these offsets have been copied."""
        self._ends = ends

    # --- offsets ---------------------------------------------------------------------------------------

    def _initialized(self) -> None:
        self._fetch_offsets()

    def _fetch_offsets(self) -> None:
        """Fetch the offsets that the last successful transaction committed, and resume copying from there."""
        asked_ms = self.clock.now_ms()

        def answered(error: Errors, response: OffsetFetchResponse) -> None:
            if error:
                self._refused(error, "fetching offsets")
                return
            if self._coordinators.get(self.group) != self._cluster.coordinator(self.group):
                # As in Kafka, a former coordinator may still return stale offsets. Discard its response. A real client could not detect
                # this case, but the simulator knows which broker is the current coordinator.
                self._coordinators.pop(self.group, None)
                self._later(self._fetch_offsets)
                return
            now_ms = self.clock.now_ms()
            positions = dict.fromkeys(self.sources, 0)
            for topic in response.groups[0].topics:
                for partition in topic.partitions:
                    tp = TopicPartition(topic.name, partition.partition_index)
                    positions[tp] = max(0, partition.committed_offset)
                    self.history.commit_reads.append(CommitRead(self.group, tp, partition.committed_offset, asked_ms, now_ms))
            self.input.seek(positions)
            self._pause()

        topics: list[OffsetFetchRequest.GroupTopic.Body] = [
            {"name": name, "partition_indexes": indexes} for name, indexes in _by_topic(self.sources).items()
        ]
        body: OffsetFetchRequest.Body = {
            "groups": [{"group_id": self.group, "member_id": None, "member_epoch": -1, "topics": topics}],
            "require_stable": True,
        }
        self._ask_coordinator(ApiKey.OFFSET_FETCH, body, answered, self.group)

    def _commit_offsets(self) -> None:
        topics: list[TxnOffsetCommitRequest.Topic.Body] = [
            {
                "name": name,
                "partitions": [
                    {
                        "partition_index": index,
                        "committed_offset": self._offsets[TopicPartition(name, index)],
                        "committed_leader_epoch": -1,
                        "committed_metadata": "",
                    }
                    for index in indexes
                ],
            }
            for name, indexes in _by_topic(self._offsets).items()
        ]
        body: TxnOffsetCommitRequest.Body = {
            "transactional_id": self.name,
            "group_id": self.group,
            "producer_id": self._producer[0],
            "producer_epoch": self._producer[1],
            "generation_id_or_member_epoch": -1,
            "member_id": "",
            "group_instance_id": None,
            "topics": topics,
        }

        def answered(error: Errors, response: TxnOffsetCommitResponse) -> None:
            if error:
                self._refused(error, "committing offsets")
            else:
                self._end()

        self._ask_coordinator(ApiKey.TXN_OFFSET_COMMIT, body, answered, self.group)

    # --- a transaction ---------------------------------------------------------------------------------

    def _begin(self) -> None:
        taken = self.input.take()
        if not taken:
            self.is_done = self._ends is not None and all(self.input.positions.get(tp, -1) >= end for tp, end in self._ends.items())
            if not self.is_done:
                self._pause()
            return
        self._number += 1
        self._sends = {}
        self._offsets = {}
        for source, offset in taken:
            self._offsets[source] = offset + 1
            target = self._partitions[source.partition % len(self._partitions)]
            self._sends.setdefault(target, []).append(self._new_copy(target, source, offset))
        self._produce_all()

    def _new_copy(self, target: TopicPartition, source: TopicPartition, offset: int) -> Send:
        send = self._new_send(target, len(self._sends.get(target, ())))
        send.source = source, offset
        return send

    def _produced(self) -> None:
        if self.rng.random() < CRASH_PROBABILITY:
            self._crash(Outcome.FAILED)
        else:
            self._commit_offsets()

    def _ended(self, is_commit: bool) -> None:
        if is_commit:
            now_ms = self.clock.now_ms()
            self.history.commits += [Commit(self.group, tp, offset, now_ms) for tp, offset in self._offsets.items()]
            self._pause()
        else:
            self._fetch_offsets()


def _by_topic(partitions: Sequence[TopicPartition] | Mapping[TopicPartition, int]) -> dict[str, list[int]]:
    topics: dict[str, list[int]] = {}
    for topic, partition in partitions:
        topics.setdefault(topic, []).append(partition)
    return topics
