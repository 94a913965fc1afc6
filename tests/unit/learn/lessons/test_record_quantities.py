"""Tests for the record and client values available to lessons: validation, and exact results on a real cluster."""

import threading

import pytest

from kafkalab.learn.lessons.check import prove
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.readings import read_reading, read_words
from kafkalab.learn.lessons.stage import own_stage
from tests.support.lessons import lesson_file

COUNTS = """# Counts
~~~
prepare: create-topic t 3 1
prepare: write t a key=x partition=0 count=2 seconds-ago=30
prepare: write t b key=y partition=1 count=2 seconds-ago=20 singly
prepare: start-producer p t stopped batch.size=16,000
~~~
## Write
~~~
do: write t key=x partition=2 tombstone compression=gzip
until: new records t = 1
expect: records t = 5 and records t-1 = 2 and records t key=x = 3 and records t key=x value!=null = 2 and records missing = 0
expect: record t partition = 2 and record t value = null and record t value-size = -1 and record t compression = gzip
expect: record t offset key=y = 1 and record t batch-records value=a = 2 and record t key key=z = none
expect: batches t = 4 and new batches t = 1 and spread t = 3 and spread t key=x = 2 and split-keys t = 1 and runs t = 3
expect: delivery-ms t = none and program-state p = stopped and program p done = 0 and program-state q = none
expect: program-setting p batch.size = 16000 and program-setting p topic = t and program-setting p group.id = none
~~~
"""


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("record t ofset", "'offset'"),
        ("program p faild", "'failed'"),
        ("program-setting p lingr.ms", "'linger.ms'"),
        ("records t key~(", "syntax error"),
        ("records t length(values.items)>1", r"length\(value\.items\)"),
    ],
)
def test_an_error_is_found_when_the_file_is_read(text, said):
    with pytest.raises(ValueError, match=said):
        read_reading(read_words(text, ()), ())


@pytest.mark.thorough
def test_the_values_match_the_log(tmp_path):
    lesson = read_lesson(lesson_file(tmp_path, COUNTS))
    with own_stage(lesson.options) as stage:
        prove(lesson, stage, lambda view: None, threading.Event())
