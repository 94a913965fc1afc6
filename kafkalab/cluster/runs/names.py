"""Finds the runs that a user means by a name."""

from collections.abc import Iterable, Sequence

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cluster.arguments import SHOWN_MAX
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable


def runs_named(name: str, runs: Sequence[Run], applications: Iterable[ApplicationSummary]) -> list[Run]:
    """Resolve a run's id, an application's name or a run's name, in that order.

    :param applications: the applications that have the name.
    :raises HostError: if nothing matches.
    """
    applications = list(applications)
    run_ids = {run_id for summary in applications for run_id in summary.run_ids}
    found = [run for run in runs if run.id == name] or [run for run in runs if run.id in run_ids]
    if found := found or [run for run in runs if run.name == name]:
        return found
    if applications:
        text = translatable("KafkaLab has not started {app}. Start it with kafkalab run, or with Run… in the app.")
    elif runs:
        text = translatable("No run is named {app}. The runs are: {names}.")
    else:
        text = translatable("No run is named {app}. Start a program with kafkalab run, or with Run… in the app.")
    raise HostError(text.format(app=name[:SHOWN_MAX], names=", ".join(sorted({run.name for run in runs}))))
