"""The base class for diagnoses that detect when an application never performed an action, such as fetching records or committing offsets.
They work from the application's activity summary.
"""

from collections.abc import Iterator

from kafkalab.analysis.applications.progress import Role
from kafkalab.analysis.applications.state import Consumer, Progress, Reading, TrackedClient
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.view import ClusterMirror


def client_key(client: TrackedClient) -> Client:
    return Client(client.instance.application.name, client.id)


class OutcomeDiagnosis(ClientDiagnosis):
    """A diagnostic check that examines the tracked state of client applications."""

    assumes_poll_loop = True

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self.cleared_ms = cluster.now_ms
        """The time at which the findings were last cleared. The application summaries still contain activity from before this time, which
        must be ignored.
        """

    def group_consumers(self, *, includes_share: bool = False) -> Iterator[Consumer]:
        """Yield the consumers that belong to a consumer group or a streams group, and optionally those of share groups."""
        for application in self.cluster.applications.active:
            for consumer in application.consumers.values():
                if consumer.group and (includes_share or not any(reading.is_shared for reading in consumer.readings)):
                    yield consumer

    def group_readings(self) -> Iterator[tuple[Reading, list[Progress]]]:
        """Yield each topic that an application consumes in a group, with the partitions from which it has received records.

        Kafka Streams applications are skipped, because the library manages their commits. So are applications that a fault excuses.
        """
        for application in self.cluster.applications.active:
            if self.cluster.excuses(application.name):
                continue
            for reading in application.open_readings:
                if reading.group and not reading.is_shared and not self.cluster.is_streams_application(reading.group):
                    received = (progress for progress in reading.partitions.values() if progress.received is not None)
                    yield reading, [progress for progress in received if progress.usage.role is not Role.OWN_STATE]
