"""Tests that rules in random simulator runs match requests, and that the guarantees still hold."""

import pytest

from kafkalab.engine.telemetry.rules import RuleHit
from kafkalab.simulator.run import RunSettings, run_seed
from kafkalab.simulator.world.world import SimWorld

pytestmark = pytest.mark.usefixtures("quiet_nodes")


@pytest.mark.thorough
def test_random_rules_hit_and_nothing_is_lost_or_doubled() -> None:
    settings = RunSettings(minutes=0.7, partitions=2, producers=2, transactors=1, kinds=("rule", "rule_for_nodes"))
    effects: set[str] = set()
    for seed in range(1, 20):
        outcomes = run_seed(seed, settings)
        assert outcomes.is_right, f"seed {seed}: {outcomes.detail}"
        effects |= {timed.event.applied.effect for timed in outcomes.events if isinstance(timed.event, RuleHit)}
        if len(effects) >= 4:
            return
    pytest.fail(f"only {effects} have hit")


def test_a_rule_outlives_a_restart() -> None:
    world = SimWorld(1, brokers=1, controllers=1)
    world.start()
    world.add_rule("BrokerHeartbeat", from_nodes=True, delay_ms=1, times=3)
    world.restart(101)
    world.run_until(lambda: world.rules()[0].is_spent, 60_000.0, "three hits")
    world.run(10_000.0)
    assert world.rules()[0].hits == 3
    last = world.add_rule("Fetch", close=True)
    changed = world.add_rule("Produce", close=True, replaces=world.rules()[0].id)
    assert world.rules() == [changed, last]


@pytest.mark.parametrize("disconnect", [False, True])
def test_removing_a_rule_closes_the_connection_that_it_silenced_only_on_request(disconnect: bool) -> None:
    world = SimWorld(1, brokers=1, controllers=1)
    world.start()
    rule = world.add_rule("BrokerHeartbeat", from_nodes=True, drop="response", times=1)
    world.run_until(lambda: world.rules()[0].is_spent, 60_000.0, "a hit")
    world.run(100.0)
    world.remove_rule(rule.id, disconnect=disconnect)
    world.run(100.0)
    silenced = [each for each in world.nodes[101].node.rules._connections() if each.silenced_by_rule == rule.id]
    assert len(silenced) == int(not disconnect)
