"""Decoded messages as dicts, which can be changed and encoded again."""

from __future__ import annotations

from typing import Any

from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.schemas import request_schema, response_schema


def request_body(api_key: int, version: int, request: Any) -> dict[str, Any]:
    """A decoded request, with the fields of its version."""
    return _body(layout_of_schema(request_schema(api_key, version)), request)


def response_body(api_key: int, version: int, response: Any) -> dict[str, Any]:
    """A decoded response, with the fields of its version."""
    return _body(layout_of_schema(response_schema(api_key, version)), response)


def _body(layout: Layout, message: Any) -> dict[str, Any]:
    body = {}
    for field in layout.fields:
        value, inner = getattr(message, field.name), field.message
        if value is not None and field.is_array:
            value = list(value) if inner is None else [_body(inner, element) for element in value]
        elif value is not None and inner is not None:
            value = _body(inner, value)
        body[field.name] = value
    return body
