"""Tests that the scenarios' own checks find planted bugs, with the simulator's invariants disabled."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

import pytest

from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.producers import producer_state
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.simulator.scenarios.catalogue import find
from kafkalab.simulator.scenarios.scenario import Verdict, play
from kafkalab.simulator.scenarios.sim_stage import SimStage
from tests.support.thorough import thorough
from tests.unit.simulator.planted import BUGS, planted
from tests.unit.simulator.planted_groups import GROUP_BUGS
from tests.unit.simulator.planted_transactions import TRANSACTION_BUGS

pytestmark = pytest.mark.expects_warnings  # Killed, isolated and broken nodes cause warnings.


def unwatched(scenario_id: str) -> Verdict:
    scenario = find(scenario_id)
    assert scenario is not None
    return play(scenario, SimStage(scenario.setup, watched=False))


@pytest.mark.parametrize(
    ("scenario_id", "bug", "said"),
    [
        ("R1", "truncate to HW", "keeps the records above its high watermark"),
        thorough("R2", "divergence not reported", "become equal"),
        thorough("R3", "divergence not reported", "become equal"),
        ("R4", "epoch check skipped", "gets FENCED_LEADER_EPOCH"),
        ("R6", "divergence not reported", "gets the end of that epoch"),
        ("R8", "joins ISR while behind", "joins at the leader's log end offset"),
        ("R9", "ISR joined with stale broker epoch", "INELIGIBLE_REPLICA, not NONE"),
        ("R10", "lost ELR", "is an eligible leader replica"),
        ("R10", "unclean elections", "which has lost records, does not become leader"),
        ("R11", "unclean elections", "orders-0 has no leader"),
        ("R12", "followers ignore producers", "gets OUT_OF_ORDER_SEQUENCE_NUMBER"),
        ("R13", "producer id forgotten on restart", "gets NONE at 3"),
        ("R13", "followers ignore producers", "gets NONE at 3"),
        thorough("R14", "crashed transactions committed", "consumers get only the second producer's record"),
        ("R15", "followers do not know transactions", "gets TRANSACTION_ABORTABLE, not"),
        ("R16", "epoch kept", "raises the producer's epoch"),
        thorough("R18", "followers do not know transactions", "the next coordinator completes the commit"),
        ("R19", "commit acknowledged too early", "whose record was truncated is not acknowledged"),
        ("R20", "given away before revocation", "waits until the first one has given up the partition"),
        ("R20", "member epochs unchecked", "a late commit of the first member gets UNKNOWN_MEMBER_ID, not NONE"),
        ("R23", "torn batches accepted", "truncated after its last complete batch"),
        ("R24", "commit without a majority", "a minority acknowledges no change"),
        ("R25", "ack before replication", "that the new one has assigned"),
    ],
)
@pytest.mark.thorough
def test_the_script_finds_the_bug(scenario_id: str, bug: str, said: str) -> None:
    with planted(next(candidate for candidate in (*BUGS, *TRANSACTION_BUGS, *GROUP_BUGS) if candidate.name == bug)):
        verdict = unwatched(scenario_id)
    assert verdict.violation is not None and said in verdict.violation, verdict.violation


@contextmanager
def replaced(owner: Any, name: str, replacement: Any) -> Iterator[None]:
    assert hasattr(owner, name), f"{owner} has no {name} any more"
    with patch.object(owner, name, replacement):
        yield


def test_r5_finds_a_leader_that_knows_only_the_epochs_of_its_records() -> None:
    with replaced(HostedPartition, "end_offset_for_epoch", lambda self, epoch: self.log.end_offset_for_epoch(epoch)):
        verdict = unwatched("R5")
    assert verdict.violation is not None and "has no records, so the response is the end of epoch 0" in verdict.violation, verdict.violation


def test_r7_finds_a_high_watermark_that_waits_for_the_next_request() -> None:
    right = HostedPartition.maybe_advance_high_watermark

    def advance(self: HostedPartition, now_ms: float) -> bool:
        return self.isr.maximal != {self.node_id} and right(self, now_ms)

    with replaced(HostedPartition, "maybe_advance_high_watermark", advance):
        verdict = unwatched("R7")
    assert verdict.violation is not None and "acknowledged when broker 2 has left the ISR" in verdict.violation, verdict.violation


def test_r17_finds_markers_that_are_checked_as_before_transaction_version_2() -> None:
    right = producer_state.check_marker

    def check(entry: Any, header: Any, coordinator_epoch: int, transaction_version: int, where: object) -> None:
        right(entry, header, coordinator_epoch, 0, where)

    with replaced(producer_state, "check_marker", check):
        verdict = unwatched("R17")
    assert verdict.violation is not None and "duplicate gets INVALID_PRODUCER_EPOCH, not" in verdict.violation, verdict.violation


def test_r22_finds_a_broker_that_does_not_report_its_failed_directory() -> None:
    with replaced(LogDirectories, "offline_ids", property(lambda self: [])):
        verdict = unwatched("R22")
    assert verdict.violation is not None and "is led by broker 2" in verdict.violation, verdict.violation
