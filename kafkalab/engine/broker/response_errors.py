"""Finds the error codes in any API response by walking the response schema."""

import uuid
from collections.abc import Iterable, Mapping
from functools import cache, partial
from typing import Any, Final, NamedTuple

from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.reused import ReusedArray
from kafkalab.engine.protocol.schemas import response_schema
from kafkalab.engine.telemetry.requests import ERRORS_KEPT_MAX

_NAME_FIELDS: Final = ("name", "topic", "topic_name", "group_id", "transactional_id", "resource_name", "key")
_PARTITION_FIELDS: Final = ("partition_index", "index", "partition", "partition_id")


class FoundError(NamedTuple):
    """An error code in a response, and the resource that it refers to. The resource is identified from the enclosing response fields."""

    code: int
    message: str = ""
    name: str = ""  # the topic, group, transactional id or other resource
    topic_id: uuid.UUID | None = None
    partition: int = -1


class _ErrorFields(NamedTuple):
    """The fields of a message that can contain error codes."""

    codes: tuple[str, ...]
    arrays: tuple[tuple[str, _ErrorFields], ...]


def find_errors(api_key: int, version: int, response: Any) -> list[FoundError]:
    """Return the first few errors in a response. Accepts a decoded response or a response body that has not been encoded yet."""
    found: list[FoundError] = []
    _search((response,), _response_error_fields(api_key, version), (), found)
    return found


@cache
def _response_error_fields(api_key: int, version: int) -> _ErrorFields:
    return _places(layout_of_schema(response_schema(api_key, version)))


def _places(layout: Layout) -> _ErrorFields:
    arrays = [(field.name, _places(field.message)) for field in layout.fields if field.is_array and field.message is not None]
    return _ErrorFields(
        tuple(field.name for field in layout.fields if field.kafka_type == "error_code" or field.name == "acknowledge_error_code"),
        tuple((name, inner) for name, inner in arrays if inner.codes or inner.arrays),
    )


def _search(parts: Iterable[Any], places: _ErrorFields, enclosing: tuple[Any, ...], found: list[FoundError]) -> None:
    codes, arrays = places
    for part in parts:
        for name in codes:
            if code := _field(part, name):
                if len(found) == ERRORS_KEPT_MAX:
                    return
                found.append(_locate_error(code, (part, *enclosing)))
        for name, inner in arrays:
            array = _field(part, name) or ()
            if type(array) is not ReusedArray or array.derived(inner, partial(_has_errors, array, inner)):
                _search(array, inner, (part, *enclosing), found)


def _has_errors(parts: Iterable[Any], places: _ErrorFields) -> bool:
    found: list[FoundError] = []
    _search(parts, places, (), found)
    return bool(found)


def _locate_error(code: int, parts: tuple[Any, ...]) -> FoundError:
    def first(*names: str) -> Any:
        return next((value for part in parts for name in names if (value := _field(part, name)) is not None), None)

    of_records = [_field(record_error, "batch_index_error_message") for record_error in (first("record_errors") or ())[:1]]
    message = next(filter(None, (*of_records, first("error_message"))), "")
    partition = first(*_PARTITION_FIELDS)
    return FoundError(int(code), message, first(*_NAME_FIELDS) or "", first("topic_id"), -1 if partition is None else partition)


def _field(part: Any, name: str) -> Any:
    return part.get(name) if type(part) is dict or isinstance(part, Mapping) else getattr(part, name, None)
