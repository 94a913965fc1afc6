"""Tests for judging each group alone when one name may hide several programs."""

import pytest

from kafkalab.analysis.applications.identities import may_be_several_programs
from kafkalab.analysis.applications.parts import group_part
from kafkalab.analysis.applications.state import Verdict
from kafkalab.cluster.queries.application_names import summaries_named
from tests.unit.analysis.applications.hidden_clients import HiddenClients

BILLING = "rdkafka [billing]"
SHIPPING = "rdkafka [shipping]"


@pytest.fixture
def clients():
    clients = HiddenClients()
    clients.join("billing")
    clients.join("shipping")
    return clients


@pytest.mark.parametrize(
    ("who", "expected"),
    [
        ({}, True),
        ({"application": "rdkafka@10.0.0.5", "instance": "10.0.0.5", "known_by": "address"}, True),
        ({"application": "producer", "client_id": "producer-1"}, True),
        ({"application": "rdkafka@10.0.0.5", "instance": "10.0.0.5", "known_by": "container"}, False),
        ({"application": "checkout", "client_id": "checkout"}, False),
        ({"application": "consumer-billing", "client_id": "consumer-billing-1"}, False),
        ({"application": "consumer-1", "client_id": "consumer-1"}, False),
    ],
)
def test_only_a_default_id_at_a_shared_address_may_be_several_programs(who, expected):
    clients = HiddenClients(**who)
    clients.join("billing")
    assert may_be_several_programs(clients.application) is expected


def test_each_group_has_a_summary_with_its_own_label(clients):
    assert {name: (summary.label, summary.groups) for name, summary in clients.settle().items()} == {
        BILLING: ("billing", ("billing",)),
        SHIPPING: ("shipping", ("shipping",)),
        "rdkafka": ("rdkafka", ()),
    }


def test_a_part_is_one_program(clients):
    assert not may_be_several_programs(group_part(clients.application, "billing", clients.now_ms))


def test_a_group_whose_consumer_has_disconnected_has_exited_alone(clients):
    clients.disconnect("billing")
    assert clients.settle(1)[BILLING].is_running
    summaries = clients.settle(10)
    assert summaries[BILLING].status == "exited"
    assert summaries[SHIPPING].status == "ok"


def test_a_cause_decides_only_the_status_of_its_group(clients):
    clients.settle()
    clients.tracker.take_causes([("rdkafka", Verdict("failing", "", group="billing"))], clients.now_ms)
    assert [name for name, summary in clients.tracker.summaries.items() if summary.status == "failing"] == [BILLING]


def test_writes_belong_to_no_group():
    clients = HiddenClients()
    clients.join("billing")
    assert list(clients.settle()) == ["rdkafka"]
    clients.application.writing("invoices").counts["acknowledged"] = 3
    assert {name: len(summary.writes) for name, summary in clients.settle().items()} == {BILLING: 0, "rdkafka": 1}


def test_only_one_summary_says_that_the_clients_cannot_be_told_apart(clients, snapshot):
    assert {name: str(summary) for name, summary in clients.settle().items()} == snapshot


@pytest.mark.parametrize(("name", "selected"), [("rdkafka", {"rdkafka", BILLING, SHIPPING}), (BILLING, {BILLING}), ("billing", {BILLING})])
def test_the_shared_name_selects_all_parts(clients, name, selected):
    assert summaries_named(name, clients.settle()) == selected


def test_a_part_gives_up_a_label_that_an_application_has(clients):
    clients.settle()
    clients.join("other", application="billing.py", client_id="pay")
    summaries = clients.settle()
    assert summaries["billing.py"].label == "billing"
    assert summaries[BILLING].label == BILLING


def test_the_parts_are_forgotten_with_their_application(clients):
    clients.settle()
    clients.tracker.forget(["rdkafka"])
    assert not clients.tracker.summaries


def test_a_container_is_one_application_that_is_labeled_by_the_best_name_known():
    name = "rdkafka@172.18.0.5"
    container = HiddenClients(application=name, instance="172.18.0.5", known_by="container")
    container.join("billing")
    assert container.settle()[name].label == "billing"
    container.join("shipping")
    assert {summary.label for summary in container.settle().values()} == {name}
    container.join("audit", client_id="checkout")
    assert container.settle()[name].label == "checkout"
    assert container.settle()[name].instances[0].known_by == "container"
