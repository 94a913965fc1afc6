"""What the control API and its clients agree on. ``kafkalab ctl`` imports this module for every call, so it must stay light."""

from typing import Final

from kafkalab.common.texts import translatable

API_VERSION: Final = 1
URL_VARIABLE: Final = "KAFKALAB_URL"
TOKEN_VARIABLE: Final = "KAFKALAB_TOKEN"
VERSION_MISMATCH: Final = translatable(
    "The cluster {name} runs KafkaLab {theirs} and cannot be controlled from KafkaLab {ours}. Use the same version for both."
)
