"""Tests that a finding keeps all the records that were skipped, for as long as they stay unread."""

from dataclasses import replace

import pytest

from kafkalab.analysis.applications.state import Retry
from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.findings.diagnoses.failed_records import SkippedAfterRetries
from kafkalab.analysis.findings.diagnoses.reading import BeganAtEnd
from kafkalab.analysis.findings.diagnoses.share import LocksExpire, PoisonRecord
from kafkalab.analysis.findings.examiner import Examiner
from kafkalab.analysis.findings.skipped import RANGES_MAX, combined, with_skipped_words
from kafkalab.analysis.output.text_reader import read_text
from kafkalab.analysis.telemetry.findings import SkippedRange, SkippedRecords
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.share import InFlightKey, InFlightLevel, Setback
from tests.support.clients.wire import fetch
from tests.unit.analysis.applications.evidence.test_exceptions import Program
from tests.unit.analysis.applications.world import GOOD, World
from tests.unit.analysis.findings.scene import Scene
from tests.unit.analysis.requests.rows import row_of


@pytest.fixture
def world():
    world = World()
    world.diagnoses += [SkippedAfterRetries(world.cluster), BeganAtEnd(world.cluster)]
    world.write(*[GOOD] * 10)
    world.join()
    world.run(1)
    return world


def found(world, kind):
    return [each for diagnosis in world.diagnoses for each in diagnosis.findings.values() if each.kind == kind]


def give_up(world, *offsets):
    """Let the application commit past records that it has retried, and return their retries."""
    retries = world.cluster.applications.by_name["billing.py"].retries
    for offset in offsets:
        now_ms = world.cluster.now_ms
        retries[Origin("orders", 0, offset)] = Retry(world.client_id, "billing", (1, 0.0, 1, 1), 10, now_ms - 9, now_ms, "", fate="skipped")
        world.run(1)
    return [retries[Origin("orders", 0, offset)] for offset in offsets]


def begin_at_end(world):
    def topics(**fields):
        return {"topics": [{"name": "orders", "partitions": [{"partition_index": 0, **fields}]}]}

    asked = {"group_id": "billing", "topics": [{"name": "orders", "partition_indexes": [0]}]}
    world.send(row_of((ApiKey.OFFSET_FETCH, 5, asked), topics(committed_offset=-1)))
    world.send(row_of((ApiKey.LIST_OFFSETS, 5, topics(timestamp=-1)), topics(offset=10)))
    world.send(row_of(fetch("orders", 10)))
    world.position = 10
    world.work(2)


def test_a_crash_in_a_range_names_the_range_once(world):
    world.run(10, world.process)
    world.run(5)
    start = world.position
    world.write(*[GOOD] * 3)
    world.fetch()
    world.commit()
    world.leave()
    world.run(1)
    world.exit(1)
    world.run(1)
    (finding,) = found(world, "crash-skips-record")
    assert with_skipped_words(finding).text.count(f"offsets {start}-{start + 2}") == 1


def test_each_record_that_is_given_up_is_kept(world, snapshot):
    give_up(world, 0, 1, 2, 7)
    (finding,) = found(world, "skipped-after-retries")
    assert finding.skipped.ranges == ((0, 0, 3), (0, 7, 8))
    assert str.__str__(with_skipped_words(finding).text) == snapshot


@pytest.mark.parametrize(
    ("log_line", "severity"), [("ERROR Attempt failed on orders-0@0", "hint"), ("ERROR Giving up on orders-0@0", "warning")]
)
def test_a_few_retries_are_a_warning_only_if_the_output_says_that_they_failed(world, log_line, severity):
    program = Program(world)
    world.run(1)
    world.fetch()
    now_ms = world.cluster.now_ms
    retry = Retry(world.client_id, "billing", (1, 0.0, 1, 1), 6, now_ms - 9, now_ms, "")
    world.cluster.applications.by_name["billing.py"].retries[Origin("orders", 0, 0)] = retry
    world.commit()
    world.run(2)
    program.print(read_text(f"{log_line}\njava.io.IOException: refused\n\tat shop.Billing.charge(Billing.java:7)"))
    world.run(2)
    (finding,) = found(world, "skipped-after-retries")
    assert finding.severity == severity
    assert finding.skipped.records == 1


def test_the_records_outlast_the_finding_and_join_later_ones(world):
    give_up(world, 0)
    world.cluster.now_ms += SkippedAfterRetries.lasts_ms
    world.run(1)
    (finding,) = found(world, "skipped-after-retries")
    assert finding.is_resolved
    assert finding.skipped.records == 1
    give_up(world, 5)
    assert found(world, "skipped-after-retries")[0].skipped.records == 2


def test_records_beyond_the_limit_are_counted(world, snapshot):
    give_up(world, *range(0, 2 * (RANGES_MAX + 3), 2))
    (finding,) = found(world, "skipped-after-retries")
    assert len(finding.skipped.ranges) == RANGES_MAX
    assert finding.skipped.records == RANGES_MAX + 3
    assert str.__str__(with_skipped_words(finding).text) == snapshot


@pytest.mark.parametrize(("late", "ranges", "offset"), [(1, ((0, 0, 1), (0, 2, 3)), 2), (2, ((0, 0, 2),), 1)])
def test_a_late_dead_letter_takes_back_only_its_own_record(world, late, ranges, offset):
    give_up(world, 0, 1, 2)[late].fate = "forwarded"
    world.run(1)
    (finding,) = found(world, "skipped-after-retries")
    assert finding.skipped.ranges == ranges
    assert finding.offset == offset


def test_a_late_dead_letter_for_the_only_record_withdraws_the_finding(world):
    give_up(world, 4)[0].fate = "forwarded"
    world.run(1)
    assert not found(world, "skipped-after-retries")


def test_a_start_at_the_end_keeps_the_earlier_records_after_the_consumer_has_gone(world):
    begin_at_end(world)
    world.exit(0)
    world.run(70)
    (finding,) = found(world, "began-at-end")
    assert finding.is_resolved
    assert finding.skipped.ranges == ((0, 0, 10),)


@pytest.mark.parametrize(("start", "end", "is_kept"), [(0, 10, False), (0, 9, True), (1, 10, True)])
def test_the_finding_goes_once_the_group_has_read_all_its_records(world, start, end, is_kept):
    begin_at_end(world)
    world.position = start
    world.run(1, lambda: world.fetch(end))
    assert bool(found(world, "began-at-end")) is is_kept


def test_reading_on_does_not_repair_a_record_that_was_given_up(world):
    world.fetch()
    give_up(world, 3)
    world.work(3)
    assert found(world, "skipped-after-retries")[0].skipped is not None


@pytest.mark.parametrize("records", [1, 3])
def test_a_crash_keeps_the_records_that_were_already_committed(world, records):
    world.work(5)
    start = world.position
    world.write(*[GOOD] * records)
    world.fetch()
    world.commit()
    world.leave()
    world.run(1)
    world.exit(1)
    world.run(2)
    (finding,) = found(world, "crash-skips-record")
    assert finding.skipped.ranges == ((0, start, start + records),)


def fail_delivery(scene, offset, cause, *, is_final=True, topic="orders", **fields):
    setback = Setback(scene.cluster.now_ms, offset, offset, cause, 5, "ann", is_final)
    level = InFlightLevel(
        leader_epoch=0, start_offset=0, end_offset=9, lock_duration_ms=1_000, delivery_limit=5, setbacks=(setback,), **fields
    )
    scene.cluster.in_flight[InFlightKey(1, "cooks", topic, 0)] = level
    scene.wait(1)


@pytest.mark.parametrize(("kind", "cause"), [(PoisonRecord, "released"), (LocksExpire, "expired")])
def test_a_share_group_keeps_the_records_that_it_archived_without_a_dead_letter(kind, cause):
    scene = Scene(kind)
    fail_delivery(scene, 1, cause)
    fail_delivery(scene, 3, cause, is_final=False)
    fail_delivery(scene, 5, cause, dead_letter_topic="parked")
    fail_delivery(scene, 7, cause, dead_letter_topic="parked", dead_letter_error="It is full.")
    fail_delivery(scene, 8, cause, is_final=False, topic="payments")
    assert [finding.skipped.ranges for finding in scene.findings if finding.skipped] == [((0, 1, 2), (0, 7, 8))]


def test_the_records_of_a_recreated_topic_replace_the_earlier_ones():
    later = SkippedRecords("new", 1, (SkippedRange(0, 5, 6),), 2.0)
    assert combined(SkippedRecords("old", 1, (SkippedRange(0, 1, 2),), 1.0), later) == later


def test_the_consumers_of_one_application_pool_their_records(world):
    give_up(world, 0)
    (finding,) = found(world, "skipped-after-retries")
    examiner = Examiner([SkippedAfterRetries])
    (diagnosis,) = examiner._diagnoses
    for partition in range(2):
        skipped = finding.skipped._replace(ranges=(SkippedRange(partition, 0, 1),))
        diagnosis.findings[partition] = replace(finding, client_id=f"consumer-billing-{partition + 1}", skipped=skipped)
    (merged,) = examiner.findings()
    assert merged.skipped.records == 2
    assert "orders-1" in merged.text
