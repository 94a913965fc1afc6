"""Reads a cluster's feature levels (KIP-584) from ApiVersions responses, and upgrades them."""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, check
from kafkalab.client.quorum import ask_controller, upgrade_body
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import level_text, levels_to_raise
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ApiVersionsRequest, ApiVersionsResponse

API_VERSIONS_BODY: Final[ApiVersionsRequest.Body] = {"client_software_name": "kafkalab", "client_software_version": __version__}


class Feature(NamedTuple):
    """The range of levels that a node supports for a feature, and the feature's finalized level in the cluster."""

    name: str
    min_level: int
    max_level: int
    level: int

    def text(self, level: int) -> str:
        """Format a feature level in Kafka's notation."""
        return level_text(self.name, level)


def features_of(response: ApiVersionsResponse) -> list[Feature]:
    """Return the features in an ApiVersions response, sorted by name."""
    check(response.error_code)
    finalized = {feature.name: feature.max_version_level for feature in response.finalized_features}
    return sorted(
        Feature(feature.name, feature.min_version, feature.max_version, finalized.get(feature.name, 0))
        for feature in response.supported_features
    )


def describe_features(client: KafkaClient, node_id: int | None = None) -> list[Feature]:
    """Fetch the features from the given broker, or from any broker."""
    return client.retry(lambda: features_of(client.send(node_id, ApiKey.API_VERSIONS, API_VERSIONS_BODY)))


def upgrade_of(features: Iterable[Feature]) -> dict[str, int]:
    """Return the feature levels that an upgrade would set, keyed by feature name."""
    return levels_to_raise({feature.name: feature.level for feature in features})


def upgrade_features(client: KafkaClient) -> dict[str, int]:
    """Atomically upgrade the features to the levels that a new cluster would use.

    Wait until the brokers have applied the change, and return the upgraded features.
    """

    def confirm() -> None:
        for node_id in client.metadata(()).brokers:
            if upgrade_of(features_of(client.send(node_id, ApiKey.API_VERSIONS, API_VERSIONS_BODY))):
                raise BrokerError(Errors.REQUEST_TIMED_OUT, f"Broker {node_id} has not applied the new feature levels yet.")

    if levels := upgrade_of(describe_features(client)):
        ask_controller(client, ApiKey.UPDATE_FEATURES, upgrade_body(client, levels))
        client.retry(confirm)
    return levels
