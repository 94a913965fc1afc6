"""Decodes the metadata that Kafka Streams commits with each offset."""

import base64
from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

from kafkalab.records.formats.streams_layouts import TIMES, Fields


class StreamsCommit(NamedTuple):
    time_ms: int | None = None
    """The highest event time that the task has taken from the partition."""
    closing_stores: Mapping[str, int] = MappingProxyType({})
    """The stores whose results are emitted with ``EmitStrategy.onWindowClose()``, each with the window end up to which it has emitted."""


def read_commit(metadata: str) -> StreamsCommit:
    """Decode version 1 or 2. Other metadata, such as that of an offset reset, says nothing."""
    stores = {}
    try:
        fields = Fields(base64.b64decode(metadata, validate=True))
        if fields.number(1) not in (1, 2):
            return StreamsCommit()
        time_ms = fields.number(8)
        count = 0 if fields.is_at_end else fields.number(4)
        for _ in range(count):
            name = (fields.sized() or b"").decode()
            stores[name] = fields.number(8)
    except ValueError:
        return StreamsCommit()
    return StreamsCommit(time_ms if time_ms in TIMES else None, stores)
