"""Measures the cost to the UI process of polling an attached cluster once.

python -m tests.benchmarks.attached_poll [TOPICS]
"""

from __future__ import annotations

import statistics
import sys
from contextlib import closing

from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic

from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.host.remote_host import RemoteClusterHost
from kafkalab.lab.attached.poller import CPU_SHARE, INTERVAL_S, Poller
from kafkalab.lab.options import ClusterOptions
from tests.support.waiting import wait_for

PARTITIONS = 3
POLLS = 5


def main(topics: int = 1_000) -> None:
    hub = TelemetryHub()
    with closing(RemoteClusterHost(ClusterOptions(controllers=1, port=0))) as host:
        host.start()
        host.wait_until_ready(60)
        admin = AdminClient({"bootstrap.servers": host.bootstrap_servers, "log_level": 0})
        for made in admin.create_topics([NewTopic(f"topic-{number}", PARTITIONS, 1) for number in range(topics)]).values():
            made.result()
        wait_for(lambda: sum(key.kind == "replica" for key in host.hub.levels()) == topics * PARTITIONS, "logs")
        with closing(Poller(host.bootstrap_servers, hub)) as poller:
            wait_for(lambda: poller.poll() > 0 and sum(key.kind == "replica" for key in hub.levels()) == topics * PARTITIONS, "replicas")
            cpu_s = statistics.median(poller.poll() for _ in range(POLLS))
        host.kill_all()
    print(f"{topics * PARTITIONS} partitions: {cpu_s * 1000:.0f} ms of CPU time, every {max(INTERVAL_S, cpu_s / CPU_SHARE):.1f} s")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
