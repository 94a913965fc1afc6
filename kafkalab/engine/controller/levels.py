"""The minimum metadata.version for each controller feature (KIP-778).

A feature stays disabled until the cluster reaches that version, because older nodes would be unable to read the feature's metadata records.
"""

from typing import Final

from kafkalab.engine.common.features import METADATA_VERSION, METADATA_VERSION_FEATURE
from kafkalab.engine.metadata.image import MetadataImage

SCRAM_SINCE: Final = 11
EPOCH_STAYS_ON_SHRINK_SINCE: Final = 12
"""The first metadata.version in which shrinking the ISR does not require a leader epoch bump (KAFKA-15021)."""
CONTROLLERS_REGISTER_SINCE: Final = 15
CORDONED_DIRECTORIES_SINCE: Final = 30
HOST_RANGES_SINCE: Final = 32
CONTROLLERS_UNREGISTER_SINCE: Final = 33


def metadata_version_of(image: MetadataImage) -> int:
    """The cluster's metadata.version, or the default for a new cluster if the log is empty."""
    return image.features.get(METADATA_VERSION_FEATURE, METADATA_VERSION)
