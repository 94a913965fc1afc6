"""Tests for when the app starts the sample traffic."""

from collections.abc import Callable
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.model.core.links import Link
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300), pytest.mark.usefixtures("qtbot")]


def open_cluster(folder: Path, *, has_traffic: bool, then: Callable[[User], Steps] | None = None) -> None:
    def script(user: User) -> Steps:
        yield user.sees(folder.name)
        assert user.session.gateway.workload_running is has_traffic
        if then is not None:
            yield from then(user)

    config = {"offsets.topic.num.partitions": "1"}
    use_program(ClusterOptions(brokers=1, controllers=1, combined=True, port=0, data_dir=folder, config=config), folder.parent, script)


def toggle(user: User) -> Steps:
    user.trigger("traffic.toggle")
    yield lambda: not user.session.gateway.under_way


@pytest.fixture
def shop(tmp_path: Path) -> Path:
    """A cluster with a user-created topic."""
    with Lab(1, 1, tmp_path / "shop", combined=True) as lab:
        lab.create_topic("orders", 1)
    return tmp_path / "shop"


@pytest.mark.integration
def test_with_user_data_demo_traffic_starts_on_request_and_stops_with_its_topic(shop: Path) -> None:
    def start_and_delete(user: User) -> Steps:
        yield from toggle(user)
        yield lambda: user.session.gateway.workload_status().acknowledged
        assert not (yield from user.do(call("delete_topic", "demo-orders")))
        yield lambda: "demo-orders was deleted" in user.banner
        assert user.session.window.registry["traffic.toggle"].text() == "Start demo traffic"

    open_cluster(shop, has_traffic=False, then=start_and_delete)
    assert [log.stat().st_size for log in shop.glob("*/orders-0/*.log")] == [0]


@pytest.mark.thorough
def test_the_demo_traffic_toggle_is_stored_per_cluster(shop: Path, tmp_path: Path) -> None:
    open_cluster(shop, has_traffic=False, then=toggle)
    open_cluster(tmp_path / "empty", has_traffic=True, then=toggle)
    open_cluster(shop, has_traffic=True)
    open_cluster(tmp_path / "empty", has_traffic=False)


@pytest.mark.integration
@pytest.mark.parametrize("is_stopped", [True, False], ids=["stopped", "left running"])
def test_the_demo_stays_out_of_the_sidebar_of_a_reopened_project(tmp_path: Path, is_stopped: bool) -> None:
    def start_project(user: User) -> Steps:
        yield lambda: user.session.gateway.workload_status().acknowledged
        if is_stopped:
            yield from toggle(user)
        yield from user.do(call("create_topic", "orders"))

    def look_at_sidebar(user: User) -> Steps:
        sidebar = user.session.window.sidebar.model
        yield lambda: "demo-orders" in user.session.cluster.topics
        yield lambda: sidebar.index_of(Link.topic("orders")).isValid()
        user.session.window.context.stage.refresh_requested.emit()
        assert not sidebar.index_of(Link.topic("demo-orders")).isValid()

    open_cluster(tmp_path / "shop", has_traffic=True, then=start_project)
    open_cluster(tmp_path / "shop", has_traffic=False, then=look_at_sidebar)
