"""Tests for the checks that keep tests from affecting each other."""

import socket
import subprocess
import sys
import threading
from contextlib import closing

import pytest
from confluent_kafka import Consumer, Producer

from kafkalab import Lab
from kafkalab.cluster.plan.ports import port_range
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clusters.shared_state import ClusterChanges
from tests.support.leaks import Leaks
from tests.support.ports import HOST, free_port, own_ports
from tests.support.timeouts import expire_session
from tests.support.waiting import WAIT_S, wait_for


@pytest.fixture
def lab():
    with Lab(1, 1, config=TEST_SETTINGS) as running:
        yield running


@pytest.mark.integration
def test_a_connection_a_thread_and_a_process_leak_until_they_end():
    leaks, stop = Leaks(), threading.Event()
    threading.Thread(target=stop.wait, name="reader").start()
    with (
        socket.create_server((HOST, 0)) as server,
        socket.create_connection(server.getsockname()),
        subprocess.Popen([sys.executable, "-c", "import sys; sys.stdin.read()"], stdin=subprocess.PIPE),
    ):
        remaining = leaks.remaining()
        stop.set()
    assert [leak.split()[0] for leak in remaining] == ["thread", "connection", "process"]
    assert leaks.wait_for_end(WAIT_S) == []


@pytest.mark.integration
@pytest.mark.skipif(sys.platform != "linux", reason="native threads are listed only on Linux")
def test_a_librdkafka_client_leaks_until_it_is_closed():
    leaks = Leaks()
    with closing(Producer({"log_level": 0})):
        wait_for(lambda: leaks.remaining() == ["a librdkafka client"], "the client's threads")
    assert leaks.wait_for_end(WAIT_S) == []


@pytest.mark.integration
@pytest.mark.parametrize(
    "change",
    [
        lambda lab: lab.add_rule("Produce", close=True),
        lambda lab: lab.isolate(1, "clients"),
        lambda lab: lab.jump_clock(1, 60),
        lambda lab: lab.kill(1),
        lambda lab: lab.capture(0),
        lambda lab: lab.alter_brokers({"log.retention.ms": 5}),
    ],
    ids=["rule", "link", "clock", "node", "capture", "config"],
)
def test_a_fault_or_setting_changes_a_cluster_and_a_topic_does_not(lab, change):
    changes = ClusterChanges(lab)
    lab.create_topic("orders", config={"retention.ms": 5_000})
    assert changes.remaining() == []
    change(lab)
    assert changes.remaining()


@pytest.mark.integration
def test_a_group_member_changes_a_cluster_until_it_leaves(lab):
    lab.create_topic("orders")
    changes = ClusterChanges(lab)
    with closing(Consumer({**lab.client_config(), "group.id": "readers", "group.protocol": "consumer"})) as consumer:
        consumer.subscribe(["orders"])
        lab.wait_for_group("readers")
        assert changes.remaining()
    assert changes.wait_for_end(WAIT_S) == []


@pytest.mark.integration
def test_a_killed_broker_is_fenced_only_when_the_test_expires_its_session():
    with Lab(2, 1) as lab:
        lab.kill(2)
        assert not lab.describe().node(2).fenced
        expire_session(lab, 2)
        assert [lab.describe().node(node_id).fenced for node_id in (1, 2)] == [False, True]


def test_a_short_timeout_needs_the_marker():
    with pytest.raises(pytest.fail.Exception, match="real_timeouts"):
        Lab(config={"replica.lag.time.max.ms": 3_000})


@pytest.mark.integration
def test_another_test_process_gets_other_ports(pytestconfig, lab):
    script = "from tests.support.ports import own_ports; print(own_ports().start)"
    other = int(subprocess.check_output([sys.executable, "-c", script], cwd=pytestconfig.rootpath))
    assert other not in own_ports()
    assert free_port() in own_ports()
    assert int(lab.bootstrap_servers.rpartition(":")[2]) in port_range()
