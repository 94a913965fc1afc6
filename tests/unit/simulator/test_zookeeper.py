"""Tests for simulator runs in ZooKeeper mode and during migration. ``kafkalab simulate --zookeeper 3`` runs more."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.telemetry.events import LinkCut
from kafkalab.engine.telemetry.migration import MigrationStep
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, EnsembleLeaderElected
from kafkalab.simulator.checks.history import History
from kafkalab.simulator.clients import SimProducer
from kafkalab.simulator.faults.nemesis import Episode
from kafkalab.simulator.run import run_seed
from kafkalab.simulator.timeline import lines, read_timeline, write_timeline
from kafkalab.simulator.zookeeper.faults import ZOOKEEPER_KINDS
from kafkalab.simulator.zookeeper.invariants import ZooKeeperInvariants
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld
from tests.support.thorough import thorough_except
from tests.unit.simulator.planted_zookeeper import SMALL

pytestmark = pytest.mark.usefixtures("quiet_nodes")

BRIEF = replace(SMALL, minutes=0.12)
TP = TopicPartition("orders", 0)


@pytest.fixture
def watched() -> Iterator[ZooKeeperInvariants]:
    """A cluster with one partition, replicated on brokers 1, 2 and 3. A producer has been writing to the partition for two seconds."""
    with closing(ZooKeeperWorld(1, config={"zookeeper.session.timeout.ms": "2000", "replica.lag.time.max.ms": "1500"})) as world:
        invariants = ZooKeeperInvariants(world)
        world.start()
        world.create_topic("orders", assignments={0: (1, 2, 3)})
        producer = SimProducer(world, "producer", History(), [TP], rate=10.0, is_idempotent=False)
        producer.start()
        world.run(2_000.0)
        producer.stop()
        world.run_until(lambda: producer.is_done)
        yield invariants


def test_a_broker_that_is_isolated_from_zookeeper_alone_loses_its_partitions(watched: ZooKeeperInvariants) -> None:
    world = watched.world
    world.isolate(1, "zookeeper")
    assert {(fault.source, fault.target) for fault in world.network.faults if fault.source == 1} == {(1, 201), (1, 202), (1, 203)}
    world.run_until(lambda: world.leader(*TP) == 2)
    world.heal(1, "zookeeper")
    assert not world.network.faults
    world.run_until(world.is_healthy)


def test_the_last_isr_member_may_lose_records_on_power_loss(watched: ZooKeeperInvariants) -> None:
    world, before = watched.world, watched.world.high_watermark(*TP)
    for follower in (2, 3):
        world.stop(follower)
    world.run_until(lambda: world.isr(*TP) == (1,))
    world.power_loss(1)
    for node_id in (2, 3, 1):
        world.restart(node_id)
    world.run(5_000.0)
    world.run_until(world.is_healthy)
    world.check_ends()
    assert world.high_watermark(*TP) < before
    assert watched.registrations.unclean_partitions == {TP}


@pytest.mark.exhaustive
@pytest.mark.parametrize("kind", thorough_except(ZOOKEEPER_KINDS, "blackout", "depose"))
def test_each_fault_has_its_effect(kind: str) -> None:
    # An amount of 1 makes each fault target the leader or the controller.
    outcomes = run_seed(1, BRIEF, [Episode(kind, 1_000.0, 4_000.0, (), 1)])
    assert outcomes.is_right, outcomes.detail
    assert outcomes.zookeeper_writes > 5 and outcomes.acknowledged > 5
    events = [timed.event for timed in outcomes.events]
    if kind in ("cut_zookeeper", "depose"):
        assert sum(isinstance(event, ControllerElectionStepped) and event.step == "won" for event in events) == 2
    elif kind == "cut_zookeeper_clients":
        assert any(isinstance(event, LinkCut) and event.target == CLIENTS for event in events)
    else:
        assert sum(isinstance(event, EnsembleLeaderElected) for event in events) >= 2


@pytest.mark.integration
@pytest.mark.parametrize(("migration", "last"), [("forwards", MigrationStep.STOP_ZOOKEEPER), ("back", MigrationStep.REMOVE_CONTROLLERS)])
def test_a_migration_comes_to_its_end_and_has_a_timeline(migration: str, last: MigrationStep, tmp_path: Path) -> None:
    settings = replace(BRIEF, migration=migration, controllers=1)
    outcomes = run_seed(1, settings, [])
    assert outcomes.is_right, outcomes.detail
    write_timeline(tmp_path / "run.json", outcomes, settings)
    timeline = read_timeline(tmp_path / "run.json")
    text = "\n".join(lines(timeline))
    assert timeline.settings == settings
    assert f"> migration: {last}" in text and "EnsembleLeaderElected" in text and "MetadataCopied" in text


@pytest.mark.thorough
def test_a_run_does_not_depend_on_the_order_of_sets() -> None:
    code = (
        "from kafkalab.simulator.run import RunSettings, run_seed\n"
        "outcomes = run_seed(2, RunSettings(minutes=0.4, partitions=3, rate=3, is_wide=True, zookeeper=3, migration='back'))\n"
        "print(outcomes.is_right, outcomes.digest)"
    )

    def run(hash_seed: str) -> str:
        environment = {**os.environ, "PYTHONHASHSEED": hash_seed}
        return subprocess.run([sys.executable, "-c", code], env=environment, capture_output=True, text=True, check=True).stdout

    first = run("1")
    assert first.startswith("True ") and run("2") == first


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--zookeeper 2", "must be 1, 3 or 5"),
        ("--migration forwards", "--migration requires ZooKeeper"),
        ("--faults kill,depose", "The fault depose requires ZooKeeper"),
        ("--zookeeper 3 --migration sideways", "Unknown migration 'sideways'"),
        ("--zookeeper 3 --group-protocol consumer", "only the classic group protocol"),
        ("--zookeeper 3 --config tickTime=soon", "tickTime cannot be 'soon'"),
    ],
)
def test_options_that_do_not_fit_are_rejected(options: str, message: str) -> None:
    result = CliRunner().invoke(commands, ["simulate", "--seed", "1", *options.split()])
    assert result.exit_code == 2 and message in result.output


@pytest.mark.integration
def test_the_command_runs_a_seed_with_one_server() -> None:
    result = CliRunner().invoke(commands, "simulate --zookeeper 1 --seed 1 --minutes 0.05 --partitions 1 --narrow --faults elect")
    assert result.exit_code == 0 and "acknowledged by ZooKeeper" in result.output, result.output
