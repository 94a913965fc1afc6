"""Finds the topics, groups and transactional ids that a request names, guided by its schema."""

from __future__ import annotations

import uuid
from collections.abc import Callable
from functools import cache
from typing import Any, Final, NamedTuple

from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.capture.spans import layout_of
from kafkalab.engine.common.acls import ResourceType
from kafkalab.engine.common.ids import METADATA_TOPIC, METADATA_TOPIC_ID, uuid_to_text
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE, subscribed_topics
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.layout import Layout

NAMES_KEPT_MAX: Final = 1_000
TOPIC, GROUP, TRANSACTION = range(3)
_ROLES: Final = {
    **dict.fromkeys(("topic", "topic_name", "topic_id", "topic_names", "subscribed_topic_names"), TOPIC),
    **dict.fromkeys(("group_id", "group_ids", "groups", "groups_names"), GROUP),
    **dict.fromkeys(("transactional_id", "transactional_ids", "v3_and_below_transactional_id"), TRANSACTION),
}
_KEY_TYPES: Final = {0: GROUP, 1: TRANSACTION}
_CONFIG_RESOURCES: Final = {ConfigResourceType.TOPIC: TOPIC, ConfigResourceType.GROUP: GROUP}
_ACL_RESOURCES: Final = {ResourceType.TOPIC: TOPIC, ResourceType.GROUP: GROUP, ResourceType.TRANSACTIONAL_ID: TRANSACTION}
_OF_CONFIGS: Final = frozenset({ApiKey.DESCRIBE_CONFIGS, ApiKey.ALTER_CONFIGS, ApiKey.INCREMENTAL_ALTER_CONFIGS})

NameOf = Callable[[uuid.UUID], str | None]


class Subjects(NamedTuple):
    """What a request is about."""

    topics: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()
    transactional_id: str = ""


class _NamePath(NamedTuple):
    field: str
    is_array: bool
    role: int
    inner: tuple[_NamePath, ...] = ()


def topic_name(topic_id: uuid.UUID, name_of: NameOf) -> str:
    """The name of a topic, or its id as text if it is unknown."""
    return name_of(topic_id) or (METADATA_TOPIC if topic_id == METADATA_TOPIC_ID else uuid_to_text(topic_id))


def subjects_of(api_key: int, version: int, request: Any, name_of: NameOf) -> Subjects:
    """The subjects of a decoded request."""
    found: tuple[list[Any], ...] = ([], [], [])
    _collect(request, _places_in_request(api_key, version), found)
    if api_key == ApiKey.FIND_COORDINATOR and request.key_type in _KEY_TYPES:
        found[_KEY_TYPES[request.key_type]].extend(request.coordinator_keys or [getattr(request, "key", "")])
    elif api_key == ApiKey.JOIN_GROUP and request.protocol_type == CONSUMER_PROTOCOL_TYPE and request.protocols:
        found[TOPIC].extend(sorted(subscribed_topics(request.protocols[0].metadata) or ()))
    elif api_key in _OF_CONFIGS or api_key == ApiKey.CREATE_ACLS:
        resources, roles = (request.resources, _CONFIG_RESOURCES) if api_key in _OF_CONFIGS else (request.creations, _ACL_RESOURCES)
        for resource in resources:
            if resource.resource_type in roles:
                found[roles[resource.resource_type]].append(resource.resource_name)
    topics = [one if type(one) is str else topic_name(one, name_of) for one in found[TOPIC][:NAMES_KEPT_MAX] if one]
    return Subjects(tuple(dict.fromkeys(topics)), tuple(filter(None, found[GROUP][:NAMES_KEPT_MAX])), next(iter(found[TRANSACTION]), ""))


@cache
def _places_in_request(api_key: int, version: int) -> tuple[_NamePath, ...]:
    return _places(layout_of(api_key, version, is_response=False), of_topic=False)


def _places(layout: Layout, *, of_topic: bool) -> tuple[_NamePath, ...]:
    places = []
    for field in layout.fields:
        if field.message is not None:
            if field.is_array and (inner := _places(field.message, of_topic="topic" in field.name)):
                places.append(_NamePath(field.name, True, -1, inner))
        elif field.name in _ROLES or (of_topic and field.name == "name"):
            places.append(_NamePath(field.name, field.is_array, _ROLES.get(field.name, TOPIC)))
    return tuple(places)


def _collect(message: Any, places: tuple[_NamePath, ...], found: tuple[list[Any], ...]) -> None:
    for field, is_array, role, inner in places:
        if not (value := getattr(message, field)):
            continue
        if inner:
            for element in value:
                _collect(element, inner, found)
        else:
            found[role].extend(value if is_array else (value,))
