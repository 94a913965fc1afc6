"""Extracts a request's subjects (the partitions, topics, groups and transactional ids that it refers to) for any API and version.

Requests are represented as dicts, in the form that the encoder accepts. The same code can find the resources in any API's request, because
Kafka's message definitions use only a few field names for them. It can also remove resources from a request, so that the broker handles
only the rest. Request capture uses the same field names, so capture filters and fault rules match topics and groups identically.
"""

import uuid
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple, Protocol

from kafkalab.engine.protocol.apis import API_SPECS, ApiKey, ApiRole, apis_with
from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.telemetry.rules import Rule

TOPIC_FIELDS: Final = ("name", "topic", "topic_name")
PARTITION_FIELDS: Final = ("partition_index", "index", "partition", "partition_id")
SUBJECTS_NAMED_MAX: Final = 3

SUBJECT_LISTS: Final = {
    **dict.fromkeys(("topics", "topic_data", "topic_names", "topic_partitions", "topic_states", "v3_and_below_topics"), "topic"),
    **dict.fromkeys(("partitions", "partition_data", "partition_indexes", "partition_states"), "partition"),
    **dict.fromkeys(("groups", "group_ids", "groups_names"), "group"),
    **dict.fromkeys(("transactions", "transactional_ids"), "transactional_id"),
    **dict.fromkeys(("coordinator_keys", "resources", "markers", "dirs", "directories"), ""),
}
"""Maps the name of each array field to the type of resource that it lists."""
SUBJECT_IDS: Final = {"group_id": "group", "transactional_id": "transactional_id", "v3_and_below_transactional_id": "transactional_id"}
KEY_TYPES: Final = {0: "group", 1: "transactional_id"}
RESOURCE_TYPES: Final = {2: "topic", 32: "group"}
_GROUP_ONLY_APIS: Final = apis_with(ApiRole.HEARTBEAT)
"""The APIs for which a fault rule can match the group, but not a topic or partition. These are the heartbeat APIs, whose requests include
topics and partitions only when they have changed.
"""


class RuleSubject(NamedTuple):
    """A resource that a request refers to: a partition, topic, group or transactional id. It also identifies any parent resource, such as
    the topic that a partition belongs to.
    """

    topic: str | None = None
    partition: int | None = None
    group: str | None = None
    transactional_id: str | None = None
    topic_id: uuid.UUID | None = None

    def fits(self, rule: Rule) -> bool:
        """Whether this resource matches a fault rule's conditions."""
        return (
            rule.topic in (None, self.topic)
            and rule.partition in (None, self.partition)
            and rule.group in (None, self.group)
            and rule.transactional_id in (None, self.transactional_id)
        )

    def __str__(self) -> str:
        if self.topic is None:
            return self.group or self.transactional_id or ""
        return self.topic if self.partition is None else f"{self.topic}-{self.partition}"


class TopicNames(Protocol):
    """Resolves a topic id to a name, or to None if the id is unknown."""

    def __call__(self, topic_id: uuid.UUID | None, /) -> str | None: ...


def subjects_of(api_key: int, request: Mapping[str, Any], name_of: TopicNames) -> list[RuleSubject]:
    """Return all resources that a request refers to. If there are none, return a single empty :class:`RuleSubject`."""
    found: list[RuleSubject] = []
    if api_key in _GROUP_ONLY_APIS:
        return [RuleSubject(group=request["group_id"])]
    _filter_subjects(request, "", RuleSubject(), name_of, lambda subject: bool(found.append(subject)))  # type: ignore[func-returns-value]
    return found


def without(request: Mapping[str, Any], subjects: Sequence[RuleSubject], name_of: TopicNames) -> dict[str, Any] | None:
    """Return the request without the given resources, such as partitions or groups. Return None if no resources remain."""
    taken = set(subjects)
    rest: dict[str, Any] | None = _filter_subjects(request, "", RuleSubject(), name_of, lambda subject: subject not in taken)
    return rest


def named(subjects: Sequence[RuleSubject]) -> str:
    """Format the first few resources for display, for example ``orders-0, orders-1``."""
    names = list(dict.fromkeys(filter(None, map(str, subjects))))
    return ", ".join(names[:SUBJECTS_NAMED_MAX] + ["…"] * (len(names) > SUBJECTS_NAMED_MAX))


def _filter_subjects(part: Any, kind: str, outer: RuleSubject, name_of: TopicNames, keeps: Callable[[RuleSubject], bool]) -> Any:
    """Filter the resources in a request, or in an array element within a request. Keep a resource only if the ``keeps`` predicate accepts
    it. Return None if no resources remain.
    """
    if not isinstance(part, Mapping):
        return part if keeps(outer._replace(**{kind: part}) if kind else outer) else None
    subject = outer._replace(**_own_names(part, kind, name_of))
    array = next((name for name in part if name in SUBJECT_LISTS and part[name]), None)
    if array is None:
        return part if keeps(subject) else None
    inner = KEY_TYPES.get(part["key_type"], "") if "key_type" in part else SUBJECT_LISTS[array]
    kept = [rest for element in part[array] if (rest := _filter_subjects(element, inner, subject, name_of, keeps)) is not None]
    return {**part, array: kept} if kept else None


def _own_names(part: Mapping[str, Any], kind: str, name_of: TopicNames) -> dict[str, Any]:
    names = {meant: part[field] for field, meant in SUBJECT_IDS.items() if field in part}
    if kind == "topic":
        topic_id = names["topic_id"] = part.get("topic_id")
        names["topic"] = next((part[field] for field in TOPIC_FIELDS if part.get(field)), None) or name_of(topic_id)
    elif kind == "partition":
        names["partition"] = next(part[field] for field in PARTITION_FIELDS if field in part)
    elif "key" in part and (meant := KEY_TYPES.get(part.get("key_type", 0))):
        names[meant] = part["key"]
    elif "resource_name" in part and (meant := RESOURCE_TYPES.get(part["resource_type"])):
        names[meant] = part["resource_name"]
    return names


@cache
def conditions_of(api_key: ApiKey) -> frozenset[str]:
    """Return the conditions that a fault rule can use with an API. The result is a subset of ``topic``, ``partition``, ``group`` and
    ``transactional_id``.
    """
    # Imported here, so that the UI process starts without loading the schemas.
    from kafkalab.engine.protocol.schemas import request_schema

    if api_key in _GROUP_ONLY_APIS:
        return frozenset({"group"})
    return frozenset(_conditions(layout_of_schema(request_schema(api_key, API_SPECS[api_key].max_version))) - {""})


def _conditions(layout: Layout) -> set[str]:
    found: set[str] = set()
    for field in layout.fields:
        if field.name == "coordinator_keys":
            found.update(KEY_TYPES.values())
        elif field.name == "resources":
            found.update(RESOURCE_TYPES.values())
        elif field.name in SUBJECT_LISTS and field.is_array:
            found |= {SUBJECT_LISTS[field.name]} | (set() if field.message is None else _conditions(field.message))
        elif field.name in SUBJECT_IDS:
            found.add(SUBJECT_IDS[field.name])
    return found
