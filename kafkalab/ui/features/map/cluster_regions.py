"""Builds the hit regions and tooltips for the nodes, replicas and clients in the cluster view."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import QPointF, QRectF

from kafkalab.ui.features.map.broker_cards import hidden_topics_label
from kafkalab.ui.features.map.client_cards import more_clients_label
from kafkalab.ui.features.map.fault_lines import FaultLine
from kafkalab.ui.features.map.layout import CardPlace, ClientPlace, HexPlace, RowMode, RowPlace, StageLayout
from kafkalab.ui.features.map.tips import client_tip, item_tip
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NODE_SIGNS, REPLICA_SIGNS
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.widgets.regions import HitRegion, Shape

TOPICS_IN_TIP_MAX: Final = 20


def hit_regions(layout: StageLayout, fault_lines: Sequence[FaultLine], model: ClusterModel) -> Iterator[HitRegion]:
    """Yield the map's regions, from back to front."""
    yield from (_hexagon_region(place, model) for place in layout.hexes)
    for card in layout.cards:
        yield from _card_regions(card, model)
    yield from (_client_region(place, model) for place in layout.clients)
    if layout.more_clients:
        action = NoticeAction(more_clients_label(layout), "clients", Link.cluster())
        yield HitRegion(layout.more_rect, action.link, Shape.CARD, action.label, lambda: tr("Click to see all connections."), action)
    yield from (_fault_region(line, model) for line in fault_lines)


def _hexagon_region(place: HexPlace, model: ClusterModel) -> HitRegion:
    """The hit region of a controller and the text below it."""
    node = place.node
    reach = QPointF(place.radius, place.radius)
    rect = QRectF(place.centre - reach, place.centre + reach + QPointF(0, 18))
    return HitRegion(rect, node.link, Shape.HEXAGON, f"{node.name}, {NODE_SIGNS[node.state].word}", partial(item_tip, model, node.link))


def _card_regions(card: CardPlace, model: ClusterModel) -> Iterator[HitRegion]:
    """Return the clickable regions of the box that represents a broker, including the replicas and topics inside it."""
    node = card.node
    name = tr("{node}, {state}, leader for {leads} of {hosts} partitions").format(
        node=node.name, state=NODE_SIGNS[node.state].word, leads=node.leads, hosts=node.hosts
    )
    yield HitRegion(card.rect, node.link, Shape.CARD, name, partial(item_tip, model, node.link))
    for row in card.rows:
        if row.mode is RowMode.COUNTS:
            rect = QRectF(card.rect.left() + 8, row.top, card.rect.width() - 16, row.height)
            name = tr("topic {topic}").format(topic=row.topic.name)
            yield HitRegion(rect, row.topic.link, Shape.TEXT, name, partial(item_tip, model, row.topic.link))
        else:
            yield from _replica_regions(card, row, model)
    if hidden := card.hidden_topics:
        label, rect = hidden_topics_label(card)
        action = NoticeAction(label, "show", hidden[0].link)
        names = "\n".join(topic.name for topic in hidden[:TOPICS_IN_TIP_MAX])
        yield HitRegion(rect, action.link, Shape.TEXT, action.label, partial(str, names), action=action)


def _replica_regions(card: CardPlace, row: RowPlace, model: ClusterModel) -> Iterator[HitRegion]:
    node, shape = card.node, Shape.SQUARE if row.mode is RowMode.SQUARES else Shape.CHIP
    for partition, rect in row.chips:
        link = Link.replica(partition.topic, partition.partition, node.node_id)
        role = REPLICA_SIGNS[partition.replicas[node.node_id].role].word
        name = tr("{topic}-{partition} on {node}, {role}").format(
            topic=partition.topic, partition=partition.partition, node=node.name, role=role
        )
        yield HitRegion(rect, link, shape, name, partial(item_tip, model, link))


def _client_region(place: ClientPlace, model: ClusterModel) -> HitRegion:
    """The clickable area for a client or group."""
    client, sign = place.client, place.sign
    if sign is not None:
        words = f"{client.title}\n{sign.words}"
        return HitRegion(place.rect, place.link, Shape.CARD, words, lambda: client_tip(model, client.key) or words)
    return HitRegion(place.rect, place.link, Shape.CARD, f"{client.kind} {client.title}", partial(client_tip, model, client.key))


def _fault_region(line: FaultLine, model: ClusterModel) -> HitRegion:
    """Return the clickable area for the label that marks a network fault."""
    link = line.trouble.link
    name = f"{model.name_of(link)}: {line.trouble.words(model.node_name)}"
    return HitRegion(line.box.adjusted(-2, -3, 2, 3), link, Shape.TEXT, name, partial(str, name))
