"""BrokerHeartbeat, versions 0 to 2: extends a broker's session. The broker can also ask to be unfenced, fenced or shut down.

v1 adds offline log directories (KIP-858), and v2 adds cordoned log directories (KIP-1066).
"""

import uuid
from collections.abc import Iterable
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import DIRECTORIES_SINCE
from kafkalab.engine.controller import brokers
from kafkalab.engine.controller.brokers import CONTROLLED_SHUTDOWN, check_broker_epoch
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import CORDONED_DIRECTORIES_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.controller.sessions import BrokerSession
from kafkalab.engine.metadata.image import BrokerRegistration
from kafkalab.engine.protocol.metadata_records import BrokerRegistrationChangeRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import BrokerHeartbeatRequest, BrokerHeartbeatResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext[BrokerHeartbeatResponse.Body], request: BrokerHeartbeatRequest) -> None:
    """Extend the broker's session, and apply any state change that the broker requests."""
    if services.controller.is_active:
        # Extend the broker's session now, so that it cannot expire while this heartbeat waits in the controller's queue.
        broker = services.image.brokers.get(request.broker_id)
        if broker is not None and broker.broker_epoch == request.broker_epoch:
            services.controller.sessions.touch(broker.broker_id, broker.broker_epoch)
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: BrokerHeartbeatRequest) -> Plan[BrokerHeartbeatResponse.Body]:
    broker = check_broker_epoch(controller.image, request.broker_id, request.broker_epoch)
    session = controller.sessions.touch(broker.broker_id, broker.broker_epoch)
    session.metadata_offset = request.current_metadata_offset
    plan = _answer(controller, broker, session, request)
    _take_offline(controller, broker, request.offline_log_dirs, plan)
    _cordon(controller, broker, request.cordoned_log_dirs, plan)
    return plan


def _take_offline(controller: QuorumController, broker: BrokerRegistration, directories: Iterable[uuid.UUID | None], plan: Plan) -> None:
    """Handle a broker's failed log directories: move leadership away from the affected replicas and remove them from the ISRs."""
    lost = [directory for directory in broker.log_dirs if directory in set(directories)]
    if not lost or metadata_version_of(controller.image) < DIRECTORIES_SINCE:
        return
    remaining = tuple(directory for directory in broker.log_dirs if directory not in lost)
    change = BrokerRegistrationChangeRecord(broker_id=broker.broker_id, broker_epoch=broker.broker_epoch, log_dirs=remaining)
    plan.records = [*controller.elections.without_directories(broker.broker_id, lost), change, *plan.records]
    singular = translatable("broker {broker_id} lost a log directory")
    text = singular if len(lost) == 1 else translatable("broker {broker_id} lost {count} log directories")
    plan.cause = plan.cause or text.format(broker_id=broker.broker_id, count=len(lost))


def _cordon(controller: QuorumController, broker: BrokerRegistration, directories: Iterable[uuid.UUID | None] | None, plan: Plan) -> None:
    """Record a broker's cordoned log directories, which receive no new replicas.

    A broker reports these directories only after it has caught up with the metadata log.
    """
    if directories is None or metadata_version_of(controller.image) < CORDONED_DIRECTORIES_SINCE:
        return
    cordoned = tuple(directory for directory in directories if directory is not None)
    if broker.cordoned_log_dirs is None or set(cordoned) != set(broker.cordoned_log_dirs):
        change = BrokerRegistrationChangeRecord(broker_id=broker.broker_id, broker_epoch=broker.broker_epoch, cordoned_log_dirs=cordoned)
        plan.records = [*plan.records, change]


def _answer(
    controller: QuorumController, broker: BrokerRegistration, session: BrokerSession, request: BrokerHeartbeatRequest
) -> Plan[BrokerHeartbeatResponse.Body]:
    # A broker in ZooKeeper mode has no metadata offset, so it always counts as caught up. The controller pushes the metadata once the
    # broker is unfenced.
    registered_at = controller.image.broker_record_offset(broker.broker_id)
    is_caught_up = broker.is_migrating_zk_broker or request.current_metadata_offset >= registered_at
    if broker.fenced:
        return _process_fenced_heartbeat(controller, broker, request, is_caught_up)
    is_leaving = broker.in_controlled_shutdown or session.controlled_shutdown_offset >= 0
    if is_leaving:
        done = not controller.elections.leads_anything(broker.broker_id) and _leader_changes_propagated(controller, session)
        return _allow_shutdown(controller, broker, is_caught_up) if done else _reply(broker, is_caught_up)
    if request.want_shut_down:
        if request.want_fence or not controller.elections.leads_anything(broker.broker_id):
            return _allow_shutdown(controller, broker, is_caught_up)
        return _start_controlled_shutdown(controller, broker, session, is_caught_up)
    if request.want_fence:
        plan = brokers.fence(
            controller.elections, broker, translatable("requested by broker {broker_id}").format(broker_id=broker.broker_id)
        )
        plan.response = _reply(broker, is_caught_up, fenced=True).response
        return plan
    return _reply(broker, is_caught_up)


def _reply(
    broker: BrokerRegistration, is_caught_up: bool, *, fenced: bool | None = None, may_go: bool = False
) -> Plan[BrokerHeartbeatResponse.Body]:
    is_fenced = broker.fenced if fenced is None else fenced
    return Plan(
        response={
            "throttle_time": 0,
            "error_code": 0,
            "is_caught_up": is_caught_up,
            "is_fenced": is_fenced,
            "should_shut_down": may_go,
        }
    )


def _process_fenced_heartbeat(
    controller: QuorumController, broker: BrokerRegistration, request: BrokerHeartbeatRequest, is_caught_up: bool
) -> Plan[BrokerHeartbeatResponse.Body]:
    if request.want_shut_down:
        controller.sessions.remove(broker.broker_id)
        return _reply(broker, is_caught_up, may_go=True)
    # A broker that was fenced during a controlled shutdown must register again to be unfenced.
    if request.want_fence or not is_caught_up or broker.in_controlled_shutdown:
        return _reply(broker, is_caught_up)
    plan = brokers.unfence(controller.elections, broker)
    plan.response = _reply(broker, is_caught_up, fenced=False).response
    return plan


def _start_controlled_shutdown(
    controller: QuorumController, broker: BrokerRegistration, session: BrokerSession, is_caught_up: bool
) -> Plan[BrokerHeartbeatResponse.Body]:
    plan = brokers.begin_shutdown(controller.elections, broker)
    plan.response = _reply(broker, is_caught_up).response

    def note_offset(last_offset: int) -> None:
        session.controlled_shutdown_offset = last_offset

    plan.on_committed = note_offset
    return plan


def _leader_changes_propagated(controller: QuorumController, session: BrokerSession) -> bool:
    """Whether the leader changes caused by a controlled shutdown have reached every active broker that reads the metadata log."""
    for other in controller.image.brokers.values():
        if other.is_active and not other.is_migrating_zk_broker:
            their = controller.sessions.get(other.broker_id)
            if their is None or their.metadata_offset < session.controlled_shutdown_offset:
                return False
    return True


def _allow_shutdown(controller: QuorumController, broker: BrokerRegistration, is_caught_up: bool) -> Plan[BrokerHeartbeatResponse.Body]:
    plan = brokers.fence(controller.elections, broker, CONTROLLED_SHUTDOWN)
    plan.cause = translatable("broker {broker_id} shut down").format(broker_id=broker.broker_id)
    plan.response = _reply(broker, is_caught_up, fenced=True, may_go=True).response

    def forget(_last_offset: int) -> None:
        # Remove the session now. Otherwise, a restarted broker could not register until its old session had expired.
        controller.sessions.remove(broker.broker_id)

    plan.on_committed = forget
    return plan


def error_response(request: BrokerHeartbeatRequest, error: Errors, message: str | None, version: int) -> BrokerHeartbeatResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "is_caught_up": False, "is_fenced": True, "should_shut_down": False}
