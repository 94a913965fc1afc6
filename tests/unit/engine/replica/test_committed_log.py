"""Tests for how a coordinator reads the log of a partition that it leads."""

from pathlib import Path

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import iter_headers
from tests.unit.engine.replica.world import World

TP = TopicPartition("t", 0)


def offsets(chunk: bytes) -> list[int]:
    return [header.base_offset for _, header in iter_headers(chunk)]


def test_reading_pauses_at_the_high_watermark(tmp_path: Path) -> None:
    world = World(tmp_path)
    world.create(TP.topic, (1, 2), configs={"min.insync.replicas": "2"})
    world.settle()
    world.produce(1, TP.topic, b"a")
    world.settle()
    world.sever(1, 2)
    world.produce(1, TP.topic, b"b")
    appender = world.brokers[1].manager.appender
    chunks = appender.read_committed_log(TP)
    assert (offsets(next(chunks)), next(chunks)) == ([0], b"")
    assert not appender.is_below_min_isr(TP)
    world.until(lambda: appender.is_below_min_isr(TP), 120_000)
    assert next(chunks) == b""
    told: list[object] = []
    appender.when_committed(TP, told.append)
    world.mend()
    world.until(lambda: bool(told), 120_000)
    assert (told, [offsets(chunk) for chunk in chunks]) == ([None], [[1]])
