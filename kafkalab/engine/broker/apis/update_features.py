"""UpdateFeatures, versions 0 to 2: upgrades and downgrades the cluster's feature levels (KIP-584, KIP-778).

v1 adds the upgrade type and a validate-only mode; v2 returns one error for all updates instead of per-feature results (KIP-1022).

A feature level can be set only if every registered node supports it. metadata.version can be downgraded only if no metadata could be lost.
kraft.version is upgraded by the Raft layer in a separate batch, and can never be downgraded.
"""

import logging
from collections.abc import Callable, Iterator
from enum import IntEnum
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import (
    KRAFT_VERSION_FEATURE,
    METADATA_VERSION_FEATURE,
    SUPPORTED_FEATURES,
    unmet_dependency,
)
from kafkalab.engine.common.metadata_versions import METADATA_VERSIONS, changes_metadata, metadata_version
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.elections import ELR_FEATURE, MIN_ISR
from kafkalab.engine.controller.levels import CONTROLLERS_REGISTER_SINCE, CONTROLLERS_UNREGISTER_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_BROKER,
    IN_MIGRATION,
    ConfigRecord,
    FeatureLevelRecord,
    MetadataRecord,
    NoOpRecord,
)

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UpdateFeaturesRequest, UpdateFeaturesResponse

log = logging.getLogger(__name__)

_NOT_SUPPORTED: Final = (0, 0)


class UpgradeType(IntEnum):
    """Specifies whether a feature update may upgrade or downgrade the feature level."""

    UNKNOWN = 0
    UPGRADE = 1
    SAFE_DOWNGRADE = 2
    UNSAFE_DOWNGRADE = 3


authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[UpdateFeaturesResponse.Body], request: UpdateFeaturesRequest) -> None:
    """Apply the feature updates. All updates in a request succeed or fail together."""
    # The request's timeout is ignored, as in Kafka.
    services.submit(ctx, request, partial(_plan, ctx.version), error_response)


def _plan(version: int, controller: QuorumController, request: UpdateFeaturesRequest) -> Plan[UpdateFeaturesResponse.Body]:
    updates = {entry.feature: entry for entry in request.feature_updates}
    proposed = {**controller.image.features, **{name: entry.max_version_level for name, entry in updates.items()}}
    records: list[MetadataRecord] = []
    raises: list[Callable[[], None]] = []
    for name, update in updates.items():
        upgrade_type = _upgrade_type(update, version)
        _check(controller, name, update.max_version_level, upgrade_type)
        if name == METADATA_VERSION_FEATURE:
            records.append(_metadata_version_record(controller, update.max_version_level, upgrade_type))
        elif name == KRAFT_VERSION_FEATURE:
            if upgrade_type is UpgradeType.UPGRADE:
                controller.raft.upgrade_kraft_version(controller.epoch, update.max_version_level, validate_only=True)
                raises.append(
                    partial(controller.raft.upgrade_kraft_version, controller.epoch, update.max_version_level, validate_only=False)
                )
                # The Raft layer writes the new kraft.version itself. Add a no-op record so that the response still waits for a commit.
                records.append(NoOpRecord())
            elif update.max_version_level != controller.raft.kraft_version:
                raise _invalid(name, update.max_version_level, "Can't downgrade the version of this feature.")
        else:
            unmet = unmet_dependency(name, update.max_version_level, proposed)
            if unmet is not None:
                raise _invalid(name, update.max_version_level, unmet)
            if name == ELR_FEATURE and update.max_version_level > 0:
                records[:0] = _cluster_wide_min_isr(controller)
            records.append(FeatureLevelRecord(name=name, feature_level=update.max_version_level))
    response = _response(request, Errors.NONE, None, with_results=version <= 1)
    if request.validate_only:
        return Plan(response=response)
    for raise_level in raises:
        # The kraft.version upgrade is deferred until all other updates have been validated.
        raise_level()
    return Plan(response=response, records=records, feature_levels={name: proposed[name] for name in updates})


def _check(controller: QuorumController, name: str, level: int, upgrade_type: UpgradeType) -> None:
    if upgrade_type is UpgradeType.UNKNOWN:
        raise _invalid(name, level, "The controller does not support the given upgrade type.")
    if controller.image.zk_migration_state == IN_MIGRATION:
        # Upgrading a feature during the migration would prevent a rollback, because ZooKeeper cannot store the metadata that newer feature
        # levels introduce.
        raise _invalid(name, level, "Unable to modify features while a ZK migration is in progress.")
    present = controller.raft.kraft_version if name == KRAFT_VERSION_FEATURE else controller.image.features.get(name, 0)
    if level < 0:
        raise _invalid(name, level, "A feature version cannot be less than 0.")
    reason = _reason_not_supported(controller, name, level)
    if reason is not None:
        raise _invalid(name, level, reason)
    if level < present and upgrade_type is UpgradeType.UPGRADE:
        message = "Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade."
        raise _invalid(name, level, message)
    if level > present and upgrade_type is not UpgradeType.UPGRADE:
        raise _invalid(name, level, "Can't downgrade to a newer version.")


def _ranges(controller: QuorumController, name: str) -> Iterator[tuple[str, tuple[int, int]]]:
    yield f"Local controller {controller.node_id}", SUPPORTED_FEATURES.get(name, _NOT_SUPPORTED)
    for broker_id, broker in controller.image.brokers.items():
        yield f"Broker {broker_id}", broker.features.get(name, _NOT_SUPPORTED)
    for controller_id, registration in controller.image.controllers.items():
        # Ignore controllers that have left the quorum. They cannot be unregistered before metadata.version 4.4-IV2, so they must not block
        # the upgrade to that version.
        has_left = controller_id not in controller.raft.voter_ids and metadata_version_of(controller.image) < CONTROLLERS_UNREGISTER_SINCE
        if controller_id != controller.node_id and not has_left:
            yield f"Controller {controller_id}", registration.features.get(name, _NOT_SUPPORTED)


def _reason_not_supported(controller: QuorumController, name: str, level: int) -> str | None:
    for node, (low, high) in _ranges(controller, name):
        if not low <= level <= high:
            supported = str(low) if low == high else f"{low}-{high}"
            return f"{node} does not support this feature." if high == 0 else f"{node} only supports versions {supported}"
    if controller.image.features.get(METADATA_VERSION_FEATURE, 0) >= CONTROLLERS_REGISTER_SINCE:
        for voter_id in sorted(controller.raft.voter_ids):
            if voter_id != controller.node_id and voter_id not in controller.image.controllers:
                return f"controller {voter_id} has not registered, and may not support this feature"
    return None


def _cluster_wide_min_isr(controller: QuorumController) -> list[MetadataRecord]:
    """Return the records that set min.insync.replicas cluster-wide and remove its per-broker overrides.

    This is required before eligible leader replicas can be enabled.
    """
    records: list[MetadataRecord] = []
    if MIN_ISR not in controller.image.config(CONFIG_BROKER, ""):
        minimum = str(controller.config.get_int(MIN_ISR))
        records.append(ConfigRecord(resource_type=CONFIG_BROKER, resource_name="", name=MIN_ISR, value=minimum))
    for resource, settings in controller.image.configs.items():
        if resource.type == CONFIG_BROKER and resource.name != "" and MIN_ISR in settings:
            records.append(ConfigRecord(resource_type=CONFIG_BROKER, resource_name=resource.name, name=MIN_ISR, value=None))
    return records


def _metadata_version_record(controller: QuorumController, level: int, upgrade_type: UpgradeType) -> MetadataRecord:
    present = controller.image.features.get(METADATA_VERSION_FEATURE, 0)
    if metadata_version(level) is None:
        message = f"Valid versions are from {METADATA_VERSIONS[0].level} to {METADATA_VERSIONS[-1].level}."
        raise ApiError(Errors.INVALID_UPDATE_VERSION, f"Invalid metadata.version {level}. {message}")
    if level < present and changes_metadata(level, present):
        why = (
            "Unsafe metadata downgrade is not supported in this version."
            if upgrade_type is UpgradeType.UNSAFE_DOWNGRADE
            else "Refusing to perform the requested downgrade because it might delete metadata information."
        )
        raise ApiError(Errors.INVALID_UPDATE_VERSION, f"Unsupported metadata.version downgrade from {present} to {level}. {why}")
    log.info("changing metadata.version from %d to %d", present, level)
    return FeatureLevelRecord(name=METADATA_VERSION_FEATURE, feature_level=level)


def _upgrade_type(update: UpdateFeaturesRequest.FeatureUpdate, version: int) -> UpgradeType:
    if version == 0:
        return UpgradeType.SAFE_DOWNGRADE if getattr(update, "allow_downgrade", False) else UpgradeType.UPGRADE
    code = update.upgrade_type
    return UpgradeType(code) if code in UpgradeType._value2member_map_ else UpgradeType.UNKNOWN


def _invalid(name: str, level: int, why: str) -> ApiError:
    return ApiError(Errors.INVALID_UPDATE_VERSION, f"Invalid update version {level} for feature {name}. {why}")


def _response(request: UpdateFeaturesRequest, error: Errors, message: str | None, *, with_results: bool) -> UpdateFeaturesResponse.Body:
    results: list[UpdateFeaturesResponse.Result.Body] = []
    if with_results and error is Errors.NONE:
        # Kafka sets the error message to "NONE" on success.
        results = [{"feature": update.feature, "error_code": error, "error_message": "NONE"} for update in request.feature_updates]
    return {"throttle_time": 0, "error_code": error, "error_message": message, "results": results}


def error_response(request: UpdateFeaturesRequest, error: Errors, message: str | None, version: int) -> UpdateFeaturesResponse.Body:
    """Build a response with a single error that applies to all updates."""
    if error is Errors.INVALID_UPDATE_VERSION:
        message = f"The update failed for all features since the following feature had an error: {message}"
    return _response(request, error, message, with_results=False)
