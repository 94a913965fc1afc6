"""Reads ``docker compose events --json``, whose fields are in cmd/compose/events.go of https://github.com/docker/compose.

Only the events tell a stop from a crash, and give the exit status of a container that has already been restarted or removed.
"""

import json
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from typing import Final, Literal, NamedTuple

from kafkalab.cluster.containers.docker.docker_cli import Container, engine_ms
from kafkalab.runner.lines import LINE_BYTES_MAX

EVENTS_MAX: Final = 500
_CHANGES: Final = ("create", "start", "die", "stop", "destroy", "pause", "unpause")
_STOP_SIGNALS: Final = ("2", "3", "15")
KILLED: Final = 137


class Ending(NamedTuple):
    exit_status: int | None
    was_stopped: bool
    has_oom_kill: bool = False

    @property
    def ran_out_of_memory(self) -> bool:
        """A container can also outlive the kill of a child process, and end later for another reason."""
        return self.has_oom_kill and self.exit_status == KILLED and not self.was_stopped


class _Event(NamedTuple):
    container_id: str
    at_ms: float
    kind: Literal["stop-requested", "oom", "die"]
    exit_status: int | None = None


class Events:
    """A sink for the command's output."""

    def __init__(self, on_change: Callable[[], None]) -> None:
        self._on_change = on_change
        self._pending = b""
        self._events: deque[_Event] = deque(maxlen=EVENTS_MAX)

    def append(self, data: bytes) -> None:
        *lines, rest = (self._pending + data).split(b"\n")
        self._pending = rest[:LINE_BYTES_MAX]
        for line in lines:
            # Compose also prints warnings.
            with suppress(ValueError, LookupError, TypeError):
                self._read(line)

    def ending_of(self, container: Container) -> Ending:
        """Return how a container has ended since the start that ``container`` describes."""
        was_stopped = False
        has_oom_kill = container.has_oom_kill
        for event in self._events.copy():
            if event.container_id == container.id and event.at_ms >= engine_ms(container.started_at):
                if event.kind == "die":
                    return Ending(event.exit_status, was_stopped, has_oom_kill)
                was_stopped |= event.kind == "stop-requested"
                has_oom_kill |= event.kind == "oom"
        return Ending(container.exit_status, was_stopped, has_oom_kill)

    def _read(self, line: bytes) -> None:
        event = json.loads(line)
        action = event["action"]
        if action == "die":
            self._events.append(_Event(event["id"], engine_ms(event["time"]), "die", int(event["attributes"]["exitCode"])))
        elif action == "oom":
            self._events.append(_Event(event["id"], engine_ms(event["time"]), "oom"))
        elif action == "kill" and event["attributes"]["signal"] in _STOP_SIGNALS:
            self._events.append(_Event(event["id"], engine_ms(event["time"]), "stop-requested"))
        if action in _CHANGES:
            self._on_change()
