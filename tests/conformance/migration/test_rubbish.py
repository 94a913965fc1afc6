"""Tests for migrating a ZooKeeper tree that contains invalid data written by an operator."""

from pathlib import Path

import pytest

from kafkalab import HostError, Lab
from tests.support.clients.consuming import read_to_end
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.clients.sample_records import produce
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.thorough, pytest.mark.expects_warnings]


def shell(lab: Lab, *command: str) -> None:
    assert run_tool("zookeeper-shell", lab.zookeeper_connect, *command).code == 0


def refusal(lab: Lab) -> str:
    with pytest.raises(HostError) as stopped:
        lab.migrate_to_kraft(timeout=1)
    return str(stopped.value)


def test_znodes_that_are_neither_brokers_nor_topics_are_not_waited_for() -> None:
    with Lab(brokers=1, controllers=1, zookeeper=1) as lab:
        shell(lab, "create", "/brokers/ids/7", "{}")
        shell(lab, "create", "/brokers/topics/never", "rubbish")
        lab.migrate_to_kraft("dual_write")
        assert lab.describe().controller in lab.controller_ids


def test_a_topic_whose_znode_cannot_be_read_is_not_left_behind(tmp_path: Path) -> None:
    path = "/brokers/topics/orders"
    with Lab(brokers=1, controllers=1, zookeeper=1, data_dir=tmp_path) as lab:
        lab.create_topic("orders", 1)
        produce(lab, "orders", [{"value": b"kept"}])
        lab.migrate_to_kraft("controllers")
        value = json_lines(run_tool("zookeeper-shell", "--json", lab.zookeeper_connect, "get", path))[0]["data"]
        lab.stop(1)
        shell(lab, "set", path, "rubbish")
    with Lab(brokers=1, controllers=1, zookeeper=1, data_dir=tmp_path) as lab:
        wait_for(lambda: f"{path} is not in Kafka's format" in refusal(lab), "the reason")
        shell(lab, "set", path, value)
        lab.migrate_to_kraft()
        assert read_to_end(lab.bootstrap_servers, "orders") == [b"kept"]
