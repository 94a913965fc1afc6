"""Tests for clusters that mix Apache Kafka and KafkaLab brokers. The controllers may use either implementation or both. Nodes of each
implementation are killed under load.
"""

from pathlib import Path

import pytest

from tests.support.apache.apache_nodes import ApacheProcess
from tests.support.clients.steady_load import Load, check
from tests.support.clusters.mixed_cluster import THEIR_BROKER, Quorum, assert_replicas_agree, mixed_cluster

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(400),
    pytest.mark.expects_warnings,
]

SESSION_S = 5.0
EXPECTED = ("ControllerApis", "Failed to load metadata from __consumer_offsets")
# Each broker leads one partition and follows the two others.
ASSIGNMENTS = [[1, 2, 3], [2, 3, 1], [3, 1, 2]]


def complaints(process: ApacheProcess) -> list[str]:
    """Return the errors that the Apache Kafka node logged. Two kinds are ignored: errors about requests that arrived before the node became
    leader, and errors about loading partitions that the node no longer leads.
    """
    return process.errors(*EXPECTED)


@pytest.mark.parametrize("quorum", ["ours", "theirs", "mixed"])
def test_either_side_is_killed_under_load_and_nothing_is_lost(tmp_path: Path, quorum: Quorum) -> None:
    with mixed_cluster(tmp_path, quorum) as cluster:
        cluster.create_topic("orders", ASSIGNMENTS)
        assert cluster.leaders("orders") == {0: 1, 1: 2, 2: 3}
        with Load(cluster.bootstrap_servers, "orders") as load:
            load.wait_for(300)
            # Broker 2 leads most partitions by the time it is killed, so the Apache broker becomes a leader again.
            for broker_id in (THEIR_BROKER, 1, 2):
                cluster.kill(broker_id)
                cluster.wait_led_without("orders", broker_id)
                load.wait_for(300)
                assert broker_id != 2 or THEIR_BROKER in cluster.leaders("orders").values()
                cluster.start(broker_id)
                cluster.wait_in_sync("orders")
            load.wait_for(100)

            # In a controlled shutdown, both implementations hand over leadership without waiting for a session to expire.
            load.longest_gap_s = 0.0
            for broker_id in (THEIR_BROKER, 1):
                cluster.stop(broker_id)
                cluster.wait_led_without("orders", broker_id)
                load.wait_for(100)
                cluster.start(broker_id)
                cluster.wait_in_sync("orders")
            assert load.longest_gap_s < SESSION_S
        cluster.wait_in_sync("orders")
        check(cluster.bootstrap_servers, "orders", load)
        assert set(load.acked) == {0, 1, 2}
        # The Apache broker must not have logged any errors either.
        assert not (errors := complaints(cluster.theirs)), "\n".join(errors)
    assert_replicas_agree(cluster, "orders", len(ASSIGNMENTS))
