"""Tests for building applications from connections, group members and summaries."""

import pytest

from kafkalab.analysis.applications.lifecycle import APPLICATIONS_MAX
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, TopicWrites
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.events import GroupStateChanged
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import TopicTraffic
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.listings.application_errors import last_error
from tests.support.window import telemetry_samples as samples
from tests.ui.model.state.test_clients import connection


def client(application: str, instance: str = "70", **fields: object) -> lv.ConnectionLevel:
    return connection("rdkafka", application=application, instance=instance, **fields)


def member(application: str, instance: str = "70") -> lv.GroupMemberLevel:
    return lv.GroupMemberLevel(
        member_id="m1",
        instance_id=None,
        client_id="rdkafka",
        client_host="/127.0.0.1",
        assignment=(),
        application=application,
        instance=instance,
    )


def group(*members: lv.GroupMemberLevel) -> lv.GroupLevel:
    return lv.GroupLevel(
        coordinator_id=1, state="Stable", generation=1, protocol_type="consumer", protocol="", leader_id="", members=members
    )


def run_briefly(model: ClusterModel, level: lv.ConnectionLevel) -> None:
    model.apply([], {lv.ClosedConnectionKey(1, 0, False): lv.ClosedConnectionLevel(connection_id=1, last=level)}, 0, model.now_ms + 10)


def test_processes_with_the_same_client_id_are_kept_apart() -> None:
    model = ClusterModel()
    processes = [("shop.py", "70"), ("shop.py", "71"), ("import.py", "72")]
    levels = {lv.ConnectionKey(1, int(pid)): client(name, pid, acks=1, writes=("orders",)) for name, pid in processes}
    assert Part.APPLICATIONS in model.apply([], levels, 0, 1_000)
    assert {name: found.instances for name, found in model.applications.items()} == {"shop.py": ("70", "71"), "import.py": ("72",)}
    assert sorted(card.title for card in model.clients.values()) == ["import.py", "shop.py · pid 70", "shop.py · pid 71"]
    assert Part.APPLICATIONS not in model.apply([], levels, 0, 2_000)


def test_short_runs_are_counted_without_a_summary() -> None:
    model = ClusterModel()
    for pid in [*range(30), 29]:
        run_briefly(model, client("import.py", str(pid)))
    run_briefly(model, client("rdkafka", "127.0.0.1", apis=(("ApiVersions", 3, 1),)))
    model.apply([], {}, 0, 3_600_000)
    assert [(found.name, found.runs, found.is_running) for found in model.applications.values()] == [("import.py", 30, False)]


def test_concurrent_instances_are_one_run() -> None:
    model, keys = ClusterModel(), [lv.ConnectionKey(1, number) for number in range(3)]
    model.apply([], {keys[0]: client("shop.py", "70")}, 0, 1_000)
    model.apply([], {keys[1]: client("shop.py", "71")}, 0, 2_000)
    assert model.applications["shop.py"].runs == 1
    model.apply([], dict.fromkeys(keys[:2]), 0, 3_000)
    model.apply([], {keys[2]: client("shop.py", "72")}, 0, 4_000)
    assert model.applications["shop.py"].runs == 2


def test_summaries_decide_which_applications_exist_while_they_are_published() -> None:
    model, key = ClusterModel(), ApplicationKey("shop.py")
    model.apply([], {lv.ConnectionKey(1, 1): client("shop.py"), lv.ConnectionKey(1, 2): client("stray", "71")}, 0, 1_000)
    assert Part.APPLICATIONS in model.apply([], {key: ApplicationSummary(name="shop.py", status="ok")}, 0, 2_000)
    run_briefly(model, client("another stray", "72"))
    assert list(model.applications) == ["shop.py"]
    model.apply([], {key: None}, 0, 3_000)
    assert {name: found.shown_status().sign.word for name, found in model.applications.items()} == {
        "shop.py": "running",
        "stray": "running",
    }


@pytest.mark.parametrize(
    ("api", "error", "is_shown"),
    [
        ("CreateTopics", "TOPIC_ALREADY_EXISTS", False),
        ("DescribeConfigs", "UNKNOWN_TOPIC_OR_PARTITION", False),
        ("JoinGroup", "MEMBER_ID_REQUIRED", False),
        ("Produce", "UNKNOWN_TOPIC_OR_PARTITION", True),
        ("", "CONNECTION_CLOSED", True),
    ],
)
def test_errors_that_the_findings_expect_are_not_reported(api: str, error: str, is_shown: bool) -> None:
    model, given = ClusterModel(), GivenError(error, api, "orders", "", (), 900, 900)
    model.apply([], {lv.ConnectionKey(1, 1): client("shop.py", errors=(given,), last_error=error)}, 0, 1_000)
    assert (last_error(model, model.applications["shop.py"]) is not None) is is_shown


def test_the_oldest_ended_application_is_dropped() -> None:
    model = ClusterModel()
    for number in range(APPLICATIONS_MAX + 1):
        run_briefly(model, client(f"job{number}"))
    assert len(model.applications) == APPLICATIONS_MAX and "job0" not in model.applications


@pytest.mark.integration
def test_rates_are_available_without_summaries(monkeypatch: pytest.MonkeyPatch) -> None:
    # The sample cluster's logs grow by 100 bytes per record, so the connections must also report 100 bytes per record.
    monkeypatch.setattr(samples, "RECORD_BYTES", 100)
    model = ClusterModel()
    samples.SampleCluster().run(model, 3_000)
    writes = model.applications["order-producer"].writes["orders"]
    appended = sum(partition.records.rate for partition in model.topics["orders"].partitions.values())
    assert writes.is_estimate and 0 < writes.rate == pytest.approx(appended, rel=0.2)
    consumers = [found for found in model.applications.values() if found.groups == ("billing",)]
    assert sum(found.reads["orders"].rate for found in consumers if "orders" in found.reads) == pytest.approx(appended, rel=0.3)
    assert all(found.lag is None for found in consumers)


def test_a_rate_from_summaries_is_steady_between_reports_and_then_ends() -> None:
    model = ClusterModel()
    samples.running(model)
    rates = []
    for sample in range(24):
        summary = ApplicationSummary(name="order-producer", writes=(TopicWrites("orders", acknowledged=500 + sample // 8 * 14),))
        model.apply([], {ApplicationKey(summary.name): summary}, 0, model.now_ms + 250)
        rates.append(model.applications["order-producer"].writes["orders"].rate)
    assert set(rates[8:]) == {7.0}
    model.apply([], {}, 0, model.now_ms + 5_000)
    assert model.applications["order-producer"].writes["orders"].rate == 0


def test_a_member_keeps_its_application_when_the_coordinator_moves() -> None:
    model = ClusterModel()
    model.apply([], {lv.ConnectionKey(1, 1): client("billing.py"), lv.GroupKey("billing"): group(member("billing.py"))}, 0, 1_000)
    model.apply([], {lv.GroupKey("billing"): group(member("", ""))}, 0, 2_000)
    assert list(model.applications) == [model.application_of(model.groups["billing"].members[0])] == ["billing.py"]


def test_an_attached_cluster_has_groups_but_no_applications() -> None:
    model = AttachedModel(Attachment("localhost:1"))
    model.apply([], {lv.GroupKey("billing"): group(member("", ""))}, 0, 1_000)
    assert not model.applications and [found.client_id for found in model.groups["billing"].members] == ["rdkafka"]


def test_a_late_summary_does_not_inflate_the_rate() -> None:
    traffic = TopicTraffic()
    for records, at_s in [*((second, second) for second in range(12)), (13, 18.5), (19, 19)]:
        traffic.count(records, at_s * 1_000)
    assert traffic.rate == 1


def test_a_pause_does_not_lower_the_rate_of_traffic_that_has_resumed() -> None:
    traffic = TopicTraffic()
    records = 0
    for second in range(204):
        records += 0 if 20 <= second < 200 else 2
        traffic.count(records, second * 1_000)
    assert traffic.rate == 2


def test_the_records_from_before_the_first_count_do_not_inflate_the_rate() -> None:
    traffic = TopicTraffic()
    rates = []
    for records, at_ms in [(0, 0), (25, 500), (26, 2_500)]:
        traffic.count(records, at_ms)
        rates.append(traffic.rate)
    assert rates == [0, 0, 0.5]


def test_a_withdrawn_summary_removes_an_application_that_was_never_connected() -> None:
    model, keys = ClusterModel(), [ApplicationKey("rdkafka"), ApplicationKey("import.py")]
    model.apply([], {key: ApplicationSummary(name=key.name) for key in keys}, 0, 1_000)
    run_briefly(model, client("import.py"))
    assert Part.APPLICATIONS in model.apply([], dict.fromkeys(keys), 0, 2_000)
    assert list(model.applications) == ["import.py"]


def test_a_rebalance_names_the_application_and_not_its_default_client_id() -> None:
    model = ClusterModel()
    common = {"at_ms": 1_000, "node_id": 1, "group_id": "billing", "coordinator_epoch": 0, "generation": 0}
    joining = RebalanceStepped(**common, members=(MemberStep("rdkafka-7", "joining", "rdkafka", application="billing.py"),))
    changed = GroupStateChanged(**common, old_state="Empty", new_state="PreparingRebalance", members=1, cause="member rdkafka-7 joined")
    model.apply([joining, changed], {}, 0, 1_000)
    assert "member billing joined" in model.timeline[-1].detail


def test_the_groups_of_clients_that_cannot_be_told_apart_are_listed_alone() -> None:
    model = ClusterModel()
    part = "rdkafka [billing]"
    levels = {
        lv.GroupKey("billing"): group(member("rdkafka", "127.0.0.1")),
        lv.ConnectionKey(1, 1): client("rdkafka", "127.0.0.1", group_id="billing"),
        lv.ConnectionKey(1, 2): client("rdkafka", "127.0.0.1"),
        ApplicationKey("rdkafka"): ApplicationSummary(name="rdkafka", status="ok", groups=("billing",)),
    }
    model.apply([], levels, 0, 1_000)
    parts = {
        ApplicationKey("rdkafka"): ApplicationSummary(name="rdkafka", part_of="rdkafka", status="ok"),
        ApplicationKey(part): ApplicationSummary(name=part, part_of="rdkafka", status="ok", groups=("billing",)),
    }
    model.apply([], parts, 0, 3_000)
    assert {name: found.groups for name, found in model.applications.items()} == {"rdkafka": (), part: ("billing",)}
    assert model.applications[part].connections == (lv.ConnectionKey(1, 1),)
    assert model.exact_name(part) == "rdkafka"
