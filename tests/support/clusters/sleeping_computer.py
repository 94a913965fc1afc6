"""Moves the clocks under a cluster with a real consumer, and prints what happened as JSON. It needs a process of its own for that.

The arguments are how many seconds to add to the wall clock and to the monotonic clock.
"""

import json
import subprocess
import sys
import time

from kafkalab import Lab
from kafkalab.analysis.telemetry.sleep import ClockSetBack, ComputerSlept
from tests.support.waiting import wait_for

CONSUMER = """
import sys
from confluent_kafka import Consumer
consumer = Consumer({"bootstrap.servers": sys.argv[1], "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe(["orders"])
while True:
    if (record := consumer.poll(0.1)) is not None and not record.error():
        consumer.commit(record, asynchronous=False)
        if record.value() == b"leave":
            consumer.close()
            sys.stdin.read()
"""


def movable_clocks():
    """Replace the clocks in the time module, and return the seconds that are added to them."""
    steps = {"wall": 0, "monotonic": 0}
    real_wall_ns = time.time_ns
    real_monotonic = time.monotonic
    time.time_ns = lambda: real_wall_ns() + steps["wall"] * 10**9
    time.time = lambda: time.time_ns() / 10**9
    time.monotonic = lambda: real_monotonic() + steps["monotonic"]
    return steps


def deliver(lab, value):
    lab.produce("orders", value)
    lab.wait_for_no_lag("billing", timeout=60)


def billing(lab):
    return next(summary for summary in lab.applications() if "billing" in summary.groups)


def identity(lab):
    return [[member.member_id for member in lab.describe().groups["billing"].members], billing(lab).started_ms]


def observe(lab, move_clocks):
    deliver(lab, "first")
    before = identity(lab)
    reader = lab.hub.open_reader()
    events = []

    def jumps():
        events.extend(reader.drain()[0])
        return [event for event in events if isinstance(event, ComputerSlept | ClockSetBack)]

    move_clocks()
    wait_for(lambda: bool(jumps()), "the jump to be reported")
    deliver(lab, "after")
    result = {
        "jumps": [[type(event).__name__, round(event.duration_ms / 3_600_000, 1)] for event in jumps()],
        "events": sorted({type(event).__name__ for event in events}),
        "warnings": [finding.kind for finding in lab.findings() if finding.is_warning],
        "before": before,
        "after": identity(lab),
    }
    deliver(lab, "leave")
    lab.produce("orders", "unread")
    wait_for(lambda: billing(lab).status != "ok", "the consumer's end to be noticed")
    return result


def main(wall_s, monotonic_s):
    steps = movable_clocks()
    with Lab(brokers=1, controllers=1, capture_mb=8, fast=True) as lab:
        lab.create_topic("orders", partitions=1)
        with subprocess.Popen([sys.executable, "-c", CONSUMER, lab.bootstrap_servers], stdin=subprocess.PIPE) as consumer:
            try:
                result = observe(lab, lambda: steps.update(wall=wall_s, monotonic=monotonic_s))
            finally:
                consumer.kill()
    sys.stdout.write(json.dumps(result))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
