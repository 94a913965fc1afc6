"""Tests for the fate of a retried record, on a simulated clock."""

import pytest

from kafkalab.analysis.findings.diagnoses.reading import SameOffset
from tests.unit.analysis.applications.world import BAD, GOOD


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
