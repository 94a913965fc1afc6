"""The cluster method that returns the steps of an application."""

from kafkalab.analysis.telemetry.stepping import Steps
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.commands.stepping import SteppingCommands
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.query import query


class SteppingQueries(SteppingCommands):
    """A cluster mixin."""

    @query()
    def steps(self, app: str, break_before: str | None = None) -> Steps:
        """Return an application's latest steps with what followed each, and the next records that wait for it.

        :param break_before: the filter for ``next_break``. By default, it is the one with which the application last continued.
        """
        check_types(HostError, str | None, break_before=break_before)
        return self._stepper().steps(self._gate_name(app), break_before)
