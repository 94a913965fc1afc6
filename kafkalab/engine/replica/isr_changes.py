"""Sends ISR changes to the controller. Changes are batched into AlterPartition requests, with one request in flight at a time.

A change stays pending until the controller responds or a metadata update shows the outcome, whichever comes first. A request that gets no
response is retried. The leader and partition epochs in the request prevent a change from being applied twice.
"""

import logging
import uuid
from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterPartitionRequest, AlterPartitionResponse
    from kafkalab.engine.replica.controller_sender import ControllerSender
    from kafkalab.engine.replica.isr import IsrProposal
    from kafkalab.engine.replica.partition import HostedPartition

log = logging.getLogger(__name__)

RETRY_BACKOFF_MS: Final = 50.0
REQUEST_TIMEOUT_MS: Final = 10_000.0

# These errors mean that the controller has not applied the change and never will.
_REFUSED: Final = frozenset({Errors.OPERATION_NOT_ATTEMPTED, Errors.INELIGIBLE_REPLICA})
# These errors mean that the leader's metadata is stale. Leave the ISR change pending. The next metadata update will show whether the change
# was applied.
_SETTLED_BY_METADATA: Final = frozenset(
    {
        Errors.UNKNOWN_TOPIC_OR_PARTITION,
        Errors.UNKNOWN_TOPIC_ID,
        Errors.FENCED_LEADER_EPOCH,
        Errors.INVALID_UPDATE_VERSION,
        Errors.INVALID_REQUEST,
        Errors.NEW_LEADER_ELECTED,
    }
)


class IsrChanges:
    """The ISR changes that one broker has proposed."""

    def __init__(self, *, node_id: int, clock: Clock, channel: ControllerSender, broker_epoch: Callable[[], int]) -> None:
        self._node_id = node_id
        self._clock = clock
        self._channel = channel
        self._broker_epoch = broker_epoch
        self._waiting: dict[HostedPartition, IsrProposal] = {}
        self._in_flight: dict[HostedPartition, IsrProposal] = {}
        self._timer = Alarm(clock)
        self._is_closed = False

    def propose(self, partition: HostedPartition, proposal: IsrProposal) -> None:
        """Queue an ISR change for the next AlterPartition request."""
        self._waiting[partition] = proposal
        # Wait until the next event loop iteration, so that all ISR changes proposed during this iteration are sent in one request.
        if not self._in_flight and not self._timer.is_set:
            self._timer.set(0.0, self._send)

    def close(self) -> None:
        """Stop sending requests, and ignore any later responses."""
        self._is_closed = True
        self._timer.cancel()

    def _send(self) -> None:
        if self._is_closed:
            return
        # Skip ISR changes that were abandoned while they were queued.
        batch = {partition: proposal for partition, proposal in self._waiting.items() if partition.isr.pending is proposal}
        self._waiting = {}
        if not batch:
            return
        self._in_flight = batch
        topics: dict[uuid.UUID, list[AlterPartitionRequest.Partition.Body]] = {}
        for partition, proposal in batch.items():
            topics.setdefault(partition.topic_id, []).append(
                {
                    "partition_index": partition.topic_partition.partition,
                    "leader_epoch": proposal.leader_epoch,
                    "new_isr_with_epochs": [
                        {"broker_id": broker_id, "broker_epoch": epoch}
                        for broker_id, epoch in zip(proposal.isr, proposal.broker_epochs, strict=True)
                    ],
                    "leader_recovery_state": 0,
                    "partition_epoch": proposal.partition_epoch,
                }
            )
        body: AlterPartitionRequest.Body = {
            "broker_id": self._node_id,
            "broker_epoch": self._broker_epoch(),
            "topics": [{"topic_id": topic_id, "partitions": partitions} for topic_id, partitions in topics.items()],
        }
        self._channel.send(ApiKey.ALTER_PARTITION, body, self._on_response, timeout_ms=REQUEST_TIMEOUT_MS)

    def _on_response(self, response: AlterPartitionResponse | None) -> None:
        if self._is_closed:
            return
        batch, self._in_flight = self._in_flight, {}
        again: dict[HostedPartition, IsrProposal] = {}
        if response is None or response.error_code != Errors.NONE:
            if response is not None:
                log.info("the controller rejected ISR changes: %s", Errors.name_of(response.error_code))
            again = batch
        else:
            by_key = {(p.topic_id, p.topic_partition.partition): p for p in batch}
            now_ms = self._clock.now_ms()
            for topic in response.topics:
                for answer in topic.partitions:
                    partition = by_key.pop((topic.topic_id or ZERO_UUID, answer.partition_index), None)
                    if partition is None:
                        continue
                    proposal = batch[partition]
                    error = answer.error_code
                    if error == Errors.NONE:
                        partition.isr_decided(tuple(answer.isr), answer.leader_epoch, answer.partition_epoch, now_ms)
                    elif error in _REFUSED:
                        partition.isr_rejected(proposal, now_ms)
                    elif error not in _SETTLED_BY_METADATA:
                        again[partition] = proposal
            for partition in by_key.values():
                again[partition] = batch[partition]
        for partition, proposal in again.items():
            if partition.isr.pending is proposal:
                self._waiting.setdefault(partition, proposal)
        if self._waiting and not self._timer.is_set:
            self._timer.set(RETRY_BACKOFF_MS if again else 0.0, self._send)
