"""End-to-end tests for attaching the app to an external cluster."""

import socket
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from PySide6.QtWidgets import QLabel, QPushButton
from pytestqt.qtbot import QtBot
from typer.testing import CliRunner

from kafkalab import Lab
from kafkalab.cli.main import commands
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.clusters.forms import AttachForm
from kafkalab.ui.features.records.view import RecordsView
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.states import HealthLevel, NodeState
from kafkalab.ui.shell.parts.stage import CLIENTS, TOPIC
from tests.support.apache import apache_kafka
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300)]

SMALL = {"offsets.topic.num.partitions": "1", "transaction.state.log.num.partitions": "1"}


def _work_is_shown(user: User, address: str) -> Steps:
    model, common = user.session.cluster, {"bootstrap.servers": address, "log_level": 0}
    yield lambda: model.quorum.leader_id >= 0 and not model.topics
    assert not (yield from user.do(call("create_topic", "orders", 1)))
    yield lambda: model.topics
    assert set(model.topics) == {"orders"}, "watching creates nothing, not even internal topics"
    producer = Producer({**common, "transactional.id": "till"})
    producer.init_transactions(60)
    producer.begin_transaction()
    for number in range(10):
        producer.produce("orders", str(number))
    assert producer.flush(60) == 0
    partition = model.topics["orders"].partitions[0]
    yield (
        lambda: (
            partition.high_watermark == 10
            and all(replica.log_end_offset == 10 and replica.size_bytes > 0 for replica in partition.replicas.values())
        )
    )
    yield lambda: (held_by := model.transaction_of(partition)) and (held_by.transactional_id, held_by.state) == ("till", "Ongoing")
    producer.commit_transaction(60)
    yield lambda: model.transactions["till"].state == "CompleteCommit" and partition.open_producer_id < 0
    with ExitStack() as stack:
        consumers = [
            stack.enter_context(closing(Consumer({**common, "group.id": kind, "group.protocol": kind, "enable.auto.commit": False})))
            for kind in ("classic", "consumer")
        ]
        for consumer in consumers:
            consumer.subscribe(["orders"])
        yield lambda: all(reader.poll(0) is None and reader.assignment() for reader in consumers)
        for consumer in consumers:
            consumer.commit(offsets=[TopicPartition("orders", 0, 4)], asynchronous=False)
        # Ten records and the transaction's marker.
        expected = {(kind, 7, (("orders", 0),)) for kind in ("classic", "consumer")}
        yield (
            lambda: (
                {(listing.group_type, listing.lag, member.assignment) for listing in model.groups.values() for member in listing.members}
                == expected
            )
        )
    assert model.groups["classic"].generation == -1, "no request tells it"
    yield lambda: model.groups["classic"].state == model.groups["consumer"].state == "Empty"
    assert not (yield from user.do(call("reset_offsets", "classic", to="earliest")))
    assert not (yield from user.do(call("delete_group", "consumer")))
    yield lambda: {name: group.lag for name, group in model.groups.items()} == {"classic": 11}
    context = user.session.window.context
    context.show_page(TOPIC, "records")
    view = context.content(TOPIC, "records")
    assert isinstance(view, RecordsView)
    yield lambda: view.table.model().rowCount() >= 10
    assert not (yield from user.do(call("alter_topic", "orders", {"min.insync.replicas": 2})))
    yield lambda: model.topics["orders"].min_insync_replicas == 2


def _loss_is_said(user: User) -> Steps:
    model = user.session.cluster
    yield lambda: "Connection lost" in user.banner
    assert model.health.text == "No connection" and model.nodes[1].state is NodeState.UNREACHED and model.quorum.leader_id < 0
    assert model.topics["orders"].partitions[0].replica_ids, "what was known stays"


def test_a_cluster_is_followed_through_work_and_failures(qtbot: QtBot, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees(address)
        window, model = user.session.window, user.session.cluster
        yield from _work_is_shown(user, lab.bootstrap_servers)
        assert "as a client" in user.why_not("node.kill") and "as a client" in (yield from user.do(call("kill", 1)))
        assert "only available on clusters managed by KafkaLab" in user.why_not("traffic.toggle")
        window.context.show_page(CLIENTS)
        assert window.stage.tab.key == "groups"
        window.registry["go.clients"].trigger()
        assert window.stage.tab.key == "groups"
        window.context.show_page(CLIENTS, "all")
        assert any("for attached clusters" in label.text() for label in window.stage.findChildren(QLabel) if label.isVisible())
        window.registry["go.requests"].trigger()
        assert any("Requests cannot be captured" in label.text() for label in window.stage.findChildren(QLabel) if label.isVisible())
        assert "Requests cannot be captured" in user.why_not("requests.clear")
        assert "as a client" in window.stage.tab_of("Faults").why_not()
        assert window.stage.head.button_of("rules.add") is None
        assert all("as a client" in user.why_not(name) for name in ("rules.add", "rules.break", "rules.hold_next"))
        lab.stop(2)
        yield lambda: model.nodes[2].state is NodeState.FENCED and model.topics["orders"].partitions[0].isr == (1,)
        assert lab.describe().node(1).address in window.gateway.bootstrap_servers()
        lab.stop(1)
        yield from _loss_is_said(user)
        lab.restart(1)
        lab.restart(2)
        yield lambda: model.health.level is HealthLevel.HEALTHY and not user.banner

    with Lab(brokers=2, controllers=1, config=SMALL) as lab:
        address = lab.describe().node(2).address
        use_program(Attachment(address), tmp_path, script)


@pytest.mark.parametrize(("options", "mode"), [([], "(attached, read-only)"), (["--allow-changes"], "(attached)")])
def test_the_command_line_attaches_read_only_unless_it_allows_changes(
    qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, options: list[str], mode: str
) -> None:
    def script(user: User) -> Steps:
        window = user.session.window
        yield lambda: user.banner.startswith("Not connected.")
        assert any(mode in button.text() for button in window.top_bar.findChildren(QPushButton))
        assert window.cluster.can("change") == bool(options)

    asked = []
    monkeypatch.setattr("kafkalab.cli.log_file.redirect_lost_stderr", lambda _: None)
    monkeypatch.setattr("kafkalab.cli.main.set_up_log", lambda _: None)
    monkeypatch.setattr("kafkalab.cli.main.open_app", lambda _, attachment, **__: asked.append(attachment) or 0)
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        CliRunner().invoke(commands, ["app", "--attach", f"127.0.0.1:{unused.getsockname()[1]}", *options])
        use_program(asked[0], tmp_path, script)


def test_wrong_addresses_are_explained_and_read_only_changes_nothing(qtbot: QtBot, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        yield lambda: user.banner.startswith("Not connected.")
        user.trigger("clusters.attach")
        form = user.dialog(AttachForm)
        for text, reason in (("", "Enter the address"), ("127.0.0.1:99999", "not a valid address"), (f"SSL://{dead}", "client properties")):
            form.address.setText(text)
            form.submit_button.click()
            assert reason in form.status.text()
        form.address.setText(f"127.0.0.1:{web.getsockname()[1]}")
        form.submit_button.click()
        with web.accept()[0] as connection:
            connection.sendall(b"HTTP/1.1 400 Bad Request\r\n\r\n")
            yield lambda: "Kafka" in form.status.text()
        form.address.setText(f" bootstrap.servers=PLAINTEXT://{lab.bootstrap_servers} ")
        form.name.setText("Staging")
        form.submit_button.click()
        yield user.sees("Staging")
        assert [entry.name for entry in user.session.switcher.library.entries()] == ["Default", "Staging"]
        assert "read-only" in user.why_not("topic.create") and "read-only" in (yield from user.do(call("create_topic", "orders")))
        assert "orders" not in lab.describe().topics
        (yield from user.start_page("Staging")).edit_button.click()
        user.dialog(AttachForm).read_only.setChecked(False)
        user.dialog(AttachForm).submit_button.click()
        yield lambda: not user.why_not("topic.create")

    with Lab(brokers=1, controllers=1, combined=True) as lab, socket.socket() as unused, socket.create_server(("127.0.0.1", 0)) as web:
        unused.bind(("127.0.0.1", 0))
        dead = f"127.0.0.1:{unused.getsockname()[1]}"
        use_program(Attachment(dead), tmp_path, script)


@pytest.mark.oracle
@pytest.mark.needs_java
def test_apache_kafka_is_followed_until_it_ends(qtbot: QtBot, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees(address)
        yield from _work_is_shown(user, address)
        running.close()
        yield from _loss_is_said(user)

    with ExitStack() as running:
        address = running.enter_context(apache_kafka.combined_node(tmp_path / "kafka", config=SMALL))
        use_program(Attachment(address), tmp_path, script)
