"""Tests for valid and invalid ``kafkalab audit`` options."""

import json
import logging
import os
import sys
from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import pytest
from typer.testing import CliRunner

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnoses.reading import SameOffset
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Severity
from kafkalab.cli.main import commands
from kafkalab.common.processes import collector
from kafkalab.testing.audit import auditor
from kafkalab.testing.audit.progress import Work
from kafkalab.testing.audit.verdicts import Injection, Run


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (["--fault", "kill-leader"], "Did you mean killed-leader"),
        (["--time-limit", "nan"], "more than 0"),
        (["--expect", "once"], "at-least-once, exactly-once, recovery"),
        (["--expect", "recovery", "--match", "key"], "does not compare records"),
        (["--match", "order_id"], "value.order.id"),
        (["--match", "key", "--match", "value"], "one field per topic"),
        (["--records", "5"], "Add --feed"),
        (["--jobs", "2", "--port", "19092"], "fixed ports"),
        (["--watch", "0"], "more than 0"),
        (["--data-dir", "data"], "Remove --data-dir"),
        (["--feed", "my orders"], "my orders"),
        (["--feed", "orders=missing.txt"], "cannot be read"),
        (["--feed", f"orders={os.devnull}"], "one value per line"),
        (["--json", "-", "--junit", "-"], "different destinations"),
        (["--junit", "."], "cannot be written"),
    ],
)
@pytest.mark.integration
def test_errors_are_named_before_a_cluster_starts(options: list[str], message: str) -> None:
    done = CliRunner().invoke(commands, ["audit", *options, "--", sys.executable])
    assert done.exit_code == 2 and message in done.output


@pytest.mark.parametrize("option", ["--json", "--junit"])
@pytest.mark.parametrize("content", ['{"name": "package"}', '<?xml version="1.0"?>\n<testsuites>\n<testsuite name="pytest">'])
def test_a_file_that_is_no_report_is_kept(tmp_path: Path, option: str, content: str) -> None:
    (path := tmp_path / "precious").write_text(content, encoding="utf-8")
    done = CliRunner().invoke(commands, ["audit", option, str(path), "--", sys.executable])
    assert done.exit_code == 2 and "is not an audit report" in done.output and path.read_text(encoding="utf-8") == content


@pytest.mark.integration
@pytest.mark.parametrize(("options", "severity", "status"), [([], "warning", 0), (["--strict"], "hint", 0), (["--strict"], "warning", 1)])
def test_strict_fails_a_case_with_a_warning_and_an_earlier_report_is_replaced(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, options: list[str], severity: Severity, status: int
) -> None:
    diagnosis = SameOffset(ClusterMirror())
    diagnosis.report(Client("billing", "billing"), "It reads one offset.", severity=severity)
    (finding,) = diagnosis.findings.values()
    calm = Run(status=0, duration_s=2, worked_s=1, apis=frozenset({"Produce"}), has_acknowledged_produce=True)
    struck = replace(calm, strike=Injection(text="Struck.", work=Work.PRODUCE, watched_s=1, recovery_s=0.5), findings=(finding,))
    monkeypatch.setattr(auditor, "run_once", lambda setup, plan, interrupted: calm if plan is None else struck)
    # Prevent the command from tuning the garbage collector of the test process.
    monkeypatch.setattr(collector, "collect_rarely", lambda: None)
    caplog.set_level(logging.getLogger("kafkalab.engine.events").level, "kafkalab.engine.events")
    report, junit = tmp_path / "audit.json", tmp_path / "audit.xml"
    for _ in ("new files", "its own reports"):
        files = ["--json", str(report), "--junit", str(junit)]
        done = CliRunner().invoke(commands, ["audit", *options, *files, "--fault", "lost-response", "--", sys.executable])
        assert done.exit_code == status, done.output
    assert [case["verdict"] for case in json.loads(report.read_text(encoding="utf-8"))["cases"]] == [
        "passed",
        "failed" if status else "recovered",
    ]
    assert [(case["name"], case["fault"]) for case in json.loads(report.read_text(encoding="utf-8"))["cases"]][1] == (
        "lost-response",
        "lost-answer",
    )
    former_name = ElementTree.parse(junit).find(".//testcase[@name='lost-response']/properties/property[@name='former_name']")
    assert former_name.get("value") == "lost-answer"
    assert "lost-response" in done.output and "lost-answer" not in done.output
    assert ("With --strict, a warning fails the case." in junit.read_text(encoding="utf-8")) == bool(status)
