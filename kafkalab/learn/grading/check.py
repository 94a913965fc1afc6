"""Runs an exercise's cases in order, each on a new cluster. The program runs in the current directory."""

import logging
import os
import threading
import time
from collections.abc import Callable, Mapping
from contextlib import closing, suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

from kafkalab.analysis.recording.file import SUFFIX, is_recording
from kafkalab.client.errors import ClientError
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.runs.broker_variables import broker_templates
from kafkalab.cluster.runs.environment import DEFAULT_TEMPLATES
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.texts import translatable
from kafkalab.lab.cluster import ClusterHost
from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.inputs import InputRecord, generate_input
from kafkalab.learn.exercises.results import CaseResult, Cause, CheckResult, Failure
from kafkalab.learn.exercises.runtimes import Invocation, invocation_of
from kafkalab.learn.exercises.spec import CaseSpec
from kafkalab.learn.grading.advice import CONFLUENT_PYTHON
from kafkalab.learn.grading.cluster import cluster_options, create_topics
from kafkalab.learn.grading.comparison import Comparison
from kafkalab.learn.grading.faults import SCRIPTS
from kafkalab.learn.grading.judge import judge
from kafkalab.learn.grading.observation import Observation
from kafkalab.learn.grading.overload import Overloaded, OverloadWatch
from kafkalab.learn.grading.program_errors import accidental_exit
from kafkalab.learn.grading.targets import record_to_spoil
from kafkalab.learn.grading.trial import IDLE_LIMIT_S, Trial
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.runner import cannot_run
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.instances import OUTPUT_BYTES_MAX, Instances, Interrupted
from kafkalab.testing.audit.testbed import NotApplicable, open_testbed, own_client
from kafkalab.testing.command_cluster import CommandCluster

_log = logging.getLogger(__name__)

RECORDINGS_DIRECTORY: Final = "last-check"
SHORT_QUEUE_LENGTH: Final = 4
"""Less than the smallest input."""


class Check:
    """One check of a program.

    :param variables: what to add to this process's environment for the program.
    """

    def __init__(
        self, exercise: Exercise, command: tuple[str, ...], variables: Mapping[str, str], seed: int, cancel: threading.Event
    ) -> None:
        self._exercise = exercise
        self._spec = exercise.spec
        self._command = command
        self._variables = variables
        self._seed = seed
        self._cancel = cancel
        self._secrets = KnownSecrets()
        self._cases = {case.name: CaseResult(name=case.name, title=exercise.case_titles[case.name]) for case in self._spec.cases}
        self._baseline: Observation | None = None

    def run(self, on_progress: Callable[[CheckResult], None]) -> CheckResult:
        """Run the cases until one fails. The later ones are skipped, because they would mostly repeat its failure."""
        error = ""
        try:
            invocation = invocation_of(self._command, Path.cwd())
            for case in self._spec.cases:
                self._cases[case.name] = replace(self._cases[case.name], state="running")
                on_progress(self._result())
                started_s = time.monotonic()
                result = self._run_case(case, invocation)
                self._cases[case.name] = replace(result, duration_s=time.monotonic() - started_s)
                if result.failure is not None:
                    break
        except (Interrupted, HostError, ClientError, NotApplicable, OSError, ValueError) as e:
            error = translatable("The check was canceled.") if self._cancel.is_set() else str(e)
        for name, result in self._cases.items():
            if result.state in ("pending", "running"):
                self._cases[name] = replace(result, state="skipped")
        return replace(self._result(), error=error)

    def _result(self) -> CheckResult:
        return CheckResult(
            exercise=self._exercise.id, command=self._command, seed=self._seed, cases=tuple(self._cases.values()), secrets=self._secrets
        )

    def _run_case(self, case: CaseSpec, invocation: Invocation) -> CaseResult:
        """Repeat a case once if the machine was overloaded, because that is often brief."""
        with suppress(Overloaded):
            return self._try_case(case, invocation)
        return self._try_case(case, invocation)

    def _try_case(self, case: CaseSpec, invocation: Invocation) -> CaseResult:
        result = self._cases[case.name]
        inputs = self._inputs(case)
        seen = Observation(
            spec=self._spec,
            case=case,
            inputs=inputs,
            comparison=Comparison(self._spec.output, inputs),
            has_own_python=invocation.has_own_python,
            fallback_lesson="" if self._exercise.is_built_in else self._spec.lesson,
        )
        if case.fault == "full-queue" and self._can_shorten_queue(invocation):
            seen.queue_length = SHORT_QUEUE_LENGTH
            invocation = invocation.with_queue_of(SHORT_QUEUE_LENGTH)
        recording = Path.cwd() / RECORDINGS_DIRECTORY / f"{case.name}{SUFFIX}"
        if is_recording(recording):
            with suppress(OSError):
                recording.unlink()
        with (
            closing(CommandCluster(cluster_options(self._spec, case, result.title), self._secrets)) as cluster,
            closing(OverloadWatch(cluster.host.hub)) as overload,
        ):
            cluster.start()
            failure = self._run_program(cluster, seen, invocation, overload)
            if failure is not None and seen.requests.has_connected:
                failure = replace(failure, recording=_saved(cluster.host, recording))
        self._baseline = self._baseline or seen
        result = replace(result, fault=seen.fault, output=seen.output)
        if failure is not None:
            return replace(result, state="failed", failure=failure)
        return replace(result, state="passed", note=accidental_exit(seen))

    def _can_shorten_queue(self, invocation: Invocation) -> bool:
        return invocation.script_index is not None and self._baseline is not None and self._baseline.library == CONFLUENT_PYTHON

    def _inputs(self, case: CaseSpec) -> list[InputRecord]:
        inputs = generate_input(self._spec, f"{self._seed} {case.name}")
        if case.malformed_record:
            record = record_to_spoil(self._spec, inputs)
            inputs[record.number] = record.malformed()
        return inputs

    def _run_program(self, cluster: CommandCluster, seen: Observation, invocation: Invocation, overload: OverloadWatch) -> Failure | None:
        host = cluster.host
        variables = {**broker_templates(os.environ), **self._variables, **DEFAULT_TEMPLATES, **invocation.variables}
        values = [record.value for record in seen.inputs]
        feeds = []
        if self._spec.is_service:
            feeds.append(Feed(self._spec.input.topic, values, keys=[record.key for record in seen.inputs]))
        else:
            input_file = host.data_dir / "input.jsonl"
            input_file.write_bytes(b"\n".join(values) + b"\n")
            variables["KAFKALAB_INPUT"] = str(input_file)
        output = OutputBuffer(OUTPUT_BYTES_MAX)
        instances = Instances(cluster, invocation.command, variables, output)
        with own_client(host, self._cancel) as client:
            layout = create_topics(client, host.broker_ids, self._spec)
            with open_testbed(host, client, instances, feeds, IDLE_LIMIT_S) as testbed:
                trial = Trial(testbed, layout, seen, self._baseline)
                try:
                    trial.run(SCRIPTS[seen.case.fault](trial), self._cancel, overload)
                    seen.output = output.take_text()
                    failure = judge(seen)
                    if failure is not None and not seen.fault:
                        host.note_failure(failure.problem)
                except OSError as e:
                    problem = translatable("Your program could not be started.")
                    failure = Failure(kind="not-started", problem=problem, cause=Cause("not-started", cannot_run(self._command, e)))
                finally:
                    instances.stop(grace_s=0)
        return failure


def _saved(host: ClusterHost, path: Path) -> Path | None:
    try:
        path.parent.mkdir(exist_ok=True)
        host.save_recording(path)
    except (OSError, HostError) as e:
        _log.warning("the recording was not saved: %s", e)
        return None
    return path
