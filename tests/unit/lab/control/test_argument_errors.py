"""Tests that the errors and the help of ``ctl`` say what to type."""

import json

import pytest

from kafkalab.lab.control.arguments import InvalidRequest, from_json, from_text_command
from kafkalab.lab.control.ctl_help import command_help
from kafkalab.lab.control.operations import OPERATIONS


def error_of(*words):
    with pytest.raises(InvalidRequest) as raised:
        from_text_command(json.dumps({"words": words}).encode())
    return str(raised.value)


@pytest.mark.parametrize(("word", "argument"), [("a=b", "value=a=b"), ("a-b=c d", "'value=a-b=c d'")])
def test_a_value_with_an_equals_sign_gets_its_argument(word, argument):
    assert error_of("produce", "orders", word, "key=k").endswith(f"use {argument}")


@pytest.mark.parametrize("content", ["hello", "tombstone"])
def test_a_record_with_a_value_gets_no_second_one(content):
    assert "value=" not in error_of("produce", "orders", content, "a=b")


@pytest.mark.parametrize(
    "line",
    ["find-records a tail=2", "find-records", "find-records a limit=x", "produce a b c=d", "produce a b timestamp=1", "delay 1 2 3 x=1"],
)
def test_errors_spell_names_as_the_help_does(line):
    assert "_" not in error_of(*line.split())


def test_errors_about_json_keep_the_underscores():
    with pytest.raises(InvalidRequest, match=r"find_records .* with_warnings"):
        from_json(OPERATIONS["find_records"], b'{"tail": 2}')


@pytest.mark.parametrize(("verb", "fact"), [("kill", "wait-for-leader"), ("delay", "each direction"), ("find-records", "high watermark")])
def test_the_help_explains_a_surprising_result(verb, fact):
    assert fact in " ".join(command_help(verb).split())
