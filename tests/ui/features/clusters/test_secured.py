"""End-to-end tests for running a secure cluster and attaching to one."""

from pathlib import Path

import pytest
import typer
from PySide6.QtGui import QGuiApplication
from pytestqt.qtbot import QtBot

from kafkalab import Lab
from kafkalab.analysis.wording.clients import HANDSHAKE_CAUSES
from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_attachment
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import AuthenticationFailed
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.security.failures import Reason
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.programs import ProgramSpec
from kafkalab.ui.features.clients.connect_dialog import ConnectDialog
from kafkalab.ui.features.clients.login_lines import LoginLines
from kafkalab.ui.features.clients.snippets import LANGUAGES, Sample
from kafkalab.ui.features.clusters.forms import AttachForm
from kafkalab.ui.shell.changes.consent import ConsentDialog
from kafkalab.ui.shell.parts.stage import TOPIC
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300), pytest.mark.expects_warnings]


def _records_are_shown(user: User, topic: str) -> Steps:
    context = user.session.window.context
    yield lambda: topic in context.cluster.topics
    context.show_page(TOPIC, "records")
    yield lambda: context.content(TOPIC, "records").table.model().rowCount()


def _a_wrong_password_is_shown(user: User) -> Steps:
    gateway = user.session.gateway
    login = gateway.access().login
    settings = dict(line.split("=", 1) for line in login.librdkafka_file.read_text(encoding="utf-8").splitlines())
    wrong = ClientSecurity({**settings, "sasl.password": "wrong"})
    with (
        KafkaClient(gateway.bootstrap_servers(), "till", request_timeout_s=60, security=wrong) as client,
        pytest.raises(AuthenticationFailed),
    ):
        client.metadata()
    yield lambda: any(row.headline == "till: wrong password" for row in user.session.cluster.timeline)


@pytest.mark.thorough
def test_views_traffic_and_programs_work(qtbot: QtBot, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("own")
        yield from _records_are_shown(user, "demo-orders")
        yield from _a_wrong_password_is_shown(user)
        user.trigger("clients.connect")
        lines = user.dialog(ConnectDialog).findChild(LoginLines)
        lines.user.setCurrentText("alice")
        lines.copy_button.click()
        assert "alice.password" in QGuiApplication.clipboard().text()
        user.dialog(ConnectDialog).reject()

        user.trigger("clusters.attach")
        form = user.dialog(AttachForm)
        form.address.setText(other.bootstrap_servers)
        form.name.setText("Staging")
        for path, reason in (
            ("", "expects TLS"),
            (tmp_path / "none", "cannot be read"),
            (user.session.gateway.access().properties_file, "unknown CA"),
        ):
            form.properties.edit.setText(str(path))
            form.submit_button.click()
            yield lambda reason=reason: reason in form.status.text() and form.address.isEnabled()
        form.properties.edit.setText(str(other._own_access().properties_file))
        form.read_only.setChecked(False)
        form.submit_button.click()
        yield user.sees("Staging")
        assert not (yield from user.do(call("create_topic", "orders", 1)))
        programs = user.session.window.context.services.programs
        programs.add([ProgramSpec("till", "producer", "orders", {})])
        consent = user.dialog(ConsentDialog)
        consent.consent_box.click()
        consent.submit_button.click()
        yield lambda: programs.all[0].report.done
        yield from _records_are_shown(user, "orders")

    with Lab(1, 1, combined=True, secure=True) as other:
        config = {"offsets.topic.num.partitions": "1"}
        own = ClusterOptions(brokers=1, controllers=1, combined=True, port=0, data_dir=tmp_path / "own", config=config, secure=True)
        use_program(own, tmp_path, script)


@pytest.mark.integration
def test_the_copied_python_program_logs_in(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with Lab(1, 1, tmp_path / "it's $mine", combined=True, secure=True) as lab:
        lab.create_topic("orders", 1)
        names: dict[str, object] = {}
        exec(LANGUAGES["Python"](Sample(lab.bootstrap_servers, "orders", access=lab._own_access())), names)
        names.clear()
    assert "at offset 0" in capsys.readouterr().out


def test_the_command_line_checks_the_properties(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "client.properties"
    path.write_text("security.protocol=SASL_PLAINTEXT\n", encoding="utf-8")
    with pytest.raises(typer.Exit):
        read_attachment("127.0.0.1:1", False, NOTHING_GIVEN, path)
    assert "requires sasl.mechanism" in capsys.readouterr().err
    path.write_text("security.protocol=SASL_PLAINTEXT\nsasl.mechanisms=PLAIN\nsasl.username=a\nsasl.password=b\n", encoding="utf-8")
    assert read_attachment("SASL_PLAINTEXT://127.0.0.1:1", False, NOTHING_GIVEN, path).properties_file == str(path)


def test_each_failure_has_a_message() -> None:
    assert set(HANDSHAKE_CAUSES) == set(Reason)
