"""Tests for the commands that a lesson may send to Java programs, and for the files used by a lesson's Connect workers."""

import threading
from contextlib import closing

import pytest

from kafkalab.analysis.telemetry.java import JavaKind, JavaProgram, JavaProgramKey, JavaState
from kafkalab.learn.lessons.orders import read_order
from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.waits import silent_waits
from tests.support.lessons import PlayedCluster, lesson_file

SOURCE = "create-connector in connector.class=FileStreamSource topic=lines"


@pytest.mark.parametrize(
    ("order", "told"),
    [
        ("start-connect download", "download"),
        ("start-connect port=0", "port"),
        ("start-connect plugins=jars", "plugins"),
        ("start-word-count kafka-home=kafka", "kafka_home"),
        ("start-connect plugin.path=jars", "plugin.path"),
        ("start-connect bootstrap.servers=other:9092", "bootstrap.servers"),
        ("start-connect session.timeout.ms=${env:HOME}", "session.timeout.ms"),
        ("start-word-count state.dir=here", "state.dir"),
        ("start-word-count metric.reporters=a.Class", "metric.reporters"),
        ("start-word-count config=x", "Expected syntax"),
        ("start-streams-demo windows download", "download"),
        ("start-streams-demo a.Class", "invalid argument"),
        (f"{SOURCE} file=test.txt value.converter=a.Class", "value.converter"),
        (f"{SOURCE} file=test.txt transforms=mask transforms.mask.type=a.Class", "transforms.mask.type"),
        (SOURCE, "file=test.txt/"),
        (f"{SOURCE} file=none", "file=test.txt/"),
        (f"{SOURCE} file=../test.txt", "file=test.txt/"),
        (f"{SOURCE} file={{bootstrap}}", "file=test.txt/"),
        (f"{SOURCE} file=test.txt transforms=a", "transforms"),
        (f"{SOURCE} file=test.txt connector.class=a.Class", "connector.class"),
        (f"{SOURCE.replace(' in ', ' ../in ')} file=test.txt", "name"),
        ("append-lines ../test.txt 1", "invalid argument"),
        ("remember lines = file-lines ../test.txt", "test.txt"),
    ],
)
def test_a_lesson_names_no_path_address_or_class(order, told):
    with pytest.raises(ValueError, match=told):
        read_order(order, set())


def test_lines_are_appended_in_the_workers_directory(tmp_path):
    cluster = PlayedCluster()
    lesson = read_lesson(lesson_file(tmp_path, "# Title\n## Step\n~~~\ndo: append-lines test.txt 2\nuntil: file-lines test.txt = 4\n~~~"))
    with closing(LessonPlay(lesson, cluster.stage, lambda view: None, threading.Event())) as play:
        play.set_up()
        play.do_it()
        assert "No Connect worker" in play.view.problem and play.read("file-path test.txt") == "none"
        worker = JavaProgram(name="connect-1", kind=JavaKind.CONNECT, state=JavaState.KILLED, group="", folder=str(tmp_path))
        cluster.hub.level(JavaProgramKey(worker.name), worker)
        play.do_it()
        play.attempt(play.step.do)
        play.poll()
        assert play.view.step.is_done and (play.read("java-state connect-1"), play.read("running-java")) == ("killed", "0")
    assert (tmp_path / "test.txt").read_text(encoding="utf-8").splitlines() == ["line 1", "line 2", "line 3", "line 4"]


def test_a_lesson_knows_its_java_programs_and_has_to_announce_their_start(tmp_path):
    lesson = read_lesson(lesson_file(tmp_path, "# Title\n## Step\n~~~\ndo: try start-word-count\nuntil: running-java = 1\n~~~"))
    assert lesson.java_kinds == [JavaKind.WORD_COUNT] and "Java process to start" in silent_waits(lesson)[0]
