"""Shortens the GIL switch interval while nodes run as threads."""

import sys
from typing import Final

SWITCH_INTERVAL_S: Final = 0.0001
"""How long a thread may hold the GIL while other threads are waiting.

If the application that embeds the cluster has a CPU-bound thread, a node waits this long to reacquire the GIL after every system call. The
interval must therefore be short.
"""
OWN_PROCESS_SWITCH_INTERVAL_S: Final = 0.002
"""The GIL switch interval to use when the process is dedicated to running nodes.

A short interval is expensive, because every waiting thread wakes up once per interval. With an interval of 0.1 ms, offset commits took
twice as long under load.
"""


def shorten_switch_interval(*, has_own_process: bool) -> float | None:
    """Return the interval to restore later, or None if it was already short enough."""
    interval_s = OWN_PROCESS_SWITCH_INTERVAL_S if has_own_process else SWITCH_INTERVAL_S
    old_interval_s = sys.getswitchinterval()
    if old_interval_s <= interval_s:
        return None
    sys.setswitchinterval(interval_s)
    return old_interval_s
