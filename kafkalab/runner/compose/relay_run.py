"""Reports a project's relays as one run. It fails while a relay is lost, and starting it restores them."""

import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Final

from kafkalab.analysis.telemetry.runs import RELAYS_RUN_ID, Run
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, query
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.runs.reports import RunAction
from kafkalab.common.texts import joined, translatable
from kafkalab.runner.buffer import wall_ms
from kafkalab.runner.compose.docker_run import DockerRun
from kafkalab.runner.compose.relay_states import RelayState
from kafkalab.runner.reporter import ReportRun

_log = logging.getLogger(__name__)

QUIET_S: Final = 3.0
"""How long a loss is not logged, because it may be part of a restart or of ``docker compose down``."""


def describe_loss(services: Collection[str], containers: Sequence[Container]) -> str:
    """Say what has become of the relays of some services. Return an empty string if all are running."""
    lost = set(services) - {each.service for each in containers if each.is_relay and each.is_running}
    if replaced := lost & {each.service for each in containers if not each.is_relay}:
        text = translatable("A docker compose command has replaced the relay of {services} with the original image.")
        return text.format(services=", ".join(sorted(replaced)))
    return translatable("The relay of {services} has stopped.").format(services=", ".join(sorted(lost))) if lost else ""


class RelayRun(DockerRun):
    """The relays that have run in this session. ``options`` include the override."""

    def __init__(self, options: ProjectOptions, services: Collection[str], report_run: ReportRun, refresh: Callable[[], object]) -> None:
        run = Run(id=RELAYS_RUN_ID, name="Compose relay", origin="run", state="running", started_ms=wall_ms(), can_restart=True)
        super().__init__(run, report_run, refresh)
        self._options = options
        self._services = services
        self._lost: set[str] = set()
        """Kept until all relays are back, so that each step of a restore is not a new loss."""
        self._originals: dict[str, Container] = {}
        self._loss = ""
        self._logged_loss = ""
        self._lost_at_s = 0.0

    @property
    def has_unlogged_loss(self) -> bool:
        return self._loss != self._logged_loss

    def take(self, states: Mapping[str, RelayState], containers: Sequence[Container], now_s: float) -> None:
        """Report the state of each service's relay."""
        with self._lock:
            if lost := {service for service, state in states.items() if state == "lost"}:
                if not self._lost:
                    self._lost_at_s = now_s
                self._lost |= lost
                self._originals |= {each.service: each for each in containers if each.service in lost and not each.is_relay}
                self._report_loss()
            elif any(state != "unused" for state in states.values()):
                self._lost.clear()
                self._originals.clear()
                self._loss = ""
                self._logged_loss = ""
                self._report_state(states.values())

    def _report_state(self, states: Collection[RelayState]) -> None:
        if "changing" in states:
            self._change(state="stopping", ended_ms=None, failure="")
        elif "stopped" in states:
            self._change(state="stopped", ended_ms=self.run.ended_ms or wall_ms(), failure="")
        else:
            self._change(state="running", ended_ms=None, failure="")

    def _report_loss(self) -> None:
        loss = describe_loss(self._lost, list(self._originals.values()))
        if loss != self._loss:
            self._change(state="exited", ended_ms=self.run.ended_ms if self._loss else wall_ms(), failure=loss)
            self._loss = loss

    def log_lasting_loss(self, now_s: float) -> None:
        with self._lock:
            if self.has_unlogged_loss and now_s - self._lost_at_s >= QUIET_S:
                self._logged_loss = self._loss
                _log.warning("%s To restore it, run: kafkalab compose up -d", self._loss)

    def _execute(self, action: RunAction) -> None:
        words = ("up", "--detach", "--no-deps") if action == "start" else (action,)
        try:
            query("compose", *self._options.arguments(), *words, *self._services)
        except DockerError as e:
            self._change(failure=joined((self._loss, str(e).rpartition("\n")[-1]), " "))
        self._refresh()
