"""The process that :mod:`kafkalab.learn.exercises.process` starts. It runs one check, which is canceled when the parent closes the link."""

import logging
import os
import threading
from collections.abc import Mapping
from functools import partial
from pathlib import Path

from kafkalab.cluster.loggers import set_cluster_log_level
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import ParentLink, parent_link
from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.results import CheckResult
from kafkalab.learn.grading.check import Check


def _check(
    link: ParentLink,
    cancel: threading.Event,
    exercise: Exercise,
    folder: Path,
    command: tuple[str, ...],
    environment: Mapping[str, str],
    seed: int,
) -> CheckResult:
    os.chdir(folder)
    # The command is found through this process's PATH. The variables for the user's Python must not reach KafkaLab's own processes.
    python_variables = {name: value for name, value in environment.items() if name.startswith("PYTHON")}
    os.environ.clear()
    os.environ.update({name: value for name, value in environment.items() if name not in python_variables})
    # The nodes' warnings would only describe the injected faults.
    set_cluster_log_level(logging.ERROR)
    return Check(exercise, command, python_variables, seed, cancel).run(partial(link.send, "progress"))


def main() -> None:
    with parent_link() as link:
        call = link.take()
        if isinstance(call, RemoteCall):
            cancel = threading.Event()
            worker = threading.Thread(target=link.execute, args=(call, partial(_check, link, cancel, *call.args)), name="kafkalab-check")
            worker.start()
            link.take()
            cancel.set()
            worker.join()


if __name__ == "__main__":
    main()
