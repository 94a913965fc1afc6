"""Tests that a rule is named as the cause for as long as it holds up an application, and no longer."""

import pytest

from kafkalab.analysis.findings.diagnoses.injected import InjectedFault
from kafkalab.analysis.ranking import Rank, ranked_problems
from kafkalab.engine.capture.packing import CLOSED
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.ring import Delivery
from kafkalab.engine.telemetry.rules import AppliedRule, Effect, HeldRequest, Rule, RuleHit, RulesLevel, RuleState
from tests.support.clients.wire import fetch, produce
from tests.unit.analysis.applications.world import WHO
from tests.unit.analysis.requests.rows import fetched, produced, row_of

RULE_ID = 4
SILENT = lv.ConnectionKey(1, 50)
SILENCED_MS = 500.0
WAITING_FOR_RULE = [(Rank.WARNING, "waiting", ["injected-fault"])]


@pytest.fixture
def ruled(working):
    working.diagnoses.append(InjectedFault(working.cluster))
    working.cluster.take_levels({lv.RulesKey(): RulesLevel(rules=(RuleState(RULE_ID, Rule(drop="response", times=1), hits=1),))})
    return working


def silence(world, **changes):
    counters = dict.fromkeys(("bytes_in", "bytes_out", "requests", "produced_bytes", "fetched_bytes", "in_flight"), 1)
    texts = dict.fromkeys(("software", "address", "listener", "last_error", "group_id"), "")
    facts = {"client_id": world.client_id, "silenced_by_rule": RULE_ID, "silenced_api": "Produce", "silenced_ms": SILENCED_MS, **WHO}
    level = lv.ConnectionLevel(peer_node_id=-1, apis=(), acks=-1, producer_id=-1, **counters, **texts, **(facts | changes))
    world.cluster.take_levels({SILENT: level})


def hit(world, effect):
    details = {"hits": 1, "api": "Produce", "client_id": world.client_id, "subject": "", "held_id": 0}
    world.event(RuleHit, node_id=1, applied=AppliedRule(RULE_ID, effect), **details, **WHO)


def write(delivery=Delivery.DELIVERED, **connection):
    connection = {"id": 51, "opened_ms": SILENCED_MS + 1} | connection
    return row_of(produce("payments", b"paid"), produced("payments", 0), delivery=delivery, connection=connection)


def remove_rule(world):
    world.cluster.take_levels({lv.RulesKey(): None})


def outline(world):
    problems = ranked_problems([world.summary], world.findings.values())
    return [(problem.rank, problem.state, [finding.kind for finding in problem.findings]) for problem in problems]


@pytest.mark.parametrize("is_removed", [False, True])
def test_a_silent_connection_is_the_only_problem_for_as_long_as_it_is_open(ruled, is_removed):
    ruled.receive()
    hit(ruled, Effect.DROP_RESPONSE)
    silence(ruled)
    if is_removed:
        remove_rule(ruled)
    assert ruled.run(120, ruled.arrive) == ["waiting"]
    assert outline(ruled) == WAITING_FOR_RULE
    assert ruled.cluster.excuses("billing.py")


def test_the_finding_blames_no_record_and_offers_to_end_the_fault(ruled, snapshot):
    silence(ruled)
    ruled.run(1)
    finding = ruled.findings["injected-fault"]
    assert finding.offset == -1
    assert not finding.is_warning
    assert finding.action.command == "remove_rule"
    assert dict(finding.action.arguments) == {"rule_id": RULE_ID, "disconnect": True}
    assert finding.text == snapshot


@pytest.mark.parametrize("changes", [{"application": "shop.py"}, {"silenced_by_rule": -1}])
def test_other_connections_excuse_nothing(ruled, changes):
    silence(ruled, **changes)
    assert ruled.work(2) == ["ok"]
    assert outline(ruled) == []


@pytest.mark.parametrize("keeps_connection", [False, True])
def test_a_client_that_has_reconnected_is_to_blame_for_its_next_hang(ruled, keeps_connection):
    hit(ruled, Effect.DROP_REQUEST)
    silence(ruled)
    ruled.run(2)
    if not keeps_connection:
        ruled.cluster.take_levels({SILENT: None})
    ruled.send(write())
    assert ruled.work(15) == ["ok"]
    assert outline(ruled) == []
    assert not ruled.cluster.excuses("billing.py")
    ruled.run(60, ruled.receive)
    assert outline(ruled) == [(Rank.ERROR, "stuck", ["no-progress"])]


@pytest.mark.parametrize(
    ("changes", "row"),
    [
        pytest.param({}, write(node_id=2), id="another node"),
        pytest.param({}, write(opened_ms=SILENCED_MS), id="an older connection"),
        pytest.param({}, write(Delivery.LOST), id="no response"),
        pytest.param({}, row_of(fetch("orders"), fetched("orders", b""), connection={"opened_ms": SILENCED_MS + 1}), id="another API"),
        pytest.param({"client_id": "mailer"}, write(), id="another client"),
        pytest.param({"instance": "99"}, write(), id="another instance"),
    ],
)
def test_other_work_does_not_show_that_the_client_has_reconnected(ruled, changes, row):
    silence(ruled, **changes)
    ruled.send(row)
    ruled.run(1)
    assert outline(ruled) == WAITING_FOR_RULE


def test_a_held_request_is_the_problem_until_it_is_released(ruled):
    numbers = dict.fromkeys(("id", "node_id", "connection_id", "correlation_id", "version", "since_ms", "gives_up_ms"), 1)
    held = HeldRequest(rule_id=RULE_ID, api="Produce", client_id="pay-api", subject="", timeout_setting="", fields=(), **numbers, **WHO)
    ruled.cluster.take_levels({lv.HeldKey(1, 1): held})
    ruled.run(60, ruled.receive)
    assert outline(ruled) == WAITING_FOR_RULE
    ruled.cluster.take_levels({lv.HeldKey(1, 1): None})
    ruled.work(1)
    assert "injected-fault" not in ruled.findings


def test_injected_errors_are_the_problem_until_their_rule_is_removed(ruled):
    ruled.run(5, lambda: hit(ruled, Effect.ERROR))
    assert outline(ruled) == WAITING_FOR_RULE
    remove_rule(ruled)
    ruled.run(1)
    assert outline(ruled) == []


def test_closing_the_silenced_connection_ends_the_wait(ruled):
    silence(ruled)
    ruled.run(2)
    closed = write()
    closed.api_key = CLOSED
    closed._rare = closed._rare._replace(rule=AppliedRule(RULE_ID, Effect.DROP_RESPONSE))
    ruled.send(closed)
    ruled.cluster.take_levels({SILENT: None})
    assert ruled.work(5) == ["ok"]


def test_an_old_rule_does_not_excuse_a_hang_forever(ruled):
    hit(ruled, Effect.ERROR)
    ruled.run(100, ruled.receive)
    assert outline(ruled) == [(Rank.ERROR, "stuck", ["no-progress"])]


def test_a_rule_does_not_explain_a_hang_that_began_before_it(ruled):
    ruled.run(60, ruled.receive)
    silence(ruled)
    ruled.run(1)
    assert outline(ruled) == [(Rank.ERROR, "stuck", ["no-progress"]), (Rank.WARNING, None, ["injected-fault"])]


def test_the_finding_ends_with_the_application(ruled):
    ruled.run(5, lambda: hit(ruled, Effect.ERROR))
    ruled.exit(0)
    ruled.run(1)
    assert outline(ruled) == []


def test_one_injected_error_that_is_retried_at_once_holds_up_nothing(ruled):
    assert ruled.run(1, ruled.process, lambda: hit(ruled, Effect.ERROR)) == ["ok"]
