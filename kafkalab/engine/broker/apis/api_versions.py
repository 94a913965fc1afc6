"""ApiVersions, versions 0 to 5: returns the APIs and versions that this listener supports.

v1 adds the throttle time. v2 sends the response before throttling the client. v3 is flexible, and adds the client software name to the
request and features to the response (KIP-511, KIP-584). v4 also returns features with a minimum level of 0 (KAFKA-17011). v5 identifies the
cluster and node that the client expects to reach (KIP-1242).
"""

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.peers import release_for
from kafkalab.engine.broker.services import ControllerServices, Services
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import KRAFT_VERSION_FEATURE, SUPPORTED_FEATURES
from kafkalab.engine.protocol.apis import ApiKey, ApiSpec, served, served_on_zookeeper
from kafkalab.engine.telemetry.identity import is_built_in, library_name

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ApiVersionsRequest, ApiVersionsResponse

_NO_NODE: Final = -1
_SOFTWARE: Final = re.compile(r"[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?")


def _api_keys(specs: Iterable[ApiSpec]) -> list[ApiVersionsResponse.ApiKey.Body]:
    return [{"api_key": spec.key, "min_version": spec.advertised_min_version, "max_version": spec.max_version} for spec in specs]


_ON_BROKER: Final = _api_keys(served(on_controller=False))
_ON_CONTROLLER: Final = _api_keys(served(on_controller=True))
_ON_ZOOKEEPER: Final = _api_keys(served_on_zookeeper())

authorize = anyone


def handle(services: Services, ctx: RequestContext, request: ApiVersionsRequest) -> ApiVersionsResponse.Body:
    """Return the APIs supported by the listener that received the request."""
    release = None if isinstance(services, ControllerServices) else release_for(services.release, ctx.client_id)
    if release is not None and ctx.version > (own := release.specs[ApiKey.API_VERSIONS]).max_version:
        # The request version is too new for the emulated release, so send the error in a version 0 response (KIP-511).
        ctx.version = 0
        return {"error_code": Errors.UNSUPPORTED_VERSION, "api_keys": _api_keys([own])}
    if ctx.version >= 3:
        name, version = request.client_software_name, request.client_software_version
        if not _SOFTWARE.fullmatch(name) or not _SOFTWARE.fullmatch(version):
            return error_response(request, Errors.INVALID_REQUEST, None, ctx.version)
        ctx.connection.software_name = library_name(name)
        ctx.connection.software_version = version
        ctx.connection.is_built_in = is_built_in(name)
    if (request.cluster_id is None) != (request.node_id == _NO_NODE):
        return error_response(request, Errors.INVALID_REQUEST, None, ctx.version)
    if _is_misrouted(services, request):
        return error_response(request, Errors.REBOOTSTRAP_REQUIRED, None, ctx.version)
    if services.raft is None:
        # A ZooKeeper-mode cluster has no feature levels.
        return {"api_keys": _ON_ZOOKEEPER if release is None else _api_keys(release.specs.values()), "finalized_features_epoch": 0}
    lowest = 0 if ctx.version >= 4 else 1
    features: list[ApiVersionsResponse.SupportedFeature.Body] = [
        {"name": name, "min_version": low, "max_version": high} for name, (low, high) in SUPPORTED_FEATURES.items() if low >= lowest
    ]
    levels = dict(services.image.features)
    if services.raft.kraft_version > 0:
        # Add kraft.version separately. Its level is stored in a control record, which is not part of the metadata image.
        levels[KRAFT_VERSION_FEATURE] = services.raft.kraft_version
    finalized: list[ApiVersionsResponse.FinalizedFeature.Body] = [
        {"name": name, "max_version_level": level, "min_version_level": level} for name, level in sorted(levels.items())
    ]
    api_keys = _ON_CONTROLLER if isinstance(services, ControllerServices) else _ON_BROKER
    if release is not None:
        api_keys = _api_keys(release.specs.values())
        features = [feature for feature in features if release.has_feature(feature["name"])]
        finalized = [feature for feature in finalized if release.has_feature(feature["name"])]
    return {
        "api_keys": api_keys,
        "supported_features": features,
        "finalized_features_epoch": services.image.offset,
        "finalized_features": finalized,
    }


def _is_misrouted(services: Services, request: ApiVersionsRequest) -> bool:
    """Whether the request was intended for a different node. As in Kafka, only brokers check this."""
    if request.cluster_id is None or isinstance(services, ControllerServices):
        return False
    return (request.cluster_id, request.node_id) != (services.cluster_id, services.node_id)


def error_response(request: ApiVersionsRequest, error: Errors, message: str | None, version: int) -> ApiVersionsResponse.Body:
    """Build an error response."""
    return {"error_code": error, "api_keys": []}
