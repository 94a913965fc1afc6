"""Runs pytest in another process, to test the plugins in this directory."""

import os
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).parents[2]


def failed_cases(folder: Path, source: str, *plugins: str) -> dict[str, bool]:
    """Run a test module with only the given plugins, and return whether each test failed, by its name without ``test_``."""
    (folder / "test_cases.py").write_text(source, encoding="utf-8")
    (folder / "pytest.ini").write_text("[pytest]\nfilterwarnings = error\n", encoding="utf-8")
    variables = {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "pytest", *(f"-p{plugin}" for plugin in plugins), "--junit-xml=report.xml"]
    subprocess.run(command, cwd=folder, env=os.environ | variables, stdout=subprocess.DEVNULL)
    report = ElementTree.parse(folder / "report.xml")
    return {case.get("name").removeprefix("test_"): len(case) > 0 for case in report.iter("testcase")}
