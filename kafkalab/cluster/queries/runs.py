"""Cluster methods that return the programs that KafkaLab runs, and their output."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from kafkalab.analysis.telemetry.runs import OutputLine, Run
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.query import query

if TYPE_CHECKING:
    from kafkalab.cluster.runs.book import RunBook


class RunQueries:
    """A cluster mixin that provides queries about runs."""

    _runs: RunBook
    _runs_named: Callable[[str], list[Run]]

    @query()
    def runs(self) -> list[Run]:
        """Return the commands and log files whose output KafkaLab reads, oldest first. Runs that have ended are included."""
        return self._runs.runs()

    @query()
    def output(self, app: str) -> list[OutputLine]:
        """Return the latest lines that an application has printed, oldest first. They may contain records and secrets.

        :param app: an application's name or label, or a run's name or id.
        :raises HostError: if KafkaLab does not read the application's output.
        """
        check_types(HostError, str, app=app)
        return self._runs.output([run.id for run in self._runs_named(app)])
