"""The words for each event. The window's timeline and the log both take them from here.

A new class of events gets a function and an entry in the ``WORDINGS`` of one of these modules, which makes it a line of the log. For a
row, a narrator in ``ui/model/timeline`` adds its sign, tone and link.
"""

from __future__ import annotations

from typing import Final

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.wording import (
    clients,
    contact,
    faults,
    groups,
    java,
    ledger,
    logs,
    migration,
    nodes,
    partitions,
    recorded,
    rules,
    settings,
    zookeeper,
)
from kafkalab.engine.telemetry.wording.voice import Voice, Wordings, Words

WORDINGS: Final[Wordings] = {
    **clients.WORDINGS,
    **contact.WORDINGS,
    **faults.WORDINGS,
    **groups.WORDINGS,
    **java.WORDINGS,
    **ledger.WORDINGS,
    **logs.WORDINGS,
    **migration.WORDINGS,
    **nodes.WORDINGS,
    **partitions.WORDINGS,
    **recorded.WORDINGS,
    **rules.WORDINGS,
    **settings.WORDINGS,
    **zookeeper.WORDINGS,
}


def words_of(event: Event, say: Voice) -> Words:
    """What an event says."""
    return WORDINGS[type(event)].words(event, say)
