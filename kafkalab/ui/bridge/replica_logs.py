"""Provides access to the logs of individual replicas. A Kafka client cannot read these logs, so this works only for a running cluster that
KafkaLab hosts.
"""

from typing import TYPE_CHECKING

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.interface import ClusterInterface
from kafkalab.ui.language import translatable

if TYPE_CHECKING:
    from kafkalab.ui.bridge.command_gateway import CommandGateway


def replica_logs(gateway: CommandGateway) -> ClusterInterface:
    """Return the interface for reading replica logs from the gateway's cluster.

    :raises HostError: if the app is showing an external cluster or a recording.
    """
    if not isinstance(host := gateway.host, ClusterInterface):
        raise HostError(translatable("Replica files can only be read in a cluster managed by KafkaLab."))
    return host
