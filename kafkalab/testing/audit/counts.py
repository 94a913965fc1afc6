"""Collects the ledger's record counts, such as lost and duplicated records, for one audit run."""

from collections.abc import Mapping

from kafkalab.analysis.ledger.statement import LedgerCount
from kafkalab.analysis.telemetry.ledger import GROUP_KINDS, PRODUCER_KINDS, LedgerKey, is_lower_bound
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES
from kafkalab.lab.cluster import ClusterHost

Counts = Mapping[str, LedgerCount]
"""Record counts summed over all topics, keyed by category, such as "lost"."""


def counts_of(host: ClusterHost) -> Counts:
    """Return the application's record counts from the ledger. The input records that the audit itself produced are excluded.

    Producer counts are included only if the application produced records. Group counts are included only if it consumed as a group member.
    """
    host.flush_telemetry()
    levels = host.hub.view().of(LedgerKey).values()
    producers = [row for level in levels for row in level.producers if not row.client_id.startswith(OWN_CLIENT_PREFIXES)]
    groups = [row for level in levels for row in level.groups]
    return {
        name: LedgerCount(sum(getattr(row, name) for row in rows), any(is_lower_bound(name, row.limits) for row in rows))
        for rows, names in ((producers, ("acknowledged", *PRODUCER_KINDS)), (groups, GROUP_KINDS))
        for name in names
        if rows
    }
