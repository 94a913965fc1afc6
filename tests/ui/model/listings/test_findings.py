"""Tests for attributing findings to clients and groups when applications share a client id."""

from kafkalab.analysis.findings.diagnoses import memory, relays, schemas
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey, FindingsLevel
from kafkalab.learn.lessons.catalogue import course
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.listings.findings import of_application, of_group


def finding(kind: str, group: str = "", *, application: str = "billing.py", is_resolved: bool = False) -> Finding:
    texts = dict.fromkeys(("text", "advice", "title", "setting", "library", "topic", "subject"), "")
    return Finding(
        kind=kind,
        client_id="rdkafka",
        application=application,
        group=group,
        severity="warning",
        first_ms=0,
        last_ms=0,
        is_resolved=is_resolved,
        request_ids=(),
        action=None,
        **texts,
    )


def test_each_kind_of_finding_has_a_lesson_that_exists() -> None:
    lessons = {entry.id for entry in course()}
    without_lesson = {diagnosis for diagnosis in DIAGNOSES if diagnosis.lesson not in lessons}
    assert without_lesson == {schemas.IgnoredRegistryOption, *relays.DIAGNOSES, *memory.DIAGNOSES}


def test_a_finding_is_hidden_for_a_same_named_client_and_once_resolved() -> None:
    model = ClusterModel()
    slow, tiny = finding("max-poll-interval", "billing"), finding("tiny-batches", application="importer.py")
    model.apply([], {FindingsKey(): FindingsLevel(findings=(slow, tiny, finding("same-offset", "audit", is_resolved=True)))}, 0, 1.0)
    model.groups.update(billing=Group("billing"), audit=Group("audit"))
    assert (of_group(model, "billing"), of_group(model, "audit")) == (slow, None)
    assert [of_application(model, name) for name in ("billing.py", "importer.py", "shop")] == [[slow], [tiny], []]
    model.apply([], {FindingsKey(): None}, 0, 2.0)
    assert not model.findings
