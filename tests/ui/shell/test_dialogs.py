"""Tests for validation in the topic creation dialog."""

import pytest

from kafkalab.ui.features.topics.topic_dialogs import parse_configs, topic_name_error


@pytest.mark.parametrize("name", ["orders", "a.b-c_d", "x" * 249])
def test_good_names(name: str) -> None:
    assert topic_name_error(name, {"clicks"}) == ""


@pytest.mark.parametrize(
    ("name", "part"),
    [
        ("", "empty string"),
        (".", "not allowed"),
        ("x" * 250, "249"),
        ("my topic", "other than"),
        ("clicks", "already exists"),
        ("a_b", "a.b"),
    ],
)
def test_invalid_names_are_reported(name: str, part: str) -> None:
    assert part in topic_name_error(name, {"clicks", "a.b"})


def test_configs_are_lines() -> None:
    assert parse_configs("# remark\n\nretention.ms = 5 \n") == ({"retention.ms": "5"}, "")
    assert "Line 2" in parse_configs("a=b\nnonsense")[1]
