"""Tests that complete the built-in lessons in the app by filling in the form on each step's card."""

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication, QDialog

from kafkalab.learn.lessons.catalogue import find_lesson
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.syllabus import COURSE_IDS
from kafkalab.learn.lessons.view import Phase
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.learn.sights import is_displayed
from tests.support.window.clicks import click
from tests.support.window.lesson_pictures import SMALL_CLUSTER, Learner, Look, prepare_home
from tests.support.window.whole_program import Steps, User, use_program
from tests.ui.features.learn.test_guide import shown
from tests.ui.features.learn.test_live_lesson import no_look

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

Attempt = tuple[Mapping[str, str], str] | Callable[[Learner], Steps]
"""An attempt is a pair: the values to enter, and a substring of the expected rejection message. The message is empty for the correct
solution. An attempt that needs more than one form submission is a function instead.
"""


def update_prices(learner: Learner) -> Steps:
    window = learner.lesson.window
    yield from learner.submit({"key": "tea", "value": "7"})
    yield from learner.submit({"key": "rice", "tombstone": "true"})
    assert not learner.view.problem
    for action in ("log.roll", "log.clean"):
        button = window.stage.findChild(QAbstractButton, action)
        yield button.isEnabled
        click(button)
        yield lambda: not window.context.gateway.under_way
    yield lambda: learner.view.step.is_done and learner.is_due()


def start_three_nodes(learner: Learner) -> Steps:
    context = learner.lesson.window.context
    for node_id in (101, 103, 3):
        context.order(call("restart", node_id))
    yield lambda: not context.gateway.under_way and context.cluster.partition("orders", 0).leader == 3


def remove_the_useless_acl(learner: Learner) -> Steps:
    """The form's first values were submitted, although the learner had not changed them."""
    context = learner.lesson.window.context
    context.gateway.do(call("remove_acl", "User:bob", "All", "Group", "*"))
    yield lambda: not context.gateway.under_way


ATTEMPTS: Mapping[str, Mapping[str, Sequence[Attempt]]] = {
    "keys": {"task": [({"partitioner": "random"}, "still in two partitions"), ({"partitioner": "murmur2_random"}, "")]},
    "bootstrap": {
        "task": [
            ({"delivery.timeout.ms": "soon"}, "number"),
            ({"delivery.timeout.ms": "120000"}, "only delays the failure"),
            ({"bootstrap_addresses": "3"}, ""),
        ]
    },
    "fetching": {"task": [({"fetch.min.bytes": "10000"}, "5000 ms"), ({"fetch.wait.max.ms": "1000"}, "")]},
    "full-buffer": {
        "task": [
            ({"queue.buffering.max.kbytes": "-1"}, "number"),
            ({"queue.buffering.max.kbytes": "8"}, "did not fit"),
            ({"queue.buffering.max.kbytes": "16"}, ""),
        ]
    },
    "retention": {"task": [({"retention.ms": "3600000"}, "does not bound the size"), ({"retention.bytes": "1500000"}, "")]},
    "compaction": {
        "tombstone": [({}, "That record has a value"), ({"tombstone": "true"}, "")],
        "task": [({"key": "tea", "value": "6.5"}, "not 7"), update_prices],
    },
    "lose-a-record": {"task": [({"acks": "0"}, "acks=0"), ({"acks": "all"}, "")]},
    "no-keys": {"task": [({"keys": "1"}, "")]},
    "exactly-once": {"transaction": [({"transactional": "true"}, "")], "task": [({"isolation.level": "read_committed"}, "")]},
    "replicas": {"task": [({"min.insync.replicas": "2"}, "")]},
    "offsets": {},
    "schemas": {
        "task": [
            ({}, "rejected the schema. Order.coupon: The field has no default"),
            ({"default": "none"}, "now has a value"),
            ({"type": "string,null", "default": "null"}, "first of the field's types"),
            ({"type": "null,string"}, ""),
        ]
    },
    "dead-letters": {"task": [({}, "no limit"), ({"attempts": "3"}, "skipped"), ({"failed_to": "orders-dlt"}, "")]},
    "acls": {
        "task": [({}, "still denied"), remove_the_useless_acl, ({"operation": "Write", "resource_type": "Topic", "resource": "orders"}, "")]
    },
    "migration": {},
    "start-order": {"task": [start_three_nodes, ({}, "")]},
    "zookeeper-cut-off": {"task": [({"acks": "0"}, "still accepts orders"), ({"acks": "all"}, "")]},
}
"""The attempts for each lesson and step. Other guided steps submit their prefilled values, and other tasks use *Do it for me*."""


def try_values(learner: Learner, values: Mapping[str, str], rejection: str) -> Steps:
    window, index, page = learner.lesson.window, learner.view.index, learner.view.step.page
    yield lambda: is_displayed(window.context, page)
    yield from learner.submit(values)
    assert not any(dialog.isVisible() for dialog in window.findChildren(QDialog))
    if rejection:
        yield lambda: learner.is_due() and (learner.view.problem or learner.view.step.failure or learner.view.surprise)
        assert rejection in shown(learner.lesson.guide)
        assert not learner.view.steps[index].is_done and is_displayed(window.context, page)
    else:
        assert not learner.view.problem
        yield lambda: learner.view.steps[index].is_done and learner.is_due()


def play_with_forms(learner: Learner, attempts: Mapping[str, Sequence[Attempt]], look: Look = no_look) -> Steps:
    assert set(attempts) <= {step.id for step in learner.view.steps}
    while not all(step.is_done for step in learner.view.steps):
        index, step = learner.view.index, learner.view.step
        for attempt in attempts.get(step.id, [({}, "")] if step.form and not step.is_task else []):
            if learner.view.phase is Phase.ASKING:
                learner.choose(0)
                yield from learner.press_and_wait("next")
            yield from look(f"{step.id}-form")
            yield from attempt(learner) if callable(attempt) else try_values(learner, *attempt)
        yield from learner.play_step(look, index)


@pytest.mark.thorough
@pytest.mark.parametrize("name", ATTEMPTS)
def test_forms_reject_wrong_values_and_accept_the_solution(qapp: QApplication, tmp_path: Path, name: str) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        learner = Learner(user)
        yield from learner.start(find_lesson(name, "en"))
        yield from play_with_forms(learner, ATTEMPTS[name])

    prepare_home(tmp_path)
    use_program(SMALL_CLUSTER, tmp_path, script)


@pytest.mark.integration
def test_steps_point_at_dialogs_only_on_pages_without_a_diagram() -> None:
    dialogs = {"write", "generate", "program-settings", "isolate", "cut", "delay", "add-partitions", "create-topic", "new-connector"}
    for name in COURSE_IDS:
        for step in read_lesson(find_lesson(name, "en").path).steps:
            if step.point and str(step.point[0]) in dialogs:
                assert str(step.page[0]) in ("topics", "connectors"), (name, step.id)
