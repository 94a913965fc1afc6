"""Finds the schema registry of a running KafkaLab cluster, so that commands can decode records without the user having to specify the
registry.
"""

import json
import os
from typing import Final

from kafkalab.lab.control.client import ControlClient, ControlError
from kafkalab.lab.control.discovery import lab_at
from kafkalab.records.formats import RegistryAddress

TIMEOUT_S: Final = 10.0


def registry_of(bootstrap: str) -> RegistryAddress | None:
    """Return the schema registry address of the KafkaLab cluster that has a broker at ``bootstrap``. Return None if there is no such
    cluster or its registry is disabled.
    """
    config = _from_control_api(bootstrap) or _from_environment(bootstrap)
    if not config.get("url"):
        return None
    user, _, password = config.get("basic.auth.user.info", "").partition(":")
    return RegistryAddress(config["url"], user, password)


def _from_control_api(bootstrap: str) -> dict[str, str]:
    if (lab := lab_at(bootstrap)) is None:
        return {}
    try:
        with ControlClient.of(lab).open("schema_registry", timeout_s=TIMEOUT_S) as response:
            return dict(json.load(response))
    except ControlError:
        return {}


def _from_environment(bootstrap: str) -> dict[str, str]:
    """Read the environment variables set by the pytest fixture. They apply only to the cluster that ``KAFKA_BOOTSTRAP_SERVERS`` points
    to.
    """
    if bootstrap != os.environ.get("KAFKA_BOOTSTRAP_SERVERS"):
        return {}
    return {
        "url": os.environ.get("SCHEMA_REGISTRY_URL", ""),
        "basic.auth.user.info": os.environ.get("SCHEMA_REGISTRY_BASIC_AUTH_USER_INFO", ""),
    }
