"""Finds the summaries that a user means by a name."""

from collections.abc import Iterable, Mapping

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.engine.telemetry.identity import applications_named


def summaries_named(
    name: str, summaries: Mapping[str, ApplicationSummary], others: Iterable[str] = (), containers: Iterable[str] = ()
) -> set[str]:
    """Resolve a name, short name or label among the summaries and the applications in ``others``. A shared name selects all its parts.

    :param containers: the applications that have the name as an alias.
    """
    wholes = {summary.name for summary in summaries.values() if not summary.is_group_part}
    names = {*wholes, *others}
    named = applications_named(name, names) | names.intersection(containers)
    return named | {key for key, each in summaries.items() if (each.part_of or each.name) in named or name in (key, each.label or key)}
