"""Manages the built-in clients of one cluster. The UI and the text commands use the same list of clients."""

import threading
from collections import defaultdict
from collections.abc import Callable, Collection
from dataclasses import replace
from itertools import count
from typing import Final

from kafkalab.client.security import ClusterAccess
from kafkalab.common.texts import translatable
from kafkalab.lab.workload.programs.program import ClientProgram, ProgramState, ProgramStatus
from kafkalab.lab.workload.programs.spec import ManualStep, ProgramSpec
from kafkalab.records.writing.partitioners import Sticky

PROGRAMS_MAX: Final = 32
"""The maximum number of built-in clients. Each runs in a process that uses about 35 MB of memory."""
TOO_MANY: Final = translatable("There can be at most {count} built-in clients. Remove some first.").format(count=PROGRAMS_MAX)


class ProgramRoster:
    """A thread-safe list of built-in clients. No method blocks except :meth:`close`. A request to start a client takes effect in a later
    :meth:`advance` call.

    :param on_command: called after each command, in the calling thread.
    :param on_text_command: called when a text command acts on a client, with that client as its argument.
    """

    def __init__(
        self,
        access: Callable[[], ClusterAccess],
        on_command: Callable[[], object] = lambda: None,
        on_text_command: Callable[[ClientProgram], object] = lambda program: None,
    ) -> None:
        self.access = access
        self.on_text_command = on_text_command
        self.all: tuple[ClientProgram, ...] = ()
        self.closed = threading.Event()
        self.hand_partitioners: defaultdict[str, Sticky] = defaultdict(Sticky)
        """The partitioner for the records that the user sends one at a time, keyed by topic. Forms and text commands share it."""
        self._on_command = on_command
        self._due: list[ClientProgram] = []  # clients to start once their topics exist and their previous process has exited
        self._awaited_topics: set[str] = set()
        self._removed: list[ClientProgram] = []  # removed clients, kept until they have stopped
        self._lock = threading.RLock()

    @property
    def is_busy(self) -> bool:
        """Whether any client is running or waiting to start."""
        with self._lock:
            return bool(self._due) or any(program.is_alive for program in self.all)

    def state_of(self, program: ClientProgram) -> ProgramState:
        """A client's state. A client that is waiting to start counts as starting."""
        with self._lock:
            return ProgramState.STARTING if program in self._due else program.state

    def statuses(self) -> dict[str, ProgramStatus]:
        """Return the status of every client, keyed by name."""
        with self._lock:
            statuses = ((program.status(), program in self._due) for program in self.all)
            return {status.spec.name: replace(status, state=ProgramState.STARTING) if is_due else status for status, is_due in statuses}

    def named(self, name: str) -> ClientProgram | None:
        """The client with this name."""
        return next((program for program in self.all if program.spec.name == name), None)

    def free_name(self, stem: str, taken: Collection[str] = ()) -> str:
        """Return the first unused name in the sequence ``stem-1``, ``stem-2`` and so on."""
        return next(name for number in count(1) if self.named(name := f"{stem}-{number}") is None and name not in taken)

    def add(self, spec: ProgramSpec) -> ClientProgram:
        """Add a client in the stopped state. If a client with this name already exists, it is returned unchanged."""
        with self._lock:
            if (program := self.named(spec.name)) is None:
                program = ClientProgram(spec)
                self.all += (program,)
        self._on_command()
        return program

    def start(self, program: ClientProgram) -> None:
        """Schedule a client to start."""
        with self._lock:
            # Check whether this object is closed, because a dialog or a keyboard shortcut can still call this method while the cluster is
            # shutting down.
            if not self.closed.is_set() and program not in self._due:
                self._due.append(program)
        self._on_command()

    def change(self, program: ClientProgram, spec: ProgramSpec) -> None:
        """Reconfigure a client. A running client is shut down gracefully and restarted, because its config cannot change while it runs."""
        with self._lock:
            program.stop()
            program.spec = spec
        self.start(program)

    def take_step(self, program: ClientProgram, step: ManualStep) -> None:
        """Tell a manual consumer to poll, commit or seek."""
        with self._lock:
            program.take_step(step)
        self._on_command()

    def set_hanging(self, program: ClientProgram, is_hanging: bool) -> None:
        """Make a consumer stop polling, or let it poll again."""
        with self._lock:
            program.set_hanging(is_hanging)
        self._on_command()

    def stop(self, program: ClientProgram) -> None:
        """Shut down a client gracefully."""
        self._end(program, program.stop)

    def crash(self, program: ClientProgram) -> None:
        """Kill a client's process."""
        self._end(program, program.crash)

    def remove(self, name: str) -> None:
        """Stop a client and remove it from the list."""
        with self._lock:
            if (program := self.named(name)) is None:
                return
            self.all = tuple(other for other in self.all if other is not program)
            self._removed.append(program)
        self.stop(program)

    def await_topic(self, topic: str) -> bool:
        """Prevent the clients that use a topic from starting until :meth:`settle_topic` is called. Returns False if they are already
        waiting for that topic.
        """
        with self._lock:
            is_new = topic not in self._awaited_topics
            self._awaited_topics.add(topic)
            return is_new

    def settle_topic(self, topic: str, *, exists: bool) -> None:
        """Called once it is known whether a topic exists. If it does, the clients that were waiting for it can start. Otherwise, their
        startup is canceled.
        """
        with self._lock:
            self._awaited_topics.discard(topic)
            self._due = [program for program in self._due if exists or topic not in program.spec.topics.values()]

    def advance(self) -> None:
        """Start the next queued client, if any. Only one client is started per call, because launching a process blocks the caller for
        several milliseconds.
        """
        with self._lock:
            ready = (
                program for program in self._due if not program.is_alive and self._awaited_topics.isdisjoint(program.spec.topics.values())
            )
            if (program := next(ready, None)) is not None:
                self._due.remove(program)
                program.start_on(self.access())
            self._removed = [program for program in self._removed if program.is_alive]

    def close(self) -> None:
        """Terminate all client processes, and prevent any more clients from starting."""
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
