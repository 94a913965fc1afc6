"""Reports to telemetry how the records in a fetch response are sent to a consumer."""

from typing import TYPE_CHECKING

from kafkalab.engine.log.disk.region import REGION_BYTES_MIN, FileRegion
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES
from kafkalab.engine.telemetry.storage import SendPath, SentFetch

if TYPE_CHECKING:
    from collections.abc import Sized

    from kafkalab.engine.broker.context import ConnectionInfo, RequestContext
    from kafkalab.engine.broker.services import BrokerServices


def report_sent(services: BrokerServices, ctx: RequestContext, partition: tuple[str, int], offset: int, records: Sized) -> None:
    """Report the records that a response contains for one partition. KafkaLab's own reads, such as browsing a topic, are ignored."""
    if not ctx.client_id.startswith(OWN_CLIENT_PREFIXES):
        sent = SentFetch(offset, len(records), ctx.client_id, _path(ctx.connection, records), services.clock.wall_ms())
        services.replica_manager.fetch_sent(partition, sent)


def _path(connection: ConnectionInfo, records: Sized) -> SendPath:
    if not connection.sends_files:
        return SendPath.ENCRYPTED if connection.security_protocol.has_tls else SendPath.COPIED
    if type(records) is FileRegion:
        return SendPath.SENDFILE
    return SendPath.SMALL if len(records) < REGION_BYTES_MIN else SendPath.COPIED
