"""Measures the impact of each broker outage: how long partitions had no leader, and how long producers got no response."""

from dataclasses import dataclass, field
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.elections import LeaderElection
from kafkalab.ui.theme.formats import format_rounded_seconds

FIRST_WRITE_WINDOW_MS: Final = 10_000.0
SEVERAL_WITHIN_MS: Final = 60_000.0
"""If several broker outages start within this time, each outage is labeled with its broker's name so that they can be told apart."""
TOGETHER_MS: Final = 100.0
"""Partitions on which writes resume within this interval of each other are reported with a single time."""


@dataclass(slots=True)
class Outage:
    """An outage of one broker."""

    at_ms: float
    writers: frozenset[str] = frozenset()  # client ids that were producing when the outage started
    written: frozenset[tuple[str, str]] = frozenset()  # (application, topic) for the topics that running applications had written to
    leaderless: set[TopicPartition] = field(default_factory=set)  # the partitions that the broker led, until they have a leader again
    epochs: dict[TopicPartition, int] = field(default_factory=dict)  # the leader epochs in which those partitions regained a leader
    led_after_ms: float = -1.0  # time until every affected partition had a new leader; -1 if still waiting or if no partition was affected
    written_after_ms: float = -1.0  # time until the first write was acknowledged by a new leader; -1 until then
    last_written_after_ms: float = -1.0  # time until the last affected partition had its first write
    is_superseded: bool = False  # a later outage has come and gone, so these times no longer describe the last interruption

    @property
    def resumed_words(self) -> str:
        """Say when writes resumed, in the same words for every view. Empty until they have resumed."""
        if self.written_after_ms < 0:
            return ""
        last = format_rounded_seconds(self.last_written_after_ms)
        if self.last_written_after_ms - self.written_after_ms < TOGETHER_MS:
            return tr("writes resumed {span} after the failure").format(span=last)
        return tr("writes resumed {first} to {last} after the failure").format(
            first=format_rounded_seconds(self.written_after_ms), last=last
        )

    def write_acknowledged(self, after_ms: float) -> bool:
        """Record the delay between the start of the outage and a new leader's first acknowledged write. Returns True if this is the
        shortest or the longest delay so far.
        """
        is_first = not 0 <= self.written_after_ms <= after_ms
        is_last = after_ms > self.last_written_after_ms
        if is_first:
            self.written_after_ms = after_ms
        if is_last:
            self.last_written_after_ms = after_ms
        return is_first or is_last

    def was_writing(self, event: ev.FirstWriteAcknowledged) -> bool:
        """Whether the sender of a write was already writing to its topic. Unrelated applications often share a default client id."""
        return event.client_id in self.writers and (not event.application or (event.application, event.topic) in self.written)


class Outages:
    """The offline brokers and the impact of each outage."""

    def __init__(self) -> None:
        self.by_broker: dict[int, Outage] = {}

    def begin(self, broker_id: int, outage: Outage) -> None:
        """Record the start of a broker outage."""
        self.by_broker[broker_id] = outage

    def end(self, broker_id: int) -> None:
        """Forget the outage of a broker that is back in service."""
        if (ended := self.by_broker.pop(broker_id, None)) is not None:
            for outage in self.by_broker.values():
                outage.is_superseded |= 0 <= outage.led_after_ms < ended.at_ms - outage.at_ms

    def are_several(self, at_ms: float) -> bool:
        """Whether more than one broker outage started shortly before ``at_ms``."""
        return sum(at_ms - outage.at_ms < SEVERAL_WITHIN_MS for outage in self.by_broker.values()) > 1

    def leader_restored(self, tp: TopicPartition, epoch: int, gap_ms: float) -> None:
        """Record that a partition regained a leader after ``gap_ms``."""
        for outage in self.by_broker.values():
            if tp in outage.leaderless:
                outage.leaderless.remove(tp)
                outage.epochs[tp] = epoch
                outage.led_after_ms = max(outage.led_after_ms, gap_ms)

    def first_write_acknowledged(self, event: ev.FirstWriteAcknowledged, election: LeaderElection) -> list[int]:
        """Record a new leader's first acknowledged write, and return the brokers whose recovery times have changed."""
        changed = []
        for broker_id, outage in self.by_broker.items():
            if outage.epochs.get(TopicPartition(event.topic, event.partition)) != event.leader_epoch:
                continue
            # Use this write to measure the outage only if its client was probably waiting for the new leader. A client that was idle before
            # the outage may simply have had nothing to write until now.
            waited = outage.was_writing(event) or (not outage.writers and event.at_ms - election.at_ms <= FIRST_WRITE_WINDOW_MS)
            if waited and outage.write_acknowledged(event.at_ms - outage.at_ms):
                changed.append(broker_id)
        return changed
