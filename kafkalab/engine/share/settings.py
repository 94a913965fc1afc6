"""The share group configs that partition leaders apply."""

import re
from typing import Any, Final, NamedTuple

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.config.group_config import group_config_values
from kafkalab.engine.metadata.image import CONFIG_GROUP, MetadataImage

DEAD_LETTERS_FROM: Final = 2
"""The first ``share.version`` that supports dead-letter topics (KIP-1191)."""
_UNITS_MS: Final = {"D": 86_400_000, "H": 3_600_000, "M": 60_000, "S": 1_000}


class DeliverySettings(NamedTuple):
    lock_duration_ms: int = 30_000
    delivery_limit: int = 5
    locks_max: int = 2_000  # the maximum size of the in-flight window (end offset minus start offset)
    offset_reset: str = "latest"
    reads_committed: bool = False
    may_renew: bool = True
    dead_letter_topic: str = ""  # empty if the group has no dead-letter topic
    copies_records: bool = False  # whether records in the dead-letter topic include the original key and value
    ignored_dead_letter_topic: str = ""  # the configured dead-letter topic, if it is ignored because share.version is too low

    @property
    def reset_duration_ms(self) -> int:
        """Return the duration from an offset reset strategy of the form ``by_duration:PnDTnHnMn.nS``. The value was already validated when
        the config was set.
        """
        parts = re.findall(r"([\d.]+)([DHMS])", self.offset_reset.upper().replace(",", "."))
        return int(sum(float(number) * _UNITS_MS[unit] for number, unit in parts))


def delivery_settings(config: BrokerConfig, image: MetadataImage, group_id: str) -> DeliverySettings:
    values: dict[str, Any] = group_config_values(config, image.config(CONFIG_GROUP, group_id))
    has_dead_letters = image.features.get("share.version", 0) >= DEAD_LETTERS_FROM
    topic = values["errors.deadletterqueue.topic.name"]
    return DeliverySettings(
        lock_duration_ms=values["share.record.lock.duration.ms"],
        delivery_limit=values["share.delivery.count.limit"],
        locks_max=values["share.partition.max.record.locks"],
        offset_reset=values["share.auto.offset.reset"],
        reads_committed=values["share.isolation.level"] == "read_committed",
        may_renew=values["share.renew.acknowledge.enable"],
        dead_letter_topic=topic if has_dead_letters else "",
        ignored_dead_letter_topic="" if has_dead_letters else topic,
        copies_records=values["errors.deadletterqueue.copy.record.enable"],
    )
