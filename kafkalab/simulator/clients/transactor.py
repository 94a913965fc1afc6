"""A simulated transactional producer. Each transaction writes to several partitions. The producer then commits the transaction, aborts it,
or crashes and leaves it open. After a crash, the producer restarts with the same transactional id.

All records in a transaction have the same outcome. If the producer crashes while waiting for the commit response, the outcome is unknown.
Even then, either all of the records or none of them must be present.
"""

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.simulator.checks.history import History, Outcome, Send
from kafkalab.simulator.world.client import BACKOFF_MS, REQUEST_TIMEOUT_MS, RETRIABLE, SimClient
from kafkalab.simulator.world.environment import SimEnvironment

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddPartitionsToTxnRequest,
        AddPartitionsToTxnResponse,
        Api,
        BodyFor,
        EndTxnRequest,
        EndTxnResponse,
        FindCoordinatorRequest,
        FindCoordinatorResponse,
        InitProducerIdRequest,
        InitProducerIdResponse,
        ProduceResponse,
    )

TRANSACTION_TIMEOUT_MS: Final = 15_000
CRASH_PROBABILITY: Final = 0.1
ABORT_PROBABILITY: Final = 0.25
PARTITIONS_MAX: Final = 3
RECORDS_MAX: Final = 3
"""The maximum number of records per partition in a transaction."""
_GROUP_KEY_TYPE: Final = 0
_TRANSACTION_KEY_TYPE: Final = 1

_VERSIONS: Final[Mapping[ApiKey, int]] = {
    ApiKey.FIND_COORDINATOR: 5,
    ApiKey.INIT_PRODUCER_ID: 5,
    ApiKey.PRODUCE: 12,
    ApiKey.END_TXN: 5,
    ApiKey.TXN_OFFSET_COMMIT: 5,
    ApiKey.OFFSET_FETCH: 9,
}
_OLD_VERSIONS: Final[Mapping[ApiKey, int]] = {
    **_VERSIONS,
    ApiKey.INIT_PRODUCER_ID: 4,
    ApiKey.ADD_PARTITIONS_TO_TXN: 3,
    ApiKey.PRODUCE: 11,
    ApiKey.END_TXN: 4,
}
"""The API versions used by an older producer, which adds partitions to a transaction explicitly (transaction versions 0 and 1)."""
_SAME_COORDINATOR: Final = frozenset({Errors.CONCURRENT_TRANSACTIONS, Errors.UNSTABLE_OFFSET_COMMIT})
_AGAIN: Final = RETRIABLE | _SAME_COORDINATOR | {Errors.NETWORK_EXCEPTION, Errors.NOT_COORDINATOR}
_FENCED: Final = frozenset(
    {
        Errors.INVALID_PRODUCER_EPOCH,
        Errors.INVALID_PRODUCER_ID_MAPPING,
        Errors.INVALID_TXN_STATE,
        Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
        Errors.PRODUCER_FENCED,
        Errors.TRANSACTION_ABORTABLE,
    }
)
"""The errors that make the producer restart. They mean that the transaction timed out, or that a retry arrived after the transaction
ended.
"""


class SimTransactor(SimClient):
    """A simulated producer that runs one transaction at a time and tracks the outcome of each record that it sends.

    :param pause_ms: the average time between transactions.
    :param is_old: whether to use the protocol that predates transaction version 2.
    """

    def __init__(
        self,
        world: SimEnvironment,
        name: str,
        history: History,
        partitions: list[TopicPartition],
        *,
        pause_ms: float,
        is_old: bool = False,
    ) -> None:
        super().__init__(world, name)
        self.history = history
        self.topics = tuple(sorted({topic for topic, _ in partitions}))
        self.ended = 0
        """The number of transactions committed or aborted so far."""
        self.unexpected: list[str] = []
        """The unexpected errors that this producer received. A correct cluster never returns these errors to a producer."""
        self._partitions = partitions
        self._pause_ms = pause_ms
        self._versions = _OLD_VERSIONS if is_old else _VERSIONS
        self._adds_partitions = is_old
        self._coordinators: dict[str, int] = {}
        """Coordinator node ids, keyed by group id. The transaction coordinator is stored under the empty string."""
        self._producer = (-1, -1)
        self._sequences: dict[TopicPartition, int] = {}
        self._orders: dict[TopicPartition, int] = {}
        self._number = 0
        self._sends: dict[TopicPartition, list[Send]] = {}
        """The records in the current transaction, keyed by partition."""
        self._incarnation = 0
        """Incremented on each crash, so that responses to requests sent before the crash are ignored."""
        self._is_stopped = False
        self.is_done = False

    def start(self) -> None:
        self.loop.run(lambda: self.refresh(self._initialize))

    def stop(self) -> None:
        """Finish the current transaction and do not start another."""
        self._is_stopped = True

    # --- requests --------------------------------------------------------------------------------------

    def _ask(self, node_id: int, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], then: Callable[[DecodedT | None], None]) -> None:
        life = self._incarnation

        def answered(response: DecodedT | None) -> None:
            if life == self._incarnation:
                then(response)

        self.network.send(node_id, api_key, body, answered, timeout_ms=REQUEST_TIMEOUT_MS, version=self._versions[api_key])

    def _ask_coordinator(
        self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], then: Callable[[Errors, DecodedT], None], group: str = ""
    ) -> None:
        """Send a request to the coordinator, retrying until it succeeds or fails with a non-retriable error.

        :param group: send to this group's coordinator instead of the transaction coordinator.
        """

        def again() -> None:
            self._ask_coordinator(api_key, body, then, group)

        coordinator = self._coordinators.get(group)
        if coordinator is None or self._address_of(coordinator) is None:
            self._find_coordinator(group, again)
            return

        def answered(response: DecodedT | None) -> None:
            error = Errors.NETWORK_EXCEPTION if response is None else _error_of(response)
            if response is not None and error not in _AGAIN:
                then(error, response)
                return
            if error not in _SAME_COORDINATOR:
                self._coordinators.pop(group, None)
            self._later(again)

        self._ask(coordinator, api_key, body, answered)

    def _find_coordinator(self, group: str, then: Callable[[], None]) -> None:
        def answered(response: FindCoordinatorResponse | None) -> None:
            found = None if response is None else response.coordinators[0]
            if found is None or found.error_code or found.node_id < 0:
                self._later(then)
                return
            self._coordinators[group] = found.node_id
            if self._address_of(found.node_id) is None:
                self._later(then)
            else:
                then()

        body: FindCoordinatorRequest.Body = {
            "key_type": _GROUP_KEY_TYPE if group else _TRANSACTION_KEY_TYPE,
            "coordinator_keys": [group or self.name],
        }
        self._ask(self.some_broker(), ApiKey.FIND_COORDINATOR, body, answered)

    def _later(self, then: Callable[[], None]) -> None:
        life = self._incarnation

        def due() -> None:
            if life == self._incarnation:
                then()

        self.later(BACKOFF_MS * (0.5 + self.rng.random()), lambda: self.refresh(due))

    # --- a transaction ---------------------------------------------------------------------------------

    def _initialize(self) -> None:
        def answered(error: Errors, response: InitProducerIdResponse) -> None:
            if error:
                self._refused(error, "initializing")
                return
            self._producer = (response.producer_id, response.producer_epoch)
            self._sequences.clear()
            self._initialized()

        body: InitProducerIdRequest.Body = {
            "transactional_id": self.name,
            "transaction_timeout": TRANSACTION_TIMEOUT_MS,
            "producer_id": -1,
            "producer_epoch": -1,
        }
        self._ask_coordinator(ApiKey.INIT_PRODUCER_ID, body, answered)

    def _initialized(self) -> None:
        """Called once the producer has been initialized. Initialization ends any transaction that the producer left open before it
        restarted.
        """
        self._pause()

    def _pause(self) -> None:
        if self._is_stopped:
            self.is_done = True
            return
        self.later(self._pause_ms * (0.5 + self.rng.random()), self._begin)

    def _begin(self) -> None:
        self._number += 1
        self._sends = {}
        count = min(self.rng.randint(1, PARTITIONS_MAX), len(self._partitions))
        for tp in sorted(self.rng.sample(self._partitions, count)):
            self._sends[tp] = [self._new_send(tp, number) for number in range(self.rng.randint(1, RECORDS_MAX))]
        if self._adds_partitions:
            self._add_partitions()
        else:
            self._produce_all()

    def _new_send(self, tp: TopicPartition, number: int) -> Send:
        order = self._orders[tp] = self._orders.get(tp, 0) + 1
        value = f"{self.name}:{self._number}:{tp.partition}:{number}".encode()
        send = self.history.sent(self.name, tp, value, order, self.clock.now_ms(), is_idempotent=True, acks=-1)
        send.transaction = f"{self.name}:{self._number}"
        return send

    def _add_partitions(self) -> None:
        topics: dict[str, list[int]] = {}
        for topic, partition in self._sends:
            topics.setdefault(topic, []).append(partition)
        body: AddPartitionsToTxnRequest.Body = {
            "v3_and_below_transactional_id": self.name,
            "v3_and_below_producer_id": self._producer[0],
            "v3_and_below_producer_epoch": self._producer[1],
            "v3_and_below_topics": [{"name": name, "partitions": partitions} for name, partitions in topics.items()],
        }

        def answered(error: Errors, response: AddPartitionsToTxnResponse) -> None:
            if error:
                self._refused(error, "adding partitions")
            else:
                self._produce_all()

        self._ask_coordinator(ApiKey.ADD_PARTITIONS_TO_TXN, body, answered)

    def _produce_all(self) -> None:
        missing = set(self._sends)

        def done(tp: TopicPartition) -> None:
            missing.discard(tp)
            if not missing:
                self._produced()

        for tp in list(self._sends):
            self._produce(tp, done)

    def _produce(self, tp: TopicPartition, done: Callable[[TopicPartition], None]) -> None:
        leader = self.leader_of(tp)
        if leader is None:
            self._later(lambda: self._produce(tp, done))
            return
        sends, timestamp = self._sends[tp], self.clock.wall_ms()
        first_sequence = self._sequences.setdefault(tp, 0)
        records = build_batch(
            [Record(index, timestamp, None, send.value) for index, send in enumerate(sends)],
            producer_id=self._producer[0],
            producer_epoch=self._producer[1],
            base_sequence=first_sequence,
            transactional=True,
        )
        body = produce_body(tp.topic, {tp.partition: records}, int(REQUEST_TIMEOUT_MS), transactional_id=self.name)

        def answered(response: ProduceResponse | None) -> None:
            result = None if response is None else response.responses[0].partition_responses[0]
            error = Errors.NETWORK_EXCEPTION if result is None else Errors(result.error_code)
            if error in _AGAIN:
                self.forget_leader(tp)
                self._later(lambda: self._produce(tp, done))
            elif error and error is not Errors.DUPLICATE_SEQUENCE_NUMBER:
                self._refused(error, f"writing to {tp}")
            else:
                if result is not None and not error:
                    for index, send in enumerate(sends):
                        send.offset = result.base_offset + index
                self._sequences[tp] = first_sequence + len(sends)
                done(tp)

        self._ask(leader, ApiKey.PRODUCE, body, answered)

    def _produced(self) -> None:
        """Called once all records in the transaction have been written."""
        self._end()

    def _end(self) -> None:
        chance = self.rng.random()
        if chance < CRASH_PROBABILITY:
            self._crash(Outcome.FAILED)
            return
        is_commit = chance >= CRASH_PROBABILITY + ABORT_PROBABILITY
        if is_commit:
            self._mark_commit_requested()
        body: EndTxnRequest.Body = {
            "transactional_id": self.name,
            "producer_id": self._producer[0],
            "producer_epoch": self._producer[1],
            "committed": is_commit,
        }

        def answered(error: Errors, response: EndTxnResponse) -> None:
            if error:
                # If the producer was committing when it was fenced, the outcome is unknown, because the commit may already have succeeded.
                # If it was aborting, the records were definitely not committed.
                self._complete_sends(Outcome.UNKNOWN if is_commit else Outcome.FAILED)
                self._refused(error, "committing" if is_commit else "aborting")
                return
            self.ended += 1
            self._complete_sends(Outcome.OK if is_commit else Outcome.FAILED)
            if not self._adds_partitions:
                self._producer = (response.producer_id, response.producer_epoch)
                self._sequences.clear()
            self._ended(is_commit)

        self._ask_coordinator(ApiKey.END_TXN, body, answered)
        if is_commit and self.rng.random() < CRASH_PROBABILITY:
            life = self._incarnation
            self.later(
                self.rng.random() * 20.0, lambda: self._crash(Outcome.UNKNOWN) if life == self._incarnation and self._sends else None
            )

    def _ended(self, is_commit: bool) -> None:
        """Called when the coordinator has confirmed the commit or abort."""
        self._pause()

    def _mark_commit_requested(self) -> None:
        now_ms = self.clock.now_ms()
        for sends in self._sends.values():
            for send in sends:
                send.commit_asked_ms = now_ms

    # --- ends ------------------------------------------------------------------------------------------

    def _complete_sends(self, outcome: Outcome) -> None:
        for sends in self._sends.values():
            for send in sends:
                send.outcome, send.done_ms = outcome, self.clock.now_ms()
        self._sends = {}

    def _crash(self, outcome: Outcome) -> None:
        """Crash the producer and restart it with the same transactional id."""
        self._incarnation += 1
        self._complete_sends(outcome)
        self._coordinators.clear()
        self._later(self._initialize)

    def _refused(self, error: Errors, doing: str) -> None:
        if error not in _FENCED:
            self.unexpected.append(f"{error.name} when {doing}")
        self._crash(Outcome.FAILED)


def _error_of(response: Any) -> Errors:
    """The first error in a response."""
    # Check the per-partition results first. In AddPartitionsToTxn v3 and earlier, the top-level error_code attribute exists but is always
    # 0. Only later versions set it.
    if hasattr(response, "results_by_topic_v3_and_below"):
        codes = [part.partition_error_code for topic in response.results_by_topic_v3_and_below for part in topic.results_by_partition]
    elif hasattr(response, "error_code"):
        return Errors(response.error_code)
    else:
        groups = getattr(response, "groups", ())
        topics = [topic for group in groups for topic in group.topics] if groups else response.topics
        codes = [*(group.error_code for group in groups), *(part.error_code for topic in topics for part in topic.partitions)]
    return Errors(next((code for code in codes if code), 0))
