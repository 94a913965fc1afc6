"""BrokerRegistration, versions 0 to 4: a broker joins the cluster.

v1 adds support for ZooKeeper migration (KIP-866). v2 adds log directories (KIP-858). v3 adds the previous broker epoch (KIP-966). v4 allows
feature ranges that start at 0 (KAFKA-17011).

From metadata version 3.7-IV2 on, a registration without log directories is rejected, unless the broker is still in ZooKeeper mode.
"""

import uuid
from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import DIRECTORIES_SINCE, KRAFT_VERSION_FEATURE
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import METADATA_VERSION_FEATURE, BrokerRegistration
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_LOST,
    DIRECTORY_MIGRATING,
    DIRECTORY_UNASSIGNED,
    BrokerEndpoint,
    FeatureRange,
    MetadataRecord,
    RegisterBrokerRecord,
)

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import BrokerRegistrationRequest, BrokerRegistrationResponse

_RESERVED_DIRECTORIES: Final = frozenset({DIRECTORY_MIGRATING, DIRECTORY_UNASSIGNED, DIRECTORY_LOST})

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext[BrokerRegistrationResponse.Body], request: BrokerRegistrationRequest) -> None:
    """Register a broker that has just started, or that is re-registering to report its log directories. The checks run in the same order as
    in Kafka.
    """
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: BrokerRegistrationRequest) -> Plan[BrokerRegistrationResponse.Body]:
    if request.cluster_id != controller.cluster_id:
        raise ApiError(
            Errors.INCONSISTENT_CLUSTER_ID, f"Expected cluster ID {controller.cluster_id}, but got cluster ID {request.cluster_id}"
        )
    broker_id = request.broker_id
    if broker_id < 0 or request.incarnation_id is None:
        raise ApiError(Errors.INVALID_REGISTRATION, "A registration requires a broker id and an incarnation id")
    existing = controller.image.brokers.get(broker_id)
    is_same = existing is not None and existing.incarnation_id == request.incarnation_id
    if existing is not None and not is_same and controller.sessions.is_valid(broker_id, existing.broker_epoch):
        raise ApiError(
            Errors.DUPLICATE_BROKER_REGISTRATION,
            "Another broker is registered with that broker id. If the broker was recently restarted "
            "this should self-resolve once the heartbeat manager expires the broker's session.",
        )
    is_zk_broker = getattr(request, "is_migrating_zk_broker", False)
    if is_zk_broker and not controller.is_migrating:
        raise ApiError(Errors.BROKER_ID_NOT_REGISTERED, "Controller does not support registering ZK brokers.")
    if not is_zk_broker and controller.awaits_metadata:
        raise ApiError(Errors.BROKER_ID_NOT_REGISTERED, "Controller is in pre-migration mode and cannot register KRaft brokers yet.")
    directories = () if is_zk_broker else _checked_directories(controller, broker_id, request.log_dirs)
    features = _checked_features(controller, request.features)

    records: list[MetadataRecord] = []
    if not is_same:
        records += _shutdown_records(controller, broker_id, existing, request.previous_broker_epoch)
    keeps = existing if is_same else None
    broker_epoch = controller.image.offset + 1 if keeps is None else keeps.broker_epoch
    records.append(
        RegisterBrokerRecord(
            broker_id=broker_id,
            is_migrating_zk_broker=is_zk_broker,
            incarnation_id=request.incarnation_id,
            broker_epoch=broker_epoch,
            end_points=tuple(
                BrokerEndpoint(name=listener.name, host=listener.host, port=listener.port, security_protocol=listener.security_protocol)
                for listener in request.listeners
            ),
            features=features,
            rack=request.rack,
            fenced=keeps is None or keeps.fenced,
            in_controlled_shutdown=keeps is not None and keeps.in_controlled_shutdown,
            log_dirs=directories,
        )
    )
    return Plan(
        response={"throttle_time": 0, "error_code": 0, "broker_epoch": broker_epoch},
        records=records,
        cause=translatable("broker {broker_id} registered again").format(broker_id=broker_id),
        fence_cause=translatable("the broker registered again"),
    )


def _shutdown_records(
    controller: QuorumController, broker_id: int, existing: BrokerRegistration | None, previous_broker_epoch: int
) -> Sequence[MetadataRecord]:
    """Return the partition changes needed after a broker restarts: its previous incarnation must be removed as leader and dropped from all
    ISRs.

    A broker that shut down cleanly sends its previous broker epoch and still has all its records. After an unclean shutdown, a broker may
    have lost records and is no longer an eligible leader (KIP-966). If the request version has no previous epoch field, the shutdown is
    assumed to have been unclean.
    """
    if not controller.elections.elr_enabled or (existing is not None and previous_broker_epoch == existing.broker_epoch):
        return controller.elections.without(broker_id)
    return controller.elections.without_unclean(broker_id)


def _checked_directories(controller: QuorumController, broker_id: int, log_dirs: tuple[uuid.UUID | None, ...]) -> tuple[uuid.UUID, ...]:
    if metadata_version_of(controller.image) < DIRECTORIES_SINCE:
        return ()
    if not log_dirs:
        raise ApiError(Errors.INVALID_REGISTRATION, "No directories specified in request")
    directories = tuple(directory for directory in log_dirs if directory is not None and directory not in _RESERVED_DIRECTORIES)
    if len(directories) != len(log_dirs):
        raise ApiError(Errors.INVALID_REGISTRATION, "Reserved directory ID in request")
    if len(set(directories)) != len(directories):
        raise ApiError(Errors.INVALID_REGISTRATION, "Duplicate directory ID in request")
    for other in controller.image.brokers.values():
        taken = next((directory for directory in directories if directory in other.log_dirs), None)
        if other.broker_id != broker_id and taken is not None:
            raise ApiError(
                Errors.INVALID_REGISTRATION, f"Broker {other.broker_id} is already registered with directory {uuid_to_text(taken)}"
            )
    return directories


def _checked_features(controller: QuorumController, features: Sequence[BrokerRegistrationRequest.Feature]) -> tuple[FeatureRange, ...]:
    ranges = {feature.name: (feature.min_supported_version, feature.max_supported_version) for feature in features}
    if METADATA_VERSION_FEATURE not in ranges:
        raise ApiError(Errors.INVALID_REGISTRATION, f"Request features do not contain '{METADATA_VERSION_FEATURE}'")
    for name, level in {**controller.image.features, KRAFT_VERSION_FEATURE: controller.raft.kraft_version}.items():
        low, high = ranges.get(name, (0, 0))
        if not low <= level <= high:
            raise ApiError(
                Errors.UNSUPPORTED_VERSION,
                f"Unable to register because the broker does not support finalized version {level} of {name}. "
                f"The broker wants a version between {low} and {high}, inclusive.",
            )
    return tuple(
        FeatureRange(name=name, min_supported_version=low, max_supported_version=high) for name, (low, high) in sorted(ranges.items())
    )


def error_response(request: BrokerRegistrationRequest, error: Errors, message: str | None, version: int) -> BrokerRegistrationResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "broker_epoch": -1}
