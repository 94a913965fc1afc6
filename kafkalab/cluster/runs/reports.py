"""The messages between a runner and its cluster. The runner sends a report, and the reply has the cluster's requests."""

from typing import Literal, NamedTuple

from kafkalab.analysis.telemetry.evidence import PrintedException, StackSample
from kafkalab.analysis.telemetry.runs import OutputLine, Run

RunAction = Literal["stop", "start", "restart", "sample"]


class ReportedException(NamedTuple):
    """An exception in a program's output, and the number of occurrences that it stands for."""

    at_ms: float
    exception: PrintedException
    repeats: int = 1


class ReportedSample(NamedTuple):
    """A stack sample that the cluster has requested."""

    pid: int
    sample: StackSample


class RunReport(NamedTuple):
    """A run's state, and what is new since the previous report."""

    runner_id: str
    number: int
    """Increases with each report. A report that is sent again keeps its number."""
    run: Run
    """Its ``id`` is a proposal. The cluster adds a suffix if another runner is using it."""
    lines: tuple[OutputLine, ...] = ()
    exceptions: tuple[ReportedException, ...] = ()
    samples: tuple[ReportedSample, ...] = ()
    finished_request: int = 0
    """The number of the latest request that the runner has executed."""
    is_last: bool = False
    start_id: str = ""
    """The id in the environment of the program's latest start."""


class RunRequest(NamedTuple):
    """Something that the cluster asks of a runner. It is repeated in each reply until the runner has executed it."""

    number: int
    action: RunAction
    pid: int | None = None
    """The process to sample."""


class RunReply(NamedTuple):
    """The id that the run has in the cluster, and the pending requests."""

    run_id: str
    requests: tuple[RunRequest, ...] = ()
    client_pids: tuple[int, ...] = ()
    """The processes that have connected with the report's start id."""
