"""Tests for the controls in the Flow tab, with a real cluster and real built-in clients."""

import random
from collections.abc import Hashable, Iterator
from contextlib import closing

import pytest
from confluent_kafka import Consumer
from PySide6.QtCore import QPoint, QRectF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMenu, QMessageBox

from kafkalab import Lab
from kafkalab.engine.telemetry.rebalances import RebalanceStepped
from kafkalab.learn.lessons.catalogue import figure
from kafkalab.records.seeding import seed
from kafkalab.ui.bridge.programs import ProgramState
from kafkalab.ui.features.flow.commit_dialog import CommitDialog
from kafkalab.ui.features.flow.controls import PRESS, Press
from kafkalab.ui.features.flow.replica_steps import why_no_step
from kafkalab.ui.features.flow.topic_page import TopicPage
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.shell.changes.consent import ConsentDialog
from kafkalab.ui.shell.services.flow import show_flow
from tests.support.window.card_places import places_in
from tests.support.window.flow_samples import click_on, texts_of
from tests.support.window.live_window import LiveWindow, live
from tests.support.window.pictures import flow_of

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.expects_warnings]


@pytest.fixture
def window_lab() -> Iterator[Lab]:
    config = {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}
    with Lab(brokers=1, controllers=1, port=0, config=config, identify_processes=False) as lab:
        yield lab


def open_topic(live: LiveWindow, partitions: int) -> TopicPage:
    live.window.resize(1440, 1000)
    live.lab.create_topic("orders", partitions)
    show_flow(live.context, "orders")
    page = flow_of(live.window).topic_page
    live.wait(lambda: len(page.view.source.scene.reachable_leaders) == partitions)
    return page


def buttons_of(page: TopicPage) -> list[str]:
    return [
        target.description for target in page.view.drawing.targets if target.is_enabled and target.action and target.action.action == PRESS
    ]


def says(page: TopicPage, words: str) -> bool:
    """Whether the diagram has these words, even if they are wrapped or in a tooltip."""
    return words in " ".join([*texts_of(page.view), *(target.description for target in page.view.drawing.targets)])


def disabled_entries(page: TopicPage, button: str) -> list[str]:
    (target,) = (target for target in page.view.drawing.targets if target.description == button)
    return [entry.label for entry in target.action.subject.choices if not entry.is_enabled]


def press(live: LiveWindow, page: TopicPage, button: str, *choices: str) -> None:
    # The menu shows the state in the last drawing, which can be a frame behind the model.
    live.wait(lambda: button in buttons_of(page) and not (choices and choices[0] in disabled_entries(page, button)))
    click_on(page.view, button)
    if choices:
        choose(page, *choices)


def choose(page: TopicPage, *choices: str) -> None:
    """Choose an entry of the open menu. Further choices are in its submenus, or in the menu that it opens."""
    (menu,) = (menu for menu in page.findChildren(QMenu) if menu.isVisible())
    entries = menu.actions()
    for index, choice in enumerate(choices):
        action = next(action for action in entries if action.text() == choice)
        assert action.isEnabled()
        submenus = [each for each in menu.findChildren(QMenu) if each.menuAction() is action]
        if not submenus:
            menu.close()
            action.trigger()
            if rest := choices[index + 1 :]:
                choose(page, *rest)
            return
        entries = submenus[0].actions()


def buttons_out_of_keyboard_reach(page: TopicPage) -> list[str]:
    page.view.grab()
    regions = page.view.regions
    reached = [regions.next_to(None, 0, 0)]
    for region in reached:
        for direction in ((1, 0), (-1, 0), (0, 1), (0, -1)):
            if (neighbor := regions.next_to(region, *direction)) is not None and neighbor not in reached:
                reached.append(neighbor)
    return [region.name for region in regions if region.action and region not in reached]


def answer(page: TopicPage, button: str) -> None:
    (box,) = (box for box in page.findChildren(QMessageBox) if box.isVisible())
    next(each for each in box.buttons() if each.text() == button).click()


def test_own_topics_have_controls_only_behind_edit_and_ask_first(live: LiveWindow) -> None:
    page, programs = open_topic(live, 1), live.context.services.programs
    assert not buttons_of(page) and not page.add_partition.isVisible()
    page.edit.click()
    press(live, page, "Add producer")
    answer(page, "Cancel")
    page.add_partition.click()
    assert not programs.all and not live.context.gateway.under_way
    answer(page, "Add partition")
    live.wait(lambda: len(page.view.source.scene.rows) == 2)
    live.context.player.show(live.window.history.end_ms)
    assert not buttons_of(page) and not any(widget.isVisible() for widget in (page.edit, page.add_partition, page.stepper))


def test_joining_a_real_group_asks_first(live: LiveWindow) -> None:
    page, programs = open_topic(live, 1), live.context.services.programs
    page.edit.click()
    with closing(Consumer({**live.lab.client_config(), "group.id": "audit"})) as consumer:
        consumer.subscribe(["orders"])
        live.wait(lambda: not consumer.poll(0) and "audit: Add consumer" in buttons_of(page))
        press(live, page, "audit: Add consumer")
        answer(page, "Cancel")
        assert not programs.all
        press(live, page, "Your consumer: Poll")
        for button, group_id in (("Cancel", "mine"), ("Join group", "audit")):
            press(live, page, "Your consumer: More", "group mine", "audit")
            answer(page, button)
            assert [program.spec.text("group.id") for program in programs.all] == [group_id]
        live.wait(lambda: not consumer.poll(0) and len(live.context.cluster.groups["audit"].members) == 2)


def test_the_stepper_reassigns_after_asking(live: LiveWindow) -> None:
    page = open_topic(live, 2)
    assert not page.stepper.isVisible()
    page.edit.click()

    def reaches(*replicas: int) -> None:
        topic = live.context.cluster.topics["orders"]
        live.wait(lambda: all(each.isr == each.replica_ids == replicas and not each.adding for each in topic.partitions.values()))
        live.wait(lambda: page.line.factor.value == len(replicas) and not live.context.gateway.under_way)

    for button in (page.fewer_replicas, page.more_replicas):
        button.trigger()
        assert not page.findChildren(QMessageBox) and not live.context.gateway.under_way
    page.view.playground.press(Press("add-broker"), QPoint())
    live.wait(lambda: not why_no_step(live.context.cluster, "orders", 1))
    page.more_replicas.trigger()
    answer(page, "Cancel")
    assert all(command.name != "move_replicas" for command in live.context.gateway.under_way)
    page.more_replicas.trigger()
    answer(page, "Reassign")
    reaches(1, 2)
    page.fewer_replicas.trigger()
    answer(page, "Reassign")
    reaches(1)


@pytest.mark.parametrize("is_read_only", [True, False])
def test_an_attached_cluster_has_controls_only_if_it_is_writable(live: LiveWindow, is_read_only: bool) -> None:
    page = open_topic(live, 1)
    page.edit.click()
    live.context.cluster.attachment = Attachment(live.lab.bootstrap_servers, is_read_only=is_read_only)
    page.view.playground.changed.emit()
    assert {widget.isVisible() for widget in (page.edit, page.stepper, page.add_partition, page.view.form)} == {not is_read_only}
    editing_buttons = {"Add producer", "Add group", "Your consumer: Poll", "Your consumer: More"}
    expected = set() if is_read_only else editing_buttons
    assert set(buttons_of(page)) == expected


def test_each_control_asks_once_before_it_changes_an_attached_cluster(live: LiveWindow) -> None:
    page = open_topic(live, 1)
    page.edit.click()
    live.context.cluster.attachment = Attachment(live.lab.bootstrap_servers)
    playground = page.view.playground

    def answer(agrees: bool) -> None:
        (question,) = (dialog for dialog in live.window.findChildren(ConsentDialog) if dialog.isVisible())
        question.consent_box.setChecked(agrees)
        (question.submit if agrees else question.reject)()
        assert not any(dialog.isVisible() for dialog in live.window.findChildren(ConsentDialog))

    page.view.form.send()
    answer(False)
    for verb in ("add-producer", "add-group", "poll"):
        playground.press(Press(verb), QPoint())
        answer(False)
    assert not live.context.services.programs.all
    playground.press(Press("add-partition"), QPoint())
    answer(True)
    live.wait(lambda: len(live.context.cluster.topics["orders"].partitions) == 2)
    assert not live.lab.find_records("orders")


def test_zoomed_controls_stay_clickable(live: LiveWindow) -> None:
    page = open_topic(live, 1)
    view = page.view
    live.window.resize(1280, 720)
    page.edit.click()
    view.grab()
    scale, form = view.scale, view.form.geometry()
    live.context.appearance.set_zoom_level(1.5)
    view.grab()
    assert view.scale > scale and view.form.height() > form.height() and view.form.height() >= view.form.minimumSizeHint().height()
    assert view.on_screen(QRectF(*view.placed.form)).contains(view.form.geometry())
    press(live, page, "Add group")
    assert [program.spec.kind for program in live.context.services.programs.all] == ["consumer"]


def test_the_form_sticks_to_a_partition_unless_one_is_chosen(live: LiveWindow) -> None:
    page = open_topic(live, 3)
    view = page.view

    def send() -> tuple[int, int]:
        before = view.source.followed
        QTest.keyClick(view.form.value, Qt.Key.Key_Return)
        live.wait(lambda: view.source.followed != before)
        return view.source.followed

    partition, _ = send()
    assert [send(), send()] == [(partition, 1), (partition, 2)]
    live.wait(lambda: says(page, f"stick to one partition (now P{partition})"))
    view.form.partition.setCurrentText(f"Partition {(partition + 1) % 3}")
    assert send() == ((partition + 1) % 3, 0)
    live.wait(lambda: says(page, "you chose it"))
    view.form.partition.setCurrentIndex(0)
    view.form.key.setText("bob")
    partition, _ = send()
    live.wait(lambda: says(page, f"hashes to P{partition}"))


def test_your_consumer_polls_commits_and_seeks(live: LiveWindow) -> None:
    page = open_topic(live, 1)
    seed(live.lab, "orders", ["tea", "juice"])
    page.edit.click()

    def shows(position: object, committed: object) -> None:
        live.wait(lambda: f"P0 · position {position} · committed {committed}" in texts_of(page.view))

    press(live, page, "Your consumer: Poll")
    shows(1, "–")
    live.wait(lambda: "P0 #0  tea" in texts_of(page.view))
    assert says(page, "auto.offset.reset")
    applications = live.context.cluster.applications
    live.wait(lambda: "your-consumer" in applications and applications["your-consumer"].lag == 2)
    # The pressed button keeps the keyboard focus.
    QTest.keyClick(page.view, Qt.Key.Key_Return)
    shows(2, "–")
    press(live, page, "Commit offset 1 of partition 0")
    shows(2, 1)
    live.wait(lambda: [each.committed for each in live.context.cluster.groups["mine"].partitions.values()] == [1])
    press(live, page, "Your consumer: More", "Seek", "To the beginning")
    shows(0, 1)
    assert not buttons_out_of_keyboard_reach(page)
    assert [route.kind for route in page.view.drawing.arrows].count("read") == 1
    for position in (1, 2):
        press(live, page, "Your consumer: Poll")
        shows(position, 1)
    press(live, page, "Your consumer: More", "Crash")
    shows("–", 1)
    assert says(page, "idempotently")


@pytest.mark.thorough
def test_added_clients_show_their_buffer_and_records(live: LiveWindow) -> None:
    page = open_topic(live, 1)
    view = page.view
    page.edit.click()
    press(live, page, "Add producer")
    answer(page, "Add producer")
    press(live, page, "Add group")
    live.wait(lambda: says(page, "read “"))
    press(live, page, "producer-1: Settings", "linger.ms=5", "linger.ms=3000")
    live.wait(lambda: any(len(lane.keys) > 1 for each in view.placed.scene.producers if each.controls for lane in each.controls.lanes))
    live.wait(lambda: any("In the batch that starts" in target.description for target in view.drawing.targets))
    press(live, page, "readers: Add consumer")
    live.wait(lambda: len(live.context.cluster.groups["readers"].members) == 2)
    assert not buttons_out_of_keyboard_reach(page)
    press(live, page, "consumer-1: More", "Crash")
    live.wait(lambda: "✕ crashed" in texts_of(view))
    press(live, page, "consumer-2: Stop")
    live.wait(lambda: "not in the group" in texts_of(view))
    press(live, page, "consumer-2: More", "Remove")
    assert [program.spec.name for program in live.context.services.programs.all] == ["producer-1", "consumer-1"]


@pytest.mark.thorough
def test_the_demo_has_controls_that_fit_a_small_window_and_do_not_ask(live: LiveWindow) -> None:
    page, gateway = flow_of(live.window).topic_page, live.context.gateway
    live.window.resize(1280, 720)
    gateway.set_workload_rate(2)
    gateway.start_workload()
    live.wait(lambda: sum(len(group.members) for group in page.view.source.scene.groups) == 5 and "Add producer" in buttons_of(page))
    assert not page.edit.isVisible() and page.view.scale == 1 and not page.view.down.maximum()
    assert not buttons_out_of_keyboard_reach(page)
    press(live, page, "Your consumer: Poll")
    live.wait(lambda: says(page, "P0 · position"))
    assert not page.view.down.maximum() and not buttons_out_of_keyboard_reach(page)
    live.wait(lambda: "demo-shop" in [client.title for client in live.context.cluster.clients.values()])
    press(live, page, "demo-reader: Stop")
    live.wait(lambda: not live.context.cluster.groups["demo-analytics"].members)
    press(live, page, "demo-reader: Start")
    live.wait(lambda: live.context.cluster.groups["demo-analytics"].members)
    press(live, page, "demo-producer: More", "Crash")
    live.wait(lambda: "✕ crashed" in texts_of(page.view))
    press(live, page, "demo-producer: More", "Start")
    press(live, page, "demo-producer: Settings", "acks=all", "acks=1")
    live.wait(lambda: "2 records/s · acks=1 ▾" in texts_of(page.view))
    press(live, page, "demo-billing: Add consumer")
    live.wait(lambda: len(live.context.cluster.groups["demo-billing"].members) == 5)
    page.view.playground.press(Press("add-broker"), QPoint())
    live.wait(lambda: "Broker 2" in texts_of(page.view))


def test_several_topics_share_brokers_and_clients(live: LiveWindow) -> None:
    page = open_topic(live, 2)
    view = page.view
    live.lab.create_topic("payments", 1)
    consumer = Consumer({**live.lab.client_config(), "group.id": "audit"})
    with closing(consumer):
        consumer.subscribe(["orders", "payments"])
        seed(live.lab, "payments", ["paid"])
        live.wait(lambda: "payments" in live.context.cluster.topics and page.topics.isVisible())
        page.topics.click()
        choose(page, "payments")

        def reads() -> set[tuple[str, int]]:
            return {(route.topic, route.partition) for route in view.drawing.arrows if route.kind == "read"}

        live.wait(lambda: not consumer.poll(0) and reads() == {("", 0), ("", 1), ("payments", 0)})
        texts = texts_of(view)
        assert [texts.count(text) for text in ("Broker 1", "orders-0", "payments-0", "orders-0, orders-1, payments-0")] == [1, 1, 1, 1]
        live.wait(lambda: any("paid" in text for text in texts_of(view)))
        click_on(view, "offset 0")
        assert (flow_of(live.window).topic, view.source.followed) == ("payments", (0, 0))
        assert reads() == {("orders", 0), ("orders", 1), ("", 0)}
        live.lab.delete_topic("orders")
        live.wait(lambda: "Partition 0" in texts_of(view))


@pytest.mark.parametrize("language", ["en", "ko"])
def test_the_textbook_figure_is_a_valid_lesson(language: str) -> None:
    lesson = figure("textbook", language).read()
    assert (lesson.options.brokers, len(lesson.steps)) == (3, 1)


def open_topic_with_consumer(live: LiveWindow) -> TopicPage:
    page = open_topic(live, 1)
    page.edit.click()
    press(live, page, "Add group")
    live.wait(lambda: any(member.partitions for group in page.view.source.scene.groups for member in group.members))
    live.wait(lambda: live.context.services.programs.all[0].state is ProgramState.RUNNING)
    return page


def test_an_added_consumer_starts_at_the_end_until_it_is_switched(live: LiveWindow) -> None:
    page = open_topic(live, 1)
    seed(live.lab, "orders", ["tea"])
    page.edit.click()
    press(live, page, "Add group")
    (program,) = live.context.services.programs.all
    assert program.spec.text("auto.offset.reset") == "latest"
    press(live, page, "consumer-1: More", "starts at: latest", "starts at: earliest")
    live.wait(lambda: "P0 · tea" in texts_of(page.view))


def test_your_consumer_commits_a_chosen_offset(live: LiveWindow) -> None:
    page = open_topic(live, 1)
    seed(live.lab, "orders", ["tea", "juice", "bun"])
    page.edit.click()
    live.wait(lambda: live.context.cluster.partition("orders", 0).high_watermark == 3)
    press(live, page, "Your consumer: More", "Commit an offset…")
    dialog = page.findChild(CommitDialog)
    for text in ("4", "-1", "two", "1.5"):
        dialog.offset.setText(text)
        assert dialog.status.text()
        assert not dialog.submit_button.isEnabled()
    dialog.offset.setText("2")
    dialog.submit_button.click()
    live.wait(lambda: "lag 1" in texts_of(page.view))
    press(live, page, "Your consumer: Poll")
    live.wait(lambda: "P0 #2  bun" in texts_of(page.view))


def test_nothing_moves_in_a_random_walk(live: LiveWindow) -> None:
    page = open_topic_with_consumer(live)
    view = page.view
    programs = live.context.services.programs
    live.window.resize(1280, 720)
    press(live, page, "Add producer")
    answer(page, "Add producer")
    # A banner or the panel of a traced record resizes the view.
    places_by_size: dict[Hashable, object] = {}

    def is_settled() -> bool:
        view.refresh()
        left, _, right = view.placed._columns()
        places = view.scale, places_in(view.drawing, left, right)
        assert places_by_size.setdefault(view.size().toTuple(), places) == places
        return all(programs.state_of(each) not in (ProgramState.STARTING, ProgramState.STOPPING) for each in programs.all)

    presses = [
        *(Press(verb, name) for verb in ("stop", "crash") for name in ("consumer-1", "producer-1")),
        Press("poll"),
        Press("commit"),
        Press("hang", "consumer-1"),
        Press("configure", "producer-1", "linger.ms", value="3000"),
        Press("configure", "producer-1", "rate", value="20"),
        Press("configure", "consumer-1", "work_ms", value="500"),
    ]
    live.wait(is_settled)
    for each in random.Random(1).sample(presses, len(presses)):
        view.playground.press(each, QPoint())
        live.wait(is_settled)
        if each.verb in ("stop", "crash"):
            live.wait(lambda name=each.name: not programs.named(name).is_alive and is_settled())
            view.playground.press(Press("start", each.name), QPoint())
            live.wait(is_settled)
    assert len(places_by_size) < len(presses) / 2


def crash_and_wait_for_removal(live: LiveWindow, page: TopicPage) -> None:
    with closing(live.lab.hub.open_reader()) as reader:
        press(live, page, "consumer-1: More", "Crash")
        live.wait(lambda: says(page, "until session.timeout.ms"))
        live.wait(lambda: not live.context.cluster.groups["readers"].members)
        steps = [step for event in reader.drain(10_000)[0] if isinstance(event, RebalanceStepped) for step in event.members]
    assert [step.silent_ms for step in steps if step.phase == "gone"] == [10_000]


@pytest.mark.thorough
def test_a_hung_consumer_leaves_its_group_and_rejoins_when_resumed(live: LiveWindow) -> None:
    page = open_topic_with_consumer(live)
    press(live, page, "consumer-1: More", "Hang")
    live.wait(lambda: says(page, "max.poll.interval.ms ends in"))
    live.wait(lambda: says(page, "without a poll"))
    assert not live.context.cluster.groups["readers"].members
    press(live, page, "consumer-1: More", "Resume")
    live.wait(lambda: any(each.report.is_joined and not each.report.hung_at_ms for each in live.context.services.programs.all))
    # The diagram and the client's statistics can still be those from before it left, so ask the coordinator.
    live.wait(lambda: any(member.assignment for member in live.context.cluster.groups["readers"].members))
    crash_and_wait_for_removal(live, page)


@pytest.mark.thorough
def test_a_crashed_consumer_stays_in_its_group_until_its_session_ends(live: LiveWindow) -> None:
    crash_and_wait_for_removal(live, open_topic_with_consumer(live))
