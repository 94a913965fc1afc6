"""The entries for findings about skipped records. They outlast their findings, because the records stay unprocessed."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.ranking import Source, finding_rank
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.listings.findings import labeled_text, link_of
from kafkalab.ui.model.listings.skips import is_unrepaired, skipped_ms, urgency
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.ranking.of_applications import finding_actions

APPLICATIONS_APART_MAX: Final = 5
"""If more applications get the same advice, as the clients of a test suite do, they share one entry."""


class SkipKey(NamedTuple):
    """The key of an entry about skipped records."""

    kind: str
    application: str | None
    """None if several applications share the entry."""
    tag: str = "skipped"


def skip_entries(cluster: ClusterModel, earlier: Iterable[Finding], is_dismissed: Callable[[Finding, float], bool]) -> Iterator[Entry]:
    """Yield an entry for each kind of finding and application. A finding that explains a status is left to that entry.

    :param earlier: the findings from before the cluster's start.
    :param is_dismissed: whether the user had dismissed a finding by a given time.
    """
    explaining = {finding.key for problem in cluster.problems if problem.source is not Source.SKIPS for finding in problem.findings}
    found = [finding for finding in cluster.findings if finding.skipped is not None and finding.key not in explaining]
    found += (finding for finding in earlier if _has_records_left(cluster, finding))
    by_key: defaultdict[SkipKey, list[Finding]] = defaultdict(list)
    for finding in found:
        if is_unrepaired(cluster, finding) and not is_dismissed(finding, cluster.now_ms):
            by_key[SkipKey(finding.kind, cluster.owner_of(finding))].append(finding)
    advice: defaultdict[str, list[SkipKey]] = defaultdict(list)
    for key, findings in by_key.items():
        if not any(finding.is_warning for finding in findings):
            advice[key.kind].append(key)
    for kind, keys in advice.items():
        if len(keys) > APPLICATIONS_APART_MAX:
            by_key[SkipKey(kind, None)] = [finding for key in keys for finding in by_key.pop(key)]
    for key, findings in by_key.items():
        yield _entry(cluster, key, sorted(findings, key=urgency))


def skips_by_application(cluster: ClusterModel, entries: Iterable[Entry]) -> dict[str, list[Finding]]:
    """Return the findings about skipped records that are still listed, including those in a shared entry."""
    found: dict[str, list[Finding]] = {}
    for entry in entries:
        if isinstance(entry.key, SkipKey):
            for finding in entry.findings:
                found.setdefault(cluster.owner_of(finding), []).append(finding)
    return found


def _has_records_left(cluster: ClusterModel, finding: Finding) -> bool:
    """Whether any of the records is still in the log. Deleting all records clears the findings, but not those that the app has stored."""
    for each in () if finding.skipped is None else finding.skipped.ranges:
        partition = cluster.partition(finding.topic, each.partition)
        if partition is not None and partition.log_start_offset < each.end_offset:
            return True
    return False


def _entry(cluster: ClusterModel, key: SkipKey, findings: Sequence[Finding]) -> Entry:
    first = findings[0]
    texts = [labeled_text(cluster, finding) for finding in findings]
    if key.application is None:
        count = len({cluster.owner_of(finding) for finding in findings})
        title = trn("{n} application", "{n} applications", count)
        marked: frozenset[Link] = frozenset()
        pages: frozenset[Link] = frozenset()
    else:
        title = cluster.label_of(key.application)
        marked = frozenset({Link.application(key.application)})
        pages = frozenset(Link.group(finding.group) for finding in findings if finding.group)
    return Entry(
        key=key,
        rank=finding_rank(first),
        title=title,
        headline=texts[0],
        cause=tr_message(first.advice),
        label=tr_message(first.title),
        since_ms=min(finding.first_ms for finding in findings),
        actions=tuple(_actions(cluster, first)),
        marked=marked,
        pages=pages,
        related=tuple(texts[1:]),
        findings=tuple(findings),
        events=max(map(skipped_ms, findings)),
    )


def _actions(cluster: ClusterModel, finding: Finding) -> Iterator[NoticeAction]:
    """Lead to the record that the finding names, or else to the first skipped one."""
    if finding.is_about_record:
        yield from (action for action in finding_actions(cluster, finding) if action.action == "record")
    elif finding.skipped is not None and finding.skipped.ranges:
        first = finding.skipped.ranges[0]
        yield NoticeAction(tr("Show record"), "record", link_of(finding), (finding.topic, first.partition, first.start_offset))
    if (application := cluster.applications.get(cluster.owner_of(finding))) is not None:
        yield NoticeAction(tr("Open {application}").format(application=application.label), "show", application.link)
    yield from (action for action in finding_actions(cluster, finding) if action.action != "record")
