"""Reports the log file of an application that something else has started, such as an IDE."""

import os
import threading
from collections.abc import Callable
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cluster.runs.marking import marking
from kafkalab.cluster.runs.sources import Sources, with_source
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.texts import translatable
from kafkalab.runner.buffer import wall_ms
from kafkalab.runner.log_file import LogFile
from kafkalab.runner.naming import id_of
from kafkalab.runner.reading import OutputReading
from kafkalab.runner.reporter import Reporter, ReportRun

POLL_S: Final = 0.2


class LogFollower:
    """Follows a log file until :meth:`close` is called.

    :param directory: the application's project. A relative ``path`` starts there, and source lines are read only from below it.
    """

    def __init__(
        self, app: str, path: str, directory: str, report_run: ReportRun, *, run_id: str = "", on_gone: Callable[[], None] = lambda: None
    ) -> None:
        path = os.path.normpath(os.path.join(directory, path))
        run_id = run_id or id_of("log", app, path)
        self.run = Run(id=run_id, name=app, origin="log", state="running", started_ms=wall_ms(), directory=directory, log_path=path)
        self._file = LogFile(path)
        self._sources = Sources(directory)
        report_run = marking(report_run, own_secrets())
        self._reporter = Reporter(report_run, complete=self._complete, on_request=lambda request: None, on_gone=on_gone)
        self._reading = OutputReading(["stdout"], self._reporter.add_output, self._reporter.note_uncounted)
        self._closing = threading.Event()
        self._read()
        self._thread = threading.Thread(target=self._follow, name="kafkalab-log-file", daemon=True)
        self._thread.start()

    @property
    def run_id(self) -> str:
        """The id that the cluster has given the run. Empty until it has replied."""
        return self._reporter.run_id

    def close(self) -> None:
        """Report the last lines, and end the run."""
        self._closing.set()
        self._thread.join()
        self._read()
        self._reading.close()
        self._reporter.set_run(replace(self.run, state="stopped", ended_ms=wall_ms()))
        self._reporter.close()

    def _follow(self) -> None:
        while not self._closing.wait(POLL_S):
            self._read()

    def _read(self) -> None:
        failure = ""
        try:
            self._file.read_into(self._reading.buffers["stdout"])
        except FileNotFoundError:
            failure = translatable("{path} does not exist yet. It is read once it does.").format(path=self.run.log_path)
        except (OSError, ValueError) as e:
            failure = translatable("Cannot read {path}: {reason}.").format(path=self.run.log_path, reason=getattr(e, "strerror", None) or e)
        self.run = replace(self.run, failure=failure)
        self._reporter.set_run(self.run)

    def _complete(self, exception: PrintedException) -> PrintedException:
        return with_source(exception, self._sources.complete)
