"""The entries about what KafkaLab could not measure or save."""

from collections.abc import Iterator
from typing import Final

from kafkalab.analysis.ranking import TROUBLE_RANKS
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.freshness import are_offsets_denied, missing_data
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.theme.formats import join_names

UNMEASURED_MS: Final = 5_000
"""The end of a partition can be reported a moment after a group's offset, at the start and for a new group."""


def unknown_lag_entries(cluster: ClusterModel) -> Iterator[Entry]:
    """Yield one entry for all groups whose lag cannot be measured. An outage explains that by itself."""
    if cluster.leaderless or cluster.notice is not None:
        return
    limit_ms = cluster.gaps.moved(cluster.now_ms, -UNMEASURED_MS)
    groups = [group for group in cluster.groups.values() if 0 <= group.unmeasured_since_ms <= limit_ms]
    if groups:
        headline = tr("The lag of {groups} is unknown.").format(groups=join_names(sorted(group.group_id for group in groups)))
        cause = tr("KafkaLab has not been able to read where some partitions end.")
    elif are_offsets_denied(cluster):
        headline = tr("The lag of some groups is unknown.")
        cause = tr("KafkaLab has not been able to read their committed offsets.")
    else:
        return
    yield Entry(
        key="unknown-lag",
        rank=TROUBLE_RANKS["unknown-lag"],
        title=tr("Cluster"),
        headline=headline,
        cause=cause,
        related=tuple(missing_data(cluster)),
        marked=frozenset(group.link for group in groups),
    )


def unsaved_output_entries(cluster: ClusterModel) -> Iterator[Entry]:
    """Yield an entry for each start of a program that has lost some of its saved output."""
    for application in cluster.applications.values():
        run = application.run
        if run is not None and run.unsaved_output_reason:
            yield Entry(
                key=(application.link, "unsaved-output"),
                rank=TROUBLE_RANKS["unsaved-output"],
                title=application.label,
                headline=tr("Some output of {program} could not be saved.").format(program=application.label),
                cause=tr("Writing it failed: {reason}. The saved output has a gap there.").format(reason=run.unsaved_output_reason),
                pages=frozenset({application.link}),
                events=run.started_ms,
            )
