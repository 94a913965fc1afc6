"""The window's end of the process that plays a scenario (:mod:`kafkalab.scenarios.recording_process`)."""

from __future__ import annotations

from concurrent.futures import wait
from typing import TYPE_CHECKING, Final

from kafkalab.engine.cluster.processes.child_process import ChildProcess
from kafkalab.ui.bridge.jobs import Job

if TYPE_CHECKING:
    from kafkalab.engine.recording.recording import Recording

CANCEL_CHECKED_S: Final = 0.1


def recording_of(scenario_id: str, job: Job) -> Recording:
    """Play a scenario, as the work of a job.

    :raises ChildEnded: when the process has died.
    """
    process = ChildProcess("kafkalab.scenarios.recording_process")
    try:
        process.listen(lambda _kind, _value: None, lambda _status: None)
        answer = process.call("record", scenario_id)
        while wait([answer], CANCEL_CHECKED_S).not_done:
            job.check()
        recording: Recording = answer.result()
        return recording
    finally:
        process.kill()
        process.close()
