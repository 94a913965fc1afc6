"""Tests for the names of group members and of applications in events."""

from dataclasses import replace

from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.events import FirstWriteAcknowledged, GroupStateChanged
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import MemberOrigin, distinct_member_names, full_client_name
from tests.ui.model.state.test_applications import group, member


def test_members_get_only_as_much_detail_as_tells_them_apart() -> None:
    origins = {
        "m-aaaa": MemberOrigin("rdkafka", "pay.py", "70"),
        "m-bbbb": MemberOrigin("rdkafka", "pay.py", "71"),
        "m-cccc": MemberOrigin("rdkafka", "pay.py", "71"),
        "m-dddd": MemberOrigin("refunds", "pay.py", "72"),
        "m-eeee": MemberOrigin("consumer-1", "pay.py", "73", is_static=True),
    }
    names = distinct_member_names(origins, origins, {"pay.py": "pay"}.__getitem__)
    assert list(names.values()) == ["pay · pid 70", "pay · pid 71 · bbbb", "pay · pid 71 · cccc", "refunds", "consumer-1"]


def test_a_former_member_keeps_a_name_of_its_own() -> None:
    model = ClusterModel()
    for at_ms, process in enumerate(("70", "71")):
        model.apply([], {lv.GroupKey("g"): group(replace(member("pay.py", process), member_id=process))}, 0, at_ms)
    assert model.groups["g"].member_names == {"70": "pay.py · pid 70", "71": "pay.py"}


def test_events_and_requests_show_the_label() -> None:
    model, name = ClusterModel(), "node notifier/index.js"
    event = FirstWriteAcknowledged(
        at_ms=0, node_id=1, topic="t", partition=0, offset=0, leader_epoch=0, client_id="kafkajs", application=name
    )
    model.apply([event], {}, 0, 0)
    assert model.timeline[0].headline.startswith("notifier: ")
    assert [full_client_name(name, client_id, "notifier") for client_id in ("kafkajs", "mail")] == ["notifier", "notifier · mail"]
    assert full_client_name(name, "notifier", "notifier") == "notifier"


def test_a_demo_client_is_listed_under_the_application_that_the_sidebar_shows() -> None:
    assert full_client_name("demo-shop", "demo-producer") == "demo-shop · demo-producer"


def test_a_group_event_shows_the_label_before_the_first_summary() -> None:
    model, joined = ClusterModel(), replace(member("node notifier/index.js", "70"), member_id="kafkajs-1f")
    model.apply([], {lv.GroupKey("g"): group(joined)}, 0, 0)
    states = {"old_state": "Stable", "new_state": "PreparingRebalance"}
    model.apply(
        [
            GroupStateChanged(
                at_ms=1, node_id=1, group_id="g", generation=1, members=1, cause="kafkajs-1f left", coordinator_epoch=9, **states
            )
        ],
        {},
        0,
        1,
    )
    assert model.timeline[-1].detail.startswith("notifier left")
