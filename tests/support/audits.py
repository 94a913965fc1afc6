"""Runs ``kafkalab audit`` as a process."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[2]


@contextmanager
def auditing(folder: Path, *arguments: str, program: tuple[str, ...] = ("-m", "kafkalab")) -> Iterator[subprocess.Popen[str]]:
    (folder / "tmp").mkdir(parents=True)
    command = [sys.executable, *program, "audit", "--json", "audit.json", "--junit", "out/audit.xml", *arguments]
    environment = {
        **os.environ,
        "TMPDIR": str(folder / "tmp"),
        "PYTHONPATH": os.pathsep.join(filter(None, (str(ROOT), os.environ.get("PYTHONPATH")))),
    }
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=folder, env=environment) as process:
        try:
            yield process
        finally:
            process.kill()


def audited(folder: Path, status: int, *arguments: str) -> tuple[str, dict[str, Any]]:
    """Run an audit, and return the text report and the JSON report's cases keyed by fault."""
    with auditing(folder, *arguments) as process:
        text = process.communicate()[0]
    (folder / "audit.txt").write_text(text, encoding="utf-8")
    assert process.returncode == status, text
    cases = {case["name"]: case for case in json.loads((folder / "audit.json").read_text(encoding="utf-8"))["cases"]}
    # The audit leaves nothing behind except the recordings of failed cases.
    recordings = {Path(case["recording"]) for case in cases.values() if case["verdict"] == "failed" and case["recording"]}
    assert set((folder / "tmp").rglob("*")) == recordings | {path.parent for path in recordings}
    return text, cases
