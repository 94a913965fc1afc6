"""Lays out the lines that show client and replication traffic in the cluster view."""

from math import copysign
from typing import Final, NamedTuple

from PySide6.QtGui import QRegion

from kafkalab.ui.features.map.layout import CARD_GAP_MIN, ClientPlace, StageLayout, region_of
from kafkalab.ui.features.map.wires import DOT_PX, DOT_SPACING_PX, Course, Wire, curve, straight
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Client, ClientLink
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.links import Link

EMPTY_FETCHES_MAX: Final = 100.0
"""Replication traffic up to this many bytes per second counts as idle. The rate never drops to zero, because followers send Fetch requests
even when there is no new data.
"""
SLOT_PX: Final = 7.0
"""The spacing between connection lines where they meet a broker's box."""
ARRIVAL_PX: Final = 26.0
"""The maximum spacing between connection lines where they meet a client's box."""
DETOUR_PX: Final = 28.0
"""How far a replication traffic line may extend below the last row of brokers."""
WIRED_CLIENTS_MAX: Final = 4
"""With more clients than this, only the connections of the hovered or selected client or broker are drawn."""
_KINDS: Final = {"producer": "produce", "group": "fetch", "consumer": "fetch"}


class _Flow(NamedTuple):
    """A connection line whose endpoints have not been positioned yet."""

    place: ClientPlace
    node_id: int
    kind: str
    rate: float


class TrafficWires:
    """The connection lines (wires) in the cluster view, and the animated dots that move along them to show traffic."""

    def __init__(self) -> None:
        self.wires: list[Wire] = []
        self.dot_region = QRegion()
        """The region in which the traffic dots move. Each animation frame repaints only this region."""
        self.pointed: Link | None = None
        """The hovered or selected item."""

    def lay(self, layout: StageLayout, model: ClusterModel) -> None:
        """Lay out all connection lines. If a line has not moved, the animated dots on that line keep their positions."""
        phases = {wire.course: wire.phase for wire in self.wires}
        self.wires = [*peer_wires(layout, model), *client_wires(layout, model, self.pointed)]
        self.dot_region = QRegion()
        for at, wire in enumerate(self.moving):
            wire.phase = phases.get(wire.course, (at * 29.0) % DOT_SPACING_PX)
            self.dot_region += wire.course.path().controlPointRect().adjusted(-DOT_PX, -DOT_PX, DOT_PX, DOT_PX).toAlignedRect()
        self.dot_region -= region_of(layout.cards)

    @property
    def moving(self) -> list[Wire]:
        return [wire for wire in self.wires if wire.moves]

    def advance(self, span_s: float) -> None:
        """Advance the animated traffic dots by ``span_s`` seconds."""
        for wire in self.wires:
            wire.phase = (wire.phase + wire.speed * span_s) % DOT_SPACING_PX


def is_crowded(layout: StageLayout) -> bool:
    """Whether there are too many clients to draw all of their connections."""
    return len(layout.all_clients) > WIRED_CLIENTS_MAX


def _shown_links(layout: StageLayout, pointed: Link | None) -> list[tuple[ClientPlace, int, ClientLink]]:
    """Return the client, the broker's id and the state of each connection to draw."""
    brokers = {card.node.node_id: card.node.link for card in layout.cards}
    return [
        (place, node_id, link)
        for place in layout.clients
        for node_id, link in sorted(place.client.links.items())
        if node_id in brokers and (not is_crowded(layout) or pointed in (place.link, brokers[node_id]))
    ]


def client_wires(layout: StageLayout, model: ClusterModel, pointed: Link | None = None) -> list[Wire]:
    """Build a connection line for each direction of traffic between a client and a broker. Lines that end at the same box are spread along
    its edge.
    """
    cards = {card.node.node_id: card for card in layout.cards}
    flows = [
        _Flow(place, node_id, kind, rate)
        for place, node_id, link in _shown_links(layout, pointed)
        for kind, rate in _directions(place.client, link, is_cut=model.faults.is_cut(node_id, CLIENTS))
    ]
    at_broker: dict[int, list[tuple[float, str, str]]] = {}
    at_client: dict[str, list[tuple[int, str]]] = {}
    for place, node_id, kind, _ in flows:
        at_broker.setdefault(node_id, []).append((place.rect.center().x(), place.client.key, kind))
        at_client.setdefault(place.client.key, []).append((node_id, kind))
    for slots in at_broker.values():
        slots.sort()
    wires: list[Wire] = []
    for place, node_id, kind, rate in flows:
        card, middle = cards[node_id].rect, place.rect.center().x()
        slots = at_broker[node_id]
        slot = slots.index((middle, place.client.key, kind)) - (len(slots) - 1) / 2
        broker_end = (card.center().x() + slot * SLOT_PX, card.bottom() + 1)
        arrivals = at_client[place.client.key]
        arrival = arrivals.index((node_id, kind)) - (len(arrivals) - 1) / 2
        client_end = (middle + arrival * min(ARRIVAL_PX, place.rect.width() * 0.5 / len(arrivals)), place.rect.top() - 1)
        course = curve(client_end, broker_end) if kind == "produce" else curve(broker_end, client_end)
        wires.append(Wire(kind, course, rate))
    return wires


def _directions(client: Client, link: ClientLink, *, is_cut: bool) -> list[tuple[str, float]]:
    """Return (kind, rate) for each connection line to draw between a client and a broker."""
    if link.broken or is_cut:
        return [("broken", 0.0)]
    if not link.connections:
        # The client has closed its connections but stays on the map briefly. Do not draw a line to it, because that would suggest that it
        # is still connected.
        return []
    flows = [("produce", link.produce_rate), ("fetch", link.fetch_rate)]
    # Color an idle connection according to the type of client, so that the line does not flicker whenever traffic pauses.
    return [(kind, rate) for kind, rate in flows if rate > 0] or [(_KINDS.get(client.kind, "idle"), 0.0)]


def peer_wires(layout: StageLayout, model: ClusterModel) -> list[Wire]:
    """Build the lines that show replication between brokers in the same row. If two brokers are not adjacent, their line passes below the
    brokers in between.
    """
    cards = {card.node.node_id: card for card in layout.cards}
    wires: list[Wire] = []
    # A broker also connects to itself, for example to write transaction markers.
    pairs = sorted(pair for pair in model.peer_links if pair[0] != pair[1] and pair[0] in cards and pair[1] in cards)
    for at, (leader_id, follower_id) in enumerate(pairs, 1):
        leader, follower = cards[leader_id].rect, cards[follower_id].rect
        if leader.top() != follower.top():
            continue
        share = at / (len(pairs) + 1)
        start, end = (leader.right(), follower.left()) if leader.left() < follower.left() else (leader.left(), follower.right())
        if abs(end - start) < leader.width():
            y = leader.top() + 24 + (leader.height() - 48) * share
            course = straight((start, y), (end, y))
        else:
            is_last_row = leader.top() == layout.cards[-1].rect.top()
            room = min(DETOUR_PX, layout.links.height() / 3) if is_last_row else CARD_GAP_MIN - DOT_PX / 2
            course = _detour(start, end, leader.bottom() + 1, room * (1 + 2 * share) / 3)
        rate = model.peer_links[leader_id, follower_id].rate
        wires.append(Wire("peer", course, rate if rate >= EMPTY_FETCHES_MAX else 0.0))
    return wires


def _detour(start: float, end: float, y: float, depth: float) -> Course:
    """Return an arc that connects two boxes in the diagram and passes below any boxes in between. ``start`` and ``end`` are the x
    coordinates of the two edges that face each other.
    """
    inset = copysign(DOT_PX + depth, end - start)
    start, end = start - inset, end + inset
    # Scale by 4/3, because this Bézier curve extends only three quarters of the way to its control points.
    bend = y + depth * 4 / 3
    return Course((start, y), (start, bend), (end, bend), (end, y))
