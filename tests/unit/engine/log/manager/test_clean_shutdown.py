"""Tests for the clean shutdown marker as written by KafkaLab and by current and older Kafka versions."""

import pytest

from kafkalab.engine.log.files.clean_shutdown import NO_BROKER_EPOCH, marker_content, parse_broker_epoch


@pytest.mark.parametrize(
    ("content", "epoch"),
    [
        (marker_content(42), 42),
        (b'{"version": 0, "brokerEpoch": 7}', 7),
        (b'{"version":0}', NO_BROKER_EPOCH),
        (b'{"brokerEpoch":"7"}', NO_BROKER_EPOCH),
        (b"", None),
        (b"[7]", None),
    ],
)
def test_the_broker_epoch_in_a_marker(content: bytes, epoch: int | None) -> None:
    assert parse_broker_epoch(content) == epoch
