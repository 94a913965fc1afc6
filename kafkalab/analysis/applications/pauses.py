"""Tracks which applications are suspended, stepping or under a debugger, and says so in their status."""

import math
from collections.abc import Iterable, Iterator, Mapping
from typing import Final

from kafkalab.analysis.applications.state import Application, Instance, Verdict
from kafkalab.analysis.stepping.wording import waiting_text
from kafkalab.analysis.telemetry.breakpoints import ClientProcessKey, ClientProcessLevel, ProcessState
from kafkalab.analysis.telemetry.stepping import SteppingKey, SteppingLevel
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.view import LevelChanges

REMEMBERED_MS: Final = 120_000
"""How long a pause is remembered after it has ended."""
SETTLES_WITHIN_MS: Final = 30_000
"""How long after a pause an application may still be rejoining its group and repeating its work."""

SUSPENDED: Final = translatable("Its process is suspended.")
MAY_BE_AT_BREAKPOINT: Final = translatable("A debugger is attached, so it may be at a breakpoint.")
_AT_BREAKPOINT: Final = translatable("It is at a breakpoint.")
_HAS_DEBUGGER: Final = translatable("A debugger is attached.")
_IS_HELD: Final = translatable("KafkaLab is holding its sessions and transactions, which Kafka would let time out.")


class Pauses:
    """The processes that are suspended or have a debugger, and the applications that were paused lately."""

    def __init__(self, applications: Mapping[str, Application]) -> None:
        self.processes: dict[str, ClientProcessLevel] = {}
        """Keyed by instance."""
        self.wake_ends_ms = -math.inf
        """Sleep pauses every application. Until this time, their timeouts may still be expiring because of it."""
        self._applications = applications
        self._stepping: dict[str, SteppingLevel] = {}
        self._paused_ms: dict[str, float] = {}
        """When each application was last paused."""
        self._paused_instances_ms: dict[str, float] = {}

    def take_levels(self, changes: LevelChanges, now_ms: float) -> list[str]:
        """Return the applications that are paused."""
        for key, process in changes.of(ClientProcessKey):
            if process is None:
                self.processes.pop(key.instance, None)
            else:
                self.processes[key.instance] = process
        for stepping_key, stepping in changes.of(SteppingKey):
            if stepping is None:
                self._stepping.pop(stepping_key.name, None)
            else:
                self._stepping[stepping_key.name] = stepping
        instances = [instance for instance, process in self.processes.items() if process.is_paused]
        names = []
        if instances:
            names = [name for name, application in self._applications.items() if any(each.is_paused for each in self._of(application))]
        self._paused_ms = _stamped(self._paused_ms, names, now_ms)
        self._paused_instances_ms = _stamped(self._paused_instances_ms, instances, now_ms)
        return names

    @property
    def stepping_applications(self) -> set[str]:
        return {name for stepping in self._stepping.values() for name in stepping.applications}

    def step_wait(self, application: Application) -> str:
        """Return the sentence that says that records wait for a step, or an empty string."""
        for stepping in self._stepping.values():
            if stepping.waiting_count and application.name in stepping.applications:
                return joined((waiting_text(stepping.waiting_count, is_exact=stepping.is_count_exact), "."), "")
        return ""

    def was_paused(self, name: str, since_ms: float) -> bool:
        """Whether one of an application's processes has been paused at any time since ``since_ms``."""
        return self._paused_ms.get(name, -math.inf) > since_ms

    def was_interrupted(self, name: str, since_ms: float) -> bool:
        """Like :meth:`was_paused`, but also count the computer's sleep."""
        return self.was_paused(name, since_ms) or self.wake_ends_ms > since_ms

    def known_pause(self, instance: Instance) -> str:
        """Return the sentence that says that a process is certainly paused or waits for a step, or an empty string."""
        process = self.processes.get(instance.id)
        pause = "" if process is None else _known_pause(process)
        return pause or (self.step_wait(instance.application) if instance.is_alive else "")

    def has_debugger(self, application: Application) -> bool:
        return any(process.has_debugger for process in self._of(application))

    def may_be_paused(self, producer_id: int) -> bool:
        """Whether a producer's process is suspended or has a debugger. It takes seconds of silence to be sure of a breakpoint."""
        return any(producer_id in process.producer_ids for process in self.processes.values())

    def doubt(self, instance: Instance, now_ms: float) -> str:
        """Return the sentence that makes a stall uncertain because of a debugger or a recent pause, or an empty string."""
        if instance.id in self.processes and self.processes[instance.id].has_debugger:
            return MAY_BE_AT_BREAKPOINT
        if instance.id in self._paused_instances_ms and now_ms - self._paused_instances_ms[instance.id] < SETTLES_WITHIN_MS:
            return translatable("It was paused a moment ago, so it may still be recovering.")
        if now_ms - self.wake_ends_ms < SETTLES_WITHIN_MS:
            return translatable("The computer has recently slept, so it may still be recovering.")
        return ""

    def verdicts(self, application: Application) -> Iterator[Verdict]:
        """Yield the status that each paused process calls for."""
        for process in self._of(application):
            if reason := _known_pause(process):
                yield Verdict("waiting", reason)
            elif process.is_paused:
                reason = joined((translatable("It has stopped sending requests."), MAY_BE_AT_BREAKPOINT), " ")
                yield Verdict("waiting", reason, is_certain=False)
        if reason := self.step_wait(application):
            yield Verdict("waiting", reason)

    def noted(self, verdict: Verdict, application: Application) -> Verdict:
        """Add to a verdict's reason what it does not say about the application's processes."""
        processes = self._of(application)
        notes = []
        if any(process.is_suspended for process in processes) and SUSPENDED not in verdict.reason:
            notes.append(SUSPENDED)
        if self.has_debugger(application) and MAY_BE_AT_BREAKPOINT not in verdict.reason:
            notes.append(_HAS_DEBUGGER)
        if self.is_held(application):
            notes.append(_IS_HELD)
        return verdict._replace(reason=joined((verdict.reason, *notes), " ")) if notes else verdict

    def state_of(self, application: Application) -> ProcessState | None:
        if any(process.is_suspended for process in self._of(application)):
            return "suspended"
        return "debugged" if self.has_debugger(application) else None

    def is_held(self, application: Application) -> bool:
        return any(process.is_held for process in self._of(application))

    def _of(self, application: Application) -> list[ClientProcessLevel]:
        return [self.processes[each.id] for each in application.instances if each.id in self.processes and not each.has_exited]


def _known_pause(process: ClientProcessLevel) -> str:
    if process.is_suspended:
        return SUSPENDED
    return _AT_BREAKPOINT if process.is_at_breakpoint else ""


def _stamped(times_ms: Mapping[str, float], keys: Iterable[str], now_ms: float) -> dict[str, float]:
    """Set the time of ``keys``, and drop the entries that are too old."""
    return {key: at_ms for key, at_ms in times_ms.items() if now_ms - at_ms < REMEMBERED_MS} | dict.fromkeys(keys, now_ms)
