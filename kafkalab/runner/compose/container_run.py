"""Reports one container's state and output, across restarts and rebuilds."""

from collections.abc import Callable
from typing import Final

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import ENDED_FROM_OUTSIDE, Run
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, engine_ms, query
from kafkalab.cluster.runs.reports import RunAction
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.runner.buffer import wall_ms
from kafkalab.runner.compose.command import OUTPUT_WAIT_S, DockerCommand
from kafkalab.runner.compose.docker_run import DockerRun
from kafkalab.runner.compose.events import Events
from kafkalab.runner.compose.sources import ServiceSources
from kafkalab.runner.naming import id_of
from kafkalab.runner.reading import OutputReading
from kafkalab.runner.reporter import ReportRun
from kafkalab.runner.routes import BOTH

RESTARTED_WAIT_S: Final = 1.0
"""``docker logs`` ends with its container, unless it was so late that it follows the next start."""


class ContainerRun(DockerRun):
    """The run of the containers that have one name."""

    def __init__(
        self,
        container: Container,
        sources: ServiceSources,
        events: Events,
        cleanup: Cleanup,
        report_run: ReportRun,
        refresh: Callable[[], object],
    ) -> None:
        run = Run(
            id=id_of("container", container.name),
            name=container.service,
            origin="run",
            state="stopped",
            started_ms=0.0,
            directory=sources.directory,
            can_restart=True,
            container=container.name,
        )
        super().__init__(run, report_run, refresh)
        self._sources = sources
        self._events = events
        self._cleanup = cleanup
        self._container = container._replace(started_at="")
        self._reading: OutputReading | None = None
        self._logs: DockerCommand | None = None

    def take(self, container: Container | None, since_ms: float, *, is_old: bool = False) -> None:
        """Follow the container's state. None means that it was removed.

        :param since_ms: when the previous state was read.
        :param is_old: whether it was started before the session. Its earlier output is then left out.
        """
        with self._lock:
            if container is None or container.started_at != self._container.started_at:
                self._end(RESTARTED_WAIT_S)
                if container is not None and container.started_at:
                    self._begin(container, since_ms, is_old=is_old)
            if container is not None:
                self._container = container
                if not container.is_running:
                    self._end(OUTPUT_WAIT_S)
            self._change(can_restart=container is not None)

    def close(self) -> None:
        with self._lock:
            self._stop_reading(0.0)
            if self.run.is_running:
                self._change(state="stopped", ended_ms=wall_ms())
        super().close()

    def _begin(self, container: Container, since_ms: float, *, is_old: bool) -> None:
        self._change(
            state="running",
            # The clock of an engine in a virtual machine can be wrong.
            started_ms=min(max(engine_ms(container.started_at), since_ms), wall_ms()),
            previous_exit_status=self.run.exit_status if self.run.state == "exited" else None,
            ended_ms=None,
            exit_status=None,
            failure="",
        )
        self._reading = OutputReading(BOTH, self._reporter.add_output, self._reporter.note_uncounted)
        start = ("--tail", "0") if is_old else ("--since", container.started_at)
        sinks = [self._reading.buffers[stream] for stream in BOTH]
        try:
            self._logs = DockerCommand(["container", "logs", "--follow", *start, container.id], sinks, self._cleanup)
        except OSError as e:
            self._change(failure=str(e))

    def _end(self, wait_s: float) -> None:
        reading = self._reading
        if reading is None:
            return
        self._stop_reading(wait_s)
        ended_ms = wall_ms()
        ending = self._events.ending_of(self._container)
        was_stopped = ending.was_stopped or self.run.state == "stopping"
        if not was_stopped and ending.exit_status not in (None, 0, *ENDED_FROM_OUTSIDE):
            reading.report_final_error(ended_ms)
        self._change(
            state="stopped" if was_stopped else "exited",
            ended_ms=ended_ms,
            exit_status=ending.exit_status,
            ran_out_of_memory=ending.ran_out_of_memory,
        )

    def _stop_reading(self, wait_s: float) -> None:
        if self._logs is not None:
            self._logs.end(wait_s)
        if self._reading is not None:
            self._reading.close()
        self._logs = None
        self._reading = None

    def _complete(self, exception: PrintedException) -> PrintedException:
        # A process id from inside a container means nothing on this machine.
        return self._sources.complete(exception)._replace(pid=None)

    def _execute(self, action: RunAction) -> None:
        with self._lock:
            is_stopping = action != "start" and self.run.is_running
            self._change(state="stopping" if is_stopping else self.run.state, failure="")
        try:
            query("container", action, self._container.id)
        except DockerError as e:
            with self._lock:
                self._change(state="running" if self.run.is_running else self.run.state, failure=str(e))
        self._refresh()
