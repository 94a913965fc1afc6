"""Tests for the failover view's rows, including how long acks=all writes were blocked and when they resumed."""

from dataclasses import replace

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.failover.failover_rows import affected_first, sections
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.failover import FailoverHistory, Wait
from tests.support.window import telemetry_samples as samples

ROWS = [TopicPartition("a", number) for number in range(8)]


def history() -> FailoverHistory:
    """Broker 1 leads partitions 0 to 2, broker 2 leads partitions 3 to 5, and broker 3 leads partitions 6 and 7. Broker 3 fails at 10 s."""
    made = FailoverHistory()
    for tp in ROWS:
        made.lead(tp, 1 + tp.partition // 3, 4, 1_000)
    for tp in ROWS[:6]:
        made.hold(tp, (3,), 10_000)
    for tp, led_again_ms in ((ROWS[6], 12_000), (ROWS[7], 15_000)):
        made.lose(tp, 10_000)
        made.lead(tp, 1, 5, led_again_ms)
    for tp in ROWS[:6]:
        made.release(tp, 12_000)
    return made


def test_leaderless_partitions_come_first_and_others_are_grouped_by_leader() -> None:
    rows, rests = affected_first(history(), ROWS, 0, 20_000)
    assert rows == [ROWS[7], ROWS[6]], "the longest first"
    assert [(rest.leader, rest.partitions, rest.waiting) for rest in rests] == [(1, tuple(ROWS[:3]), 3), (2, tuple(ROWS[3:6]), 3)]
    assert [(wait.start_ms, wait.end_ms, wait.silent) for wait in rests[0].waits] == [(10_000, 12_000, (3,))]


def test_a_chosen_partition_keeps_its_row() -> None:
    rows, rests = affected_first(history(), ROWS, 0, 20_000, chosen=ROWS[4])
    assert rows == [ROWS[7], ROWS[6], ROWS[4]]
    assert ROWS[4] not in rests[1].partitions


def test_if_nothing_happened_the_rows_stay_as_they_are() -> None:
    assert affected_first(history(), ROWS, 16_000, 20_000) == (ROWS, [])
    assert affected_first(history(), ROWS, 0, 9_000) == (ROWS, [])


def test_a_leaders_band_is_divided_where_writers_waited() -> None:
    waits = [Wait((3,), 0, 500), Wait((3,), 2_000, 3_000), Wait((), 4_000)]
    cut = sections(1_000, 5_000, waits, now_ms=9_000)
    assert [(band.start_ms, band.end_ms, band.wait is not None) for band in cut] == [
        (1_000, 2_000, False), (2_000, 3_000, True), (3_000, 4_000, False), (4_000, 5_000, True),
    ]  # fmt: skip
    assert sections(1_000, 5_000, (), 9_000) == [(1_000, 5_000, None)]


@pytest.mark.integration
def test_acks_all_waits_from_the_kill_until_the_isr_is_committed_without_the_broker() -> None:
    model = ClusterModel()
    samples.failover_story(model)
    for topic in model.topics.values():
        for partition in topic.partitions.values():
            waits = model.failover.waits.get(partition.topic_partition, [])
            if any(band.is_gap for band in model.failover.bands[partition.topic_partition]):
                assert waits == [], "it had no leader: that is a gap, not a wait"
                continue
            if topic.internal:
                assert waits == [], "nobody wrote to it"
                continue
            (wait,) = waits
            assert wait.silent == (2,)
            assert 9_000 <= wait.end_ms - wait.start_ms <= 9_200
    assert 9_000 <= model.failover.longest_wait(0, model.now_ms, [TopicPartition("orders", 0)]) < 9_200


def _first_write(model: ClusterModel, client_id: str, partition: int, after_ms: float, application: str = "") -> None:
    held = model.topics["orders"].partitions[partition]
    assert held.election is not None
    acknowledged = ev.FirstWriteAcknowledged(
        at_ms=held.election.at_ms + after_ms, node_id=held.leader, topic="orders", partition=partition,
        offset=1, leader_epoch=held.leader_epoch, client_id=client_id, application=application,
    )  # fmt: skip
    model.apply([acknowledged], {}, 0, held.election.at_ms + after_ms)


@pytest.mark.integration
def test_the_recovery_time_counts_only_clients_that_were_writing() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    level = next(connection.level for connection in model.connections.values() if connection.level.client_id == "order-producer")
    shop = lv.ConnectionKey(1, 900)
    for produced in (1_000, 50_000):
        slow = replace(level, client_id="rdkafka", application="shop.py", instance="70", produced_bytes=produced)
        model.apply([], {shop: slow}, 0, model.now_ms)
        cluster.run(model, 600)
    cluster.kill(2)
    cluster.run(model, samples.SESSION_TIMEOUT_MS + 500)
    assert model.notice is not None and "writes resumed 9.0" in model.notice.text
    _first_write(model, "rdkafka", 1, 12_400, "shop.py")
    text = model.notice.text
    assert "writes resumed 9.0" in text and "to 21.4" in text
    assert model.failover.marks[-1].label.rpartition(", ")[2] in text, "the chart gives the same times"
    assert "shop.py" not in text, "only the first write to each partition is known, so no client is known to be the last"
    _first_write(model, "a-job-that-runs-hourly", 4, 13_000)
    _first_write(model, "rdkafka", 4, 14_000, "report.py")
    assert model.notice.text == text
