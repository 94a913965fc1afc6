"""The cores that only a broker has, connected to each other: replicas, groups, transactions and the broker's registration."""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import partial
from pathlib import Path
from typing import Any

from kafkalab.engine.broker.client_metrics import ClientMetricsManager
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.error_numbers import explain
from kafkalab.engine.broker.handlers import BROKER_HANDLERS, handlers_of
from kafkalab.engine.broker.lifecycle import BrokerLifecycle
from kafkalab.engine.broker.producer_ids import ProducerIds
from kafkalab.engine.broker.quotas.accounts import QuotaAccounts
from kafkalab.engine.broker.quotas.throttling import Throttling
from kafkalab.engine.broker.router import Router
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.broker.topic_creation import TopicCreation
from kafkalab.engine.broker.transaction_verifier import TransactionVerifier
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TRANSACTIONS_TOPIC, TopicPartition, own_incarnation_id
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.coordinator.group import GroupCoordinator
from kafkalab.engine.coordinator.transaction import TransactionCoordinator
from kafkalab.engine.log.compaction.cleaner import CleanerConfig
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.apis import served
from kafkalab.engine.protocol.codec import decode_response_in_place
from kafkalab.engine.protocol.releases import release_named
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.security.authorizer import authorizer_of
from kafkalab.engine.server.node_connections import NodeConnections
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.telemetry.events import LogDirectoryFailed


class BrokerCores:
    """A publisher of metadata and a listener of log directories, which passes both on to the cores.

    :param metadata_dir: the log directory without which the node cannot run.
    """

    def __init__(self, context: NodeContext, logs: LogManager, raft: RaftNode, connections: NodeConnections, *, metadata_dir: Path) -> None:
        spec, config, image, sink = context.spec, context.config, context.image, context.sink
        clock, rng = context.machine.clock, context.machine.rng
        name = f"broker-{spec.node_id}"
        self._context = context
        self._logs = logs
        self._raft = raft
        self._metadata_dir = metadata_dir
        partition_channel = connections.controller_channel(f"{name}-alter-partition", raft)
        forwarding = connections.controller_channel(f"{name}-forwarding", raft)
        leaders = connections.network(f"{name}-fetcher-0", self._address_of)
        # A follower only writes the records to its log. A copy of large ones would cost a fifth of the cluster's processor time.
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
            is_caught_up=self._is_caught_up,
        )
        connections.ledger.partition = self.replica_manager.partition
        self.replica_manager.on_led_logs = connections.ledger.leads
        self.replica_manager.appender.on_marker = connections.ledger.wrote_marker
        config.subscribe(self._config_changed)
        self.group_coordinator = GroupCoordinator(
            node_id=spec.node_id, config=config, clock=clock, rng=rng, sink=sink, replica_manager=self.replica_manager.appender
        )
        producer_ids = ProducerIds(node_id=spec.node_id, channel=partition_channel, broker_epoch=lambda: self.lifecycle.broker_epoch)
        self.transactions = TransactionCoordinator(
            node_id=spec.node_id,
            config=config,
            clock=clock,
            sink=sink,
            image=image,
            log=self.replica_manager.appender,
            network=connections.network(f"{name}-transactions", self._address_of),
            next_producer_id=producer_ids.next,
        )
        self.replica_manager.add_leadership_listener(_CoordinatorLeadership(OFFSETS_TOPIC, self.group_coordinator))
        self.replica_manager.add_leadership_listener(_CoordinatorLeadership(TRANSACTIONS_TOPIC, self.transactions))
        self.lifecycle = BrokerLifecycle(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            incarnation_id=own_incarnation_id(rng),
            directories=logs.directories,
            previous_broker_epoch=logs.clean_shutdown_epoch,
            listeners={endpoint.name: endpoint.advertised for endpoint in spec.broker_endpoints if endpoint.advertised is not None},
            config=config,
            clock=clock,
            channel=connections.controller_channel(f"{name}-heartbeat", raft),
            image=image,
            on_running=connections.serve_clients,
            on_failed=self._registration_failed,
            is_ready=lambda: not self.replica_manager.is_opening,
        )
        self.replica_manager.when_opened(self.lifecycle.became_ready)
        logs.directory_listener = self
        self._client_metrics = ClientMetricsManager(config, clock, rng)
        self._authorizer = authorizer_of(config, lambda: self._is_caught_up(image))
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
            transactions=self.transactions,
            verifier=TransactionVerifier(
                config=config,
                clock=clock,
                # Not the connections for markers: their responses wait until all replicas have them.
                network=connections.network(f"{name}-verification", self._address_of),
                partition=self.replica_manager.partition,
                coordinator_of=self.transactions.coordinator_of,
            ),
            controller_channel=forwarding,
            raft=raft,
            producer_ids=producer_ids,
            topic_creation=TopicCreation(forwarding, config, image, node_id=spec.node_id, clock=clock, sink=sink),
            client_metrics=self._client_metrics,
            authorizer=self._authorizer,
            release=None if spec.kafka_version is None else release_named(spec.kafka_version),
        )

        def forward(ctx: RequestContext, frame: bytes, request: Any) -> None:
            def refuse(error: Errors, message: str) -> None:
                ctx.respond(BROKER_HANDLERS[ctx.api_key][1](request, error, message, ctx.version))

            forwarding.forward(ctx, frame, refuse=refuse)

        router = Router(
            services,
            handlers_of(services),
            served(on_controller=False),
            node_id=spec.node_id,
            clock=clock,
            sink=sink,
            forward=forward,
            explain=partial(explain, services),
            release=services.release,
        )
        self._throttling = Throttling(router, QuotaAccounts(config, image), clock, on_controller=False)
        connections.rules.guard(router, services)
        first, *others = spec.broker_endpoints
        connections.add_listener(first, router, 0)
        for number, endpoint in enumerate(others, 2):
            connections.add_listener(endpoint, router, number)

    def start(self) -> None:
        """Begin to replicate, to maintain the logs, and to register."""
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
        """Ask the controller to move leaderships away."""
        self.lifecycle.begin_controlled_shutdown(on_done)

    def shutdown(self) -> None:
        """Stop all cores; the logs stay open."""
        self.lifecycle.close()
        self.group_coordinator.shutdown()
        self.transactions.shutdown()
        self.replica_manager.shutdown()

    def record_bytes(self) -> tuple[int, int]:
        """How many bytes of records clients have produced to this node and fetched from it."""
        return self.replica_manager.produced_bytes, self.replica_manager.fetched_bytes

    def _address_of(self, node_id: int) -> tuple[str, int] | None:
        broker = self._context.image.brokers.get(node_id)
        if broker is None:
            return None
        spec = self._context.spec
        return spec.peers.get(node_id) or broker.listeners.get(spec.inter_broker_listener)

    def _high_watermark(self, tp: TopicPartition) -> int | None:
        partition = self.replica_manager.partition(tp)
        return None if partition is None else partition.high_watermark

    def _registration_failed(self, why: str) -> None:
        if self._raft.is_cluster_id_rejected:
            text = translatable("the quorum that was asked is not that of cluster {cluster_id} (INCONSISTENT_CLUSTER_ID). {reason}")
            why = text.format(cluster_id=self._context.spec.cluster_id, reason=why)
        self._context.fail(why)

    # --- metadata and settings -----------------------------------------------------------------

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Pass new metadata to the cores, in the order that they need."""
        if self._authorizer is not None:
            self._authorizer.publish(delta, image)
        self.replica_manager.apply(delta, image)
        self.group_coordinator.on_image(delta, image)
        self.transactions.on_image(delta)
        self._throttling.publish(delta, image)
        self._client_metrics.publish(delta, image)
        self.lifecycle.publish(delta, image)

    def _is_caught_up(self, image: MetadataImage) -> bool:
        """Whether the image contains this broker's current registration. Earlier metadata is outdated."""
        broker = image.brokers.get(self._context.spec.node_id)
        return broker is not None and self.lifecycle.broker_epoch == broker.broker_epoch

    def _config_changed(self, changed: frozenset[str]) -> None:
        config = self._context.config
        self.replica_manager.broker_config_changed()
        self._logs.producer_id_expiration_ms = config.get_int("producer.id.expiration.ms")
        self._logs.cleaner.config = CleanerConfig.from_broker(config)
        if "cordoned.log.dirs" in changed:
            self.lifecycle.directories_changed()

    # --- failures of disks ---------------------------------------------------------------------

    def directory_failed(self, directory: Path, replicas: Collection[TopicPartition], why: str) -> None:
        """A log directory has failed. The node ends if it was the one of the metadata log, or the last one."""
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
            context.fail(
                translatable("log directory {directory} failed and the node cannot do without it: {reason}").format(
                    directory=directory, reason=why
                )
            )
            return
        self.replica_manager.directory_failed(directory, replicas, why)
        self.lifecycle.directories_changed()

    def replica_failed(self, tp: TopicPartition) -> None:
        """The files of one replica cannot be used; the node continues."""
        self.replica_manager.replica_failed(tp)

    def copy_failed(self, tp: TopicPartition) -> None:
        """A replica's copy in another log directory cannot be used."""
        self.replica_manager.copy_failed(tp)


class _CoordinatorLeadership:
    """Tells a coordinator which partitions of its topic this broker leads."""

    def __init__(self, topic: str, coordinator: GroupCoordinator | TransactionCoordinator) -> None:
        self._topic = topic
        self._coordinator = coordinator

    def on_leader(self, partition: TopicPartition, leader_epoch: int) -> None:
        if partition.topic == self._topic:
            self._coordinator.on_leader(partition.partition, leader_epoch)

    def on_resigned(self, partition: TopicPartition) -> None:
        if partition.topic == self._topic:
            self._coordinator.on_resigned(partition.partition)
