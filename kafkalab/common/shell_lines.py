"""Formats commands that the user can paste into a terminal."""

import shlex
import subprocess
import sys


def shell_line(*words: str) -> str:
    """Quote a command for this system's shell."""
    return subprocess.list2cmdline(words) if sys.platform == "win32" else shlex.join(words)
