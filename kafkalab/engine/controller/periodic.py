"""The periodic tasks of the active controller."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.controller.elections import ELECTIONS_PER_PASS_MAX, PartitionElections
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, Plan
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.metadata_records import NoOpRecord, PartitionChangeRecord, RemoveDelegationTokenRecord

if TYPE_CHECKING:
    from kafkalab.engine.controller.queue import OperationQueue

Submit = Callable[[str, Callable[[], Plan]], None]


class PeriodicWork:
    """Runs the controller's periodic tasks, each on its own timer: preferred leader elections, unclean leader elections, delegation token
    expiry and no-op records.
    """

    def __init__(
        self,
        *,
        config: BrokerConfig,
        clock: Clock,
        image: MetadataImage,
        elections: PartitionElections,
        queue: OperationQueue,
        submit: Submit,
    ) -> None:
        """``submit`` adds an operation to the controller's queue."""
        self._config = config
        self._clock = clock
        self._image = image
        self._elections = elections
        self._queue = queue
        self._submit = submit
        self._timers: dict[str, Timer] = {}

    def start(self, *, writes_idle: bool = True) -> None:
        """Start the timers. Called when the controller becomes active.

        :param writes_idle: whether to write periodic no-op records. They are needed only if the cluster has a metadata log.
        """
        self._schedule_preferred()
        self._schedule_unclean()
        if writes_idle:
            self._schedule_no_op()
        if self._config.get_string("delegation.token.secret.key"):
            self._schedule_token_expiry()

    def stop(self) -> None:
        """Stop the timers."""
        for timer in self._timers.values():
            timer.cancel()
        self._timers.clear()

    def _schedule_preferred(self, delay_ms: float | None = None) -> None:
        if self._config.get_boolean("auto.leader.rebalance.enable"):
            interval_ms = 1000.0 * self._config.get_int("leader.imbalance.check.interval.seconds")
            self._timers["preferred"] = self._clock.call_later(interval_ms if delay_ms is None else delay_ms, self._elect_preferred)

    def _elect_preferred(self) -> None:
        self._submit(
            "preferred leaders",
            lambda: self._election_plan(
                self._elections.toward_preferred(), translatable("leadership returned to the preferred replica"), self._schedule_preferred
            ),
        )

    def _schedule_unclean(self, delay_ms: float | None = None) -> None:
        interval_ms = float(self._config.get_int("unclean.leader.election.interval.ms"))
        self._timers["unclean"] = self._clock.call_later(interval_ms if delay_ms is None else delay_ms, self._elect_unclean)

    def _elect_unclean(self) -> None:
        self._submit(
            "unclean leaders",
            lambda: self._election_plan(
                self._elections.of_leaderless(), translatable("the topic allows unclean leader election"), self._schedule_unclean
            ),
        )

    def _election_plan(self, records: list[PartitionChangeRecord], cause: str, arm: Callable[[float | None], None]) -> Plan:
        # If this pass reached the election limit, more partitions may need an election, so run the next pass immediately.
        arm(0.0 if len(records) == ELECTIONS_PER_PASS_MAX else None)
        return Plan(records=records, cause=cause)

    def _schedule_token_expiry(self) -> None:
        interval_ms = self._config.get_int("delegation.token.expiry.check.interval.ms")
        self._timers["tokens"] = self._clock.call_later(interval_ms, lambda: self._submit("expired tokens", self._remove_expired_tokens))

    def _remove_expired_tokens(self) -> Plan:
        self._schedule_token_expiry()
        now_ms = self._clock.wall_ms()
        expired = [token.token_id for token in self._image.delegation_tokens.values() if token.expiration_timestamp < now_ms]
        return Plan(records=[RemoveDelegationTokenRecord(token_id=token_id) for token_id in expired[:RECORDS_PER_REQUEST_MAX]])

    def _schedule_no_op(self) -> None:
        interval_ms = self._config.get_int("metadata.max.idle.interval.ms")
        if interval_ms > 0:
            offset = self._image.offset
            self._timers["idle"] = self._clock.call_later(interval_ms, lambda: self._maybe_write_no_op(offset))

    def _maybe_write_no_op(self, offset_before: int) -> None:
        self._schedule_no_op()
        if not self._queue and self._image.offset == offset_before:
            self._submit("idle record", lambda: Plan(records=[NoOpRecord()]))
