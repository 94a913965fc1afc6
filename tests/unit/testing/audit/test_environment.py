"""Tests for the variables that an audit passes to the user's commands."""

import sys
from importlib import import_module
from unittest.mock import MagicMock

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.testing.audit import auditor, trial
from kafkalab.testing.audit.plans import TrialPlan


@pytest.mark.integration
@pytest.mark.parametrize("given", ["lost-response", "killed-leader, lost-response", "all"])
def test_the_case_has_the_name_of_its_fault(monkeypatch, tmp_path, given):
    def run_first_fault(setup, faults, interrupted, **options):
        trial.run_once(setup, TrialPlan(faults[0], "Produce", MagicMock()), interrupted)
        yield from ()

    cluster = MagicMock(**{"host.data_dir": tmp_path})
    run_application = MagicMock()
    monkeypatch.setattr("kafkalab.common.processes.collector.collect_rarely", lambda: None)
    monkeypatch.setattr(import_module("kafkalab.cli.audit"), "logging", MagicMock())
    monkeypatch.setattr(auditor, "audit_cases", run_first_fault)
    monkeypatch.setattr(trial, "CommandCluster", lambda options, secrets: cluster)
    monkeypatch.setattr(trial, "_run_application", run_application)
    CliRunner().invoke(commands, ["audit", "--fault", given, "--", sys.executable], catch_exceptions=False)
    setup, *_ = run_application.call_args.args
    assert setup.templates["KAFKALAB_AUDIT_CASE"] == "lost-response"
