"""Finds the summaries that a user means by a name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from kafkalab.engine.telemetry.applications import ApplicationSummary
from kafkalab.engine.telemetry.identity import applications_named, is_address, remote_name


def summaries_named(name: str, summaries: Mapping[str, ApplicationSummary], others: Iterable[str] = ()) -> set[str]:
    """Resolve a name, short name or label among the summaries and the applications in ``others``. A shared name selects all its parts."""
    wholes = {summary.name for summary in summaries.values() if not summary.is_group_part}
    named = applications_named(name, {*wholes, *others})
    named.update(summary.name for summary in summaries.values() if name in _aliases(summary))
    return named | {each.name for each in summaries.values() if each.part_of in named or name in (each.name, each.label or each.name)}


def _aliases(summary: ApplicationSummary) -> set[str]:
    """Return the names that follow from the client ids in an application's containers."""
    containers = (instance for instance in summary.instances if instance.known_by == "container" and is_address(instance.id))
    return {remote_name(client_id, container.id) for container in containers for client_id in container.client_ids}
