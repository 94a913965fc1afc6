"""Prepares a captured request's fields for compact display, decoding records in their topic's format."""

from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.engine.record.batch import BatchHeader
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.reading.previews import content_of
from kafkalab.records.reading.shown import CELL_CHARACTERS, JsonNode
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.ui.language import tr, tr_message

_SIDES: Final[Mapping[str, Side]] = {"key": "key", "value": "value"}


class ShownMessage(NamedTuple):
    """A request or response, prepared for display."""

    fields: Sequence[FieldNode] = ()
    data: bytes = b""
    gaps: Sequence[range] = ()
    """The byte ranges that were omitted when the message was captured."""


def messages_of(row: Row, say: Voice, decoders: Mapping[str, Decoder]) -> tuple[ShownMessage, ShownMessage]:
    """Decode the request and the response. This may block, for example while querying a schema registry.

    Headers are listed last, so that the records are visible on a small screen.
    """
    request, response = (
        ShownMessage(
            [_shown(node, decoders) for node in (*nodes[1:], *nodes[:1])],
            frame.whole(),
            [range(at, at + size) for at, size, _ in frame.gaps],
        )
        if frame is not None
        else ShownMessage()
        for nodes, frame in ((request_tree(row, say), row.request_frame), (response_tree(row, say), row.response_frame))
    )
    connection = _connection(row)
    return request._replace(fields=[*request.fields, connection] if row.api else connection.children), response


def _connection(row: Row) -> FieldNode:
    connection = row.connection
    facts = {
        "id": str(connection.id),
        "application": connection.application,
        "instance": connection.instance,
        "client_id": connection.client_id,
        "software": f"{connection.software_name} {connection.software_version}".strip(),
        "address": connection.address,
        "listener": connection.listener,
        "security": connection.security,
        "principal": connection.principal,
    }
    return FieldNode("connection", connection.address, "", 0, 0, [FieldNode(name, text, "", 0, 0) for name, text in facts.items() if text])


def _shown(node: FieldNode, decoders: Mapping[str, Decoder]) -> FieldNode:
    if node.record is not None:
        return _record(node, decoders.get(node.topic))
    children = [_shown(child, decoders) for child in node.children]
    if isinstance(node.value, BatchHeader):
        header, rest = children[: len(BatchHeader._fields)], children[len(BatchHeader._fields) :]
        producer = next(field for field in header if field.name == "producer_id")
        folded = FieldNode("header", "", producer.note or f"producer_id {producer.text}", header[0].start, header[-1].end, header)
        return node._replace(children=[*rest, folded])
    # Collapse a single-element list into its parent.
    if len(children) == 1 and children[0].children and children[0].name in ("[0]", "batch"):
        return node._replace(text=children[0].text, children=children[0].children)
    return node._replace(children=children, text=node.text if node.text or node.note or children or node.value is not None else "[]")


def _record(node: FieldNode, decoder: Decoder | None) -> FieldNode:
    assert node.record is not None
    record, transaction_status = node.record, TransactionStatus.CONTROL if node.note else TransactionStatus.PLAIN
    listed = ListedRecord(
        node.topic,
        -1,
        record.offset,
        record.timestamp,
        record.key,
        record.value,
        tuple(record.headers),
        transaction_status=transaction_status,
    )
    children = []
    for child in node.children:
        content = content_of(listed, decoder, _SIDES[child.name]) if decoder is not None and child.name in _SIDES else None
        if content is None:
            children.append(child)
        else:
            note = f"▲ {tr_message(content.problem)}" if content.problem else content.label
            text = " ".join(content.text[:CELL_CHARACTERS].split()) + "…" * (len(content.text) > CELL_CHARACTERS)
            members = [] if content.tree is None else _members(content.tree, child)
            children.append(child._replace(text=text, note=note, children=members, value=content.text))
    texts = [child.text for child in children if child.name == "value" or (child.name == "key" and record.key is not None)]
    return node._replace(text=" → ".join(texts), children=children)


def _members(parent: JsonNode, whole: FieldNode) -> list[FieldNode]:
    """Return the fields of a decoded key or value. Most formats do not provide per-field byte ranges, so selecting a field highlights the
    whole key or value.
    """
    members = [
        FieldNode(
            str(child.name), "" if child.size else child.text, "", whole.start, whole.end, _members(child, whole) if child.size else ()
        )
        for child in parent.children
    ]
    if parent.is_cut:
        members.append(FieldNode("…", "", tr("{count} more").format(count=(parent.size or 0) - len(members)), whole.start, whole.end))
    return members
