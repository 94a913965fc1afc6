"""Tests that the demo producer detects when its topic disappears in the middle of a large burst."""

from unittest.mock import MagicMock

import pytest

from kafkalab.lab.workload.pacing import BURST_RECORDS_MAX, Pace
from kafkalab.lab.workload.programs.order_producer import OrderProducer
from kafkalab.lab.workload.programs.presets import SAMPLE_PRODUCER


@pytest.fixture
def client(monkeypatch: pytest.MonkeyPatch) -> MagicMock:
    fake = MagicMock()
    monkeypatch.setattr("kafkalab.lab.workload.programs.producer.Producer", lambda settings: fake)
    monkeypatch.setattr("kafkalab.lab.workload.programs.order_producer.TOPIC_CHECK_S", 0)
    monkeypatch.setattr(Pace, "take", lambda self, now_s: 4 * BURST_RECORDS_MAX)
    return fake


def test_the_rest_of_a_burst_is_not_sent(client: MagicMock) -> None:
    OrderProducer(SAMPLE_PRODUCER, "", 1, lambda: 50_000, lambda: not client.produce.called).run()
    assert client.produce.call_count == BURST_RECORDS_MAX


def test_the_buffer_is_dropped_during_the_delivery_reports(client: MagicMock) -> None:
    purged_in_poll = []

    def poll(timeout: float) -> None:
        client.produce.call_args.kwargs["on_delivery"](None, MagicMock())
        purged_in_poll.append(client.purge.called)

    client.poll.side_effect = poll
    OrderProducer(SAMPLE_PRODUCER, "", 1, lambda: 50_000, lambda: not client.poll.called).run()
    assert purged_in_poll == [True]
