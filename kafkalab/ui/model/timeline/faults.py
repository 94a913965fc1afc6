"""Shows injected network, clock and request faults in the timeline and the failover view.

Changes that come from one command share one timeline row. For example, isolating a node from five others cuts five links but adds a single
row.
"""

from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.wording.faults import cut_off
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.rules import HeldEnded, RuleChanged, RuleHit
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.failover import FailoverHistory, Mark
from kafkalab.ui.model.core.faults import CLIENTS, NameOf, pair_of, party_list, party_name
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRow, TimelineRows

ONE_COMMAND_MS: Final = 100.0
"""Network link changes within this time of each other are assumed to come from the same command."""


@dataclass(slots=True)
class _Command:
    key: tuple[object, ...]
    row: TimelineRow
    mark: Mark
    pairs: list[tuple[int, int]] = field(default_factory=list)


class FaultNarrator:
    """Adds timeline rows for injected faults."""

    def __init__(self, timeline: TimelineRows, failover: FailoverHistory, name_of: NameOf) -> None:
        self._timeline = timeline
        self._failover = failover
        self._name_of = name_of
        self._last: _Command | None = None
        self.event_writers: Final[EventWriters] = {
            ev.LinkCut: self._link_cut,
            ev.LinkImpaired: self._link_impaired,
            ev.LinkHealed: self._link_healed,
            ev.ClockJumped: self._clock_jumped,
            RuleChanged: self._rule_changed,
            RuleHit: self._rule_hit,
            HeldEnded: self._held_ended,
        }

    def _link_cut(self, event: ev.LinkCut) -> None:
        command = self._joinable_command(("cut", event.source, event.both_ways, event.cause), event)
        source = self._endpoint_name(event.source)
        if command is None:
            target = self._endpoint_name(event.target)
            link = _link(event.source, event.target)
            row = self._timeline.tell(event, "⊘", Tone.ERROR, link)
            sign = "–" if event.both_ways else "→"
            mark = self._failover.mark(
                event.at_ms, tr("link {source} {sign} {target} cut").format(source=source, sign=sign, target=target), Tone.ERROR, link
            )
            self._remember_command(("cut", event.source, event.both_ways, event.cause), row, mark, event)
            return
        command.pairs.append((event.source, event.target))
        headline = cut_off(event, [target for _, target in command.pairs], self._timeline.voice)
        self._timeline.rewrite(command.row, headline, command.row.detail)
        command.row.link = Link.node(event.source)
        self._failover.relabel(
            command.mark,
            tr("{source} isolated").format(source=source) if event.both_ways else tr("{source} cannot send").format(source=source),
            command.row.link,
        )

    def _link_impaired(self, event: ev.LinkImpaired) -> None:
        self._timeline.tell(event, "▲", Tone.WARN, _link(event.source, event.target))

    def _link_healed(self, event: ev.LinkHealed) -> None:
        key = ("healed", event.cause)
        command = self._joinable_command(key, event)
        if command is None:
            link = _link(event.source, event.target)
            source, target = (self._endpoint_name(party) for party in pair_of(event.source, event.target))
            row = self._timeline.tell(event, "✓", Tone.OK, link)
            mark = self._failover.mark(event.at_ms, tr("{source} – {target} healed").format(source=source, target=target), Tone.OK, link)
            self._remember_command(key, row, mark, event)
            return
        command.pairs.append((event.source, event.target))
        common = set.intersection(*(set(pair) for pair in command.pairs)) - {CLIENTS}
        if common:
            party = common.pop()
            others = [first if other == party else other for first, other in command.pairs]
            headline = tr("{node} reconnected to {others}").format(
                node=self._endpoint_name(party), others=party_list(others, self._name_of)
            )
            command.row.link, label = Link.node(party), tr("links to {node} healed").format(node=self._endpoint_name(party))
        else:
            headline = label = tr("{count} links healed").format(count=len(command.pairs))
            command.row.link = Link.cluster()
        self._timeline.rewrite(command.row, headline, command.row.detail)
        self._failover.relabel(command.mark, label, command.row.link)

    def _clock_jumped(self, event: ev.ClockJumped) -> None:
        name = self._name_of(event.node)
        link = Link.node(event.node)
        self._timeline.tell(event, "▲", Tone.WARN, link)
        self._failover.mark(event.at_ms, tr("clock on {name} {seconds:+g} s").format(name=name, seconds=event.seconds), Tone.WARN, link)

    def _rule_changed(self, event: RuleChanged) -> None:
        sign, tone = ("▲", Tone.WARN) if event.change in ("added", "on") else ("✓", Tone.OK)
        self._timeline.tell(event, sign, tone, Link.cluster())

    def _rule_hit(self, event: RuleHit) -> None:
        self._timeline.tell(event, "▲", Tone.WARN, Link.node(event.node_id))

    def _held_ended(self, event: HeldEnded) -> None:
        sign, tone = ("✓", Tone.OK) if event.outcome == "released" else ("▲", Tone.WARN)
        self._timeline.tell(event, sign, tone, Link.node(event.node_id))

    def _endpoint_name(self, party: int) -> str:
        return party_name(party, self._name_of)

    def _joinable_command(self, key: tuple[object, ...], event: ev.Event) -> _Command | None:
        command = self._last
        return command if command is not None and command.key == key and 0 <= event.at_ms - command.row.at_ms <= ONE_COMMAND_MS else None

    def _remember_command(self, key: tuple[object, ...], row: TimelineRow, mark: Mark, event: ev.LinkCut | ev.LinkHealed) -> None:
        self._last = _Command(key, row, mark, [(event.source, event.target)])


def _link(source: int, target: int) -> Link:
    return Link.between(*pair_of(source, target))
