"""Formats events as text, for both the UI's timeline and the log. Start at partitions.py.

To support a new event class, add a function and a ``WORDINGS`` entry to a module in this package. The event is then logged and shown as a
plain timeline row. To customize that row's icon, severity or link, also add a function that builds the row in ``ui/model/timeline``.
"""

from typing import Final

from kafkalab.analysis.wording import (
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
    runs,
    settings,
    stepping,
    zookeeper,
)
from kafkalab.engine.telemetry import rule_wording as rules
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.voice import Voice, Wordings, Words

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
    **runs.WORDINGS,
    **settings.WORDINGS,
    **stepping.WORDINGS,
    **zookeeper.WORDINGS,
}


def words_of(event: Event, say: Voice) -> Words:
    """The headline and details of an event."""
    return WORDINGS[type(event)].words(event, say)
