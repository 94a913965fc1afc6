"""Computes the layout of the cluster view from the model and the view size.

When space is limited, the spacing between items shrinks first. If that is not enough, replicas are drawn more compactly: as small badges,
then as plain squares, and finally only as counts.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import IntEnum
from math import ceil, inf
from typing import Final, NamedTuple

from PySide6.QtCore import QPointF, QRectF, QSizeF
from PySide6.QtGui import QRegion

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Client, Node, Partition, Topic
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.connect import ConnectorSign, connector_title

CARD_WIDTH: Final = 262.0
CARD_WIDTH_MIN: Final = 168.0
CARD_GAP: Final = 36.0
CARD_GAP_MIDDLE: Final = 22.0
CARD_GAP_MIN: Final = 14.0
CARD_PADDING: Final = 14.0
CARD_HEAD: Final = 59.0
CARD_LABEL: Final = 70.0
CARD_LABEL_MAX: Final = 190.0
LABEL_LETTER: Final = 7.2
"""The estimated width of a letter in a topic's name."""
CHIP: Final = (52.0, 26.0)
CHIP_GAP: Final = 6.0
CARD_HEAD_TIGHT: Final = 50.0
CARD_LABEL_TIGHT: Final = 70.0
CARD_PADDING_TIGHT: Final = 8.0
SMALL_CHIP: Final = (24.0, 18.0)
SMALL_CHIP_GAP: Final = 2.0
SQUARE: Final = 8.0
SQUARE_GAP: Final = 3.0
COUNTS_HEIGHT: Final = 16.0
HEX_RADIUS: Final = 34.5
HEX_RADIUS_SMALL: Final = 24.0
HEX_SPACING: Final = 245.0
HEAD_HEIGHT: Final = 141.0
HEAD_HEIGHT_SMALL: Final = 108.0
SESSIONS_HEIGHT: Final = 22.0
"""Extra vertical space above the brokers in ZooKeeper mode. It leaves room to draw each broker's connection to its ZooKeeper server."""
LINKS_HEIGHT: Final = 116.0
LINKS_HEIGHT_MIN: Final = 48.0
LINKS_HEIGHT_MAX: Final = 220.0
CLIENT: Final = (262.0, 56.0)
CLIENT_HEIGHT_LOW: Final = 34.0
CLIENT_WIDTH_MAX: Final = 400.0
LETTERS_FIT: Final = 44
CLIENT_WIDTH_MIN: Final = 168.0
CLIENT_GAP_MIN: Final = 16.0
FOOT_HEIGHT: Final = 38.0
FOOT_HEIGHT_MIN: Final = 8.0
MARGIN: Final = 16.0
NATURAL_WIDTH_MIN: Final = 620.0
"""The width that the legend and the offer to connect a client need."""


class RowMode(IntEnum):
    """How a topic's replicas are drawn inside a broker on the cluster map. The modes are ordered from least to most compact."""

    CHIPS = 0
    SMALL = 1
    SQUARES = 2
    COUNTS = 3


class _Columns(NamedTuple):
    """How the brokers' boxes share the width."""

    per_row: int
    width: float
    gap: float
    chips_per_line: int


class _Density(NamedTuple):
    """The most detailed mode of a box's rows, and the space above, between and below them."""

    mode: RowMode
    head: float
    gap: float
    foot: float


_DENSITIES: Final = (
    _Density(RowMode.CHIPS, head=CARD_HEAD, gap=18.0, foot=20.0),
    _Density(RowMode.CHIPS, head=CARD_HEAD, gap=8.0, foot=12.0),
    _Density(RowMode.SMALL, head=CARD_HEAD_TIGHT, gap=8.0, foot=12.0),
    _Density(RowMode.SMALL, head=CARD_HEAD_TIGHT, gap=5.0, foot=8.0),
    _Density(RowMode.SQUARES, head=CARD_HEAD_TIGHT, gap=5.0, foot=8.0),
    _Density(RowMode.COUNTS, head=CARD_HEAD_TIGHT, gap=2.0, foot=8.0),
)
_LINES_MAX: Final = {RowMode.CHIPS: 2, RowMode.SMALL: 2, RowMode.SQUARES: 4}


@dataclass(slots=True)
class RowPlace:
    """The layout of a topic's row within the box that represents a broker."""

    topic: Topic
    mode: RowMode
    top: float
    height: float
    chips: list[tuple[Partition, QRectF]] = field(default_factory=list)
    partitions: list[Partition] = field(default_factory=list)


@dataclass(slots=True)
class CardPlace:
    """The layout of the box that represents a broker."""

    node: Node
    rect: QRectF
    rows: list[RowPlace] = field(default_factory=list)
    hidden_topics: list[Topic] = field(default_factory=list)


@dataclass(slots=True)
class HexPlace:
    """The position of a controller's hexagon or a ZooKeeper server's circle."""

    node: Node
    centre: QPointF
    radius: float


@dataclass(slots=True)
class ClientPlace:
    """The position of a client or group on the cluster map."""

    client: Client
    rect: QRectF
    sign: ConnectorSign | None = None

    @property
    def link(self) -> Link:
        return self.client.link if self.sign is None else Link.connector(self.client.connector)


@dataclass(slots=True)
class StageLayout:
    """The positions of all items in the view."""

    size: tuple[float, float]
    hexes: list[HexPlace] = field(default_factory=list)
    cards: list[CardPlace] = field(default_factory=list)
    clients: list[ClientPlace] = field(default_factory=list)
    more_clients: int = 0
    all_clients: Sequence[Client] = ()  # includes the clients that are not drawn individually
    more_rect: QRectF = field(default_factory=QRectF)
    hex_spacing: float = 0.0
    bus_y: float = 0.0
    links: QRectF = field(default_factory=QRectF)  # the area between the brokers and the clients
    client_zone: QRectF = field(default_factory=QRectF)


def region_of(cards: Sequence[CardPlace]) -> QRegion:
    return sum((QRegion(card.rect.toRect()) for card in cards), QRegion())


def shown_clients(model: ClusterModel, connectors: Mapping[str, ConnectorSign]) -> list[Client]:
    """Return the clients to display: first producers, then groups, then all other clients. Each category is sorted by name. A Kafka Connect
    connector is included even if it has no connections.
    """
    order = {"producer": 0, "group": 1, "consumer": 2, "client": 3}
    clients = list(model.clients.values())
    for name in connectors.keys() - {client.connector for client in clients}:
        is_sink = connectors[name].is_sink
        clients.append(Client(f"n:{name}", connector_title(name, is_sink=is_sink), "group" if is_sink else "producer", connector=name))
    return sorted(clients, key=lambda client: (order.get(client.kind, 9), client.title, client.key))


def natural_size(model: ClusterModel) -> QSizeF:
    """Return the size in which the map shows everything at its most detailed. In a larger view, the map is magnified."""
    columns = _card_columns(model.sorted_topics, len(model.brokers), inf)
    rows = (
        columns.per_row * (columns.width + columns.gap),
        (len(model.zookeepers) + len(model.controllers)) * CLIENT_WIDTH_MIN,
        len(model.clients) * (CLIENT_WIDTH_MIN + CLIENT_GAP_MIN),
        NATURAL_WIDTH_MIN,
    )
    cards = _fit_rows(model.sorted_topics, columns, inf).height
    sessions = SESSIONS_HEIGHT if model.has_ensemble else 0.0
    return QSizeF(max(rows) + 2 * MARGIN, HEAD_HEIGHT + sessions + cards + LINKS_HEIGHT_MIN + CLIENT[1] + FOOT_HEIGHT)


def lay_out(model: ClusterModel, width: float, height: float, connectors: Mapping[str, ConnectorSign] = {}) -> StageLayout:
    """Lay out the cluster map for the given width and height."""
    layout = StageLayout((width, height))
    clients = shown_clients(model, connectors)
    brokers, controllers = model.brokers, [*model.zookeepers, *model.controllers]
    sessions = SESSIONS_HEIGHT if model.has_ensemble else 0.0
    topics = model.sorted_topics

    columns = _card_columns(topics, len(brokers), width)
    rows = ceil(len(brokers) / columns.per_row)

    foot = FOOT_HEIGHT
    cards_min = rows * (CARD_HEAD_TIGHT + 2 * COUNTS_HEIGHT + 8.0) + max(rows - 1, 0) * CARD_GAP_MIN
    spare = height - sessions - HEAD_HEIGHT_SMALL - cards_min - LINKS_HEIGHT_MIN - FOOT_HEIGHT_MIN
    # If there is no room for full-size client boxes, show only the client names.
    clients_height = CLIENT[1] if spare >= CLIENT[1] else CLIENT_HEIGHT_LOW
    # If the view is not tall enough, first reduce the space for the connection lines, then the footer, then the header.
    head = HEAD_HEIGHT
    wanted_links = LINKS_HEIGHT
    natural = _fit_rows(topics, columns, inf).height
    spare = height - sessions - head - clients_height - foot - wanted_links - rows * natural - max(rows - 1, 0) * CARD_GAP_MIN
    top = 0.0
    if spare >= 0:
        more_links = min(spare * 0.6, LINKS_HEIGHT_MAX - LINKS_HEIGHT)
        wanted_links += more_links
        top = (spare - more_links) / 2
    else:
        give = min(-spare, LINKS_HEIGHT - LINKS_HEIGHT_MIN)
        wanted_links -= give
        spare += give
        give = min(-spare, FOOT_HEIGHT - FOOT_HEIGHT_MIN)
        foot -= give
        spare += give
        if spare < 0:
            spare += HEAD_HEIGHT - HEAD_HEIGHT_SMALL
            head = HEAD_HEIGHT_SMALL
            if spare > 0:
                head, spare = head + spare, 0.0
    room = height - top - sessions - head - clients_height - foot - wanted_links - max(rows - 1, 0) * CARD_GAP_MIN
    card_room = max(room / max(rows, 1), CARD_HEAD)

    radius = HEX_RADIUS if head > HEAD_HEIGHT_SMALL + 20 else HEX_RADIUS_SMALL
    _place_hexes(layout, controllers, width, top + 20.0 + radius + (1.0 if radius == HEX_RADIUS else -1.0), radius)
    layout.bus_y = top + head - 12.0
    head += sessions
    _place_cards(layout, brokers, _fit_rows(topics, columns, card_room), columns, top + head)
    cards_bottom = layout.cards[-1].rect.bottom() if brokers else top + head
    clients_top = min(cards_bottom + wanted_links, height - foot - clients_height)
    layout.links = QRectF(0, cards_bottom, width, max(clients_top - cards_bottom, 0))
    _place_clients(layout, clients, width, clients_top, clients_height)
    for place in layout.clients:
        place.sign = connectors.get(place.client.connector)
    layout.client_zone = QRectF(0, clients_top, width, clients_height)
    return layout


def _card_columns(topics: Sequence[Topic], brokers: int, width: float) -> _Columns:
    """If space allows, the boxes are made wide enough for the topic with the most partitions."""
    count = max(brokers, 1)
    room = width - 2 * MARGIN
    widest = max((len(topic.partitions) for topic in topics if not topic.internal), default=3)
    for chips in range(min(max(widest, 3), 8), 2, -1):
        needed = CARD_LABEL + CARD_PADDING + chips * CHIP[0] + (chips - 1) * CHIP_GAP + 10.0
        if count * needed + (count - 1) * CARD_GAP_MIDDLE <= room:
            gap = min((room - count * needed) / max(count - 1, 1), CARD_GAP)
            for_names = max((_label_excess(topic) for topic in topics if not topic.internal), default=0.0)
            return _Columns(count, max(min(needed + for_names, (room - (count - 1) * gap) / count), CARD_WIDTH), gap, chips)
    per_row = count
    while per_row > 1 and per_row * CARD_WIDTH_MIN + (per_row - 1) * CARD_GAP_MIN > room:
        # Adding a row does not always reduce the number of brokers per row. For example, 9 brokers need 3 columns with either 3 or 4 rows.
        per_row = min(ceil(count / (ceil(count / per_row) + 1)), per_row - 1)
    gap = CARD_GAP_MIN if per_row * CARD_WIDTH + (per_row - 1) * CARD_GAP > room else CARD_GAP
    card = min((room - (per_row - 1) * gap) / per_row, CARD_WIDTH)
    chips = max(int((card - CARD_LABEL - CARD_PADDING - 10.0 + CHIP_GAP) // (CHIP[0] + CHIP_GAP)), 1)
    return _Columns(per_row, card, gap, chips)


def _label_excess(topic: Topic) -> float:
    """Return the extra width that a topic name needs beyond the default label width."""
    return max(min(len(topic.name) * LABEL_LETTER + 4.0, CARD_LABEL_MAX) - CARD_LABEL, 0.0)


def _cell(mode: RowMode) -> tuple[float, float, float]:
    """Return the width, height and spacing of a replica marker in the given mode."""
    if mode is RowMode.CHIPS:
        return (*CHIP, CHIP_GAP)
    if mode is RowMode.SMALL:
        return (*SMALL_CHIP, SMALL_CHIP_GAP)
    return SQUARE, SQUARE, SQUARE_GAP


def _per_line(mode: RowMode, columns: _Columns) -> int:
    if mode is RowMode.CHIPS:
        return columns.chips_per_line
    width, _, gap = _cell(mode)
    room = columns.width - CARD_LABEL_TIGHT - CARD_PADDING_TIGHT
    return max(int((room + gap) // (width + gap)), 1)


def _size_row(topic: Topic, count: int, least: RowMode, columns: _Columns, top: float) -> RowPlace:
    """Choose the most detailed mode, up to ``least``, in which ``count`` replicas fit on a few lines."""
    for mode, lines_max in _LINES_MAX.items():
        lines = max(ceil(count / _per_line(mode, columns)), 1)
        if mode >= least and lines <= lines_max and not topic.internal:
            _, height, gap = _cell(mode)
            return RowPlace(topic, mode, top, max(lines * (height + gap) - gap, COUNTS_HEIGHT))
    return RowPlace(topic, RowMode.COUNTS, top, COUNTS_HEIGHT)


def _hosted_max(topic: Topic) -> int:
    counts = Counter(node_id for partition in topic.partitions.values() for node_id in partition.replica_ids)
    return max(counts.values(), default=0)


class _Template(NamedTuple):
    """The rows of a box whose top is at 0. All boxes share them, so that a topic's replicas line up."""

    rows: list[RowPlace]
    hidden_topics: Sequence[Topic]
    height: float


def _fit_rows(topics: Sequence[Topic], columns: _Columns, room: float) -> _Template:
    """Choose the most spacious rows that fit. If none do, leave out the last topics."""
    counts = [_hosted_max(topic) for topic in topics]
    for density in _DENSITIES:
        rows = []
        top = density.head
        for topic, count in zip(topics, counts, strict=True):
            rows.append(_size_row(topic, count, density.mode, columns, top))
            top += rows[-1].height + density.gap
        height = (top - density.gap if rows else top + CHIP[1]) + density.foot
        if height <= room + 0.5:
            break
    while len(rows) > 1 and height > room + 0.5:
        height = rows.pop().top - density.gap + COUNTS_HEIGHT + density.foot
    return _Template(rows, topics[len(rows) :], height)


def _place_cards(layout: StageLayout, brokers: Sequence[Node], template: _Template, columns: _Columns, top: float) -> None:
    """Position the boxes. Each lists only the topics that its broker holds."""
    label = CARD_LABEL + max((_label_excess(row.topic) for row in template.rows if not row.topic.internal), default=0.0) + CARD_PADDING
    pitch = columns.width + columns.gap
    for index, node in enumerate(brokers):
        line, column = divmod(index, columns.per_row)
        in_line = min(columns.per_row, len(brokers) - line * columns.per_row)
        x = (layout.size[0] - in_line * pitch + columns.gap) / 2 + column * pitch
        y = top + line * (template.height + CARD_GAP_MIN)
        card = CardPlace(node, QRectF(round(x), round(y), round(columns.width), round(template.height)))
        card.rows = [_place_row(row, card, columns, label) for row in template.rows if _holds(node, row.topic)]
        card.hidden_topics = [topic for topic in template.hidden_topics if _holds(node, topic)]
        layout.cards.append(card)


def _holds(node: Node, topic: Topic) -> bool:
    return any(node.node_id in partition.replicas for partition in topic.partitions.values())


def _place_row(row: RowPlace, card: CardPlace, columns: _Columns, label: float) -> RowPlace:
    """Place a topic's replicas. They start ``label`` pixels into the card in every row, or further left if they need the room."""
    hosted = [partition for partition in row.topic.sorted_partitions if card.node.node_id in partition.replicas]
    place = replace(row, top=card.rect.top() + row.top, chips=[], partitions=hosted)
    if row.mode is RowMode.COUNTS:
        return place
    width, height, gap = _cell(row.mode)
    per_line = _per_line(row.mode, columns)
    free = card.rect.width() - CARD_PADDING_TIGHT - (min(len(hosted), per_line) * (width + gap) - gap)
    left = card.rect.left() + int(max(min(label, free), CARD_LABEL_TIGHT))
    for index, partition in enumerate(hosted):
        line, column = divmod(index, per_line)
        place.chips.append((partition, QRectF(left + column * (width + gap), place.top + line * (height + gap), width, height)))
    return place


def _place_hexes(layout: StageLayout, controllers: Sequence[Node], width: float, y: float, radius: float) -> None:
    if not controllers:
        return
    # The label below a ZooKeeper server is centered, so reserve half of the spacing between servers at each end of the row.
    gaps = max(len(controllers) - 1 + controllers[0].is_zookeeper, 1)
    layout.hex_spacing = spacing = min(HEX_SPACING, (width - 2 * MARGIN - 2 * radius) / gaps)
    left = width / 2 - spacing * (len(controllers) - 1) / 2
    for index, node in enumerate(controllers):
        layout.hexes.append(HexPlace(node, QPointF(round(left + index * spacing), round(y)), radius))


def _place_clients(layout: StageLayout, clients: Sequence[Client], width: float, top: float, height: float) -> None:
    """Position as many clients as fit in one row. Lines to a second row would pass behind the first."""
    room = width - 2 * MARGIN
    slots = min(len(clients), max(int((room + CLIENT_GAP_MIN) // (CLIENT_WIDTH_MIN + CLIENT_GAP_MIN)), 1))
    shown = clients if slots == len(clients) else clients[: slots - 1]
    layout.all_clients, layout.more_clients = clients, len(clients) - len(shown)
    # Estimate the width from the character count, so that the box does not resize whenever a digit changes.
    letters = max((len(client.subtitle) for client in clients), default=0)
    wanted = min(max(CLIENT[0], letters * 5.9 + 2 * CARD_PADDING), CLIENT_WIDTH_MAX) if letters > LETTERS_FIT else CLIENT[0]
    for index in range(slots):
        card_width = min(wanted, (room - (slots - 1) * CLIENT_GAP_MIN) / slots)
        rect = QRectF(round(MARGIN + room / slots * (index + 0.5) - card_width / 2), round(top), round(card_width), height)
        if index < len(shown):
            layout.clients.append(ClientPlace(shown[index], rect))
        else:
            layout.more_rect = rect
