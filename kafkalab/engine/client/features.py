"""The feature levels of a cluster (KIP-584), as ApiVersions reports them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.engine.client.errors import check
from kafkalab.engine.common.features import METADATA_VERSION_FEATURE
from kafkalab.engine.common.metadata_versions import metadata_version
from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ApiVersionsRequest, ApiVersionsResponse

API_VERSIONS_BODY: Final[ApiVersionsRequest.Body] = {"client_software_name": "kafkalab", "client_software_version": __version__}


class Feature(NamedTuple):
    """The levels that a node supports, and the one that the cluster has finalized."""

    name: str
    min_level: int
    max_level: int
    level: int

    def text(self, level: int) -> str:
        """A level as Kafka writes it: that of the metadata has the name of a release."""
        if self.name != METADATA_VERSION_FEATURE:
            return str(level)
        return version.name if (version := metadata_version(level)) else f"UNKNOWN {level}"


def features_of(response: ApiVersionsResponse) -> list[Feature]:
    """The features in a response, by name."""
    check(response.error_code)
    finalized = {one.name: one.max_version_level for one in response.finalized_features}
    return sorted(Feature(one.name, one.min_version, one.max_version, finalized.get(one.name, 0)) for one in response.supported_features)
