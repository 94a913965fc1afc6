"""Inspects the source and target clusters to decide what to copy."""

import threading
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from itertools import islice
from typing import Final

from kafkalab.client.acls import describe_acls
from kafkalab.client.configs import describe_topic
from kafkalab.client.errors import BrokerError
from kafkalab.client.group_descriptions import list_groups
from kafkalab.client.groups import Committed, committed_offsets
from kafkalab.client.metadata import ClusterMetadata, TopicMetadata
from kafkalab.client.offsets import LATEST, list_offsets, log_ranges
from kafkalab.common.texts import translatable
from kafkalab.copy.batches import committed, read_batches
from kafkalab.copy.bookmarks import FORMAT, GROUP_PREFIX, Bookmark, parse_bookmarks, stored_format
from kafkalab.copy.client import CopyClient
from kafkalab.copy.differences import LogRange
from kafkalab.copy.plan import CopiedTopic, CopyOptions, CopyPlan, CopyProgress
from kafkalab.copy.schemas import plan_schemas
from kafkalab.copy.service_topics import service_topics
from kafkalab.copy.sides import SOURCE, TARGET, CopyError, CopySide, at
from kafkalab.copy.topic_configs import CLEANUP_POLICY, RETENTION_MS, ConfigPlanner, limit, values_of
from kafkalab.engine.common.acls import Acl, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.logs import TIMEOUT_S, FetchedLogs, Logs

CONTACT_TIMEOUT_S: Final = 2.0
PLANNING: Final = translatable("Checking topics")


def plan_copy(
    source: CopySide,
    target: CopySide,
    options: CopyOptions | None = None,
    cancel: threading.Event | None = None,
    *,
    on_progress: Callable[[CopyProgress], object] = lambda progress: None,
) -> CopyPlan:
    """Plan a copy without changing either cluster.

    :param on_progress: called when planning is throttled by a quota, and while records are being scanned for schema ids.
    :raises CopyError: if a cluster cannot be read, or if source and target are the same cluster.
    """
    with source.client(TIMEOUT_S, cancel) as source_client, target.client(TIMEOUT_S, cancel) as target_client:
        with at(SOURCE):
            source_cluster = source_client.retry(source_client.metadata, timeout_s=CONTACT_TIMEOUT_S)
        with at(TARGET):
            target_cluster = target_client.retry(target_client.metadata, timeout_s=CONTACT_TIMEOUT_S)
        if _is_same_cluster(source_cluster, target_cluster):
            raise CopyError(
                translatable("Source and target are the same cluster, {id}. Nothing was copied.").format(id=source_cluster.cluster_id)
            )
        plan = CopyPlan(source, target, f"{GROUP_PREFIX}{source_cluster.cluster_id}")
        _Planner(plan, options or CopyOptions(), source_client, target_client, target_cluster).fill(source_cluster, on_progress)
        return plan


def _is_same_cluster(first: ClusterMetadata, other: ClusterMetadata) -> bool:
    """Whether the source and target are the same cluster.

    Comparing cluster ids is not enough, because all clusters started from Kafka's container image share a default id.
    """

    def marks(cluster: ClusterMetadata) -> set[object]:
        return {
            *(broker.address for broker in cluster.brokers.values()),
            *(topic.topic_id or topic.name for topic in cluster.topics.values()),
        }

    return first.cluster_id == other.cluster_id and not marks(first).isdisjoint(marks(other))


class _Planner:
    def __init__(
        self, plan: CopyPlan, options: CopyOptions, source: CopyClient, target: CopyClient, target_cluster: ClusterMetadata
    ) -> None:
        self._plan, self._options, self._source, self._target, self._target_cluster = plan, options, source, target, target_cluster
        self._configs = ConfigPlanner(target, target_cluster.brokers, options, plan.notes)
        self._all_ranges: dict[TopicPartition, range] = {}
        """The source offset ranges covered by this copy operation and by earlier ones. Earlier operations are included because they may
        have copied records without their schemas.
        """

    def fill(self, source_cluster: ClusterMetadata, on_progress: Callable[[CopyProgress], object]) -> None:
        plan, options = self._plan, self._options
        names = self._choose_topics([name for name, topic in source_cluster.topics.items() if not topic.is_internal])

        def on_wait(reason: str) -> None:
            on_progress(CopyProgress(PLANNING, len(plan.topics), len(names), reason))

        self._source.on_wait = self._target.on_wait = on_wait
        commits: dict[str, dict[TopicPartition, Committed]] = {}
        if options.has_records and not self._target_cluster.topics.keys().isdisjoint(names):
            with at(TARGET, plan.bookmark_group):
                for partition, commit in committed_offsets(self._target, plan.bookmark_group).items():
                    commits.setdefault(partition.topic, {})[partition] = commit
        if options.groups:
            # Read the group offsets first and the log end offsets afterwards, so that no group offset is beyond the range to be copied.
            with at(SOURCE):
                self._add_groups(set(names))
        for name in names:
            with at(SOURCE, name):
                self._add_topic(source_cluster.topics[name], commits.get(name, {}))
        if options.schemas and not plan.problems:
            plan_schemas(plan, self._source, self._all_ranges, on_progress, source_cluster.topics)
        if options.has_records:
            plan.notes.append(translatable("Records from aborted transactions are skipped, and offsets may differ on the target."))
            plan.notes.append(translatable("Progress is saved on the target in group {group}.").format(group=plan.bookmark_group))
        if options.acls:
            self._add_acls(names)
        if options.acls or plan.source.security.sasl is not None:
            plan.notes.append(translatable("Passwords, SCRAM credentials and tokens cannot be read from a cluster, and are not copied."))

    def _choose_topics(self, available: Collection[str]) -> list[str]:
        missing = translatable(
            "No source topic matches {name}. The search excludes internal topics and any topics that this user is not authorized to "
            "describe."
        )
        names = self._chosen(available, self._options.topics or ["*"], missing)
        skipped = service_topics(available).intersection(names).difference(self._options.topics)
        if skipped:
            self._note(
                translatable(
                    "These topics are skipped because they store data for other services (as _schemas does): {topics}. To copy "
                    "them, specify their exact names."
                ),
                topics=", ".join(sorted(skipped)),
            )
        return [name for name in names if name not in skipped]

    def _chosen(self, names: Collection[str], patterns: Iterable[str], missing: str) -> list[str]:
        chosen: set[str] = set()
        for pattern in patterns:
            if not (found := [name for name in names if name == pattern or fnmatchcase(name, pattern)]):
                (self._plan.notes if pattern == "*" else self._plan.problems).append(missing.format(name=pattern))
            chosen.update(found)
        return sorted(chosen)

    def _note(self, text: str, **values: object) -> None:
        self._plan.notes.append(text.format(**values))

    def _add_topic(self, found: TopicMetadata, commits: Mapping[TopicPartition, Committed]) -> None:
        name, described = found.name, describe_topic(self._source, found.name)
        values = values_of(described)
        replicas = min((len(partition.replicas) for partition in found.partitions), default=1)
        topic = CopiedTopic(name, str(found.topic_id), len(found.partitions), replicas, {}, {})
        topic.cleanup_policy = values.get(CLEANUP_POLICY, topic.cleanup_policy)
        self._plan.topics.append(topic)
        earlier: dict[TopicPartition, Bookmark] = {}
        if (existing := self._target_cluster.topics.get(name)) is not None:
            topic.target_id = str(existing.topic_id)
            earlier = topic.own_bookmarks(parse_bookmarks(commits))
            topic.is_continued, topic.resumed = bool(earlier), frozenset(earlier)
        if self._options.has_records:
            self._choose_records(topic, earlier)
        try:
            with at(TARGET, name):
                if existing is None:
                    self._check_retention(topic, values, self._configs.plan_new(topic, described))
                else:
                    self._plan.differences += self._configs.plan_existing(topic, described, earlier.values())
                    if self._options.has_records:
                        self._check_existing(topic, existing, commits)
        except CopyError as error:
            self._plan.problems.append(str(error))

    def _check_retention(self, topic: CopiedTopic, source: Mapping[str, str], target: Mapping[str, str]) -> None:
        """Check whether the target cluster's default configs would delete records right after they are copied. If so, the user must
        explicitly override or accept the default.
        """
        ranges = {partition: offsets for partition, offsets in topic.ranges.items() if offsets}
        policy, retention_ms = target.get(CLEANUP_POLICY, topic.cleanup_policy), limit(target.get(RETENTION_MS, "-1"))
        harmful = []
        if ranges and any(action in policy and action not in topic.cleanup_policy for action in ("compact", "delete")):
            harmful.append(CLEANUP_POLICY)
        if ranges and "delete" in policy and retention_ms < limit(source.get(RETENTION_MS, "0")):
            with at(SOURCE, topic.name):
                retained = list_offsets(self._source, dict.fromkeys(ranges, max(0, int(time.time() * 1000 - retention_ms))))
            if any(not 0 <= retained[partition].offset <= offsets.start for partition, offsets in ranges.items()):
                harmful.append(RETENTION_MS)
        text = translatable(
            "{topic}: the target defaults to {key}={default}, which would delete copied records. Use --config {key}={value} to keep "
            "the records, or --drop-config {key} to accept the default."
        )
        for key in harmful:
            if key in source and not self._options.decides(key):
                self._plan.problems.append(text.format(topic=topic.name, key=key, default=target[key], value=source[key]))

    def _check_existing(self, topic: CopiedTopic, existing: TopicMetadata, commits: Mapping[TopicPartition, Committed]) -> None:
        version = max((stored_format(commit.metadata) for commit in commits.values()), default=FORMAT)
        if version > FORMAT:
            text = translatable(
                "{topic}: cannot resume the copy because a newer version of KafkaLab saved its progress (group {group}, format "
                "{version}). Update KafkaLab."
            )
            raise CopyError(text.format(topic=topic.name, group=self._plan.bookmark_group, version=version))
        if len(existing.partitions) < topic.partitions:
            text = translatable(
                "{topic} has {count} partitions on the source but only {found} on the target. Add partitions to the target."
            )
            raise CopyError(text.format(topic=topic.name, count=topic.partitions, found=len(existing.partitions)))
        # A topic may have saved progress for only some of its partitions. Progress is stored as committed offsets, and each offset can
        # expire or be reset separately.
        untracked = log_ranges(self._target, [partition for partition in topic.ranges if partition not in topic.resumed])
        count = sum(map(len, untracked.values()))
        if any(self._overlaps(partition, topic.ranges[partition], offsets) for partition, offsets in untracked.items() if offsets):
            text = translatable(
                "{topic} already has up to {count:,} records on the target, and there is no earlier copy to resume. Some of the "
                "selected records are already on the target, so copying them would create duplicates. Delete the target topic, or use"
                " --since to copy only newer records."
            )
            raise CopyError(text.format(topic=topic.name, count=count))
        if count:
            text = translatable(
                "{topic} already has up to {count:,} records on the target, and there is no earlier copy to resume. --into-existing "
                "appends all selected records, so records that were already copied will appear twice."
            )
            (self._plan.notes if self._options.into_existing else self._plan.problems).append(text.format(topic=topic.name, count=count))
        elif not (topic.is_continued or self._options.into_existing):
            text = translatable("{topic} already exists on the target. Exclude it, or use --into-existing to copy into it.")
            raise CopyError(text.format(topic=topic.name))

    def _overlaps(self, partition: TopicPartition, selected: range, existing: range) -> bool:
        source = LogRange(SOURCE, FetchedLogs(self._source, partition.topic), partition.partition, selected)
        target = LogRange(TARGET, FetchedLogs(self._target, partition.topic), partition.partition, existing)
        if target.has_append_times():
            return source.has_first_body_of(target) or target.has_first_body_of(source)
        return source.starts_within(target) or target.starts_within(source)

    def _choose_records(self, topic: CopiedTopic, earlier: dict[TopicPartition, Bookmark]) -> None:
        source, options = self._source, self._options
        logs = log_ranges(source, [TopicPartition(topic.name, number) for number in range(topic.partitions)])
        stable = list_offsets(source, dict.fromkeys(logs, LATEST), read_committed=True)
        timed = {} if options.since_ms is None else list_offsets(source, dict.fromkeys(logs, options.since_ms))
        for partition, offsets in logs.items():
            start, end = offsets.start, max(offsets.start, stable[partition].offset)
            if end < offsets.stop:
                text = translatable("{partition}: copying stops at offset {offset} because an open transaction starts there.")
                self._note(text, partition=partition, offset=end)
            if options.last is not None:
                start = _start_of_last_records(FetchedLogs(source, topic.name), partition.partition, range(start, end), options.last)
            elif timed:
                start = end if timed[partition].offset < 0 else min(end, timed[partition].offset)
            if (bookmark := earlier.get(partition)) is not None:
                if start < bookmark.source_start:
                    text = translatable(
                        "{partition}: an earlier run started copying at offset {offset}, so older records can no longer be added to "
                        "the target."
                    )
                    self._note(text, partition=partition, offset=bookmark.source_start)
                    self._plan.differences.append(self._plan.notes[-1])
                start = bookmark.source_end
                if offsets.stop < start:
                    text = translatable(
                        "{partition}: the source has lost records. Its log now ends at offset {end}, but an earlier run copied up to "
                        "offset {offset}. Exclude the topic, or delete it on the target."
                    )
                    self._plan.problems.append(text.format(partition=partition, end=offsets.stop, offset=start))
            topic.ranges[partition] = range(start, end)
            self._all_ranges[partition] = range(start if bookmark is None else max(offsets.start, bookmark.source_start), end)

    def _add_groups(self, topics: Collection[str]) -> None:
        types = {group.group_id: group.type for group in list_groups(self._source) if not group.group_id.startswith(GROUP_PREFIX)}
        for name in self._chosen(
            types,
            self._options.groups,
            translatable("No source group matches {name}, or this user is not authorized to describe the group."),
        ):
            if types[name] == "Share":
                self._note(translatable("{group} is a share group. Share group state is not copied."), group=name)
            elif offsets := {
                partition: commit for partition, commit in committed_offsets(self._source, name).items() if partition.topic in topics
            }:
                self._plan.groups[name] = offsets
            elif name in self._options.groups:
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
                    self._note(translatable("{side}: no authorizer is configured, so ACLs are not copied."), side=side)
                    return
        chosen = {ResourceType.TOPIC: topics, ResourceType.GROUP: list(self._plan.groups)}
        wanted = {acl for acl in found[SOURCE] if not self._options.topics or any(map(acl.covers, chosen.get(acl.resource_type, ())))}
        self._plan.acls = sorted(wanted.difference(found[TARGET]))


def _start_of_last_records(logs: Logs, partition: int, offsets: range, count: int) -> int:
    """Return the offset at which the last ``count`` records start.

    The offset cannot simply be calculated, because transaction markers, aborted records and compaction leave gaps in the offsets. The log
    is read instead.
    """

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
