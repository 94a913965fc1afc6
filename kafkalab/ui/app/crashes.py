"""Carries the exception and the last output of a crashed program over to the cluster's next start."""

from collections import deque
from collections.abc import Iterator
from dataclasses import replace
from secrets import token_hex
from typing import Final

from kafkalab.analysis.masking import masked
from kafkalab.analysis.remembered import RememberedCrash
from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.cluster.runs.reports import ReportedException, RunReport
from kafkalab.common.known_secrets import own_secrets
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.output import RunOutput
from kafkalab.ui.model.listings.run_controls import has_crashed, last_exception

LINES_MAX: Final = 200
CHARACTERS_MAX: Final = 20_000


def crashes_of(cluster: ClusterModel) -> Iterator[RememberedCrash]:
    """Yield the commands that have failed and have not been started again."""
    for application in cluster.applications.values():
        run = application.run
        if run is None or not run.command or not has_crashed(application):
            continue
        output = cluster.runs.outputs.get(run.id) or RunOutput()
        printed = last_exception(cluster, run)
        yield RememberedCrash(
            # Its process ids may belong to other programs by then.
            run=replace(run, name=application.name, pids=(), can_restart=False),
            lines=_last_lines([line for line in output.lines[-LINES_MAX:] if line.at_ms >= run.started_ms]),
            exception=None if printed is None else printed.exception,
            exception_ms=0.0 if printed is None else printed.at_ms,
        )


def without_secrets(crashes: tuple[RememberedCrash, ...]) -> tuple[RememberedCrash, ...]:
    secrets = own_secrets()
    for crash in crashes:
        secrets.add_arguments(crash.run.command)
    return masked(crashes, secrets)


def report_of(crash: RememberedCrash) -> RunReport:
    """Return the report that the program's runner would have sent last."""
    exceptions = () if crash.exception is None else (ReportedException(crash.exception_ms, crash.exception),)
    return RunReport(token_hex(8), 0, crash.run, crash.lines, exceptions, is_last=True)


def _last_lines(lines: list[OutputLine]) -> tuple[OutputLine, ...]:
    kept = deque(lines)
    while sum(len(line.text) for line in kept) > CHARACTERS_MAX:
        kept.popleft()
    return tuple(kept)
