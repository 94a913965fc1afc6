"""The APIs, versions and features of older Kafka releases. A cluster can emulate one of these releases by exposing only that release's APIs
and features to clients.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cache
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.features import KRAFT_VERSION_FEATURE, METADATA_VERSION_FEATURE
from kafkalab.engine.protocol.apis import ApiKey, ApiSpec, served, served_on_zookeeper
from kafkalab.engine.protocol.names import UnknownName
from kafkalab.engine.protocol.release_table import CHANGES, RELEASES

_VERSION: Final = re.compile(r"(\d{1,3})(?:\.x|\.(\d{1,3})(?:\.\d+|\.x)?)?")
_FEATURES_SINCE: Final = {METADATA_VERSION_FEATURE: (3, 3), KRAFT_VERSION_FEATURE: (3, 9)}
_OTHER_FEATURES_SINCE: Final = (4, 0)
LAST_WITH_ZOOKEEPER: Final = "3.9"


@dataclass(frozen=True, slots=True)
class KafkaRelease:
    """The APIs and features of one Kafka release, limited to what KafkaLab supports."""

    name: str
    specs: Mapping[int, ApiSpec]

    def has_feature(self, feature: str) -> bool:
        """Whether this release advertises a feature to clients.

        Features from later releases must be hidden. For example, if ``transaction.version`` were advertised, producers would expect Produce
        versions that an older release does not support.
        """
        return _numbers(self.name) >= _FEATURES_SINCE.get(feature, _OTHER_FEATURES_SINCE)


@cache
def release_named(text: str) -> KafkaRelease:
    """Look up a release. Both ``3.6`` and ``3.6.2`` mean 3.6, and ``3.x`` means the last 3.x release.

    :raises UnknownName: when the release is unknown.
    """
    match = _VERSION.fullmatch(text.strip())
    near = RELEASES[-1]
    if match is not None:
        asked = (int(match[1]), 999 if match[2] is None else int(match[2]))
        near = max((name for name in RELEASES if _numbers(name) <= asked), key=_numbers, default=RELEASES[0])
        if _numbers(near) == asked or (match[2] is None and _numbers(near)[0] == asked[0]):
            return KafkaRelease(near, _specs(near))
    message = translatable("Unsupported Kafka version '{text}'. Did you mean {nearest}? Supported versions: {names}, 3.x and 4.x.")
    raise UnknownName(message.format(text=text, nearest=near, names=", ".join(RELEASES)))


def release_on_zookeeper(text: str | None) -> KafkaRelease:
    """Look up the Kafka release for a broker in ZooKeeper mode. If the named release does not support ZooKeeper, return the last release
    that does.
    """
    release = release_named(min(release_named(text or LAST_WITH_ZOOKEEPER).name, LAST_WITH_ZOOKEEPER, key=_numbers))
    specs = (release.specs.get(spec.key) if spec.on_broker else spec for spec in served_on_zookeeper())
    return KafkaRelease(release.name, {int(spec.key): spec for spec in specs if spec is not None})


def _numbers(name: str) -> tuple[int, ...]:
    return tuple(map(int, name.split(".")))


def _specs(release: str) -> dict[int, ApiSpec]:
    specs: dict[int, ApiSpec] = {}
    for spec in served(on_controller=False):
        low, high = [(0, -1), *(versions for since, versions in CHANGES[spec.name].items() if _numbers(since) <= _numbers(release))][-1]
        if low <= high:
            advertised = spec.advertised_min_version if spec.key is ApiKey.PRODUCE else low
            specs[int(spec.key)] = replace(spec, min_version=low, max_version=high, advertised_min_version=advertised)
    return specs
