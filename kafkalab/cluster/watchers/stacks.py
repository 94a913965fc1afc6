"""Samples the stacks of stalled applications."""

import os
import threading
from collections import deque
from collections.abc import Callable, Collection, Iterable
from typing import Final

import psutil

from kafkalab.analysis.stacks.schedule import SampleSchedule, StalledProcess
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.evidence import StackSampled
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.java import JavaProgramKey
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.node_supervisor import wall_ms
from kafkalab.common.switches import switch_value
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.running_clock import running_s

SWITCH_VARIABLE: Final = "KAFKALAB_STACKS"
FAILURES_KEPT_MAX: Final = 100
CLOCK_TOLERANCE_MS: Final = 2_000
"""The system reports a process's start time only roughly."""


def _is_sampling_on() -> bool:
    text = os.environ.get(SWITCH_VARIABLE, "").strip()
    if (is_on := switch_value(text or "on")) is None:
        raise HostError(translatable("{name} must be true or false, not {value}.").format(name=SWITCH_VARIABLE, value=repr(text)))
    return is_on


class StackWatch:
    """Samples one process at a time, in a thread that exists only while a sample is due.

    :param request_stack: asks a runner to sample a process through the Python hook, if it has one.
    """

    def __init__(self, hub: TelemetryHub, request_stack: Callable[[int], object]) -> None:
        self._hub = hub
        self._request_stack = request_stack
        self._is_on = _is_sampling_on()
        self._lock = threading.Lock()
        self._closing = threading.Event()
        self._schedule = SampleSchedule()
        self._thread: threading.Thread | None = None
        self._failed: deque[StalledProcess] = deque(maxlen=FAILURES_KEPT_MAX)
        """The JVMs that did not respond. They are not signaled again."""

    def review(self, summaries: Iterable[ApplicationSummary], findings: Collection[Finding]) -> None:
        """Take the latest results of the analysis, and start a sample if one is due. This does not block."""
        with self._lock:
            if not self._is_on or self._closing.is_set():
                return
            self._schedule.update(summaries, findings, running_s())
            process = self._schedule.due(running_s())
            if process is not None and (self._thread is None or not self._thread.is_alive()):
                self._thread = threading.Thread(target=self._run, args=(process,), name="kafkalab-stacks", daemon=True)
                self._thread.start()

    def close(self) -> None:
        with self._lock:
            self._closing.set()
        if self._thread is not None:
            self._thread.join()

    def _run(self, process: StalledProcess) -> None:
        try:
            if not self._is_built_in(process.pid):
                # A run with the hook may also have started a JVM.
                self._request_stack(process.pid)
                self._sample_if_jvm(process)
        finally:
            with self._lock:
                self._schedule.mark_sampled(process, running_s())

    def _is_built_in(self, pid: int) -> bool:
        return pid == os.getpid() or any(program.pid == pid for program in self._hub.view().of(JavaProgramKey).values())

    def _sample_if_jvm(self, stalled: StalledProcess) -> None:
        from kafkalab.cluster.watchers.stacks_jvm import JcmdFailed, find_jvm, sample_jvm

        try:
            process = psutil.Process(stalled.pid)
            is_newer_process = process.create_time() * 1000 > stalled.started_ms + CLOCK_TOLERANCE_MS
        except psutil.Error:
            return
        jvm = None if is_newer_process or stalled in self._failed else find_jvm(process)
        if jvm is None:
            return
        try:
            sample = sample_jvm(jvm, self._closing)
        except JcmdFailed:
            self._failed.append(stalled)
            return
        if sample is not None:
            self._hub.emit(StackSampled(at_ms=wall_ms(), node_id=-1, pid=stalled.pid, sample=sample))
