"""Lets a test use one request body for several APIs."""

from collections.abc import Mapping
from functools import cache
from typing import Any

from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.schemas import request_schema

FieldTree = dict[str, "FieldTree"]


def own_fields(api_key: int, body: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the request body, keeping only the fields that exist in at least one version of the API."""
    return _filtered(body, _request_fields(api_key))


@cache
def _request_fields(api_key: int) -> FieldTree:
    spec = API_SPECS[api_key]
    tree: FieldTree = {}
    for version in range(spec.oldest_version, spec.max_version + 1):
        _add_fields(tree, layout_of_schema(request_schema(spec.key, version)))
    return tree


def _add_fields(tree: FieldTree, layout: Layout) -> None:
    for field in layout.fields:
        children = tree.setdefault(field.name, {})
        if field.message is not None:
            _add_fields(children, field.message)


def _filtered(value: Any, tree: FieldTree) -> Any:
    if isinstance(value, Mapping):
        return {name: _filtered(item, tree[name]) if tree[name] else item for name, item in value.items() if name in tree}
    if not value:
        return value
    return [_filtered(item, tree) for item in value]
