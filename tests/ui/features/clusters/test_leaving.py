"""Tests for switching clusters while clients are connected, and for restarting the app after resetting the window."""

from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer
from PySide6.QtWidgets import QMessageBox
from pytestqt.qtbot import QtBot

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.programs import Programs, ProgramSpec, ProgramState
from kafkalab.ui.bridge.saved_clusters import Switch
from tests.support.window.whole_program import WAIT_S, Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300)]

SMALL = ClusterOptions(brokers=1, controllers=1, port=0)
WRITER = ProgramSpec("writer", "producer", "notes", {"linger.ms": "7"})


def programs_of(user: User) -> Programs:
    programs = user.session.window.context.services.programs
    assert isinstance(programs, Programs)
    return programs


def press(user: User, text: str) -> None:
    next(button for button in user.dialog(QMessageBox).buttons() if button.text() == text).click()


@pytest.mark.integration
def test_quit_confirms_with_connected_clients_and_switching_keeps_user_clients(qtbot: QtBot, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        first, switcher = user.session, user.session.switcher
        yield (
            lambda: (
                {"demo-producer", "demo-consumer-1"} <= {connection.level.client_id for connection in first.cluster.connections.values()}
            )
        )
        yield lambda: not first.programs_in_use()
        other = switcher.library.create("Other", SMALL, "")
        programs_of(user).add([replace(WRITER, name="removed"), replace(WRITER, values={})], start=False)
        programs_of(user).remove("removed")
        programs_of(user).change(programs_of(user).all[0], WRITER)
        settings = {"bootstrap.servers": first.gateway.bootstrap_servers(), "group.id": "shop", "client.id": "shop-app", "log_level": "0"}
        with closing(Consumer(settings)) as consumer:
            consumer.subscribe(["demo-orders"])
            yield lambda: first.programs_in_use() == ["shop-app", "writer"]
            switcher.switch_asked.emit(Switch(other))
            assert "shop-app, writer" in user.dialog(QMessageBox).text()
            press(user, "Keep working")
            first.window.close()
            assert "shop-app, writer" in user.dialog(QMessageBox).text()
            press(user, "Keep working")
            assert first.host.running().is_alive and programs_of(user).all[0].is_alive
        switcher.switch_asked.emit(Switch(other))
        press(user, "Stop and leave")
        yield user.sees("Other")
        assert not programs_of(user).all
        yield lambda: not user.session.programs_in_use()
        user.session.switcher.switch_asked.emit(Switch(user.session.switcher.library.entries()[0]))
        yield user.sees("Default")
        assert [(client.spec, client.state) for client in programs_of(user).all] == [(WRITER, ProgramState.STOPPED)]
        user.session.window.set_theme_choice("contrast-light")

    def after_reset(user: User) -> Steps:
        yield user.sees("Default")
        assert [client.spec for client in programs_of(user).all] == [WRITER]
        assert user.session.window.context.appearance.choice == "system"

    use_program(SMALL, tmp_path, script)
    use_program(SMALL, tmp_path, after_reset, resets_window=True)


@pytest.mark.integration
def test_the_question_names_an_application_and_not_its_generated_client_ids(qtbot: QtBot, tmp_path: Path) -> None:
    client_ids = {"pulses-9c286637-1111-2222-3333-444455556666-StreamThread-1-consumer", "consumer-billing-1", "rdkafka"}

    def script(user: User) -> Steps:
        yield user.sees("Default")
        session = user.session
        with ExitStack() as clients:
            for client_id in client_ids:
                settings = {"bootstrap.servers": session.gateway.bootstrap_servers(), "client.id": client_id, "log_level": "0"}
                clients.enter_context(Producer(settings)).list_topics(timeout=WAIT_S)
            yield lambda: client_ids <= {each.level.client_id for each in session.cluster.connections.values() if each.level.apis}
            names = session.programs_in_use()
        assert names
        assert client_ids.isdisjoint(names)

    use_program(SMALL, tmp_path, script)
