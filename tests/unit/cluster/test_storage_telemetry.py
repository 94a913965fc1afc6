"""Tests that a real broker reports flushes, deleted segments and the path of each fetch."""

import sys
from collections.abc import Callable
from contextlib import closing

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab import Lab
from kafkalab.engine.telemetry.levels import SegmentsKey, SegmentsLevel
from kafkalab.engine.telemetry.storage import SendPath
from tests.support.timeouts import expire_session
from tests.support.waiting import WAIT_S, wait_for

LARGE = 40_000


def write(lab: Lab, *sizes: int, timestamp: int = 0) -> None:
    producer = Producer(lab.client_config())
    for size in sizes:
        producer.produce("photos", bytes(size), timestamp=timestamp)
        assert producer.flush(WAIT_S) == 0


def reported(lab: Lab, holds: Callable[[SegmentsLevel], object]) -> SegmentsLevel:
    def ask() -> SegmentsLevel | None:
        level = lab.hub.view().get(SegmentsKey(1, "photos", 0))
        return level if level is not None and holds(level) else None

    return wait_for(ask, "a report of the segments")


def path_of_fetch(lab: Lab, offset: int) -> SendPath:
    with closing(Consumer({**lab.client_config(), "group.id": "gallery", "client.id": "gallery", "enable.auto.commit": False})) as consumer:
        consumer.assign([TopicPartition("photos", 0, offset)])
        assert consumer.poll(WAIT_S).offset() == offset
    fetch = reported(lab, lambda level: level.last_fetch and level.last_fetch.offset == offset).last_fetch
    assert fetch.client_id == "gallery"
    return fetch.path


@pytest.mark.integration
def test_a_power_loss_keeps_exactly_what_was_reported_as_flushed() -> None:
    with Lab(brokers=1, controllers=1, port=0) as lab:
        lab.create_topic("photos", partitions=1, replication_factor=1)
        write(lab, 10, 10, timestamp=1_000)
        lab.roll_log("photos")
        write(lab, 10)
        lab.roll_log("photos")
        write(lab, LARGE, 10)
        lab.clean_log("photos")
        level = reported(lab, lambda level: level.deleted and level.flushed_offset == 3 and level.segments[-1].end_offset == 5)
        assert [(gone.base_offset, gone.end_offset, gone.cause) for gone in level.deleted] == [(0, 2, "retention.ms")]
        assert level.last_fetch is None

        is_windows = sys.platform == "win32"
        assert path_of_fetch(lab, 3) is (SendPath.COPIED if is_windows else SendPath.SENDFILE)
        assert path_of_fetch(lab, 4) is (SendPath.COPIED if is_windows else SendPath.SMALL)

        lab.power_loss(1)
        expire_session(lab, 1)
        lab.restart(1)
        assert reported(lab, lambda level: level.recovered_offset > 0).segments[-1].end_offset == 3


@pytest.mark.integration
def test_the_time_of_the_last_write_ignores_timestamps_and_survives_a_restart() -> None:
    with Lab(brokers=1, controllers=1, port=0) as lab:
        lab.create_topic("photos", partitions=1, replication_factor=1, config={"retention.ms": "-1"})
        write(lab, 10, timestamp=1_000)
        written_ms = reported(lab, lambda level: level.segments[-1].end_offset == 1).last_write_ms
        assert written_ms > 1_000
        lab.roll_log("photos")
        lab.stop(1)
        lab.restart(1)
        assert reported(lab, lambda level: len(level.segments) == 2).last_write_ms == written_ms


@pytest.mark.thorough
def test_a_later_flush_is_reported_and_tls_is_never_zero_copy() -> None:
    with Lab(brokers=1, controllers=1, combined=True, port=0, secure=True) as lab:
        lab.create_topic("photos", partitions=1, replication_factor=1, config={"flush.ms": "1500"})
        write(lab, LARGE)
        reported(lab, lambda level: level.flushed_offset == 1)
        assert path_of_fetch(lab, 0) is SendPath.ENCRYPTED
