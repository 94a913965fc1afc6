"""Timeline rows for topic and partition events: config, leader and ISR changes, reassignments, and each client's first acknowledged
write.
"""

from typing import Final

from kafkalab.analysis.wording.partitions import partition_changed
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Words
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.elections import METHODS, LeaderElection
from kafkalab.ui.model.core.failover import FailoverHistory
from kafkalab.ui.model.core.faults import NameOf
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.outages import FIRST_WRITE_WINDOW_MS
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.state.partitions import OWN_PREFIX, Partitions
from kafkalab.ui.model.timeline.rows import NAMES_SHOWN_MAX, EventWriters, JoinedRow, TimelineRows, dots, partition_names
from kafkalab.ui.theme.formats import format_ms, format_offset, format_seconds, join_names


class PartitionNarrator:
    """Adds timeline rows for topic and partition events."""

    def __init__(self, timeline: TimelineRows, failover: FailoverHistory, partitions: Partitions, name_of: NameOf) -> None:
        self._timeline = timeline
        self._name_of = name_of
        self._failover = failover
        self._partitions = partitions
        self.event_writers: Final[EventWriters] = {
            ev.TopicCreated: self._topic_created,
            ev.TopicCreationFailed: self._topic_creation_failed,
            ev.TopicDeleted: self._topic_deleted,
            ev.SettingsChanged: self._settings_changed,
            ev.FeatureLevelsSet: self._feature_levels_set,
            ev.PartitionsAdded: self._partitions_added,
            ev.ReassignmentChanged: self._reassignment_changed,
            ev.FirstWriteAcknowledged: self._first_write,
        }

    def _topic_created(self, event: ev.TopicCreated) -> None:
        self._timeline.tell(event, "✓", Tone.TEXT, Link.topic(event.topic))

    def _topic_creation_failed(self, event: ev.TopicCreationFailed) -> None:
        if event.error == Errors.TOPIC_ALREADY_EXISTS.name:
            return  # Do not add a timeline row, because many applications try to create their topics on every startup.
        # Merge failures with the same cause into one row. Clients may ask several brokers to create the same topic, and many topics may
        # fail for the same reason.
        key: tuple[object, ...] = ("not created", event.cause)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "✕", Tone.WARN, Link.node(event.node_id))
            self._timeline.keep_joinable(key, row, event.topic)
        elif event.topic not in joined.names:
            joined.names.append(event.topic)
            headline = tr("cannot create topics requested by clients: {names}").format(names=join_names(joined.names, NAMES_SHOWN_MAX))
            self._timeline.rewrite(joined.row, headline, joined.row.detail)

    def _topic_deleted(self, event: ev.TopicDeleted) -> None:
        self._timeline.tell(event, "✕", Tone.TEXT, Link.topic(event.topic))

    def _settings_changed(self, event: ev.SettingsChanged) -> None:
        if event.kind == "broker" and event.name.isdecimal():
            link = Link.node(int(event.name))
        else:
            link = Link.topic(event.name) if event.kind == "topic" else Link.group(event.name) if event.kind == "group" else Link.cluster()
        self._timeline.tell(event, "✓", Tone.TEXT, link)

    def _feature_levels_set(self, event: ev.FeatureLevelsSet) -> None:
        self._timeline.tell(event, "✓", Tone.TEXT, Link.cluster())

    def _partitions_added(self, event: ev.PartitionsAdded) -> None:
        self._timeline.tell(event, "✓", Tone.TEXT, Link.topic(event.topic))

    def _reassignment_changed(self, event: ev.ReassignmentChanged) -> None:
        tone = Tone.ACCENT if event.state in ("started", "changed") else Tone.TEXT
        self._timeline.tell(event, "⇄", tone, Link.of_partition(event.topic, event.partition))

    def partition_changed(self, event: ev.PartitionChanged, election: LeaderElection | None) -> None:
        """Handle a leader, ISR or ELR change. ``election`` is None if the leader is unchanged, or if a more recent election has already
        been recorded.
        """
        if election is not None:
            self._mark_election(event, election)
        if event.topic.startswith(OWN_PREFIX):
            return
        if event.old_leader != event.new_leader:
            self._leader_changed(event, election)
        elif event.old_isr != event.new_isr:
            self._isr_changed(event)
        elif event.old_elr != event.new_elr:
            self._elr_changed(event)

    def _mark_election(self, event: ev.PartitionChanged, election: LeaderElection) -> None:
        if election.leader >= 0 and not self._partitions.topics[event.topic].internal:
            self._failover.count_election(event.at_ms)
        if election.loss_words:
            # Data loss is the most severe outcome of an election, so it gets its own marker in the failover view.
            words = f"{event.topic}-{event.partition} {election.sign.words}: {election.loss_words}"
            self._failover.mark(event.at_ms, words, election.sign.tone, Link.of_partition(event.topic, event.partition))

    def _leader_changed(self, event: ev.PartitionChanged, election: LeaderElection | None) -> None:
        name = f"{event.topic}-{event.partition}"
        # Give each internal topic a separate row. Internal topics have many partitions, which would crowd out the user's topics in a shared
        # row.
        lost = event.new_leader < 0
        key: tuple[object, ...] = ("leader", event.cause, event.election, lost, event.topic if event.topic.startswith("__") else "")
        first = self._timeline.joinable(key, event)
        if first is not None:
            self._more_leaders_changed(event, name, first)
            return
        gap = tr("leaderless for {span}").format(span=format_seconds(election.gap_ms)) if election and election.gap_ms >= 0 else ""
        words = partition_changed(event, self._timeline.voice, gap=gap, loss=None if election is None else election.loss_words)
        tone = METHODS[event.election].tone if event.election in METHODS else Tone.TEXT
        link = Link.of_partition(event.topic, event.partition)
        row = self._timeline.add(event, "✕" if lost else "◆", Tone.ERROR if lost else tone, words, link)
        self._timeline.keep_joinable(key, row, name)

    def _more_leaders_changed(self, event: ev.PartitionChanged, name: str, first: JoinedRow) -> None:
        key = ("leaders", first.row.at_ms, first.names[0])
        more = self._timeline.joinable(key, event)
        if more is None:
            row = self._timeline.add(event, first.row.glyph, first.row.tone, Words(""), Link.of_partition(event.topic, event.partition))
            row.count = 0
            more = self._timeline.keep_joinable(key, row, name, _leader(event.new_leader), 0)
        else:
            more.names.append(name)
            more.others.append(_leader(event.new_leader))
        more.total += 1
        names = partition_names(more.names)
        if event.new_leader < 0:
            headline = tr("{names}: no leader").format(names=names)
        elif len(more.names) <= NAMES_SHOWN_MAX:
            headline = trn("{names}: new leader {ids}", "{names}: new leaders {ids}", more.total, names=names, ids=", ".join(more.others))
        else:
            headline = tr("{names}: new leaders").format(names=names)
        self._timeline.rewrite(more.row, headline, tr("same cause as {partition}").format(partition=first.names[0]))

    def _isr_changed(self, event: ev.PartitionChanged) -> None:
        name = f"{event.topic}-{event.partition}"
        came = tuple(node for node in event.new_isr if node not in event.old_isr)
        left = tuple(node for node in event.old_isr if node not in event.new_isr)
        key: tuple[object, ...] = ("isr", came, left, event.cause, event.topic if event.topic.startswith("__") else "")
        joined = self._timeline.joinable(key, event)
        if joined is None:
            grew = bool(came) and not left
            link = Link.of_partition(event.topic, event.partition)
            row = self._timeline.tell(event, "●" if grew else "○", Tone.OK if grew else Tone.WARN, link)
            self._timeline.keep_joinable(key, row, name)
            return
        joined.names.append(name)
        moves = []
        if came:
            moves.append(tr("{came} joined the ISR").format(came=", ".join(map(self._name_of, came))))
        if left:
            moves.append(tr("{left} left the ISR").format(left=", ".join(map(self._name_of, left))))
        headline = f"{partition_names(joined.names)}: {', '.join(moves)}"
        self._timeline.rewrite(
            joined.row, headline, dots(tr_message(event.cause), trn("{n} partition", "{n} partitions", len(joined.names)))
        )

    def _elr_changed(self, event: ev.PartitionChanged) -> None:
        """Handle a change that affects only the eligible leader replicas."""
        shrank = len(event.new_elr) < len(event.old_elr)
        link = Link.of_partition(event.topic, event.partition)
        self._timeline.tell(event, "▲" if shrank else "●", Tone.WARN if shrank else Tone.TEXT, link)

    def _first_write(self, event: ev.FirstWriteAcknowledged) -> None:
        client = self._timeline.voice.client(event.application, event.writer) or tr("a client")
        key: tuple[object, ...] = ("first write", client)
        place = f"{event.topic}-{event.partition} @ {format_offset(event.offset)}"
        joined = self._timeline.joinable(key, event)
        if joined is None:
            partition = self._partitions.find(event.topic, event.partition)
            # A new partition has no election time, because its initial leader is assigned without an election.
            since = -1.0 if partition is None or partition.election is None else partition.elected_at_ms
            # Show the delay between the election and the write only if it is short. A long delay may simply mean that the producer started
            # later.
            follows_election = 0 <= since <= event.at_ms <= since + FIRST_WRITE_WINDOW_MS
            after = tr("{span} after the election").format(span=format_ms(event.at_ms - since)) if follows_election else ""
            row = self._timeline.tell(event, "✓", Tone.OK, Link.of_partition(event.topic, event.partition), after)
            self._timeline.keep_joinable(key, row, place)
            return
        joined.names.append(place)
        detail = join_names(joined.names, 3)
        self._timeline.rewrite(
            joined.row,
            trn(
                "{client}: first writes acknowledged on {n} partition",
                "{client}: first writes acknowledged on {n} partitions",
                len(joined.names),
                client=client,
            ),
            detail,
        )


def _leader(node_id: int) -> str:
    return tr("none") if node_id < 0 else str(node_id)
