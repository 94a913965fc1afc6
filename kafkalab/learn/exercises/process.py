"""Runs a check in a child process, so that its clusters do not slow down the app. The child is :mod:`kafkalab.learn.grading.child`."""

import secrets
import threading
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import wait
from contextlib import closing
from pathlib import Path
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.processes.child_process import ChildEnded, ChildProcess
from kafkalab.common.texts import translatable
from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.results import CheckResult

CANCEL_POLL_S: Final = 0.1
SEEDS: Final = 1_000_000


def check_in_process(
    exercise: Exercise,
    folder: Path,
    command: Sequence[str],
    environment: Mapping[str, str],
    *,
    cancel: threading.Event,
    on_progress: Callable[[CheckResult], None],
    seed: int | None = None,
) -> CheckResult:
    """Check a program, and block until the check has ended. A canceled check returns a result with an ``error``.

    :param environment: the variables that the program inherits.
    :param on_progress: called on another thread when a case starts.
    :raises HostError: if the child process dies, or cannot enter the folder.
    """
    if seed is None:
        seed = secrets.randbelow(SEEDS)
    with closing(ChildProcess("kafkalab.learn.grading.child")) as child:
        child.listen(lambda kind, progress: on_progress(progress), lambda status: None)
        answer = child.call("check", exercise, folder.absolute(), tuple(command), dict(environment), seed)
        while not answer.done() and not cancel.is_set():
            wait([answer], CANCEL_POLL_S)
    try:
        result: CheckResult = answer.result()
    except (ChildEnded, OSError) as e:
        raise HostError(translatable("The check ended unexpectedly: {reason}.").format(reason=e)) from None
    return result
