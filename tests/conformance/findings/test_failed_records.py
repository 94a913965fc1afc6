"""Tests for what the summary and the findings say about a record that a consumer failed on."""

import pytest
from confluent_kafka import TopicPartition

from kafkalab.analysis.applications import failures
from kafkalab.analysis.findings.diagnoses.failed_records import SPRING_RETRIES
from kafkalab.analysis.findings.suspects import EXTEND_ERROR_HANDLER
from kafkalab.analysis.recording.contents import frame_without_contents
from kafkalab.analysis.recording.frames import RecordedFrame, encode_frame
from kafkalab.testing.outcomes import seed
from kafkalab.testing.pool import discard, start_lab
from tests.conformance.findings.conftest import QUICK_GROUPS
from tests.support.clients.dead_letters import spring_headers
from tests.support.clients.patients import HOUR_MS
from tests.support.waiting import WAIT_S, wait_for

FAILURE_KINDS = {"same-offset", "dead-lettered", "sent-to-retry-topic", "skipped-after-retries"}


@pytest.fixture
def topic():
    return "orders"


@pytest.fixture
def one_broker(request, monkeypatch):
    monkeypatch.setattr("kafkalab.cluster.queries.applications.DISCONNECT_WAIT_S", WAIT_S)
    lab = start_lab({"brokers": 1, "controllers": 1, "identify_processes": getattr(request, "param", True), "config": QUICK_GROUPS})
    yield lab
    discard(lab)


class Billing:
    """A consumer that fails on offset 1."""

    def __init__(self, patients):
        self.patients, self.lab = patients, patients.lab
        seed(self.lab, "orders", ["10", "-5", "12"])
        self.consumer = patients.consumer("billing", enable_auto_commit=False)
        self.producer = patients.producer()
        assert len(self.consumer.consume(3, WAIT_S)) == 3

    def retry(self, times=6, offset=1):
        for _ in range(times):
            self.consumer.seek(TopicPartition("orders", 0, offset))
            assert self.consumer.poll(WAIT_S).offset() == offset

    def write(self, topic, headers=()):
        if topic not in self.lab.describe().topics:
            self.lab.create_topic(topic)
        self.producer.produce(topic, b"-5", headers=list(headers))
        assert self.producer.flush(WAIT_S) == 0

    def commit(self):
        self.consumer.commit(offsets=[TopicPartition("orders", 0, 3)], asynchronous=False)

    def finish(self):
        """Return the findings about failed records, and the summary's lines about them."""
        self.patients.close()
        self.lab.mark_applications_exited()
        lines = [
            line
            for summary in self.lab.applications()
            for line in summary.lines
            if line.startswith(("failed records", "records fetched repeatedly"))
        ]
        return [finding for finding in self.lab.findings() if finding.kind in FAILURE_KINDS], lines


@pytest.fixture
def billing(patients):
    return Billing(patients)


def wording(billing, finding):
    (name,) = {summary.name for summary in billing.lab.applications()}
    return str(finding).replace(name, "APP")


@pytest.mark.parametrize("one_broker", [True, False], indirect=True, ids=["one process", "unidentified clients"])
def test_a_dead_letter_replaces_the_retry_warning(billing):
    billing.retry()
    billing.patients.found("same-offset", polls=False)
    billing.write("parked", spring_headers("orders", 0, 1, group="orders"))
    billing.commit()
    (finding,), lines = billing.finish()
    assert (finding.kind, finding.severity, finding.client_id, finding.group) == ("dead-lettered", "hint", "billing", "orders")
    assert (finding.topic, finding.partition, finding.offset) == ("orders", 0, 1)
    assert "IllegalArgumentException: negative amount" in finding.text
    assert lines == ["failed records: 1 dead-lettered to parked"]
    assert billing.lab.applications(finding.application)[0].dead_letter_topics == ("parked",)


def test_a_chain_of_retry_topics_ends_in_one_finding_whose_error_can_be_redacted(billing, snapshot):
    headers = spring_headers("orders", 0, 1, message="card {number} 4111\n<b>declined</b>")
    billing.write("orders-retry", headers)
    assert wording(billing, billing.patients.found("sent-to-retry-topic", polls=False)) == snapshot
    billing.write("orders-dlt", headers)
    billing.commit()
    (finding,), lines = billing.finish()
    assert [wording(billing, finding), *lines] == snapshot
    frame = RecordedFrame([], billing.lab.hub.levels(), 0, 0.0)
    assert "4111" in repr(encode_frame(frame)) and "4111" not in repr(encode_frame(frame_without_contents(frame)))


def test_a_commit_after_a_few_retries_is_a_hint(billing):
    billing.retry()
    billing.commit()
    (finding,), _ = billing.finish()
    assert (finding.kind, finding.severity, finding.offset) == ("skipped-after-retries", "hint", 1)


def test_a_commit_past_a_retried_record_is_a_warning(billing, snapshot):
    billing.retry(times=SPRING_RETRIES)
    billing.write("invoices")
    billing.commit()
    (finding,), lines = billing.finish()
    assert (finding.kind, finding.severity, finding.offset) == ("skipped-after-retries", "warning", 1)
    assert [wording(billing, finding), *lines] == snapshot


@pytest.mark.parametrize("has_dead_letter", [True, False])
def test_a_partition_that_is_rewound_along_with_a_failure_is_not_a_second_failure(billing, has_dead_letter):
    billing.lab.create_topic("payments")
    seed(billing.lab, "payments", ["1"])
    places = [TopicPartition("orders", 0, 1), TopicPartition("payments", 0, 0)]
    billing.consumer.subscribe(["orders", "payments"])
    wait_for(lambda: (record := billing.consumer.poll(0.1)) is not None and record.topic() == "payments", "the second topic")
    for _ in range(7):
        for place in places:
            billing.consumer.seek(place)
        assert len(billing.consumer.consume(3, WAIT_S)) == 3
    if has_dead_letter:
        billing.write("parked", spring_headers("orders", 0, 1))
    billing.consumer.commit(offsets=[TopicPartition("orders", 0, 3), TopicPartition("payments", 0, 1)], asynchronous=False)
    (finding,), (line,) = billing.finish()
    if has_dead_letter:
        assert (finding.kind, line) == ("dead-lettered", "failed records: 1 dead-lettered to parked")
    else:
        assert (finding.kind, line) == ("skipped-after-retries", "records fetched repeatedly: 1 committed past with no dead letter")
        assert "orders-0" in finding.text and "payments-0" in finding.text


def test_a_late_dead_letter_withdraws_the_warning(billing, monkeypatch):
    monkeypatch.setattr(failures, "LETTER_DELAY_MS", 0)
    billing.retry()
    billing.commit()
    billing.patients.found("skipped-after-retries", polls=False)
    billing.write("parked", spring_headers("orders", 0, 1))
    assert [finding.kind for finding in billing.finish()[0]] == ["dead-lettered"]


def test_a_consumer_that_keeps_retrying_a_committed_record_has_not_skipped_it(billing, monkeypatch):
    monkeypatch.setattr(failures, "LETTER_DELAY_MS", 0)
    billing.retry()
    billing.commit()
    billing.patients.found("skipped-after-retries", polls=False)
    billing.retry(2)
    findings, lines = billing.finish()
    assert ([finding.kind for finding in findings], lines) == (
        ["same-offset"],
        ["records fetched repeatedly: at least 2 not yet committed"],
    )


def test_a_dead_letter_without_known_headers_is_not_called_missing(billing, monkeypatch):
    monkeypatch.setattr(failures, "LETTER_DELAY_MS", HOUR_MS)
    billing.retry()
    billing.write("orders.dlq")
    billing.commit()
    (finding,), lines = billing.finish()
    assert (finding.kind, finding.is_resolved, finding.advice, lines) == ("same-offset", True, EXTEND_ERROR_HANDLER, [])


def test_a_consumer_with_a_dead_letter_topic_is_not_told_to_add_one(billing):
    billing.write("parked", spring_headers("orders", 0, 0))
    billing.retry()
    assert billing.patients.found("same-offset", polls=False).advice == EXTEND_ERROR_HANDLER


def test_copied_error_headers_are_not_failures(billing):
    billing.write("archive-dlt", spring_headers("payments", 0, 1))
    billing.write("invoices", spring_headers("orders", 0, 1))
    wait_for(lambda: billing.lab.findings(kind="dead-lettered"), "the only record so far counts as a dead letter")
    billing.write("invoices")
    billing.commit()
    assert billing.finish() == ([], [])
