"""Tests on real clusters that stray actions get a remark and are undone."""

import threading
from contextlib import closing

import pytest

from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.stage import own_stage
from tests.support.lessons import lesson_file
from tests.support.waiting import wait_for

pytestmark = pytest.mark.thorough

LESSON = """# Title
~~~
MODE
brokers: 2
prepare: create-topic orders 1 1 retention.ms=7200000
prepare: reassign orders 0 1
prepare: start-producer shop orders rate=1
prepare: start-consumer billing orders stopped
prepare: cut 1 2
~~~
## First
~~~
do: write orders one key=ann
until: records orders key=ann > 0
~~~
## Second
~~~
do: write orders two key=bob
until: records orders key=bob > 0
~~~
"""
STRAYS = {
    # Nothing writes to broker 2 yet. A write would crash it, and in ZooKeeper mode it cannot rejoin across the cut.
    "fill-disk 2": ("state 2", "running"),
    "alter-topic orders retention.ms=9000000": ("setting orders retention.ms", "7200000"),
    "alter-topic orders max.message.bytes=10": ("setting orders max.message.bytes", "1048588"),
    "alter-brokers log.cleanup.policy=compact": ("setting orders cleanup.policy", "delete"),
    "jump-clock 1 3600": ("event ClockJumped offset_seconds", "0"),
    "heal": ("link 1 2", "cut"),
    "start-program billing": ("program-state billing", "stopped"),
    "change-program shop acks=1 enable.idempotence=false": ("program-setting shop acks", "all"),
    "start-consumer extra orders": ("program-state extra", "none"),
}


@pytest.mark.parametrize("mode", ["", "zookeeper: 1"])
def test_each_stray_action_is_remarked_on_and_undone(tmp_path, mode):
    lesson = read_lesson(lesson_file(tmp_path, LESSON.replace("MODE", mode)))
    with own_stage(lesson.options) as stage, closing(LessonPlay(lesson, stage, lambda _: None, threading.Event())) as play:
        play.set_up()
        for line, (quantity, before) in STRAYS.items():
            play.give(line)
            assert not play.view.problem
            wait_for(lambda: play.poll() or play.view.can_undo, f"a remark on {line}")
            play.undo_detours()
            wait_for(lambda: play.poll() or not play.view.detours, f"the end of the remark on {line}")
            assert (line, play.read(quantity)) == (line, before)
        play.skip_to(1)
