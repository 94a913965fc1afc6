"""Manages a broker's cluster membership: registration, heartbeats and controlled shutdown.

The states are the same as in Kafka. A broker registers, replays the metadata log up to its own registration, and serves clients once the
controller has unfenced it. To leave the cluster, it requests a controlled shutdown. A broker that stops sending heartbeats is fenced
(KIP-500, KIP-841).
"""

import logging
import math
import uuid
from collections.abc import Callable, Iterable, Mapping
from enum import Enum
from typing import TYPE_CHECKING, Final, Protocol

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import DIRECTORIES_SINCE, METADATA_VERSION_FEATURE, SUPPORTED_FEATURES
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.common.time import Alarm, Clock, Timer
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.protocols import protocol_of

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        BrokerHeartbeatRequest,
        BrokerHeartbeatResponse,
        BrokerRegistrationRequest,
        BrokerRegistrationResponse,
    )

log = logging.getLogger(__name__)

_NO_CONTROLLER: Final = translatable("Failed to connect to controller quorum: no controller is responding")
REGISTRATION_RETRY_MS: Final = 100.0
ELECTION_GRACE_MS: Final = 10_000.0
"""How long a starting broker waits before it logs that there is no active controller. This gives controllers that started at the same time
a chance to elect a leader.
"""
HEARTBEAT_RETRY_MS: Final = 100.0
SHUTDOWN_HEARTBEAT_MS: Final = 5.0
SHUTDOWN_SILENCE_MS: Final = 1_500.0
"""How long a controlled shutdown waits for a controller to respond before the broker stops anyway."""


class BrokerState(Enum):
    """Kafka's broker states."""

    NOT_RUNNING = 0
    STARTING = 1
    RECOVERY = 2
    RUNNING = 3
    PENDING_CONTROLLED_SHUTDOWN = 6
    SHUTTING_DOWN = 7


class Directories(Protocol):
    """Provides the ids of the broker's log directories."""

    @property
    def live_ids(self) -> list[uuid.UUID]:
        """The ids of the online directories."""

    @property
    def offline_ids(self) -> list[uuid.UUID]:
        """The ids of the failed log directories."""

    def ids_of(self, texts: Iterable[str]) -> list[uuid.UUID]:
        """Return the ids of the log directories with the given paths. The paths are strings from the config."""


class BrokerLifecycle:
    """Registers one broker with the active controller and keeps it registered."""

    def __init__(
        self,
        *,
        node_id: int,
        cluster_id: str,
        incarnation_id: uuid.UUID,
        directories: Directories,
        previous_broker_epoch: int,
        listeners: Mapping[str, tuple[str, int]],
        config: BrokerConfig,
        clock: Clock,
        channel: ControllerChannel,
        image: MetadataImage,
        on_running: Callable[[], None],
        on_failed: Callable[[str], None],
        is_ready: Callable[[], bool] = lambda: True,
        zookeeper_level: int | None = None,
    ) -> None:
        """:param on_running: called once, when the broker is unfenced.
        :param on_failed: called with the reason if the broker gives up.
        :param is_ready: returns whether all of the broker's replicas are open. The broker stays fenced until then.
        :param zookeeper_level: the only metadata.version that the broker supports. Set only for a broker that is still in ZooKeeper mode
            during a migration (KIP-866). Such a broker does not replay the metadata log or report log directories. It retries registration
            indefinitely, because a ZooKeeper-mode controller may still be active.
        """
        self._node_id = node_id
        self._cluster_id = cluster_id
        self._incarnation_id = incarnation_id
        self._directories = directories
        self._previous_broker_epoch = previous_broker_epoch
        self._listeners = listeners
        self._config = config
        self._clock = clock
        self._channel = channel
        self._image = image
        self._on_running = on_running
        self._on_failed = on_failed
        self._is_ready = is_ready
        self._is_zk_broker = zookeeper_level is not None
        self._features = SUPPORTED_FEATURES if zookeeper_level is None else {METADATA_VERSION_FEATURE: (zookeeper_level, zookeeper_level)}
        self._interval_ms = float(config.get_int("broker.heartbeat.interval.ms"))
        session_ms = config.get_int("broker.session.timeout.ms")
        # Use half the session timeout as the request timeout. If a controller fails, this leaves the broker time to reach another
        # controller before its session expires (KAFKA-14392).
        self._answer_within_ms = session_ms / 2
        self._timer = Alarm(clock)
        self._silence_timer = Alarm(clock)
        # Each log directory failure must be reported to the controller before a deadline. This list holds one timer per failure.
        self._report_timers: list[Timer] = []
        self._told_offline: set[uuid.UUID] = set()
        self._deadline_ms = 0.0
        self._heartbeat_under_way = False
        self._heartbeat_again = False
        self._caught_up = False
        self._is_telling = False
        self._on_stopped: Callable[[], None] | None = None
        self._last_problem = ""
        self._last_told = ""
        self._started_ms = 0.0
        self.state = BrokerState.NOT_RUNNING
        self.broker_epoch = -1

    # --- registration --------------------------------------------------------------------------

    def start(self) -> None:
        """Start registration, and retry until there is an active controller."""
        self.state = BrokerState.STARTING
        self._started_ms = self._clock.now_ms()
        patience_ms = math.inf if self._is_zk_broker else self._config.get_int("initial.broker.registration.timeout.ms")
        self._deadline_ms = self._started_ms + patience_ms
        self._register()

    def _register(self) -> None:
        if self.state is not BrokerState.STARTING:
            return
        left_ms = self._deadline_ms - self._clock.now_ms()
        if left_ms <= 0:
            self._give_up()
            return
        body = self._registration()
        self._channel.send(ApiKey.BROKER_REGISTRATION, body, self._registered, timeout_ms=min(left_ms, self._answer_within_ms))

    def _registration(self) -> BrokerRegistrationRequest.Body:
        return {
            "broker_id": self._node_id,
            "cluster_id": self._cluster_id,
            "incarnation_id": self._incarnation_id,
            "listeners": [
                {"name": name, "host": host, "port": port, "security_protocol": protocol_of(self._config, name)}
                for name, (host, port) in self._listeners.items()
            ],
            "features": [
                {"name": name, "min_supported_version": low, "max_supported_version": high} for name, (low, high) in self._features.items()
            ],
            "rack": rack if isinstance(rack := self._config.get("broker.rack"), str) else None,
            "is_migrating_zk_broker": self._is_zk_broker,
            "log_dirs": [] if self._is_zk_broker else self._directories.live_ids,
            "previous_broker_epoch": self._previous_broker_epoch,
        }

    def _registered(self, response: BrokerRegistrationResponse | None) -> None:
        if self.state is not BrokerState.STARTING:
            return
        if response is not None and response.error_code == Errors.NONE:
            self.broker_epoch = response.broker_epoch
            log.debug("broker %d is registered with epoch %d", self._node_id, self.broker_epoch)
            if self._is_zk_broker:
                self._run()
                self._heartbeat()
                return
            self.state = BrokerState.RECOVERY
            # Check the current image, because the registration record may have been replayed before the response arrived.
            self._look(self._image)
            if not self._caught_up:
                self._heartbeat()
            return
        if response is None:
            is_usual = self._clock.now_ms() - self._started_ms < ELECTION_GRACE_MS
            self._log_failure(_NO_CONTROLLER, is_usual=is_usual)
        else:
            error = Errors.of(response.error_code)
            if error in (Errors.INCONSISTENT_CLUSTER_ID, Errors.INVALID_REGISTRATION, Errors.UNSUPPORTED_VERSION):
                text = translatable("the controller rejected the registration of broker {broker_id}: {error}")
                self._fail(text.format(broker_id=self._node_id, error=error.name))
                return
            if error is Errors.DUPLICATE_BROKER_REGISTRATION:
                # The controller still has a session for this broker's previous incarnation. Retry until that session expires.
                self._log_failure(translatable("this broker's previous registration has not expired yet"))
            else:
                self._log_failure(
                    translatable("registration with the controller failed with {error}").format(error=Errors.name_of(response.error_code))
                )
        self._clock.call_later(REGISTRATION_RETRY_MS, self._register)

    def _log_failure(self, what: str, *, is_usual: bool = False) -> None:
        self._last_problem = what
        if what != self._last_told and not is_usual:
            self._last_told = what
            log.warning("broker %d: %s; trying again", self._node_id, what)

    def _give_up(self) -> None:
        timeout_ms = self._config.get_int("initial.broker.registration.timeout.ms")
        why = self._last_problem or _NO_CONTROLLER
        remedy = translatable("Start the controllers first: a broker needs a quorum with an elected leader.")
        if Errors.CLUSTER_AUTHORIZATION_FAILED.name in why:
            remedy = translatable("Find the denied principal in the controller's log and add it to super.users.")
        text = translatable("{reason}. Broker {broker_id} gave up after {ms} ms (initial.broker.registration.timeout.ms). {remedy}")
        self._fail(text.format(reason=why, broker_id=self._node_id, ms=timeout_ms, remedy=remedy))

    def _fail(self, why: str) -> None:
        self.state = BrokerState.NOT_RUNNING
        self._on_failed(why)

    def _register_directories(self, image: MetadataImage) -> None:
        """Register again to report the broker's log directories, reusing the same incarnation id. This is done once metadata.version
        supports log directories (KIP-858).
        """
        broker = image.brokers.get(self._node_id)
        is_known = broker is None or broker.broker_epoch != self.broker_epoch or bool(broker.log_dirs)
        is_in_service = self.state in (BrokerState.RECOVERY, BrokerState.RUNNING)
        if is_known or self._is_telling or not is_in_service or image.features.get(METADATA_VERSION_FEATURE, 0) < DIRECTORIES_SINCE:
            return
        self._is_telling = True

        def told(response: BrokerRegistrationResponse | None) -> None:
            self._is_telling = False
            if response is None or response.error_code != Errors.NONE:
                self._clock.call_later(REGISTRATION_RETRY_MS, lambda: self._register_directories(self._image))

        self._channel.send(ApiKey.BROKER_REGISTRATION, self._registration(), told, timeout_ms=self._answer_within_ms)

    # --- heartbeats ----------------------------------------------------------------------------

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Check new metadata to see whether this broker has been registered or unfenced."""
        if METADATA_VERSION_FEATURE in delta.changed_features:
            self._register_directories(image)
        if self.state is BrokerState.RECOVERY:
            self._look(image)
        elif self.state is BrokerState.RUNNING and any(_is_in_controlled_shutdown(image, broker_id) for broker_id in delta.changed_brokers):
            # Send a heartbeat immediately. A broker in controlled shutdown cannot stop until all other brokers have confirmed that they
            # have replayed this change.
            self._heartbeat()

    def became_ready(self) -> None:
        """Called when the broker has opened all of its replicas."""
        if self.state is BrokerState.RECOVERY:
            self._look(self._image)

    def _look(self, image: MetadataImage) -> None:
        broker = image.brokers.get(self._node_id)
        if broker is None or broker.broker_epoch != self.broker_epoch or not (self._caught_up or self._is_ready()):
            return
        if not self._caught_up:
            self._caught_up = True
            self._heartbeat()
        elif not broker.fenced:
            self._run()

    def _run(self) -> None:
        self.state = BrokerState.RUNNING
        log.debug("broker %d is unfenced and serving requests", self._node_id)
        self._on_running()

    def _schedule(self, delay_ms: float) -> None:
        self._timer.set(delay_ms, self._heartbeat)

    def _heartbeat(self) -> None:
        if self.state not in (BrokerState.RECOVERY, BrokerState.RUNNING, BrokerState.PENDING_CONTROLLED_SHUTDOWN):
            return
        if self._heartbeat_under_way:
            self._heartbeat_again = True
            return
        self._heartbeat_under_way = True
        self._heartbeat_again = False
        # Schedule the next heartbeat before sending this one, so that the response time does not lengthen the interval.
        self._schedule(self._interval_ms)
        offline_ids = self._directories.offline_ids
        body: BrokerHeartbeatRequest.Body = {
            "broker_id": self._node_id,
            "broker_epoch": self.broker_epoch,
            "current_metadata_offset": self._image.offset,
            "want_fence": self.state is BrokerState.RECOVERY and not self._caught_up,
            "want_shut_down": self.state is BrokerState.PENDING_CONTROLLED_SHUTDOWN,
            "offline_log_dirs": offline_ids,
            # Dynamic configs are not known until the metadata log has been replayed up to this broker's registration record.
            "cordoned_log_dirs": self._directories.ids_of(self._config.get_list("cordoned.log.dirs")) if self._caught_up else None,
        }

        def answered(response: BrokerHeartbeatResponse | None) -> None:
            if response is not None and response.error_code == Errors.NONE:
                self._told_offline.update(offline_ids)
            self._on_heartbeat_response(response)

        self._channel.send(ApiKey.BROKER_HEARTBEAT, body, answered, timeout_ms=self._answer_within_ms)

    def directories_changed(self) -> None:
        """Report failed or cordoned log directories to the controller, both immediately and in every later heartbeat.

        The broker shuts down if it cannot report a failure in time. Otherwise, it would remain the leader of partitions that it can no
        longer serve.
        """
        failed = set(self._directories.offline_ids) - self._told_offline
        if failed:
            self._fail_unless_reported(failed)
        self._heartbeat()

    def _fail_unless_reported(self, failed: set[uuid.UUID]) -> None:
        timeout_ms = self._config.get_int("log.dir.failure.timeout.ms")

        def check() -> None:
            if untold := failed - self._told_offline:
                names = ", ".join(sorted(map(uuid_to_text, untold)))
                text = translatable(
                    "the broker could not notify the controllers within {ms} ms (log.dir.failure.timeout.ms) that log directory "
                    "{names} had failed"
                )
                self._fail(text.format(names=names, ms=timeout_ms))

        self._report_timers.append(self._clock.call_later(timeout_ms, check))

    def _on_heartbeat_response(self, response: BrokerHeartbeatResponse | None) -> None:
        self._heartbeat_under_way = False
        if response is None or response.error_code != Errors.NONE:
            if response is not None and response.error_code != Errors.NOT_CONTROLLER:
                self._log_failure(f"a heartbeat to the controller failed with {Errors.name_of(response.error_code)}")
            self._schedule(HEARTBEAT_RETRY_MS)
            return
        self._last_problem = self._last_told = ""
        if self.state is BrokerState.PENDING_CONTROLLED_SHUTDOWN:
            if response.should_shut_down:
                self._stopped()
            else:
                self._reset_shutdown_timer()
                self._schedule(SHUTDOWN_HEARTBEAT_MS)
        elif self._heartbeat_again:
            self._heartbeat()

    # --- controlled shutdown -------------------------------------------------------------------

    def begin_controlled_shutdown(self, on_stopped: Callable[[], None]) -> None:
        """Request a controlled shutdown. ``on_stopped`` is called once the controller has moved partition leadership off this broker."""
        if self.state not in (BrokerState.RECOVERY, BrokerState.RUNNING):
            self.state = BrokerState.SHUTTING_DOWN
            on_stopped()
            return
        self._on_stopped = on_stopped
        self.state = BrokerState.PENDING_CONTROLLED_SHUTDOWN
        self._reset_shutdown_timer()
        self._heartbeat()

    def _reset_shutdown_timer(self) -> None:
        self._silence_timer.set(SHUTDOWN_SILENCE_MS, self._stopped)

    def _stopped(self) -> None:
        self.close()
        on_stopped, self._on_stopped = self._on_stopped, None
        if on_stopped is not None:
            on_stopped()

    def close(self) -> None:
        """Stop sending heartbeats."""
        self.state = BrokerState.SHUTTING_DOWN
        self._timer.cancel()
        self._silence_timer.cancel()
        for timer in self._report_timers:
            timer.cancel()
        self._report_timers.clear()


def _is_in_controlled_shutdown(image: MetadataImage, broker_id: int) -> bool:
    broker = image.brokers.get(broker_id)
    return broker is not None and broker.in_controlled_shutdown and not broker.fenced
