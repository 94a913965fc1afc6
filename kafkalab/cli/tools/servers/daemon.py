"""Starts a node in a detached process that outlives the current process and its terminal."""

import os
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import platformdirs

from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.launchers import own_command

POLL_S: Final = 0.1
_CREATION_FLAGS: Final = getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0) | getattr(subprocess, "CREATE_NO_WINDOW", 0)
"""Windows process creation flags that give the node its own hidden console. The node then keeps running if the user closes the parent
console or presses Ctrl+C there.
"""


def output_file(node_id: int, stem: str = "kafkaServer") -> Path:
    """Return the path of a node's output file. If ``LOG_DIR`` is set, the path follows Kafka's convention. Otherwise, each node id has its
    own file in the user's log directory.
    """
    folder = os.environ.get("LOG_DIR")
    # On Windows, give each node its own file. Inherited file handles do not use append mode there, so nodes that shared a file would
    # overwrite each other's output.
    name = f"{stem}.out" if folder and os.name != "nt" else f"{stem}-{node_id}.out"
    return Path(folder or platformdirs.user_log_dir("kafkalab", appauthor=False), name)


def start_daemon(words: Sequence[str], output: Path, started: str, what: str = "node") -> str:
    """Run ``kafkalab`` with the given arguments. Wait until it prints a line that begins with the ``started`` string, and return that line.

    :raises ToolError: if the process exits during startup. The message includes the last line of its output.
    """
    try:
        output.parent.mkdir(parents=True, exist_ok=True)
        with output.open("ab") as log:
            position = log.tell()
            process = subprocess.Popen(
                [*own_command(), *words],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env={**os.environ, "PYTHONIOENCODING": "utf-8"},
                start_new_session=True,
                creationflags=_CREATION_FLAGS,
            )
    except OSError as e:
        raise ToolError(f"{e.filename or output}: {e.strerror}", hint="Set LOG_DIR to choose the directory for the node's output.") from e
    while True:
        has_ended = process.poll() is not None
        with output.open("rb") as written:
            written.seek(position)
            lines = written.read().decode(errors="replace").splitlines()
        if has_ended:
            raise ToolError(f"The {what} did not start. {''.join(lines[-1:])}", hint=f"Its output is in {output}.")
        for line in lines:
            if line.startswith(started):
                return line
        time.sleep(POLL_S)
