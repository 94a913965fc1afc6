"""Tests for share group support in findings, the ledger, rules and request capture, on a real broker."""

import pytest

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from tests.support.clients.share_member import rows
from tests.support.clusters.share_lab import heartbeat, share_lab
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

ACCEPT, RELEASE, REJECT = AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT
EXACT = {"share_acquire_mode": 1}


def test_a_poison_record_is_found_and_rules_leave_the_session_whole() -> None:
    with share_lab(lock_ms=60_000) as (lab, join, write):
        ann = join("ann")
        write()
        assert ann.take(max_records=3, **EXACT) == [(0, 2, 1)]
        assert ann.acknowledge((0, 0, RELEASE), (1, 1, REJECT), (2, 2, ACCEPT)) is Errors.NONE
        assert ann.take(max_records=1, **EXACT) == [(0, 0, 2)] and not lab.findings(kind="poison-record")
        assert ann.take((0, 0, RELEASE), max_records=2, **EXACT) == [(3, 4, 1)]
        (found,) = wait_for(lambda: lab.findings(kind="poison-record") or None, "the finding")
        assert (found.client_id, found.group) == ("ann", "g") and "offset 0 of jobs-0 after 2 delivery attempts" in found.text
        assert (found.topic, found.partition, found.offset) == ("jobs", 0, 0)
        assert lab.ledger("jobs").groups["g"].fetched_again.offsets == [(0, 0)]

        lab.add_rule("ShareAcknowledge", group="g", error="NOT_LEADER_OR_FOLLOWER", times=1)
        assert ann.acknowledge((3, 3, ACCEPT)) is Errors.NOT_LEADER_OR_FOLLOWER
        lab.add_rule("ShareFetch", topic="jobs", error="KAFKA_STORAGE_ERROR", times=2)
        for response in (ann.fetch((3, 3, ACCEPT)), ann.fetch(topics=[])):
            assert rows(response)[0].error_code == Errors.KAFKA_STORAGE_ERROR and not rows(response)[0].acquired_records
        assert ann.take((3, 4, ACCEPT)) == [(5, 9, 1)]

        epoch = lab.describe().groups["g"].generation
        lab.add_rule(expire=True, group="g")
        assert heartbeat(ann, epoch).error_code == Errors.UNKNOWN_MEMBER_ID


def test_a_lock_that_expires_is_found() -> None:
    with share_lab(lock_ms=1_000) as (lab, join, write):
        ann = join("ann")
        write()
        lab.clear_findings()
        assert ann.take() == [(0, 9, 1)]
        (found,) = wait_for(lambda: lab.findings(kind="locks-expire") or None, "the finding")
        assert (
            "ann did not acknowledge records in jobs-0 (offsets: 0–9) within the lock duration of 1 s" in found.text
            and not lab.findings(kind="poison-record")
        )


def test_a_poison_record_is_found_when_it_ends_the_only_member() -> None:
    with share_lab(lock_ms=60_000) as (lab, join, write):
        ann, bob = join("ann"), join("bob")
        write()
        assert ann.take(max_records=1, **EXACT) + bob.take(max_records=1, **EXACT) == [(0, 0, 1), (1, 1, 1)]
        ann.acknowledge(share_session_epoch=-1)
        # A record is redelivered only after its release has been persisted. Once a later write is confirmed, the release must have been
        # persisted too.
        assert bob.acknowledge((1, 1, ACCEPT)) is Errors.NONE
        assert bob.take(max_records=1, **EXACT) == [(0, 0, 2)]
        bob.acknowledge(share_session_epoch=-1)
        (found,) = wait_for(lambda: lab.findings(kind="poison-record") or None, "the finding")
        assert "offset 0 of jobs-0 after 2 delivery attempts. bob did not acknowledge the record" in found.text
