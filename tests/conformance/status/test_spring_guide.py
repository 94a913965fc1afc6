"""Tests that the Spring Boot guide shows what KafkaLab prints about a real listener."""

import json
import re
import subprocess
import sys

import pytest
from generators.guides import ROOT, examples_in, matches

from kafkalab import Lab
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE
from tests.conformance.status.connector import TIMEOUT_S
from tests.conformance.status.service import Program
from tests.support.clients.sample_records import produce
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java, pytest.mark.timeout(900)]

GUIDE = ROOT / "resources" / "manual" / "debug-a-spring-boot-application.md"


def order(number):
    return json.dumps({"id": number, "unusual": False, "customer": "c", "note": ""})


def test_the_guide_shows_the_summary_of_a_stuck_listener(tmp_path, monkeypatch):
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "labs"))
    (example,) = examples_in(GUIDE.read_text(encoding="utf-8"))
    with Lab(brokers=1, controllers=1, combined=True, port=0, control=True, config={"group.initial.rebalance.delay.ms": 0}) as lab:
        program = Program(lab, "spring-boot", "crash", tmp_path, name="billing")
        lab.create_topic(program.orders)
        lab.create_topic(program.invoices)
        produce(lab, program.orders, ({"value": value} for value in (order(0), order(1), order(2), "<order/>", order(4))))
        program.start_instance()
        try:
            wait_for(lambda: any(each.is_warning for each in lab.findings(kind="no-progress")), "the warning", TIMEOUT_S)
            wait_for(lambda: any("poll()" in each.status_reason for each in lab.applications()), "the client's metrics", TIMEOUT_S)
            command = [sys.executable, "-m", *example.command.split()]
            printed = subprocess.run(command, capture_output=True, encoding="utf-8", check=True, timeout=TIMEOUT_S).stdout
        finally:
            program.kill()
    # The other summary is about this process, which produced the orders.
    summary = re.search(r"^billing\.jar.*\n(?:  .*\n)+", printed, re.MULTILINE).group()
    assert matches(example.output, summary), printed
