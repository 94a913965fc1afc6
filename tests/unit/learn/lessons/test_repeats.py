"""Tests that a step's solution runs once, and that a repeated action or another route is not a mistake."""

import threading
from contextlib import closing

import pytest

from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.learn.lessons.play import OVERDUE_S, LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.stage import own_stage
from tests.support.lessons import lesson_file
from tests.support.waiting import wait_for
from tests.unit.learn.lessons.test_play import KILL, TASK, begin, clock, cluster

__all__ = ["begin", "clock", "cluster"]

SLOW = """## Slow
~~~
form: kill node_id=1
do: kill 1
until: lost orders > 0
unexpected: state 2 = paused
~~~
Unexpected: Broker 2 is paused.
"""
QUESTION = """## Predict
~~~
do: kill 1
until: lost orders > 0
expect: lost orders > 0
~~~
Question: Is a record lost?
- [x] Yes
- [ ] No

Button: Kill
"""
ROUTES = {"do": LessonPlay.do_it, "form": lambda play: play.submit({}), "text": lambda play: play.give("kill 1")}
CLIENTS = """# Title
~~~
prepare: create-topic orders 1 1
prepare: start-producer shop orders rate=1
prepare: start-producer app orders rate=1
~~~
## Add
~~~
do: start-consumer worker orders group.id=workers
until: members workers > 0
~~~
Then: Added.
## Stop
~~~
do: stop-program shop
until: program-state shop = stopped or program-state app = stopped
~~~
Then: Stopped.
## Last
~~~
do: write orders last key=last
until: records orders key=last > 0
~~~
"""


@pytest.mark.parametrize("first", ROUTES)
@pytest.mark.parametrize("second", ROUTES)
def test_a_running_solution_is_not_started_again(begin, cluster, first, second):
    play = begin(SLOW)
    ROUTES[first](play)
    play.poll()
    ROUTES[second](play)
    assert cluster.calls == ["lab.kill(1)"]
    assert not play.view.step.can_do


def test_an_answer_starts_the_solution_once(begin, cluster):
    play = begin(QUESTION)
    play.answer(0)
    play.do_it()
    assert cluster.calls == ["lab.kill(1)"]


def test_an_answer_does_not_repeat_what_the_learner_has_just_done(begin, cluster):
    play = begin(QUESTION)
    play.note(COMMANDS["kill"].read(["1"]))
    play.answer(0)
    assert cluster.calls == []


@pytest.mark.parametrize("obstacle", ["overdue", "warning", "other command", "other values"])
def test_the_solution_is_offered_again_after_an_obstacle(begin, cluster, clock, obstacle):
    play = begin(SLOW)
    play.do_it()
    {
        "overdue": lambda: clock.wait(OVERDUE_S + 1),
        "warning": lambda: cluster.pause(2),
        "other command": lambda: play.give("restart 1"),
        "other values": lambda: play.submit({"node_id": "3"}),
    }[obstacle]()
    play.poll()
    assert play.view.step.can_do


def test_a_failed_solution_is_offered_again(begin):
    play = begin(SLOW.replace("do: kill 1", "do: kill 9"))
    play.do_it()
    assert play.view.step.can_do


def test_the_solution_of_a_task_is_offered_again_after_a_failed_test(begin, cluster):
    play = begin(TASK)
    play.do_it()
    assert not play.view.step.can_do
    cluster.kill(1)
    play.test()
    assert play.view.step.can_do


def test_a_form_that_is_not_the_whole_solution_can_be_repeated(begin, cluster):
    play = begin(SLOW.replace("do: kill 1", "do: kill 1\ndo: kill 1"))
    play.submit({})
    play.submit({})
    assert cluster.calls == ["lab.kill(1)", "lab.kill(1)"]


@pytest.mark.parametrize("explanation", ["Then: Done.\n", ""])
def test_a_command_that_is_repeated_after_its_step_gets_no_remark(begin, cluster, explanation):
    play = begin(KILL + explanation + KILL.replace("1", "2") + KILL.replace("1", "3"))
    call = COMMANDS["add_partitions"].read(["orders", "5"])
    play.note(call)
    cluster.kill(1)
    play.poll()
    play.poll()
    play.note(call)
    play.poll()
    assert play.view.detours == ()


@pytest.mark.integration
def test_a_second_client_and_another_choice_of_client_are_no_mistakes(tmp_path):
    lesson = read_lesson(lesson_file(tmp_path, CLIENTS))
    with own_stage(lesson.options) as stage, closing(LessonPlay(lesson, stage, lambda _: None, threading.Event())) as play:

        def solve(*lines):
            for line in lines:
                play.give(line)
            wait_for(lambda: play.poll() or play.view.step.is_done, "the end of the step")
            play.poll()
            assert play.view.detours == ()
            play.next()

        play.set_up()
        solve("start-consumer one orders group.id=workers", "start-consumer two orders group.id=workers")
        assert set(stage.roster.statuses()) == {"shop", "app", "two"}
        solve("stop-program app")
        assert play.read("program-state app") == "stopped"
