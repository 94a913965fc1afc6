"""Tests for rules and held requests in the UI, with a real cluster and real clients."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QMenu
from pytestqt.qtbot import QtBot

from kafkalab import Lab
from kafkalab.cluster.commands.rules import RuleCommands
from kafkalab.engine.telemetry.rules import HeldField, HeldRequest, Rule
from kafkalab.ui.features.faults.rules.adding import FAULTS
from kafkalab.ui.features.faults.rules.cards import RuleBanners
from kafkalab.ui.features.faults.rules.client_titles import client_title
from kafkalab.ui.features.faults.rules.dialog import RuleDialog
from kafkalab.ui.features.faults.rules.held import INPUTS_AT_ONCE, HeldEditor
from kafkalab.ui.features.faults.rules.signs import RuleMark
from kafkalab.ui.itemmodels.roles import RemarkRole
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.services.requests import REQUESTS
from kafkalab.ui.widgets.basic import Chooser
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click, click_in_menu, click_in_sidebar, entries_of, open_menu
from tests.support.window.live_window import LiveWindow, live, open_window

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    config = {"group.initial.rebalance.delay.ms": 0, "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}
    with Lab(brokers=1, controllers=1, port=0, identify_processes=False, config=config) as lab:
        yield lab


@pytest.fixture
def name(window_lab: Lab, request: pytest.FixtureRequest) -> Iterator[str]:
    """The name of the test's topic, client and group."""
    own = request.node.name.removeprefix("test_").replace("[", "-").removesuffix("]")
    window_lab.create_topic(own, partitions=1)
    yield own
    window_lab.clear_rules()


def settings(live: LiveWindow, name: str) -> dict[str, Any]:
    return {"bootstrap.servers": live.lab.bootstrap_servers, "client.id": name, "log_level": 0}


def write_first(live: LiveWindow, producer: Producer, name: str) -> Link:
    """Write a record, wait until the UI recognizes the client as a producer, and return a link to that client."""
    producer.produce(name, b"first")
    assert producer.flush(60) == 0
    cluster = live.context.cluster
    live.wait(
        lambda: any(
            name in connection.level.writes and connection.client_key in cluster.clients for connection in cluster.connections.values()
        )
    )
    live.wait(lambda: name in cluster.applications and cluster.applications[name].status and name in cluster.applications[name].writes)
    return Link.application(name)


def open_break(live: LiveWindow, link: Link) -> list[str]:
    """Open the menu with two clicks, and return its entries."""
    click_in_sidebar(live.window, link)
    click(live.window.stage.head.button_of("rules.break"))
    return entries_of(open_menu())


def right_click_produce(live: LiveWindow, name: str) -> None:
    """Right-click a client's last Produce request in the request list."""
    click_in_sidebar(live.window, Link.place(REQUESTS))
    view = live.context.content(REQUESTS)

    def places() -> list[int]:
        return [place for place, row in enumerate(view.model.rows) if (row.api, row.client_id, row.is_finished) == ("Produce", name, True)]

    live.wait(places)
    index = view.model.index(places()[-1], 0)
    view.table.scrollTo(index)
    view.table.open_menu(view.table.visualRect(index).center())


def values(live: LiveWindow, name: str) -> list[bytes]:
    with Consumer({**settings(live, "reader"), "group.id": "reader", "fetch.wait.max.ms": 10}) as consumer:
        partition = TopicPartition(name, 0, 0)
        _, end = consumer.get_watermark_offsets(partition, 60)
        consumer.assign([partition])
        return [message.value() for message in consumer.consume(end, 60)]


def mark(live: LiveWindow) -> RuleMark:
    return live.window.top_bar.findChild(RuleMark)


def choices(field: Chooser) -> list[str]:
    return [field.itemText(place) for place in range(field.count())]


def test_three_clicks_make_the_next_commit_fail(live: LiveWindow, name: str) -> None:
    with Consumer({**settings(live, name), "group.id": name, "enable.auto.commit": False}) as consumer:
        consumer.subscribe([name])
        groups = live.context.cluster.groups
        live.wait(
            lambda: consumer.poll(0) or (consumer.assignment() and name in groups and any(m.assignment for m in groups[name].members))
        )
        classics = ["Failed commit", "Expired session", "Moved leader", "Moved coordinator"]
        assert open_break(live, Link.group(name)) == [*classics, "Hold the next commit", "Custom rule…"]
        click_in_menu("Failed commit")
        live.wait(mark(live).isVisible)
        assert mark(live).text() == "● 1 rule active"
        with pytest.raises(KafkaException, match="REBALANCE_IN_PROGRESS"):
            consumer.commit(offsets=[TopicPartition(name, 0, 0)], asynchronous=False)
        live.wait(mark(live).isHidden)


def test_three_clicks_lose_one_response(live: LiveWindow, name: str) -> None:
    with Producer({**settings(live, name), "socket.timeout.ms": 1_000, "request.timeout.ms": 1_000}) as producer:
        assert open_break(live, write_first(live, producer, name)) == [
            "Lost response",
            "Moved leader",
            "Hold the next Produce",
            "Custom rule…",
        ]
        click_in_menu("Lost response")
        live.wait(mark(live).isVisible)
        producer.produce(name, b"twice")
        assert producer.flush(60) == 0
    assert values(live, name).count(b"twice") >= 2
    assert [(rule_state.rule.app, rule_state.hits) for rule_state in live.lab.rules()] == [(name, 1)]


def test_the_faults_page_offers_the_presets_of_each_application(live: LiveWindow, name: str) -> None:
    with Producer(settings(live, name)) as producer:
        write_first(live, producer, name)
        click_in_sidebar(live.window, Link.place(FAULTS))
        click(live.window.stage.head.button_of("rules.inject"))
        click_in_menu("Fail an application's request", live.context.cluster.label_of(name), "Lost response")
        live.wait(live.lab.rules)
    assert live.lab.rules()[0].rule == Rule(api="Produce", app=name, drop="response", times=1)


def test_a_transactional_producer_can_be_fenced(live: LiveWindow, name: str) -> None:
    # Avoid a with block, because exiting it would raise the fatal error again.
    producer = Producer({**settings(live, name), "transactional.id": name})
    producer.init_transactions(60)
    producer.begin_transaction()
    link = write_first(live, producer, name)
    live.wait(lambda: name in live.context.cluster.transactions)
    assert open_break(live, link)[:4] == ["Lost response", "Fenced producer", "Moved leader", "Moved coordinator"]
    click_in_menu("Fenced producer")
    live.wait(mark(live).isVisible)
    with pytest.raises(KafkaException, match="fenced"):
        producer.commit_transaction(60)


def test_three_clicks_hold_a_request_and_change_it(live: LiveWindow, name: str) -> None:
    with Producer(settings(live, name)) as producer:
        live.window.show_context_menu(write_first(live, producer, name), live.window.pos())
        click_in_menu("Inject fault…", "Hold the next Produce")
        live.wait(lambda: live.context.stage.current == FAULTS and mark(live).isVisible())
        view = live.context.content(FAULTS).held
        (card,) = live.context.content(FAULTS).cards.values()
        assert card.sentence.whole_text() == f"Hold Produce: application {name}, once"
        assert card.hits.text().endswith("waiting for a request")
        producer.produce(name, b"sent")
        live.wait(lambda: view.editor)
        assert view.table.shown.index(0, 2).data().endswith("(socket.timeout.ms)")
        assert card.hits.text().endswith("1 request held")

        value = view.editor.inputs["topic_data[0].partition_data[0].records[0].value"]
        assert live.window.focusWidget() is value
        assert not obstacles(view)
        acks = view.editor.inputs["acks"]
        acks.setText("7")
        QTest.keyClick(acks, Qt.Key.Key_Return)
        assert any("acks must be between -1 and 1, but got 7" in label.text() for label in view.editor.findChildren(QLabel))
        assert not view.editor.release.isEnabled() and not view.editor.is_sent
        acks.setText("-1")

        QTest.keyClick(value, Qt.Key.Key_End)
        QTest.keyClicks(value, " and changed")
        assert view.editor.release.text() == "Apply 1 change and release"
        QTest.keyClick(value, Qt.Key.Key_Return)
        live.wait(lambda: view.isHidden() and producer.flush(0) == 0)
    assert values(live, name) == [b"first", b"sent and changed"] and not live.window.stage.banner.text()


def test_a_held_request_is_noticed_anywhere_and_can_be_failed(live: LiveWindow, name: str) -> None:
    errors: list[Any] = []
    banner = live.window.stage.banner
    with Producer(settings(live, name)) as producer:
        rule = live.lab.add_rule("Produce", topic=name, hold=True, times=1)
        producer.produce(name, b"refused", on_delivery=lambda error, _: errors.append(error))
        live.wait(banner.text)
        assert (banner.text(), mark(live).text()) == (f"Rule {rule.id} is holding the Produce request from {name}.", "‖ 1 request held")
        assert live.window.stage.pages[FAULTS].remark() == "1 active"
        click(mark(live))
        assert live.context.stage.current == FAULTS and not banner.text()
        live.context.content(FAULTS).held.editor.errors.popup(live.window.pos())
        assert "NOT_COORDINATOR" not in entries_of(open_menu())
        click_in_menu("MESSAGE_TOO_LARGE")
        live.wait(lambda: producer.poll(0) and errors)
    assert errors[0].name() == "MSG_SIZE_TOO_LARGE" and values(live, name) == []


def test_the_fields_of_a_large_request_come_in_portions(qtbot: QtBot) -> None:
    fields = tuple(HeldField(f"records[{at}].value", "string", "two\nlines") for at in range(INPUTS_AT_ONCE + 1))
    numbers: dict[str, Any] = dict.fromkeys(("id", "rule_id", "node_id", "connection_id", "correlation_id", "since_ms", "gives_up_ms"), 1)
    editor = HeldEditor(HeldRequest(api="Produce", version=9, client_id="", subject="", timeout_setting="", fields=fields, **numbers))
    qtbot.addWidget(editor)
    assert len(editor.inputs) == INPUTS_AT_ONCE and not editor.more.isHidden()
    editor.more.click()
    assert list(editor.inputs) == [field.path for field in fields] and editor.more.isHidden()
    editor.inputs[fields[-1].path].insert("now ")
    with qtbot.waitSignal(editor.ordered) as sent:
        editor.release.click()
    assert sent.args[0].values["edits"] == {fields[-1].path: "now two\nlines"}


def test_a_kill_ends_the_wait_and_says_that_edits_are_lost(qapp: QApplication, tmp_path: Path) -> None:
    with Lab(brokers=1, controllers=1, port=0) as lab, open_window(lab, tmp_path) as live, Producer(settings(live, "shop")) as producer:
        click_in_sidebar(live.window, Link.place(FAULTS))
        view = live.context.content(FAULTS).held
        lab.create_topic("orders")
        lab.add_rule("Produce", hold=True, times=1)
        producer.produce("orders", b"lost")
        live.wait(lambda: view.editor)
        view.editor.inputs["acks"].setText("1")
        lab.kill(1)
        producer.purge()
        live.wait(lambda: view.isHidden() and mark(live).isHidden())
        assert "Your changes were not applied" in live.window.stage.banner.text()


def test_a_rule_from_a_request_fails_the_next_match_with_an_error_of_its_api(live: LiveWindow, name: str) -> None:
    errors: list[Any] = []
    with Producer(settings(live, name)) as producer:
        write_first(live, producer, name)
        right_click_produce(live, name)
        click_in_menu("Fail the next similar request", "MESSAGE_TOO_LARGE")
        banners = live.context.content(REQUESTS).findChild(RuleBanners)
        live.wait(lambda: banners.cards)
        producer.produce(name, b"refused", on_delivery=lambda error, _: errors.append(error))
        (card,) = banners.cards.values()
        live.wait(lambda: producer.flush(0) == 0 and card.hits.text() == "1 hit · done")
    assert errors[0].name() == "MSG_SIZE_TOO_LARGE" and card.isVisible()
    click_in_sidebar(live.window, Link.place(FAULTS))
    click_in_sidebar(live.window, Link.place(REQUESTS))
    assert banners.isHidden()


def test_a_rule_from_a_request_holds_the_next_match(live: LiveWindow, name: str) -> None:
    with Producer(settings(live, name)) as producer:
        write_first(live, producer, name)
        right_click_produce(live, name)
        click_in_menu("Hold the next similar request")
        live.wait(lambda: live.context.stage.current == FAULTS)
    assert [rule_state.rule for rule_state in live.lab.rules()] == [
        Rule(api="Produce", app=name, client=name, topic=name, hold=True, times=1)
    ]


def test_the_dialog_offers_what_the_api_has(live: LiveWindow, name: str) -> None:
    live.wait(lambda: name in live.context.cluster.topics)
    live.trigger("rules.add")
    dialog = live.window.findChild(RuleDialog)
    assert not obstacles(dialog)
    assert name in choices(dialog.topic) and not dialog.group.isVisible()
    assert "NOT_ENOUGH_REPLICAS" in choices(dialog.error) and "NOT_COORDINATOR" not in choices(dialog.error)
    assert "Corrupt a fetched batch" not in choices(dialog.then) and "Vote" not in choices(dialog.api)
    dialog.from_nodes.toggle()
    assert "Vote" in choices(dialog.api)
    dialog.from_nodes.toggle()
    dialog.topic.setEditText(name)
    dialog.api.setCurrentText("Heartbeat")
    assert dialog.group.isVisible() and not dialog.topic.isVisible() and "Expire the member's session" in choices(dialog.then)
    assert dialog.rule() == Rule(api="Heartbeat", error=dialog.error.currentText(), times=1)
    dialog.client.setEditText("kafkalab-window")
    assert "internal client" in dialog.status.text() and not dialog.submit_button.isEnabled()
    dialog.client.setEditText("<b>new</b>")
    dialog.api.setCurrentText("any API")
    dialog.then.setCurrentText("Delay the request")
    dialog.times.setValue(0)
    dialog.chance.setValue(1.0)
    dialog.seed.setValue(7)
    click(dialog.submit_button)
    live.wait(live.lab.rules)
    assert live.lab.rules()[0].rule == Rule(client="<b>new</b>", topic=name, delay_ms=1_000, probability=0.01, seed=7)


def test_other_rule_opens_the_dialog_with_the_request_or_the_client(live: LiveWindow, name: str) -> None:
    with Producer(settings(live, name)) as producer:
        link = write_first(live, producer, name)
        for open_entries, topic in ((lambda: right_click_produce(live, name), name), (lambda: open_break(live, link), None)):
            open_entries()
            click_in_menu("Custom rule…")
            dialog = QApplication.activeModalWidget()
            assert (dialog.rule().api, dialog.rule().app, dialog.rule().topic) == ("Produce", name, topic)
            dialog.reject()


def test_the_dialog_has_no_generated_client_id(live: LiveWindow, name: str) -> None:
    with Producer({**settings(live, name), "client.id": "producer-1"}) as producer:
        producer.produce(name, b"first")
        producer.flush(60)
        live.wait(lambda: any(name in connection.level.writes for connection in live.context.cluster.connections.values()))
        right_click_produce(live, "producer-1")
        click_in_menu("Custom rule…")
        dialog = QApplication.activeModalWidget()
        rule = dialog.rule()
        offered = [dialog.client.itemText(place) for place in range(dialog.client.count())]
        dialog.reject()
    assert rule.app
    assert rule.client is None
    assert "producer-1" not in offered


def test_an_edited_rule_keeps_a_generated_client_id_without_showing_it(live: LiveWindow, name: str) -> None:
    cluster = live.context.cluster
    rule = Rule(api="Produce", client="producer-72", drop="response")
    with ExitStack() as stack:
        for client_id in ("producer-71", "producer-72"):
            producer = stack.enter_context(Producer({**settings(live, name), "client.id": client_id}))
            producer.produce(name, b"first")
            producer.flush(60)
        live.wait(lambda: client_title(cluster, rule) == f"producer · {name} (2)")
        dialog = RuleDialog(live.context, rule, replaces=1)
    dialog.open()
    shown = [dialog.client.currentText(), *(label.text() for label in dialog.findChildren(QLabel))]
    kept = dialog.rule().client
    dialog.client.setEditText("")
    cleared = dialog.rule().client
    dialog.reject()
    assert "producer-72" not in " ".join(shown)
    assert kept == "producer-72"
    assert cleared is None


def test_a_rule_is_switched_copied_and_removed_on_its_page(live: LiveWindow, name: str) -> None:
    rule = live.lab.add_rule("Produce", topic=name, drop="response")
    live.wait(mark(live).isVisible)
    assert live.window.sidebar.model.index_of(Link.place(FAULTS)).data(RemarkRole) == "1 active"
    click(mark(live))
    view = live.context.content(FAULTS)
    card = view.cards[rule.id]
    assert card.sentence.whole_text() == f"Drop the response to Produce: topic {name}"
    assert not obstacles(view)
    click(card.copy)
    menu = card.findChild(QMenu)
    assert [action.text() for action in menu.actions()] == ["pytest", "JUnit", "Go", "Node.js", "curl"]
    for action in reversed(menu.actions()):
        action.trigger()
        copied = QGuiApplication.clipboard().text()
        assert name in copied and ("KAFKALAB_URL" in copied) == (action.text() != "pytest")
    menu.close()
    assert f'add_rule(api="Produce", topic="{name}", drop="response")' in QGuiApplication.clipboard().text()
    click(card.switch)
    live.wait(lambda: card.hits.text() == "0 hits · off")
    assert not rule.is_on and mark(live).isHidden()
    click(card.remove)
    live.wait(lambda: not view.cards)
    assert not live.lab.rules()


@pytest.mark.parametrize(
    "arguments",
    [
        {"api": "Fetch", "client": "a", "node": 1, "partition": 0, "delay_ms": 0.5, "probability": 1e-5, "seed": 2**40, "after": 2},
        {"error": "NOT_COORDINATOR", "group": "billing", "after_work": True},
    ],
)
def test_an_edited_rule_keeps_its_place_and_its_other_fields(live: LiveWindow, name: str, arguments: dict[str, Any]) -> None:
    first, second = live.lab.add_rule(**arguments), live.lab.add_rule("Produce", topic=name, close=True)
    click_in_sidebar(live.window, Link.place(FAULTS))
    view = live.context.content(FAULTS)
    live.wait(lambda: second.id in view.cards)
    click(view.cards[first.id].edit)
    (dialog,) = (candidate for candidate in live.window.findChildren(RuleDialog) if candidate.isVisible())
    assert dialog.rule() == first.state.rule
    dialog.times.setValue(3)
    click(dialog.submit_button)
    live.wait(lambda: first.id not in view.cards)
    changed, last = live.lab.rules()
    assert (changed.rule, last.id) == (Rule(**arguments, times=3), second.id)
    live.wait(lambda: view.cards[changed.id].y() < view.cards[second.id].y())


def test_no_command_of_rules_has_the_general_dialog(live: LiveWindow) -> None:
    assert not [name for name in vars(RuleCommands) if f"command.{name}" in live.context.registry]


def test_a_client_is_shown_waiting_for_a_dropped_response(live: LiveWindow, name: str) -> None:
    cluster = live.context.cluster
    with Producer(settings(live, name)) as producer:
        link = write_first(live, producer, name)
        live.lab.add_rule(api="Produce", client=name, drop="response", times=1)

        def in_flight() -> int:
            return sum(cluster.connections[key].level.in_flight for key in cluster.applications[link.name].connections)

        producer.produce(name, b"unconfirmed")
        live.wait(lambda: in_flight() == 1 and any(rule.is_spent for rule in cluster.rules))
        producer.produce(name, b"discarded")
        live.wait(lambda: in_flight() == 2)
        live.window.show_link(link)
        live.wait(lambda: (shown := live.window.stage.diagnosis.shown) and "no more responses from node 1" in shown.headline)
        live.context.show_page(FAULTS)
        (card,) = live.window.stage.tab.content().cards.values()
        assert card.hits.text() == "1 hit · 1 connection is still blocked"
        producer.purge()
    live.wait(lambda: card.hits.text() == "1 hit · done")


def test_ending_the_fault_lets_a_silenced_client_deliver(live: LiveWindow, name: str) -> None:
    findings = live.context.findings
    with Producer(settings(live, name)) as producer:
        link = write_first(live, producer, name)
        live.lab.add_rule(api="Produce", client=name, drop="request")
        producer.produce(name, b"dropped")
        live.wait(lambda: link in findings.marks)
        live.context.take_notice_action(findings.marks[link].actions[0])
        live.wait(lambda: not producer.flush(0))
        assert live.lab.rules() == []
        assert live.lab.describe().partition(name, 0).high_watermark == 2
        live.wait(lambda: link not in findings.marks)
