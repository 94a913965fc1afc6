"""Verifies with the transaction coordinator that a partition belongs to the producer's transaction (KIP-890).

The partition leader runs this check the first time a transaction writes to a partition or commits offsets. Clients that use transaction
version 2 do not add partitions explicitly, so for them the check also adds the partition to the transaction.

Requests with the same transactional id are handled one at a time to preserve their order. While a request to a coordinator is in flight,
new checks for that coordinator are collected into a batch.
"""

from collections import deque
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, NamedTuple

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.common.config import BrokerConfig
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.log.producers.transaction_checks import Verification
    from kafkalab.engine.protocol.messages import AddPartitionsToTxnRequest, AddPartitionsToTxnResponse
    from kafkalab.engine.protocol.network import Network
    from kafkalab.engine.replica.hosted import PartitionKey
    from kafkalab.engine.replica.partition import HostedPartition

PartitionErrors = Mapping["PartitionKey", Errors]


class Writer(NamedTuple):
    """Identifies a transactional producer, and records which protocol features its request version supports."""

    transactional_id: str
    producer_id: int
    producer_epoch: int
    adds_partitions: bool
    """Whether partitions are added to the transaction rather than just verified. True for transaction version 2."""
    knows_abortable: bool
    """Whether the client supports the TRANSACTION_ABORTABLE error."""


class _Request:
    __slots__ = ("fenced", "first_sequences", "gives_up_ms", "on_done", "pending", "writer")

    def __init__(self, writer: Writer, first_sequences: Mapping[PartitionKey, int], on_done: Callable[[PartitionErrors], None]) -> None:
        self.writer = writer
        self.first_sequences = first_sequences
        self.on_done = on_done
        self.pending: dict[PartitionKey, Verification] = {}
        """The partitions awaiting verification by the coordinator."""
        self.fenced: dict[PartitionKey, Errors] = {}
        """The partitions on which the producer has been fenced by a newer epoch."""
        self.gives_up_ms: float | None = None
        """The deadline for the producer's previous transaction to complete. After this time, the waiting request is rejected."""


class TransactionVerifier:
    """Verifies transactional writes to the partitions that a broker leads.

    :param partition: looks up a partition hosted on this broker.
    :param coordinator_of: looks up the coordinator for a transactional id.
    """

    def __init__(
        self,
        *,
        config: BrokerConfig,
        clock: Clock,
        network: Network,
        partition: Callable[[PartitionKey], HostedPartition | None],
        coordinator_of: Callable[[str], int | None],
    ) -> None:
        self._config = config
        self._clock = clock
        self._network = network
        self._partition = partition
        self._coordinator_of = coordinator_of
        self._by_id: dict[str, deque[_Request]] = {}
        """The requests in progress, keyed by transactional id. The first request in each queue is waiting for the coordinator."""
        self._queues: dict[int, list[_Request]] = {}
        """The verifications queued for the next request to each coordinator."""
        self._busy: set[int] = set()
        """The coordinators with a request in flight."""

    def verify(self, writer: Writer, first_sequences: Mapping[PartitionKey, int], on_done: Callable[[PartitionErrors], None]) -> None:
        """Verify that the partitions are part of the producer's transaction before any records are appended to them.

        :param first_sequences: the first sequence number for each partition, or -1 for offset commits, which have no sequence numbers.
        :param on_done: called once the request can proceed, possibly before this method returns. It receives the partitions that failed
            verification. Leadership errors are reported later, by the append itself.
        """
        request = _Request(writer, first_sequences, on_done)
        waiting = self._by_id.get(writer.transactional_id)
        if waiting is not None:
            waiting.append(request)
            return
        self._begin(request)
        if not request.pending:
            on_done(request.fenced)
            return
        self._by_id[writer.transactional_id] = deque([request])
        self._ask(request)

    def _begin(self, request: _Request) -> None:
        """Determine which of the request's partitions must be verified with the transaction coordinator."""
        writer = request.writer
        is_trusted = not writer.adds_partitions and not self._config.get_boolean("transaction.partition.verification.enable")
        now_ms = self._clock.wall_ms()
        request.pending, request.fenced = {}, {}
        for key, first_sequence in request.first_sequences.items():
            partition = self._partition(key)
            if partition is None or not partition.is_leader:
                continue
            producers = partition.log.producer_state
            if producers.is_fenced(writer.producer_id, writer.producer_epoch):
                request.fenced[key] = Errors.INVALID_PRODUCER_EPOCH
                continue
            verification = producers.begin_verification(
                writer.producer_id, writer.producer_epoch, first_sequence, adds_partition=writer.adds_partitions, now_ms=now_ms
            )
            if verification is None:
                continue
            if is_trusted:
                verification.is_verified = True
            else:
                request.pending[key] = verification

    def _finish(self, request: _Request, errors: PartitionErrors) -> None:
        """Complete the request at the head of a transactional id's queue, then process the requests behind it."""
        transactional_id = request.writer.transactional_id
        waiting = self._by_id[transactional_id]
        request.on_done({**request.fenced, **errors})
        waiting.popleft()
        while waiting:
            request = waiting[0]
            self._begin(request)
            if request.pending:
                self._ask(request)
                return
            request.on_done(request.fenced)
            waiting.popleft()
        del self._by_id[transactional_id]

    # --- questions to coordinators ---------------------------------------------------------------

    def _ask(self, request: _Request) -> None:
        coordinator = self._coordinator_of(request.writer.transactional_id)
        if coordinator is None:
            # Report the failure asynchronously. A synchronous call could recurse deeply if the queued requests all failed in the same way.
            self._clock.call_later(0, lambda: self._fail(request, Errors.COORDINATOR_NOT_AVAILABLE))
            return
        self._queues.setdefault(coordinator, []).append(request)
        self._flush(coordinator)

    def _flush(self, coordinator: int) -> None:
        if coordinator in self._busy:
            return
        requests = self._queues.pop(coordinator, None)
        if requests is None:
            return
        self._busy.add(coordinator)
        self._network.send(
            coordinator,
            ApiKey.ADD_PARTITIONS_TO_TXN,
            {"transactions": [_build_request(request) for request in requests]},
            lambda response: self._on_response(coordinator, requests, response),
            timeout_ms=self._config.get_int("request.timeout.ms"),
        )

    def _on_response(self, coordinator: int, requests: list[_Request], response: AddPartitionsToTxnResponse | None) -> None:
        self._busy.discard(coordinator)
        # Send the queued verifications first, so that they are not delayed by the potentially large appends below.
        self._flush(coordinator)
        by_id: dict[str, dict[PartitionKey, Errors]] = {}
        refusal = Errors.NETWORK_EXCEPTION
        if response is not None and response.error_code:
            refusal = Errors(response.error_code)
        elif response is not None:
            for result in response.results_by_transaction:
                by_id[result.transactional_id] = {
                    (topic.name, part.partition_index): Errors(part.partition_error_code)
                    for topic in result.topic_results
                    for part in topic.results_by_partition
                }
        for request in requests:
            results = by_id.get(request.writer.transactional_id)
            if results is None:
                self._fail(request, refusal)
            else:
                self._settle(request, results)

    def _settle(self, request: _Request, results: PartitionErrors) -> None:
        writer = request.writer
        if writer.adds_partitions and Errors.CONCURRENT_TRANSACTIONS in results.values() and self._may_retry(request):
            self._clock.call_later(self._config.get_int("add.partitions.to.txn.retry.backoff.ms"), lambda: self._retry(request))
            return
        errors: dict[PartitionKey, Errors] = {}
        for key, verification in request.pending.items():
            error = results.get(key, Errors.NETWORK_EXCEPTION)
            if not error:
                verification.is_verified = True
            elif error is Errors.PRODUCER_FENCED:
                # Producers expect INVALID_PRODUCER_EPOCH from a partition leader, not PRODUCER_FENCED.
                errors[key] = Errors.INVALID_PRODUCER_EPOCH
            elif error is Errors.TRANSACTION_ABORTABLE and not writer.knows_abortable:
                errors[key] = Errors.INVALID_TXN_STATE
            else:
                errors[key] = error
        self._finish(request, errors)

    def _fail(self, request: _Request, error: Errors) -> None:
        self._finish(request, dict.fromkeys(request.pending, error))

    def _may_retry(self, request: _Request) -> bool:
        """Whether to retry a verification that failed because the previous transaction's markers are still being written."""
        now_ms = self._clock.now_ms()
        if request.gives_up_ms is None:
            request.gives_up_ms = now_ms + self._config.get_int("add.partitions.to.txn.retry.backoff.max.ms")
        return now_ms < request.gives_up_ms

    def _retry(self, request: _Request) -> None:
        # Restart the verification, because writing the previous transaction's marker may have cleared the partition's verification state.
        self._begin(request)
        if request.pending:
            self._ask(request)
        else:
            self._finish(request, {})


def _build_request(request: _Request) -> AddPartitionsToTxnRequest.Transaction.Body:
    topics: dict[str, list[int]] = {}
    for name, index in request.pending:
        topics.setdefault(name, []).append(index)
    writer = request.writer
    return {
        "transactional_id": writer.transactional_id,
        "producer_id": writer.producer_id,
        "producer_epoch": writer.producer_epoch,
        "verify_only": not writer.adds_partitions,
        "topics": [{"name": name, "partitions": indexes} for name, indexes in topics.items()],
    }
