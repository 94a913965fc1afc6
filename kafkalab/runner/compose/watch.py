"""Keeps the runs of a project's containers and relays up to date."""

import logging
import threading
import time
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, Final

from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, list_containers
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.up import UpPlan
from kafkalab.cluster.runs.marking import marking
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.runner.buffer import wall_ms
from kafkalab.runner.compose.command import DockerCommand
from kafkalab.runner.compose.container_run import ContainerRun
from kafkalab.runner.compose.events import Events
from kafkalab.runner.compose.node_mirror import CallCluster
from kafkalab.runner.compose.relay_watch import RelayWatch
from kafkalab.runner.compose.secrets import add_service_secrets
from kafkalab.runner.compose.sources import ServiceSources

_log = logging.getLogger(__name__)

CONTAINERS_MAX: Final = 24
"""This leaves some of a cluster's runs for the user's other programs."""
POLL_S: Final = 20.0
POLL_WITHOUT_EVENTS_S: Final = 2.0
POLL_UNSETTLED_S: Final = 0.5
SETTLE_WAIT_S: Final = 60.0


class ProjectWatch:
    """Lists the containers after each of Docker's events, and now and then in case one was missed. All methods are thread-safe.

    :param options: the project, with its override.
    :param definitions: the services in the output of ``docker compose config``.
    :param before: the containers before the session.
    """

    def __init__(
        self,
        plan: UpPlan,
        options: ProjectOptions,
        definitions: Mapping[str, Any],
        before: Sequence[Container],
        call: CallCluster,
    ) -> None:
        self.containers: Sequence[Container] = ()
        """The containers, except those that have been stopped since before the session."""
        self._options = options
        self._relays = {relay.service for relay in plan.relays}
        self._definitions: dict[str, Any] = {}
        self._secrets = KnownSecrets()
        self.add_services(definitions)
        self._before = before
        self._report_run = marking(partial(call, "report_run"), self._secrets)
        self._lock = threading.Condition(threading.Lock())
        self._wake = threading.Event()
        self._is_closed = False
        self._listed_ms = wall_ms()
        self._runs: dict[str, ContainerRun] = {}
        self._dropped: set[Container] = set()
        """The containers that have ended, and whose runs have made room for others."""
        self._left_out: set[str] = set()
        self._cleanup = Cleanup()
        self._events = Events(self._wake.set)
        self._stream = DockerCommand(["compose", *options.arguments(), "events", "--json"], [self._events], self._cleanup)
        self._relay_watch = RelayWatch(plan, options, self._events, call, self.refresh)
        self._thread = threading.Thread(target=self._watch, name="kafkalab-compose-watch", daemon=True)
        self._thread.start()

    def add_services(self, definitions: Mapping[str, Any]) -> None:
        """Take the definitions of services that are about to start. One service can print another's secrets."""
        self._definitions.update(definitions)
        for definition in definitions.values():
            add_service_secrets(definition or {}, self._secrets)

    def refresh(self) -> bool:
        """Read the containers' states, and report them. Return whether that was possible."""
        with self._lock:
            if self._is_closed:
                return False
            asked_ms = wall_ms()
            try:
                containers = list_containers(self._options)
            except DockerError as e:
                # A container can be removed while it is listed, and a Compose file can be half edited.
                _log.info("cannot list the containers: %s", e)
                return False
            self.containers = [each for each in containers if each.is_running or each not in self._before]
            self._relay_watch.take(containers, time.monotonic())
            self._follow({each.name: each for each in self.containers if each.service not in self._relays})
            self._listed_ms = asked_ms
            self._lock.notify_all()
            if not self._relay_watch.is_settled and threading.current_thread() is not self._thread:
                self._wake.set()
            return True

    def wait_until_settled(self) -> None:
        """Wait until it is clear what has become of the relays."""
        with self._lock:
            self._lock.wait_for(lambda: self._relay_watch.is_settled or self._is_closed, SETTLE_WAIT_S)

    def wait_until_down(self) -> None:
        """Wait until ``docker compose down`` has removed the project, or the watch is closed."""
        with self._lock:
            self._lock.wait_for(lambda: self._relay_watch.is_down or self._is_closed)

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
            self._lock.notify_all()
        self._wake.set()
        self._thread.join()
        self._stream.end()
        self._relay_watch.close()
        for run in self._runs.values():
            run.close()
        self._cleanup.close()

    def _follow(self, containers: Mapping[str, Container]) -> None:
        for name, run in self._runs.items():
            run.take(containers.get(name), self._listed_ms, is_old=containers.get(name) in self._before)
        self._dropped &= set(containers.values())
        waiting = [each for name, each in containers.items() if name not in self._runs and each.started_at and each not in self._dropped]
        left_out = set()
        for container in sorted(waiting, key=lambda each: each.is_running):
            if self._make_room(containers):
                self._add_run(container)
            else:
                left_out.add(container.name)
        if names := sorted(left_out - self._left_out):
            text = "KafkaLab follows at most %d running containers. Until another one ends, it shows no output or exit status for: %s"
            _log.warning(text, CONTAINERS_MAX, ", ".join(names))
        self._left_out = left_out

    def _add_run(self, container: Container) -> None:
        sources = ServiceSources(self._definitions.get(container.service) or {})
        run = ContainerRun(container, sources, self._events, self._cleanup, self._report_run, self.refresh)
        self._runs[container.name] = run
        run.take(container, self._listed_ms, is_old=container in self._before)

    def _make_room(self, containers: Mapping[str, Container]) -> bool:
        """If all slots are taken, close a run that has ended. Those of removed containers go first, and crashes last."""
        if len(self._runs) < CONTAINERS_MAX:
            return True
        ended = [each.run for each in self._runs.values() if not each.run.is_running]
        if not ended:
            return False
        run = min(ended, key=lambda run: (run.container in containers, run.state == "exited" and bool(run.exit_status), run.ended_ms))
        self._runs.pop(run.container).close()
        if run.container in containers:
            self._dropped.add(containers[run.container])
        return True

    def _watch(self) -> None:
        pause_s = POLL_WITHOUT_EVENTS_S
        while not self._is_closed:
            self._wake.wait(pause_s)
            self._wake.clear()
            has_events = self._stream.tree.poll() is None
            if not has_events:
                self._cleanup.watch_processes(self._stream, [])
            if is_listed := self.refresh():
                self._relay_watch.run.log_lasting_loss(time.monotonic())
            if is_listed and not self._relay_watch.is_settled:
                pause_s = POLL_UNSETTLED_S
            elif is_listed and has_events and not self._relay_watch.run.has_unlogged_loss:
                pause_s = POLL_S
            else:
                pause_s = POLL_WITHOUT_EVENTS_S
