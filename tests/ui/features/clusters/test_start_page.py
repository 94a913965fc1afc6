"""End-to-end tests for saved clusters and their brokers."""

import errno
import socket
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot
from shiboken6 import isValid

from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.clusters.forms import AttachForm, DeleteForm, DuplicateForm, NewClusterForm, RenameForm
from kafkalab.ui.features.nodes.remove_broker import RemoveBrokerDialog
from kafkalab.ui.model.core.links import Link
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300)]

SMALL = ClusterOptions(brokers=1, controllers=1, port=0)


@pytest.fixture
def home(qtbot: QtBot, tmp_path: Path) -> Path:
    (tmp_path / "window.ini").write_text("[General]\ntraffic=false\n", encoding="utf-8")
    return tmp_path


@pytest.mark.integration
def test_clusters_are_changed_copied_made_renamed_and_deleted(home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        first = user.session.window
        assert not (yield from user.do(call("create_topic", "orders", 2, 1)))
        user.trigger("broker.add")
        yield lambda: 2 in first.cluster.nodes and not first.gateway.under_way
        first.selection.select(Link.node(1))
        user.trigger("broker.remove")
        user.dialog(RemoveBrokerDialog).submit()
        yield lambda: set(first.cluster.nodes) == {2, 101} and not first.gateway.under_way

        page = yield from user.start_page("Default")
        assert not page.delete_button.isEnabled()
        page.ask_attach()
        attach = user.dialog(AttachForm)
        attach.address.setText(first.gateway.bootstrap_servers())
        attach.submit_button.click()
        yield lambda: "belongs to the current cluster" in attach.status.text()
        attach.reject()
        page.duplicate_button.click()
        user.dialog(DuplicateForm).submit_button.click()
        yield user.sees("Default 2")
        yield lambda: set(user.session.cluster.nodes) == {2, 101} and "orders" in user.session.cluster.topics
        yield lambda: not isValid(first)
        copy = user.session.window.data_folder
        assert copy is not None

        user.trigger("clusters.new")
        form = user.dialog(NewClusterForm)
        form.preset.setCurrentText("One node")
        form.port.setValue(0)
        form.kafka_version.setCurrentText("3.6")
        form.name.setText("default")
        form.submit_button.click()
        assert "A cluster named default already exists" in form.status.text()
        form.name.setText("../주문: <b>")
        form.submit_button.click()
        yield user.sees("../주문: <b>")
        assert set(user.session.cluster.nodes) == {1} and "orders" not in user.session.cluster.topics
        assert user.session.host.options.kafka_version == "3.6"

        page = yield from user.start_page("../주문: <b>")
        page.edit_button.click()
        user.dialog(RenameForm).name.setText("Shop")
        user.dialog(RenameForm).submit_button.click()
        yield lambda: user.session.window.windowTitle() == "Shop – KafkaLab"
        page.reject()

        page = yield from user.start_page("Default 2")
        lock = DirLock(copy)
        page.submit_button.click()
        yield lambda: "Another process is using" in page.banner.text()
        lock.release()
        page.open_folder(home)
        yield lambda: "does not contain a cluster" in page.banner.text()
        page.delete_button.click()
        user.dialog(DeleteForm).submit_button.click()
        yield lambda: [row.entry.name for row in page.list.source.rows] == ["Default", "Shop"]
        assert not copy.exists() and (home / "data" / "cluster" / "cluster.json").exists()

    use_program(SMALL, home, script)


@pytest.mark.thorough
def test_the_preset_with_zookeeper_starts_beside_a_busy_port(home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        user.trigger("clusters.new")
        form = user.dialog(NewClusterForm)
        assert form.controllers.isVisible() and not form.zookeeper_port.isVisible()
        form.preset.setCurrentText("ZooKeeper")
        assert form.zookeeper_port.isVisible() and not form.controllers.isVisible()
        form.brokers.setValue(1)
        form.port.setValue(0)
        form.zookeeper_port.setValue(busy.getsockname()[1])
        form.submit_button.click()
        yield lambda: "ZooKeeper port" in user.banner
        user.trigger("cluster.start")
        yield user.sees("ZooKeeper")
        assert set(user.session.cluster.nodes) == {1, 201, 202, 203}

    with socket.create_server(("127.0.0.1", 0)) as busy:
        use_program(SMALL, home, script)


@pytest.mark.thorough
def test_a_copy_that_fails_leads_back_to_the_original(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def disk_full(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    def script(user: User) -> Steps:
        yield user.sees("mine")
        (yield from user.start_page("mine")).duplicate_button.click()
        user.dialog(DuplicateForm).submit_button.click()
        yield lambda: "No space left" in user.banner
        yield user.sees("mine")
        assert not list((home / "data" / "clusters").iterdir())

    monkeypatch.setattr("shutil.copystat", disk_full)
    use_program(ClusterOptions(brokers=1, controllers=1, port=0, data_dir=home / "mine"), home, script)


@pytest.mark.thorough
def test_the_removal_of_exited_members_is_remembered(home: Path) -> None:
    def switch_on(user: User) -> Steps:
        yield user.sees("Default")
        assert not user.session.cluster.removes_exited_members
        user.trigger("groups.auto_remove")
        yield lambda: user.session.cluster.removes_exited_members and not user.session.gateway.under_way

    def start_again(user: User) -> Steps:
        yield user.sees("Default")
        yield user.session.window.registry["groups.auto_remove"].isChecked

    use_program(SMALL, home, switch_on)
    use_program(SMALL, home, start_again)
