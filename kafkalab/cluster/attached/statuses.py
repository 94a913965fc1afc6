"""Judges the groups after each round of polling, and publishes their statuses."""

import logging
import math
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from typing import Final

from kafkalab.analysis.applications.polled.sampling import GroupSample, PartitionSample, TopicSample
from kafkalab.analysis.applications.polled.state import Position
from kafkalab.analysis.applications.polled.watch import GroupWatch
from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.analysis.telemetry.group_statuses import GroupStatusKey
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.attached.rounds import Round
from kafkalab.cluster.attached.waiting_records import RecordFinder
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import GroupKey, GroupOffsetKey, PartitionKey, ReplicaLevel, TopicKey
from kafkalab.engine.telemetry.view import LevelView

_log = logging.getLogger(__name__)

SAMPLE_MS_MIN: Final = 4_000
"""The shortest time between two samples of a group with the same members. Closer ones cost CPU time and add no evidence."""
SILENCE_MS: Final = 30_000
"""The cluster counts as disturbed if nothing could be read for this long."""
FETCH_INTERVAL_S: Final = 5.0
UNATTENDED_FETCH_INTERVAL_S: Final = 15.0
FIRST_FETCHES_PER_BROKER: Final = 2
"""These are sent without a pause, for the first answers."""


class StatusKeeper:
    """Takes the poller's rounds, and reads waiting records on its own thread once :meth:`start` is called."""

    def __init__(self, hub: TelemetryHub) -> None:
        self._hub = hub
        self._watch = GroupWatch()
        self._lock = threading.Lock()
        self._has_news = threading.Event()
        self._thread: threading.Thread | None = None
        self._sampled_ms: dict[str, float] = {}
        self._members_read_ms: dict[str, float] = {}
        self._leaders: dict[Position, int] = {}
        self._brokers: frozenset[int] = frozenset()
        self._round_ms = 0.0
        self._heard_ms = math.inf
        self._disturbed_ms = -math.inf
        self._asked: dict[int, int] = {}
        """The number of the last Fetch request that went to each broker."""
        self._fetches = 0
        self._unreadable_topics: dict[str, Errors] = {}

    def start(self, client: KafkaClient, is_attended: Callable[[], bool]) -> None:
        self._thread = threading.Thread(target=self._run, args=(client, is_attended), name="kafkalab-waiting-records", daemon=True)
        self._thread.start()

    def close(self) -> None:
        """Stop the thread. Close its client first."""
        self._has_news.set()
        if self._thread is not None:
            self._thread.join()

    def take_round(self, polled: Round) -> None:
        view = LevelView(polled.levels)
        with self._lock:
            if polled.at_ms < self._round_ms - SAMPLE_MS_MIN:
                self._forget_samples()
            self._round_ms = polled.at_ms
            self._follow_cluster(polled)
            members_read_ms = {**self._members_read_ms, **polled.members_read}
            self._members_read_ms = {name: at_ms for name, at_ms in members_read_ms.items() if GroupKey(name) in polled.levels}
            due = {name: at_ms for name, at_ms in polled.groups_read.items() if self._is_due(name, at_ms, view)}
            for name, topics in self._topic_samples(view, due).items():
                level = view.get(GroupKey(name))
                # A share group's start offset is stored lazily, so it does not show the group's progress.
                if level is not None and level.group_type != "share":
                    self._watch.observe(name, GroupSample(due[name], level, topics, self._disturbed_ms, members_read_ms[name]))
            self._sampled_ms = {name: at_ms for name, at_ms in (self._sampled_ms | due).items() if GroupKey(name) in polled.levels}
            self._watch.expire(self._sampled_ms, polled.at_ms)
            self._publish()
            self._leaders = {
                position: partition.leader
                for position in self._watch.wanted_positions()
                if (partition := view.get(PartitionKey(position.topic, position.partition))) is not None and partition.leader >= 0
            }
        self._has_news.set()

    def _forget_samples(self) -> None:
        """Reset all groups' statuses, because the clock was set back. Their waits would not grow until it had caught up."""
        self._watch.expire((), math.inf)
        self._sampled_ms.clear()
        self._disturbed_ms = -math.inf

    def _is_due(self, name: str, at_ms: float, view: LevelView) -> bool:
        if abs(at_ms - self._sampled_ms.get(name, 0)) >= SAMPLE_MS_MIN:
            return True
        # A consumer that keeps crashing may be there only between two regular samples.
        level = view.get(GroupKey(name))
        return level is not None and self._watch.has_other_members(name, level)

    def wanted_members(self) -> list[str]:
        """Return the groups whose members should be read soon, because a verdict depends on them."""
        with self._lock:
            return [name for name, read_ms in self._watch.wanted_members.items() if self._members_read_ms.get(name) == read_ms]

    def gaps(self) -> dict[str, str]:
        """Return the error with which the cluster refuses to return some waiting records, keyed by API name."""
        with self._lock:
            errors = self._unreadable_topics.values()
            return {"Fetch": min(errors).name} if errors else {}

    def fetch_once(self, finder: RecordFinder) -> bool:
        """Send one Fetch request, to the broker that has waited longest for its turn. Return False if no record is wanted."""
        with self._lock:
            wanted = [position for position in self._watch.wanted_positions() if position in self._leaders]
            if not wanted:
                return False
            leader = min((self._leaders[position] for position in wanted), key=lambda node_id: self._asked.get(node_id, 0))
            positions = [position for position in wanted if self._leaders[position] == leader]
            self._fetches += 1
            self._asked[leader] = self._fetches
        finder.keep_only(wanted)
        lookups = finder.look_up(leader, positions)
        with self._lock:
            for position in lookups:
                self._unreadable_topics.pop(position.topic, None)
            self._unreadable_topics |= {position.topic: lookup.error for position, lookup in lookups.items() if lookup.error}
            self._watch.take_lookups(lookups)
            self._publish()
        return True

    def _run(self, client: KafkaClient, is_attended: Callable[[], bool]) -> None:
        finder = RecordFinder(client)
        due_s = 0.0
        while not client.is_cancelled():
            self._has_news.clear()
            is_first = self._fetches < FIRST_FETCHES_PER_BROKER * len(self._brokers)
            if (is_first or time.monotonic() >= due_s) and self._try_fetch(finder):
                due_s = time.monotonic() + (FETCH_INTERVAL_S if is_attended() else UNATTENDED_FETCH_INTERVAL_S)
            elif not client.is_cancelled():
                self._has_news.wait()

    def _try_fetch(self, finder: RecordFinder) -> bool:
        try:
            return self.fetch_once(finder)
        except ClientError as error:
            _log.debug("cannot read the waiting records: %s", error)
            return True

    def _follow_cluster(self, polled: Round) -> None:
        brokers = frozenset(polled.metadata.brokers)
        if (self._brokers and brokers != self._brokers) or polled.at_ms - self._heard_ms > SILENCE_MS:
            self._disturbed_ms = polled.at_ms
        self._brokers = brokers
        if polled.groups_read or polled.partitions_read:
            self._heard_ms = polled.at_ms

    def _topic_samples(self, view: LevelView, due: Mapping[str, float]) -> dict[str, dict[str, TopicSample]]:
        partitions: dict[str, defaultdict[str, dict[int, PartitionSample]]] = {name: defaultdict(dict) for name in due}
        for (name, topic, partition), offset in _offsets(view, due).items():
            partitions[name][topic][partition] = _partition_sample(offset, view.leader_replica(topic, partition))
        return {name: _with_topic_ids(view, topics) for name, topics in partitions.items()}

    def _publish(self) -> None:
        if changes := self._watch.take_changes():
            self._hub.take_in((), {GroupStatusKey(name): status for name, status in changes.items()}, 0)


def _offsets(view: LevelView, groups: Collection[str]) -> dict[tuple[str, str, int], int | None]:
    """Return some groups' committed offsets, keyed by group, topic and partition. An assigned partition without one has None."""
    offsets: dict[tuple[str, str, int], int | None] = {}
    for name in groups:
        level = view.get(GroupKey(name))
        # Command-line consumers do not commit.
        if level is not None and not is_tool_name(name):
            offsets.update(((name, topic, partition), None) for member in level.members for topic, partition in member.assignment)
    committed = view.of(GroupOffsetKey) if groups else {}
    for key, offset in committed.items():
        if key.group_id in groups:
            offsets[key.group_id, key.topic, key.partition] = offset.offset
    return offsets


def _partition_sample(committed: int | None, replica: ReplicaLevel | None) -> PartitionSample:
    if replica is None or replica.high_watermark < 0:
        return PartitionSample(committed, None)
    end = replica.high_watermark if replica.last_stable_offset < 0 else replica.last_stable_offset
    return PartitionSample(committed, range(max(0, replica.log_start_offset), end), end < replica.high_watermark)


def _with_topic_ids(view: LevelView, topics: Mapping[str, Mapping[int, PartitionSample]]) -> dict[str, TopicSample]:
    levels = {name: view.get(TopicKey(name)) for name in topics}
    return {name: TopicSample(level.topic_id, topics[name]) for name, level in levels.items() if level is not None}
