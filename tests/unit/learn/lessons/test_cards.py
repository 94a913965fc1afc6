"""Tests for a step's listings and form fields."""

import threading
from contextlib import closing

import pytest

from kafkalab.analysis.telemetry.java import JavaKind, JavaProgram, JavaProgramKey, JavaState
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.view import FormField, Listing
from tests.support.lessons import PlayedCluster, lesson_file

LESSON = """# Title
## Step
~~~
show: file-text test.txt
form: append-lines file=test.txt count=1
field: count 1 20
do: append-lines test.txt 20
test: remember lines = file-lines test.txt
until: lines = 20
~~~
Button: Try it

Failed: Too few.
"""


@pytest.fixture
def play(tmp_path):
    cluster = PlayedCluster()
    worker = JavaProgram(name="connect-1", kind=JavaKind.CONNECT, state=JavaState.RUNNING, group="", folder=str(tmp_path))
    cluster.hub.level(JavaProgramKey(worker.name), worker)
    with closing(LessonPlay(read_lesson(lesson_file(tmp_path, LESSON)), cluster.stage, lambda view: None, threading.Event())) as play:
        play.set_up()
        yield play


def test_a_listing_follows_the_end_of_its_file(play):
    assert play.view.step.listings == (Listing("test.txt", ()),)
    play.do_it()
    play.poll()
    assert play.view.step.listings[0].lines == ("…", *(f"line {number}" for number in range(14, 21)))


def test_a_form_has_the_declared_fields_and_shows_the_solution_on_request(play):
    assert play.view.step.form.fields == (FormField("count", "1", choices=("1", "20")),)
    play.do_it()
    play.poll()
    assert play.view.step.form.fields[0].value == "20"


def test_a_form_with_the_lessons_own_values_is_a_proposal(play):
    assert play.view.step.form.is_proposal


def test_a_field_must_be_an_argument_of_the_form(tmp_path):
    with pytest.raises(LessonError, match="cuont"):
        read_lesson(lesson_file(tmp_path, LESSON.replace("field: count", "field: cuont")))
