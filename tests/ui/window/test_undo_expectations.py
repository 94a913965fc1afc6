"""Tests that Undo and Redo ask before they overwrite a change that was made outside the app, on a real cluster."""

from collections.abc import Callable, Iterator

import pytest
from PySide6.QtWidgets import QMessageBox
from syrupy.assertion import SnapshotAssertion

from kafkalab import Lab
from kafkalab.client.configs import describe_topic
from kafkalab.client.security import ClusterAccess
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.bridge.expectations import fetching
from kafkalab.ui.bridge.expectations.expectation import RecordCounts
from kafkalab.ui.bridge.undo import UndoQuestion
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.shell.frame.layouts import LAYOUTS, Layouts
from tests.support.clients.administration import CONFIG, client_of, offsets_of
from tests.support.clients.sample_records import produce
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

AUTHORIZER = {"authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "super.users": "User:ANONYMOUS"}


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    with Lab(brokers=3, controllers=1, port=0, config={**CONFIG, **AUTHORIZER}) as lab:
        yield lab


class User:
    """Makes changes in the app, and answers its questions."""

    def __init__(self, live: LiveWindow) -> None:
        self.live = live
        self.lab = live.lab
        self.cluster = live.context.cluster
        self.stack = live.context.undo
        self._questions: list[UndoQuestion] = []
        self.stack.asking.connect(self._questions.append)

    def create(self, topic: str, count: int = 0) -> None:
        old = self.cluster.topics.get(topic)
        old_id = "" if old is None else old.topic_id
        self.lab.create_topic(topic, 1, 1)
        produce(self.lab, topic, ({"value": b"v"} for _ in range(count)))
        self.live.wait(lambda: topic in self.cluster.topics and self.cluster.topics[topic].topic_id not in ("", old_id))
        self.live.wait(lambda: (partition := self.cluster.partition(topic, 0)) and partition.high_watermark == count)

    def change(self, asked: Call, undo: Call | None = None) -> None:
        self._settled(lambda: self.live.context.gateway.do(asked) if undo is None else self.stack.do(asked, undo))
        assert self.stack.undo_text

    def move(self, name: str, old: int | None, new: int) -> None:
        """Move the group ``name`` in the topic of the same name."""
        if old is not None:
            self.lab.set_offsets(name, {f"{name}-0": old})
        self.change(call("set_offsets", name, {f"{name}-0": new}), call("set_offsets", name, {f"{name}-0": old}))

    def undo(self) -> UndoQuestion | None:
        return self._settled(self.stack.undo)

    def redo(self) -> UndoQuestion | None:
        return self._settled(self.stack.redo)

    def answer(self, role: QMessageBox.ButtonRole = QMessageBox.ButtonRole.AcceptRole) -> UndoQuestion | None:
        (box,) = [box for box in self.live.window.findChildren(QMessageBox) if box.isVisible()]
        return self._settled(next(button for button in box.buttons() if box.buttonRole(button) == role).click)

    def _settled(self, act: Callable[[], object]) -> UndoQuestion | None:
        self._questions.clear()
        act()
        self.live.wait(lambda: not self.stack.is_busy)
        return next(iter(self._questions), None)


@pytest.fixture
def user(live: LiveWindow) -> User:
    return User(live)


def found(question: UndoQuestion | None) -> list[object]:
    assert question is not None
    return [difference.found for difference in question.surprises.differences]


def counts(user: User, question: UndoQuestion | None) -> RecordCounts:
    assert question is not None
    return question.surprises.record_counts(user.cluster)


def test_later_commits_are_overwritten_only_after_a_question(user: User, snapshot: SnapshotAssertion) -> None:
    user.create("later", 40)
    user.move("later", 4, 5)
    user.lab.set_offsets("later", {"later-0": 30})
    question = user.undo()
    assert counts(user, question) == RecordCounts(repeated=26, skipped=0)
    assert [question.text, question.details] == snapshot
    user.answer(QMessageBox.ButtonRole.RejectRole)
    assert offsets_of(user.lab, "later") == {"later-0": 30}
    user.undo()
    assert user.answer() is None
    assert offsets_of(user.lab, "later") == {"later-0": 4}


def test_a_commit_during_the_question_is_asked_about_too(user: User) -> None:
    user.create("racing", 40)
    user.move("racing", 4, 5)
    user.lab.set_offsets("racing", {"racing-0": 10})
    user.undo()
    user.lab.set_offsets("racing", {"racing-0": 20})
    assert found(user.answer()) == [20]
    assert offsets_of(user.lab, "racing") == {"racing-0": 20}


def test_a_recreated_topic_is_noticed_although_the_offset_is_the_same(user: User, snapshot: SnapshotAssertion) -> None:
    user.create("again", 20)
    user.move("again", 15, 3)
    user.lab.delete_topic("again")
    user.create("again", 20)
    user.lab.set_offsets("again", {"again-0": 3})
    question = user.undo()
    assert counts(user, question) == RecordCounts(repeated=0, skipped=12)
    assert question.surprises.recreated_topics == ("again",)
    assert question.details == snapshot


def test_a_deleted_topic_does_not_block_earlier_steps(user: User) -> None:
    user.create("gone", 5)
    user.move("gone", 1, 2)
    user.lab.delete_topic("gone")
    assert user.undo().surprises.deleted_topics == ("gone",)
    user.answer()
    assert user.stack.latest_text == ""


def test_deleting_a_later_offset_can_repeat_or_skip_records(user: User) -> None:
    user.create("fresh", 10)
    user.move("fresh", None, 1)
    user.lab.set_offsets("fresh", {"fresh-0": 7})
    assert counts(user, user.undo()) == RecordCounts(repeated=7, skipped=3)


def test_redo_asks_too(user: User) -> None:
    user.create("twice", 10)
    user.move("twice", 1, 2)
    assert user.undo() is None
    user.lab.set_offsets("twice", {"twice-0": 9})
    assert counts(user, user.redo()) == RecordCounts(repeated=7, skipped=0)


def test_a_deleted_group_that_has_come_back_is_noticed(user: User) -> None:
    user.create("back", 10)
    user.lab.set_offsets("back", {"back-0": 8})
    user.change(call("delete_group", "back"), call("set_offsets", "back", {"back-0": 8}))
    user.lab.set_offsets("back", {"back-0": 2})
    assert counts(user, user.undo()) == RecordCounts(repeated=0, skipped=6)


def test_a_config_is_compared_by_value_and_not_by_spelling(user: User) -> None:
    user.create("tuned")
    name = "min.cleanable.dirty.ratio"
    user.change(call("alter_topic", "tuned", {name: "0.250"}), call("alter_topic", "tuned", {name: None}))
    assert user.undo() is None
    assert user.redo() is None
    user.lab.alter_topic("tuned", {name: "0.75"})
    assert found(user.undo()) == ["0.75"]
    with client_of(user.lab) as client:
        assert describe_topic(client, "tuned")[name].own_value == "0.75"


def test_an_acl_that_is_already_gone_is_not_removed_again(user: User) -> None:
    acl = ("User:eve", "Read", "Topic", "orders")
    user.change(call("add_acl", *acl), call("remove_acl", *acl))
    user.lab.remove_acl(*acl)
    assert found(user.undo()) == [False]
    user.answer()
    assert user.stack.latest_text == ""


def test_replicas_that_were_moved_again_are_noticed(user: User) -> None:
    user.create("moved")
    user.lab.move_replicas({"moved-0": [1]})
    user.change(call("move_replicas", {"moved-0": [2]}), call("move_replicas", {"moved-0": [1]}))
    user.lab.move_replicas({"moved-0": [3]})
    assert found(user.undo()) == [(3,)]


def test_a_node_that_runs_again_is_not_restarted(user: User) -> None:
    broker_id = user.lab.add_broker()
    user.change(call("stop", broker_id))
    user.live.wait(lambda: broker_id in user.cluster.nodes and user.cluster.nodes[broker_id].is_down)
    user.lab.restart(broker_id)
    user.live.wait(lambda: user.cluster.nodes[broker_id].state is NodeState.IN_SERVICE)
    assert found(user.undo()) == ["running"]
    sent: list[object] = []
    user.live.context.gateway.started.connect(sent.append)
    user.answer()
    assert sent == []
    user.lab.remove_broker(broker_id)


def test_a_later_network_fault_is_not_healed_unasked(user: User) -> None:
    user.change(call("cut", 1, 2))
    user.lab.delay(2, 1, 3, one_way=True)
    try:
        user.live.wait(lambda: (link := user.cluster.faults.between(1, 2)) and link.back)
        assert [state.delay_ms for state in found(user.undo())] == [3]
    finally:
        user.lab.heal()


def test_an_edited_rule_is_not_removed_unasked(user: User) -> None:
    user.change(call("add_rule", "Produce", topic="none", delay_ms=1))
    user.live.wait(lambda: user.cluster.rules)
    user.lab.add_rule("Produce", topic="none", delay_ms=2, replaces=user.cluster.rules[0].id)
    try:
        user.live.wait(lambda: [state.rule.delay_ms for state in user.cluster.rules] == [2])
        assert len(found(user.undo())) == 1
    finally:
        user.lab.clear_rules()


def test_a_layout_that_another_window_saved_is_not_replaced_unasked(user: User) -> None:
    saved = user.live.context.saved
    saved.put(LAYOUTS + "wide", "first")
    user.live.window.findChild(Layouts).delete("wide")
    saved.put(LAYOUTS + "wide", "second")
    assert found(user.undo()) == ["second"]


def test_undo_asks_if_it_cannot_check(user: User, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(access: ClusterAccess, *rest: object) -> None:
        raise TimeoutError("no response")

    user.create("unread", 5)
    user.move("unread", 1, 2)
    monkeypatch.setattr(fetching, "fetch_present", fail)
    assert user.undo().surprises.failure == "no response"
    assert offsets_of(user.lab, "unread") == {"unread-0": 2}
    user.answer()
    assert offsets_of(user.lab, "unread") == {"unread-0": 1}
