"""Tests that run two services of one program from the app."""

import sys
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_text import join_command
from kafkalab.ui.features.runs.run_dialog import RunDialog
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.findings import of_application
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

BILLING = "manage.py [billing]"
SHIPPING = "manage.py [shipping]"
PROGRAM = """
import os, sys
from confluent_kafka import Consumer

service = sys.argv[1]
assert not os.path.exists(service + ".broken")
consumer = Consumer({"group.id": service, "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
consumer.subscribe(["orders"])
while True:
    consumer.poll(0.2)
"""


def press(user: User, name: str, action: str) -> Steps:
    user.session.window.context.show_link(Link.application(name))
    yield lambda: not user.why_not(action)
    user.trigger(action)


def run(user: User, directory: Path, service: str) -> Steps:
    applications = user.session.window.context.cluster.applications
    user.trigger("runs.run")
    dialog = user.dialog(RunDialog)
    dialog.command.setPlainText(join_command([sys.executable, "manage.py", service]))
    dialog.directory.edit.setText(str(directory))
    dialog.submit()
    yield lambda: any(each.summary and service in each.summary.groups for each in applications.values())


def saved_commands(user: User) -> dict[str, str]:
    return {saved.spec.command[-1]: saved.spec.application for saved in user.session.launcher.saved}


def test_each_service_has_its_own_buttons_also_after_reopening(qapp: QApplication, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SHELL", raising=False)
    (tmp_path / "manage.py").write_text(PROGRAM, encoding="utf-8")
    options = ClusterOptions(brokers=1, controllers=1, combined=True, port=0, data_dir=tmp_path / "cluster")

    def run_both(user: User) -> Steps:
        applications = user.session.window.context.cluster.applications
        yield lambda: not user.why_not("runs.run")
        yield from user.do(call("create_topic", "orders", 1, 1))
        yield from run(user, tmp_path, "billing")
        yield from press(user, "manage.py", "runs.stop")
        yield lambda: applications["manage.py"].run.state == "stopped"
        yield from run(user, tmp_path, "shipping")
        yield lambda: saved_commands(user) == {"billing": BILLING, "shipping": SHIPPING}
        yield from press(user, BILLING, "runs.start")
        yield lambda: applications[BILLING].connections
        yield from press(user, SHIPPING, "runs.stop")
        yield lambda: applications[SHIPPING].status == "exited"
        assert applications[BILLING].run.state == "running"

    def start_one_by_one(user: User) -> Steps:
        cluster = user.session.window.context.cluster
        applications = cluster.applications
        yield lambda: BILLING in applications
        yield from press(user, BILLING, "runs.start")
        yield lambda: applications[BILLING].connections
        assert len(cluster.runs.by_id) == 1
        (tmp_path / "shipping.broken").touch()
        yield from press(user, SHIPPING, "runs.start")
        yield lambda: applications[SHIPPING].status == "exited"
        yield lambda: [finding.kind for finding in of_application(cluster, SHIPPING)] == ["exception"]
        assert {name for name in applications if "manage" in name} == {BILLING, SHIPPING}
        assert saved_commands(user) == {"billing": BILLING, "shipping": SHIPPING}

    use_program(options, tmp_path, run_both)
    use_program(options, tmp_path, start_one_by_one)
