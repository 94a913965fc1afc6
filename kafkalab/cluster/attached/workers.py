"""Runs polling jobs on worker threads, so that a hung broker does not delay the data of other brokers."""

from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Executor, Future, wait
from typing import Any, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.attached.readings import Job
from kafkalab.cluster.attached.survey import BrokerSurvey


class Outcome(NamedTuple):
    """A finished job. ``result`` is meaningless if the survey has a failure."""

    job: Job
    survey: BrokerSurvey
    result: Any


class Workers:
    """Runs at most one batch of jobs for each broker at a time."""

    def __init__(self, client: KafkaClient, executor: Executor, cpu_s: Callable[[], float]) -> None:
        self._client = client
        self._executor = executor
        self._cpu_s = cpu_s
        self._running: dict[int, Future[list[Outcome]]] = {}

    def is_free(self, job: Job) -> bool:
        """Whether the job's broker has finished its earlier jobs."""
        return job.target not in self._running

    def start(self, jobs: Iterable[Job], at_ms: float, *, patience_s: float = 0.0) -> None:
        """Start jobs whose brokers are free, and wait up to ``patience_s`` for them."""
        batches: dict[int, list[Job]] = {}
        for job in jobs:
            batches.setdefault(job.target, []).append(job)
        started = {target: self._executor.submit(self._run, batch, at_ms) for target, batch in batches.items()}
        self._running |= started
        if patience_s:
            wait(started.values(), patience_s)

    def take_finished(self) -> Iterator[Outcome]:
        """Yield the outcomes that have arrived since the last call."""
        finished = [target for target, future in self._running.items() if future.done()]
        for target in finished:
            yield from self._running.pop(target).result()

    def _run(self, batch: list[Job], at_ms: float) -> list[Outcome]:
        outcomes = []
        for job in batch:
            survey = BrokerSurvey(self._client, job.target if job.target >= 0 else None, at_ms)
            began_s = self._cpu_s()
            result = None
            try:
                result = job.reading.ask(survey, job.subjects)
            except ClientError as e:
                survey.failure = str(e)
            survey.cpu_s = self._cpu_s() - began_s
            outcomes.append(Outcome(job, survey, result))
            if survey.failure:
                break
        return outcomes
