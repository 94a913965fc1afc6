"""Tests that the GitHub workflows install what their jobs use."""

from __future__ import annotations

import re
from pathlib import Path

import yaml

WORKFLOWS = Path(__file__).parents[2] / ".github" / "workflows"


def scripts_of_jobs() -> list[str]:
    jobs = [job for path in WORKFLOWS.glob("*.yml") for job in yaml.safe_load(path.read_bytes())["jobs"].values()]
    return ["\n".join(step.get("run", "") for step in job["steps"]) for job in jobs]


def test_a_job_that_reads_compose_files_installs_the_compose_extra() -> None:
    scripts = "\n".join(script for script in scripts_of_jobs() if re.search(r"kafkalab (compose|.*--compose)", script))
    installs = re.findall(r"pip install .*headless(?:\[(.*)\])?", scripts)
    assert installs
    assert all("compose" in extras.split(",") for extras in installs)
