"""Tests for config values, offset files and the generated command lines for Kafka's tools."""

from pathlib import Path

import pytest

from kafkalab.client.resets import Target
from kafkalab.client.tool_lines import alter_setting, command_line, reset_offsets
from kafkalab.engine.common.config.topic_definitions import TOPIC_DEFINITIONS
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.groups.offset_files import read_offsets, write_offsets
from kafkalab.ui.features.settings.values import read_value, show_value
from kafkalab.ui.model.core.entities import Partition, Topic
from kafkalab.ui.model.core.rates import TimeSeries
from kafkalab.ui.model.diagnoses.forecast import loss_words
from kafkalab.ui.model.listings.lag_trend import trend_per_minute

OFFSETS = {TopicPartition("orders", 0): 5}


def test_every_default_is_read_as_it_is_shown() -> None:
    for definition in TOPIC_DEFINITIONS:
        assert (
            definition.default is None or read_value(definition.name, show_value(definition.name, definition.default)) == definition.default
        )


@pytest.mark.parametrize(
    ("name", "typed", "value"),
    [
        ("retention.ms", "1.5 h", "5400000"),
        ("retention.ms", "86,400,000", "86400000"),
        ("retention.ms", "Forever", "-1"),
        ("retention.bytes", "1.5GiB", "1610612736"),
        ("cleanup.policy", "compact, delete", "compact,delete"),
        ("vendor.hotset.ms", "1 s", "1000"),
    ],
)
def test_values_as_people_type_them(name: str, typed: str, value: str) -> None:
    assert read_value(name, typed) == value


@pytest.mark.parametrize(
    ("name", "typed", "message"),
    [("retention.bytes", "1,5 GB", "not a valid size"), ("min.insync.replicas", "0", "at least 1"), ("cleanup.policy", "keep", "compact")],
)
def test_wrong_values(name: str, typed: str, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        read_value(name, typed)


@pytest.mark.parametrize(
    ("name", "old", "new", "loses"),
    [
        ("retention.ms", "-1", "5", True),
        ("retention.ms", "5", "-1", False),
        ("retention.bytes", "5", "6", False),
        ("cleanup.policy", "compact", "delete", True),
        ("cleanup.policy", "delete", "compact", True),
        ("compression.type", "gzip", "lz4", False),
    ],
)
def test_without_known_segments_every_stricter_limit_is_a_loss(name: str, old: str, new: str, loses: bool) -> None:
    assert bool(loss_words(Topic("orders", partitions={0: Partition("orders", 0)}), [], [], name, old, new)) is loses


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("text", ["\norders,0,5\n\n", 'Topic;Partition;Offset\r\n"orders";0;5', "결제,orders,0,5\nother,orders,0,9"])
def test_files_of_offsets(tmp_path: Path, text: str, encoding: str) -> None:
    (path := tmp_path / "offsets.csv").write_bytes(text.encode(encoding))
    assert read_offsets(path, "결제") == OFFSETS
    write_offsets(path, OFFSETS)
    assert read_offsets(path, "any") == OFFSETS


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "no offsets"),
        (b"a,0,1\na,1,1E+09", "Line 2 is invalid"),
        (b"a,0,1\na,0,2", "duplicate entry"),
        (b"\x89PNG", "not UTF-8 or UTF-16 text"),
    ],
)
def test_wrong_files(tmp_path: Path, data: bytes, message: str) -> None:
    (path := tmp_path / "offsets.csv").write_bytes(data)
    with pytest.raises(ValueError, match=message):
        read_offsets(path, "billing")


def test_lines_are_quoted_for_the_shell() -> None:
    words = alter_setting("orders", "cleanup.policy", "compact,delete")
    options = "--alter --topic orders --add-config 'cleanup.policy=[compact,delete]' --bootstrap-server a:1"
    assert command_line(words, "a:1,b:2", "linux") == f"kafka-configs.sh {options}"
    assert command_line(words, "a:1", "win32") == f"kafka-configs {options}"
    assert command_line(["kafka-groups", "$it's"], "a:1", "win32") == "kafka-groups '$it''s' --bootstrap-server a:1"
    assert reset_offsets("g", Target("time", 1500), "orders", [1])[5:8] == ["orders:1", "--to-datetime", "1970-01-01T00:00:01.500Z"]


@pytest.mark.parametrize("per_second", [0, 20, -20])
def test_the_trend_ignores_the_sawtooth_of_commits(per_second: int) -> None:
    history = TimeSeries()
    assert trend_per_minute(history) is None
    for sample in range(307):
        history.add(sample * 250, 10_000 + per_second * sample / 4 + sample % 20 * 50)
    assert trend_per_minute(history) == pytest.approx(per_second * 60, rel=0.05)


def test_the_trend_rises_soon_after_the_commits_end() -> None:
    history = TimeSeries()
    for sample in range(260):
        history.add(sample * 250, sample % 20 * 50)
    trends = []
    for sample in range(260, 308):
        history.add(sample * 250, (sample - 260) * 50)
        trends.append(trend_per_minute(history))
    assert set(trends[:20]) == {0}, "the next commit is not due yet"
    assert trends[-1] == pytest.approx(2_350 - 950, rel=0.05)
