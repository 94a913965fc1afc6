"""The programs of one cluster, which the window and orders command together."""

from __future__ import annotations

import threading
from collections.abc import Callable
from dataclasses import replace
from itertools import count
from typing import Final

from kafkalab.engine.client.security import ClusterAccess
from kafkalab.engine.common.texts import translatable
from kafkalab.workload.programs.program import ClientProgram, ProgramState, ProgramStatus
from kafkalab.workload.programs.spec import ProgramSpec

PROGRAMS_MAX: Final = 32
"""Each is a process of about 35 MB."""
TOO_MANY: Final = translatable("There can be at most {count} programs. Remove some first.").format(count=PROGRAMS_MAX)


class ProgramRoster:
    """For any thread. Only :meth:`close` waits. A start takes effect in a later call of :meth:`advance`.

    :param on_command: called after each command, in the thread that gave it.
    :param on_order: called with the program that an order concerns.
    """

    def __init__(
        self,
        access: Callable[[], ClusterAccess],
        on_command: Callable[[], object] = lambda: None,
        on_order: Callable[[ClientProgram], object] = lambda program: None,
    ) -> None:
        self.access = access
        self.on_order = on_order
        self.all: tuple[ClientProgram, ...] = ()
        self.closed = threading.Event()
        self._on_command = on_command
        self._due: list[ClientProgram] = []  # started as soon as their topics exist and their earlier process has ended
        self._awaited_topics: set[str] = set()
        self._removed: list[ClientProgram] = []  # until they have stopped
        self._lock = threading.RLock()

    @property
    def is_busy(self) -> bool:
        """Whether a program is alive or waits for its start."""
        with self._lock:
            return bool(self._due) or any(one.is_alive for one in self.all)

    def state_of(self, program: ClientProgram) -> ProgramState:
        """Its state; one that waits for its start counts as starting."""
        with self._lock:
            return ProgramState.STARTING if program in self._due else program.state

    def statuses(self) -> dict[str, ProgramStatus]:
        """Of all programs, by name."""
        with self._lock:
            statuses = ((one.status(), one in self._due) for one in self.all)
            return {one.spec.name: replace(one, state=ProgramState.STARTING) if is_due else one for one, is_due in statuses}

    def named(self, name: str) -> ClientProgram | None:
        """The program with this name."""
        return next((one for one in self.all if one.spec.name == name), None)

    def free_name(self, stem: str) -> str:
        """The stem with the lowest number that is not taken."""
        return next(name for number in count(1) if self.named(name := f"{stem}-{number}") is None)

    def add(self, spec: ProgramSpec) -> ClientProgram:
        """List a program as stopped. If its name is there already, that program is returned as it is."""
        with self._lock:
            if (program := self.named(spec.name)) is None:
                program = ClientProgram(spec)
                self.all += (program,)
        self._on_command()
        return program

    def start(self, program: ClientProgram) -> None:
        """Have a program start."""
        with self._lock:
            # A dialog or a shortcut still works while the cluster shuts down.
            if not self.closed.is_set() and program not in self._due:
                self._due.append(program)
        self._on_command()

    def change(self, program: ClientProgram, spec: ProgramSpec) -> None:
        """Give a program other settings. A client cannot change them, so it is stopped in order and started again."""
        with self._lock:
            program.stop()
            program.spec = spec
        self.start(program)

    def stop(self, program: ClientProgram) -> None:
        """Have a program end in order."""
        self._end(program, program.stop)

    def crash(self, program: ClientProgram) -> None:
        """Kill a program's process."""
        self._end(program, program.crash)

    def remove(self, name: str) -> None:
        """Stop a program and take it off the list."""
        with self._lock:
            if (program := self.named(name)) is None:
                return
            self.all = tuple(one for one in self.all if one is not program)
            self._removed.append(program)
        self.stop(program)

    def await_topic(self, topic: str) -> bool:
        """Hold back the programs of a topic until :meth:`settle_topic`. False if they are held back already."""
        with self._lock:
            is_new = topic not in self._awaited_topics
            self._awaited_topics.add(topic)
            return is_new

    def settle_topic(self, topic: str, *, exists: bool) -> None:
        """Let the programs of an awaited topic start, or cancel their starts."""
        with self._lock:
            self._awaited_topics.discard(topic)
            self._due = [one for one in self._due if exists or topic not in one.spec.topics.values()]

    def advance(self) -> None:
        """Start a program that is due: only one, because starting a process takes the caller some milliseconds."""
        with self._lock:
            ready = (one for one in self._due if not one.is_alive and self._awaited_topics.isdisjoint(one.spec.topics.values()))
            if (program := next(ready, None)) is not None:
                self._due.remove(program)
                access = self.access()
                program.start(access.bootstrap_servers, access.security)
            self._removed = [one for one in self._removed if one.is_alive]

    def close(self) -> None:
        """End all processes. No program starts afterwards."""
        with self._lock:
            self.closed.set()
            self._due.clear()
            programs = (*self.all, *self._removed)
        for end in (ClientProgram.crash, ClientProgram.close):
            for program in programs:
                end(program)

    def _end(self, program: ClientProgram, end: Callable[[], None]) -> None:
        with self._lock:
            end()
            if program in self._due:
                self._due.remove(program)
        self._on_command()
