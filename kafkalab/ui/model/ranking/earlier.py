"""Decides which entries belong to an earlier start of their application. They are listed apart, and mark nothing."""

from collections.abc import Collection

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.ui.language import trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.listings.skips import skipped_ms
from kafkalab.ui.model.ranking.entry import Entry


def is_of_earlier_start(cluster: ClusterModel, entry: Entry, stored: Collection[Finding]) -> bool:
    """Whether all of a problem's findings are from before the application's present start.

    :param stored: the findings from before the cluster's start.
    """
    if entry.is_status or not entry.findings or not entry.is_problem:
        return False
    names = [link.name for link in entry.marked if link.kind is LinkKind.APPLICATION]
    application = cluster.applications.get(names[0]) if len(names) == 1 else None
    return all(finding in stored or (application is not None and _precedes_start(finding, application)) for finding in entry.findings)


def earlier_words(count: int) -> str:
    """Return a text such as ``1 earlier problem``, or an empty string for none."""
    return trn("{n} earlier problem", "{n} earlier problems", count) if count else ""


def _precedes_start(finding: Finding, application: Application) -> bool:
    run = application.run
    if run is not None and run.origin != "log" and not run.container:
        return (skipped_ms(finding) or finding.last_ms) < run.started_ms
    # Something else may be restarting it every few seconds, and that is then the problem. Only a loss has a time of its own.
    instances = () if application.summary is None else application.summary.present_instances
    return finding.skipped is not None and bool(instances) and skipped_ms(finding) < min(each.started_ms for each in instances)
