"""Runs a learner's program once, observes it, and decides when the run has shown enough."""

import threading
import time
from collections.abc import Callable
from typing import Final

from kafkalab.analysis.findings.libraries import Libraries
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.requests.fetches import Fetches
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.client.groups import committed_offsets
from kafkalab.client.offsets import partitions_of
from kafkalab.client.transactions import fence_producer
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.learn.grading.advice import CONFLUENT_PYTHON
from kafkalab.learn.grading.cluster import Layout
from kafkalab.learn.grading.history import Exit
from kafkalab.learn.grading.observation import Observation
from kafkalab.learn.grading.overload import OverloadWatch
from kafkalab.learn.grading.targets import expected_partitions
from kafkalab.testing.audit.instances import pause
from kafkalab.testing.audit.output_reader import OutputReader
from kafkalab.testing.audit.progress import WORK_OF, WRITING
from kafkalab.testing.audit.steps import Script, expire_sessions, wait_until
from kafkalab.testing.audit.testbed import Testbed

ROUND_S: Final = 0.1
CONNECT_LIMIT_S: Final = 90.0
"""A command may have to build the program first."""
PYTHON_CONNECT_LIMIT_S: Final = 20.0
IDLE_LIMIT_S: Final = 15.0
"""How long a program may make no progress while it has work."""
DONE_IDLE_S: Final = 3.0
"""The same, once the program has committed all of its input, has exited, or has written a wrong record."""
SETTLE_S: Final = 0.3
"""How long a complete result must stay unchanged."""
QUIET_S: Final = 1.0
"""After this long without a write or a commit, the topics are read only this often."""
CASE_LIMIT_S: Final = 180.0
RESTARTS_MAX: Final = 2
_SUPERVISED_FAULTS: Final = ("unreplicated-write", "lost-response", "second-instance", "rejected-write")
"""These faults can make a client raise an error. A service that exits then is restarted, because that is a correct way to recover."""


class Trial:
    """One run. A fault's script steers it through the public members.

    :param baseline: the run without a fault, whose pace tells how long to wait for this program.
    """

    def __init__(self, testbed: Testbed, layout: Layout, seen: Observation, baseline: Observation | None) -> None:
        self.testbed: Final = testbed
        self.layout: Final = layout
        self.seen: Final = seen
        self.expected_partitions: Final = expected_partitions(seen, baseline)
        self.usual_work_s: Final = 0.0 if baseline is None else baseline.worked_s
        self.idle_limit_s: Final = IDLE_LIMIT_S + (0.0 if baseline is None else 2 * baseline.startup_s)
        self._libraries = Libraries()
        self._fetches = Fetches(testbed.feed.partitions)
        self._reader = OutputReader(testbed.client)
        topics = filter(None, (seen.spec.output.topic, seen.spec.output.dead_letter_topic))
        self._partitions = [partition for topic in topics for partition in partitions_of(testbed.client, topic)]
        self._started_s = time.monotonic()
        self._active_s = self._started_s
        self._written_s = self._started_s
        self._read_s = self._started_s
        self._state: object = None
        self.restarts = 0

    @property
    def is_fetching(self) -> bool:
        spec = self.seen.spec
        return len(self._fetches.positioned) >= (spec.input.partitions if spec.has_three_brokers else 1)

    def hold(self, condition: Callable[[], object], timeout_s: float) -> Script:
        """Wait for a condition without counting the time against the program."""
        for _ in wait_until(condition, timeout_s):
            self._active_s = time.monotonic()
            yield

    def strike(self, description: str) -> None:
        """Note that the fault has happened. The recording opens at this moment."""
        self.seen.fault = description
        self.testbed.host.note_failure(description)

    def start_again(self, count: int = 1) -> None:
        """Replace killed instances. Their sessions and transactions end now, as Kafka would end them after a timeout."""
        client = self.testbed.client
        expire_sessions(client)
        for transactional_id in self.seen.requests.transactional_ids:
            fence_producer(client, transactional_id)
        for _ in range(count):
            self.testbed.instances.start()

    def run(self, script: Script, cancel: threading.Event, overload: OverloadWatch) -> None:
        """Start the program, and fill in the observation.

        :raises OSError: if the program cannot be started.
        :raises Overloaded: if the run proves nothing.
        """
        seen = self.seen
        testbed = self.testbed
        steps = self._noting_end(script)
        next(steps, None)
        while testbed.feed.is_writing:
            pause(cancel, ROUND_S)
        testbed.instances.start()
        self._started_s = time.monotonic()
        while not self._is_over():
            pause(cancel, ROUND_S)
            overload.raise_if_overloaded()
            status = testbed.instances.poll()
            if seen.status is None and status is not None:
                seen.status = status
                seen.history.exits.append(Exit(running_ms(), status))
            self._read_requests()
            if self._may_have_news():
                self.read_topics()
            if seen.status is not None and self._may_restart():
                self._restart()
            if seen.status is None or not seen.spec.is_service:
                next(steps, None)
            self._note_activity()
        # A delay in the last round is reported by another thread.
        pause(cancel, ROUND_S)
        overload.raise_if_overloaded()
        if self.restarts:
            seen.fault = joined((seen.fault, translatable("Your program exited by itself, and was restarted.")), " ")

    def read_topics(self) -> None:
        seen = self.seen
        self._read_s = time.monotonic()
        # The offsets are read first. Otherwise, a commit could seem to be ahead of output that was written in between.
        if seen.spec.is_service:
            self._read_input()
        ends = self._reader.end_offsets(self._partitions, read_committed=True)
        if seen.requests.transactional_ids:
            seen.has_open_transaction = ends != self._reader.end_offsets(self._partitions, read_committed=False)
        for partition, end_offset in ends.items():
            for record in self._reader.new_records(partition, end_offset):
                if seen.is_flooded:
                    return
                seen.comparison.add(record)

    def _may_have_news(self) -> bool:
        """Asking three brokers in every round of a long wait would take most of the check's CPU time."""
        now_s = time.monotonic()
        fed = self.testbed.feed.locations.get(self.seen.spec.input.topic, ())
        if len(fed) > len(self.seen.positions) or self.seen.status is not None:
            return True
        return now_s - self._written_s < QUIET_S or now_s - self._read_s >= QUIET_S

    def _read_input(self) -> None:
        seen = self.seen
        topic = seen.spec.input.topic
        offsets = committed_offsets(self.testbed.client, seen.spec.input.group)
        seen.committed = {partition.partition: committed.offset for partition, committed in offsets.items() if partition.topic == topic}
        for number, (partition, offset) in self.testbed.feed.locations[topic].copy().items():
            seen.positions[number] = RecordPosition(topic, partition.partition, offset)
            if offset in self._fetches.delivered[partition]:
                seen.fetched.add(number)

    def _read_requests(self) -> None:
        seen = self.seen
        finished = self.testbed.read_requests(sync=True)
        if not seen.requests.has_connected:
            seen.startup_s = time.monotonic() - self._started_s
        for row in finished:
            seen.requests.take(row)
            self._note_library(row)
            if WORK_OF.get(row.api) in WRITING:
                self._written_s = time.monotonic()
        for row in self.testbed.rows:
            seen.history.take(row)
            self._fetches.take(row)
            seen.groups.update(row.groups)

    def _note_library(self, row: Row) -> None:
        sample = Seen(row)
        self._libraries.learn(sample)
        candidates = self._libraries.candidates(sample.client)
        if row.connection.software_name == CONFLUENT_PYTHON:
            self.seen.library = CONFLUENT_PYTHON
        elif len(candidates) == 1 and not self.seen.library:
            self.seen.library = candidates[0]

    def _noting_end(self, script: Script) -> Script:
        yield from script
        self.seen.is_fault_over = True

    def _may_restart(self) -> bool:
        seen = self.seen
        is_supervised = seen.case.fault in _SUPERVISED_FAULTS or seen.may_give_up
        return seen.spec.is_service and is_supervised and self.restarts < RESTARTS_MAX

    def _restart(self) -> None:
        instances = self.testbed.instances
        count = instances.count
        instances.kill()
        self.start_again(count)
        self.restarts += 1
        self.seen.status = None

    def _note_activity(self) -> None:
        seen = self.seen
        counts = (len(seen.comparison.written), len(seen.positions), len(seen.fetched), self.restarts)
        state = (counts, seen.committed, seen.requests.has_connected, seen.status, seen.fault, seen.is_fault_over)
        if state != self._state:
            self._state = state
            self._active_s = time.monotonic()
            seen.worked_s = self._active_s - self._started_s - seen.startup_s

    def _is_over(self) -> bool:
        now_s = time.monotonic()
        return self.seen.is_flooded or now_s - self._started_s >= CASE_LIMIT_S or now_s - self._active_s >= self._patience_s()

    def _patience_s(self) -> float:
        """Return how long nothing must happen before the run ends."""
        seen = self.seen
        if seen.status is None and not seen.requests.has_connected:
            return PYTHON_CONNECT_LIMIT_S if seen.has_own_python else CONNECT_LIMIT_S
        if seen.status or not seen.requests.has_connected:
            return SETTLE_S
        if seen.comparison.marked("wrong"):
            return DONE_IDLE_S
        if seen.status is None:
            return self._service_patience_s() if seen.spec.is_service else self.idle_limit_s
        if self.testbed.has_outage and not seen.is_fault_over:
            return self.idle_limit_s
        return DONE_IDLE_S if seen.missing else SETTLE_S

    def _service_patience_s(self) -> float:
        seen = self.seen
        if not seen.is_fault_over or len(seen.fed) < len(seen.inputs):
            return self.idle_limit_s
        if not seen.missing:
            return self.idle_limit_s if seen.needs_commits and seen.uncommitted else SETTLE_S
        if all(record.number in seen.early_commits for record in seen.missing):
            return DONE_IDLE_S
        # After an outage, a producer may still be retrying what its consumer has committed.
        return self.idle_limit_s if seen.uncommitted or self.testbed.has_outage else DONE_IDLE_S
