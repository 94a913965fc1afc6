"""Tests for the fate of a retried record, on a simulated clock."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from kafkalab.analysis.applications.failures import failed_reading
from kafkalab.analysis.applications.state import Retry
from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.findings.diagnoses.progress import QuitsAfterBatch
from kafkalab.analysis.findings.diagnoses.reading import SameOffset
from tests.unit.analysis.applications.world import BAD, GOOD, Log


@pytest.mark.parametrize(("commit_after_ms", "fate"), [(5, "skipped"), (-0.9, "skipped"), (-20, "retried")])
def test_a_commit_in_the_millisecond_of_the_last_attempt_counts_as_later(world, commit_after_ms, fate):
    world.diagnoses.append(SameOffset(world.cluster))
    world.join()
    world.work(3)
    world.write(BAD, GOOD)
    for _ in range(7):
        world.cluster.now_ms += 100
        world.position = world.committed
        world.fetch()
    world.cluster.now_ms += commit_after_ms
    world.commit()
    world.run(3)
    (retry,) = world.cluster.applications.by_name["billing.py"].retries.values()
    assert retry.fate == fate


@pytest.mark.parametrize(("values", "offset"), [((BAD, GOOD, GOOD, GOOD), 6), ((GOOD, GOOD, BAD, GOOD), 8), ((GOOD,) * 4, 6)])
def test_the_finding_points_to_the_unusual_record_of_a_batch_that_is_retried(world, values, offset):
    world.diagnoses.append(SameOffset(world.cluster))
    world.join()
    world.work(3)
    world.write(*values)
    for _ in range(7):
        world.position = world.committed
        world.run(1, world.fetch)
    assert world.findings["same-offset"].offset == offset


@pytest.mark.parametrize(("has_other_members", "is_reported"), [(True, False), (False, True)])
def test_seeking_back_as_members_come_and_go_is_no_retry(world, has_other_members, is_reported):
    world.diagnoses.append(SameOffset(world.cluster))
    world.join()
    world.work(3)
    world.write(GOOD, GOOD)
    for attempt in range(8):
        if attempt in (3, 6):
            world.join()
        if has_other_members and attempt == 3:
            group = world.cluster.groups[world.group_id]
            newcomer = replace(group.members[0], member_id="second")
            world.cluster.groups[world.group_id] = replace(group, members=(*group.members, newcomer))
        world.position = world.committed
        world.run(1, world.fetch)
    assert ("same-offset" in world.findings) == is_reported


@pytest.mark.parametrize(("software", "is_offered"), [("apache-kafka-java", False), ("kafka-python", True)])
def test_the_python_hook_is_offered_only_to_a_python_library(world, software, is_offered):
    world.diagnoses.append(QuitsAfterBatch(world.cluster))
    world.software = software
    world.join()
    world.work(15)
    world.write(BAD, GOOD, GOOD)
    world.fetch()
    world.exit(1)
    world.run(5)
    assert ("--stacks" in world.findings["quits-after-batch"].advice) is is_offered


def test_a_dead_letter_that_is_sent_just_after_the_commit_is_no_skip(world):
    world.diagnoses.append(SameOffset(world.cluster))
    world.join()
    world.work(3)
    world.write(BAD, GOOD)
    for _ in range(7):
        world.cluster.now_ms += 10
        world.position = world.committed
        world.fetch()
    world.commit()
    world.cluster.applications.settle(world.cluster.now_ms + 100)
    application = world.cluster.applications.by_name["billing.py"]
    application.forwarded.append(("billing", world.cluster.now_ms + 500))
    world.run(3)
    (retry,) = application.retries.values()
    assert retry.fate == "passed"


def retry_of(world, offset, last_ms):
    """Note ten attempts that are 100 ms apart."""
    retry = Retry(world.client_id, "billing", (1, 0.0, 1, 1), 10, last_ms - 900, last_ms, "")
    world.cluster.applications.by_name["billing.py"].retries[Origin("orders", 0, offset)] = retry
    return retry


@pytest.mark.parametrize(("apart_ms", "fate", "alternatives"), [(200, "innocent", 1), (201, "skipped", 0)])
def test_records_whose_retries_end_together_are_one_failure(working, apart_ms, fate, alternatives):
    first = retry_of(working, 1, working.cluster.now_ms - apart_ms)
    second = retry_of(working, 2, working.cluster.now_ms)
    working.work(2)
    assert first.fate == "skipped"
    assert len(first.alternatives) == alternatives
    assert second.fate == fate


def test_a_write_to_a_topic_for_errors_may_be_the_dead_letter(working):
    retry = retry_of(working, 1, working.cluster.now_ms)
    errors = Log(working, "orders-errors", 0)
    working.run(2, errors.produce, working.process)
    assert retry.fate == "passed"


@pytest.mark.parametrize(("topic", "group", "is_found"), [("orders", "", True), ("orders", "billing", True), ("refunds", "", False)])
def test_a_dead_letter_belongs_to_the_consumer_of_its_origin(working, topic, group, is_found):
    applications = working.cluster.applications.by_name
    writer = applications["billing.py"]
    letter = SimpleNamespace(origin=Origin(topic, 0, 1), source=None, group=group)
    expected = (writer, writer.readings["billing", "orders"]) if is_found else None
    assert failed_reading(applications, writer, letter) == expected
