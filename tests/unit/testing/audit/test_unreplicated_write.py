"""Tests for the applications to which the fault ``unreplicated-write`` applies."""

from dataclasses import replace

import pytest

from kafkalab.testing.audit.comparison import RunRecords
from kafkalab.testing.audit.faults import FAULTS, faults_named
from kafkalab.testing.audit.runs import Run

NAME = "unreplicated-write"
ACKS_ALL = Run(status=0, duration_s=2, apis=frozenset({"Produce"}), records=RunRecords(outputs={"invoices": {}}))
ACKS_1 = replace(ACKS_ALL, unsafe_acks={"invoices": 1})


@pytest.mark.parametrize(
    ("selection", "baseline", "applies"),
    [
        ([], ACKS_1, True),
        ([], replace(ACKS_ALL, unsafe_acks={"invoices": 0}), True),
        ([], ACKS_ALL, False),
        ([], replace(ACKS_ALL, unsafe_acks={"topic-that-is-not-compared": 1}), False),
        (["default,tombstone"], ACKS_ALL, False),
        ([f"default,{NAME}"], ACKS_ALL, True),
        ([NAME], ACKS_ALL, True),
        (["all"], ACKS_ALL, True),
        (["all"], replace(ACKS_1, records=None), False),
    ],
)
def test_acks_all_is_tested_only_on_request(selection: list[str], baseline: Run, applies: bool) -> None:
    (fault,) = (fault for fault in faults_named(selection) if fault.name == NAME)
    assert (not fault.obstacle(baseline)) is applies


def test_the_default_for_recovery_leaves_the_fault_out() -> None:
    assert NAME not in {fault.name for fault in faults_named(["default"], FAULTS)}
