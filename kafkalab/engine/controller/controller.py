"""The quorum controller. Every controller node runs an instance, but only the instance on the Raft leader is active.

Each request becomes a queued operation (:mod:`~kafkalab.engine.controller.queue`). The operation computes its records and response from the
committed metadata image. The response is sent once the records are committed.

When the node loses leadership, all waiting operations fail with NOT_CONTROLLER. The next leader may still commit their records. As with any
retriable error, clients must check whether the change took effect.
"""

import logging
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, Final, Protocol

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig, warning_of
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.common.topic_names import ANY_FILE_NAME, FileNames
from kafkalab.engine.controller import brokers
from kafkalab.engine.controller.activation import activation_records, feature_records
from kafkalab.engine.controller.configs import Changes, ConfigChanges, ineffective_settings
from kafkalab.engine.controller.elections import UNCLEAN_ELECTION, PartitionElections
from kafkalab.engine.controller.operation import Plan, Prepare, QueuedOperation, Respond
from kafkalab.engine.controller.periodic import PeriodicWork
from kafkalab.engine.controller.queue import MetadataWriter, OperationQueue
from kafkalab.engine.controller.sessions import BrokerSessions
from kafkalab.engine.controller.telemetry import ControllerTelemetry
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import IN_MIGRATION, POST_MIGRATION, ConfigRecord, MetadataRecord
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import AlterConfigsRequest, AlterConfigsResponse, IncrementalAlterConfigsRequest

log = logging.getLogger(__name__)

COPY_METADATA: Final = "copy the metadata from ZooKeeper"
_PRE_MIGRATION_OPERATIONS: Final = frozenset({"BrokerRegistration", "BrokerHeartbeat", "ControllerRegistration", COPY_METADATA})
"""The only operations that are allowed until the metadata has been migrated from ZooKeeper."""


class ControllerRaft(MetadataWriter, Protocol):
    """The Raft interface that the controller depends on."""

    @property
    def kraft_version(self) -> int: ...

    @property
    def voter_ids(self) -> frozenset[int]: ...

    def upgrade_kraft_version(self, epoch: int, level: int, *, validate_only: bool) -> None:
        """Upgrade kraft.version.

        :raises ApiError: INVALID_UPDATE_VERSION, or NOT_CONTROLLER when the epoch has changed.
        """


class QuorumController:
    """Handles all metadata changes while this node is the quorum leader.

    The controller is registered as a publisher with :class:`~kafkalab.engine.metadata.loader.MetadataLoader`, which notifies it of metadata
    updates and leadership changes.
    """

    def __init__(
        self,
        node_id: int,
        cluster_id: str,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
        sink: TelemetrySink,
        raft: ControllerRaft,
        image: MetadataImage,
        *,
        bootstrap: Sequence[MetadataRecord] | None = None,
        in_transaction: Callable[[], bool] = lambda: False,
        file_names: FileNames = ANY_FILE_NAME,
        is_migrating: bool = False,
        is_on_zookeeper: bool = False,
    ) -> None:
        """Create an inactive controller.

        :param bootstrap: the records to write to an empty log. Defaults to the feature levels of a new cluster.
        :param in_transaction: returns whether the log has an open metadata transaction.
        :param is_migrating: the value of ``zookeeper.metadata.migration.enable``.
        :param is_on_zookeeper: whether the cluster runs in ZooKeeper mode. In that mode, one of the brokers is elected as the controller,
            and brokers do not send heartbeats.
        """
        self.node_id = node_id
        self.cluster_id = cluster_id
        self.image = image
        self.config = config
        self.rng = rng
        self.file_names = file_names
        self.is_migrating = is_migrating
        self.is_on_zookeeper = is_on_zookeeper
        self._is_reporting = False
        self._clock = clock
        self.raft = raft
        self._bootstrap = feature_records() if bootstrap is None else bootstrap
        self._in_transaction = in_transaction
        self.epoch = -1  # the epoch in which this controller is active, or -1 while inactive
        self._queue = OperationQueue(clock, raft, image, self._not_controller)

        self._session_timeout_ms = config.get_int("broker.session.timeout.ms")
        self._telemetry = ControllerTelemetry(node_id=node_id, clock=clock, sink=sink, config=config)
        self.sessions = BrokerSessions(
            clock, timeout_ms=self._session_timeout_ms, on_expired=self._session_expired, report=self._telemetry.report_session
        )
        self.elections = PartitionElections(image, config, node_id, is_on_zookeeper=is_on_zookeeper)
        voter_ids = frozenset(int(voter.partition("@")[0]) for voter in config.get_list("controller.quorum.voters"))
        self._configs = ConfigChanges(image, config, self.elections, voter_ids | {node_id})
        self._periodic = PeriodicWork(
            config=config, clock=clock, image=image, elections=self.elections, queue=self._queue, submit=self.submit_internal
        )

    @property
    def is_active(self) -> bool:
        """Whether this node is the active controller."""
        return self.epoch >= 0

    @property
    def awaits_metadata(self) -> bool:
        """Whether the metadata still has to be copied from ZooKeeper. Until it is copied, a ZooKeeper-mode broker acts as the
        controller.
        """
        return self.is_migrating and self.image.zk_migration_state not in (IN_MIGRATION, POST_MIGRATION)

    @property
    def queue_length(self) -> int:
        """The number of operations that are waiting or in progress."""
        return len(self._queue)

    def check_records_with(self, check: Callable[[Sequence[MetadataRecord]], None]) -> None:
        """Install a hook that validates each operation's records. The hook rejects them by raising ``ApiError``."""
        self._queue.check = check

    # --- leadership ----------------------------------------------------------------------------

    def became_leader(self, epoch: int, since_ms: float | None = None) -> None:
        """Called when this node becomes the quorum leader for ``epoch``. The image contains all previously committed records.

        :param since_ms: when the node became the controller, if that was earlier. Telemetry from the most recent controller wins.
        """
        assert not self.is_active, f"already active in epoch {self.epoch}"
        self.epoch = epoch
        # Broker sessions are not carried over from the previous controller, so every unfenced broker starts with a full session timeout.
        self.sessions.clear()
        for broker in self.image.brokers.values():
            if not broker.fenced and not self.is_on_zookeeper:
                self.sessions.touch(broker.broker_id, broker.broker_epoch)
        self._is_reporting = False
        self._maybe_start_reporting(since_ms)
        self.submit_internal("activation", self._plan_activation)
        self._periodic.start(writes_idle=not self.is_on_zookeeper)

    def _maybe_start_reporting(self, since_ms: float | None = None) -> None:
        if not self.awaits_metadata:
            self._is_reporting = True
            self._telemetry.take_over(self.image, since_ms)

    def resigned(self) -> None:
        """Called when this node loses quorum leadership."""
        if not self.is_active:
            return
        for operation in self._stop():
            operation.refuse(self._not_controller())

    def close(self) -> None:
        """Cancel all timers and drop all operations without responding. Called when the node stops."""
        self._stop()

    def _stop(self) -> list[QueuedOperation]:
        self.epoch = -1
        self._periodic.stop()
        self.sessions.clear()
        return self._queue.clear()

    def _not_controller(self) -> ApiError:
        leader_id = self.raft.leader_id
        if leader_id < 0 or leader_id == self.node_id:
            return ApiError(Errors.NOT_CONTROLLER, "No controller appears to be active.")
        return ApiError(Errors.NOT_CONTROLLER, f"The active controller appears to be node {leader_id}.")

    # --- requests ------------------------------------------------------------------------------

    def plan_config_changes(
        self,
        request: AlterConfigsRequest | IncrementalAlterConfigsRequest,
        changes_of: Callable[[Any, Mapping[str, str]], Changes],
        *,
        is_forwarded: bool,
    ) -> Plan[AlterConfigsResponse.Body]:
        """Like :meth:`ConfigChanges.plan`, but if the change enables unclean leader election, also elect leaders for any leaderless
        partitions.
        """
        plan = self._configs.plan(request, changes_of, is_forwarded=is_forwarded)
        if any(isinstance(record, ConfigRecord) and record.name == UNCLEAN_ELECTION for record in plan.records):

            def elect() -> Plan:
                return Plan(records=self.elections.of_leaderless(), cause=translatable("unclean leader election was enabled"))

            plan.on_committed = lambda _offset: self.submit_internal("unclean elections", elect)
        return plan

    # --- operations of the controller itself -----------------------------------------------------

    def _plan_activation(self) -> Plan:
        records = activation_records(
            self.image, self.config, bootstrap=self._bootstrap, in_transaction=self._in_transaction(), is_migrating=self.is_migrating
        )
        return Plan(records=records)

    def _session_expired(self, broker_id: int, broker_epoch: int) -> None:
        self.submit_internal(f"fence broker {broker_id}", lambda: self._fence_stale_broker(broker_id, broker_epoch))

    def _fence_stale_broker(self, broker_id: int, broker_epoch: int) -> Plan:
        """Build the plan that fences a broker whose session has expired.

        First confirm that the session is still expired. The broker may have sent a heartbeat or been unregistered while this operation was
        queued.
        """
        broker = self.image.brokers.get(broker_id)
        if broker is None or broker.broker_epoch != broker_epoch or self.sessions.is_valid(broker_id, broker_epoch):
            return Plan()
        silent_ms = self.sessions.silent_ms(broker_id)
        if broker.fenced:
            self.sessions.remove(broker_id)
            return Plan()
        if (session := self.sessions.get(broker_id)) is not None and session.is_ended:
            cause = translatable("it is down, and fast mode does not wait for its session to expire")
        else:
            cause = translatable("no heartbeat for {ms} ms (broker.session.timeout.ms)").format(ms=f"{self._session_timeout_ms:,}")
        plan = brokers.fence(self.elections, broker, cause, silent_ms)
        plan.on_committed = lambda _last_offset: self.sessions.remove(broker_id)
        return plan

    # --- operations ----------------------------------------------------------------------------

    def submit(
        self, name: str, plan: Callable[[], Plan], respond: Respond, refuse: Callable[[ApiError], None], *, timeout_ms: float | None = None
    ) -> None:
        """Queue a request, or reject it immediately if this controller is not active.

        :param plan: called once all earlier operations are committed.
        :param timeout_ms: how long the request may wait in the queue.
        """
        if not self.is_active:
            refuse(self._not_controller())
            return
        if self.awaits_metadata and name not in _PRE_MIGRATION_OPERATIONS:
            refuse(ApiError(Errors.NOT_CONTROLLER, "The controller is in pre-migration mode."))
            return
        deadline_ms = None if timeout_ms is None else self._clock.now_ms() + max(0.0, timeout_ms)
        self._queue.add(QueuedOperation(name=name, plan=plan, respond=respond, refuse=refuse, deadline_ms=deadline_ms))

    def submit_internal(self, name: str, plan: Callable[[], Plan], prepare: Prepare | None = None) -> None:
        """Queue an internal operation (one that no client is waiting for). The operation is discarded if this controller is not active."""
        if self.is_active:
            refuse = partial(_log_rejection, name)
            self._queue.add(QueuedOperation(name=name, plan=plan, respond=lambda _body: None, refuse=refuse, prepare=prepare))

    # --- commits -------------------------------------------------------------------------------

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Handle a change to the metadata image. This is called on both active and standby controllers."""
        if not self.is_active:
            self._telemetry.watch(delta)
            return
        decided = self._queue.decided or Plan()
        if self._is_reporting:
            self._telemetry.tell(delta, image, decided)
        else:
            self._maybe_start_reporting()
        for owner, names in ineffective_settings(decided.records):
            log.warning("%s: %s", owner, warning_of(names))
        for broker_id, old in delta.changed_brokers.items():
            now = image.brokers.get(broker_id)
            if now is None or (old is not None and old.broker_epoch != now.broker_epoch):
                self.sessions.remove(broker_id)
        self._queue.complete()


def _log_rejection(name: str, refusal: ApiError) -> None:
    log.debug("%s was rejected: %s", name, refusal)
