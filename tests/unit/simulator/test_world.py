"""Tests for the simulated cluster's commands, and that a run depends only on its seed."""

import inspect
import os
import pickle
import subprocess
import sys
from pathlib import Path

import pytest

from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.telemetry.events import BrokerFenced, LinkCut, NodeKilled, PartitionChanged
from kafkalab.engine.telemetry.levels import ConnectionKey, NodeKey, ReplicaKey
from kafkalab.engine.telemetry.rules import Rule
from kafkalab.simulator.checks.history import History, Outcome, check_history
from kafkalab.simulator.checks.invariants import Invariants
from kafkalab.simulator.clients import SimConsumer, SimProducer
from kafkalab.simulator.run import RunSettings, run_seed
from kafkalab.simulator.world.environment import SimulationFailed
from kafkalab.simulator.world.world import SimWorld

pytestmark = pytest.mark.expects_warnings  # Killed and isolated nodes cause warnings.


class Watched(SimWorld):
    """A simulated cluster with invariant checking."""

    def __init__(self, seed: int = 1, **options: object) -> None:
        super().__init__(seed, **options)  # type: ignore[arg-type]
        self.invariants = Invariants(self)
        self.start()


def test_a_cluster_starts_within_a_virtual_second() -> None:
    world = SimWorld(1)
    world.start()
    assert world.now_ms < 1_000.0
    assert world.active_controller() in world.controller_ids
    world.run_until(world.is_healthy)


def test_collecting_gauges_does_not_change_the_run() -> None:
    watched, unwatched = SimWorld(1), SimWorld(1)
    levels = watched.sink.levels = {}
    for world in (watched, unwatched):
        world.start()
        world.create_topic("t", 2)
        world.run(2_000.0)
    assert {ConnectionKey, NodeKey, ReplicaKey} <= {type(key) for key in levels}
    assert watched.network.digest == unwatched.network.digest
    assert watched.sink.events == unwatched.sink.events


def test_commands_take_the_same_arguments_as_those_of_a_lab() -> None:
    # A world's step() runs its next event, and has nothing to do with stepping an application.
    shared = [command for name, command in COMMANDS.items() if hasattr(SimWorld, name) and name != "step"]
    assert len(shared) > 15
    for command in shared:
        own = inspect.signature(getattr(SimWorld, command.name)).parameters
        if command.name == "add_rule":
            # Its other keywords are the fields of a rule.
            fields = {
                name: rule_parameter.replace(kind=inspect.Parameter.KEYWORD_ONLY)
                for name, rule_parameter in inspect.signature(Rule).parameters.items()
            }
            own = {**fields, **own}
        for parameter in command.parameters:
            if parameter.name != "timeout":
                assert parameter.name in own, f"{command.name} has no {parameter.name}"
                is_named = own[parameter.name].kind is inspect.Parameter.KEYWORD_ONLY
                assert is_named is parameter.is_named, f"{command.name}: {parameter.name}"


def test_a_combined_node_alone() -> None:
    world = Watched(brokers=1, controllers=1, combined=True)
    world.create_topic("t", 2)
    assert world.leader("t", 1) == 1


@pytest.mark.integration
def test_a_killed_leader_is_replaced_after_its_session() -> None:
    world = Watched(config={"min.insync.replicas": 2})
    world.create_topic("t", assignments={0: (1, 2, 3)})
    history = History()
    producer = SimProducer(world, "p", history, [("t", 0)], rate=200.0)
    consumer = SimConsumer(world, "c", history, [("t", 0)])
    producer.start()
    consumer.start()
    world.run(2_000.0)
    world.kill(1)
    killed_ms = world.now_ms
    assert not world.nodes[1].is_alive
    world.run_until(lambda: world.leader("t", 0) == 2)
    assert 6_900.0 < world.now_ms - killed_ms < 9_200.0, "the session counts from the last heartbeat"
    world.run(2_000.0)
    world.restart(1)
    producer.stop()
    world.run_until(lambda: world.is_healthy() and producer.is_done)
    world.check_ends()
    world.run_until(lambda: consumer.positions["t", 0] == world.high_watermark("t", 0))
    history.is_complete = True
    assert check_history(history) == []
    assert history.count(Outcome.OK) == len(history.sends) > 500
    assert {type(timed.event) for timed in world.sink.events} >= {NodeKilled, BrokerFenced, PartitionChanged}


def test_a_controlled_stop_moves_leaders_at_once() -> None:
    world = Watched()
    world.create_topic("t", assignments={0: (1, 2, 3)})
    world.run_until(world.is_healthy)
    before_ms = world.now_ms
    world.stop(1)
    assert world.leader("t", 0) == 2
    assert world.now_ms - before_ms < 1_000.0


def test_without_controlled_shutdown_the_session_must_expire() -> None:
    world = Watched(config={"controlled.shutdown.enable": "false"})
    world.create_topic("t", assignments={0: (1, 2, 3)})
    world.run_until(world.is_healthy)
    before_ms = world.now_ms
    world.stop(1)
    assert world.leader("t", 0) == 1 and world.now_ms - before_ms < 1_000.0
    world.run_until(lambda: world.leader("t", 0) == 2)
    assert world.now_ms - before_ms > 6_900.0


def test_a_remaining_replica_that_caught_up_can_complete_a_reassignment_and_lead() -> None:
    """Regression test for seed 4. The same change elects the replica and adds it to the ISR, but this is not an unclean election."""
    world = Watched(brokers=4, config={"min.insync.replicas": 1})
    world.create_topic("t", assignments={0: (4, 1, 2)})
    world.run_until(world.is_healthy)
    world.kill(1)
    world.run_until(lambda: world.isr("t", 0) == (4, 2), 20_000.0)
    world.admin.reassign("t", 0, [1, 2])
    world.run(2_000.0)
    assert world.leader("t", 0) == 4, "broker 1 is waited for"
    world.restart(1)
    world.run_until(lambda: world.leader("t", 0) == 1, 20_000.0)
    world.run_until(world.is_healthy)
    assert set(world.isr("t", 0)) == {1, 2}


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", [2, 5])  # These seeds put the high watermark inside a batch.
def test_a_high_watermark_on_disk_may_lie_within_a_batch_of_the_new_log(seed: int) -> None:
    """Regression test for seed 70023. The high watermark on disk comes from a lost log that had different batch boundaries."""
    world = Watched(seed, brokers=1, controllers=1)
    world.create_topic("t", 1, config={"unclean.leader.election.enable": "true"})
    world.run_until(world.is_healthy)

    def write(name: str, batch_max: int, until: int) -> None:
        producer = SimProducer(world, name, History(), [("t", 0)], rate=500.0, acks=1, batch_max=batch_max)
        producer.start()
        world.run_until(lambda: world.high_watermark("t", 0) >= until)
        producer.stop()
        world.run_until(lambda: producer.is_done)

    write("a", 1, 100)
    kept = world.high_watermark("t", 0)
    world.run(6_000.0)  # the checkpoint is written every five seconds
    world.power_loss(1)
    world.restart(1)
    world.run_until(lambda: world.high_watermark("t", 0) == 0, what="nothing had been synced")
    write("b", 3, kept + 1)
    world.kill(1)
    world.restart(1)
    world.run_until(world.is_healthy)
    assert world.high_watermark("t", 0) > kept


def test_an_old_replica_may_have_a_higher_high_watermark_than_the_last_known_leader() -> None:
    """Found by seed 200021: the last known leader is elected although it lost unsynced records in a power loss (KIP-966)."""
    world = Watched(config={"min.insync.replicas": 1})
    world.create_topic("t", assignments={0: (3, 2)})
    world.run_until(world.is_healthy)
    producer = SimProducer(world, "p", History(), [("t", 0)], rate=200.0)
    producer.start()
    world.run_until(lambda: world.high_watermark("t", 0) > 20)
    producer.stop()
    world.run_until(lambda: producer.is_done)
    world.stop(2)
    world.power_loss(3)
    world.restart(2)
    world.run_until(lambda: world.leader("t", 0) is None, 20_000.0)
    world.restart(3)
    world.run_until(world.is_healthy)
    assert (world.leader("t", 0), world.high_watermark("t", 0)) == (3, 0)
    assert world.invariants.registrations.unclean_partitions == {("t", 0)}


def test_a_leader_may_commit_more_in_the_step_in_which_it_learns_of_its_successor() -> None:
    """Regression test for seed 300005. After one replica left the ISR, the high watermark could advance, because all remaining members had
    more records.
    """
    world = Watched(config={"min.insync.replicas": 2})
    world.create_topic("t", assignments={0: (2, 1, 3)})
    world.run_until(world.is_healthy)
    producer = SimProducer(world, "p", History(), [("t", 0)], rate=200.0)
    producer.start()
    world.run_until(lambda: world.high_watermark("t", 0) > 20)
    world.kill(3)
    world.run(3_000.0)  # so that broker 3 is fenced before broker 2
    committed = world.high_watermark("t", 0)
    world.pause(2)
    registrations = []
    for leader, isr in ((2, (2, 1)), (1, (1,))):
        world.run_until(lambda isr=isr: world.isr("t", 0) == isr, 20_000.0)  # type: ignore[misc]
        assert world.leader("t", 0) == leader
        registrations.append(world.invariants.image.topics_by_name["t"].partitions[0])
    assert world.high_watermark("t", 0) == committed, "one replica is not enough"
    sim = world.nodes[2]
    assert sim.node is not None and sim.node.replica_manager is not None
    partition = sim.node.replica_manager.partition(("t", 0))
    assert partition is not None and partition.is_leader
    # Apply both changes in one step, after broker 3 has exceeded replica.lag.time.max.ms.
    partition.become_leader(registrations[0], world.now_ms + 60_000.0)
    partition.become_follower(registrations[1])
    assert partition.high_watermark > committed
    world.invariants.check(sim)
    assert world.failure is None


def test_a_resumed_node_is_checked_after_each_turn() -> None:
    """Regression test for seed 300042. A consumer read records committed by a resumed leader before the invariants had been checked for
    that step.
    """
    world = Watched()
    world.pause(1)
    world.run(1_000.0)
    looked_at: list[int] = []
    world.checks.append(lambda sim: looked_at.append(sim.node_id))
    world.resume(1)
    assert len(looked_at) > 1 and set(looked_at) == {1}


def test_a_leader_that_pauses_longer_than_its_session_is_replaced() -> None:
    world = Watched()
    world.create_topic("t", assignments={0: (1, 2, 3)})
    world.run_until(world.is_healthy)
    world.pause(1)
    world.run_until(lambda: world.leader("t", 0) == 2, 20_000.0)
    world.resume(1)
    world.run_until(world.is_healthy)


def test_an_isolated_leader_is_fenced_and_comes_back() -> None:
    world = Watched()
    world.create_topic("t", assignments={0: (1, 2, 3)})
    world.run_until(world.is_healthy)
    world.isolate(1)
    assert any(isinstance(timed.event, LinkCut) for timed in world.sink.events)
    world.run_until(lambda: world.leader("t", 0) == 2, 20_000.0)
    world.heal()
    world.run_until(world.is_healthy)


def test_metadata_survives_a_power_loss_of_all_nodes() -> None:
    world = Watched()
    world.create_topic("t", 3)
    world.run_until(world.is_healthy)
    for node_id in world.controller_ids:
        world.power_loss(node_id)
    for node_id in world.controller_ids:
        world.restart(node_id)
    world.run_until(world.is_healthy)
    world.create_topic("u", 1)
    assert world.leader("t", 2) is not None


def test_settings_of_topics_and_deletion() -> None:
    world = Watched()
    world.create_topic("t", 1)
    world.alter_topic("t", {"retention.ms": 1234})
    image = world.image()
    assert image is not None and image.topic_config("t") == {"retention.ms": "1234"}
    world.alter_topic("t", {"retention.ms": None})
    assert image.topic_config("t") == {}
    world.delete_topic("t")
    assert "t" not in image.topics_by_name


def test_a_full_disk_stops_only_its_node() -> None:
    world = Watched(config={"min.insync.replicas": 2})
    world.create_topic("t", assignments={0: (1, 2, 3)})
    history = History()
    producer = SimProducer(world, "p", history, [("t", 0)], rate=100.0)
    producer.start()
    world.fill_disk(1, free_bytes=2_000)
    world.run_until(lambda: not world.nodes[1].is_alive, 30_000.0)
    world.heal_disk(1)
    world.restart(1)
    world.run_until(world.is_healthy)


@pytest.mark.parametrize("kind", [DiskFaultKind.FULL, DiskFaultKind.BROKEN])
def test_a_controller_that_cannot_write_its_vote_stops_and_the_others_elect(kind: DiskFaultKind) -> None:
    world = Watched()
    world.create_topic("t", 1)
    active = world.active_controller()
    assert active is not None
    spoiled = next(controller_id for controller_id in world.controller_ids if controller_id != active)
    node = world.nodes[spoiled]
    file = node.spec.directories[0] / "__cluster_metadata-0" / "quorum-state"
    node.set_disk_faults((DiskFault(kind, str(file)),))
    # Pausing the leader triggers an election, in which every voter must persist its vote.
    world.pause(active)
    world.run_until(lambda: not node.is_alive, 30_000.0, "the controller's end")
    assert node.failure is not None and node.failure.startswith(f"{file} cannot be written: ")
    world.resume(active)
    world.run_until(lambda: world.active_controller() is not None, 30_000.0)
    world.create_topic("u", 1)
    world.heal_disk(spoiled)
    world.restart(spoiled)
    world.run_until(world.is_healthy)


def test_a_clock_jump_affects_only_its_node() -> None:
    world = Watched()
    world.jump_clock(1, -600.0)
    assert world.nodes[1].storage.wall_ms() == world.nodes[2].storage.wall_ms() - 600_000
    world.run(30_000.0)
    assert world.is_healthy(), "nothing depends on the wall clock"


def test_a_condition_that_is_not_reached_fails_with_the_seed() -> None:
    world = SimWorld(77)
    with pytest.raises(SimulationFailed, match=r"not in time: pigs was not reached within 10 ms \(seed 77"):
        world.run_until(lambda: False, 10.0, "pigs")


SETTINGS = RunSettings(minutes=0.15, partitions=6)


@pytest.mark.integration
def test_the_same_seed_gives_the_same_run() -> None:
    first_run, again, other = run_seed(11, SETTINGS), run_seed(11, SETTINGS), run_seed(12, SETTINGS)
    assert first_run.is_right, first_run.detail
    assert (first_run.digest, first_run.steps, first_run.virtual_ms) == (again.digest, again.steps, again.virtual_ms)
    assert first_run.digest != other.digest


@pytest.mark.thorough
def test_hashes_addresses_and_the_time_of_day_do_not_matter(tmp_path: Path) -> None:
    program = tmp_path / "digest.py"
    program.write_text(
        "import logging, sys\n"
        "logging.disable(logging.CRITICAL)\n"
        "from kafkalab.simulator.run import RunSettings, run_seed\n"
        "litter = [object() for _ in range(int(sys.argv[1]))]\n"
        "outcomes = run_seed(21, RunSettings(minutes=0.2, partitions=8))\n"
        "print(outcomes.digest, outcomes.steps, outcomes.virtual_ms, outcomes.verdict)\n",
        encoding="utf-8",
    )
    root = Path(__file__).parents[3]

    def start(hash_seed: int) -> subprocess.Popen[str]:
        environment = {**os.environ, "PYTHONHASHSEED": str(hash_seed), "PYTHONPATH": str(root)}
        return subprocess.Popen([sys.executable, str(program), str(hash_seed * 997)], stdout=subprocess.PIPE, text=True, env=environment)

    running = [start(hash_seed) for hash_seed in (1, 2, 3)]
    told = [process.communicate()[0] for process in running]
    assert told[0].split()[3:] == [], f"the run itself went wrong: {told[0]}"
    assert len(set(told)) == 1, told


def test_failures_can_be_pickled() -> None:
    failed = pickle.loads(pickle.dumps(SimulationFailed("lost", "record 7", seed=3, at_ms=12.5)))
    assert (failed.kind, failed.detail, failed.seed, failed.at_ms) == ("lost", "record 7", 3, 12.5)
