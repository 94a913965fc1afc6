"""Encodes metrics in the format that clients push: OpenTelemetry's ``MetricsData``, serialized as protobuf."""

import struct


def varint(value: int) -> bytes:
    out = bytearray()
    while value > 0x7F:
        out.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes((*out, value))


def field(number: int, content: bytes | str | int) -> bytes:
    """Encode a protobuf field. An int is encoded as a varint, and any other content as a string, bytes or an embedded message."""
    if isinstance(content, int):
        return varint(number << 3) + varint(content)
    data = content.encode() if isinstance(content, str) else content
    return varint(number << 3 | 2) + varint(len(data)) + data


def metric(name: str, value: float, *, is_delta: bool | None = None, **labels: str) -> bytes:
    """Encode a gauge, or a sum if ``is_delta`` is given. An int value is written to the ``as_int`` field."""
    kind, layout = (6, "<q") if isinstance(value, int) else (4, "<d")
    point = varint(kind << 3 | 1) + struct.pack(layout, value)
    point += b"".join(field(7, field(1, key) + field(2, field(1, text))) for key, text in labels.items())
    if is_delta is None:
        return field(1, name) + field(5, field(1, point))
    return field(1, name) + field(7, field(1, point) + field(2, 1 if is_delta else 2) + field(3, 1))


def metrics_data(*metrics: bytes) -> bytes:
    """The whole message, with a resource and a scope."""
    scope = field(1, field(1, "kafka")) + b"".join(field(2, metric) for metric in metrics)
    return field(1, field(1, field(1, field(1, "client_rack"))) + field(2, scope))
