"""Submits every choice of a lesson's last form, one after the other, and checks which feedback each gets."""

import threading
from contextlib import closing, contextmanager
from itertools import product

import pytest

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.learn.lessons.catalogue import find_lesson
from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.stage import own_stage
from kafkalab.learn.lessons.text import plain
from tests.support.apache.connect_jars import provide_jars
from tests.support.waiting import wait_for


@contextmanager
def last_step(name):
    lesson = read_lesson(find_lesson(name).path)
    with own_stage(lesson.options) as stage, closing(LessonPlay(lesson, stage, lambda _: None, threading.Event())) as play:
        play.set_up()
        play.skip_to(len(lesson.steps) - 1)
        yield play


def choices(play, name):
    return next(field.choices for field in play.view.step.form.fields if field.name == name)


def feedback(play, edits):
    play.submit(edits)
    return "done" if play.view.step.is_done else play.view.remark or plain(play.view.step.failure)


@pytest.mark.integration
def test_schemas():
    walk = [
        ("string", "", "rejected"),
        ("null,string", "", "rejected"),
        ("string,null", "", "rejected"),
        ("string", "null", "first of the field's types"),
        ("string,null", "null", "first of the field's types"),
        ("null,string", "TEA5", "first of the field's types"),
        ("string", "TEA5", "now has a value"),
        ("string", "", "can no longer read"),
        ("null,string", "", "can no longer read"),
        ("string,null", "", "can no longer read"),
        ("string,null", "TEA5", "now has a value"),
        ("null,string", "null", "done"),
    ]
    with last_step("schemas") as play:
        assert {step[:2] for step in walk} == set(product(choices(play, "type"), ("", "null", "TEA5")))
        for type_names, default, words in walk:
            assert words in feedback(play, {"type": type_names, "default": default}), (type_names, default)
            assert (play.read("deserialized orders") == "none") == ("no longer" in words)


@pytest.mark.thorough
@pytest.mark.parametrize("attempts", ["1", "3"])
def test_dead_letters(attempts):
    outcomes = {"none": "was skipped", "invoices": "among the invoices", "orders": "goes around", "orders-dlt": "done"}
    with last_step("dead-letters") as play:
        assert set(choices(play, "attempts")) == {"0", "1", "3"}
        for topic in choices(play, "failed_to"):
            assert "waits forever" in feedback(play, {"attempts": "0", "failed_to": topic})
        for topic in choices(play, "failed_to"):
            assert outcomes[topic] in feedback(play, {"attempts": attempts, "failed_to": topic})


@pytest.mark.thorough
def test_acls():
    solution = ("Write", "Topic", "orders")
    with last_step("acls") as play:
        acls = set(product(choices(play, "operation"), choices(play, "resource_type"), ("orders", "*")))
        for acl in (*sorted(acls - {solution}), solution):
            may_write = acl[0] in ("All", "Write") and acl[1] == "Topic"
            words = "done" if acl == solution else "more than he needs" if may_write else "still denied"
            assert words in feedback(play, dict(zip(("operation", "resource_type", "resource"), acl, strict=True))), acl
            play.give(f"remove-acl User:bob {' '.join(acl)}")


@pytest.mark.thorough
@pytest.mark.needs_java
@pytest.mark.parametrize(("schemas", "tolerance"), list(product(("true", "false"), ("none", "all"))))
def test_converters(schemas, tolerance):
    provide_jars(JavaKind.CONNECT)
    edits = {"value.converter.schemas.enable": schemas, "errors.tolerance": tolerance}
    with last_step("converters") as play:
        words = "skipped every note" if tolerance == "all" else "still empty"
        assert words in feedback(play, {**edits, "value.converter": "JsonConverter"})
        assert feedback(play, {**edits, "value.converter": "StringConverter"}) == "done"


@pytest.mark.thorough
@pytest.mark.needs_java
def test_joins():
    provide_jars(JavaKind.WORD_COUNT)
    walk = [
        *(("orders", "eva", value, partition, "no row") for value in ("soup", "Oslo") for partition in "01"),
        ("customers", "ana", "Oslo", "0", "no row"),
        ("customers", "eva", "Oslo", "1", "no row"),
        ("customers", "eva", "not Oslo", "0", "value is not"),
        ("customers", "eva", "Oslo", "0", "done"),
    ]
    with last_step("joins") as play:
        for *values, words in walk:
            assert words in feedback(play, dict(zip(("topic", "key", "value", "partition"), values, strict=True))), values


@pytest.mark.thorough
@pytest.mark.needs_java
def test_windows():
    provide_jars(JavaKind.WORD_COUNT)
    with last_step("windows") as play:

        def shows(words):
            play.poll()
            return words in plain(play.view.step.failure)

        play.give("write-dated orders tea dated={clock 200}")
        wait_for(lambda: shows("has no key"), "the feedback on a record without a key")
        play.give("write-dated orders tea key=berlin dated={clock 129}")
        wait_for(lambda: play.poll() or play.read("committed sales-per-minute orders") == play.read("log-end orders"), "the commit")
        assert shows("not gone far enough")
        play.give("write-dated orders tea key=lima dated={clock 130}")
        wait_for(lambda: play.poll() or play.view.step.is_done, "the end of the window")
