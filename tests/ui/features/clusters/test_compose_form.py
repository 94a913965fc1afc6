"""Tests for opening a Compose file in the app."""

import os
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QFileDialog
from pytestqt.qtbot import QtBot

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.saved_clusters import OtherServices
from kafkalab.ui.features.clients.connect_dialog import ConnectDialog
from kafkalab.ui.features.clusters.compose_form import ComposeForm
from kafkalab.ui.features.clusters.start_page import StartPage
from kafkalab.ui.features.runs.project_start import ProjectStart
from tests.support.fakes.fake_docker import FakeDocker, container
from tests.support.ports import free_port
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300)]


@pytest.mark.integration
def test_a_compose_file_is_previewed_and_started(qtbot: QtBot, tmp_path: Path) -> None:
    (tmp_path / "window.ini").write_text("[General]\ntraffic=false\n", encoding="utf-8")
    path, port = tmp_path / "shop" / "compose.yml", free_port()
    path.parent.mkdir()
    path.write_text("<b>db: {image: postgres}\n", encoding="utf-8")

    def script(user: User) -> Steps:
        yield user.sees("Default")
        user.trigger("clusters.compose")
        chooser = QApplication.activeModalWidget()
        assert isinstance(chooser, QFileDialog)
        chooser.setDirectory(str(path.parent))
        qtbot.keyClicks(chooser.focusWidget(), path.name)
        chooser.accept()
        form = user.dialog(ComposeForm)
        yield lambda: "has no Kafka broker" in form.status.text()
        assert not form.submit_button.isEnabled()
        form.reject()

        variables = "[KAFKA_CFG_NODE_ID=0, KAFKA_CREATE_TOPICS=orders, KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092]"
        path.write_text(
            f"{path.read_text(encoding='utf-8')}kafka: {{image: bitnami/kafka, ports: ['{port}:9092'], environment: {variables}}}",
            encoding="utf-8",
        )
        user.dialog(StartPage).open_compose_file(path)
        form = user.dialog(ComposeForm)
        yield form.submit_button.isEnabled
        assert f"port {port}" in form.report.toPlainText() and "<b>db" in form.report.toPlainText()
        assert "3000" in form.report.toPlainText()
        form.kafka_defaults.click()
        yield form.submit_button.isEnabled
        assert "3000" not in form.report.toPlainText()
        form.submit_button.click()
        yield user.sees("shop")
        yield lambda: "orders" in user.session.cluster.topics
        assert set(user.session.cluster.nodes) == {0} and user.session.gateway.bootstrap_servers() == f"localhost:{port}"

    use_program(ClusterOptions(brokers=1, controllers=1, port=0), tmp_path, script)


@pytest.mark.integration
def test_the_other_services_run_in_docker_until_the_window_closes(qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "window.ini").write_text("[General]\ntraffic=false\n", encoding="utf-8")
    path = tmp_path / "shop" / "compose.yml"
    path.parent.mkdir()
    listeners = "environment: {KAFKA_ADVERTISED_LISTENERS: 'OUT://localhost:9092,IN://kafka:29092'}"
    path.write_text(
        f"services: {{kafka: {{image: apache/kafka, {listeners}, ports: ['{free_port()}:9092']}}, billing: {{image: billing}}}}",
        encoding="utf-8",
    )
    docker = FakeDocker(tmp_path / "bin")
    monkeypatch.setenv("PATH", f"{docker.directory}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setattr("platformdirs.user_cache_dir", lambda *_, **__: str(tmp_path / "cache"))

    def script(user: User) -> Steps:
        yield user.sees("Default")
        page = yield from user.start_page("Default")
        page.open_compose_file(path)
        form = user.dialog(ComposeForm)
        yield form.submit_button.isEnabled
        docker.answer(is_running=False)
        form.others.setCurrentIndex(form.others.findData(OtherServices.UP))
        yield form.others.isEnabled
        assert "Start Docker" in form.status.text()
        assert not form.submit_button.isEnabled()

        form.others.setCurrentIndex(form.others.findData(OtherServices.OVERRIDE))
        yield form.submit_button.isEnabled
        (override,) = (tmp_path / "cache" / "compose").iterdir()
        assert str(override) in form.report.toPlainText()

        docker.answer(services=["kafka", "billing"], up_status=1)
        form.others.setCurrentIndex(form.others.findData(OtherServices.UP))
        yield form.submit_button.isEnabled
        assert docker.calls("up") == []
        form.submit_button.click()
        yield lambda: "status 1" in user.banner
        assert "last words of up" in user.banner
        start = user.session.window.findChild(ProjectStart)
        yield lambda: list(start.steps) == ["kafka", "billing"]
        assert start.isVisible()
        user.trigger("clients.connect")
        dialog = user.dialog(ConnectDialog)
        assert "kafka:29092" in dialog.boxes[1].accessibleName()
        dialog.reject()
        docker.answer(services=["kafka", "billing"])
        user.trigger("compose.up")
        yield lambda: len(docker.calls("up")) == 2
        docker.answer(containers=[container("kafka", is_running=True, is_relay=True), container("billing", is_running=True)])
        yield start.isHidden
        docker.answer(containers=[container("kafka", is_running=False, is_relay=True), container("billing", is_running=True)])
        yield lambda: "stopped" in {node.state for node in user.session.host.forward("describe").nodes}
        assert docker.calls("stop") == []

    use_program(ClusterOptions(brokers=1, controllers=1, port=0), tmp_path, script)
    assert docker.arguments("stop") == [["billing", "kafka"]]
