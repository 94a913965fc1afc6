"""Runs a function in a process that has its own network and process ids, so that nothing it starts can reach or outlive the test."""

import os
import pickle
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Final

import pytest

TIMEOUT_S: Final = 600
_ROOT: Final = Path(__file__).parents[3]
UNSHARE: Final = ("unshare", "--map-root-user", "--net", "--pid", "--fork", "--kill-child", "--mount-proc")
_TRIAL: Final = "ip link add name bridge0 type bridge && ip link add name left type veth peer name right"


@cache
def _obstacle() -> str:
    if sys.platform != "linux":
        return "only Linux has them"
    if missing := [name for name in ("unshare", "nsenter", "ip", "mount", "socat") if shutil.which(name) is None]:
        return f"{', '.join(missing)} must be on the PATH"
    trial = subprocess.run([*UNSHARE, "sh", "-c", _TRIAL], capture_output=True, text=True, check=False)
    return f"this system refuses to create them ({trial.stderr.strip()})" if trial.returncode else ""


def isolated[T](function: Callable[..., T], *arguments: object) -> T:
    """Call a module-level function in new namespaces, and return its result. Skip the test if the system has no namespaces."""
    if obstacle := _obstacle():
        pytest.skip(f"needs network namespaces: {obstacle}")
    with tempfile.TemporaryDirectory() as directory:
        call = Path(directory, "call")
        call.write_bytes(pickle.dumps((function, arguments)))
        command = [*UNSHARE, sys.executable, "-m", __name__, str(call)]
        subprocess.run(command, cwd=_ROOT, stdin=subprocess.DEVNULL, timeout=TIMEOUT_S, check=True)
        return pickle.loads(call.read_bytes())


def _run(call: Path) -> None:
    # Process 1 would ignore the signal.
    signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    function, arguments = pickle.loads(call.read_bytes())
    call.write_bytes(pickle.dumps(function(*arguments)))


if __name__ == "__main__":
    _run(Path(sys.argv[1]))
