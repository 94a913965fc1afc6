"""Tests for the applications that are remembered from before the cluster's start, and for forgetting applications."""

from dataclasses import replace

import pytest

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, InstanceSummary, TopicReads, TopicWrites
from kafkalab.analysis.telemetry.findings import FindingsKey, FindingsLevel
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.flow.project_scene import NodeId, project_graph
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import NOT_RUNNING
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import GroupPartition, Partition, Topic
from kafkalab.ui.model.core.lag import Lag
from kafkalab.ui.model.listings.lags import application_lag
from kafkalab.ui.model.listings.remembered import to_remember
from kafkalab.ui.model.listings.tools import is_tool
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.state.application_memory import LatestRun
from kafkalab.ui.model.state.remembered_services import command_id
from tests.support.window.run_samples import RUN_ID, run
from tests.ui.model.listings.test_findings import finding
from tests.ui.model.state.test_applications import group

BILLING = RememberedApplication(name="billing/main.py", label="billing", groups=("invoicing",), reads=("orders",), writes=("invoices",))
NODE = NodeId("application", BILLING.name)


def apply(model: ClusterModel, levels: dict | None = None) -> ChangeSet:
    return model.apply([], levels or {}, 0, model.now_ms + 1_000)


def summary(name: str = BILLING.name, *, pid: str = "70", ended_ms: float | None = None, **fields: object) -> dict:
    instances = (InstanceSummary(pid, ended_ms=ended_ms),)
    status = "ok" if ended_ms is None else "exited"
    return {ApplicationKey(name): ApplicationSummary(name=name, status=status, instances=instances, ended_ms=ended_ms, **fields)}


def forget(model: ClusterModel, name: str) -> None:
    model.memory.forget(name, LatestRun.of(model.applications[name]))
    apply(model)


@pytest.fixture
def model() -> ClusterModel:
    model = ClusterModel()
    for name in ("orders", "invoices"):
        model.topics[name] = Topic(name, partitions={0: Partition(name, 0)})
    model.memory.remember([BILLING])
    apply(model, {lv.GroupKey("invoicing"): replace(group(), state="Empty")})
    return model


def test_a_remembered_application_is_listed_as_not_running(model: ClusterModel) -> None:
    application = model.applications[BILLING.name]
    assert application.label == "billing"
    assert application.groups == ("invoicing",)
    assert application.shown_status().sign is NOT_RUNNING
    assert not application.shown_status().is_notable


def test_the_graph_has_its_edges_and_no_mark(model: ClusterModel) -> None:
    graph = project_graph(model, RankedList(model))
    assert graph.edges.keys() == {(NodeId("topic", "orders"), NODE), (NODE, NodeId("topic", "invoices"))}
    assert graph.nodes[NODE].warning == ""


@pytest.mark.parametrize(("waiting", "expected"), [(0, None), (7, Lag(7, is_offset_lag=True))])
def test_its_only_lag_is_what_waits_for_its_group(model: ClusterModel, waiting: int, expected: Lag | None) -> None:
    model.groups["invoicing"].partitions[TopicPartition("orders", 0)] = GroupPartition(
        "orders", 0, committed=3, sampled=(3, 3 + waiting), lag=waiting
    )
    assert application_lag(model, model.applications[BILLING.name]) == expected


def test_it_causes_no_update_while_nothing_changes(model: ClusterModel) -> None:
    assert Part.APPLICATIONS not in apply(model, {lv.GroupKey("other"): group()})


def test_the_graph_keeps_its_shape_when_it_connects(model: ClusterModel) -> None:
    shape = project_graph(model, RankedList(model)).shape
    apply(model, summary(label="billing", reads=(TopicReads("orders"),)))
    graph = project_graph(model, RankedList(model))
    assert graph.shape == shape
    assert [edge for edge, traffic in graph.edges.items() if traffic.is_remembered] == [(NODE, NodeId("topic", "invoices"))]


def test_earlier_writes_are_not_claimed_for_a_running_application(model: ClusterModel) -> None:
    apply(model, summary())
    assert model.applications[BILLING.name].is_running
    assert model.applications[BILLING.name].writes == {}


def test_what_the_cluster_has_not_reported_yet_is_hidden_but_kept() -> None:
    model = ClusterModel()
    model.memory.remember([BILLING])
    apply(model)
    assert model.applications[BILLING.name].reads == {}
    assert to_remember(model) == [BILLING]


def test_new_topics_are_added_to_the_earlier_ones(model: ClusterModel) -> None:
    apply(model, summary(label="billing", writes=(TopicWrites("orders"),)))
    assert to_remember(model) == [replace(BILLING, writes=("orders", "invoices"))]


def test_a_short_run_does_not_turn_a_remembered_service_into_a_script(model: ClusterModel) -> None:
    apply(model, summary(ended_ms=1_500))
    assert not is_tool(model.applications[BILLING.name])


@pytest.mark.parametrize(("name", "ended_ms"), [("import.py", 1_500), ("kcat", None), ("your-producer", None), ("demo-shop", None)])
def test_tools_and_scripts_without_a_group_are_not_remembered(model: ClusterModel, name: str, ended_ms: float | None) -> None:
    apply(model, summary(name, ended_ms=ended_ms, writes=(TopicWrites("orders"),)))
    assert to_remember(model) == [BILLING]


def test_a_tool_is_listed_only_while_its_group_exists(model: ClusterModel) -> None:
    model.memory.remember([RememberedApplication(name="kcat", is_tool=True, groups=("peek",))])
    apply(model, {lv.GroupKey("peek"): group()})
    assert "kcat" in model.applications
    apply(model, {lv.GroupKey("peek"): None})
    assert "kcat" not in model.applications


def test_a_label_goes_to_the_application_that_has_connected(model: ClusterModel) -> None:
    apply(model, summary("billing.js", label="billing"))
    assert {name: each.label for name, each in model.applications.items()} == {"billing.js": "billing", BILLING.name: BILLING.name}


def test_a_part_of_clients_that_cannot_be_told_apart_is_not_listed_beside_them(model: ClusterModel) -> None:
    model.memory.remember([RememberedApplication(name="rdkafka [audit]", part_of="rdkafka", groups=("audit",))])
    apply(model, {lv.GroupKey("audit"): group()} | summary("rdkafka", groups=("audit",)))
    assert model.applications.keys() == {BILLING.name, "rdkafka"}


def remember_service(model: ClusterModel, service: str, **fields) -> str:
    name = f"shop.jar [{service}]"
    model.memory.remember([RememberedApplication(name=name, part_of="shop.jar", service=service, **fields)])
    return name


def test_the_only_running_service_keeps_its_remembered_name(model: ClusterModel) -> None:
    audit = remember_service(model, "audit", groups=("audit",))
    mail = remember_service(model, "mail", groups=("mail",))
    apply(model, {lv.GroupKey("audit"): group()} | summary("shop.jar", groups=("audit",)))
    assert {name: each.is_running for name, each in model.applications.items()} == {BILLING.name: False, audit: True, mail: False}


def test_producers_keep_their_names_in_whatever_order_they_start(model: ClusterModel) -> None:
    runs = run(command=("shop", "seed"))
    remember_service(model, "orders-producer")
    seed = remember_service(model, "orders-producer #2", command_ids=tuple(map(command_id, runs.values())))
    published = ApplicationSummary(name="shop.jar", service="orders-producer", status="ok", run_ids=(RUN_ID,))
    apply(model, runs | {ApplicationKey(published.key): published})
    assert [name for name, each in model.applications.items() if each.tracked_runs] == [seed]


def test_a_remembered_program_gives_way_to_its_services(model: ClusterModel) -> None:
    published = ApplicationSummary(name=BILLING.name, service="invoicing", status="ok", groups=("invoicing",))
    apply(model, {lv.GroupKey("invoicing"): group(), ApplicationKey(published.key): published})
    assert model.applications.keys() == {published.key}
    assert [each.name for each in to_remember(model)] == [published.key]


def test_a_forgotten_application_is_neither_listed_nor_saved(model: ClusterModel) -> None:
    forget(model, BILLING.name)
    assert model.applications == {}
    assert to_remember(model) == []


def test_an_application_that_has_exited_stays_forgotten_until_it_starts_again(model: ClusterModel) -> None:
    apply(model, summary(ended_ms=1_500))
    forget(model, BILLING.name)
    apply(model, summary(ended_ms=1_500, reads=(TopicReads("orders", lag=5),)))
    assert model.applications == {}
    apply(model, summary(pid="71", runs=2))
    assert model.applications[BILLING.name].earlier is None


def test_findings_are_forgotten_and_restored_with_their_application(model: ClusterModel) -> None:
    findings = tuple(finding("no-progress", application=name) for name in (BILLING.name, "other"))
    apply(model, summary(ended_ms=1_500) | {FindingsKey(): FindingsLevel(findings=findings)})
    forget(model, BILLING.name)
    assert model.findings == findings[1:]
    model.memory.restore(BILLING.name, BILLING)
    assert Part.FINDINGS in apply(model)
    assert model.findings == findings
    assert model.applications[BILLING.name].earlier == BILLING
