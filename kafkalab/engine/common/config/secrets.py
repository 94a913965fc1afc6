"""Decides which config values are hidden from captured requests, telemetry, recordings and the UI."""

import re
from typing import Final

from kafkalab.common.secret_names import NAME_END, STEMS
from kafkalab.engine.common.config.describe import is_sensitive_on_broker
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS

SOUNDS_SECRET: Final = re.compile(rf"{NAME_END}$|{STEMS}|credential|user\.info|private|keystore|hmac$|^SCRAM-", re.IGNORECASE)


def is_secret_config(name: str, *, of_broker: bool) -> bool:
    """Whether the value of a config must be hidden.

    The values of unknown broker configs are always hidden, because they may be plugin passwords. Other values are hidden only if the config
    name suggests a secret. This way, a user who misspells a topic config can still see the value.
    """
    if of_broker:
        return is_sensitive_on_broker(name)
    return SOUNDS_SECRET.search(name) is not None and name not in TOPIC_CONFIGS and is_sensitive_on_broker(name)
