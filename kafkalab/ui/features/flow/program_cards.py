"""Adds the built-in clients' own reports and the controls to the topic diagram's scene. Does not use Qt."""

import time
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.built_in_names import DEMO_APPLICATIONS
from kafkalab.ui.bridge.program_states import plain_state_words, state_words
from kafkalab.ui.bridge.programs import PartitionReport, ProgramSpec, ProgramState, ProgramStatus, RecentRecord
from kafkalab.ui.features.flow.card_buttons import CardButtons
from kafkalab.ui.features.flow.card_notes import (
    crash_note,
    expiry_note,
    repeat_note,
    replaced_note,
    start_note,
    timeout_note,
    unused_partitions_note,
)
from kafkalab.ui.features.flow.controls import Button, ClientControls, ManualCard, Press, ReceivedRecord
from kafkalab.ui.features.flow.manual_card import RECORDS_SHOWN
from kafkalab.ui.features.flow.producer_buffers import VISIBLE_LINGER_MS, buffer_lanes, held_up_records
from kafkalab.ui.features.flow.quick_settings import MANUAL_CONSUMER, joining_values
from kafkalab.ui.features.flow.topic_clients import Consumer, ConsumerGroup, Producer, color_of, one_per_client
from kafkalab.ui.features.flow.topic_scene import TopicScene, broker_of
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import UNKNOWN, format_count, format_offset

if TYPE_CHECKING:
    from kafkalab.lab.workload.status import DemoClient, WorkloadStatus

POSITIONS_MAX: Final = 12


class Demo(NamedTuple):
    status: WorkloadStatus
    waiting: int  # the records that are held up in its producer's buffer


def record_text(record: RecentRecord) -> str:
    return f"{record.key}: {record.value}" if record.key else record.value


def placed_record_text(record: RecentRecord) -> str:
    return f"P{record.partition} #{format_offset(record.offset)}  {record_text(record)}"


class ProgramCards:
    """Describes the cards of the demo's and the built-in clients that use one topic. Each client keeps its card in every state."""

    def __init__(self, cluster: ClusterModel, programs: Sequence[ProgramStatus], demo: Demo | None, buttons: CardButtons) -> None:
        self._cluster = cluster
        self._demo = demo
        self._demo_clients = demo.status.clients if demo else ()
        self._buttons = buttons
        self._verbs = buttons.verbs
        # In a lesson step, notes would give away the answers.
        self._explains = bool(buttons.verbs) and not buttons.is_limited
        self._producers = [program for program in programs if program.spec.kind == "producer" and self._is_shown(program)]
        self._consumers = [program for program in programs if program.spec.kind == "consumer" and self._is_shown(program)]

    def _is_shown(self, program: ProgramStatus) -> bool:
        """A client that has never run has a card only if the user can start it."""
        return "start" in self._verbs or program.state is not ProgramState.STOPPED or bool(program.history)

    def add_to(self, scene: TopicScene) -> TopicScene:
        offer = self._buttons.offer
        adding = offer("+ " + tr("Add producer"), Press("add-producer")) + offer("+ " + tr("Add group"), Press("add-group"))
        if "add-broker" in self._verbs:
            # Include the brokers that have no replica of the topic, because a new broker starts out empty.
            hosts = {broker.node_id for broker in scene.brokers}
            others = (node.node_id for node in self._cluster.brokers if node.node_id not in hosts)
            empty = (broker_of(self._cluster, node_id, [], has_replicas=False) for node_id in others)
            scene = scene._replace(brokers=tuple(sorted((*scene.brokers, *empty), key=lambda broker: broker.node_id)))
        manual = next((each for each in self._consumers if each.spec.is_manual and "poll" in self._verbs), None)
        scene = scene._replace(producers=self._with_producers(scene), groups=self._groups(scene.groups, manual), adding=adding)
        if "poll" not in self._verbs:
            return scene
        return scene._replace(manual=self._unused_manual_card(scene.topic)) if manual is None else self._with_manual(scene, manual)

    def _is_member(self, client_id: str, group_id: str) -> bool:
        group = self._cluster.groups.get(group_id)
        return group is not None and any(member.client_id == client_id for member in group.members)

    def _timeout_note(self, program: ProgramStatus) -> str:
        is_member = self._is_member(program.spec.name, program.spec.text("group.id"))
        return timeout_note(program, time.time() * 1000, is_member=is_member) if self._explains else ""

    # --- producers -----------------------------------------------------------------------------

    def _with_producers(self, scene: TopicScene) -> tuple[Producer, ...]:
        topic = self._cluster.topics.get(scene.topic)
        partition_count = len(topic.partitions) if topic else 0
        cards = {producer.name: producer for producer in scene.producers}
        ours = {self._application_of(each.spec.name, cards): self._producer(each, partition_count) for each in self._producers}
        for client in self._demo_clients:
            if self._demo is not None and not client.group_id:
                ours[DEMO_APPLICATIONS[client.client_id]] = self._demo_producer(self._demo, client, partition_count)
        for name, controls in ours.items():
            card = cards.get(name) or Producer(name, name, "", Link.application(name), is_connected=False)
            cards[name] = card._replace(controls=controls)
        return tuple(card for _, card in sorted(cards.items()))

    def _application_of(self, client_id: str, names: Collection[str]) -> str:
        known = self._cluster.applications
        return next((name for name in names if name in known and client_id in known[name].client_ids), client_id)

    def _demo_producer(self, demo: Demo, client: DemoClient, partition_count: int) -> ClientControls:
        status = demo.status
        name = client.client_id
        settings = self._buttons.setting(Press("configure", name, "rate"), f"{status.rate_per_s:g}", name)
        settings += self._buttons.setting(Press("configure", name, "acks"), status.acks, name)
        state = ProgramState[client.state.upper()]
        controls = _with_state(self._buttons.for_producer(name, state, settings, is_permanent=True), *plain_state_words(state))
        delivered = _delivery_words(status.acknowledged, status.failed, status.acks)
        note = unused_partitions_note(partition_count) if self._explains else ""
        if status.has_just_resumed:
            note = tr("Resumed after a pause. While you were away, retention went on deleting old records.")
        return controls._replace(
            activity=tr("paused until you return") if status.is_paused else delivered,
            waiting=demo.waiting,
            note=note,
        )

    def _producer(self, program: ProgramStatus, partition_count: int) -> ClientControls:
        spec = program.spec
        report = program.report
        controls = self._buttons.for_producer(spec.name, program.state, self._buttons.settings(spec, spec.name), is_permanent=False)
        controls = _with_state(controls, *state_words(program))
        if program.state is ProgramState.CRASHED and report.buffered:
            lost = tr("{count} in the buffer").format(count=format_count(report.buffered))
            controls = controls._replace(state=f"{controls.state} · {lost}")
        # If the user can change linger.ms, the lanes are there beforehand.
        has_lanes = "configure" in self._verbs or spec.number("linger.ms") >= VISIBLE_LINGER_MS
        return controls._replace(
            activity=_delivery_words(report.done, report.failed, spec.text("acks")),
            waiting=held_up_records(program),
            lanes=buffer_lanes(program, partition_count) if has_lanes else (),
        )

    # --- consumers -----------------------------------------------------------------------------

    def _groups(self, known: Sequence[ConsumerGroup], manual: ProgramStatus | None) -> tuple[ConsumerGroup, ...]:
        ours: defaultdict[str, dict[str, ClientControls]] = defaultdict(dict)
        for client in self._demo_clients:
            if client.group_id:
                ours[client.group_id][client.client_id] = self._demo_consumer(client)
        for program in self._consumers:
            ours[program.spec.text("group.id")][program.spec.name] = self._consumer(program, has_own_card=program is manual)
        groups = {group.group_id: group for group in known}
        ungrouped = groups.pop("", None)
        shown = []
        for group_id in sorted(groups.keys() | ours.keys()):
            color = color_of(self._cluster.groups.get(group_id))
            group = groups.get(group_id) or ConsumerGroup(group_id, group_id, None, "", Tone.MUTED, (), color=color)
            shown.append(group._replace(members=self._members(group, ours[group_id]), add=self._add_button(group_id)))
        if ungrouped is not None:
            # A client that has left its group can look like a consumer without one for a while.
            names = {name for clients in ours.values() for name in clients}
            if members := tuple(member for member in ungrouped.members if member.client_id not in names):
                shown.append(ungrouped._replace(members=members))
        return tuple(shown)

    def _members(self, group: ConsumerGroup, ours: Mapping[str, ClientControls]) -> tuple[Consumer, ...]:
        absent = ours.keys() - {member.client_id for member in group.members}
        link = Link.group(group.group_id)
        outside = (
            Consumer((group.group_id, name), name, name, name, link, (), tr("not in the group"), None, frozenset()) for name in absent
        )
        members = []
        for member in one_per_client((*group.members, *outside), ours):
            controls = ours.get(member.client_id)
            if controls is not None and member.is_replaced and self._explains and not controls.note:
                controls = controls._replace(note=replaced_note())
            members.append(member._replace(controls=controls))
        return tuple(members)

    def _add_button(self, group_id: str) -> Button | None:
        can_join = joining_values(group_id, self._cluster.groups.get(group_id)) is not None
        return next(iter(self._buttons.offer("+ " + tr("Add consumer"), Press("add-consumer", group_id), is_enabled=can_join)), None)

    def _demo_consumer(self, client: DemoClient) -> ClientControls:
        state = ProgramState[client.state.upper()]
        controls = _with_state(self._buttons.for_consumer(client.client_id, state, None), *plain_state_words(state))
        if self._explains and state is ProgramState.CRASHED:
            is_member = self._is_member(client.client_id, client.group_id)
            return controls._replace(note=crash_note(client.session_timeout_ms, is_member=is_member))
        return controls

    def _consumer(self, program: ProgramStatus, *, has_own_card: bool) -> ClientControls:
        controls = ClientControls() if has_own_card else self._buttons.for_consumer(program.spec.name, program.state, program)
        record = record_text(max(program.report.recent)) if program.report.recent else ""
        return _with_state(controls, *state_words(program))._replace(activity=record, note=self._timeout_note(program))

    # --- Your consumer -------------------------------------------------------------------------

    def _steps(self, *, can_commit: bool) -> tuple[Button, ...]:
        owner = tr("Your consumer")
        poll = self._buttons.offer(tr("Poll"), Press("poll"), owner=owner)
        return poll + self._buttons.offer(tr("Commit"), Press("commit"), owner=owner, is_enabled=can_commit)

    def _unused_manual_card(self, topic: str) -> ManualCard:
        controls = self._buttons.for_manual(ProgramSpec("", "consumer", topic, MANUAL_CONSUMER), ProgramState.STOPPED, has_partitions=False)
        return ManualCard(
            self._steps(can_commit=False), controls._replace(note=tr("Poll to read a record. It starts at the earliest offset."))
        )

    def _with_manual(self, scene: TopicScene, program: ProgramStatus) -> TopicScene:
        """Add the card of *Your consumer*, which also stands for its group while it has the group to itself."""
        group = next(group for group in scene.groups if group.group_id == program.spec.text("group.id"))
        scene = scene._replace(manual=self._manual_card(program)._replace(lag=group.lag, group_id=group.group_id, color=group.color))
        if any(member.client_id != program.spec.name for member in group.members):
            return scene
        return scene._replace(groups=tuple(other for other in scene.groups if other is not group), manual_members=group.members)

    def _manual_card(self, program: ProgramStatus) -> ManualCard:
        report = program.report
        is_running = program.state is ProgramState.RUNNING
        owned = {each.partition: each for each in sorted(report.partitions)} if is_running else {}
        controls = _with_state(self._buttons.for_manual(program.spec, program.state, has_partitions=bool(owned)), *state_words(program))
        if not controls.state and (report.is_polling or report.last_poll == 0):
            controls = controls._replace(state=tr("polling…") if report.is_polling else tr("no records"), tone=Tone.MUTED)
        if self._explains:
            controls = controls._replace(note=self._manual_note(program, owned.values()))
        recent = sorted(report.recent)[-RECORDS_SHOWN:]
        read_last = recent[-1].partition if recent else -1
        places = sorted(owned.values() if is_running else self._committed(program), key=lambda each: each.partition != read_last)
        return ManualCard(
            self._steps(can_commit=any(each.position >= 0 for each in owned.values())),
            controls,
            tuple(map(_position_words, places[:POSITIONS_MAX])),
            tuple(_received(record, owned[record.partition]) for record in recent if record.partition in owned),
            client_id=program.spec.name,
        )

    def _manual_note(self, program: ProgramStatus, owned: Collection[PartitionReport]) -> str:
        topic = self._cluster.topics.get(program.spec.topic)
        log_starts = {number: each.log_start_offset for number, each in topic.partitions.items()} if topic else {}
        note = expiry_note(owned, log_starts) or start_note(owned, log_starts, program.spec.text("auto.offset.reset"))
        return note or repeat_note(program) or self._timeout_note(program)

    def _committed(self, program: ProgramStatus) -> list[PartitionReport]:
        """Return what outlives a consumer: the offsets that its group has committed."""
        group = self._cluster.groups.get(program.spec.text("group.id"))
        places = [place for place in group.partitions.values() if place.topic == program.spec.topic] if group else []
        return sorted(PartitionReport(place.partition, -1, 0, committed=place.committed) for place in places)


def _with_state(controls: ClientControls, words: str, tone: Tone) -> ClientControls:
    return controls if tone is Tone.OK else controls._replace(state=words, tone=tone)


def _delivery_words(done: int, failed: int, acks: str) -> str:
    """With acks=0, the broker does not acknowledge anything."""
    words = (tr("{count} sent") if acks == "0" else tr("{count} acknowledged")).format(count=format_count(done))
    return f"{words} · " + tr("{count} failed").format(count=format_count(failed)) if failed else words


def _received(record: RecentRecord, partition: PartitionReport) -> ReceivedRecord:
    press = Press("commit", position=(record.partition, record.offset + 1))
    description = tr("Commit offset {offset} of partition {number}").format(offset=record.offset + 1, number=record.partition)
    commit = None if record.offset < partition.committed else Button(tr("Commit"), press, description)
    return ReceivedRecord(placed_record_text(record), commit, record.number, record.partition, record.offset, record.key or record.value)


def _position_words(report: PartitionReport) -> str:
    position, committed = (format_offset(offset) if offset >= 0 else UNKNOWN for offset in (report.position, report.committed))
    return tr("P{number} · position {position} · committed {committed}").format(
        number=report.partition, position=position, committed=committed
    )
