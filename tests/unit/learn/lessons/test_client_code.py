"""Tests that the command lines and code generated from client text commands behave like those commands."""

import subprocess
import sys
import sysconfig
from contextlib import closing
from pathlib import Path

import pytest

from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.learn.lessons.equivalents import equivalents
from kafkalab.learn.lessons.facts import ClusterObserver
from kafkalab.learn.lessons.orders import read_order
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.readings import Situation, read_reading, read_words
from kafkalab.learn.lessons.stage import own_stage
from tests.support.lessons import PlayedCluster, lesson_file
from tests.support.shells import needs_sh, run_sh
from tests.support.waiting import WAIT_S, wait_for


def derived(observer, line):
    now = observer.look()
    return equivalents([read_order(line, set())], Situation(now, now, {}))


def test_a_change_keeps_the_programs_settings_and_has_javas_names():
    stage = PlayedCluster().stage
    stage.roster.add(ProgramSpec("shop", "producer", "orders", {"linger.ms": "50"}))
    observer = ClusterObserver(stage)
    tools, python = derived(observer, "change-program shop queue.buffering.max.kbytes=16")
    assert "linger.ms=50" in tools and "buffer.memory=16384" in tools and "'queue.buffering.max.kbytes': '16'" in python
    tools, python = derived(observer, "change-program shop keys=3")
    assert tools == "# KafkaLab command: change-program shop keys=3" and "key=str(number % 3)" in python
    assert derived(observer, "stop-program shop")[1] == "producer.flush()"
    assert derived(observer, "start-program other") == ("# KafkaLab command: start-program other",) * 2


@pytest.mark.thorough
@needs_sh
def test_the_derived_commands_and_code_run(tmp_path):
    with own_stage(read_lesson(lesson_file(tmp_path, "# Title\n## Step")).options) as stage, closing(ClusterObserver(stage)) as observer:
        stage.cluster.create_topic("orders", 1)

        def read(text):
            now = observer.look(is_exact=True)
            return read_reading(read_words(text, ()), ()).take(Situation(now, now, {}))

        for line, reading, value in [
            ("write orders 'tea {{seq}}' key=ann count=2", "records orders key=ann", 4),
            ("start-producer shop orders count=3 max.in.flight=1 linger.ms=1", "acknowledged orders shop", 6),
            ("start-consumer one orders count=2 group.id=g enable.auto.commit=false fetch.wait.max.ms=50", "committed g orders", 4),
        ]:
            tools, python = derived(observer, line)
            done = run_sh(tools, tmp_path, Path(sysconfig.get_path("scripts")))
            assert done.returncode == 0, done.stderr
            subprocess.run([sys.executable, "-c", python], check=True, timeout=WAIT_S)
            wait_for(lambda: read(reading) >= value, line)  # noqa: B023
