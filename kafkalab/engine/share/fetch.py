"""Delays a ShareFetch request until records are available to acquire."""

from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.replica.delayed_fetch import FetchOperation
from kafkalab.engine.replica.hosted import DISK_ERRORS
from kafkalab.engine.share.offers import RecordOffer, find_offer

if TYPE_CHECKING:
    from kafkalab.engine.log.disk.region import FileRegion
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
    from kafkalab.engine.share.leader import ShareLeader
    from kafkalab.engine.share.partition import SharePartition
    from kafkalab.engine.share.session import ShareSession
    from kafkalab.engine.share.window import OffsetRun


class ShareFetchLimits(NamedTuple):
    max_wait_ms: float
    min_bytes: int
    max_bytes: int
    max_records: int
    is_exact: bool  # whether the acquire mode is record_limit
    batch_size: int
    region_from: int
    admits: Callable[[int], bool]  # returns whether the given number of bytes fits within the client's quota


class AcquiredBatches(NamedTuple):
    records: bytes | FileRegion
    runs: list[OffsetRun]
    boundaries: list[int]  # see RecordOffer


ShareFetchResults = dict["FetchItem", AcquiredBatches | ApiError]


class WaitingShareFetch:
    """A ShareFetch request that is waiting for records.

    While the request waits, it reads records without locking them. The acquisition locks are taken only when the response is sent.

    Waiting is implemented with a :class:`FetchOperation`, which is also what regular Fetch requests use.
    """

    def __init__(
        self, leader: ShareLeader, session: ShareSession, limits: ShareFetchLimits, respond: Callable[[ShareFetchResults], None]
    ) -> None:
        self._leader = leader
        self._session = session
        self._limits = limits
        self._respond = respond
        self._shares: dict[FetchItem, SharePartition] = {}
        self._offers: dict[FetchItem, RecordOffer] = {}
        self._results: ShareFetchResults = {}

    def start(self) -> None:
        session, limits = self._session, self._limits
        if session.is_closed or limits.max_records <= 0 or limits.max_bytes <= 0:
            self._respond({})
            return
        for item in session.items.values():
            try:
                self._shares[item] = self._leader.share_partition(session, item, loads=True)
            except ApiError as error:
                self._results[item] = error
        fetch = FetchOperation([], self._finish, max_wait_ms=0, min_bytes=1, max_bytes=0)
        fetch.host = self
        if limits.max_wait_ms <= 0:
            fetch.complete()
        fetch.wake()
        if fetch.host is not None:
            for item, share in self._shares.items():
                item.fetch_offset = share.window.end_offset
                share.partition.fetches.add(fetch, item)
                share.waiters[fetch] = item
                fetch.waits_in.append(share.waiters)
            session.waiters[fetch] = None
            fetch.timer = self._leader.clock.call_later(limits.max_wait_ms, fetch.complete)

    def collect(self, fetch: FetchOperation) -> tuple[list[PartitionResponse | None], int]:
        """Read the records that could be acquired now, and decide whether the fetch should complete.

        For an ordinary fetch, the second return value is a byte count. Here it is only a flag: 1 if the fetch should complete, or 0 if it
        should keep waiting.
        """
        self._offers = {}
        if self._session.is_closed:
            return [], 1
        limits = self._limits
        size, wanted, has_more = 0, limits.max_records, False
        for item, share in self._shares.items():
            if share.error is not None:
                self._results[item] = share.error
            elif not share.partition.is_leader or share.partition.leader_epoch != share.leader_epoch:
                self._results[item] = ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
            elif share.is_loaded and wanted > 0 and size < limits.max_bytes and (offer := self._read(item, share, wanted, size)):
                self._offers[item] = offer
                size += len(offer.records)
                wanted -= share.window.count_available(offer.first, offer.end)
                has_more |= offer.has_more
        # NOT_LEADER_OR_FOLLOWER is the only partition error that completes the fetch early. Other errors tend to persist, so responding
        # early would make the client poll in a tight loop.
        has_moved = any(isinstance(result, ApiError) and result.error is Errors.NOT_LEADER_OR_FOLLOWER for result in self._results.values())
        is_hopeless = len(self._results) >= len(self._session.items)
        return [], int(has_more or wanted <= 0 or size >= max(1, limits.min_bytes) or has_moved or is_hopeless)

    def _read(self, item: FetchItem, share: SharePartition, max_records: int, size: int) -> RecordOffer | None:
        limits = self._limits
        if item not in self._results:
            try:
                left = limits.max_bytes - size
                return find_offer(
                    share,
                    max_records,
                    left,
                    is_exact=limits.is_exact,
                    batch_size=limits.batch_size,
                    min_one=not size,
                    region_from=limits.region_from,
                )
            except ApiError as error:
                self._results[item] = error
            except DISK_ERRORS as error:
                self._results[item] = ApiError(Errors.KAFKA_STORAGE_ERROR)
                self._leader.storage_failed(share.partition, error)
        return None

    def unpark(self, fetch: FetchOperation) -> None:
        """Called when the fetch stops waiting."""
        fetch.host = None
        self._session.waiters.pop(fetch, None)
        for waiters in fetch.waits_in:
            waiters.pop(fetch, None)
        if fetch.timer is not None:
            fetch.timer.cancel()

    def _finish(self, _results: object, _size: int) -> None:
        if self._limits.admits(sum(len(offer.records) for offer in self._offers.values())):
            for item, offer in self._offers.items():
                runs = self._shares[item].acquire(self._session.holder, offer.first, offer.end)
                self._results[item] = AcquiredBatches(offer.records, runs, offer.boundaries)
                self._session.served(item, offer.first)
        self._respond(self._results)
