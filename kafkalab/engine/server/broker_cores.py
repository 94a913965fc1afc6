"""Creates and connects the broker-only components: replicas, groups, transactions and broker registration."""

from collections.abc import Callable, Collection
from functools import partial
from pathlib import Path
from typing import Any

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.client_metrics import ClientMetricsManager
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.handlers import BROKER_HANDLERS
from kafkalab.engine.broker.producer_ids import ProducerIds
from kafkalab.engine.broker.quotas.accounts import QuotaAccounts
from kafkalab.engine.broker.quotas.throttling import Throttling
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.broker.step_gates import StepGates
from kafkalab.engine.broker.topic_creation import TopicCreation
from kafkalab.engine.broker.transaction_verifier import TransactionVerifier
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.group import GroupCoordinator
from kafkalab.engine.coordinator.runtime import CoordinatorRuntime
from kafkalab.engine.coordinator.share.client import ShareStateClient
from kafkalab.engine.coordinator.share.service import ShareCoordinator
from kafkalab.engine.coordinator.transaction import TransactionCoordinator
from kafkalab.engine.log.compaction.cleaner import CleanerConfig
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.codec import decode_response_in_place
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.security.authorizer import authorizer_of
from kafkalab.engine.server.membership import BrokerMembership
from kafkalab.engine.server.node_connections import NodeConnections, broker_address
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.share.dead_letters import DeadLetterWriter
from kafkalab.engine.share.leader import ShareLeader
from kafkalab.engine.telemetry.events import LogDirectoryFailed


class BrokerCores:
    """Forwards metadata updates and log directory events to the broker's components.

    :param metadata_dir: the metadata log directory, which the node cannot run without. Absent in ZooKeeper mode.
    """

    def __init__(
        self,
        context: NodeContext,
        logs: LogManager,
        membership: BrokerMembership,
        connections: NodeConnections,
        *,
        metadata_dir: Path | None,
    ) -> None:
        spec, config, image, sink = context.spec, context.config, context.image, context.sink
        clock, rng = context.machine.clock, context.machine.rng
        name = f"broker-{spec.node_id}"
        self._context = context
        self._logs = logs
        address_of = partial(broker_address, spec, image)
        self._metadata_dir = metadata_dir
        partition_channel = membership.controller_channel(f"{name}-alter-partition")
        forwarding = membership.controller_channel(f"{name}-forwarding")
        leaders = connections.network(f"{name}-fetcher-0", address_of)
        # Decode the response without copying the records, because a follower does nothing with them except append them to its log. Copying
        # large records would take 20% of the cluster's CPU time.
        leaders.decode = decode_response_in_place
        self.replica_manager = ReplicaManager(
            node_id=spec.node_id,
            config=config,
            clock=clock,
            rng=rng,
            sink=sink,
            log_manager=logs,
            network=leaders,
            controller_channel=partition_channel,
            is_caught_up=membership.is_caught_up,
            directory_reports=membership.directory_reports,
        )
        self.step_gates = StepGates(clock, self.replica_manager.reader, spec.gates)
        connections.ledger.partition = self.replica_manager.partition
        self.replica_manager.on_led_logs = connections.ledger.leads
        self.replica_manager.appender.on_marker = connections.ledger.wrote_marker
        config.subscribe(self._config_changed)
        self.group_coordinator = GroupCoordinator(
            node_id=spec.node_id,
            config=config,
            clock=clock,
            rng=rng,
            sink=sink,
            replica_manager=self.replica_manager.appender,
            holds=context.holds,
            repeats_assignments=spec.repeats_assignments,
        )
        producer_ids = ProducerIds(node_id=spec.node_id, channel=partition_channel, broker_epoch=lambda: self.lifecycle.broker_epoch)
        self.transactions = TransactionCoordinator(
            node_id=spec.node_id,
            config=config,
            clock=clock,
            sink=sink,
            image=image,
            log=self.replica_manager.appender,
            network=connections.network(f"{name}-transactions", address_of),
            next_producer_id=producer_ids.next,
            holds=context.holds,
        )
        self.share_coordinator = ShareCoordinator(
            node_id=spec.node_id,
            config=config,
            clock=clock,
            sink=sink,
            image=image,
            log=self.replica_manager.appender,
            pruner=self.replica_manager,
        )
        self.topic_creation = TopicCreation(forwarding, config, image, node_id=spec.node_id, clock=clock, sink=sink)
        self.share_state = ShareStateClient(
            self.share_coordinator,
            connections.network(f"{name}-share-state", address_of),
            self.topic_creation.create,
            node_id=spec.node_id,
            config=config,
            clock=clock,
            image=image,
        )
        self.share_leader = ShareLeader(
            config=config,
            clock=clock,
            sink=sink,
            image=image,
            replicas=self.replica_manager,
            store=self.share_state,
            holds=context.holds,
            dead_letters=DeadLetterWriter(
                config=config,
                clock=clock,
                image=image,
                network=connections.network(f"{name}-dead-letters", address_of),
                create_topic=self.topic_creation.create,
            ),
        )
        self.replica_manager.add_leadership_listener(self.share_leader)
        self.replica_manager.add_leadership_listener(_CoordinatorLeadership(SHARE_GROUP_STATE_TOPIC, self.share_coordinator.runtime))
        self.replica_manager.add_leadership_listener(_CoordinatorLeadership(OFFSETS_TOPIC, self.group_coordinator))
        self.replica_manager.add_leadership_listener(_CoordinatorLeadership(TRANSACTIONS_TOPIC, self.transactions))
        self.lifecycle = membership.join(logs, self.replica_manager)
        self.replica_manager.when_opened(self.lifecycle.became_ready)
        logs.directory_listener = self
        self._client_metrics = ClientMetricsManager(config, clock, rng, lambda: connections.capture.settings.of_clients)
        self._authorizer = authorizer_of(config, membership.has_acls)
        services = BrokerServices(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            config=config,
            clock=clock,
            sink=sink,
            rng=rng,
            image=image,
            replica_manager=self.replica_manager,
            group_coordinator=self.group_coordinator,
            share_coordinator=self.share_coordinator,
            share_state=self.share_state,
            share_leader=self.share_leader,
            transactions=self.transactions,
            verifier=TransactionVerifier(
                config=config,
                clock=clock,
                # Use separate connections for transaction verification, because transaction marker requests block their connection until
                # the markers are fully replicated.
                network=connections.network(f"{name}-verification", address_of),
                partition=self.replica_manager.partition,
                coordinator_of=self.transactions.coordinator_of,
            ),
            controller_channel=forwarding,
            producer_ids=producer_ids,
            topic_creation=self.topic_creation,
            client_metrics=self._client_metrics,
            authorizer=self._authorizer,
        )

        def forward(ctx: RequestContext, frame: bytes, request: Any) -> None:
            def refuse(error: Errors, message: str) -> None:
                ctx.respond(BROKER_HANDLERS[ctx.api_key][1](request, error, message, ctx.version))

            forwarding.forward(ctx, frame, refuse=refuse)

        router = membership.router(services, forward)
        self._throttling = Throttling(router, QuotaAccounts(config, image), clock, on_controller=False)
        connections.rules.guard(router, services)
        first, *others = spec.broker_endpoints
        connections.add_listener(first, router, 0)
        for number, endpoint in enumerate(others, 2):
            connections.add_listener(endpoint, router, number)

    def start(self) -> None:
        """Start replication, log maintenance and registration."""
        config = self._context.config
        self.replica_manager.start()
        self._logs.start(
            high_watermark=self._high_watermark,
            checkpoint_interval_ms=config.get_int("log.flush.offset.checkpoint.interval.ms"),
            start_offsets_interval_ms=config.get_int("log.flush.start.offset.checkpoint.interval.ms"),
            retention_check_interval_ms=config.get_int("log.retention.check.interval.ms"),
            producers_check_interval_ms=config.get_int("producer.id.expiration.check.interval.ms"),
            initial_delay_ms=config.get_int("log.initial.task.delay.ms"),
            producer_id_expiration_ms=config.get_int("producer.id.expiration.ms"),
            cleaner=CleanerConfig.from_broker(config),
            activity=lambda: sum(self.record_bytes()),
        )
        self.lifecycle.start()

    def begin_controlled_shutdown(self, on_done: Callable[[], None]) -> None:
        """Ask the controller to move partition leadership off this broker."""
        self.lifecycle.begin_controlled_shutdown(on_done)

    def shutdown(self) -> None:
        """Stop all components; the logs stay open."""
        self.lifecycle.close()
        self.group_coordinator.shutdown()
        self.transactions.shutdown()
        self.share_leader.shutdown()
        self.share_state.close()
        self.share_coordinator.runtime.close()
        self.replica_manager.shutdown()

    def record_bytes(self) -> tuple[int, int]:
        """Return the total number of record bytes that this node's clients have produced and fetched, as a pair."""
        return self.replica_manager.produced_bytes, self.replica_manager.fetched_bytes

    def _high_watermark(self, tp: TopicPartition) -> int | None:
        partition = self.replica_manager.partition(tp)
        return None if partition is None else partition.high_watermark

    # --- metadata and settings -----------------------------------------------------------------

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Publish a metadata update to the broker's components, in dependency order."""
        if self._authorizer is not None:
            self._authorizer.publish(delta, image)
        self.replica_manager.apply(delta, image)
        self.group_coordinator.on_image(delta, image)
        self.transactions.on_image(delta)
        self.share_coordinator.on_image(delta)
        self.share_leader.publish(delta, image)
        self._throttling.publish(delta, image)
        self._client_metrics.publish(delta, image)
        self.lifecycle.publish(delta, image)

    def _config_changed(self, changed: frozenset[str]) -> None:
        config = self._context.config
        self.replica_manager.broker_config_changed()
        self._logs.producer_id_expiration_ms = config.get_int("producer.id.expiration.ms")
        self._logs.cleaner.config = CleanerConfig.from_broker(config)
        if "cordoned.log.dirs" in changed:
            self.lifecycle.directories_changed()

    # --- failures of disks ---------------------------------------------------------------------

    def directory_failed(self, directory: Path, replicas: Collection[TopicPartition], why: str) -> None:
        """Handle a log directory failure. The node exits if the directory held the metadata log, or if no other directory is
        still online.
        """
        context = self._context
        context.sink.emit(
            LogDirectoryFailed(
                at_ms=context.machine.clock.wall_ms(),
                node_id=context.spec.node_id,
                directory=str(directory),
                replicas=len(replicas),
                cause=why,
            )
        )
        if directory == self._metadata_dir or not self._logs.directories.live:
            context.fail(translatable("required log directory {directory} failed: {reason}").format(directory=directory, reason=why))
            return
        self.replica_manager.directory_failed(directory, replicas, why)
        self.lifecycle.directories_changed()

    def replica_failed(self, tp: TopicPartition) -> None:
        """Handle a storage error in a single replica. The node keeps running."""
        self.replica_manager.replica_failed(tp)

    def copy_failed(self, tp: TopicPartition) -> None:
        """Handle a storage error in a future replica during a move between log directories."""
        self.replica_manager.copy_failed(tp)


class _CoordinatorLeadership:
    """Notifies a coordinator when this broker gains or loses leadership of a partition in the coordinator's internal topic."""

    def __init__(self, topic: str, coordinator: GroupCoordinator | TransactionCoordinator | CoordinatorRuntime[Any]) -> None:
        self._topic = topic
        self._coordinator = coordinator

    def on_leader(self, partition: TopicPartition, leader_epoch: int) -> None:
        if partition.topic == self._topic:
            self._coordinator.on_leader(partition.partition, leader_epoch)

    def on_resigned(self, partition: TopicPartition) -> None:
        if partition.topic == self._topic:
            self._coordinator.on_resigned(partition.partition)
