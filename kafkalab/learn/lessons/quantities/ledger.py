"""Values that lessons can read from the ledger, such as the number of lost or duplicated records."""

from kafkalab.analysis.telemetry.ledger import GROUP_KINDS, PRODUCER_KINDS, LedgerKey, LedgerLevel
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


def _ledger(facts: Facts, topic: str) -> LedgerLevel:
    level = facts.view.get(LedgerKey(topic))
    return level if level is not None else LedgerLevel()


def _add_producer_count(kind: str) -> None:
    @quantity(kind.replace("_", "-"), "TOPIC [CLIENT]")
    def count(facts: Facts, topic: str, client: str | None = None) -> Value:
        return sum(getattr(counts, kind) for counts in _ledger(facts, topic).producers if client in (None, counts.client_id))


def _add_group_count(kind: str) -> None:
    @quantity(kind.replace("_", "-"), "TOPIC [GROUP]")
    def count(facts: Facts, topic: str, group: str | None = None) -> Value:
        return sum(getattr(counts, kind) for counts in _ledger(facts, topic).groups if group in (None, counts.group))


for _kind in ("acknowledged", *PRODUCER_KINDS):
    _add_producer_count(_kind)
for _kind in GROUP_KINDS:
    _add_group_count(_kind)
