"""Tests for application labels, and for finding applications by the names that users give."""

import pytest

from kafkalab.engine.telemetry.identity import application_labels, applications_named, exact_name, is_named, may_be_named

LABELS = {
    "node notifier/index.js": "notifier",
    "billing/app.py": "billing",
    "shipping/app/main.py (uvicorn)": "shipping",
    "stock/quarkus-run.jar": "stock",
    "tasks.py (celery)": "tasks",
    "worker.py": "worker",
    "mail/worker.py": "mail/worker",
    "audit (Maven)": "audit",
    "shop.worker": "shop.worker",
    "rdkafka@10.0.0.5": "rdkafka@10.0.0.5",
    "orders": "orders",
    "orders.jar": "orders.jar",
    "pay/app.py": "pay/app.py",
    "pay/server.py": "pay/server.py",
    "/": "/",
    "": "",
}


def test_labels_are_short_unless_that_makes_them_ambiguous() -> None:
    assert application_labels(iter(LABELS)) == LABELS


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("worker.py", {"worker.py", "mail/worker.py"}),
        ("worker.py #1", {"worker.py"}),
        ("worker", {"worker.py"}),
        ("mail/worker.py", {"mail/worker.py"}),
        ("main.py (uvicorn)", {"shipping/app/main.py (uvicorn)"}),
        ("orders", {"orders"}),
        ("notifier", {"node notifier/index.js"}),
        ("node index.js", {"node notifier/index.js"}),
        ("quarkus-run.jar", {"stock/quarkus-run.jar"}),
        ("celery", {"tasks.py (celery)"}),
        ("app.py", {"billing/app.py", "pay/app.py"}),
        ("pay", set()),
        ("bill", set()),
    ],
)
def test_an_application_is_found_by_its_name_short_name_or_label(name: str, expected: set[str]) -> None:
    assert applications_named(name, LABELS) == expected
    assert all(may_be_named(name, application) for application in expected)
    assert {application for application in LABELS if is_named(name, application, LABELS.keys)} == expected


@pytest.mark.parametrize("application", LABELS)
def test_an_exact_name_selects_one_application(application: str) -> None:
    assert applications_named(exact_name(application, LABELS), LABELS) == {application}


def test_a_tool_name_selects_the_tool_and_the_programs_that_it_runs() -> None:
    names = {"celery", "celery #2", "tasks.py (celery)", "tasks.py (celery) #2"}
    assert applications_named("celery", {*names, "tasks.py"}) == names
