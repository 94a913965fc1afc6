"""The schema classes for requests and responses. They come from the kio library, except for the API versions that Kafka 4.0 removed. The
schema of such a version is derived from the version that follows it.
"""

from collections.abc import Callable, Mapping, Sequence
from copy import copy
from dataclasses import field, fields, make_dataclass
from functools import cache
from types import GenericAlias
from typing import Any, Final, get_args

from kio.index import load_request_schema, load_response_schema

from kafkalab.engine.protocol.apis import API_SPECS, ONLY_ON_ZOOKEEPER, ApiKey
from kafkalab.engine.protocol.layout import Schema

_Declaration = tuple[str, Any, Any]
"""A field declaration: its name, its type and its :func:`dataclasses.field` object."""
_Change = Callable[[Schema], Schema]


def _declare(name: str, kind: Any, kafka_type: str, default: Any = None) -> _Declaration:
    return name, kind, field(default=default, metadata={"kafka_type": kafka_type})


def _change(*appended: _Declaration, **replaced: _Declaration) -> _Change:
    """Return a function that derives a new schema from an existing schema. Positional arguments are fields to append. Keyword arguments
    replace the existing fields with those names.
    """

    def derive(schema: Schema) -> Schema:
        declared = [*(replaced.get(member.name, (member.name, member.type, member)) for member in fields(schema)), *appended]
        # Creating a dataclass mutates its field objects, so copy them.
        copies = [(name, kind, copy(member)) for name, kind, member in declared]
        return make_dataclass(schema.__name__, copies, namespace={"__flexible__": schema.__flexible__}, frozen=True, kw_only=True)

    return derive


def _without(*names: str) -> _Change:
    """Return a function that removes the named fields from a schema. The resulting schema does not use the flexible encoding, because all
    the API versions that Kafka 4.0 removed predate that encoding.
    """

    def derive(schema: Schema) -> Schema:
        kept = [(member.name, member.type, copy(member)) for member in fields(schema) if member.name not in names]
        return make_dataclass(schema.__name__, kept, namespace={"__flexible__": False}, frozen=True, kw_only=True)

    return derive


def _in_each(array: str, change: _Change) -> _Change:
    """Return a schema transformation that applies ``change`` to the element type of an array field."""

    def derive(schema: Schema) -> Schema:
        declared = next(member for member in fields(schema) if member.name == array)
        element = change(get_args(declared.type)[0])
        return _change(**{array: (array, GenericAlias(tuple, (element, ...)), declared)})(schema)

    return derive


def _in_partitions(change: _Change) -> _Change:
    return _in_each("topics", _in_each("partitions", change))


def _list(name: str, element: Any, kafka_type: str) -> _Declaration:
    return _declare(name, GenericAlias(tuple, (element, ...)), kafka_type, ())


_NOT_FLEXIBLE: Final = _without()
_NO_THROTTLE_TIME: Final = _without("throttle_time")
# For each API version that Kafka 4.0 removed, describes how its schema differs from the following version. Versions that are not listed
# have the same fields as the following version.
_REMOVED_REQUESTS: Final[Mapping[tuple[int, int], Sequence[_Change]]] = {
    (ApiKey.PRODUCE, 2): [_without("transactional_id")],
    (ApiKey.FETCH, 3): [_without("isolation_level")],
    (ApiKey.FETCH, 2): [_without("max_bytes")],
    (ApiKey.LIST_OFFSETS, 0): [_in_partitions(_change(_declare("max_num_offsets", int, "int32", 1)))],
    (ApiKey.OFFSET_COMMIT, 1): [
        _without("retention_time"),
        _in_partitions(_without("committed_metadata")),
        _in_partitions(_change(_declare("commit_timestamp", int, "int64", -1), _declare("committed_metadata", str | None, "string"))),
    ],
    (ApiKey.OFFSET_COMMIT, 0): [_without("generation_id_or_member_epoch", "member_id"), _in_partitions(_without("commit_timestamp"))],
    (ApiKey.CREATE_TOPICS, 0): [_without("validate_only")],
    (ApiKey.OFFSET_FOR_LEADER_EPOCH, 1): [_in_partitions(_without("current_leader_epoch"))],
    (ApiKey.WRITE_TXN_MARKERS, 0): [
        _NOT_FLEXIBLE,
        _in_each("markers", _NOT_FLEXIBLE),
        _in_each("markers", _in_each("topics", _NOT_FLEXIBLE)),
    ],
    (ApiKey.DESCRIBE_ACLS, 0): [_without("pattern_type_filter")],
    (ApiKey.CREATE_ACLS, 0): [_in_each("creations", _without("resource_pattern_type"))],
    (ApiKey.DELETE_ACLS, 0): [_in_each("filters", _without("pattern_type_filter"))],
    (ApiKey.DESCRIBE_CONFIGS, 0): [_without("include_synonyms")],
}
_REMOVED_RESPONSES: Final[Mapping[tuple[int, int], Sequence[_Change]]] = {
    (ApiKey.PRODUCE, 1): [_in_each("responses", _in_each("partition_responses", _without("log_append_time")))],
    (ApiKey.PRODUCE, 0): [_NO_THROTTLE_TIME],
    (ApiKey.FETCH, 3): [_in_each("responses", _in_each("partitions", _without("last_stable_offset", "aborted_transactions")))],
    (ApiKey.FETCH, 0): [_NO_THROTTLE_TIME],
    (ApiKey.LIST_OFFSETS, 0): [
        _in_partitions(_without("timestamp")),
        _in_partitions(_change(offset=_list("old_style_offsets", int, "int64"))),
    ],
    (ApiKey.CREATE_TOPICS, 1): [_NO_THROTTLE_TIME],
    (ApiKey.CREATE_TOPICS, 0): [_in_each("topics", _without("error_message"))],
    (ApiKey.DELETE_TOPICS, 0): [_NO_THROTTLE_TIME],
    (ApiKey.OFFSET_FOR_LEADER_EPOCH, 1): [_NO_THROTTLE_TIME],
    (ApiKey.OFFSET_FOR_LEADER_EPOCH, 0): [_in_partitions(_without("leader_epoch"))],
    (ApiKey.WRITE_TXN_MARKERS, 0): [*_REMOVED_REQUESTS[ApiKey.WRITE_TXN_MARKERS, 0], _in_each("markers", _in_partitions(_NOT_FLEXIBLE))],
    (ApiKey.DESCRIBE_ACLS, 0): [_in_each("resources", _without("pattern_type"))],
    (ApiKey.DELETE_ACLS, 0): [_in_each("filter_results", _in_each("matching_acls", _without("pattern_type")))],
    (ApiKey.DESCRIBE_CONFIGS, 0): [
        _in_each("results", _in_each("configs", _without("synonyms"))),
        _in_each("results", _in_each("configs", _change(config_source=_declare("is_default", bool, "bool", False)))),
    ],
}


def _is_removed(api_key: int, version: int) -> bool:
    spec = API_SPECS.get(api_key)
    return spec is not None and spec.oldest_version <= version < spec.min_version


def _derived(schema: Schema, changes: Sequence[_Change]) -> Schema:
    for change in changes:
        schema = change(schema)
    return schema


@cache
def request_schema(api_key: int, version: int) -> Schema:
    """The schema of a request."""
    if api_key in ONLY_ON_ZOOKEEPER:
        from kafkalab.engine.protocol.zookeeper_schemas import REQUESTS

        return REQUESTS[api_key]
    if _is_removed(api_key, version):
        return _derived(request_schema(api_key, version + 1), _REMOVED_REQUESTS.get((api_key, version), ()))
    return load_request_schema(api_key, version)


@cache
def response_schema(api_key: int, version: int) -> Schema:
    """The schema of a response."""
    if api_key in ONLY_ON_ZOOKEEPER:
        from kafkalab.engine.protocol.zookeeper_schemas import RESPONSES

        return RESPONSES[api_key]
    if _is_removed(api_key, version):
        return _derived(response_schema(api_key, version + 1), _REMOVED_RESPONSES.get((api_key, version), ()))
    return load_response_schema(api_key, version)
