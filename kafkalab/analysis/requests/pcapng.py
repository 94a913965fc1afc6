"""Exports captured requests as synthesized TCP packets in pcapng format (draft-ietf-opsawg-pcapng).

Wireshark recognizes Kafka only on port 9092, so node *n* is written as ``127.9.0.n:9092``. The real address is in each packet's comment. A
ZooKeeper server gets port 2181. Checksums are left at zero, because Wireshark does not verify them by default. Truncated batches are
omitted, because Wireshark cannot dissect them.
"""

import struct
from collections.abc import Iterator, Sequence
from ipaddress import IPv4Address
from typing import IO, Final, NamedTuple

from kafkalab.analysis.requests.old_messages import captured_messages
from kafkalab.analysis.requests.partitions import batches_in
from kafkalab.analysis.requests.row import Message, Row
from kafkalab.analysis.requests.wording import fate
from kafkalab.engine.capture.frames import SIZE_BYTES
from kafkalab.engine.capture.spans import all_spans
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.primitives import uvarint
from kafkalab.engine.record.message_sets import is_message_set
from kafkalab.engine.telemetry.ring import ClosingCause
from kafkalab.engine.telemetry.voice import Voice

KAFKA_PORT: Final = 9092
ZOOKEEPER_PORT: Final = 2181
SEGMENT_BYTES_MAX: Final = 65_000
COMMENT_BYTES_MAX: Final = 1_000
_NODES: Final = int(IPv4Address("127.9.0.0"))
_LOOPBACK: Final = IPv4Address("127.0.0.1")
_SECTION, _INTERFACE, _PACKET = 0x0A0D0D0A, 1, 6
_BYTE_ORDER_MARK: Final = 0x1A2B3C4D
_LINK_TYPE_RAW_IP: Final = 101
_OPTION_COMMENT: Final = 1
_FIN, _SYN, _RST, _PSH, _ACK = 1, 2, 4, 8, 16
_IP_AND_TCP: Final = struct.Struct(">BBHHHBBH4s4sHHIIBBHHH")


class _TcpSegment(NamedTuple):
    at_ms: float  # on the running clock
    row: Row
    from_node: bool
    flags: int
    payload: bytes = b""
    note: str = ""


def write_pcapng(rows: Sequence[Row], file: IO[bytes]) -> None:
    """Write a pcapng file that contains the requests, the responses that were delivered, and the packets that open and close each
    connection.
    """
    file.write(_block(_SECTION, struct.pack("<IHHq", _BYTE_ORDER_MARK, 1, 0, -1)))
    file.write(_block(_INTERFACE, struct.pack("<HHI", _LINK_TYPE_RAW_IP, 0, 0)))
    sequences: dict[tuple[int, float, int], list[int]] = {}
    for segment in sorted((segment for row in rows for segment in _segments(row)), key=lambda segment: segment.at_ms):
        # Give each connection a different initial sequence number, so that Wireshark can tell connections apart when a port is reused.
        numbers = sequences.setdefault(segment.row.id[:3], [len(sequences) << 12] * 2)
        for at in range(0, max(1, len(segment.payload)), SEGMENT_BYTES_MAX):
            payload = segment.payload[at : at + SEGMENT_BYTES_MAX]
            file.write(_packet(segment, payload, numbers[segment.from_node], numbers[not segment.from_node]))
            numbers[segment.from_node] += len(payload) or bool(segment.flags & (_SYN | _FIN))


def _segments(row: Row) -> Iterator[_TcpSegment]:
    if row.kind == "opened":
        for from_node, flags in ((False, _SYN), (True, _SYN | _ACK), (False, _ACK)):
            yield _TcpSegment(row.arrived_ms, row, from_node, flags)
    elif row.kind == "closed":
        flags = _ACK | (_FIN if row.cause in (ClosingCause.CLIENT, ClosingCause.STOPPED, ClosingCause.REFUSED) else _RST)
        yield _TcpSegment(row.arrived_ms, row, row.cause is not ClosingCause.CLIENT, flags, note=row.detail)
    for is_response in (False, True) if row.is_delivered else (False,):
        # Skip legacy SASL tokens, which have no header and are not Kafka messages.
        if (message := row.message(is_response=is_response)) is not None and message.body_at > SIZE_BYTES:
            notes = [] if is_response else fate(row, Voice())
            notes += ["secrets are redacted"] * any(is_secret for _, _, is_secret in message.frame.gaps)
            notes += ["records that were not captured are omitted"] * any(not is_secret for _, _, is_secret in message.frame.gaps)
            payload = _dissectable(row, message, is_response=is_response)
            yield _TcpSegment(row.ended_ms if is_response else row.arrived_ms, row, is_response, _PSH | _ACK, payload, "; ".join(notes))


def _dissectable(row: Row, message: Message, *, is_response: bool) -> bytes:
    if not message.frame.gaps:
        return message.whole
    parts, at = [], SIZE_BYTES
    for span in all_spans(row.spans(message, is_response=is_response)):
        if span.field.kafka_type == "records" and message.frame.gap_in(span.content, span.end) is not None:
            batches = [batch for batch in batches_in(span.value)[0] if batch.is_whole]
            records = b"".join(span.value[batch.position : batch.position + batch.header.size_bytes] for batch in batches)
            if is_message_set(span.value):
                records = b"".join(span.value[old.start : old.end] for old, _ in captured_messages(span.value) if old.is_intact)
            is_flexible = message.version >= API_SPECS[row.api_key].flexible_from
            parts += [message.whole[at : span.start], uvarint(len(records) + 1) if is_flexible else len(records).to_bytes(4), records]
            at = span.end
    frame = b"".join([*parts, message.whole[at : message.body_at if message.decoded is None else None]])
    return len(frame).to_bytes(SIZE_BYTES) + frame


def _packet(segment: _TcpSegment, payload: bytes, sequence: int, acknowledged: int) -> bytes:
    connection = segment.row.connection
    host, _, port = connection.address.rpartition(":")
    try:
        client_address = IPv4Address(host)
    except ValueError:
        client_address = _LOOPBACK
    node_port = ZOOKEEPER_PORT if connection.is_zookeeper else KAFKA_PORT
    ends = [(client_address.packed, int(port)), (IPv4Address(_NODES + connection.node_id % (1 << 16)).packed, node_port)]
    (source, source_port), (target, target_port) = reversed(ends) if segment.from_node else ends
    ip = (0x45, 0, _IP_AND_TCP.size + len(payload), 0, 0x4000, 64, 6, 0, source, target)
    tcp = (
        source_port,
        target_port,
        sequence % 2**32,
        acknowledged % 2**32 if segment.flags & _ACK else 0,
        5 << 4,
        segment.flags,
        0xFFFF,
        0,
        0,
    )
    data = _IP_AND_TCP.pack(*ip, *tcp) + payload
    time_us = round((segment.at_ms + connection.wall_offset_ms) * 1000)
    where = f"{connection.client_id} at {connection.address}, node {connection.node_id} at {connection.local_address}"
    comment = "; ".join(filter(None, (segment.note, where))).encode()[:COMMENT_BYTES_MAX].decode(errors="ignore").encode()
    options = struct.pack("<HH", _OPTION_COMMENT, len(comment)) + _padded(comment) + bytes(4)
    return _block(_PACKET, struct.pack("<IIIII", 0, time_us >> 32, time_us % 2**32, len(data), len(data)) + _padded(data) + options)


def _padded(data: bytes) -> bytes:
    return data + bytes(-len(data) % 4)


def _block(kind: int, body: bytes) -> bytes:
    length = struct.pack("<I", len(body) + 12)
    return struct.pack("<I", kind) + length + body + length
