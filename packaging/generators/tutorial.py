"""Runs the commands in the manual's tutorial exactly as written."""

import re
import subprocess
import sys
from pathlib import Path
from typing import Final

PAGE: Final = Path(__file__).parents[2] / "resources" / "manual" / "tutorial.md"


def follow_tutorial(bootstrap_servers: str) -> tuple[list[str], list[str]]:
    """Run the tutorial. Returns the lines that the reader is told to type, and the output lines of the last command."""
    page = PAGE.read_text(encoding="utf-8")
    (typed,) = re.findall(r"```text\n(.*?)```", page, re.DOTALL)
    printed = ""
    for tool, arguments in re.findall(r"^kafka-([a-z-]+)\.sh (.*)", page, re.MULTILINE):
        command = [sys.executable, "-m", "kafkalab", tool, *arguments.replace("localhost:9092", bootstrap_servers).split()]
        printed = subprocess.run(command, input=typed, capture_output=True, text=True, check=True, timeout=120).stdout
    return typed.splitlines(), printed.splitlines()
