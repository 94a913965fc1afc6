"""Stops a node when the cluster uses a feature level that KafkaLab does not support."""

from collections.abc import Callable
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.features import METADATA_VERSION_FEATURE, SUPPORTED_FEATURES
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage

_UNKNOWN: Final = (0, 0)


class FeatureGuard:
    """A metadata publisher that checks whether this node supports the cluster's finalized feature levels.

    A controller checks every feature. A broker checks only ``metadata.version``, which determines the format of metadata records.
    """

    def __init__(self, fail: Callable[[str], None], *, is_controller: bool) -> None:
        """``fail`` is called with the reason when the node cannot continue."""
        self._fail = fail
        self._is_controller = is_controller

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Check that the changed feature levels are supported."""
        for name in delta.changed_features:
            level = image.features.get(name, 0)
            low, high = SUPPORTED_FEATURES.get(name, _UNKNOWN)
            matters = name == METADATA_VERSION_FEATURE or self._is_controller
            if level > 0 and matters and not low <= level <= high:
                text = translatable("the cluster uses {name} {level}, but this version of KafkaLab supports {low} to {high}")
                self._fail(text.format(name=name, level=level, low=low, high=high))
