"""Tests that findings are attributed to applications, and that each cause is reported once."""

from dataclasses import replace
from graphlib import TopologicalSorter
from typing import Any

import pytest

from kafkalab.analysis.explanations import EXPLANATIONS
from kafkalab.analysis.findings.causes import root_causes
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnoses.reading import SameOffset
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.common.errors import Errors

CAUSE = "fenced-by-twin"
SYMPTOM = "unacknowledged-at-exit"


def finding(kind: str = SYMPTOM, **changes: Any) -> Finding:
    diagnosis = SameOffset(ClusterMirror())
    diagnosis.report(Client("billing.py", "rdkafka"), "It happened.", group="invoices")
    return replace(*diagnosis.findings.values(), kind=kind, **changes)


@pytest.mark.parametrize(
    ("cause", "symptom", "is_hidden"),
    [
        ({}, {}, True),
        ({}, {"group": "", "client_id": "producer-1"}, True),
        ({}, {"kind": "other", "error": "PRODUCER_FENCED"}, True),
        ({}, {"kind": "other"}, False),
        ({}, {"application": "shop.py"}, False),
        ({}, {"client_id": "mailer"}, False),
        ({}, {"group": "refunds"}, False),
        ({"severity": "hint"}, {}, False),
        ({"is_resolved": True}, {"last_ms": 90_000}, False),
        ({"first_ms": 90_000}, {"is_resolved": True}, False),
    ],
)
def test_a_cause_hides_only_its_own_symptoms(cause: dict[str, Any], symptom: dict[str, Any], is_hidden: bool) -> None:
    findings = [finding(CAUSE, **cause), finding(**symptom)]
    expected = findings[:1] if is_hidden else findings
    assert set(root_causes(findings)) == set(expected)


def test_generated_client_ids_share_a_finding_and_custom_ids_do_not() -> None:
    findings = [finding(client_id=client_id) for client_id in ("consumer-invoices-1", "consumer-invoices-2", "mailer")]
    merged = {root.client_id: root.other_client_ids for root in root_causes(findings)}
    assert merged == {"consumer-invoices-1": ("consumer-invoices-2",), "mailer": ()}


def test_a_client_id_is_named_only_if_the_developer_chose_it() -> None:
    names = [str(Client("shop.py", client_id)) for client_id in ("", "rdkafka", "aiokafka-0.14.0", "shop.py", "mailer")]
    assert names == [*["shop.py"] * 4, "shop.py (mailer)"]


def test_a_finding_from_an_older_recording_is_named_after_its_client_id() -> None:
    assert finding(application="").application == "rdkafka"


def test_symptoms_exist_and_never_form_a_cycle() -> None:
    kinds = {diagnosis.kind for diagnosis in DIAGNOSES}
    order: TopologicalSorter[str] = TopologicalSorter()
    for kind, explained in EXPLANATIONS.items():
        assert {kind, explained.joins or kind} <= kinds
        assert set(explained.symptoms) <= {*kinds, *Errors.__members__}
        for symptom in explained.symptoms:
            order.add(symptom, kind)
    order.prepare()  # This raises CycleError.
