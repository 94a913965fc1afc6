"""Runs one simulation from a seed: starts a cluster and its clients, injects faults, and performs the final checks."""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Final

from kafkalab.cluster.plan.fast import with_fast_defaults
from kafkalab.common.processes.collector import collecting_rarely
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.metadata.image import CONFIG_GROUP
from kafkalab.engine.telemetry.events import LogCompacted
from kafkalab.simulator.checks.deliveries import check_deliveries
from kafkalab.simulator.checks.history import Anomaly, History, Outcome, check_history
from kafkalab.simulator.checks.invariants import Invariants
from kafkalab.simulator.checks.ledger import LAST_REPORTS_MS, check_ledger, keep_ledger
from kafkalab.simulator.clients import SimConsumer, SimMember, SimProducer, SimTransactor
from kafkalab.simulator.clients.epoch_member import SimEpochMember
from kafkalab.simulator.clients.share_consumer import SHARE_BROKER_CONFIG, SHARE_GROUP_CONFIG, SimShareConsumer
from kafkalab.simulator.clients.stream_thread import STANDBYS, SimStreamThread
from kafkalab.simulator.extras import (
    COMPACTED,
    HOUSEKEEPING,
    PARTITIONS,
    SHORT_LIVED,
    UNCLEAN,
    ExtraTopic,
    extra_topics,
    start_clients,
)
from kafkalab.simulator.faults.nemesis import KINDS, Episode, plan
from kafkalab.simulator.faults.wide import WIDE_KINDS, WideNemesis, plan_wide_faults
from kafkalab.simulator.recorder import record_world
from kafkalab.simulator.transfers import TransferClients, start_transfers
from kafkalab.simulator.world.environment import SimulationFailed
from kafkalab.simulator.world.fast import turn_on_fast_mode
from kafkalab.simulator.world.telemetry import TimedEvent
from kafkalab.simulator.world.world import SimWorld
from kafkalab.simulator.zookeeper.faults import ZOOKEEPER_KINDS, ZooKeeperNemesis, plan_zookeeper_faults
from kafkalab.simulator.zookeeper.invariants import ZooKeeperInvariants
from kafkalab.simulator.zookeeper.load import ZooKeeperLoad, zookeeper_settings
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld

TOPIC: Final = "orders"
GROUP: Final = "readers"
BASE_CONFIG: Final[Mapping[str, str]] = {
    "min.insync.replicas": "2",
    # As in Kafka, a broker stops trying to register after this timeout. Use a long timeout so that brokers keep trying until the simulated
    # quorum recovers, which it always does.
    "initial.broker.registration.timeout.ms": "600000",
}
MEMBER_KINDS: Final[Mapping[str, type[SimMember]]] = {
    "classic": SimMember,
    "consumer": SimEpochMember,
    "streams": SimStreamThread,
    "share": SimShareConsumer,
}
"""Maps each group protocol to the class that simulates a group member."""
KILLS: Final = ("kill", "kill_controller", "kill_zookeeper", "power_loss", "power_loss_controller", "power_loss_zookeeper")
SETTLE_WITHIN_MS: Final = 120_000.0
READ_WITHIN_MS: Final = 60_000.0


@dataclass(frozen=True, slots=True)
class RunSettings:
    """The settings for a simulation. The same seed and settings always produce an identical simulation."""

    minutes: float = 5.0
    """How long the workload runs, in minutes of virtual time."""
    brokers: int = 3
    controllers: int = 3
    partitions: int = 20
    producers: int = 3
    members: int = 2
    """The number of consumer group members."""
    group_protocol: str = "classic"
    """The consumer group protocol, as a key of :data:`MEMBER_KINDS`."""
    transactors: int | None = None
    """The number of transactional producers. They write to a dedicated topic, and another client copies the records to a second topic.

    By default, half of the ``--wide`` runs use one to three transactional producers.
    """
    rate: float = 12.0
    """Records per second for each producer."""
    kinds: tuple[str, ...] = ()
    """The kinds of faults to inject. By default, they are chosen at random, based on the seed."""
    config: Mapping[str, str] = field(default_factory=dict)
    """Broker configs that override the values that the simulation chooses at random."""
    varies_config: bool = True
    """Whether broker configs are randomized based on the seed."""
    is_wide: bool = False
    """Whether this is an extended (``--wide``) simulation. This mode enables the faults in :data:`WIDE_KINDS`, and adds group members that
    commit late. It also adds topics that use compaction, short retention or unclean leader election.
    """
    zookeeper: int = 0
    """The number of ZooKeeper servers. If nonzero, the cluster uses ZooKeeper instead of KRaft controllers."""
    migration: str = ""
    """The migration to simulate, if any. ``forwards`` migrates from ZooKeeper to KRaft. ``back`` starts that migration and rolls it back
    partway through.
    """
    is_fast: bool = False
    """Whether the cluster runs in fast mode."""


@dataclass(slots=True)
class RunOutcomes:
    """The result of one simulation."""

    seed: int
    failure: SimulationFailed | None = None
    anomalies: list[Anomaly] = field(default_factory=list)
    episodes: list[Episode] = field(default_factory=list)
    virtual_ms: float = 0.0
    wall_s: float = 0.0
    steps: int = 0
    failovers: int = 0
    """The number of partition leader changes."""
    kills: int = 0
    sent: int = 0
    acknowledged: int = 0
    unknown: int = 0
    read: int = 0
    transactions: int = 0
    """The number of transactions that were committed or aborted."""
    lost_lawfully: int = 0
    """The number of acknowledged records that were lost in topics that allow unclean leader election."""
    unclean_elections: int = 0
    deletions: int = 0
    """The number of times that time-based or size-based retention deleted records."""
    compactions: int = 0
    zookeeper_writes: int = 0
    """The number of acknowledged writes made by the simulated ZooKeeper clients."""
    digest: int = 0
    events: list[TimedEvent] = field(default_factory=list)
    notes: list[tuple[float, str]] = field(default_factory=list)
    """A (time, description) pair for each injected fault."""

    @property
    def is_right(self) -> bool:
        """Whether the simulation finished without failures or anomalies."""
        return self.failure is None and not self.anomalies

    @property
    def verdict(self) -> str:
        """The kind of failure or, if there was none, the kind of the most severe anomaly. Empty if the simulation passed."""
        if self.failure is not None:
            return self.failure.kind
        return self.anomalies[0].kind if self.anomalies else ""

    @property
    def detail(self) -> str:
        """The description of the failure or the anomalies."""
        if self.failure is not None:
            return str(self.failure)
        return "; ".join(map(str, self.anomalies))


def settings_of_seed(rng: Random) -> dict[str, str]:
    """Choose the node configs for a simulation. Most are Kafka's defaults, but some seeds get values that make timeouts, snapshots and
    elections more frequent.
    """
    config = dict(BASE_CONFIG)
    if rng.random() < 0.6:
        config["broker.session.timeout.ms"] = rng.choice(("2000", "4000", "6000"))
        config["broker.heartbeat.interval.ms"] = "500"
    if rng.random() < 0.6:
        config["replica.lag.time.max.ms"] = rng.choice(("1500", "4000", "10000"))
    if rng.random() < 0.3:
        config["metadata.log.max.record.bytes.between.snapshots"] = rng.choice(("5000", "20000", "100000"))
        # Use very short retention and a small fetch size. A node that has been down for a minute must then download the leader's snapshot
        # in many chunks.
        config["metadata.max.retention.bytes"] = "20000"
        config["internal.metadata.log.segment.bytes"] = "8192"
        config["controller.quorum.fetch.snapshot.max.bytes"] = "2000"
    if rng.random() < 0.3:
        config["replica.high.watermark.checkpoint.interval.ms"] = rng.choice(("200", "30000"))
    if rng.random() < 0.2:
        config["leader.imbalance.check.interval.seconds"] = "3"
    return config


@collecting_rarely()
def run_seed(
    seed: int, settings: RunSettings = RunSettings(), episodes: Sequence[Episode] | None = None, *, record: Path | None = None
) -> RunOutcomes:
    """Run the simulation for a seed.

    :param episodes: the faults to inject, in place of the faults that the seed would generate. The rest of the run is unchanged.
    :param record: the path of a recording to write.
    :raises RecordingError: if the recording cannot be created.
    """
    started_s = time.perf_counter()
    rng = Random(f"{seed}/settings")
    config = {**(settings_of_seed(rng) if settings.varies_config else BASE_CONFIG), **settings.config}
    if settings.group_protocol == "streams":
        config = {**STANDBYS, **config}
    elif settings.group_protocol == "share":
        config = {**SHARE_BROKER_CONFIG, **config}
    wide = Random(f"{seed}/wide")
    topics = extra_topics(wide, settings.kinds) if settings.is_wide else []
    if settings.is_wide:
        config = {**HOUSEKEEPING, "replica.lag.time.max.ms": "4000", **config}
    if settings.is_fast:
        config = with_fast_defaults(config)
    dynamic = "voters" in settings.kinds or (settings.varies_config and rng.random() < 0.4)
    world: SimWorld
    if settings.zookeeper:
        if settings.varies_config:
            config = {**zookeeper_settings(Random(f"{seed}/zookeeper"), config), **config}
        world = ZooKeeperWorld(seed, settings.brokers, settings.zookeeper, settings.controllers if settings.migration else 0, config)
    else:
        world = SimWorld(
            seed,
            brokers=settings.brokers,
            controllers=settings.controllers + (2 if settings.is_wide and settings.varies_config and wide.random() < 0.25 else 0),
            config=config,
            dynamic=dynamic,
            spare_controllers=int(dynamic and rng.random() < 0.7),
        )
    if settings.is_fast:
        turn_on_fast_mode(world)
    ledger = keep_ledger(world)
    recorder = None if record is None else record_world(world, record, source="simulate", title=f"seed {seed}")
    invariants = ZooKeeperInvariants(world) if isinstance(world, ZooKeeperWorld) else Invariants(world)
    history = History()
    outcomes = RunOutcomes(seed)
    for_ms = settings.minutes * 60_000.0
    planned = _plan(seed, settings, world, for_ms)
    outcomes.episodes = list(planned if episodes is None else episodes)

    def tell(what: str) -> None:
        outcomes.notes.append((world.now_ms, what))

    try:
        _run(world, history, outcomes, settings, rng, for_ms, tell, invariants, topics)
        invariants.check_images()
        invariants.check_logs()
        world.run(LAST_REPORTS_MS)
    except SimulationFailed as failure:
        outcomes.failure = failure
    history.unclean = invariants.registrations.unclean_partitions
    history.compacted = {tp for topic in topics if topic.name == COMPACTED for tp in topic.partitions}
    # If an internal topic has lost records, the guarantees for committed offsets and transactions no longer hold.
    outcomes.anomalies = [] if _permitted_losses(settings, invariants) - {TOPIC} else check_history(history) + check_deliveries(history)
    if outcomes.is_right:
        outcomes.anomalies = check_ledger(world, history, ledger, (TOPIC, UNCLEAN))
    outcomes.virtual_ms = world.now_ms
    outcomes.steps = world.scheduler.steps
    outcomes.failovers = invariants.registrations.leader_changes
    outcomes.sent = len(history.sends)
    outcomes.acknowledged = history.count(Outcome.OK)
    outcomes.unknown = history.count(Outcome.UNKNOWN)
    outcomes.read = sum(len(poll.records) for poll in history.polls)
    outcomes.lost_lawfully = history.lost_lawfully()
    outcomes.unclean_elections = invariants.registrations.unclean_elections
    outcomes.deletions = invariants.retention.deletions
    outcomes.compactions = sum(isinstance(timed.event, LogCompacted) for timed in world.sink.events)
    outcomes.digest = world.network.digest
    outcomes.events = list(world.sink.events)
    if recorder is not None and not outcomes.is_right:
        recorder.note_failure(f"seed {seed}", outcomes.detail)
    world.close()
    outcomes.wall_s = time.perf_counter() - started_s
    return outcomes


def _plan(seed: int, settings: RunSettings, world: SimWorld, for_ms: float) -> list[Episode]:
    """Plan a simulation run's faults. Each category of fault has its own random generator, so that one category does not affect the plan
    for another.
    """
    usual = tuple(kind for kind in settings.kinds if kind in KINDS)
    wide_kinds = tuple(kind for kind in settings.kinds if kind in WIDE_KINDS)
    planned: list[Episode] = []
    if usual or not settings.kinds:
        rng = Random(f"{seed}/nemesis")
        planned += plan(rng, for_ms=for_ms, brokers=world.broker_ids, controllers=(*world.controller_ids, *world.ensemble_ids), kinds=usual)
    if wide_kinds or (settings.is_wide and not settings.kinds):
        planned += plan_wide_faults(Random(f"{seed}/occasions"), for_ms=for_ms, kinds=wide_kinds)
    own_kinds = tuple(kind for kind in settings.kinds if kind in ZOOKEEPER_KINDS)
    if settings.zookeeper and (own_kinds or not settings.kinds):
        planned += plan_zookeeper_faults(Random(f"{seed}/ensemble"), for_ms=for_ms, kinds=own_kinds)
    return sorted(planned, key=lambda episode: episode.at_ms)


def _run(
    world: SimWorld,
    history: History,
    outcomes: RunOutcomes,
    settings: RunSettings,
    rng: Random,
    for_ms: float,
    tell: Callable[[str], None],
    invariants: Invariants,
    topics: Sequence[ExtraTopic],
) -> None:
    world.start()
    # Use small segments in some --wide runs, to exercise log rolling and multi-segment recovery.
    own = {"internal.segment.bytes": "16384"} if settings.is_wide and world.rng("segments").random() < 0.5 else None
    world.create_topic(TOPIC, settings.partitions, min(3, settings.brokers), own)
    for topic in topics:
        world.create_topic(topic.name, PARTITIONS, min(3, settings.brokers), topic.config)
    if settings.group_protocol == "share":
        world.alter_config(CONFIG_GROUP, GROUP, SHARE_GROUP_CONFIG)
    partitions = [TopicPartition(TOPIC, index) for index in range(settings.partitions)]
    producers = [
        SimProducer(world, f"producer-{number}", history, partitions, rate=settings.rate, is_idempotent=rng.random() < 0.75)
        for number in range(1, settings.producers + 1)
    ]
    consumers = [
        SimConsumer(world, f"consumer-{number}", history, partitions, is_committed=bool(number % 2))
        for number in range(1, rng.randint(2, 3))
    ]
    for producer in producers:
        producer.start()
    for consumer in consumers:
        consumer.start()
    extras = [start_clients(world, topic, history) for topic in topics]
    make_member = MEMBER_KINDS[settings.group_protocol]
    transfers = TransferClients()
    own_rng = world.rng("transfers")
    transactors = settings.transactors
    if transactors is None:
        transactors = own_rng.randint(1, 3) if settings.is_wide and own_rng.random() < 0.5 else 0
    if transactors:
        transfers = start_transfers(world, history, own_rng, producers=transactors, replicas=min(3, settings.brokers))
    members = [
        make_member(world, f"member-{number}", GROUP, history, partitions, commits_late=settings.is_wide)
        for number in range(1, settings.members + 1)
    ]
    for number, member in enumerate(members):
        world.at(world.now_ms + 3_000.0 * number, member.start)
    make_nemesis: Callable[..., WideNemesis] = ZooKeeperNemesis if settings.zookeeper else WideNemesis
    nemesis = make_nemesis(
        world,
        outcomes.episodes,
        (TOPIC,),
        tell,
        invariants=invariants,
        members=members,
        short_lived=[topic.name for topic in topics if topic.name == SHORT_LIVED],
        unclean=[topic.name for topic in topics if topic.name == UNCLEAN],
    )
    nemesis.start()
    load = None
    if isinstance(invariants, ZooKeeperInvariants) and isinstance(nemesis, ZooKeeperNemesis):
        load = ZooKeeperLoad(invariants, nemesis, tell, migration=settings.migration, for_ms=for_ms)
    world.run(for_ms)
    tell("all faults end")
    nemesis.finish()
    if load is not None:
        outcomes.zookeeper_writes = load.finish()
    producers += [extra.producer for extra in extras]
    writers: list[SimProducer | SimTransactor] = [*producers, *transfers.producers]
    for writer in writers:
        writer.stop()
    world.run_until(
        lambda: all(writer.is_done for writer in writers) and world.is_healthy(), SETTLE_WITHIN_MS, "all nodes online and in sync"
    )
    if transfers.copiers:
        _finish_copies(world, transfers)
    outcomes.transactions = sum(client.ended for client in (*transfers.producers, *transfers.copiers))
    outcomes.kills = sum(nemesis.counts.get(kind, 0) for kind in KILLS)
    world.check_ends()
    reader = SimConsumer(world, "reader-at-the-end", history, partitions)
    reader.start()
    ends = {tp: world.high_watermark(*tp) for tp in partitions}
    if _permitted_losses(settings, invariants):
        # Records were lost, so the existing clients' positions and sequence numbers may be invalid. Check only what the new consumer reads.
        history.last_readers = {reader.name}
        world.run_until(lambda: reader.positions == ends, READ_WITHIN_MS, "everything read by a new consumer")
        return
    readers = [*consumers, reader]
    for extra in extras:
        reader = SimConsumer(world, f"reader-of-{extra.topic.name}-at-the-end", history, extra.topic.partitions, may_reset=True)
        history.last_readers.add(reader.name)
        reader.start()
        readers += [extra.consumer, reader]
    if transactors:
        reader = SimConsumer(world, "reader-of-transfers-at-the-end", history, transfers.partitions, is_committed=True)
        reader.start()
        readers += [*transfers.consumers, *(copier.input for copier in transfers.copiers), reader]
    all_ends = {tp: world.high_watermark(*tp) for consumer in readers for tp in consumer.positions}
    world.run_until(
        lambda: all(position >= all_ends[tp] for consumer in readers for tp, position in consumer.positions.items()),
        READ_WITHIN_MS,
        "everything read by all consumers",
    )
    for extra in extras:
        if extra.topic.name == SHORT_LIVED:
            history.starts.update({tp: world.log_start_offset(*tp) for tp in extra.topic.partitions})
    if members:
        world.run_until(lambda: _group_has_read(members, ends), READ_WITHIN_MS, "everything read by the group")
    history.is_complete = True
    clients: list[SimProducer | SimTransactor | SimMember] = [*writers, *transfers.copiers, *members]
    for client in clients:
        if client.unexpected:
            world.fail("unexpected refusal", f"{client.name}: {client.unexpected[0]} (of {len(client.unexpected)})")
    # Fail the simulation if a standalone consumer's offset was out of range. Group members are exempt. A member does not know the leader
    # epoch before its first fetch, so it may fetch from a former leader that has a shorter log.
    for consumer in readers:
        if consumer.out_of_range:
            world.fail("offset out of range", f"{consumer.name}: {consumer.out_of_range[0]} (of {len(consumer.out_of_range)})")
    world.raise_failure()


def _permitted_losses(settings: RunSettings, invariants: Invariants) -> set[str]:
    """Return the topics that may have lost data even though unclean election is disabled.

    Such data loss happens in ZooKeeper mode when the last ISR member loses power.
    """
    return {tp.topic for tp in invariants.registrations.unclean_partitions if settings.zookeeper} - {UNCLEAN}


def _finish_copies(world: SimWorld, transfers: TransferClients) -> None:
    """Wait until everything that the producers have committed is copied."""
    for copier in transfers.copiers:
        copier.stop_at({tp: world.high_watermark(*tp) for tp in copier.sources})
    world.run_until(lambda: all(copier.is_done for copier in transfers.copiers), READ_WITHIN_MS, "everything copied")


def _group_has_read(members: Sequence[SimMember], ends: Mapping[TopicPartition, int]) -> bool:
    """Whether every partition has been read to the end by some group member."""
    at_end = {tp for member in members for tp, position in member.positions.items() if position >= ends[tp]}
    return len(at_end) == len(ends)
