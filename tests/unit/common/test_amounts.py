"""Tests that all filters and forms parse amounts consistently."""

from decimal import Decimal
from types import SimpleNamespace

import pytest

from kafkalab.analysis.requests.query import parse_filter as request_filter
from kafkalab.cli.tools.config_hints import config_hint
from kafkalab.cli.tools.config_resources import Resource
from kafkalab.common.amounts import parse_size, read_duration, read_milliseconds
from kafkalab.records.decoding import Decoder
from kafkalab.records.search.filters import compile_filter
from kafkalab.ui.itemmodels.row_filter import parse_filter as table_filter

SIZES = {"1000": 1000, "1,500": 1500, "1_000": 1000, "７b": 7, "10k": 10_000, "1.001kB": 1001, "1GB": 10**9, "1.5KiB": 1536}


@pytest.mark.parametrize(("text", "size"), SIZES.items())
def test_a_size_means_the_same_in_every_field(text, size):
    rows = [SimpleNamespace(size_bytes=count, request_size=count, response_size=0) for count in (size, size + 1)]
    assert parse_size(text) == size
    assert table_filter(f"size>{text}", ["Size"])[0].number == size
    assert request_filter(f"size>{text}").select(rows) == rows[1:]
    assert list(filter(compile_filter(f"size>{text}", Decoder("orders"), 0).test, rows)) == rows[1:]


@pytest.mark.parametrize("text", ["", "kb", "1.5", "1.000", "1,5k", "0,500 GB", "-1kb", "2 h", "nan", "1e999999999", "1e999999999k"])
def test_a_form_rejects_an_invalid_or_ambiguous_size(text):
    with pytest.raises(ValueError, match="is not a valid size"):
        parse_size(text)


def test_durations_are_exact():
    assert [read_milliseconds(text) for text in ("12", "0.1ms", "-2s", "1 h 30 min")] == [12, Decimal("0.1"), -2000, 5_400_000]
    assert [read_duration(text) for text in ("", "12", "-2s", "1,5s", "1e3d")] == [None] * 5


@pytest.mark.parametrize(("name", "text", "value"), [("segment.bytes", "1GB", 2**30), ("retention.ms", "1.5 hours", 5_400_000)])
def test_tools_suggest_the_value_without_its_unit(name, text, value):
    assert f"{name}={value}." in config_hint(Resource.TOPIC, {name: text})
