"""Queries a broker for the transactions that it coordinates."""

from collections.abc import Mapping
from typing import Final

from kafkalab.cluster.attached.directory import Directory
from kafkalab.cluster.attached.focus import Aspect
from kafkalab.cluster.attached.gauges import Gauges
from kafkalab.cluster.attached.readings import Reading, Subjects
from kafkalab.cluster.attached.survey import BrokerSurvey
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import TransactionKey, TransactionLevel


class TransactionReadings:
    """Reads the state of each transactional ID."""

    def __init__(self, gauges: Gauges) -> None:
        self.directory: Directory[int] = Directory(lambda name: gauges.set(TransactionKey(name), None))
        self._gauges = gauges
        self.readings: Final = (
            Reading(self.directory.subjects, _producer_ids, self.directory.keep, interval_s=15, aspect=Aspect.TRANSACTIONS),
            Reading(lambda: self.directory.by_broker, _describe, self._keep, interval_s=10, aspect=Aspect.TRANSACTIONS),
        )

    def _keep(self, survey: BrokerSurvey, asked: Subjects, transactions: Mapping[str, TransactionLevel]) -> None:
        for name, level in transactions.items():
            if self.directory.is_listed(survey, name):
                self._gauges.set(TransactionKey(name), level)


def _producer_ids(survey: BrokerSurvey, _: Subjects) -> dict[str, int] | None:
    entries = survey.ask_or_none(ApiKey.LIST_TRANSACTIONS, {}, "transaction_states")
    return None if entries is None else {entry.transactional_id: entry.producer_id for entry in entries}


def _describe(survey: BrokerSurvey, ids: Subjects) -> dict[str, TransactionLevel]:
    assert survey.node_id is not None
    return {
        transaction.transactional_id: TransactionLevel(
            coordinator_id=survey.node_id,
            state=transaction.transaction_state,
            producer_id=transaction.producer_id,
            producer_epoch=transaction.producer_epoch,
            partitions=tuple(sorted((topic.topic, number) for topic in transaction.topics for number in topic.partitions)),
            timeout_ms=transaction.transaction_timeout,
            started_ms=transaction.transaction_start_time,
            changed_ms=-1,
            coordinator_epoch=-1,
        )
        for transaction in survey.ask(ApiKey.DESCRIBE_TRANSACTIONS, {"transactional_ids": list(ids)}, "transaction_states")
    }
