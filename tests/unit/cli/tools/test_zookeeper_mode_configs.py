"""Tests that ZooKeeper mode accepts the configs and tool options of Kafka 3.9."""

import logging
from collections.abc import Iterator
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cli.given_settings import with_settings
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.settings import node_settings
from kafkalab.engine.common.config import BrokerConfig, ConfigError, validate_topic_configs
from kafkalab.engine.common.config.describe import topic_config_view
from kafkalab.engine.common.config.dynamic import validate_dynamic_configs
from kafkalab.engine.common.errors import ApiError
from tests.support.clients.our_tools import Said, run_tool
from tests.support.waiting import wait_for

OLD_CONFIGS = {
    "segment.bytes": "1000",
    "message.format.version": "2.8",
    "message.downconversion.enable": "false",
    "message.timestamp.difference.max.ms": "5000",
}


@pytest.fixture(scope="module")
def cluster() -> Iterator[Lab]:
    with Lab(brokers=1, zookeeper=1) as lab:
        yield lab


def via_broker(lab: Lab, line: str) -> Said:
    return run_tool("configs", "--bootstrap-server", lab.bootstrap_servers, *line.split())


def via_zookeeper(lab: Lab, line: str) -> Said:
    return run_tool("configs", "--zookeeper", lab.zookeeper_connect, *line.split())


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_a_topic_keeps_old_configs_and_the_log_advises_no_upgrade(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab")
    with Lab(brokers=1, zookeeper=1) as lab:
        lab.create_topic("old", 1, 1, OLD_CONFIGS)
        lab.restart(1)
        described = via_broker(lab, "--describe --all --topic old").out
    for name, value in {**OLD_CONFIGS, "message.timestamp.after.max.ms": 2**63 - 1}.items():
        assert f"  {name}={value} " in described
    assert "no effect" in caplog.text
    assert "kafka-features.sh" not in caplog.text


@pytest.mark.parametrize("name", OLD_CONFIGS)
def test_kraft_rejects_old_configs_unless_the_topic_already_has_them(name: str) -> None:
    with pytest.raises(ApiError, match=name):
        validate_topic_configs({name: OLD_CONFIGS[name]}, BrokerConfig())
    validate_topic_configs({"retention.ms": "5"}, BrokerConfig(), resulting=OLD_CONFIGS)
    described = {entry.name: entry.value for entry in topic_config_view(BrokerConfig(), OLD_CONFIGS)}
    assert described.get(name) == ("1000" if name == "segment.bytes" else None)


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_a_cluster_with_old_configs_migrates() -> None:
    with Lab(brokers=1, controllers=1, zookeeper=1, config={"log.segment.bytes": 5000, "log.message.format.version": "2.8"}) as lab:
        lab.create_topic("old", 1, 1, OLD_CONFIGS)
        lab.migrate_to_kraft()
        assert via_broker(lab, "--alter --topic old --add-config retention.ms=5").code == 0
        assert via_broker(lab, "--alter --topic old --add-config segment.bytes=2000").code == 1
        assert "segment.bytes=1000 " in via_broker(lab, "--describe --topic old").out


def test_only_zookeeper_brokers_accept_small_segments() -> None:
    small = {"log.segment.bytes": "1000"}
    validate_dynamic_configs(small, BrokerConfig({"zookeeper.connect": "localhost"}), per_broker=True)
    with pytest.raises(ApiError, match="at least 1048576"):
        validate_dynamic_configs(small, BrokerConfig(), per_broker=True)
    with pytest.raises(ConfigError, match="at least 1048576"):
        node_settings(small, 1)


def test_container_variables_reach_zookeeper_brokers(tmp_path: Path) -> None:
    expected = {"zookeeper.session.timeout.ms": "30000", "log.message.format.version": "2.8", "log.segment.bytes": "1000"}
    given = {**expected, "zookeeper.connect": "localhost:2181"}
    file = tmp_path / "kafka.env"
    file.write_text("".join(f"KAFKA_{name.upper().replace('.', '_')}={value}\n" for name, value in given.items()), encoding="utf-8")
    options = with_settings(ClusterOptions(zookeeper=1), (), None, [file], ["small:1:segment.bytes=500"])
    assert node_settings(options.config, 1, on_zookeeper=True).items() >= expected.items()
    assert options.topics[0].config == {"segment.bytes": "500"}


def test_an_unsupported_setting_is_named_as_a_limit_of_kafkalab() -> None:
    with pytest.raises(ConfigError, match="KafkaLab does not support"):
        node_settings({"zookeeper.set.acl": "true"}, 1, on_zookeeper=True)


@pytest.mark.integration
def test_brokers_see_users_that_are_changed_in_zookeeper(cluster: Lab) -> None:
    added = via_zookeeper(cluster, "--alter --user a/b --add-config SCRAM-SHA-256=[iterations=5000,password=x],producer_byte_rate=99")
    assert added.out.endswith("Completed updating config for entity: user-principal 'a/b'.\n")
    wait_for(lambda: "SCRAM-SHA-256=iterations=5000" in via_broker(cluster, "--describe --user a/b").out, "the credential")
    assert via_zookeeper(cluster, "--alter --force --user a/b --delete-config SCRAM-SHA-256").code == 0
    assert via_zookeeper(cluster, "--describe --entity-type users").out.endswith("user-principal 'a/b' are producer_byte_rate=99\n")


@pytest.mark.integration
def test_a_stopped_broker_is_configured_in_zookeeper(cluster: Lab) -> None:
    assert via_zookeeper(cluster, "--alter --broker 7 --add-config log.retention.ms=5").code == 0
    assert via_zookeeper(cluster, "--describe --broker 7").out.endswith("Configs for brokers '7' are log.retention.ms=5\n")


@pytest.mark.integration
@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("--describe --topic t", "must be one of users, brokers"),
        ("--describe --broker 1", "only while that broker is stopped"),
        ("--alter --broker 7 --add-config log.retention.ms=x", "Invalid value x"),
        ("--alter --broker 7 --add-config log.dirs=x", "Cannot update these configs"),
        ("--alter --broker 7 --add-config listener.name.a.ssl.key.password=x", "KafkaLab does not implement"),
        ("--alter --user u --add-config producer_byte_rate=0", "positive integer"),
        ("--alter --user u --delete-config producer_byte_rate", "Invalid config(s)"),
    ],
)
def test_invalid_changes_in_zookeeper_are_rejected(cluster: Lab, line: str, message: str) -> None:
    result = via_zookeeper(cluster, line)
    assert result.code == 1
    assert message in result.out + result.err


@pytest.mark.parametrize("pool", ["copier", "expiration"])
def test_only_zookeeper_mode_accepts_a_derived_pool_size(pool: str) -> None:
    key = f"remote.log.manager.{pool}.thread.pool.size"
    assert node_settings({key: "-1"}, 1, on_zookeeper=True)[key] == "-1"
    for value, on_zookeeper in (("-1", False), ("0", True)):
        with pytest.raises(ConfigError, match=key):
            node_settings({key: value}, 1, on_zookeeper=on_zookeeper)
