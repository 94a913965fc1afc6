"""Decides what the health indicator in the top bar shows."""

from __future__ import annotations

from typing import NamedTuple

from kafkalab.analysis.ranking import Rank, ranked_groups
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HEALTH_SIGNS, HealthLevel
from kafkalab.ui.model.ranking.entry import FINDINGS, RANK_SIGNS, RankSign
from kafkalab.ui.model.state.group_statuses import problem_sign


class ShownHealth(NamedTuple):
    sign: RankSign
    text: str
    link: Link


def shown_health(cluster: ClusterModel) -> ShownHealth:
    """Return the cluster's own trouble, or else that of an attached cluster's groups."""
    health = cluster.health
    own = HEALTH_SIGNS[health.level]
    sign = RANK_SIGNS[Rank.ERROR] if cluster.outage_rank is Rank.ERROR else RankSign(own.glyph, own.tone)
    statuses = cluster.group_tracker.statuses.by_group
    ranks = ranked_groups({name: status for name, status in statuses.items() if name in cluster.groups})
    worst = min(ranks.values(), default=Rank.ADVICE)
    if health.level is not HealthLevel.HEALTHY or worst is Rank.ADVICE:
        return ShownHealth(sign, health.text, health.link)
    if worst is Rank.UNCERTAIN:
        return ShownHealth(sign, tr("Brokers healthy"), health.link)
    troubled = [name for name, rank in ranks.items() if rank <= Rank.WARNING]
    if len(troubled) == 1 and (problem := problem_sign(statuses[troubled[0]])) is not None:
        return ShownHealth(RANK_SIGNS[worst], tr("1 group · {status}").format(status=problem.word), Link.group(troubled[0]))
    return ShownHealth(RANK_SIGNS[worst], trn("{n} group in trouble", "{n} groups in trouble", len(troubled)), Link.place(FINDINGS))
