"""Tests for findings about rejected requests, with real clients."""

import asyncio
import subprocess
import sys
from pathlib import Path

import pytest
from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.rejected import RejectedRequest
from tests.support.clients.our_tools import run_tool
from tests.support.clients.patients import Patients
from tests.support.waiting import WAIT_S, wait_for

WRITER = """
import sys
from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": sys.argv[1], "log_level": 0})
producer.produce(sys.argv[2], bytes(int(sys.argv[3])))
producer.flush()
"""


def test_applications_that_share_a_client_id_get_their_own_findings(tmp_path: Path) -> None:
    with Lab(brokers=1, controllers=1, combined=True) as lab:
        lab.create_topic("orders", 1, 1, {"max.message.bytes": 1_000})
        for name, size in (("photos.py", 2_000), ("photos.py", 2_000), ("scans.py", 3_000), ("notes.py", 10)):
            (tmp_path / name).write_text(WRITER, encoding="utf-8")
            subprocess.run([sys.executable, tmp_path / name, lab.bootstrap_servers, "orders", str(size)], check=True, timeout=WAIT_S)
        assert sorted(finding.application for finding in lab.findings(client="rdkafka")) == ["photos.py", "scans.py"]
        (finding,) = lab.findings(app="scans.py")
        assert finding.text.startswith("scans.py received MESSAGE_TOO_LARGE") and finding.text.endswith("max.message.bytes is 1,000.")
        assert [row.application for row in lab.requests_of(finding)] == ["scans.py"]


def test_a_producer_waits_for_a_missing_topic_until_it_is_created(lab: Lab, patients: Patients) -> None:
    lab.create_topic("receipts")
    producer = patients.producer(allow_auto_create_topics=False)
    producer.produce("reciepts", b"receipt")
    assert patients.found("rejected-request").text.endswith("Did you mean receipts?")
    lab.create_topic("reciepts")
    wait_for(lambda: not lab.findings(kind="rejected-request"), "the end of the finding")


def test_a_rejected_join_names_the_setting_of_a_library_with_a_custom_client_id(lab: Lab, topic: str) -> None:
    async def join() -> None:
        consumer = AIOKafkaConsumer(
            topic, bootstrap_servers=lab.bootstrap_servers, group_id=topic, client_id="mailer", session_timeout_ms=10
        )
        with pytest.raises(KafkaError):
            await consumer.start()
        await consumer.stop()

    asyncio.run(asyncio.wait_for(join(), WAIT_S))
    (finding,) = lab.findings(client="mailer")
    assert (finding.error, finding.group, finding.library) == ("INVALID_SESSION_TIMEOUT", topic, "aiokafka")
    assert finding.advice.endswith("the setting is session_timeout_ms.")


@pytest.mark.expects_warnings
def test_an_offsets_topic_with_more_replicas_than_brokers_is_named_as_the_cause(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(RejectedRequest, "RECOVERS_WITHIN_MS", 100)
    config = {"offsets.topic.replication.factor": 3}
    with Lab(brokers=1, controllers=1, combined=True, config=config) as lab, Patients(lab, "orders") as patients:
        lab.create_topic("orders", 1, 1)
        patients.consumer("reader")
        finding = patients.found("rejected-request")
        assert "cannot be created, because offsets.topic.replication.factor is 3 (registered brokers: 1)" in finding.text
        assert finding.advice.startswith("Retrying does not help.")
        said = run_tool("console-consumer", "--bootstrap-server", lab.bootstrap_servers, "--topic", "orders", "--timeout-ms", "2000")
        assert "Check that offsets.topic.replication.factor" in " ".join(said.err.split())
