"""Uses the ledger to build warnings about lost, duplicated, reordered and skipped records. The warnings can be displayed on any page. This
module also tracks which warnings the user has dismissed.
"""

from __future__ import annotations

from typing import Final

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.listings.ledger_words import COUNTS, cause_words, trouble_words
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Diagnosis

_DIAGNOSED: Final = ("lost", "duplicated", "reordered", "skipped")
"""The kinds of delivery problem that trigger a warning, most severe first. Unknown delivery outcomes and repeated fetches are left out,
because they are normal in Kafka.
"""


def dismiss(context: WindowContext, count: CountOf) -> None:
    """Hide a ledger warning, such as the warning about lost records, until the number of affected records changes. The warning still
    appears if the user rewinds to an earlier time.
    """
    cluster = context.cluster
    for part, value in cluster.ledger.troubles(count.scope, count.kind).items():
        context.services.dismissed_counts[count.kind, *part] = cluster.now_ms, value


def undismissed(context: WindowContext, count: CountOf) -> dict[tuple[str, str], int]:
    """Break down a record count, such as the number of lost records, by topic and by application or group. An entry is omitted if it is
    zero or the user has dismissed its warning.
    """
    cluster, dismissed = context.cluster, context.services.dismissed_counts

    def is_dismissed(part: tuple[str, str], value: int) -> bool:
        at_ms, then = dismissed.get((count.kind, *part), (0.0, 0))
        return at_ms <= cluster.now_ms and value == then

    return {part: value for part, value in cluster.ledger.troubles(count.scope, count.kind).items() if not is_dismissed(part, value)}


def diagnose_records(context: WindowContext, scope: Scope) -> Diagnosis | None:
    """Diagnose the most severe problem with the records in ``scope``, such as loss or duplication. The diagnosis gives the cause of the
    most recent occurrence.
    """
    cluster = context.cluster
    count = next((candidate for kind in _DIAGNOSED if undismissed(context, candidate := CountOf(kind, scope))), None)
    if count is None:
        return None
    total, entries = cluster.ledger.count(scope, count.kind), cluster.ledger.entries(scope, count.kind)
    cause = cause_words(cluster, entries[0]) if entries else ""
    if len({(item.cause, item.step.node_id, item.other.node_id, item.application, item.client_id) for item in entries}) > 1:
        cause = tr("Most recent cause: {cause}").format(cause=cause)
    remarks = (
        cause,
        tr("Set enable.idempotence=true to prevent this.")
        if count.kind in ("duplicated", "reordered") and entries and not entries[0].is_idempotent
        else "",
        tr("The actual number may be higher.") if total.limits else "",
    )
    offers = ((tr("Dismiss"), "ledger.dismiss"), (tr("Why?"), "why"), (tr("Show them"), "ledger.show"))
    actions = tuple(NoticeAction(label, action, Link.cluster(), count) for label, action in offers)
    return Diagnosis(trouble_words(count.kind, total.value), " ".join(filter(None, remarks)), actions, COUNTS[count.kind].tone)
