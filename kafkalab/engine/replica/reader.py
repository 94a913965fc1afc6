"""Serves consumer and follower fetches, either immediately or once enough data is available."""

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.replica.awaited import AwaitedFollowers
from kafkalab.engine.replica.hosted import DISK_ERRORS, HostedReplicas
from kafkalab.engine.replica.partition_reads import HAS_DATA, MUST_RESPOND, ReadPartition, note_consumer_fetch, note_follower_fetch, read

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.replica.delayed_fetch import FetchOperation
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.replica.tracking import FollowerTracker


class ReplicaReader:
    """Handles fetches for one broker's partitions."""

    def __init__(self, clock: Clock, hosted: HostedReplicas, awaited: AwaitedFollowers) -> None:
        self._clock = clock
        self._hosted = hosted
        self._partitions = hosted.partitions
        self._awaited = awaited
        self._parked: dict[int, dict[FetchOperation, None]] = {}
        """The delayed fetches, keyed by replica id (-1 for consumers)."""
        self.choose_read: Callable[[FetchOperation], ReadPartition] | None = None
        """While an application is stepping, this decides how the partitions of a fetch are read."""

    def fetch(self, fetch: FetchOperation) -> None:
        """Handle a fetch. Respond immediately if possible. Otherwise, wait until enough data arrives or the fetch times out.

        If a consumer requests both known and unknown topics, the errors for the unknown topics do not trigger an immediate response. This
        matches Kafka, and keeps the consumer from retrying in a tight loop. Followers do not have this problem, because they wait before
        retrying a failed partition.
        """
        tracker = fetch.tracker
        must_answer = fetch.max_wait_ms <= 0 or fetch.min_bytes <= 0 or (not fetch.items and tracker is None)
        has_data = False
        partitions = self._partitions
        if fetch.is_follower:
            now_ms = self._clock.now_ms()
            for item in fetch.items:
                # Do not look up a partition that already has a fetch error. Its topic name may now belong to a different topic.
                partition = None if item.error else partitions.get(item.key)
                found = MUST_RESPOND if partition is None else note_follower_fetch(partition, fetch, item, now_ms)
                if found:
                    if found == HAS_DATA and item.max_bytes >= 0:
                        has_data = True
                    else:
                        must_answer = True
            if tracker is not None:
                tracker.last_fetch_ms = now_ms
        else:
            is_any_known = False
            for item in fetch.items:
                partition = None if item.error else partitions.get(item.key)
                if partition is None:
                    is_unknown = item.error or self._hosted.image.partition(*item.key) is None
                    if is_unknown and item.error != Errors.INCONSISTENT_TOPIC_ID:
                        continue
                    found = MUST_RESPOND
                else:
                    found = note_consumer_fetch(partition, fetch, item)
                is_any_known = True
                if found:
                    if found == HAS_DATA and item.max_bytes >= 0:
                        has_data = True
                    else:
                        must_answer = True
            must_answer = must_answer or not is_any_known
        if must_answer or has_data:
            results, size = self.collect(fetch)
            if must_answer or size >= fetch.min_bytes:
                fetch.respond(results, size)
                return
        self._park(fetch)
        if tracker is not None and self._has_data(tracker):
            fetch.wake()

    def _has_data(self, tracker: FollowerTracker) -> bool:
        """Whether records were appended to any partition in the follower's fetch session while the fetch was being handled.

        Handling the fetch can advance a high watermark and complete a pending write, and that write's callback may append to other
        partitions. The fetch is not watching those partitions yet, so without this check it would miss the new records.
        """
        for item in tracker.dirty:
            partition = self._partitions.get(item.key)
            if partition is not None and item.fetch_offset < partition.log.log_end_offset:
                return True
        return False

    def _park(self, fetch: FetchOperation) -> None:
        fetch.host = self
        if fetch.tracker is not None:
            fetch.tracker.waiting = fetch
        else:
            for item in fetch.items:
                partition = self._partitions.get(item.key)
                if partition is not None:
                    partition.fetches.add(fetch, item)
        wait_ms: float = fetch.max_wait_ms
        parked = self._parked.get(fetch.replica_id)
        if parked is None:
            parked = self._parked[fetch.replica_id] = {}
        parked[fetch] = None
        if fetch.is_follower:
            wait_ms = self._awaited.wait_ms(fetch.replica_id, wait_ms)
        fetch.timer = self._clock.call_later(wait_ms, fetch.complete)

    def unpark(self, fetch: FetchOperation) -> None:
        """Remove a fetch from the set of delayed fetches once it stops waiting."""
        fetch.host = None
        if fetch.tracker is not None and fetch.tracker.waiting is fetch:
            fetch.tracker.waiting = None
        for waiters in fetch.waits_in:
            waiters.pop(fetch, None)
        fetch.waits_in = []
        self._parked[fetch.replica_id].pop(fetch, None)
        if fetch.timer is not None:
            fetch.timer.cancel()
            fetch.timer = None

    def became_leader(self, partitions: Collection[HostedPartition]) -> None:
        """Called when this broker becomes the leader of new partitions. Completes any waiting follower fetches that do not include these
        partitions, so that the followers can request them sooner.
        """
        for broker_id in self._awaited.expect(partitions):
            for fetch in list(self._parked.get(broker_id, ())):
                fetch.complete()

    def wake_consumers(self) -> None:
        """Respond to the waiting consumer fetches that have enough data."""
        for fetch in list(self._parked.get(-1, ())):
            fetch.wake()

    def abandon(self) -> None:
        """Drop all fetches without responding, because the node was killed."""
        for parked in self._parked.values():
            for fetch in list(parked):
                fetch.forget()

    def collect(self, fetch: FetchOperation) -> tuple[list[PartitionResponse | None], int]:
        """Read the requested partitions. Return the response for each partition, and the total size of the records in bytes. A response of
        None means that the partition is omitted.
        """
        results: list[PartitionResponse | None] = []
        size = 0
        left = fetch.max_bytes
        read_partition = read if self.choose_read is None else self.choose_read(fetch)
        partitions = self._partitions
        for item in fetch.items:
            partition = partitions.get(item.key)
            result: PartitionResponse | None
            if partition is None or item.error:
                result = failed_fetch(item, item.error or self._hosted.missing_partition_error(item.key))
            # Compare the integer values, because UUID.__eq__ is implemented in Python and is slow.
            elif item.topic_id is not None and item.topic_id.int != partition.topic_id.int:
                result = failed_fetch(item, Errors.INCONSISTENT_TOPIC_ID)
            else:
                limit = item.max_bytes
                try:
                    result = read_partition(partition, fetch, item, limit if limit < left else left, size == 0)
                except ApiError as e:
                    result = failed_fetch(item, e.error)
                except DISK_ERRORS as e:
                    self._hosted.storage_failed(partition, e)
                    result = failed_fetch(item, Errors.KAFKA_STORAGE_ERROR)
                else:
                    if result is not None and (n := len(result["records"] or b"")):
                        size += n
                        left = left - n if n < left else 0
                if left < 0:
                    # If the request's size limit is negative, only the first partition gets an error. The remaining partitions are read
                    # with a limit of zero.
                    left = 0
            results.append(result)
        return results, size


def failed_fetch(item: FetchItem, error: int) -> PartitionResponse:
    """Build the fetch response entry for a partition that cannot be read."""
    is_unknown = error in (Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID)
    return {
        "partition_index": item.key[1],
        "error_code": int(error),
        "high_watermark": -1,
        "last_stable_offset": -1,
        "log_start_offset": -1,
        # As in Kafka, this field is an empty list for an unknown partition, and null for any other error.
        "aborted_transactions": () if is_unknown else None,
        "records": b"",
    }
