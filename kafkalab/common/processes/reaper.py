"""A helper process that kills its parent's programs and deletes its temporary directories if the parent is killed.

On a normal exit, the parent does its own cleanup and kills this helper. To stay small, it runs as a script with only the standard library.
"""

import json
import os
import signal
import sys
import time
from contextlib import suppress

DELETE_ATTEMPTS = 50
DELETE_PAUSE_S = 0.1


def main() -> None:
    """Read what the parent has registered, and clean it up when the pipe from the parent is closed. Each line replaces the last."""
    left = {}
    for line in sys.stdin.buffer:
        if line.endswith(b"\n"):
            left = json.loads(line)
    # On Windows, the command belongs to a job object, so the system terminates it when the parent exits.
    if sys.platform != "win32":
        for target in left.get("targets", ()):
            with suppress(OSError):
                os.kill(target, signal.SIGKILL)
    for directory in left.get("directories", ()):
        _delete(directory)


def _delete(directory: str) -> None:
    """Delete the directory. Retry a few times, because node processes may still have files open in it."""
    import shutil

    for _ in range(DELETE_ATTEMPTS):
        shutil.rmtree(directory, ignore_errors=True)
        if not os.path.exists(directory):
            return
        time.sleep(DELETE_PAUSE_S)


if __name__ == "__main__":
    main()
