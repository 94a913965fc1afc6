"""Uses a container image's name and tag to determine which software and Kafka version the image contains."""

import re
from typing import Final, NamedTuple

_BROKERS: Final = re.compile(
    r"(apache-|bitnami-|cp-|cp-enterprise-|docker-)?kafka(-native|-kraft|-docker|-broker|-arm64)?|cp-server|confluent-local"
)
_WITH_ZOOKEEPER: Final = re.compile(r"spotify/kafka|obsidiandynamics/kafka|.*/(fast-data-dev|kafka-zookeeper|kafka-lenses-dev)")
_TAGGED_AS_KAFKA: Final = ("apache", "bitnami", "bitnamilegacy", "bitnamisecure", "soldevelo", "ubuntu", "wurstmeister")
_CONFLUENT_RELEASES: Final = {3: (0, 10), 4: (1, 0), 5: (2, 0), 6: (2, 6), 7: (3, 0), 8: (4, 0)}
"""Maps each Confluent Platform major version to the Kafka version included in its first release.

Each later Confluent minor release increments the Kafka minor version by one.
"""
_LAST_WURSTMEISTER_RELEASE: Final = (2, 8)
BITNAMI_PREFIX: Final = "KAFKA_CFG_"
_WITHOUT_BITNAMI_PREFIX: Final = ("apache", "confluentinc", "debezium", "strimzi", "ubuntu", "wurstmeister")
_NEEDS_BITNAMI_PREFIX: Final = re.compile(r"KAFKA_(SSL_|SASL_|LISTENER_NAME_|AUTHORIZER_|SUPER_USERS|ALLOW_EVERYONE_)")
"""Matches security configs without the prefix. Bitnami's image accepts only some general configs in that form."""
_VERSION: Final = r"(\d{1,2})\.(\d{1,2})"


class Image(NamedTuple):
    """An image reference without its registry and digest."""

    vendor: str
    name: str
    tag: str

    @classmethod
    def parse(cls, reference: str) -> Image:
        """Parse a reference such as ``docker.io/bitnami/kafka:3.6``."""
        *_, vendor, last = f"/{reference.lower().partition('@')[0]}".split("/")
        return cls(vendor, *last.partition(":")[::2])

    @property
    def has_broker(self) -> bool:
        """Whether the image is known to contain a Kafka broker."""
        return bool(_BROKERS.fullmatch(self.name)) or self.bundles_zookeeper or self.is_redpanda

    @property
    def is_redpanda(self) -> bool:
        """Whether the image contains Redpanda, which KafkaLab replaces with a Kafka broker."""
        return self.name == "redpanda"

    @property
    def is_bitnami(self) -> bool:
        """Whether the image is Bitnami's, or a known copy of it."""
        return self.vendor.startswith(("bitnami", "soldevelo")) or self.name.startswith("bitnami-")

    def ignores(self, variable: str) -> bool:
        """Whether the image is known not to read a variable that other images read. A custom image may follow any convention."""
        if self.is_bitnami:
            return bool(_NEEDS_BITNAMI_PREFIX.match(variable))
        return variable.startswith(BITNAMI_PREFIX) and (self.vendor in _WITHOUT_BITNAMI_PREFIX or self.name.startswith("cp-"))

    @property
    def is_apicurio(self) -> bool:
        """Whether the image runs Apicurio Registry."""
        return bool(re.fullmatch(r"apicurio-registry(-mem|-sql|-kafkasql)?", self.name))

    @property
    def bundles_zookeeper(self) -> bool:
        """Whether the image runs ZooKeeper in the same container as the broker."""
        return bool(_WITH_ZOOKEEPER.fullmatch(f"{self.vendor}/{self.name}"))

    @property
    def bundles_registry(self) -> bool:
        """Whether the image runs a schema registry in the same container as the broker."""
        return self.name in ("fast-data-dev", "kafka-lenses-dev")

    @property
    def kafka_release(self) -> tuple[int, int] | None:
        """The image's Kafka version as (major, minor), or None if it cannot be determined from the tag."""
        if match := re.search(rf"(?:kafka-|^2\.1[0-3]-){_VERSION}", self.tag):  # tag formats used by the Strimzi and wurstmeister images
            return int(match[1]), int(match[2])
        if (match := re.match(_VERSION, self.tag)) is None:
            if self.vendor in _TAGGED_AS_KAFKA and (last := {"2": (2, 8), "3": (3, 9)}.get(self.tag.partition("-")[0])):
                return last
            return _LAST_WURSTMEISTER_RELEASE if self.vendor == "wurstmeister" else None
        major, minor = int(match[1]), int(match[2])
        if self.name.startswith(("cp-", "confluent-")) and major in _CONFLUENT_RELEASES:
            kafka_major, first_minor = _CONFLUENT_RELEASES[major]
            return kafka_major, first_minor + minor
        return (major, minor) if self.vendor in _TAGGED_AS_KAFKA else None
