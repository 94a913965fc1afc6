"""Tests for causal chains, using handwritten events and ledger entries."""

from typing import Any

import pytest

from kafkalab.analysis.telemetry.ledger import LedgerEntry, LedgerStep
from kafkalab.analysis.telemetry.starvation import StarvationBegan
from kafkalab.analysis.why.entries import trace_entry
from kafkalab.analysis.why.errors import trace_error
from kafkalab.analysis.why.history import EVENTS_PER_CLASS_MAX, EventHistory
from kafkalab.analysis.why.tracer import STEPS_MAX, Tracer
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.engine.telemetry.rules import AppliedRule, Rule, RuleChanged, RuleHit
from kafkalab.engine.telemetry.voice import Voice

CONTROLLER = 101
SILENT = "(No recorded fault explains why node 1 stopped responding.)"
ELECTED = "orders-0 leader 1 → 2, epoch 0 → 1, ISR 1, 2 → 2"
LOSS = LedgerEntry(
    "lost", "orders", 0, 8, 13, 5, "unreplicated", LedgerStep(11e3, 1, 0, 8, "shop"), LedgerStep(20e3, 2, 1, 8), 12e3, acks=1
)


class Story:
    """Times are in seconds."""

    def __init__(self) -> None:
        self.history = EventHistory()

    def add(self, kind: Any, at_s: float, node_id: int = -1, /, **fields: object) -> Any:
        event = kind(at_ms=at_s * 1000, node_id=node_id, **fields)
        self.history.add(event)
        return event

    def cut(self, at_s: float, source: int, *targets: int) -> None:
        for target in targets:
            self.add(ev.LinkCut, at_s, source=source, target=target, both_ways=True, cause="you")

    def change(self, at_s: float, leaders: tuple[int, int], isr: tuple[tuple[int, ...], ...], epoch: int = 1, election: str = "isr") -> Any:
        old = {"old_leader": leaders[0], "old_leader_epoch": epoch - (leaders[0] != leaders[1]), "old_isr": isr[0]}
        new = {"new_leader": leaders[1], "new_leader_epoch": epoch, "new_isr": isr[1]}
        return self.add(ev.PartitionChanged, at_s, CONTROLLER, topic="orders", partition=0, cause="", election=election, **old, **new)

    def fence(self, at_s: float, broker_id: int) -> None:
        self.add(ev.BrokerFenced, at_s, CONTROLLER, broker_id=broker_id, cause="no heartbeat", silent_ms=9_000.0)

    def failover(self) -> Any:
        """The fencing event has a later timestamp than the election. This can happen when both events are in the same commit."""
        self.fence(20.001, 1)
        return self.change(20, (1, 2), ((1, 2), (2,)))

    def step(self, at_s: float, member: MemberStep, node_id: int = 1, **fields: object) -> None:
        self.add(RebalanceStepped, at_s, node_id, group_id="billing", coordinator_epoch=node_id, generation=1, members=(member,), **fields)

    def state(self, at_s: float, old: str, new: str) -> None:
        self.add(ev.GroupStateChanged, at_s, 1, group_id="billing", old_state=old, new_state=new, generation=1, members=1, cause="")

    def hit(self, at_s: float, client_id: str = "shop") -> None:
        self.add(
            RuleHit, at_s, 1, applied=AppliedRule(1, "drop_response"), hits=1, api="Produce", client_id=client_id, subject="", held_id=0
        )

    def line(self, entry: LedgerEntry) -> str:
        tracer = Tracer(self.history, Voice())
        trace_entry(tracer, entry)
        return str(tracer.chain())

    def why(self, what: object) -> list[str]:
        tracer = Tracer(self.history, Voice())
        if isinstance(what, LedgerEntry):
            trace_entry(tracer, what)
        elif isinstance(what, GivenError):
            trace_error(tracer, what, 1)
        elif isinstance(what, ev.Event):
            tracer.trace(what)
        else:
            tracer.rebalances("billing", *what)
        return [f"({step.headline})" if step.is_missing else step.headline for step in tracer.chain().steps]


@pytest.fixture
def story() -> Story:
    return Story()


def error(name: str, subject: str = "orders-0", **numbers: Any) -> GivenError:
    return GivenError(name, "Produce", subject, "", tuple(numbers.items()), 30e3, 30e3)


def test_a_loss_chain_runs_from_the_network_cut_to_the_truncation(story: Story) -> None:
    story.cut(10, 1, 2, CONTROLLER)
    story.failover()
    before = [
        "node 1 is isolated from node 2, node 101",
        "node 1 acknowledged 5 records from shop with acks=1",
        "node 1 fenced",
        ELECTED,
        "node 2 became the leader but was missing the records from offset 8 onward",
    ]
    assert story.why(LOSS) == [*before, "(node 1 has not yet reported that it truncated these records.)"]
    assert story.why(LOSS._replace(step=LOSS.step._replace(at_ms=9.9e3)))[:2] == before[:2]
    story.add(ev.LinkHealed, 30, source=1, target=2, cause="you")
    story.add(ev.LogTruncated, 31, 1, topic="orders", partition=0, from_offset=13, to_offset=8, cause="")
    assert story.why(LOSS) == [*before, "link between node 1 and node 2 healed", "orders-0 on node 1: log truncated to offset 8"]


def test_a_loss_without_events_says_what_is_missing(story: Story) -> None:
    assert story.why(LOSS)[1] == "(The election of node 2 was not recorded.)"


def test_a_loss_by_a_power_failure(story: Story) -> None:
    story.add(ev.NodeKilled, 13, 1, cause="power loss")
    story.add(ev.NodeStarted, 15, 1, role="broker", address="", pid=0)
    story.add(ev.LogRecovered, 16, 1, topic="orders", partition=0, log_end_offset=8, cut_bytes=0)
    assert story.why(LOSS._replace(cause="not_on_disk", acks=-1, other=LedgerStep(20e3, 1, 2, 8))) == [
        "node 1 acknowledged 5 records from shop with acks=all",
        "node 1 killed",
        "node 1 started",
        "node 1 recovered the log for orders-0",
        "node 1 became the leader but was missing the records from offset 8 onward",
    ]


def test_an_unclean_election_goes_back_to_when_the_new_leader_fell_out(story: Story) -> None:
    story.add(ev.NodePaused, 1, 2, cause="you")
    story.fence(10, 2)
    story.change(10, (1, 1), ((1, 2), (1,)), 0, "")
    story.add(ev.NodeKilled, 13, 1, cause="you")
    story.fence(22, 1)
    story.change(22, (1, -1), ((1,), (1,)), 1, "none")
    story.add(ev.SettingsChanged, 25, kind="topic", name="orders", changes=(ev.SettingChange("unclean.leader.election.enable", "true"),))
    chain = story.why(story.change(26, (-1, 2), ((1,), (2,)), 2, "unclean"))
    assert chain[:6] == ["node 2 paused", "node 2 fenced", "orders-0 ISR 1, 2 → 1", "node 1 killed", "node 1 fenced", chain[5]]
    assert "has no leader" in chain[5] and "orders" in chain[6] and "leader none → 2" in chain[7]


@pytest.mark.parametrize("fault", ["healed", "restarted", "other node", "other link", "later"])
def test_a_fault_that_cannot_be_the_cause_is_not_blamed(story: Story, fault: str) -> None:
    if fault == "healed":
        story.cut(1, 1, CONTROLLER)
        story.add(ev.LinkHealed, 2, source=CONTROLLER, target=1, cause="you")
    elif fault == "restarted":
        story.add(ev.NodeKilled, 1, 1, cause="you")
        story.add(ev.NodeStarted, 2, 1, role="broker", address="", pid=0)
    elif fault == "other link":
        story.cut(12, 1, 3)
    else:
        story.add(ev.NodeKilled, *((12, 3) if fault == "other node" else (21, 1)), cause="you")
    assert story.why(story.failover()) == [SILENT, "node 1 fenced", ELECTED]


def test_a_busy_machine_is_named_only_without_another_cause(story: Story) -> None:
    story.add(StarvationBegan, 5, wait_ms=4_000.0)
    election = story.failover()
    assert story.why(election)[0] == "this machine is overloaded"
    story.add(ev.NodeKilled, 11, 1, cause="you")
    assert story.why(election) == ["node 1 killed", "node 1 fenced", ELECTED]


def test_an_election_of_the_quorum(story: Story) -> None:
    story.add(ev.QuorumLeaderElected, 1, 101, epoch=1, votes=(101, 102), cause="")
    story.add(ev.NodeKilled, 10, 101, cause="you")
    story.add(ev.RaftStateChanged, 12, 102, old_state="follower", new_state="prospective", epoch=1, leader_id=101, cause="")
    story.add(ev.RaftStateChanged, 13, 102, old_state="prospective", new_state="candidate", epoch=2, leader_id=-1, cause="")
    story.add(ev.VoteAnswered, 13.1, 103, candidate_id=102, epoch=2, granted=True, pre_vote=False)
    assert story.why(story.add(ev.QuorumLeaderElected, 14, 102, epoch=2, votes=(102, 103), cause="")) == [
        "node 101 killed",
        "node 102 follower → prospective, epoch 1",
        "node 102 prospective → candidate, epoch 2",
        "103 voted for 102, epoch 2",
        "node 102 is the quorum leader, epoch 2",
    ]


def test_a_duplicate_after_a_response_that_a_rule_dropped(story: Story) -> None:
    first, again = LedgerStep(5e3, 1, 0, 3, "shop"), LedgerStep(7e3, 1, 0, 4, "shop")
    entry = LedgerEntry("duplicated", "orders", 0, 4, 5, 1, "no_answer", again, first, acks=1, failed_ms=6e3)
    story.add(RuleChanged, 1, rule_id=1, rule=Rule(drop="response"), change="added")
    story.hit(4.999, "another")
    end = ["shop received no response", "shop sent 1 record again, and node 1 appended it"]
    assert story.why(entry) == ["node 1 appended the first copy", "(No recorded fault explains why this attempt failed.)", *end]
    story.hit(6.001)
    assert story.why(entry) == ["rule 1 added", "node 1 appended the first copy", "Produce from shop: response dropped by rule 1", *end]
    assert story.why(entry._replace(step=again._replace(at_ms=5_999.5)))[-2:] == end, "a quick retry may be stamped first"
    assert story.why(entry._replace(kind="in_doubt", step=first))[1::2] == ["node 1 appended 1 record from shop", end[0]]
    reordered = entry._replace(kind="reordered", other=LedgerStep(5.5e3, 1, 0, 3, "shop"), failed_ms=5e3)
    story.hit(5.001)
    assert story.why(reordered)[2:] == [end[0], "node 1 appended a later batch first", end[1]]


def test_records_that_are_fetched_again_after_a_member_fell_silent(story: Story) -> None:
    fetches = LedgerStep(16e3, 1, 0, 2, "b"), LedgerStep(4e3, 1, 0, 7, "a")
    entry = LedgerEntry("fetched_again", "orders", 0, 2, 7, 5, "new_consumer", *fetches, group="billing")
    assert story.why(entry)[1] == "(No rebalance or offset reset was recorded between the two fetches.)"
    story.step(1, MemberStep("a-1", "active", "a"), is_settled=True)
    story.step(15, MemberStep("a-1", "gone", silent_ms=10_000), removal="no heartbeat")
    story.state(15, "Stable", "PreparingRebalance")
    story.state(15.5, "CompletingRebalance", "Stable")
    assert story.why(entry) == [
        "a had fetched the records before offset 7",
        "(The brokers cannot tell why a stopped responding. It may have crashed, hung or lost its network connection.)",
        "a is no longer a member of billing",
        "billing is rebalancing, generation 1",
        "billing is stable, generation 1",
        "b fetched 5 records again",
    ]


def test_a_repeat_has_a_remedy_unless_a_reset_asked_for_it(story: Story) -> None:
    fetches = LedgerStep(9e3, 1, 0, 2, "a"), LedgerStep(4e3, 1, 0, 7, "a")

    def has_remedy() -> bool:
        tracer = Tracer(story.history, Voice())
        trace_entry(tracer, LedgerEntry("fetched_again", "orders", 0, 2, 7, 5, "new_consumer", *fetches, group="billing"))
        return "idempotently" in tracer.chain().steps[-1].details[-1]

    assert has_remedy()
    story.add(ev.OffsetsReset, 6, 1, group_id="billing", moves=(ev.OffsetMove("orders", 0, 7, 2),))
    assert not has_remedy()


def test_skipped_records_name_the_reset_or_the_deletion(story: Story) -> None:
    entry = LedgerEntry("skipped", "orders", 0, 2, 9, 7, "commit", LedgerStep(9e3, 1), group="billing")
    story.add(ev.OffsetsReset, 9, 1, group_id="billing", moves=(ev.OffsetMove("orders", 0, 2, 9),))
    story.add(ev.SegmentsDeleted, 8, 1, topic="orders", partition=0, count=1, size_bytes=1, log_start_offset=9, cause="retention.ms")
    assert story.why(entry) == ["offsets reset for group billing", "7 records were never delivered to billing"]
    assert story.why(entry._replace(cause="deleted"))[0] == "orders-0 on node 1: 1 old segment deleted, log now starts at offset 9"


def test_a_later_reset_does_not_take_the_place_of_the_cause(story: Story) -> None:
    fetches = LedgerStep(9e3, 1, 0, 2, "a"), LedgerStep(4e3, 1, 0, 7, "a")
    again = LedgerEntry("fetched_again", "orders", 0, 2, 7, 5, "new_consumer", *fetches, group="billing")
    story.add(ev.OffsetsReset, 6, 1, group_id="billing", moves=(ev.OffsetMove("orders", 0, 7, 2),))
    story.add(ev.OffsetsReset, 9.1, 1, group_id="billing", moves=(ev.OffsetMove("orders", 0, 7, 20),))
    assert story.why(again)[1:] == ["offsets reset for group billing", "a fetched 5 records again"]


def test_skipped_records_follow_their_cause_regardless_of_timestamps(story: Story) -> None:
    entry = LedgerEntry("skipped", "orders", 0, 2, 9, 7, "deleted", LedgerStep(9e3, 1), group="billing")
    story.add(ev.SettingsChanged, 8, kind="topic", name="orders", changes=(ev.SettingChange("retention.ms", "1"),))
    story.add(ev.SegmentsDeleted, 9.001, 1, topic="orders", partition=0, count=1, size_bytes=9, log_start_offset=9, cause="retention.ms")
    assert story.line(entry).split(" → ") == [
        "configs changed for topic orders · retention.ms=1",
        "orders-0 on node 1: 1 old segment deleted, log now starts at offset 9 · retention.ms, 9 bytes",
        "7 records were never delivered to billing · the log start offset advanced past these records",
    ]


def test_records_at_the_offsets_of_lost_ones_are_skipped_because_of_the_election(story: Story) -> None:
    fetches = LedgerStep(30e3, 2, 1, 10, "a"), LedgerStep(4e3, 1, 0, 10, "a")
    entry = LedgerEntry("skipped", "orders", 0, 5, 10, 5, "seek", *fetches, group="billing")
    story.failover()
    assert story.why(entry)[-2:] == [ELECTED, "5 records were never delivered to billing"]
    assert story.line(entry).endswith("offsets as the lost records, and the group had already read past those offsets")
    assert story.why(entry._replace(cause="commit", step=LedgerStep(5e3, 1, -1, 10, "a"))) == story.why(entry)
    sought = story.line(entry._replace(start_offset=10, end_offset=15))
    assert ELECTED not in sought and sought.endswith("the consumer changed its position")


def test_a_chain_in_one_line_has_the_details_that_explain(story: Story) -> None:
    story.add(ev.NodeKilled, 13, 1, cause="power loss")
    story.add(ev.NodeStarted, 15, 1, role="broker", address="", pid=0)
    assert "→ node 1 killed · by power loss →" in story.line(LOSS._replace(cause="not_on_disk", other=LedgerStep(20e3, 1, 2, 8)))
    assert "acks=0" in story.line(LOSS._replace(kind="in_doubt", cause="acks_0"))


def test_a_rebalance_without_end_keeps_a_short_chain(story: Story) -> None:
    for second in range(500):
        story.state(second, "CompletingRebalance", "PreparingRebalance")
    chain = story.why((0, 500e3))
    assert len(chain) <= STEPS_MAX and "(Additional group changes are not shown.)" in chain


def test_errors_link_to_the_change_identified_by_their_values(story: Story) -> None:
    assert story.why(error("NOT_LEADER_OR_FOLLOWER")) == ["(No earlier leader change was recorded for this partition.)"]
    story.failover()
    story.add(RuleChanged, 1, rule_id=7, rule=Rule(error="NOT_LEADER_OR_FOLLOWER"), change="added")
    story.add(ev.TopicDeleted, 25, CONTROLLER, topic="old-2")
    failover = [SILENT, "node 1 fenced", ELECTED]
    assert story.why(error("NOT_LEADER_OR_FOLLOWER")) == failover
    assert story.why(error("NOT_LEADER_OR_FOLLOWER", leader_epoch=1)._replace(last_ms=19_999.0)) == failover
    assert story.why(error("NOT_ENOUGH_REPLICAS", replicas=(1, 2), isr=(2,))) == failover
    assert story.why(error("NOT_LEADER_OR_FOLLOWER", rule=7)) == ["rule 7 added"]
    assert story.why(error("UNKNOWN_TOPIC_OR_PARTITION", "old-2")) == ["topic old-2 deleted"]
    assert story.why(error("OFFSET_OUT_OF_RANGE", fetch_offset=3)) == ["(No deletion or truncation of this offset was recorded.)"]
    assert story.why(error("INVALID_REQUIRED_ACKS", "-" + "9" * 5_000)) == []


def test_an_election_of_a_deleted_topic_is_not_a_cause_for_the_recreated_topic(story: Story) -> None:
    story.failover()
    story.add(ev.TopicDeleted, 25, CONTROLLER, topic="orders")
    assert story.why(error("NOT_LEADER_OR_FOLLOWER")) == ["(No earlier leader change was recorded for this partition.)"]


def test_frequent_events_do_not_push_out_rare_ones(story: Story) -> None:
    kill = story.add(ev.NodeKilled, 0, 1, cause="you")
    for second in range(EVENTS_PER_CLASS_MAX + 1):
        story.add(ev.BrokerUnfenced, second, broker_id=1)
    assert story.history.latest(ev.NodeKilled) is kill
    assert len(story.history.find(ev.BrokerUnfenced)) == EVENTS_PER_CLASS_MAX


@pytest.mark.parametrize(("application", "is_blamed"), [("mine.py", True), ("other.py", False)])
def test_a_rule_is_blamed_only_if_it_hit_the_same_application(application: str, is_blamed: bool) -> None:
    story = Story()
    hit = {"applied": AppliedRule(1, "drop_response"), "hits": 1, "client_id": "rdkafka", "subject": "", "held_id": 0}
    hits = [story.add(RuleHit, 10, 1, api=api, application=application, **hit) for api in ("Produce", "Heartbeat")]
    story.step(15, MemberStep("m", "gone", "rdkafka", silent_ms=6_000, application="mine.py"), removal="expired")
    tracer = Tracer(story.history, Voice())
    trace_entry(tracer, LedgerEntry("in_doubt", "orders", 0, 0, 1, 1, "no_answer", LedgerStep(10e3, 1, 0, 0, "rdkafka", "mine.py")))
    tracer.rebalances("billing", 0, 20e3)
    assert [step.event for step in tracer.chain().steps if isinstance(step.event, RuleHit)] == (hits if is_blamed else [])
