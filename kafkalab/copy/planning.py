"""Makes the plan of a copy by reading both clusters. The target validates the new topics without creating them."""

from __future__ import annotations

import threading
from collections.abc import Collection, Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from itertools import islice
from typing import TYPE_CHECKING, Final

from kafkalab.copy.batches import committed, read_batches
from kafkalab.copy.bookmarks import GROUP_PREFIX, Bookmark, load_bookmarks
from kafkalab.copy.plan import CopiedTopic, CopyPlan, CopyWish
from kafkalab.copy.sides import SOURCE, TARGET, CopyError, CopySide, at
from kafkalab.engine.client.acls import describe_acls
from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.configs import describe_topic
from kafkalab.engine.client.errors import BrokerError
from kafkalab.engine.client.group_descriptions import list_groups
from kafkalab.engine.client.groups import committed_offsets
from kafkalab.engine.client.metadata import ClusterMetadata, TopicMetadata
from kafkalab.engine.client.offsets import LATEST, list_offsets, log_ranges
from kafkalab.engine.client.partition_requests import checked
from kafkalab.engine.client.topics import creation_request
from kafkalab.engine.common.acls import Acl, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.log.config import LONG_MAX
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records.reading.logs import TIMEOUT_S, FetchedLogs, Logs

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateTopicsRequest

CONTACT_TIMEOUT_S: Final = 2.0
MIN_ISR: Final = "min.insync.replicas"
ANY_TIMESTAMP: Final = {
    "message.timestamp.type": "CreateTime",
    "message.timestamp.before.max.ms": str(LONG_MAX),
    "message.timestamp.difference.max.ms": str(LONG_MAX),
}
DECISIVE: Final = (
    "cleanup.policy",
    "retention.ms",
    "retention.bytes",
    "max.message.bytes",
    "message.timestamp.after.max.ms",
    *ANY_TIMESTAMP,
)
"""These decide which records a topic takes and keeps, so they are carried even where the source inherits them from its brokers."""
LOCAL: Final = ("leader.replication.throttled.", "follower.replication.throttled.", "remote.", "local.retention.")
"""Settings that refer to the source's brokers or to its tiered storage."""


def plan_copy(source: CopySide, target: CopySide, wish: CopyWish, cancel: threading.Event | None = None) -> CopyPlan:
    """:raises CopyError: when a cluster cannot be read, or both are the same."""
    with source.client(TIMEOUT_S, cancel) as source_client, target.client(TIMEOUT_S, cancel) as target_client:
        with at(SOURCE):
            here = source_client.retry(source_client.metadata, timeout_s=CONTACT_TIMEOUT_S)
        with at(TARGET):
            there = target_client.retry(target_client.metadata, timeout_s=CONTACT_TIMEOUT_S)
        if _is_same_cluster(here, there):
            raise CopyError(translatable("Source and target are the same cluster, {id}. Nothing was copied.").format(id=here.cluster_id))
        plan = CopyPlan(source, target, f"{GROUP_PREFIX}{here.cluster_id}")
        _Planner(plan, wish, source_client, target_client, there).fill(here)
        return plan


def _is_same_cluster(one: ClusterMetadata, other: ClusterMetadata) -> bool:
    """The id alone does not tell: all clusters from Kafka's container image have the same by default."""

    def marks(cluster: ClusterMetadata) -> set[object]:
        return {*(broker.address for broker in cluster.brokers.values()), *(one.topic_id or one.name for one in cluster.topics.values())}

    return one.cluster_id == other.cluster_id and not marks(one).isdisjoint(marks(other))


class _Planner:
    def __init__(self, plan: CopyPlan, wish: CopyWish, source: KafkaClient, target: KafkaClient, there: ClusterMetadata) -> None:
        self._plan, self._wish, self._source, self._target, self._there = plan, wish, source, target, there
        self._defaults: dict[str, str | None] | None = None

    def fill(self, here: ClusterMetadata) -> None:
        plan, wish = self._plan, self._wish
        missing = translatable("The source has no topic {name}, or it is internal, or this user may not see it.")
        names = self._chosen([name for name, one in here.topics.items() if not one.is_internal], wish.topics or ["*"], missing)
        bookmarks = {}
        if wish.has_records and not self._there.topics.keys().isdisjoint(names):
            with at(TARGET, plan.bookmark_group):
                bookmarks = load_bookmarks(self._target, plan.bookmark_group)
        if wish.groups:
            # Before the ends of the logs are read, so that no offset lies beyond them.
            with at(SOURCE):
                self._add_groups(set(names))
        for name in names:
            with at(SOURCE, name):
                self._add_topic(here.topics[name], bookmarks)
        if wish.has_records:
            plan.notes.append(translatable("Records of aborted transactions are left out, and offsets may differ at the target."))
            plan.notes.append(translatable("The target remembers the progress in the group {group}.").format(group=plan.bookmark_group))
        if wish.acls:
            self._add_acls(names)
        if wish.acls or plan.source.security.sasl is not None:
            plan.notes.append(translatable("Passwords, SCRAM credentials and tokens cannot be read from a cluster, and are not copied."))

    def _chosen(self, names: Collection[str], patterns: Iterable[str], missing: str) -> list[str]:
        chosen: set[str] = set()
        for pattern in patterns:
            if not (found := [name for name in names if name == pattern or fnmatchcase(name, pattern)]):
                (self._plan.notes if pattern == "*" else self._plan.problems).append(missing.format(name=pattern))
            chosen.update(found)
        return sorted(chosen)

    def _note(self, text: str, **values: object) -> None:
        self._plan.notes.append(text.format(**values))

    def _add_topic(self, found: TopicMetadata, bookmarks: dict[TopicPartition, Bookmark]) -> None:
        name, described = found.name, describe_topic(self._source, found.name)
        values = {key: one.value for key, one in described.items() if one.value is not None}
        own = {key: value for key, value in values.items() if described[key].own_value is not None}
        suspended = {key: value for key, value in ANY_TIMESTAMP.items() if values.get(key, value) != value}
        replicas = min((len(one.replicas) for one in found.partitions), default=1)
        topic = CopiedTopic(name, str(found.topic_id), len(found.partitions), replicas, own, suspended)
        topic.settings |= {key: values[key] for key in suspended}
        self._plan.topics.append(topic)
        earlier: dict[TopicPartition, Bookmark] = {}
        try:
            with at(TARGET, name):
                if (existing := self._there.topics.get(name)) is None:
                    self._fit_new(topic, values)
                else:
                    topic.target_id = str(existing.topic_id)
                    earlier = topic.own_bookmarks(bookmarks)
                    topic.is_continued = bool(earlier)
                    self._check_existing(topic, existing, values)
        except CopyError as error:
            self._plan.problems.append(str(error))
        if self._wish.has_records:
            self._choose_records(topic, earlier)

    def _validate(self, topic: CopiedTopic, settings: dict[str, str]) -> dict[str, str | None]:
        """The settings that the topic would have. Brokers before Kafka 2.4 tell none."""
        body: CreateTopicsRequest.Body = creation_request(self._target, topic.name, topic.partitions, topic.replication_factor, settings)
        body["validate_only"] = True
        result = self._target.retry(lambda: checked(self._target.send(self._target.controller(), ApiKey.CREATE_TOPICS, body).topics[0]))
        return {config.name: config.value for config in result.configs or ()}

    def _fit_new(self, topic: CopiedTopic, values: dict[str, str]) -> None:
        replicas = self._wish.replication_factor or min(topic.replication_factor, len(self._there.brokers))
        if replicas < topic.replication_factor and not self._wish.replication_factor:
            text = translatable("{topic} has {count} replicas, but the target has brokers for only {brokers}.")
            self._note(text, topic=topic.name, count=topic.replication_factor, brokers=replicas)
        topic.replication_factor = replicas
        if self._defaults is None:
            # A policy may refuse a topic without settings. The second validation decides.
            try:
                self._defaults = self._validate(topic, {})
            except BrokerError:
                self._defaults = {}
        defaults, settings = self._defaults, topic.settings
        settings |= {key: values[key] for key in DECISIVE if key in values and defaults.get(key, values[key]) != values[key]}
        for key in [key for key in settings if key.startswith(LOCAL) or (defaults and key not in defaults)]:
            self._note(
                translatable("{topic}: {key}={value} does not apply at the target."), topic=topic.name, key=key, value=settings.pop(key)
            )
            topic.suspended.pop(key, None)
        if int(settings.get(MIN_ISR) or defaults.get(MIN_ISR) or 1) > replicas:
            settings[MIN_ISR] = str(replicas)
            self._note(translatable("{topic}: min.insync.replicas is lowered to {count}."), topic=topic.name, count=replicas)
        self._validate(topic, settings)

    def _check_existing(self, topic: CopiedTopic, existing: TopicMetadata, values: dict[str, str]) -> None:
        described = describe_topic(self._target, topic.name)
        topic.suspended = {key: value for key, value in topic.suspended.items() if key in described}
        compared = {*topic.settings, *DECISIVE} & values.keys() & described.keys()
        unfinished = topic.suspended if topic.is_continued else {}
        if others := sorted(f"{key}={described[key].value}" for key in compared - {*unfinished} if described[key].value != values[key]):
            self._note(
                translatable("{topic} keeps its other settings at the target: {settings}"), topic=topic.name, settings=", ".join(others)
            )
        if self._wish.has_records and not (topic.is_continued or self._wish.into_existing):
            text = translatable("{topic} exists at the target. Leave it out, or allow appending to existing topics (--into-existing).")
            raise CopyError(text.format(topic=topic.name))
        if self._wish.has_records and len(existing.partitions) < topic.partitions:
            text = translatable("{topic} has {count} partitions, and fewer at the target. Add partitions there.")
            raise CopyError(text.format(topic=topic.name, count=topic.partitions))

    def _choose_records(self, topic: CopiedTopic, earlier: dict[TopicPartition, Bookmark]) -> None:
        source, wish = self._source, self._wish
        logs = log_ranges(source, [TopicPartition(topic.name, number) for number in range(topic.partitions)])
        stable = list_offsets(source, dict.fromkeys(logs, LATEST), read_committed=True)
        timed = {} if wish.since_ms is None else list_offsets(source, dict.fromkeys(logs, wish.since_ms))
        for partition, offsets in logs.items():
            start, end = offsets.start, max(offsets.start, stable[partition].offset)
            if end < offsets.stop:
                text = translatable("{partition}: the copy ends at offset {offset}, where an open transaction begins.")
                self._note(text, partition=partition, offset=end)
            if wish.last is not None:
                start = _start_of_last(FetchedLogs(source, topic.name), partition.partition, range(start, end), wish.last)
            elif timed:
                start = end if timed[partition].offset < 0 else min(end, timed[partition].offset)
            if (bookmark := earlier.get(partition)) is not None:
                if start < bookmark.source_start:
                    text = translatable("{partition}: the earlier copy began at offset {offset}. Older records cannot be added.")
                    self._note(text, partition=partition, offset=bookmark.source_start)
                start = bookmark.source_end
                if offsets.stop < start:
                    text = translatable(
                        "{partition}: the source ends at offset {end}, but was copied up to {offset}, so it has lost records. "
                        "Leave the topic out, or delete it at the target."
                    )
                    self._plan.problems.append(text.format(partition=partition, end=offsets.stop, offset=start))
            topic.ranges[partition] = range(start, end)

    def _add_groups(self, topics: Collection[str]) -> None:
        types = {one.group_id: one.type for one in list_groups(self._source) if not one.group_id.startswith(GROUP_PREFIX)}
        for name in self._chosen(types, self._wish.groups, translatable("The source has no group {name}, or this user may not see it.")):
            if types[name] == "Share":
                self._note(translatable("{group} is a share group, whose state is not copied."), group=name)
            elif offsets := {where: one for where, one in committed_offsets(self._source, name).items() if where.topic in topics}:
                self._plan.groups[name] = offsets
            elif name in self._wish.groups:
                self._note(translatable("Group {group} has no offsets in these topics."), group=name)

    def _add_acls(self, topics: Sequence[str]) -> None:
        found: dict[str, list[Acl]] = {}
        for side, client in ((SOURCE, self._source), (TARGET, self._target)):
            with at(side):
                try:
                    found[side] = describe_acls(client)
                except BrokerError as error:
                    if error.error is not Errors.SECURITY_DISABLED:
                        raise
                    self._note(translatable("{side}: it has no authorizer, so no ACL is copied."), side=side)
                    return
        chosen = {ResourceType.TOPIC: topics, ResourceType.GROUP: list(self._plan.groups)}
        wanted = {acl for acl in found[SOURCE] if not self._wish.topics or any(map(acl.covers, chosen.get(acl.resource_type, ())))}
        self._plan.acls = sorted(wanted.difference(found[TARGET]))


def _start_of_last(logs: Logs, partition: int, offsets: range, count: int) -> int:
    """The offset of the n-th record from the end. Markers, aborted records and compaction make that more than a subtraction."""

    def present(window: range) -> Iterator[int]:
        return (offset for batch in committed(read_batches(logs, partition, window)) for offset in batch.offsets)

    start, width = offsets.stop, count
    while count > 0 and start > offsets.start:
        if count >= start - offsets.start:
            return offsets.start
        window = range(max(offsets.start, start - width), start)
        found = sum(1 for _ in present(window))
        if found > count:
            return next(islice(present(window), found - count, None), window.start)
        start, count, width = window.start, count - found, 2 * width
    return start
