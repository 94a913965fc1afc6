"""Describes each step in the life of a traced record, from when it is produced until its offset is committed. Does not use Qt.

All times are measured by the brokers, and are relative to the arrival of the first Produce request. If a step was not measured, no time is
shown for it.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.log_cells import RecordCell
from kafkalab.analysis.requests.transfers import Transfers
from kafkalab.analysis.trace.outcome import outcome_of
from kafkalab.ui.features.flow.marks import ACKNOWLEDGMENT, Mark, label_of
from kafkalab.ui.features.flow.routes import Route
from kafkalab.ui.features.flow.topic_clients import USER, ConsumerGroup, consumers_of
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.faults import party_list
from kafkalab.ui.model.log_view.divergence import diverges_at
from kafkalab.ui.theme.formats import format_lag_time, format_ms

STEP_MS: Final = 1_400.0
"""The duration of each step in a slow-motion replay."""
_REJECTED_BEFORE_APPEND: Final = ("NOT_ENOUGH_REPLICAS", "UNKNOWN_TOPIC_OR_PARTITION", "OUT_OF_ORDER_SEQUENCE_NUMBER")


class Step(NamedTuple):
    title: str
    is_done: bool = False
    details: tuple[str, ...] = ()
    marks: tuple[Mark, ...] = ()  # the markers to animate during a replay; their start times are set later


class Journey(NamedTuple):
    partition: int
    offset: int
    record: RecordCell | None
    steps: tuple[Step, ...]
    is_lost: bool = False

    @property
    def routes(self) -> frozenset[Route]:
        return frozenset(mark.route for step in self.steps for mark in step.marks)

    def replay_marks(self) -> list[Mark]:
        """Return the animated markers that replay the record's path through the cluster in slow motion. The replay starts at time 0."""
        return [
            mark._replace(start_ms=index * STEP_MS, duration_ms=STEP_MS) for index, step in enumerate(self.steps) for mark in step.marks
        ]


def step_titles() -> tuple[str, ...]:
    return tr("Sent"), tr("Appended"), tr("Replicated"), tr("Acknowledged"), tr("Fetched"), tr("Offset committed")


class JourneyBuilder:
    """Reconstructs what happened to a record. The data comes from the partition's state and from the captured requests that wrote and read
    the record.
    """

    def __init__(self, cluster: ClusterModel, partition: Partition, offset: int, record: RecordCell | None, trace: Transfers) -> None:
        self._cluster, self._partition, self._offset, self._record = cluster, partition, offset, record
        self._trace = trace.milestones(offset)
        self._write = self._trace.writes[-1] if self._trace.writes else None
        self._label = label_of(record, offset)

    def build(self, groups: Sequence[ConsumerGroup], *, is_lost: bool) -> Journey:
        """Build the list of steps in the record's life cycle, from the producer's send to the consumer's offset commit.

        :param is_lost: whether log truncation removed the record. If so, the partition's current offsets no longer describe this record.
        """
        sent, appended, replicated, acknowledged, fetched, committed = map(Step, step_titles())
        middle = [replicated if is_lost else self._replicated(replicated), self._acknowledged(acknowledged)]
        if self._write is not None and self._write.acks >= 0:
            # With acks=0 or acks=1, the broker does not wait for replication, so show the acknowledgment before the replication step.
            middle.reverse()
        if not is_lost:
            committed = self._committed(committed, groups)
        steps = self._sent(sent), self._appended(appended), *middle, self._fetched(fetched, groups, committed.is_done), committed
        return Journey(self._partition.partition, self._offset, self._record, steps, is_lost)

    def _elapsed(self, at_ms: float | None) -> str:
        if at_ms is None or self._write is None:
            return ""
        span_ms = max(at_ms - self._trace.writes[0].at_ms, 0)
        if span_ms < 100:
            return f"{span_ms:.1f} ms"
        return format_ms(span_ms) if span_ms < 1_000 else format_lag_time(span_ms)

    def _timed(self, text: str, at_ms: float | None) -> str:
        return " · ".join(filter(None, (text, self._elapsed(at_ms))))

    def _sent(self, step: Step) -> Step:
        if (write := self._write) is None:
            # A Produce request cannot be matched to this record until its response arrives, because only the response contains the offset.
            is_pending = self._partition.high_watermark <= self._offset < self._partition.log_end_offset
            return Step(step.title, True, (tr("no response yet") if is_pending else tr("request not captured"),))
        producer, attempts = write.application, len(self._trace.writes)
        details = [tr("by you") if producer == USER else tr("by {name}").format(name=self._cluster.label_of(producer))]
        if attempts > 1:
            details.append(trn("{n} attempt", "{n} attempts", attempts))
        if write.record_count > 1:
            details.append(tr("in a batch of {count}").format(count=write.record_count))
        return Step(
            step.title, True, tuple(details), (Mark(Route("write", write.partition, write.node_id, producer), 0, self._label, "accent"),)
        )

    def _appended(self, step: Step) -> Step:
        # If a retried batch is a duplicate, the broker responds with the batch's original offset. A successful response therefore does not
        # prove that this attempt appended the batch.
        attempts = [write for write in self._trace.writes if write.error not in _REJECTED_BEFORE_APPEND]
        if not attempts or (len(attempts) > 1 and not attempts[0].offsets):
            return Step(step.title, True)
        place = tr("on {node}").format(node=self._cluster.node_name(attempts[0].node_id))
        return Step(step.title, True, (self._timed(place, attempts[0].appended_ms),))

    def _replicated(self, step: Step) -> Step:
        partition, offset, write = self._partition, self._offset, self._write
        leader = partition.leader if write is None else write.node_id
        copies = sorted(
            replica.node_id
            for replica in partition.replicas.values()
            if replica.node_id != leader and replica.log_end_offset > offset and not 0 <= diverges_at(partition, replica) <= offset
        )
        if (topic := self._cluster.topics.get(partition.topic)) is not None and not topic.has_known_replicas:
            return Step(step.title, False, (tr("not reported"),))
        if not copies:
            return Step(step.title, False, (tr("not yet") if len(partition.replicas) > 1 else tr("no followers"),))
        # List the brokers that have the record now. They did not necessarily have it when the write was acknowledged, because an
        # out-of-sync follower may have received it much later.
        details = [tr("now on {nodes}").format(nodes=party_list(copies, self._cluster.node_name))]
        is_done = offset < partition.high_watermark
        if is_done and write is not None and write.acks < 0 and write.acknowledged_ms and write.completed_ms:
            details.append(tr("entire ISR · {time}").format(time=self._elapsed(write.completed_ms)))
        marks = tuple(Mark(Route("replicate", partition.partition, leader, node_id), 0, self._label, "muted") for node_id in copies)
        return Step(step.title, is_done, tuple(details), marks)

    def _acknowledged(self, step: Step) -> Step:
        if (write := self._write) is None:
            return Step(step.title, False, (tr("unknown") if self._offset < self._partition.high_watermark else tr("not yet"),))
        if write.acks == 0:
            return Step(step.title, False, (tr("not requested (acks=0)"),))
        if write.acknowledged_ms is None:
            return Step(step.title, False, (write.error or tr("no response"),))
        if write.acknowledged_ms > self._cluster.now_ms:
            return Step(step.title, False, (tr("not yet"),))
        mark = Mark(Route("write", write.partition, write.node_id, write.application), 0, ACKNOWLEDGMENT, "ok", is_reversed=True)
        return Step(step.title, True, (self._timed("acks=all" if write.acks < 0 else "acks=1", write.acknowledged_ms),), (mark,))

    def _fetched(self, step: Step, groups: Sequence[ConsumerGroup], is_committed: bool) -> Step:
        details: list[str] = []
        marks: list[Mark] = []
        for read in self._trace.reads:
            consumers = consumers_of(read, groups, self._cluster)
            name = consumers[0].name if len(consumers) == 1 else self._cluster.label_of(read.application)
            details.append(self._timed(tr("by {name}").format(name=name), read.at_ms))
            marks += (Mark(Route("read", read.partition, read.node_id, consumer.key), 0, self._label, "ok") for consumer in consumers)
        if not details:
            return Step(step.title, False, (tr("unknown") if is_committed or self._write is None else tr("not yet"),))
        return Step(step.title, True, tuple(details), tuple(marks))

    def _committed(self, step: Step, groups: Sequence[ConsumerGroup]) -> Step:
        details = []
        archived = []
        for group_id in filter(None, (group.group_id for group in groups)):
            position = self._cluster.groups[group_id].partitions.get(self._partition.topic_partition)
            share = self._cluster.group_tracker.in_flight_records(group_id, self._partition)
            outcome = outcome_of(self._offset, -1 if position is None else position.committed, share)
            if outcome == "committed":
                details.append(self._timed(tr("by {name}").format(name=group_id), self._trace.committed_ms(group_id, self._offset)))
            elif outcome == "archived":
                archived.append(tr("archived by {name}").format(name=group_id))
        return Step(step.title, bool(details), (*details, *archived) or (tr("not yet"),))
