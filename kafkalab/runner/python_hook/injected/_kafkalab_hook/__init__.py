"""Runs inside the user's Python process, and tells KafkaLab where its threads are and which record an exception concerns.

This package must work on Python 3.8 and later, with only the standard library. It sends frames and record positions, but no values. It
never calls the program's code, not even a ``__repr__`` or a property, and it does not interpret anything that it receives.
"""

from __future__ import annotations

import os
import sys

from . import breakpoints, failures, forking
from .link import Link

ADDRESS_VARIABLE = "KAFKALAB_PYTHON_HOOK"


def install() -> None:
    """Connect to KafkaLab, and start watching for exceptions. Does nothing if KafkaLab has gone."""
    link = Link(os.environ[ADDRESS_VARIABLE], os.environ.get(breakpoints.DIRECTORY_VARIABLE, ""))
    if not link.open():
        return
    failures.watch(link)
    if sys.platform != "win32":
        os.register_at_fork(before=forking.hide_own_thread, after_in_child=link.reopen)
