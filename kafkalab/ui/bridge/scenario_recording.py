"""The UI-side proxy for the process that runs a scenario (:mod:`kafkalab.simulator.scenarios.recording_process`)."""

from concurrent.futures import wait
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.processes.child_process import ChildProcess
from kafkalab.ui.bridge.jobs import Job

if TYPE_CHECKING:
    from kafkalab.analysis.recording.recording import Recording

CANCEL_CHECKED_S: Final = 0.1


def recording_of(scenario_id: str, job: Job) -> Recording:
    """Run a scenario as part of a background job, and return the recording that it produces.

    :raises ChildEnded: if the process dies.
    """
    process = ChildProcess("kafkalab.simulator.scenarios.recording_process")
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
