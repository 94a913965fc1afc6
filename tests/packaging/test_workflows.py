"""Tests that the GitHub workflows publish only what has been tested."""

from pathlib import Path

import yaml

WORKFLOWS = Path(__file__).parents[2] / ".github" / "workflows"


def test_every_job_that_can_publish_waits_for_the_tests():
    jobs = yaml.safe_load((WORKFLOWS / "installers.yml").read_bytes())["jobs"]
    publishers = [job for job in jobs.values() if "write" in job.get("permissions", {}).values()]
    assert len(publishers) == 4
    assert jobs["tests"]["needs"] == "version"
    for job in publishers:
        assert "tests" in job["needs"]
        # A status function in the condition replaces the implicit check that the needed jobs have succeeded.
        if "()" in job.get("if", ""):
            assert "needs.tests.result == 'success'" in job["if"]


def test_the_tests_that_a_release_waits_for_are_only_the_linux_suite():
    jobs = yaml.safe_load((WORKFLOWS / "tests.yml").read_bytes())["jobs"]
    assert [job["runs-on"] for job in jobs.values()] == ["ubuntu-latest"]


def test_a_trial_that_hangs_cannot_hold_up_the_release_for_hours():
    jobs = yaml.safe_load((WORKFLOWS / "installers.yml").read_bytes())["jobs"]
    trials = set(jobs["release"]["needs"]) - {"tests"}
    assert [name for name in trials if "timeout-minutes" not in jobs[name]] == []
