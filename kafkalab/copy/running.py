"""Executes a copy plan: imports schemas, creates topics, copies and verifies records, then copies group offsets and ACLs.

ACLs come last because they can revoke access for the client that is doing the copying.
"""

import threading
import time
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Final

from kafkalab.client.acls import create_acls, knows_change
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Changes, alter_topics, describe_topic, has_own_values
from kafkalab.client.errors import BrokerError, Cancelled, ClientError
from kafkalab.client.groups import Committed, committed_offsets, set_offsets
from kafkalab.client.offsets import log_ranges
from kafkalab.client.partition_requests import checked
from kafkalab.client.topics import create_topic, retry_on_new
from kafkalab.client.transport import CANCELLED
from kafkalab.common.texts import joined, translatable
from kafkalab.copy.bookmarks import Bookmark, load_bookmarks, save_bookmarks
from kafkalab.copy.client import CopyClient
from kafkalab.copy.comparison import PartitionComparison, SidesDiffer
from kafkalab.copy.differences import find_differences
from kafkalab.copy.plan import CopiedTopic, CopyPlan, CopyProgress, config_text, remarks
from kafkalab.copy.schemas import import_schemas
from kafkalab.copy.sides import SOURCE, TARGET, CopyError, at
from kafkalab.copy.topic_configs import ANY_TIMESTAMP, REJECTIONS, TIMESTAMP_TYPE
from kafkalab.copy.transfer import PartitionTransfer
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records.reading.logs import TIMEOUT_S, FetchedLogs

RETRY_S: Final = 120.0
"""How long failed requests are retried. This is Kafka's default delivery.timeout.ms, which is long enough for a broker restart."""
WORKERS: Final = 4
PROGRESS_EVERY_S: Final = 0.1
RECORD_REJECTIONS: Final = (Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP, Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE)
IMPORTING: Final = translatable("Importing schemas")
PREPARING: Final = translatable("Preparing topics")
COPYING: Final = translatable("Copying records")
COMPARING: Final = translatable("Comparing source and target")


@dataclass
class CopyReport:
    """The result of a copy operation. The operation succeeded if ``problems`` is empty."""

    created: list[str] = field(default_factory=list)
    arrived: dict[str, int] = field(default_factory=dict)
    """For each topic, the number of records that the target cluster has acknowledged. This includes records that were copied before the
    operation was resumed.
    """
    equal: dict[str, int] = field(default_factory=dict)
    """The number of records per topic that were verified to be identical on the source and the target."""
    groups: list[str] = field(default_factory=list)
    acls: int = 0
    notes: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    is_interrupted: bool = False
    differences: list[str] = field(default_factory=list)
    """Differences between the source and the target that do not count as failures, such as records that other producers wrote to the
    target.
    """
    is_rejected: bool = False
    """Whether records were rejected because of the target topic's configs. If so, running the copy again would fail in the same way."""
    schemas: int = 0
    """The number of schema versions that this run imported."""

    @property
    def is_complete(self) -> bool:
        """Whether the copied data in the target cluster matches the source."""
        return not (self.problems or self.differences)

    def lines(self) -> list[str]:
        lines = []
        for name in sorted({*self.created, *self.arrived}):
            arrived = translatable("records copied: {count:,}").format(count=self.arrived[name]) if name in self.arrived else ""
            equal = translatable("records verified: {count:,}").format(count=self.equal[name]) if name in self.equal else ""
            lines.append(joined((name, joined((translatable("created") if name in self.created else "", arrived, equal), "; ")), ": "))
        lines += [translatable("Group {group}: offsets translated").format(group=name) for name in self.groups]
        if self.schemas:
            lines.append(translatable("Schemas imported: {count}").format(count=self.schemas))
        if self.acls:
            lines.append(translatable("ACLs created: {count}").format(count=self.acls))
        return [*lines, *remarks([*self.notes, *self.differences], self.problems), self.verdict]

    @property
    def verdict(self) -> str:
        if self.is_rejected:
            return translatable(
                "The copy is incomplete because the target topic rejected some records. Change the topic's configs with kafka-configs.sh "
                "and copy again. Alternatively, delete the topic and copy again with --config, which applies only to new topics."
            )
        if self.is_interrupted:
            return translatable("The copy is incomplete. Run it again to resume without gaps or duplicates.")
        if self.problems:
            return translatable("The copy finished with problems.")
        if self.differences:
            return translatable("The copy finished, but source and target differ. See the notes.")
        return translatable("The copy is complete.")


def run_copy(
    plan: CopyPlan, on_progress: Callable[[CopyProgress], object] = lambda progress: None, cancel: threading.Event | None = None
) -> CopyReport:
    """Execute a copy plan and return a report, even if the copy fails or is canceled. ``on_progress`` is called from several threads.

    :raises CopyError: when the plan has problems.
    """
    if plan.problems:
        raise CopyError(joined(plan.problems, " "))
    with plan.source.client(RETRY_S, cancel) as source, plan.target.client(RETRY_S, cancel) as target:
        return _CopyRun(plan, source, target, on_progress).run()


class _CopyRun:
    def __init__(self, plan: CopyPlan, source: CopyClient, target: CopyClient, on_progress: Callable[[CopyProgress], object]) -> None:
        self._plan, self._source, self._target, self._on_progress = plan, source, target, on_progress
        source.on_wait = target.on_wait = self._on_wait
        self._report = CopyReport(differences=list(plan.differences))
        self._transfers: dict[TopicPartition, PartitionTransfer] = {}
        self._batch_bytes_max: dict[str, int] = {}
        self._relaxed: list[CopiedTopic] = []
        self._creation_lock = threading.Lock()
        self._failures: list[BaseException] = []
        self._stage, self._total, self._progress_due_s = PREPARING, len(plan.topics), 0.0
        self._done: dict[object, int] = {}

    def run(self) -> CopyReport:
        plan, report = self._plan, self._report
        try:
            report.problems += import_schemas(plan, self._target.is_cancelled, self._count_schema, report.differences.append)
            self._transfer()
            comparisons = self._compare()
            for group, offsets in plan.groups.items():
                self._commit_group_offsets(group, offsets, comparisons)
            if plan.acls:
                with at(TARGET):
                    create_acls(self._target, plan.acls)
                    _wait_until(self._target, lambda: all(knows_change(self._target, acl, exists=True) for acl in plan.acls))
                report.acls = len(plan.acls)
        except ClientError as error:
            report.is_interrupted = True
            report.is_rejected = isinstance(error.__cause__, BrokerError) and error.__cause__.error in RECORD_REJECTIONS
            report.problems.append(translatable("Stopped.") if isinstance(error, Cancelled) else str(error))
        for partition, transfer in sorted(self._transfers.items()):
            bookmark = transfer.bookmark
            report.arrived[partition.topic] = report.arrived.get(partition.topic, 0) + bookmark.copied
            if bookmark.next_count:
                text = translatable(
                    "{partition}: the target did not acknowledge some of the records sent to it. Unacknowledged records: {count:,}"
                )
                report.notes.append(text.format(partition=partition, count=bookmark.next_count))
            if bookmark.missed:
                text = translatable(
                    "{partition}: records were deleted from the source before they could be copied. Offsets skipped: {count:,}"
                )
                report.problems.append(text.format(partition=partition, count=bookmark.missed))
        return report

    def _count_schema(self) -> None:
        self._report.schemas += 1
        self._on_progress(CopyProgress(IMPORTING, self._report.schemas, len(self._plan.schemas)))

    def _transfer(self) -> None:
        ranges = {partition: offsets for topic in self._plan.topics for partition, offsets in topic.ranges.items()}
        try:
            self._prepare()
            self._run_in_parallel(COPYING, sum(map(len, ranges.values())), ranges.items(), lambda item: self._copy(*item))
        finally:
            self._restore_configs()

    def _run_in_parallel[Item](self, stage: str, total: int, items: Iterable[Item], work: Callable[[Item], object]) -> None:
        """Process items in parallel. If one worker fails, each of the other workers stops before starting its next step."""

        def guarded(item: Item) -> None:
            try:
                self._check()
                work(item)
            except BaseException as error:
                self._failures.append(error)

        self._stage, self._total, self._done, self._progress_due_s = stage, total, {}, 0.0
        with ThreadPoolExecutor(WORKERS, "kafkalab-copy") as pool:
            try:
                running = {pool.submit(guarded, item) for item in items}
                # Wait with a timeout, because on Windows, Ctrl+C does not interrupt an indefinite wait.
                while running:
                    running = wait(running, PROGRESS_EVERY_S).not_done
            except KeyboardInterrupt as interrupt:
                self._failures.append(interrupt)
        if self._failures:
            raise self._failures[0]
        if total:
            self._on_progress(CopyProgress(stage, total, total))

    def _check(self) -> None:
        if self._failures or self._target.is_cancelled():
            raise Cancelled(CANCELLED)

    def _step(self, item: object, done: int) -> None:
        self._check()
        self._done[item] = max(0, done)
        self._show_progress()

    def _on_wait(self, reason: str) -> None:
        self._check()
        self._show_progress(reason)

    def _show_progress(self, waiting: str = "") -> None:
        if time.monotonic() >= self._progress_due_s:
            self._progress_due_s = time.monotonic() + PROGRESS_EVERY_S
            self._on_progress(CopyProgress(self._stage, min(self._total, sum(self._done.copy().values())), self._total, waiting))

    def _prepare(self) -> None:
        plan, target = self._plan, self._target
        bookmarks: dict[TopicPartition, Bookmark] = {}
        if any(topic.ranges for topic in plan.topics):
            with at(TARGET, plan.bookmark_group):
                bookmarks = load_bookmarks(target, plan.bookmark_group)
        # Creating a topic and saving its progress bookmarks must not be interrupted, so these clients ignore cancellation. Without the
        # bookmarks, a resumed copy could not tell that it had created the topic. Bookmarks are saved by a separate client, so that they are
        # not delayed when topic creation is throttled.
        with plan.target.client(TIMEOUT_S, None) as creator, plan.target.client(TIMEOUT_S, None) as writer:
            creator.on_wait = self._on_wait
            self._run_in_parallel(
                PREPARING, len(plan.topics), plan.topics, lambda topic: self._prepare_topic(replace(topic), bookmarks, creator, writer)
            )

    def _prepare_topic(
        self, topic: CopiedTopic, stored: Mapping[TopicPartition, Bookmark], creator: KafkaClient, target: KafkaClient
    ) -> None:
        name, group, is_new = topic.name, self._plan.bookmark_group, topic.target_id is None
        with at(TARGET, name):
            if is_new:
                with self._creation_lock:
                    self._check()
                    create_topic(creator, name, topic.partitions, topic.replication_factor, topic.settings)
                self._report.created.append(name)
                topic.target_id = str(retry_on_new(target, lambda: target.topic(name, fresh=True)).topic_id)
            bookmarks = topic.own_bookmarks(stored)
            is_created = is_new or any(bookmark.is_created for bookmark in bookmarks.values())
            if unmarked := [partition for partition in topic.ranges if partition not in bookmarks]:
                if not topic.resumed.isdisjoint(unmarked):
                    raise ClientError(translatable("The progress saved on the target was deleted after this copy was planned."))
                producer = target.retry(lambda: checked(target.send(None, ApiKey.INIT_PRODUCER_ID, {"transactional_id": None})))
                for partition, offsets in retry_on_new(target, lambda: log_ranges(target, unmarked)).items():
                    start, identity = topic.ranges[partition].start, (producer.producer_id, producer.producer_epoch)
                    bookmarks[partition] = Bookmark(topic.ids, is_created, *identity, start, start, offsets.stop, offsets.stop)
            bookmarks = {partition: bookmark._replace(restore=topic.restore) for partition, bookmark in bookmarks.items()}
            if changed := {partition: bookmark for partition, bookmark in bookmarks.items() if bookmark != stored.get(partition)}:
                retry_on_new(target, lambda: save_bookmarks(target, group, changed))
            if is_new:
                _wait_until(self._target, lambda: has_own_values(self._target, name, topic.settings))
            if topic.ranges:
                self._batch_bytes_max[name] = int(describe_topic(self._target, name)["max.message.bytes"].value or 0)
            if topic.restore:
                self._relax_configs(topic, target)
        source_logs = FetchedLogs(self._source, name, self._show_progress, topic.source_id)
        target_logs = FetchedLogs(self._target, name, self._show_progress, topic.target_id)
        for partition in topic.ranges:
            self._transfers[partition] = PartitionTransfer(
                partition, bookmarks[partition], source_logs, target_logs, self._target, group, self._show_progress
            )
        self._step(name, 1)

    def _relax_configs(self, topic: CopiedTopic, target: KafkaClient) -> None:
        """Temporarily change the target topic's configs so that it accepts the original record timestamps.

        Afterwards, ``topic.restore`` lists only the configs that may actually have changed.
        """
        originals = topic.restore
        topic.restore = {key: value for key, value in originals.items() if key not in topic.suspended}
        self._relaxed.append(topic)
        for key, value in topic.suspended.items():
            topic.restore[key] = originals[key]
            try:
                _alter(target, topic.name, {key: value})
            except BrokerError as error:
                if error.error not in (*REJECTIONS, Errors.TOPIC_AUTHORIZATION_FAILED):
                    raise
                del topic.restore[key]
                # If the timestamp type cannot be changed, abort, because LogAppendTime would silently overwrite the record timestamps. If
                # only a timestamp limit cannot be changed, continue, because any record that exceeds the limit causes a visible error.
                if key == TIMESTAMP_TYPE:
                    text = translatable(
                        "{topic}: the original timestamps cannot be preserved ({error}). To copy the records with new timestamps, use"
                        " --drop-config {key}."
                    )
                    raise CopyError(text.format(topic=topic.name, key=key, error=error)) from error
                text = translatable(
                    "{topic}: {key} could not be changed on the target ({error}), so the copied records are subject to the existing limit."
                )
                self._report.notes.append(text.format(topic=topic.name, key=key, error=error))

    def _restore_configs(self) -> None:
        """Revert the temporary changes to the target topics' configs, even after cancellation or a failure.

        If the process is killed before the configs are reverted, the next run gets the original values from the saved progress.
        """
        group = self._plan.bookmark_group
        restored: set[str] = set()
        with self._plan.target.client(TIMEOUT_S, None) as target:
            for topic in self._relaxed:
                try:
                    if topic.restore:
                        _alter(target, topic.name, topic.restore)
                    restored.add(topic.name)
                except ClientError as error:
                    text = translatable(
                        "{topic}: temporary configs may still be set: {configs} ({error}). Run the copy again to restore the original"
                        " values."
                    )
                    configs = config_text({key: ANY_TIMESTAMP[key] for key in topic.restore})
                    self._report.problems.append(text.format(topic=topic.name, configs=configs, error=error))
                    # The target may be unreachable, so disable retries instead of waiting for a timeout on each remaining topic.
                    target.timeout_s = 0
            if restored:
                # Ignore errors while saving the progress. Even without this update, a resumed copy can detect that the configs have already
                # been restored.
                with suppress(ClientError):
                    stored = load_bookmarks(target, group)
                    save_bookmarks(
                        target,
                        group,
                        {partition: stored[partition]._replace(restore={}) for partition in stored if partition.topic in restored},
                    )

    def _copy(self, partition: TopicPartition, offsets: range) -> None:
        transfer = self._transfers[partition]
        limit = self._batch_bytes_max[partition.topic]
        transfer.run(offsets.stop, limit, lambda: self._step(partition, transfer.bookmark.source_end - offsets.start))

    def _compare(self) -> dict[TopicPartition, PartitionComparison]:
        comparisons = {partition: PartitionComparison(transfer) for partition, transfer in self._transfers.items()}

        def compare(partition: TopicPartition) -> None:
            asked = {offsets[partition].offset for offsets in self._plan.groups.values() if partition in offsets}
            bookmark = self._transfers[partition].bookmark
            try:
                comparisons[partition].run(asked, lambda offset: self._step(partition, offset - bookmark.source_start))
            except SidesDiffer as difference:
                self._report.problems.append(str(difference))
                del comparisons[partition]
            self._step(partition, bookmark.source_end - bookmark.source_start)

        total = sum(transfer.bookmark.source_end - transfer.bookmark.source_start for transfer in self._transfers.values())
        self._run_in_parallel(COMPARING, total, self._transfers, compare)
        for topic in (topic for topic in self._plan.topics if topic.ranges):
            own = [comparisons[partition] for partition in topic.ranges if partition in comparisons]
            equal = self._report.equal[topic.name] = sum(result.equal for result in own)
            gone = translatable(
                "{topic}: some records ({count:,}) could not be verified because they were deleted or compacted after copying."
            )
            aborted = translatable("{topic}: records skipped because their transactions were aborted: {count:,}")
            counts = {gone: sum(result.transfer.bookmark.copied for result in own) - equal, aborted: sum(result.aborted for result in own)}
            self._report.notes += [text.format(topic=topic.name, count=count) for text, count in counts.items() if count]
            self._report_differences(topic, own)
        return comparisons

    def _report_differences(self, topic: CopiedTopic, comparisons: Iterable[PartitionComparison]) -> None:
        with at(SOURCE, topic.name):
            source = log_ranges(self._source, topic.ranges)
        with at(TARGET, topic.name):
            target = log_ranges(self._target, topic.ranges)
        for comparison in comparisons:
            partition = comparison.transfer.partition
            for difference in find_differences(topic, comparison, source[partition], target[partition]):
                (self._report.problems if difference.is_problem else self._report.differences).append(difference.text)

    def _commit_group_offsets(
        self, group: str, offsets: Mapping[TopicPartition, Committed], comparisons: Mapping[TopicPartition, PartitionComparison]
    ) -> None:
        """Commit a group's translated offsets on the target cluster, skipping partitions that failed verification. An error for this group
        does not affect other groups.
        """
        wanted = {
            partition: commit._replace(offset=comparisons[partition].translated[commit.offset])
            for partition, commit in offsets.items()
            if partition in comparisons
        }
        try:
            with at(TARGET, group):
                for partition, current in committed_offsets(self._target, group).items():
                    # Overwrite the group's existing offset only if it is between the first copied record and the new offset. Overwriting a
                    # higher offset would make the group reread records. Overwriting a lower offset would make it skip records that other
                    # producers wrote.
                    if (
                        partition in wanted
                        and not self._transfers[partition].bookmark.target_start <= current.offset <= wanted[partition].offset
                    ):
                        text = translatable("Group {group} keeps its existing offset {offset} for {partition} on the target.")
                        self._report.notes.append(text.format(group=group, offset=current.offset, partition=partition))
                        del wanted[partition]
                set_offsets(self._target, group, wanted)
                _wait_until(self._target, lambda: wanted.items() <= committed_offsets(self._target, group).items())
            self._report.groups.append(group)
        except CopyError as error:
            self._report.problems.append(str(error))


def _wait_until(target: KafkaClient, is_applied: Callable[[], bool]) -> None:
    def attempt() -> None:
        if not is_applied():
            raise BrokerError(Errors.REQUEST_TIMED_OUT, translatable("The brokers have not applied the change yet."))

    target.retry(attempt, timeout_s=TIMEOUT_S)


def _alter(target: KafkaClient, topic: str, configs: Changes) -> None:
    retry_on_new(target, lambda: alter_topics(target, {topic: configs}))
    _wait_until(target, lambda: all(has_own_values(target, topic, configs, node_id=broker) for broker in target.metadata(()).brokers))
