"""Tests for settings from files, the command line and the lab itself."""

from pathlib import Path

import pytest

from kafkalab.cluster.plan.settings import UNKNOWN_KEYS_NAMED_MAX, node_settings, read_settings
from kafkalab.engine.common.config import ConfigError


@pytest.mark.parametrize(("brokers", "factor"), [(1, "1"), (2, "2"), (3, "3"), (5, "3")])
def test_replication_fits_the_number_of_brokers(brokers: int, factor: str) -> None:
    settings = node_settings({}, brokers)
    assert settings["default.replication.factor"] == factor
    assert settings["offsets.topic.replication.factor"] == factor
    assert settings["transaction.state.log.replication.factor"] == factor
    assert settings["transaction.state.log.min.isr"] == ("2" if factor == "3" else "1"), "one broker may be away"


@pytest.mark.parametrize(
    ("config", "brokers", "expected"), [({}, 1, "11"), ({}, 3, "32"), ({"offsets.topic.replication.factor": "2"}, 3, "21")]
)
def test_the_state_of_share_groups_is_replicated_like_offsets(config: dict[str, str], brokers: int, expected: str) -> None:
    settings = node_settings(config, brokers)
    assert [settings[f"share.coordinator.state.topic.{name}"] for name in ("replication.factor", "min.isr")] == list(expected)


def test_explicit_configs_override_defaults() -> None:
    assert node_settings({"default.replication.factor": "1"}, 3)["default.replication.factor"] == "1"


def test_an_unknown_key_and_a_wrong_value_are_named() -> None:
    with pytest.raises(ConfigError, match=r"broker\.session\.timout\.ms.*broker\.session\.timeout\.ms"):
        node_settings({"broker.session.timout.ms": "1"}, 3)
    with pytest.raises(ConfigError, match=r"min\.insync\.replicas"):
        node_settings({"min.insync.replicas": "none"}, 3)


def test_a_key_value_option_overrides_the_file(tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    file.write_text("# sample\nnode.id=1\nlisteners=PLAINTEXT://:9092\nnum.partitions=4\nmin.insync.replicas = 2\n", encoding="utf-8")
    settings = {"num.partitions": "6", "min.insync.replicas": "2", "listeners": "PLAINTEXT://:9092"}
    assert read_settings(["num.partitions=6"], file) == settings
    assert "listeners" not in node_settings(settings, 1), "each node is told its own"


def test_a_file_that_is_not_there_is_named(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match=r"nothing\.properties cannot be read"):
        read_settings([], tmp_path / "nothing.properties")


@pytest.mark.expects_warnings
def test_keys_that_kafka_4_does_not_know_are_skipped_and_named_at_once(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    file = tmp_path / "server.properties"
    file.write_text(
        "zookeeper.connect=localhost:2181\nnum.partitons=3\nnum.partitions=2\ninter.broker.protocol.version=2.8\n\x1b[2J=1\n",
        encoding="utf-8",
    )
    assert read_settings([], file) == {"num.partitions": "2"}
    (warning,) = [record.message for record in caplog.records if record.levelname == "WARNING"]
    listed = "'\\x1b[2J', inter.broker.protocol.version, num.partitons (num.partitions?), zookeeper.connect"
    assert warning == f"{file}: ignored configs that Kafka 4 brokers do not recognize: {listed}"


@pytest.mark.expects_warnings
def test_a_long_list_of_unknown_keys_is_abbreviated(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    file = tmp_path / "server.properties"
    file.write_text("".join(f"{'key' * 100}.{number}=1\n" for number in range(UNKNOWN_KEYS_NAMED_MAX + 7)), encoding="utf-8")
    assert read_settings([], file) == {}
    assert caplog.text.endswith("… and 7 more\n") and len(caplog.text) < 10_000


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ('num.partitions="2"', "the quotes are treated as part of the value, so remove them"),
        ("num.partitions=\u201c2\u201d", "the quotes are treated as part of the value, so remove them"),
        ("num.partitions=2 # two", "the text after # is treated as part of the value, so put comments on a separate line"),
        ("num.partitions=two", r"allowed: a 32-bit integer, at least 1\)$"),
    ],
)
def test_a_value_that_is_not_allowed_is_reported_with_its_line(line: str, why: str, tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    file.write_text(f"# sample\n{line}\n", encoding="utf-8")
    with pytest.raises(ConfigError, match=rf"server\.properties, line 2: Invalid value .* for configuration num\.partitions.*{why}"):
        read_settings([], file)
    assert read_settings(["num.partitions=3"], file) == {"num.partitions": "3"}


@pytest.mark.expects_warnings
def test_quotes_in_string_values_are_kept_and_reported(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    file = tmp_path / "server.properties"
    file.write_text("broker.rack='north'\n", encoding="utf-8")
    assert read_settings([], file) == {"broker.rack": "'north'"}
    assert "line 1: broker.rack is 'north': the quotes are treated as part of the value" in caplog.text
