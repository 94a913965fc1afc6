"""Starts a cluster using an installed copy of KafkaLab, kills and restarts a broker, and then stops the cluster by simulating Ctrl+C.

Usage: ``python packaging/try_program.py [--window] PATH/TO/kafkalab``. With ``--window``, the script opens the app instead. The script
requires only Python, and runs on Windows, macOS and Linux.
"""

import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import IO, Final

TIMEOUT_S: Final = 180.0
ORDERS: Final = ("create-topic orders 3", "kill 2", "restart 2")
COMMIT_OF_SAMPLE_TRAFFIC: Final = b"\0\x0cdemo-billing\0\x0bdemo-orders"
"""The demo traffic's group id and topic name, as encoded in the key of an offset commit record."""


def main(*program: str) -> None:
    """Run the smoke test, and exit with an error message if a step fails.

    :param program: the command that starts KafkaLab, without its arguments.
    """
    on_windows = sys.platform == "win32"
    # On Windows the child needs its own process group, or Ctrl+Break would also reach this script.
    flags = subprocess.CREATE_NEW_PROCESS_GROUP if sys.platform == "win32" else 0
    with subprocess.Popen(
        [*program, "serve", "--port", "0", "--commands"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        encoding="utf-8",
        creationflags=flags,
    ) as process:
        watchdog = threading.Timer(TIMEOUT_S, process.kill)
        watchdog.start()
        try:
            assert process.stdin is not None and process.stdout is not None
            wait_for(process.stdout, "READY")
            for order in ORDERS:
                process.stdin.write(f"{order}\n")
                process.stdin.flush()
                wait_for(process.stdout, f"OK {order}")
            process.send_signal(signal.CTRL_BREAK_EVENT if on_windows else signal.SIGINT)
            process.stdout.read()
            if process.wait() != 0:
                raise SystemExit(f"FAILED: {' '.join(program)} exited with status {process.returncode}")
        finally:
            watchdog.cancel()
    print("The cluster started, survived a killed broker and shut down.")


def commits(cluster: Path) -> int:
    """The number of offset commits by the demo traffic's consumers."""
    return sum(path.read_bytes().count(COMMIT_OF_SAMPLE_TRAFFIC) for path in cluster.glob("broker-*/__consumer_offsets-*/*.log"))


def try_window(*program: str) -> None:
    """Check that the app opens and starts its cluster and demo traffic. Exits with an error message on failure."""
    with (
        tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder,
        subprocess.Popen([*program, "app", "--port", "0", "--data-dir", folder]) as process,
    ):
        deadline = time.monotonic() + TIMEOUT_S
        try:
            while not commits(Path(folder)):
                if process.poll() is not None or time.monotonic() > deadline:
                    raise SystemExit(f"FAILED: the app's demo traffic did not start (exit status {process.returncode})")
                time.sleep(0.5)
        finally:
            process.terminate()
    print("The app opened, and its demo traffic started.")


def wait_for(output: IO[str], start: str) -> None:
    """Print output up to the first line that starts with ``start``."""
    for line in output:
        print(line, end="", flush=True)
        if line.startswith(start):
            return
        if line.startswith("ERROR"):
            break
    raise SystemExit(f"FAILED: no output line started with {start!r}")


if __name__ == "__main__":
    if sys.argv[1] == "--window":
        try_window(*sys.argv[2:])
    else:
        main(*sys.argv[1:])
