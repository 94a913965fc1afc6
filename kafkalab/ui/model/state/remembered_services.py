"""Keeps a program's services apart after a restart of the cluster, which splits a program only once it has seen two of them."""

import zlib
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.ui.model.core.applications import Application


def command_id(run: Run) -> str:
    """Identify a run's command without its words. The id of a run from the app does not outlast the window."""
    return f"{zlib.crc32(ascii((run.command, run.directory)).encode()):08x}"


def service_of(run: Run, remembered: Iterable[RememberedApplication]) -> RememberedApplication | None:
    """Return the service that a command was before, unless it was several."""
    own = command_id(run)
    services = [earlier for earlier in remembered if own in earlier.command_ids]
    return services[0] if len(services) == 1 else None


def as_remembered(
    published: Mapping[str, ApplicationSummary], remembered: Iterable[RememberedApplication], runs: Mapping[str, Run]
) -> dict[str, ApplicationSummary]:
    """Key the summaries as they are listed. A summary that continues a remembered service becomes that service, if the key is free."""
    services = [earlier for earlier in remembered if earlier.service]
    if not services:
        return dict(published)
    listed = {key: _continued(summary, services, runs) for key, summary in published.items()}
    while True:
        users = Counter(summary.key for summary in listed.values())
        clashes = [key for key, summary in listed.items() if users[summary.key] > 1 and summary is not published[key]]
        if not clashes:
            return {summary.key: summary for summary in listed.values()}
        listed.update((key, published[key]) for key in clashes)


def is_replaced(earlier: RememberedApplication, listed: Collection[Application]) -> bool:
    """Whether a remembered program is now listed as its services, or a remembered service under another name."""
    if earlier.service:
        new = (each for each in listed if each.shared_name == earlier.part_of and each.earlier is None and each.summary is not None)
        return any(command_id(run) in earlier.command_ids for each in new for run in each.tracked_runs)
    services = [each for each in listed if each.service and each.shared_name == earlier.name]
    return bool(services) and {group for each in services for group in each.groups}.issuperset(earlier.groups)


def _continued(summary: ApplicationSummary, services: Iterable[RememberedApplication], runs: Mapping[str, Run]) -> ApplicationSummary:
    candidates = [earlier for earlier in services if earlier.part_of == summary.name]
    if summary.groups:
        found = {earlier for earlier in candidates if not set(summary.groups).isdisjoint(earlier.groups)}
    else:
        found = set(filter(None, (service_of(runs[run_id], candidates) for run_id in summary.run_ids if run_id in runs)))
    if len(found) != 1:
        return summary
    (earlier,) = found
    return replace(summary, service=earlier.service, label=earlier.label)
