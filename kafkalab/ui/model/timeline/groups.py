"""Timeline rows for consumer group rebalances and coordinator events."""

import re
from typing import Final

from kafkalab.analysis.telemetry.exited_members import ExitedMemberRemoved
from kafkalab.analysis.wording.groups import generation, group_in_state
from kafkalab.common.texts import edited
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Words
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.faults import NameOf
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import REBALANCING, Tone, group_state_word
from kafkalab.ui.model.timeline.rows import EventWriters, JoinedRow, TimelineRow, TimelineRows, dots
from kafkalab.ui.theme.formats import format_ms, join_names

CAUSES_SHOWN_MAX: Final = 3
REBALANCES_MAX: Final = 256
_UUID_TAIL: Final = re.compile(r"-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")


class GroupNarrator:
    """Adds timeline rows for group events."""

    def __init__(self, timeline: TimelineRows, name_of: NameOf) -> None:
        self._timeline = timeline
        self._name_of = name_of
        self._rebalances: dict[str, JoinedRow] = {}  # ongoing rebalances, keyed by group id; ``total`` holds the starting generation
        self.event_writers: Final[EventWriters] = {
            ev.CoordinatorLoaded: self._coordinator_loaded,
            ev.OffsetsReset: self._offsets_reset,
            ExitedMemberRemoved: self._exited_member_removed,
            ev.CoordinatorStalled: self._coordinator_stalled,
            ev.ConsumerProtocolRefused: self._protocol_rejected,
        }

    def group_state_changed(self, event: ev.GroupStateChanged, took_ms: float, *, is_absence: bool) -> None:
        """Handle a group state change. ``took_ms`` is the rebalance duration if the change completed a rebalance, and -1 otherwise.

        :param is_absence: whether the change is a static member's departure or return.
        """
        if is_absence and event.new_state in REBALANCING:
            headline = tr("{group_id} is waiting for a static member").format(group_id=event.group_id)
            self._timeline.add(event, "◌", Tone.TEXT, Words(headline, short_cause(event.cause)), Link.group(event.group_id))
            return
        if event.new_state in REBALANCING:
            self._rebalance_continues(event)
            return
        self._rebalances.pop(event.group_id, None)
        is_stable = event.new_state == "Stable"
        measure = tr("rebalance took {span}").format(span=format_ms(took_ms)) if took_ms >= 0 else ""
        self._tell(event, "●" if is_stable else "◌", Tone.OK if is_stable else Tone.MUTED, measure)

    def _tell(self, event: ev.GroupStateChanged, glyph: str, tone: Tone, *more: str) -> TimelineRow:
        """Add a timeline row for a group state change. The text is the event's log message, minus the names of the old and new states."""
        headline = f"{group_in_state(event, self._timeline.voice)}, {generation(event, self._timeline.voice)}"
        words = Words(headline, short_cause(event.cause), trn("{n} member", "{n} members", event.members), *more)
        return self._timeline.add(event, glyph, tone, words, Link.group(event.group_id))

    def group_state_held(self, event: ev.GroupStateChanged) -> None:
        """Handle a group state change reported by a stale coordinator that has already been replaced."""
        name = self._name_of(event.node_id)
        headline = tr(
            "{name} is no longer the coordinator of {group_id}, but still reports the group as {new_state} in generation {generation}"
        ).format(name=name, group_id=event.group_id, new_state=group_state_word(event.new_state), generation=event.generation)
        self._timeline.add(event, "▲", Tone.MUTED, Words(headline, short_cause(event.cause)), Link.node(event.node_id))

    def _rebalance_continues(self, event: ev.GroupStateChanged) -> None:
        """Record the progress of a rebalance in the timeline. All progress goes into one row, no matter how many members join. A second row
        is added when the rebalance completes.
        """
        cause = short_cause(event.cause)
        course = self._rebalances.get(event.group_id)
        if course is None:
            row = self._tell(event, "◌", Tone.TEXT)
            if len(self._rebalances) >= REBALANCES_MAX:
                self._rebalances.pop(next(iter(self._rebalances)))
            self._rebalances[event.group_id] = JoinedRow(row, [cause], total=event.generation)
            return
        # Record the cause only for state changes that start a rebalance. For CompletingRebalance, the cause is "every member joined", which
        # does not say what triggered the rebalance.
        if event.new_state in ("PreparingRebalance", "Assigning") and cause and cause not in course.names:
            course.names.append(cause)
        generations = f"{course.total} → {event.generation}" if event.generation != course.total else f"{event.generation}"
        detail = dots(join_names(course.names, CAUSES_SHOWN_MAX), trn("{n} member", "{n} members", event.members))
        self._timeline.rewrite(
            course.row,
            tr("{group_id} rebalancing, {epoch}").format(
                group_id=event.group_id, epoch=generation(event, self._timeline.voice, generations)
            ),
            detail,
        )

    def _exited_member_removed(self, event: ExitedMemberRemoved) -> None:
        self._timeline.tell(event, "⇄", Tone.TEXT, Link.group(event.group_id))

    def _offsets_reset(self, event: ev.OffsetsReset) -> None:
        self._timeline.tell(event, "⇄", Tone.TEXT, Link.group(event.group_id))

    def _coordinator_loaded(self, event: ev.CoordinatorLoaded) -> None:
        key: tuple[object, ...] = ("coordinator", event.node_id)
        name = self._name_of(event.node_id)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "✓", Tone.MUTED, Link.of_partition("__consumer_offsets", event.partition))
            self._timeline.keep_joinable(key, row, str(event.partition), total=event.groups)
            return
        joined.names.append(str(event.partition))
        joined.total += event.groups
        headline = tr("{name} is the coordinator for {count} partitions of __consumer_offsets").format(name=name, count=len(joined.names))
        self._timeline.rewrite(joined.row, headline, trn("{n} group", "{n} groups", joined.total))

    def _protocol_rejected(self, event: ev.ConsumerProtocolRefused) -> None:
        key: tuple[object, ...] = ("protocol refused", event.client_id, event.group_id)
        if self._timeline.joinable(key, event) is None:
            self._timeline.keep_joinable(key, self._timeline.tell(event, "✕", Tone.ERROR, Link.node(event.node_id)), "")

    def _coordinator_stalled(self, event: ev.CoordinatorStalled) -> None:
        key: tuple[object, ...] = ("stalled", event.node_id, event.topic)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "▲", Tone.WARN, Link.of_partition(event.topic, event.partition))
            self._timeline.keep_joinable(key, row, "")
            return
        joined.total += 1
        headline = tr("coordinator {name} cannot write to {count} partitions of {topic}")
        self._timeline.rewrite(
            joined.row, headline.format(name=self._name_of(event.node_id), count=joined.total, topic=event.topic), joined.row.detail
        )


def short_cause(cause: str) -> str:
    """Translate the reason for a group event, and shorten any member ids in it by removing their UUID suffixes."""
    return tr_message(edited(cause, lambda value: _UUID_TAIL.sub("", value)))
