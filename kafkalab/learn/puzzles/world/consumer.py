"""A model of a consumer that bills orders. It assigns the partition to itself, so a restart does not wait for a rebalance."""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.learn.puzzles.position import NO_OFFSET, Belief, ConsumerState
from kafkalab.learn.puzzles.setup import ConsumerCode, OnFailure
from kafkalab.learn.puzzles.world.orders import GROUP, NEVER_MS, TOPIC, entries_in
from kafkalab.simulator.world.client import SimClient
from kafkalab.simulator.world.world import SimWorld

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        FetchRequest,
        FetchResponse,
        OffsetCommitRequest,
        OffsetCommitResponse,
        OffsetFetchRequest,
        OffsetFetchResponse,
    )

BROKER: Final = 1
"""A puzzle with a consumer has one broker, which is both the leader and the coordinator."""
BACKOFF_MS: Final = 10.0
FETCH_BYTES: Final = 1 << 20


def offset_request() -> OffsetFetchRequest.Body:
    """Build a request for the group's committed offset."""
    group: OffsetFetchRequest.Group.Body = {
        "group_id": GROUP,
        "member_id": None,
        "member_epoch": -1,
        "topics": [{"name": TOPIC, "partition_indexes": [0]}],
    }
    return {"groups": [group], "require_stable": False}


def offset_in(response: OffsetFetchResponse | None) -> int | None:
    """Return the committed offset, or None if the request failed."""
    if response is None or response.groups[0].error_code:
        return None
    return response.groups[0].topics[0].partitions[0].committed_offset


class Consumer(SimClient):
    """Polls, bills and commits, in the order that its code says.

    :param bills: the billing database, which outlives this process.
    """

    def __init__(self, world: SimWorld, code: ConsumerCode, bills: list[int]) -> None:
        super().__init__(world, GROUP)
        self.topics = (TOPIC,)
        self._code = code
        self._bills = bills
        self._next_offset = NO_OFFSET
        self._order = 0
        self._commit = Belief.UNSENT
        self.loop.run(self.refresh, (self._find_coordinator,))

    @property
    def is_ready(self) -> bool:
        return self._next_offset != NO_OFFSET

    def state(self) -> ConsumerState:
        if self.is_closed:
            return ConsumerState(is_running=False, next_offset=NO_OFFSET, commit=Belief.UNSENT)
        return ConsumerState(is_running=True, next_offset=self._next_offset, commit=self._commit)

    def _find_coordinator(self) -> None:
        """The first such request creates the offsets topic."""
        self.ask(BROKER, ApiKey.FIND_COORDINATOR, {"key_type": 0, "coordinator_keys": [GROUP]}, lambda _: self._seek_to_commit(), NEVER_MS)

    def _seek_to_commit(self) -> None:
        self.network.send(BROKER, ApiKey.OFFSET_FETCH, offset_request(), self._take_offset, timeout_ms=NEVER_MS, version=9)

    def _take_offset(self, response: OffsetFetchResponse | None) -> None:
        offset = offset_in(response)
        if offset is None:
            self.later(BACKOFF_MS, self._seek_to_commit)
            return
        self._next_offset = max(offset, 0)
        self._poll()

    def _poll(self) -> None:
        partition: FetchRequest.Partition.Body = {"partition": 0, "fetch_offset": self._next_offset, "partition_max_bytes": FETCH_BYTES}
        body: FetchRequest.Body = {
            "max_wait": 500,
            "min_bytes": 1,
            "max_bytes": FETCH_BYTES,
            "topics": [{"topic_id": self.topic_ids[TOPIC], "partitions": [partition]}],
            "forgotten_topics_data": [],
        }
        self.ask(BROKER, ApiKey.FETCH, body, self._take_records, NEVER_MS)

    def _take_records(self, response: FetchResponse | None) -> None:
        entries = entries_in(response.responses[0].partitions[0].records) if response and response.responses else ()
        if not entries:
            self.later(BACKOFF_MS, self._poll)
            return
        self._order = entries[0].order
        self._next_offset += 1
        if self._code.bills_first:
            self._bill()
        self._send_commit()

    def _bill(self) -> None:
        if not (self._code.skips_billed and self._order in self._bills):
            self._bills.append(self._order)

    def _send_commit(self) -> None:
        self._commit = Belief.WAITING
        body: OffsetCommitRequest.Body = {
            "group_id": GROUP,
            "generation_id_or_member_epoch": -1,
            "member_id": "",
            "topics": [
                {"name": TOPIC, "partitions": [{"partition_index": 0, "committed_offset": self._next_offset, "committed_metadata": ""}]}
            ],
        }
        self.network.send(BROKER, ApiKey.OFFSET_COMMIT, body, self._take_commit_response, timeout_ms=NEVER_MS, version=9)

    def _take_commit_response(self, response: OffsetCommitResponse | None) -> None:
        if response is None or response.topics[0].partitions[0].error_code:
            self._handle_failed_commit()
            return
        self._commit = Belief.CONFIRMED
        if not self._code.bills_first:
            self._bill()
        self._poll()

    def _handle_failed_commit(self) -> None:
        if self._code.on_failure is OnFailure.RETRY:
            self.later(BACKOFF_MS, self._send_commit)
            return
        self._commit = Belief.FAILED
        if self._code.on_failure is OnFailure.REFUND:
            self._bills.remove(self._order)
        self._seek_to_commit()
