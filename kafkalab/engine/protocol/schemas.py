"""The schema classes for requests and responses. Most come from the kio library. This module adds the Apache Kafka 4.4 schemas that are
missing from kio 0.6. It also adds schemas for the old API versions that were removed in Kafka 4.0.

The schema for a new version is derived from the previous version of the message, if there is one. The schema for a removed version is
derived from the version that follows it. Fields that Kafka 4.4 merely renamed keep their kio names.
"""

from __future__ import annotations

import uuid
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


def _message(name: str, *declared: _Declaration) -> Schema:
    return make_dataclass(name, declared, namespace={"__flexible__": True}, frozen=True, kw_only=True)


def _list(name: str, element: Any, kafka_type: str = "entity") -> _Declaration:
    return _declare(name, GenericAlias(tuple, (element, ...)), kafka_type, ())


def _topology_description() -> Schema:
    node = _message(
        "TopologyDescriptionNode",
        _declare("name", str, "string", ""),
        _declare("node_type", int, "int8", 0),
        _list("source_topics", str, "string"),
        _declare("sink_topic", str | None, "string"),
        _list("stores", str, "string"),
        _list("successors", str, "string"),
    )
    subtopology = _message("TopologyDescriptionSubtopology", _declare("subtopology_id", str, "string", ""), _list("nodes", node))
    store = _message("TopologyDescriptionGlobalStore", ("source", node, field()), ("processor", node, field()))
    return _message("TopologyDescription", _list("subtopologies", subtopology), _list("global_stores", store))


def _description_update_request() -> Schema:
    return _message(
        "StreamsGroupTopologyDescriptionUpdateRequest",
        _declare("group_id", str, "string", ""),
        _declare("member_id", str, "string", ""),
        _declare("topology_epoch", int, "int32", 0),
        ("topology_description", _topology_description(), field()),
    )


def _plain_response(name: str) -> Schema:
    return _message(
        name,
        _declare("throttle_time", int, "timedelta_i32", 0),
        _declare("error_code", int, "error_code", 0),
        _declare("error_message", str | None, "string"),
    )


def _with_description(group: Schema) -> Schema:
    return _change(
        _declare("topology_description", _topology_description() | None, "entity"),
        _declare("topology_description_status", int, "int8", 0),
        _declare("assignor_name", str | None, "string"),
    )(group)


def _with_topology_description_required(response: Schema) -> Schema:
    """Derive a response schema that adds ``topology_description_required``. The new schema also widens ``acceptable_recovery_lag`` to 64
    bits and moves it after ``task_offset_interval``.
    """
    declared = {member.name: (member.name, member.type, copy(member)) for member in fields(response)}
    after = {
        "task_offset_interval": [_declare("acceptable_recovery_lag", int, "int64", -1)],
        "warmup_tasks": [_declare("topology_description_required", bool, "bool", False)],
    }
    del declared["acceptable_recovery_lag"]
    return _message(response.__name__, *(declaration for name, kept in declared.items() for declaration in (kept, *after.get(name, ()))))


_TOPICS_BY_ID: Final = _in_each("topics", _change(name=_declare("topic_id", uuid.UUID | None, "uuid")))
_REQUESTS: Final[Mapping[tuple[int, int], _Change]] = {
    (ApiKey.API_VERSIONS, 5): _change(_declare("cluster_id", str | None, "string"), _declare("node_id", int, "int32", -1)),
    (ApiKey.TXN_OFFSET_COMMIT, 6): _TOPICS_BY_ID,
    (ApiKey.DELETE_GROUPS, 3): _change(),
    (ApiKey.STREAMS_GROUP_HEARTBEAT, 1): _change(),
    (ApiKey.STREAMS_GROUP_DESCRIBE, 1): _change(_declare("include_topology_description", bool, "bool", False)),
}
_RESPONSES: Final[Mapping[tuple[int, int], _Change]] = {
    (ApiKey.API_VERSIONS, 5): _change(),
    (ApiKey.TXN_OFFSET_COMMIT, 6): _TOPICS_BY_ID,
    (ApiKey.DELETE_GROUPS, 3): _in_each("results", _change(_declare("error_message", str | None, "string"))),
    (ApiKey.STREAMS_GROUP_HEARTBEAT, 1): _with_topology_description_required,
    (ApiKey.STREAMS_GROUP_DESCRIBE, 1): _in_each("groups", _with_description),
}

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
    if api_key == ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE:
        return _description_update_request()
    if api_key == ApiKey.UNREGISTER_CONTROLLER:
        return _message("UnregisterControllerRequest", _declare("controller_id", int, "int32", 0))
    if _is_removed(api_key, version):
        return _derived(request_schema(api_key, version + 1), _REMOVED_REQUESTS.get((api_key, version), ()))
    change = _REQUESTS.get((api_key, version))
    return load_request_schema(api_key, version) if change is None else change(request_schema(api_key, version - 1))


@cache
def response_schema(api_key: int, version: int) -> Schema:
    """The schema of a response."""
    if api_key in ONLY_ON_ZOOKEEPER:
        from kafkalab.engine.protocol.zookeeper_schemas import RESPONSES

        return RESPONSES[api_key]
    if api_key == ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE:
        return _plain_response("StreamsGroupTopologyDescriptionUpdateResponse")
    if api_key == ApiKey.UNREGISTER_CONTROLLER:
        return _plain_response("UnregisterControllerResponse")
    if _is_removed(api_key, version):
        return _derived(response_schema(api_key, version + 1), _REMOVED_RESPONSES.get((api_key, version), ()))
    change = _RESPONSES.get((api_key, version))
    return load_response_schema(api_key, version) if change is None else change(response_schema(api_key, version - 1))
