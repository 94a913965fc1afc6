"""Starts the program from a packed folder, with libraries for the window where the system has none.

Qt takes the system's libraries for X11, GL and fonts, which a desktop has and a bare system lacks. Those in ``lib`` are
loaded only in place of missing ones: a library that is in the process already is the one that Qt is linked with.
"""

import ctypes
import runpy
import sys
from pathlib import Path

OPENS_WINDOW = (
    len(sys.argv) < 2
    or sys.argv[1] in ("app", "open")
    or (sys.argv[1].startswith("-") and sys.argv[1] not in ("-h", "--help", "--version"))
)


def load_missing(folder: Path) -> None:
    """Load each library of the folder that the system does not have; one may need another, so that it takes several rounds."""
    waiting = sorted(folder.glob("*.so*"))
    while waiting:
        left = []
        for path in waiting:
            try:
                ctypes.CDLL(path.name, ctypes.RTLD_GLOBAL)
            except OSError:
                try:
                    ctypes.CDLL(str(path), ctypes.RTLD_GLOBAL)
                except OSError:
                    left.append(path)
        if len(left) == len(waiting):
            return  # Qt says by itself what it lacks.
        waiting = left


if OPENS_WINDOW:
    load_missing(Path(__file__).with_name("lib"))
sys.argv[0] = "kafkalab"
runpy.run_module("kafkalab", run_name="__main__", alter_sys=True)
