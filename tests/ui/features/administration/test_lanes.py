"""Tests for the chart rows (lanes) that are built from a real coordinator's events. The tests use a manual clock."""

from dataclasses import replace
from math import inf

import pytest

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import GroupStateChanged
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel
from kafkalab.engine.telemetry.rebalances import MemberStep, Phase, RebalanceStepped
from kafkalab.ui.features.groups.lanes import cause_of, chart_of, counterpart_of, partition_words, style_of
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.rebalances import RebalanceLog
from kafkalab.ui.model.state.groups import Groups
from tests.unit.engine.coordinator.lab import Lab, assignment


def log_of(lab: Lab) -> RebalanceLog:
    log = RebalanceLog()
    for event in lab.sink.events:
        if isinstance(event, RebalanceStepped):
            log.step(event)
    return log


def lanes(lab: Lab) -> list[tuple[str, float, float, str]]:
    last = log_of(lab).rebalances[-1]
    return [
        (lane.title, span.start_ms - last.began_ms, span.end_ms - last.began_ms, span.words)
        for lane in chart_of(last, {}).lanes
        for span in lane.spans
    ]


def test_a_classic_member_dies() -> None:
    lab = Lab()
    (first, second, _), generation = lab.stable_group(count=3)
    lab.clock.advance(9000)
    for member in (first, second):
        lab.beat("g", generation, member)
    lab.clock.advance(1300)
    lab.join("g", first)
    assert ("Group", 300, inf, "waiting for c1") in lanes(lab)
    lab.clock.advance(1400)
    lab.join("g", second)
    lab.clock.advance(20)
    lab.sync("g", generation + 1, first, {first: assignment(("orders", [0, 1, 2]))})
    assert lanes(lab) == [
        ("orders-0", -inf, 300, "c0"),
        ("orders-0", 300, 1720, "no owner"),
        ("orders-0", 1720, inf, "c0"),
        ("orders-1", -inf, 1700, "c1"),
        ("orders-1", 1700, 1720, "no owner"),
        ("orders-1", 1720, inf, "c0"),
        ("orders-2", -inf, -10_000, "c2"),
        ("orders-2", -10_000, 0, "no heartbeat from c2"),
        ("orders-2", 0, 1720, "no owner"),
        ("orders-2", 1720, inf, "c0"),
        ("Group", 0, 300, "waiting for c0, c1"),
        ("Group", 300, 1700, "waiting for c1"),
        ("Group", 1700, 1720, "waiting for the assignment"),
    ]
    assert "c2: no heartbeat" in cause_of(log_of(lab).rebalances[-1], {})


@pytest.mark.parametrize(
    ("delay_ms", "words"),
    [(0, "waiting for the assignment"), (3000, "waiting for the first assignment (group.initial.rebalance.delay.ms)")],
)
def test_the_initial_delay_is_named_only_where_it_is_set(delay_ms: int, words: str) -> None:
    lab = Lab(group_initial_rebalance_delay_ms=str(delay_ms))
    lab.join_twice()
    lab.clock.advance(20)
    assert [said for member, *_, said in lanes(lab) if member] == [words]


def test_a_partition_is_handed_over_with_the_consumer_protocol() -> None:
    lab = Lab()
    topic_id = lab.add_topic("pair", 2).topic_id
    epochs: dict[str, int] = {}

    def beat(after_ms: int, member: str, *owned: int) -> None:
        lab.clock.advance(after_ms)
        body = {"group_id": "g", "member_id": member, "member_epoch": epochs.get(member, 0), "rebalance_timeout": 60_000}
        body |= {"subscribed_topic_names": ["pair"], "topic_partitions": [{"topic_id": topic_id, "partitions": owned}] if owned else []}
        epochs[member] = lab.call(ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, body, client_id=member).member_epoch

    beat(0, "a")
    beat(5000, "b")
    beat(700, "a", 0, 1)
    beat(50, "a", 0)
    beat(4000, "b")
    assert lanes(lab) == [
        ("pair-0", -inf, inf, "a"),
        ("pair-1", -inf, 750, "a"),
        ("pair-1", 750, 4750, "no owner"),
        ("pair-1", 4750, inf, "b"),
        ("Group", 0, 750, "waiting for a"),
        ("Group", 750, 4750, "waiting for a heartbeat from b"),
    ]
    beat(40_000, "a", 0)
    beat(6000, "a", 0)
    assert {("pair-1", -45_000, 0, "no heartbeat from b"), ("pair-1", 0, 1000, "no owner")} <= set(lanes(lab))


@pytest.mark.parametrize("returns", [True, False])
def test_a_static_member_is_away_and_only_its_expiry_is_a_rebalance(returns: bool) -> None:
    lab = Lab()
    lab.add_topic("single", 1)

    def beat(member: str, epoch: int) -> None:
        body = {"group_id": "g", "member_id": member, "member_epoch": epoch, "instance_id": "fixed", "rebalance_timeout": 60_000}
        lab.call(ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, body | {"subscribed_topic_names": ["single"], "topic_partitions": []})

    def model() -> tuple[Groups, list[float]]:
        groups, measured = Groups(), []
        for event in lab.sink.events:
            if isinstance(event, RebalanceStepped):
                groups.stepped(event, ChangeSet())
            elif isinstance(event, GroupStateChanged):
                measured.append(groups.state_changed(event, ChangeSet()))
        return groups, measured

    beat("old", 0)
    lab.clock.advance(1000)
    beat("old", -2)
    assert lanes(lab) == [("single-0", -inf, 0, "fixed"), ("single-0", 0, inf, "fixed is away")]
    assert not model()[0].groups["g"].is_rebalancing
    lab.clock.advance(2300 if returns else 60_000)
    if returns:
        beat("new", 0)
        assert lanes(lab)[1:] == [("single-0", 0, 2300, "fixed is away"), ("single-0", 2300, inf, "fixed")]
        assert model()[1][-1] == -1
    assert log_of(lab).is_absence is returns


def test_eager_pauses_every_partition_and_cooperative_only_those_that_move(snapshot: object) -> None:
    log, places = RebalanceLog(), tuple(("orders", number) for number in range(4))

    def stepped(at_ms: float, phase: Phase, **owned: tuple[tuple[str, int], ...]) -> None:
        members = tuple(MemberStep(name, phase, name, held) for name, held in owned.items())
        log.step(
            RebalanceStepped(
                node_id=1, at_ms=at_ms, group_id="g", coordinator_epoch=0, generation=1, members=members, is_settled=phase == "active"
            )
        )

    stepped(0, "active", a=places)
    stepped(1000, "joining", a=(), b=())
    stepped(3000, "active", a=places[:2], b=places[2:])
    stepped(4000, "active", a=places)
    stepped(5000, "joining", a=places, b=())
    stepped(7000, "active", a=places[:2], b=())
    stepped(7010, "joining", a=places[:2], b=())
    stepped(9000, "active", a=places[:2], b=places[2:])
    _, eager, _, cooperative = log.rebalances
    assert (style_of(eager), style_of(cooperative)) == ("eager", "cooperative")
    charts = [chart_of(rebalance, {}) for rebalance in (eager, cooperative)]
    paused_ms = [
        [sum(span.end_ms - span.start_ms for span in lane.spans if span.kind == "unowned") for lane in chart.lanes[:4]] for chart in charts
    ]
    assert paused_ms == [[2000] * 4, [0, 0, 2000, 2000]]
    assert counterpart_of(cooperative, list(log.rebalances)[:3]) is eager and counterpart_of(eager, [eager]) is None
    assert [(chart.title, chart.summary) for chart in charts] == snapshot


def test_a_new_coordinator_cuts_a_rebalance_short() -> None:
    lab = Lab()
    lab.stable_group()
    stable = lab.sink.levels[GroupKey("g")]
    assert isinstance(stable, GroupLevel)
    lab.join_twice()
    log = log_of(lab)
    log.observe(stable, 1)
    log.observe(replace(stable, coordinator_epoch=9), 2)
    assert (log.rebalances[-1].ended_ms, log.rebalances[-1].is_cut_short) == (2, True)


def test_names() -> None:
    assert partition_words([("b", 1), *(("a", number) for number in (7, 0, 1, 2))]) == "a 0–2, 7 · b 1"


def test_a_member_known_only_to_the_old_coordinator_does_not_block_others() -> None:
    def stepped(at_ms: float, epoch: int, *members: MemberStep, is_settled: bool = False) -> None:
        log.step(
            RebalanceStepped(
                node_id=epoch, at_ms=at_ms, group_id="g", coordinator_epoch=epoch, generation=1, members=members, is_settled=is_settled
            )
        )

    def member(name: str, phase: Phase) -> MemberStep:
        return MemberStep(name, phase, name)

    log = RebalanceLog()
    stepped(0, 1, member("quick", "active"), member("slow", "active"), is_settled=True)
    stepped(1000, 1, member("lost", "joining"))
    stepped(1100, 1, member("quick", "joining"))
    stepped(2000, 2, member("new", "joining"))
    stepped(5000, 2, member("slow", "joining"))
    stepped(5020, 2, *(member(name, "active") for name in ("quick", "slow", "new")), is_settled=True)
    waits = chart_of(log.rebalances[-1], {}).lanes[-1].spans
    assert [span[1:] for span in waits[1:]] == [(1100, 5000, "waiting for slow"), (5000, 5020, "waiting for the assignment")]
