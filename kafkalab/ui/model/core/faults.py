"""Tracks and describes the network links that are affected by injected faults.

Each endpoint of a link (``party`` in the code) is either a single node or the set of all clients. Faults are reported separately for each
direction. Both directions are stored together here, because the UI draws a link as a single line.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.engine.telemetry.levels import LinkState
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.theme.formats import and_list, format_byte_rate, format_span

CLIENTS: Final = -1
"""The pseudo node id that represents all clients as one endpoint of a network link."""

NameOf = Callable[[int], str]


def describe_direction(state: LinkState) -> str:
    """Describe the fault on one direction of a network link, for example ``cut``, ``100 ms ± 20 ms late``, ``10 % lost`` or ``1.00
    kB/s``.
    """
    if state.is_cut:
        return tr("cut")
    parts = []
    if state.delay_ms or state.jitter_ms:
        jitter = f" ± {state.jitter_ms:g} ms" if state.jitter_ms else ""
        parts.append(tr("{delay} delay").format(delay=f"{state.delay_ms:g} ms{jitter}"))
    if state.loss:
        parts.append(tr("{loss:g}% packet loss").format(loss=state.loss * 100))
    if state.bytes_per_second:
        parts.append(format_byte_rate(state.bytes_per_second))
    return ", ".join(parts)


def describe_offset(seconds: float) -> str:
    """Format a clock offset as text, such as ``1 h 00 min ahead`` or ``2.5 s behind``."""
    size = abs(seconds)
    span = tr("{seconds} s").format(seconds=f"{size:g}") if size < 60 else format_span(size * 1000)
    return tr("{span} ahead").format(span=span) if seconds > 0 else tr("{span} behind").format(span=span)


@dataclass(frozen=True, slots=True)
class FaultyLink:
    """A network link with an injected fault. For a link between two nodes, ``a`` is the lower node id. For a link between a node and its
    clients, ``b`` represents the clients.
    """

    a: int
    b: int
    forth: LinkState | None = None
    """The fault on traffic from ``a`` to ``b``."""
    back: LinkState | None = None
    """The fault on traffic from ``b`` to ``a``."""

    @property
    def link(self) -> Link:
        """The :class:`Link` that identifies this pair of endpoints in the UI."""
        return Link.between(self.a, self.b)

    @property
    def is_cut(self) -> bool:
        """Whether all traffic is dropped in at least one direction, so that no request gets a response."""
        return any(state is not None and state.is_cut for state in (self.forth, self.back))

    @property
    def is_alike(self) -> bool:
        """Whether the network link has the same fault in both directions."""
        return self.forth is not None and self.back is not None and self.forth[2:] == self.back[2:]

    def is_unheard(self, party: int) -> bool:
        """Whether traffic from the endpoint ``party`` is dropped, while traffic to that endpoint still gets through."""
        sent, heard = (self.forth, self.back) if party == self.a else (self.back, self.forth)
        return sent is not None and sent.is_cut and not (heard is not None and heard.is_cut)

    def other(self, party: int) -> int:
        """Given one endpoint of this network link (``party``), return the other endpoint."""
        return self.b if party == self.a else self.a

    def touches(self, party: int) -> bool:
        """Whether ``party`` is an endpoint of this link."""
        return party in (self.a, self.b)

    def words(self, name_of: NameOf) -> str:
        """Describe the fault, such as ``cut``. If the two directions differ, include the direction: ``broker 1 → broker 2 cut``."""
        if self.is_alike and self.forth is not None:
            return describe_direction(self.forth)
        a, b = party_name(self.a, name_of), party_name(self.b, name_of)
        return "; ".join(
            f"{source} → {target} {describe_direction(state)}"
            for source, target, state in ((a, b, self.forth), (b, a, self.back))
            if state is not None
        )

    def short(self, party: int) -> str:
        """A short description of the fault as seen from one end of the network link, such as ``cut``, ``→ cut`` or ``← 100 ms late``."""
        if self.is_alike and self.forth is not None:
            return describe_direction(self.forth)
        out, back = (self.forth, self.back) if party == self.a else (self.back, self.forth)
        return ", ".join(f"{sign} {describe_direction(state)}" for sign, state in (("→", out), ("←", back)) if state is not None)


def party_name(party: int, name_of: NameOf) -> str:
    """Return the display name of a network endpoint, such as "broker 2" or "clients"."""
    return tr("clients") if party == CLIENTS else name_of(party)


def party_list(parties: Sequence[int], name_of: NameOf) -> str:
    """Format a list of network endpoints, grouped by kind: "controllers 101, 103 and brokers 1, 2"."""
    plurals = {tr("broker {id}"): tr("brokers {ids}"), tr("controller {id}"): tr("controllers {ids}"), tr("node {id}"): tr("nodes {ids}")}
    plurals[tr("ZooKeeper {id}")] = tr("ZooKeeper {ids}")
    kinds: dict[str, list[int]] = {}
    for party in dict.fromkeys(parties):
        name = party_name(party, name_of)
        kinds.setdefault(next((many for singular, many in plurals.items() if singular.format(id=party) == name), name), []).append(party)
    return and_list(
        many.format(ids=", ".join(map(str, ids))) if len(ids) > 1 else party_name(ids[0], name_of) for many, ids in kinds.items()
    )


def pair_of(party: int, other: int) -> tuple[int, int]:
    """Return the two endpoints of a network link, sorted by node id. The endpoint that represents clients sorts last."""
    if CLIENTS in (party, other):
        return max(party, other), CLIENTS
    return min(party, other), max(party, other)


class Faults:
    """All network links with injected faults."""

    def __init__(self) -> None:
        self._by_pair: dict[tuple[int, int], FaultyLink] = {}

    @property
    def links(self) -> list[FaultyLink]:
        """The network links that have injected faults, sorted by endpoint."""
        return [link for _, link in sorted(self._by_pair.items())]

    @property
    def cuts(self) -> list[FaultyLink]:
        """The network links that are blocked in at least one direction."""
        return [link for link in self.links if link.is_cut]

    def __bool__(self) -> bool:
        return bool(self._by_pair)

    def set(self, states: Iterable[LinkState]) -> None:
        """Replace all faults."""
        found: dict[tuple[int, int], dict[bool, LinkState]] = {}
        for state in states:
            pair = pair_of(state.source, state.target)
            found.setdefault(pair, {})[state.source == pair[0]] = state
        self._by_pair = {pair: FaultyLink(*pair, ways.get(True), ways.get(False)) for pair, ways in found.items()}

    def between(self, party: int, other: int) -> FaultyLink | None:
        """Return the network link between two endpoints, or None if the link has no fault."""
        return self._by_pair.get(pair_of(party, other))

    def of(self, party: int) -> list[FaultyLink]:
        """Return the faulty network links that have ``party`` as an endpoint."""
        return [link for link in self.links if link.touches(party)]

    def is_cut(self, party: int, other: int) -> bool:
        """Whether the link between two endpoints is cut, so that requests never get a response."""
        link = self.between(party, other)
        return link is not None and link.is_cut

    def cut_off_from(self, party: int, others: Sequence[int]) -> list[int]:
        """Return the endpoints in ``others`` from which ``party`` is isolated."""
        return [other for other in others if other != party and self.is_cut(party, other)]
