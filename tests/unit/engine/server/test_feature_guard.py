"""Tests that a node stops if it needs a feature level that KafkaLab does not support."""

import pytest

from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import FeatureLevelRecord
from kafkalab.engine.server.feature_guard import FeatureGuard


@pytest.mark.parametrize(
    ("name", "level", "is_controller", "why"),
    [
        ("metadata.version", 30, False, None),
        ("metadata.version", 34, False, "the cluster uses metadata.version 34, but this version of KafkaLab supports 7 to 33"),
        ("group.version", 1, True, None),
        ("group.version", 2, True, "the cluster uses group.version 2, but this version of KafkaLab supports 0 to 1"),
        ("group.version", 2, False, None),
        ("from.the.future", 1, False, None),
        ("from.the.future", 1, True, "the cluster uses from.the.future 1, but this version of KafkaLab supports 0 to 0"),
    ],
)
def test_an_unsupported_feature_level_stops_the_node(name: str, level: int, is_controller: bool, why: str | None) -> None:
    image, delta, failures = MetadataImage(), MetadataDelta(), list[str]()
    image.replay(FeatureLevelRecord(name=name, feature_level=level), delta, offset=0)
    FeatureGuard(failures.append, is_controller=is_controller).publish(delta, image)
    assert failures == ([] if why is None else [why])
