"""Finds the requests that involve the same record, rebalance or transaction as a given request."""

from functools import partial

from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.requests.follow import REBALANCE_APIS, follow_rebalance, follow_transaction, record_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.sent_records import appends_of
from kafkalab.analysis.trace.results import TraceSubject
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.shell.services.requests import Picked, requests_of_record


def trails_of(row: Row | None, chosen: FieldNode | None) -> dict[str, Picked]:
    """Return the searches that can find requests related to ``row``, keyed by action id. ``chosen`` is the record that the user has
    selected in that request.
    """
    trails = {}
    if row is not None and (record := record_of(row, chosen)) is not None:
        trails["requests.follow_record"] = requests_of_record(*record)
    if row is not None and row.api_key in REBALANCE_APIS and row.groups:
        title = tr("Rebalance of {group}").format(group=row.groups[0])
        trails["requests.follow_rebalance"] = Picked(title, partial(follow_rebalance, row=row))
    if row is not None and row.transactional_id:
        title = tr("Transaction {name}").format(name=row.transactional_id)
        trails["requests.follow_transaction"] = Picked(title, partial(follow_transaction, row=row))
    return trails


def traced_subject(cluster: ClusterModel, row: Row, topic: str, partition: int, offset: int) -> TraceSubject | CountOf:
    """Return what to trace for a request's record. If the record was lost, another one may now have its offset."""
    for entry in cluster.ledger.lost(topic, partition):
        if entry.start_offset <= offset < entry.end_offset and (
            row.at_ms + row.latency_ms < entry.other.at_ms or any(appends_of([row], entry))
        ):
            return CountOf("lost", Scope(topic))
    return TraceSubject(record=Origin(topic, partition, offset))
