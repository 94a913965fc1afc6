"""Tells a diagnostic check when one of the ledger's counts has grown."""

from collections.abc import Iterator

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.ledger import LedgerKey, LedgerLevel, ProducerCounts


class LedgerGrowth:
    """Watches one count of every producer. What the ledger had already counted at the start is not reported as growth."""

    def __init__(self, cluster: ClusterMirror, count: str) -> None:
        self._cluster = cluster
        self._count = count
        self._levels: dict[str, LedgerLevel] = {key.topic: level for key, level in cluster.view.of(LedgerKey).items()}

    def take(self) -> Iterator[tuple[Client, str, ProducerCounts]]:
        """Yield the client, the topic and the current counts wherever the count has grown since the previous call."""
        before = self._levels
        self._levels = {topic: level for topic in self._cluster.topics if (level := self._cluster.view.get(LedgerKey(topic))) is not None}
        for topic, level in self._levels.items():
            if level is before.get(topic):
                continue
            rows = before[topic].applications if topic in before else ()
            earlier = {(row.application, row.client_id): getattr(row, self._count) for row in rows}
            for row in level.applications:
                if getattr(row, self._count) > earlier.get((row.application, row.client_id), 0):
                    yield Client(row.application, row.client_id), topic, row
