"""Finds the requests that involve the same record, rebalance or transaction as a given request."""

from __future__ import annotations

from functools import partial

from kafkalab.analysis.requests.follow import REBALANCE_APIS, follow_rebalance, follow_record, follow_transaction, record_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.ui.language import tr
from kafkalab.ui.shell.services.requests import Picked
from kafkalab.ui.theme.formats import format_count


def trails_of(row: Row | None, chosen: FieldNode | None) -> dict[str, Picked]:
    """Return the searches that can find requests related to ``row``, keyed by action id. ``chosen`` is the record that the user has
    selected in that request.
    """
    trails = {}
    if row is not None and (record := record_of(row, chosen)) is not None:
        topic, partition, offset = record
        title = tr("The record at offset {offset} of {partition}").format(offset=format_count(offset), partition=f"{topic}-{partition}")
        trails["requests.follow_record"] = Picked(title, partial(follow_record, topic=topic, partition=partition, offset=offset))
    if row is not None and row.api_key in REBALANCE_APIS and row.groups:
        title = tr("Rebalance of {group}").format(group=row.groups[0])
        trails["requests.follow_rebalance"] = Picked(title, partial(follow_rebalance, row=row))
    if row is not None and row.transactional_id:
        title = tr("Transaction {name}").format(name=row.transactional_id)
        trails["requests.follow_transaction"] = Picked(title, partial(follow_transaction, row=row))
    return trails
