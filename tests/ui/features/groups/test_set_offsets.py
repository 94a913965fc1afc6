"""Tests a group whose offsets were set by a script."""

import subprocess
import sys

import pytest

from kafkalab import Lab
from tests.support.window.live_window import open_window

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

SCRIPT = """
import sys
from confluent_kafka import Consumer, TopicPartition
consumer = Consumer({"bootstrap.servers": sys.argv[1], "group.id": "sink"})
consumer.commit(offsets=[TopicPartition("orders", 0, 0)], asynchronous=False)
consumer.close()
"""


def test_a_script_that_only_sets_offsets_does_not_own_the_group(qapp, tmp_path):
    with Lab(1, 1, combined=True) as lab, open_window(lab, tmp_path) as live:
        lab.create_topic("orders", 1)
        subprocess.run([sys.executable, "-c", SCRIPT, lab.bootstrap_servers], check=True, timeout=60)
        cluster = live.context.cluster
        live.wait(lambda: any(each.summary and each.summary.groups and each.summary.ended_ms for each in cluster.applications.values()))
        assert "sink" in cluster.groups
        assert [each.groups for each in cluster.applications.values() if each.groups or each.reads] == []
