"""Uses the message schema to find the topics, groups and transactional ids in a request.

The field names come from :mod:`kafkalab.engine.faults.subjects`. The search code in that module is not reused, because it copies dicts and
is too slow to run on every request.
"""

import uuid
from collections.abc import Callable
from functools import cache
from typing import Any, Final, NamedTuple

from kafkalab.engine.capture.spans import layout_of
from kafkalab.engine.common.acls import ResourceType
from kafkalab.engine.common.ids import METADATA_TOPIC, METADATA_TOPIC_ID, uuid_to_text
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE, subscribed_topics
from kafkalab.engine.faults.subjects import KEY_TYPES, RESOURCE_TYPES, SUBJECT_IDS, SUBJECT_LISTS, TOPIC_FIELDS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.layout import Layout

NAMES_KEPT_MAX: Final = 1_000
_LISTS: Final = {**SUBJECT_LISTS, "forgotten_topics_data": "topic", "subscribed_topic_names": "topic"}
"""The array fields to search for resource names. These are the fields that fault rules use, plus some topic lists that fault rules cannot
modify.
"""
_KINDS: Final = ("topic", "group", "transactional_id")
_ACL_RESOURCES: Final = dict(zip((ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID), _KINDS, strict=True))
_OF_CONFIGS: Final = frozenset({ApiKey.DESCRIBE_CONFIGS, ApiKey.ALTER_CONFIGS, ApiKey.INCREMENTAL_ALTER_CONFIGS})

NameOf = Callable[[uuid.UUID], str | None]


class Subjects(NamedTuple):
    """The resources that a request refers to."""

    topics: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()
    transactional_id: str = ""


class _NamePath(NamedTuple):
    field: str
    is_array: bool
    kind: str
    inner: tuple[_NamePath, ...] = ()


def topic_name(topic_id: uuid.UUID, name_of: NameOf) -> str:
    """Return a topic's name, or the topic id as a string if the name is unknown."""
    return name_of(topic_id) or (METADATA_TOPIC if topic_id == METADATA_TOPIC_ID else uuid_to_text(topic_id))


def subjects_of(api_key: int, version: int, request: Any, name_of: NameOf) -> Subjects:
    """Return the topics, groups and transactional id that a decoded request refers to."""
    found: dict[str, list[Any]] = {"topic": [], "group": [], "transactional_id": []}
    _collect(request, _request_name_paths(api_key, version), found)
    if api_key == ApiKey.FIND_COORDINATOR and request.key_type in KEY_TYPES:
        found[KEY_TYPES[request.key_type]].extend(request.coordinator_keys or [getattr(request, "key", "")])
    elif api_key == ApiKey.JOIN_GROUP and request.protocol_type == CONSUMER_PROTOCOL_TYPE and request.protocols:
        found["topic"].extend(sorted(subscribed_topics(request.protocols[0].metadata) or ()))
    elif api_key in _OF_CONFIGS or api_key == ApiKey.CREATE_ACLS:
        resources, kinds = (request.resources, RESOURCE_TYPES) if api_key in _OF_CONFIGS else (request.creations, _ACL_RESOURCES)
        for resource in resources:
            if resource.resource_type in kinds:
                found[kinds[resource.resource_type]].append(resource.resource_name)
    topics = [topic if type(topic) is str else topic_name(topic, name_of) for topic in found["topic"][:NAMES_KEPT_MAX] if topic]
    return Subjects(
        tuple(dict.fromkeys(topics)), tuple(filter(None, found["group"][:NAMES_KEPT_MAX])), next(iter(found["transactional_id"]), "")
    )


@cache
def _request_name_paths(api_key: int, version: int) -> tuple[_NamePath, ...]:
    return _places(layout_of(api_key, version, is_response=False), "")


def _places(layout: Layout, kind: str) -> tuple[_NamePath, ...]:
    """Return the paths of the fields that hold resource names in a message layout. ``kind`` is the type of resource that the message
    describes, if any.
    """
    places = []
    for field in layout.fields:
        listed = _LISTS.get(field.name) if field.is_array else None
        if listed is not None and field.message is not None:
            if inner := _places(field.message, listed):
                places.append(_NamePath(field.name, True, "", inner))
        elif listed in _KINDS or field.name in SUBJECT_IDS:
            places.append(_NamePath(field.name, field.is_array, listed or SUBJECT_IDS[field.name]))
        elif kind == "topic" and field.name in (*TOPIC_FIELDS, "topic_id"):
            places.append(_NamePath(field.name, False, kind))
    return tuple(places)


def _collect(message: Any, places: tuple[_NamePath, ...], found: dict[str, list[Any]]) -> None:
    for field, is_array, kind, inner in places:
        if not (value := getattr(message, field)):
            continue
        if inner:
            for element in value:
                _collect(element, inner, found)
        else:
            found[kind].extend(value if is_array else (value,))
