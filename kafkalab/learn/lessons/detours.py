"""Notices what the learner does although the current step does not ask for it, and works out how to undo it.

The baseline is the cluster at the start of the step. Anything that the step's own commands act on is left to the step's conditions.
A command whose effect is not watched here gets a general remark. A repeated action or another solution gets none.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from typing import Final, NamedTuple

from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import setting_text
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.snapshot import NodeSnapshot
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.events import Event, LogDirectoryFailed, NodeCrashed, SettingsChanged, TopicDeleted
from kafkalab.engine.telemetry.levels import ClockKey, LinksKey, RulesKey
from kafkalab.lab.workload.orders import ClientCommands
from kafkalab.lab.workload.programs.program import ProgramState
from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.lesson import Lesson, LessonStep
from kafkalab.learn.lessons.orders import CommandOrder, LessonOrder, is_same_call
from kafkalab.learn.lessons.readings import Situation
from kafkalab.learn.lessons.stage import LessonStage

_CLIENTS: Final = -1
_NODE_FAULTS: Final = ("kill", "stop", "pause", "power_loss")
_LINK_COMMANDS: Final = frozenset({"isolate", "cut", "delay", "lose", "slow", "heal"})
_RULE_COMMANDS: Final = frozenset({"add_rule", "break_client"})
_DISK_FAULTS: Final = frozenset({"fill_disk", "break_disk"})
_CONFIG_COMMANDS: Final = frozenset({"alter_topic", "alter_brokers"})
_CLIENT_STARTS: Final = frozenset({"start_producer", "start_consumer", "start_program"})
_CLIENT_ENDS: Final = frozenset({"stop_program", "crash_program", "remove_program"})
_WATCHED: Final = frozenset(
    {*_NODE_FAULTS, *_LINK_COMMANDS, *_RULE_COMMANDS, *_DISK_FAULTS, *_CONFIG_COMMANDS}
    | {"restart", "resume", "heal_disk", "jump_clock", "delete_topic"}
)
"""The commands that need no general remark, because their effect gets one for as long as it lasts."""
_DOWN: Final = ("killed", "stopped", "paused")
_NOT_RUNNING: Final = (ProgramState.STOPPED, ProgramState.CRASHED)
_RESTARTING_VERBS: Final = frozenset({"migrate-to-kraft", "roll-back-migration", "remove-broker", "remove-controller", "set-rack"})
"""Commands that stop nodes which they do not name, or that go on doing so after their step has ended."""


class Detour(NamedTuple):
    """Something that the learner did in addition to the step."""

    remark: str  # empty if it is no mistake, and only has to be tidied up
    undo: Callable[[], object] | None


class Detours:
    """Watches one step.

    :param previous: the watcher of the step before, whose action a second click may repeat in this step.
    """

    def __init__(self, lesson: Lesson, index: int, stage: LessonStage, start: Situation, previous: Detours | None = None) -> None:
        self._step, self._stage, self._start = lesson.steps[index], stage, start.now
        self._is_task = lesson.is_task(index)
        verbs = {str(order.words[0]) for step in lesson.steps[: index + 1] for order in _commands(step)}
        self._watches_nodes = not verbs & _RESTARTING_VERBS
        self._configs_before = _created_configs(lesson, index, start) | _configs_set(start.now.events)
        self._commands: set[str] = set()
        self._targets: set[object] = set()
        self._victims = {call.values["node_id"] for call in self._calls(start) if call.name in _NODE_FAULTS}
        self._now = self._kept = start.now
        """What is down or cut in ``_kept`` must stay so."""
        self._is_complete = False
        self._strays: list[Call] = []
        self._faulty_disks: set[int] = set()
        self._own_calls = list(self._calls(start))
        """The step's commands, as written in the lesson and as the learner ran them."""
        self._earlier_calls: list[Call] = [] if previous is None else previous._own_calls
        self._ended_clients = {call.values["name"] for call in self._own_calls if call.name in _CLIENT_ENDS}
        solutions = (self._step.do, *self._step.alternatives)
        self._starts_max = max(sum(call.name in _CLIENT_STARTS for call in _calls_of(orders, start)) for orders in solutions)
        self.find(start)

    def note(self, call: Call) -> None:
        """Call this for each cluster command that the learner runs."""
        if call.name == "heal_disk" and not self._has_failed_disk(call.values["node_id"]):
            self._faulty_disks.discard(call.values["node_id"])
        if call.name in self._commands and not self._is_complete:
            self._own_calls.append(call)
            return
        if call.name in _DISK_FAULTS:
            self._faulty_disks.add(call.values["node_id"])
        elif call.name not in _WATCHED and not any(is_same_call(call, own) for own in (*self._own_calls, *self._earlier_calls)):
            self._strays.append(call)

    def find(self, situation: Situation) -> list[Detour]:
        """Return the detours that are in effect."""
        # A placeholder such as {down-node} changes its value during the step, so collect every value.
        for call in self._calls(situation):
            self._commands.add(call.name)
            self._targets.update(call.values[name] for name in ("node_id", "name", "program") if name in call.values)
        now = self._now = situation.now
        faults = (self._links(now), self._rules(now), self._disks(now), self._clocks(now), self._nodes(now), self._topics(now))
        # In a task, any change may be part of the learner's own solution.
        changes = () if self._is_task else (self._repairs(now), self._configs(now), self._programs(now), self._other_commands())
        return [detour for found in (*faults, *changes) for detour in found]

    def complete(self, now: Facts) -> None:
        """Call this when the step is complete. Its faults must now last until the next step. If the learner took down another node than the
        suggested one, that node stays down. The same goes for clients.
        """
        self._kept, self._is_complete = now, True
        # One of these may have been the learner's own way to solve the step.
        self._own_calls += self._strays
        self._strays.clear()
        taken_down = {node.node_id for node in self._taken_down(now)}
        if self._victims and not self._victims & taken_down:
            self._targets |= taken_down
        ended = _running_clients(self._start) - _running_clients(now)
        if self._ended_clients and not self._ended_clients & ended:
            self._targets |= ended
        self._keep_added_clients(now)

    def _keep_added_clients(self, now: Facts) -> None:
        """Keep as many of the learner's new clients as the step's solution starts. The newest are the ones that solved the step."""
        started = _running_clients(now) - _running_clients(self._start)
        room = self._starts_max - len(started & self._targets)
        added = [name for name in reversed(list(now.programs)) if name not in self._start.programs and name not in self._targets]
        self._targets.update(added[: max(room, 0)])

    def _calls(self, situation: Situation) -> Iterator[Call]:
        return _calls_of(_commands(self._step), situation)

    def _taken_down(self, now: Facts) -> list[NodeSnapshot]:
        running = {node.node_id for node in self._start.snapshot.nodes if node.is_running}
        return [node for node in now.snapshot.nodes if node.node_id in running and node.state in _DOWN]

    def _nodes(self, now: Facts) -> Iterator[Detour]:
        cluster = self._stage.cluster
        # Brokers cannot start without their controllers or ZooKeeper servers.
        for node in sorted(self._taken_down(now), key=lambda node: "broker" in node.roles):
            if self._watches_nodes and node.node_id not in self._targets:
                text = translatable("This step is not about {name}, which is no longer running.")
                undo = cluster.resume if node.state == "paused" else cluster.restart
                yield Detour(text.format(name=_name_of(node)), partial(undo, node.node_id))

    def _repairs(self, now: Facts) -> Iterator[Detour]:
        """Find the lesson's own faults that the learner has ended too early."""
        cluster, running = self._stage.cluster, {node.node_id for node in now.snapshot.nodes if node.is_running}
        was_down = {node.node_id for node in self._start.snapshot.nodes if node.state in _DOWN}
        # Until the step is complete, the learner may still be trying out its commands.
        kept_down = was_down | self._targets if self._is_complete else was_down - self._targets
        for node in self._kept.snapshot.nodes if self._watches_nodes else ():
            if node.state in _DOWN and node.node_id in kept_down & running:
                undo = {"killed": cluster.kill, "stopped": cluster.stop, "paused": cluster.pause}[node.state]
                yield Detour(_too_early(_name_of(node)), partial(undo, node.node_id))
        is_own = bool(self._commands & _LINK_COMMANDS)
        cut = _cut_links(self._kept if is_own else self._start) if self._is_complete or not is_own else set()
        for ends in sorted(cut - _cut_links(now)):
            recut = partial(cluster.cut, *("clients" if end == _CLIENTS else end for end in ends))
            yield Detour(translatable("The lesson still needs the network fault that was cleared."), recut)

    def _disks(self, now: Facts) -> Iterator[Detour]:
        for node in now.snapshot.nodes:
            if node.node_id in self._faulty_disks:
                text = translatable("This step does not need a disk fault on {name}.")
                yield Detour(text.format(name=_name_of(node)), partial(self._repair_disk, node.node_id))

    def _has_failed_disk(self, node_id: int) -> bool:
        return any(
            isinstance(event, LogDirectoryFailed | NodeCrashed) and event.node_id == node_id for event in self._new_events(self._now)
        )

    def _repair_disk(self, node_id: int) -> None:
        cluster = self._stage.cluster
        cluster.heal_disk(node_id)
        # The directory may have failed since the last snapshot.
        self._now = self._now.observer.look(is_exact=True)
        if self._has_failed_disk(node_id):
            # A failed log directory stays offline until the node restarts. The node may have crashed already.
            with suppress(HostError):
                cluster.kill(node_id)
            cluster.restart(node_id)
        self._faulty_disks.discard(node_id)

    def _clocks(self, now: Facts) -> Iterator[Detour]:
        for node in () if "jump_clock" in self._commands else now.snapshot.nodes:
            if abs(seconds := _skew_s(self._start, node.node_id) - _skew_s(now, node.node_id)) >= 0.001:
                text = translatable("This step does not need a clock jump on {name}.")
                yield Detour(text.format(name=_name_of(node)), partial(self._stage.cluster.jump_clock, node.node_id, seconds))

    def _configs(self, now: Facts) -> Iterator[Detour]:
        if self._commands & _CONFIG_COMMANDS or not (changed := _configs_set(self._new_events(now))):
            return
        cluster, before = self._stage.cluster, self._configs_before
        for (kind, name, key), value in changed.items():
            if (old := before.get((kind, name, key))) == value or (kind == "topic" and name not in self._start.snapshot.topics):
                continue
            alter = (
                partial(cluster.alter_topic, name) if kind == "topic" else cluster.alter_brokers if (kind, name) == ("broker", "") else None
            )
            text = translatable("This step does not need a change to {setting}.").format(setting=key)
            yield Detour(text, None if alter is None else partial(alter, {key: old}))

    def _new_events(self, now: Facts) -> list[Event]:
        return now.observer.events.between(self._start.events_end, now.events_end)

    def _other_commands(self) -> Iterator[Detour]:
        for call in self._strays:
            yield Detour(
                translatable("This step does not need “{action}”. You can go on, or restart the step.").format(action=call.text()), None
            )

    def _links(self, now: Facts) -> Iterator[Detour]:
        added = _faulty_links(now) - _faulty_links(self._start)
        for low, high in sorted(() if self._commands & _LINK_COMMANDS else added):
            heal = partial(self._stage.cluster.heal, high, "clients" if low == _CLIENTS else low)
            yield Detour(translatable("This step does not need a network fault."), heal)

    def _rules(self, now: Facts) -> Iterator[Detour]:
        for rule_id in sorted(() if self._commands & _RULE_COMMANDS else _rule_ids(now) - _rule_ids(self._start)):
            yield Detour(translatable("This step does not need another fault rule."), partial(self._stage.cluster.remove_rule, rule_id))

    def _topics(self, now: Facts) -> Iterator[Detour]:
        for name in self._start.snapshot.topics:
            if name not in now.snapshot.topics and "delete_topic" not in self._commands and _was_deleted(name, now):
                yield Detour(translatable("The topic {topic} was deleted, and the lesson may need it.").format(topic=name), None)

    def _programs(self, now: Facts) -> Iterator[Detour]:
        clients, may_start = ClientCommands(self._stage.roster), bool(self._commands & _CLIENT_STARTS)
        for name in sorted({*self._start.programs, *now.programs} - self._targets):
            before, after = self._start.programs.get(name), now.programs.get(name)
            if before is None:
                remove = partial(clients.remove_program, name)
                if self._is_complete and (may_start or name in self._kept.programs):
                    yield Detour("", remove)
                elif not may_start:
                    yield Detour(translatable("This step does not need the client {name}.").format(name=name), remove)
            elif after is None or after.state in _NOT_RUNNING:
                # A client with a record limit stops by itself.
                if before.state is ProgramState.RUNNING and not _has_limit(before.spec):
                    text = translatable("This step is not about {name}, which is no longer running.")
                    yield Detour(text.format(name=name), partial(self._start_again, before.spec))
            elif before.state in _NOT_RUNNING:
                if not may_start:
                    yield Detour(_too_early(name), partial(clients.stop_program, name))
            elif before.spec != after.spec:
                text = translatable("This step does not need a change to {setting}.")
                yield Detour(text.format(setting=name), partial(self._start_again, before.spec))

    def _start_again(self, spec: ProgramSpec) -> None:
        roster = self._stage.roster
        roster.change(roster.named(spec.name) or roster.add(spec), spec)
        ClientCommands(roster).start_program(spec.name)


def _name_of(node: NodeSnapshot) -> str:
    return (translatable("broker {id}") if "broker" in node.roles else translatable("node {id}")).format(id=node.node_id)


def _too_early(name: str) -> str:
    return translatable("It is too early to start {name}.").format(name=name)


def _skew_s(facts: Facts, node_id: int) -> float:
    level = facts.view.get(ClockKey(node_id))
    return 0.0 if level is None else level.offset_seconds


def _created_configs(lesson: Lesson, index: int, situation: Situation) -> dict[tuple[str, str, str], str | None]:
    """Return the configs with which the lesson has created its topics, because no event reports them."""
    orders = (order for step in (lesson.head, *lesson.steps[: index + 1]) for order in (*step.prepare, *step.do))
    topics = (call.values for call in _calls_of(orders, situation) if call.name == "create_topic")
    return {("topic", topic["name"], key): setting_text(value) for topic in topics for key, value in (topic["config"] or {}).items()}


def _configs_set(events: Iterable[Event]) -> dict[tuple[str, str, str], str | None]:
    """Return the last value that each config was given, by the resource's kind, the resource's name and the config's name."""
    changes = (event for event in events if isinstance(event, SettingsChanged))
    return {(event.kind, event.name, change.name): change.value for event in changes for change in event.changes}


def _cut_links(facts: Facts) -> set[tuple[int, int]]:
    level = facts.view.get(LinksKey())
    return {(link.source, link.target) for link in (() if level is None else level.links) if link.is_cut}


def _calls_of(orders: Iterable[LessonOrder], situation: Situation) -> Iterator[Call]:
    for order in orders:
        # A placeholder may not have a value yet.
        with suppress(ValueError):
            if isinstance(order, CommandOrder):
                yield order.call(situation)


def _commands(step: LessonStep) -> list[CommandOrder]:
    orders = (*step.do, *step.test, *step.form, *(order for alternative in step.alternatives for order in alternative))
    return [order for order in orders if isinstance(order, CommandOrder)]


def _was_deleted(topic: str, facts: Facts) -> bool:
    return any(isinstance(event, TopicDeleted) and event.topic == topic for event in facts.events)


def _running_clients(facts: Facts) -> set[str]:
    return {name for name, status in facts.programs.items() if status.state not in _NOT_RUNNING}


def _has_limit(spec: ProgramSpec) -> bool:
    return spec.values.get("count", "0").strip() != "0"


def _faulty_links(facts: Facts) -> set[tuple[int, int]]:
    level = facts.view.get(LinksKey())
    return {(min(link.source, link.target), max(link.source, link.target)) for link in (() if level is None else level.links)}


def _rule_ids(facts: Facts) -> set[int]:
    level = facts.view.get(RulesKey())
    return {rule.id for rule in (() if level is None else level.rules)}
