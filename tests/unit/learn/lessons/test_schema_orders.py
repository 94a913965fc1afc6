"""Tests for a lesson's schema registry."""

import threading
from contextlib import closing

import pytest

from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.stage import own_stage
from tests.support.lessons import lesson_file

LESSON = """# Title
~~~
secure: yes
schema-registry: yes
prepare: create-topic orders 1 1
prepare: register-schema orders-value '{"type": "record", "name": "Order", "fields": [{"name": "cups", "type": "int"}]}'
prepare: serialize orders '{"cups": 2}'
~~~
## Step
"""


@pytest.mark.integration
def test_a_schema_evolves_on_a_secure_cluster(tmp_path):
    lesson = read_lesson(lesson_file(tmp_path, LESSON))
    with own_stage(lesson.options) as stage, closing(LessonPlay(lesson, stage, lambda view: None, threading.Event())) as play:
        play.set_up()
        play.give("add-field orders-value size string")
        assert play.read("event SchemaRejected application") == "serializer"
        play.give("add-field orders-value size string null")
        assert play.read("schema-version orders-value") == "1"
        play.give("add-field orders-value size string small")
        assert play.read("deserialized orders") == '{"cups": 2, "size": "small"}'
