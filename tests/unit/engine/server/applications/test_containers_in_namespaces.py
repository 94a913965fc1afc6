"""Tests for the names of real clients in another network namespace, which no container engine has created."""

import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

import pytest

from kafkalab import Lab
from tests.support.namespaces.isolation import isolated
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

FRAUD = """
from confluent_kafka import Consumer, Producer
servers = input()
producer = Producer({"bootstrap.servers": servers, "client.id": "producer-1"})
producer.produce("orders", "order")
producer.flush()
consumer = Consumer({"bootstrap.servers": servers, "client.id": "consumer-fraud-1", "group.id": "fraud", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
consumer.poll()
print("done", flush=True)
input()
"""
MAILER = """
from confluent_kafka import Producer
producer = Producer({"bootstrap.servers": input(), "client.id": "mailer"})
producer.produce("orders", "order")
producer.flush()
print("done", flush=True)
input()
"""
FORMER_NAME = "producer@10.77.0.2"


class Seen(NamedTuple):
    labels: dict[str, str]
    selected: dict[str, list[str]]
    filtered_clients: set[str]
    acknowledged: int
    ruled_clients: set[str]


def run_two_programs_at_one_address(directory: Path) -> Seen:
    holder = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo ready && exec sleep infinity"], stdout=subprocess.PIPE)
    holder.stdout.readline()
    inside = f"nsenter --target {holder.pid} --net"
    setup = f"ip link add outer type veth peer name inner netns {holder.pid}; ip addr add 10.77.0.1/24 dev outer; ip link set outer up"
    subprocess.run(["sh", "-ec", f"{setup}; {inside} ip addr add 10.77.0.2/24 dev inner; {inside} ip link set inner up"], check=True)
    config = {"group.initial.rebalance.delay.ms": 0, "offsets.topic.num.partitions": 1}
    with Lab(brokers=1, host="10.77.0.1", config=config) as lab:
        lab.create_topic("orders", partitions=1)
        lab.add_rule("Produce", app=FORMER_NAME, delay_ms=1)
        servers = next(address for address in lab.listeners.values() if address.startswith("10.77.0.1:"))
        programs = []
        for name, source in (("fraud.py", FRAUD), ("mail.py", MAILER)):
            (directory / name).write_text(source, encoding="utf-8")
            command = [*inside.split(), sys.executable, str(directory / name)]
            program = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
            programs.append(program)
            print(servers, file=program.stdin, flush=True)
            assert program.stdout.readline() == "done\n"
        wait_for(lambda: lab.applications("mailer") and any(each.groups for each in lab.applications()), "both programs")
        return Seen(
            labels={summary.name: summary.label for summary in lab.applications()},
            selected={name: [summary.name for summary in lab.applications(name)] for name in (FORMER_NAME, "consumer-fraud")},
            filtered_clients={row.client_id for row in lab.requests(where=f"app:{FORMER_NAME}")},
            acknowledged=int(lab.ledger("orders").applications[FORMER_NAME].acknowledged),
            ruled_clients={row.client_id for row in lab.requests(where="is:rule")},
        )


def test_each_process_is_one_application_that_its_client_ids_still_select(tmp_path):
    seen = isolated(run_two_programs_at_one_address, tmp_path)
    assert seen.labels == {"fraud.py": "fraud", "mailer": "mailer"}
    assert seen.selected == {FORMER_NAME: ["fraud.py"], "consumer-fraud": ["fraud.py"]}
    assert seen.filtered_clients == {"producer-1"}
    assert seen.acknowledged == 1
    assert seen.ruled_clients == {"producer-1"}
