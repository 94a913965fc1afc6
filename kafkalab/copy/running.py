"""Carries out a plan: topics, records, their comparison, the offsets of groups, and last the ACLs, which may shut the copy out."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor, wait
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple, TypeVar

from kafkalab.copy.bookmarks import Bookmark, load_bookmarks, save_bookmarks
from kafkalab.copy.comparison import PartitionComparison, SidesDiffer
from kafkalab.copy.plan import CopiedTopic, CopyPlan, remarks
from kafkalab.copy.sides import TARGET, CopyError, at
from kafkalab.copy.transfer import PartitionTransfer
from kafkalab.engine.client.acls import create_acls, knows_change
from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.configs import alter_topics, describe_topic, has_own_values
from kafkalab.engine.client.errors import BrokerError, Cancelled, ClientError
from kafkalab.engine.client.groups import Committed, committed_offsets, set_offsets
from kafkalab.engine.client.offsets import log_ranges
from kafkalab.engine.client.partition_requests import checked
from kafkalab.engine.client.topics import create_topic, retry_on_new
from kafkalab.engine.client.transport import CANCELLED
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records.reading.logs import TIMEOUT_S, FetchedLogs

Item = TypeVar("Item")

RETRY_S: Final = 120.0
"""Kafka's delivery.timeout.ms, in which a single broker can restart."""
WORKERS: Final = 4
PROGRESS_EVERY_S: Final = 0.1
PREPARING: Final = translatable("Preparing topics")
COPYING: Final = translatable("Copying records")
COMPARING: Final = translatable("Comparing both sides")


class CopyProgress(NamedTuple):
    """``done`` and ``total`` count topics while they are prepared, and then the source's offsets."""

    stage: str
    done: int
    total: int
    waiting: str = ""
    """Why a request is repeated or held back."""

    def __str__(self) -> str:
        text = translatable("{stage}: {done:,} of {total:,}").format(stage=self.stage, done=self.done, total=self.total)
        return joined((text, self.waiting and translatable("waiting: {reason}").format(reason=self.waiting)), "; ")


@dataclass
class CopyReport:
    """What has arrived. The copy is complete if there are no ``problems``."""

    created: list[str] = field(default_factory=list)
    arrived: dict[str, int] = field(default_factory=dict)
    """By topic, the records that the target has confirmed, those of earlier runs included."""
    equal: dict[str, int] = field(default_factory=dict)
    """By topic, how many of them were read on both sides and found equal."""
    groups: list[str] = field(default_factory=list)
    acls: int = 0
    notes: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    is_interrupted: bool = False

    def lines(self) -> list[str]:
        lines = []
        for name in sorted({*self.created, *self.arrived}):
            arrived = translatable("records arrived: {count:,}").format(count=self.arrived[name]) if name in self.arrived else ""
            equal = translatable("compared and equal: {count:,}").format(count=self.equal[name]) if name in self.equal else ""
            lines.append(joined((name, joined((translatable("created") if name in self.created else "", arrived, equal), "; ")), ": "))
        lines += [translatable("Group {group}: offsets are translated").format(group=name) for name in self.groups]
        if self.acls:
            lines.append(translatable("ACLs created: {count}").format(count=self.acls))
        return [*lines, *remarks(self.notes, self.problems), self.verdict]

    @property
    def verdict(self) -> str:
        if self.is_interrupted:
            return translatable("The copy is not complete. Run it again to continue, without gaps or duplicates.")
        return translatable("The copy has ended with problems.") if self.problems else translatable("The copy is complete.")


def run_copy(
    plan: CopyPlan, on_progress: Callable[[CopyProgress], object] = lambda progress: None, cancel: threading.Event | None = None
) -> CopyReport:
    """Failures and a cancel are in the report. ``on_progress`` is called from several threads.

    :raises CopyError: when the plan has problems.
    """
    if plan.problems:
        raise CopyError(joined(plan.problems, " "))
    with plan.source.client(RETRY_S, cancel) as source, plan.target.client(RETRY_S, cancel) as target:
        return _CopyRun(plan, source, target, on_progress).run()


class _CopyRun:
    def __init__(self, plan: CopyPlan, source: KafkaClient, target: KafkaClient, on_progress: Callable[[CopyProgress], object]) -> None:
        self._plan, self._source, self._target, self._on_progress = plan, source, target, on_progress
        self._report = CopyReport()
        self._transfers: dict[TopicPartition, PartitionTransfer] = {}
        self._batch_bytes_max: dict[str, int] = {}
        self._suspending: list[CopiedTopic] = []
        self._failures: list[BaseException] = []
        self._stage, self._total, self._progress_due_s = PREPARING, len(plan.topics), 0.0
        self._done: dict[object, int] = {}

    def run(self) -> CopyReport:
        plan, report = self._plan, self._report
        try:
            self._prepare()
            ranges = {partition: offsets for topic in plan.topics for partition, offsets in topic.ranges.items()}
            self._each(COPYING, sum(map(len, ranges.values())), ranges.items(), lambda item: self._copy(*item))
            for topic in self._suspending:
                self._alter(topic.name, {key: topic.settings[key] for key in topic.suspended})
            comparisons = self._compare()
            for group, offsets in plan.groups.items():
                self._set_group(group, offsets, comparisons)
            if plan.acls:
                with at(TARGET):
                    create_acls(self._target, plan.acls)
                    self._await(lambda: all(knows_change(self._target, acl, exists=True) for acl in plan.acls))
                report.acls = len(plan.acls)
        except ClientError as error:
            report.is_interrupted = True
            report.problems.append(translatable("Stopped.") if isinstance(error, Cancelled) else str(error))
        for partition, transfer in sorted(self._transfers.items()):
            bookmark = transfer.bookmark
            report.arrived[partition.topic] = report.arrived.get(partition.topic, 0) + bookmark.copied
            if bookmark.next_count:
                text = translatable("{partition}: further records that the target has not confirmed: {count:,}")
                report.notes.append(text.format(partition=partition, count=bookmark.next_count))
            if bookmark.missed:
                text = translatable("{partition}: the source deleted records before they were copied. Offsets missed: {count:,}")
                report.problems.append(text.format(partition=partition, count=bookmark.missed))
        return report

    def _each(self, stage: str, total: int, items: Iterable[Item], work: Callable[[Item], object]) -> None:
        """Work on several items at once. The first failure ends the others at their next step."""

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
                # On Windows, Ctrl+C does not reach a wait without a time limit.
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
        self._tell()

    def _tell(self, waiting: str = "") -> None:
        if time.monotonic() >= self._progress_due_s:
            self._progress_due_s = time.monotonic() + PROGRESS_EVERY_S
            self._on_progress(CopyProgress(self._stage, min(self._total, sum(self._done.copy().values())), self._total, waiting))

    def _prepare(self) -> None:
        plan, target = self._plan, self._target
        bookmarks: dict[TopicPartition, Bookmark] = {}
        if any(topic.ranges for topic in plan.topics):
            with at(TARGET, plan.bookmark_group):
                bookmarks = load_bookmarks(target, plan.bookmark_group)
        # This client cannot be cancelled: a new topic without its bookmarks would count as another's.
        with plan.target.client(TIMEOUT_S, None) as steady:
            self._each(PREPARING, len(plan.topics), plan.topics, lambda topic: self._prepare_topic(replace(topic), bookmarks, steady))

    def _prepare_topic(self, topic: CopiedTopic, stored: Mapping[TopicPartition, Bookmark], target: KafkaClient) -> None:
        name, group, is_new = topic.name, self._plan.bookmark_group, topic.target_id is None
        with at(TARGET, name):
            if is_new:
                settings = topic.settings | (topic.suspended if topic.ranges else {})
                create_topic(target, name, topic.partitions, topic.replication_factor, settings)
                self._report.created.append(name)
                topic.target_id = str(retry_on_new(target, lambda: target.topic(name, fresh=True)).topic_id)
            bookmarks = topic.own_bookmarks(stored)
            is_created = is_new or any(one.is_created for one in bookmarks.values())
            if unmarked := [partition for partition in topic.ranges if partition not in bookmarks]:
                producer = target.retry(lambda: checked(target.send(None, ApiKey.INIT_PRODUCER_ID, {"transactional_id": None})))
                for partition, offsets in retry_on_new(target, lambda: log_ranges(target, unmarked)).items():
                    start, identity = topic.ranges[partition].start, (producer.producer_id, producer.producer_epoch)
                    bookmarks[partition] = Bookmark(topic.ids, is_created, *identity, start, start, offsets.stop, offsets.stop)
                retry_on_new(target, lambda: save_bookmarks(target, group, {one: bookmarks[one] for one in unmarked}))
            if is_new:
                self._await(lambda: has_own_values(self._target, name, settings))
            if topic.ranges:
                self._batch_bytes_max[name] = int(describe_topic(self._target, name)["max.message.bytes"].value or 0)
        if topic.ranges and topic.suspended and is_created:
            self._alter(name, topic.suspended)
            self._suspending.append(topic)
        source_logs = FetchedLogs(self._source, name, self._tell, topic.source_id)
        target_logs = FetchedLogs(self._target, name, self._tell, topic.target_id)
        for partition in topic.ranges:
            self._transfers[partition] = PartitionTransfer(
                partition, bookmarks[partition], source_logs, target_logs, self._target, group, self._tell
            )
        self._step(name, 1)

    def _await(self, is_applied: Callable[[], bool]) -> None:
        def attempt() -> None:
            if not is_applied():
                raise BrokerError(Errors.REQUEST_TIMED_OUT, translatable("The brokers do not show the change."))

        self._target.retry(attempt, timeout_s=TIMEOUT_S)

    def _alter(self, topic: str, settings: Mapping[str, str]) -> None:
        target = self._target
        with at(TARGET, topic):
            target.retry(lambda: alter_topics(target, {topic: settings}))
            self._await(lambda: all(has_own_values(target, topic, settings, node_id=one) for one in target.metadata(()).brokers))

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

        total = sum(one.bookmark.source_end - one.bookmark.source_start for one in self._transfers.values())
        self._each(COMPARING, total, self._transfers, compare)
        for topic in (topic for topic in self._plan.topics if topic.ranges):
            own = [comparisons[partition] for partition in topic.ranges if partition in comparisons]
            equal = self._report.equal[topic.name] = sum(one.equal for one in own)
            gone = translatable("{topic}: copied records that one side has deleted or compacted since, and so not compared: {count:,}")
            aborted = translatable("{topic}: records of aborted transactions that were left out: {count:,}")
            counts = {gone: sum(one.transfer.bookmark.copied for one in own) - equal, aborted: sum(one.aborted for one in own)}
            self._report.notes += [text.format(topic=topic.name, count=count) for text, count in counts.items() if count]
        return comparisons

    def _set_group(
        self, group: str, offsets: Mapping[TopicPartition, Committed], comparisons: Mapping[TopicPartition, PartitionComparison]
    ) -> None:
        """A partition whose sides differ gets no offset. A group that refuses, as one with members does, does not stop the others."""
        wanted = {
            where: one._replace(offset=comparisons[where].translated[one.offset]) for where, one in offsets.items() if where in comparisons
        }
        try:
            with at(TARGET, group):
                for partition, present in committed_offsets(self._target, group).items():
                    # The group would read records again, or skip some that others have written.
                    if (
                        partition in wanted
                        and not self._transfers[partition].bookmark.target_start <= present.offset <= wanted[partition].offset
                    ):
                        text = translatable("Group {group} keeps the offset {offset} that it has for {partition} at the target.")
                        self._report.notes.append(text.format(group=group, offset=present.offset, partition=partition))
                        del wanted[partition]
                set_offsets(self._target, group, wanted)
                self._await(lambda: wanted.items() <= committed_offsets(self._target, group).items())
            self._report.groups.append(group)
        except CopyError as error:
            self._report.problems.append(str(error))
