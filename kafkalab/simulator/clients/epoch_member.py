"""A simulated consumer group member (KIP-848). It receives its assignment from the coordinator in heartbeat responses."""

from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import ZERO_UUID, TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.simulator.checks.history import Ownership
from kafkalab.simulator.clients.member import HEARTBEAT_MS, REBALANCE_TIMEOUT_MS, SimMember

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        ConsumerGroupHeartbeatRequest,
        ConsumerGroupHeartbeatResponse,
        OffsetCommitRequest,
        OffsetFetchResponse,
    )

_REJOIN: Final = frozenset({Errors.FENCED_MEMBER_EPOCH, Errors.STALE_MEMBER_EPOCH, Errors.UNKNOWN_MEMBER_ID, Errors.GROUP_ID_NOT_FOUND})


class SimEpochMember(SimMember):
    """A group member that uses server-side partition assignment.

    The simulator records a group generation with each client operation. This group protocol has no generations, because members can be in
    different epochs at the same time, so a constant is recorded instead.
    """

    def __init__(self, *arguments: Any, **more: Any) -> None:
        super().__init__(*arguments, **more)
        self.epoch = 0
        self.owned: set[TopicPartition] = set()
        self._ownerships: dict[TopicPartition, Ownership] = {}

    def _join(self) -> None:
        if self._coordinator is not None:
            self._member_id = self.name
            self.epoch = 0
            self.owned = set()
            self._ownerships = {}
            self._beat()

    def _beat(self) -> None:
        asked_ms = self.clock.now_ms()
        named = [self._ownerships[tp] for tp in self.owned]

        def answered(response: ConsumerGroupHeartbeatResponse | None) -> None:
            if response is not None and not response.error_code:
                for ownership in named:
                    ownership.until_ms = asked_ms
            self._heard(response)

        self._send_heartbeat(answered)

    def _send_heartbeat(self, answered: Callable[[Any], None]) -> None:
        is_joining = not self.epoch
        body: ConsumerGroupHeartbeatRequest.Body = {
            "group_id": self.group,
            "member_id": self.name,
            "member_epoch": self.epoch,
            "rebalance_timeout": REBALANCE_TIMEOUT_MS if is_joining else -1,
            "subscribed_topic_names": self.topics if is_joining else None,
            "topic_partitions": self._by_topic_id(self.owned),
        }
        self._ask(ApiKey.CONSUMER_GROUP_HEARTBEAT, body, answered)

    def _by_topic_id(self, partitions: Iterable[TopicPartition]) -> list[ConsumerGroupHeartbeatRequest.TopicPartition.Body]:
        topics: dict[str, list[int]] = {}
        for topic, partition in sorted(partitions):
            topics.setdefault(topic, []).append(partition)
        return [{"topic_id": self.topic_ids[topic], "partitions": numbers} for topic, numbers in topics.items()]

    def _heard(self, response: ConsumerGroupHeartbeatResponse | None) -> None:
        if response is None:
            self._elsewhere()
            return
        if response.error_code:
            self._refused(Errors(response.error_code), "sending a heartbeat to")
            return
        self.epoch = response.member_epoch
        if (assigned := self._assignment_in(response)) is not None:
            self._assigned(assigned)
        self._heartbeat = self.later(HEARTBEAT_MS, self._beat)

    def _assignment_in(self, response: Any) -> set[TopicPartition] | None:
        """The assignment in a heartbeat response; None if it has not changed."""
        if response.assignment is None:
            return None
        found = response.assignment.topic_partitions
        return {TopicPartition(self.topic_names[topic.topic_id or ZERO_UUID], p) for topic in found for p in topic.partitions}

    def _assigned(self, assigned: set[TopicPartition]) -> None:
        """Apply a new assignment. Stop reading the revoked partitions, commit their offsets, and release them. Start reading the newly
        assigned partitions.
        """
        lost, gained = self.owned - assigned, assigned - self.owned
        if not lost and not gained:
            return
        self.run_number += 1
        final = {tp: self.positions[tp] for tp in sorted(lost) if tp in self.positions}
        self.positions = {tp: position for tp, position in self.positions.items() if tp not in lost}
        self.owned |= gained
        now_ms = self.clock.now_ms()
        self._ownerships |= {tp: Ownership(self.group, self.name, tp, now_ms, now_ms) for tp in gained}
        self.history.ownerships += [self._ownerships[tp] for tp in sorted(gained)]
        self._fetch_offsets(sorted(gained))

        def committed(done: list[TopicPartition], refused: Errors) -> None:
            self.owned -= lost

        if final:
            self._ask_commit(self.generation, final, committed)
        else:
            self.owned -= lost

    def _got_offsets(self, found: OffsetFetchResponse.Group, asked_ms: float) -> None:
        if self._commit is not None:
            self._commit.cancel()
        kept = {tp: position for tp, position in self.positions.items() if tp in self.owned}
        super()._got_offsets(found, asked_ms)
        self.positions |= kept

    def _commit_body(self, generation: int, positions: Mapping[TopicPartition, int]) -> OffsetCommitRequest.Body:
        return super()._commit_body(self.epoch, positions)

    def _refused(self, error: Errors, what: str) -> None:
        if error in _REJOIN:
            self._join_anew()
        else:
            super()._refused(error, what)
