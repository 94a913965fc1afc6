"""A waiting message's protocol name and fields."""

from collections.abc import Mapping
from typing import Any

from kafkalab.common.texts import translatable
from kafkalab.engine.capture.field_nodes import FieldNode, shown_value
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import iter_headers, records_of
from kafkalab.learn.puzzles.world.frames import Frame


def protocol_name(frame: Frame) -> str:
    """Return a name such as ``Produce request, version 12``."""
    template = translatable("{api} request, version {version}") if frame.is_request else translatable("{api} response, version {version}")
    return template.format(api=ApiKey(frame.api_key).name.title().replace("_", ""), version=frame.version)


def field_tree(frame: Frame) -> list[FieldNode]:
    return [_node(name, value) for name, value in frame.body().items()]


def _node(name: str, value: Any) -> FieldNode:
    if name == "records" and isinstance(value, bytes):
        value = _batches(value)
    if isinstance(value, Mapping):
        return FieldNode(name, "", "", 0, 0, [_node(key, inner) for key, inner in value.items()])
    if isinstance(value, list):
        return FieldNode(name, "" if value else "[]", "", 0, 0, [_node(f"[{index}]", inner) for index, inner in enumerate(value)])
    note = Errors(value).name if name == "error_code" else ""
    return FieldNode(name, shown_value(value), note, 0, 0, value=value)


def _batches(data: bytes) -> list[dict[str, Any]]:
    """Each of a puzzle's batches has one record."""
    return [
        {"producer_id": header.producer_id, "base_sequence": header.base_sequence, "key": record.key, "value": record.value}
        for start, header in iter_headers(data)
        for record in records_of(data, start, header)
    ]
