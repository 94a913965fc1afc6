"""Tests for how the audit matches and compares records, and the resulting verdicts."""

import json
import threading
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any
from unittest.mock import patch

import pytest

from kafkalab.cluster.options import ClusterOptions
from kafkalab.records.record import ListedRecord
from kafkalab.testing.audit import auditor
from kafkalab.testing.audit.comparison import Expectation, Input, RunRecords, reference_from
from kafkalab.testing.audit.faults import faults_named
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.finite_feed import Stage, numbers_in
from kafkalab.testing.audit.instances import ShellResult
from kafkalab.testing.audit.matching import AUTOMATIC, Matcher, parse_matchers
from kafkalab.testing.audit.plans import AuditSetup
from kafkalab.testing.audit.progress import Work
from kafkalab.testing.audit.reports import Report, as_json, as_junit
from kafkalab.testing.audit.runs import Injection, Run
from kafkalab.testing.audit.verdicts import Case

FED = frozenset(range(9))
SETUP = AuditSetup(options=ClusterOptions(), command=["app"], templates={}, feeds=[Feed("orders", records=9)], watch_s=1, time_limit_s=1)
AT_LEAST_ONCE = {"expectation": Expectation.AT_LEAST_ONCE}
EXACTLY_ONCE = {"expectation": Expectation.EXACTLY_ONCE}


def records(text: str, matchers: Sequence[Matcher] = AUTOMATIC, fetched: Iterable[int] = FED, committed: Iterable[int] = FED) -> RunRecords:
    """Build a run's records from output records written as ``key:value``. An empty key is null."""
    pairs = [word.split(b":") for word in text.encode().split()]
    written = [ListedRecord("invoices", 0, 0, 0, key or None, value) for key, value in pairs]
    outputs = {"invoices": {matcher: Counter(map(matcher.identify, written)) for matcher in matchers}} if written else {}
    return RunRecords({"orders": Input(FED, frozenset(fetched), frozenset(committed))}, outputs)


def run(text: str, **named: Any) -> Run:
    return Run(status=None, duration_s=5, apis=frozenset({"Produce", "Fetch"}), records=records(text, **named))


def audit(*runs: Run, fault: str = "moved-leader", **options: Any) -> list[Case]:
    """Audit an application whose runs have these results. The fault is injected in the last run."""
    faulty = replace(runs[-1], strike=Injection(text="Injected.", work=Work.PRODUCE, watched_s=3, recovery_s=1))
    with patch.object(auditor, "run_once", side_effect=[*runs[:-1], faulty]):
        return list(auditor.audit_cases(replace(SETUP, **options), faults_named([fault]), threading.Event()))


@pytest.mark.parametrize(
    ("field", "identity"),
    [
        ("key.id", "7"),
        ("value.items.1.sku", "b"),
        ("value.items.2.sku", None),
        ("value.items.sku", None),
        ("value.note", None),
        ("header.trace.id", "\\xff"),
        ("header.other", None),
    ],
)
def test_a_record_is_identified_by_a_field(field: str, identity: str | None) -> None:
    value = b'{"items": [{"sku": "a"}, {"sku": "b"}], "note": null}'
    record = ListedRecord("invoices", 0, 0, 0, b'{"id": 7}', value, (("trace.id", b"\xff"),))
    matcher = parse_matchers([f"my.invoices={field}"])["my.invoices"]
    assert matcher.identify(record) == identity
    assert matcher.identify(record._replace(key=b"\xff", value=b"[" * 100_000, headers=())) is None


@pytest.mark.parametrize(
    ("first", "second", "actual", "result"),
    [
        ("a:1 b:2", "b:3 a:4", "a:5 a:6", "1 of 2, matched by key, 1 missing (e.g. key b), 1 duplicated (e.g. key a)"),
        ("a:1 a:2", "a:1 a:2", "a:1", "1 of 2, matched by value, 1 missing (e.g. value 2)"),
        (":1 :2", ":3 :4", ":5", "1 of 2, matched by count, 1 missing"),
        (":1 :2", ":1 :2", ":1 :3", "2 of 2, matched by count"),
        ("a:1", "a:1", "", "0 of 1, matched by key, 1 missing (e.g. key a)"),
        (f":{'x' * 99}1", f":{'x' * 99}2", ":3", "1 of 1, matched by count"),
    ],
)
def test_the_most_precise_stable_matcher_is_used(first: str, second: str, actual: str, result: str) -> None:
    comparisons = reference_from(records(first), records(second)).compare(records(actual))
    assert str(comparisons[-1]) == f"invoices: wrote {result}"


@pytest.mark.integration
@pytest.mark.parametrize(
    ("faulty", "options", "verdict", "text"),
    [
        (run("a:1"), {}, "failed", "Topic invoices is missing 1 of 2 records."),
        (run("a:1 b:2 b:2"), {}, "recovered", ""),
        (run("a:1 b:2 b:2"), EXACTLY_ONCE, "failed", "Topic invoices has 1 duplicate."),
        (run("a:1 b:2", fetched=range(8)), {}, "failed", "The application never fetched 1 of 9 records in orders."),
        (run("a:1 b:2", committed=range(7)), {}, "recovered", ""),
        (run("a:1 b:2", committed=range(6)), {}, "failed", "The application never committed 3 of 9 records in orders."),
        (run("a:1 b:2 c:"), {"fault": "tombstone", **EXACTLY_ONCE}, "recovered", ""),
        (run("a:1 c:"), {"fault": "tombstone"}, "failed", "Topic invoices is missing 1 of 2 records."),
        (replace(run("a:1 b:2"), verification=ShellResult(4, "")), {}, "failed", "The --verify command exited with status 4."),
    ],
)
def test_differences_decide_the_verdict(faulty: Run, options: dict[str, Any], verdict: str, text: str) -> None:
    baseline, case = audit(run("a:1 b:2"), run("a:1 b:2"), faulty, **options)
    assert (baseline.verdict, case.verdict, case.text) == ("passed", verdict, f"Injected. {text}".strip())


@pytest.mark.integration
@pytest.mark.parametrize(
    ("first", "second", "options", "reason"),
    [
        (run("a:1"), run("a:1 b:2"), {}, "wrote 1 and 2 records to invoices"),
        (run("a:1"), run("a:1", fetched=[0]), {}, "fetched different records"),
        (run("a:1", matchers=[Matcher("key")]), run("b:1", matchers=[Matcher("key")]), {}, "a different key"),
        (run(":1", matchers=[Matcher("key")]), run(":1", matchers=[Matcher("key")]), {}, "no key in 1 of 1 records"),
        (run("", fetched=[]), run("", fetched=[]), {}, "fetched no records from orders"),
        (run(""), run(""), {"output_topics": ["invoice"]}, "No output was found in invoice"),
        (run(""), run(""), EXACTLY_ONCE, "Use --verify"),
    ],
)
def test_an_unreliable_reference_is_inconclusive_if_a_comparison_was_requested(
    first: Run, second: Run, options: dict[str, Any], reason: str
) -> None:
    cases = audit(first, second, first, **(options or AT_LEAST_ONCE))
    assert [case.verdict for case in cases] == ["inconclusive"] * 2 and reason in cases[0].text
    if not options:
        cases = audit(first, second, first)
        assert [case.verdict for case in cases] == ["passed", "recovered"] and reason in cases[0].text


@pytest.mark.integration
def test_an_endless_producer_is_checked_for_recovery_unless_a_guarantee_is_requested() -> None:
    endless = replace(run(""), records=None)
    baseline, case = audit(endless, endless, feeds=[])
    assert "Only recovery is checked" in baseline.text and case.verdict == "recovered"
    assert audit(endless, run(""), feeds=[], expectation=Expectation.AT_LEAST_ONCE)[1].verdict == "inconclusive"


@pytest.mark.integration
@pytest.mark.parametrize("options", [AT_LEAST_ONCE, {"matchers": {"": Matcher("key")}}, {"output_topics": ["invoices"]}])
def test_a_fed_service_that_is_never_idle_is_inconclusive_only_on_request(options: dict[str, Any], snapshot) -> None:
    endless = replace(run(""), records=None)
    baseline, case = audit(endless, endless)
    assert (baseline.verdict, case.verdict) == ("passed", "recovered") and baseline.text == snapshot
    assert [case.verdict for case in audit(endless, run(""), **options)] == ["inconclusive"] * 2


@pytest.mark.integration
@pytest.mark.parametrize(("written", "verdict"), [("a:1 b:2", "recovered"), ("a:1", "failed")])
def test_the_other_topics_are_compared_beside_an_endless_one(written: str, verdict: str, snapshot) -> None:
    healthy = replace(run(""), records=replace(records("a:1 b:2"), endless_topics=frozenset({"health"})))
    baseline, case = audit(healthy, healthy, run(written))
    assert (baseline.verdict, case.verdict) == ("passed", verdict) and baseline.text == snapshot


@pytest.mark.integration
def test_an_application_that_cannot_use_the_fixed_feed_gets_an_endless_one(snapshot) -> None:
    crashed = replace(run("", fetched=[]), status=1)
    baseline, case = audit(crashed, crashed, run(""), run(""))
    assert (baseline.verdict, case.verdict) == ("passed", "recovered") and baseline.text == snapshot
    assert [case.verdict for case in audit(crashed, crashed, crashed)] == ["failed"]
    assert [case.verdict for case in audit(crashed, crashed, **AT_LEAST_ONCE)] == ["failed"]


@pytest.mark.integration
@pytest.mark.parametrize(("committed", "options", "verdict"), [(8, {}, "recovered"), (8, AT_LEAST_ONCE, "failed"), (6, {}, "failed")])
def test_a_consumer_without_output_must_commit_everything_only_on_request(committed: int, options: dict[str, Any], verdict: str) -> None:
    assert audit(run(""), run(""), run("", committed=range(committed)), **options)[1].verdict == verdict


@pytest.mark.integration
def test_the_baseline_reports_input_that_was_never_fetched() -> None:
    partial, complete = run("a:1", fetched=[0, 3, 6]), run("a:1")
    assert "never fetched 6 of the 9 records fed to orders" in audit(partial, partial, partial)[0].text
    assert "never fetched" not in audit(complete, complete, complete)[0].text


@pytest.mark.integration
@pytest.mark.parametrize(
    ("options", "verdict", "is_mentioned"),
    [({}, "passed", True), (AT_LEAST_ONCE, "inconclusive", True), ({**AT_LEAST_ONCE, "verify": "true"}, "passed", False)],
)
def test_a_stalled_baseline_is_inconclusive_only_on_request(options: dict[str, Any], verdict: str, is_mentioned: bool) -> None:
    stalled = replace(run("a:1"), stall="Stalled.")
    baseline, _ = audit(stalled, stalled, stalled, **options)
    assert (baseline.verdict, "Stalled." in baseline.text) == (verdict, is_mentioned)


@pytest.mark.integration
def test_expect_recovery_ignores_records() -> None:
    assert audit(run("a:1"), run(""), expectation=Expectation.RECOVERY)[1].verdict == "recovered"


@pytest.mark.integration
def test_reports_contain_the_missing_records() -> None:
    report = Report(["app"], audit(run("a:1 \x01:2"), run("a:1 \x01:2"), run("a:1")))
    assert json.loads(as_json(report))["cases"][1]["comparisons"][-1]["missing_examples"] == ["\x01"]
    assert "1 missing (e.g. key \\x01)" in as_junit(report)


@pytest.mark.parametrize("size", [1, 2, 10])
def test_the_stages_cover_the_feed(size: int) -> None:
    assert [number for stage in Stage for number in numbers_in(Feed("orders", records=size), stage)] == list(range(size))


def test_optional_faults_are_injected_only_on_request() -> None:
    optional = {fault.name for fault in faults_named(["all"])} - {fault.name for fault in faults_named([])}
    assert optional == {"malformed-record", "tombstone", "rejected-write"}
    assert faults_named(["default,rejected-write"]) == (*faults_named([]), *faults_named(["rejected-write"]))
