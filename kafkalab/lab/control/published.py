"""Discovers a cluster through the URL of its control API. This is used for clusters that are not registered locally, such as a cluster in a
container.
"""

import json
import os
from typing import Final

from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE
from kafkalab.lab.control.discovery import RunningLab, normalized_addresses

PUBLISHED: Final = "published"
"""The ``source`` value for a cluster that was discovered by URL."""
RESPONSE_TIMEOUT_S: Final = 10.0


def published_lab_at(bootstrap_servers: str) -> RunningLab | None:
    """Return the cluster specified by ``KAFKALAB_URL`` and ``KAFKALAB_TOKEN``, provided that it advertises one of these broker addresses.

    :raises ControlError: if the cluster does not respond or rejects the token.
    """
    url, token = os.environ.get(URL_VARIABLE), os.environ.get(TOKEN_VARIABLE)
    if not url or not token:
        return None
    from kafkalab.lab.control.client import ControlClient

    wanted = normalized_addresses(bootstrap_servers)
    try:
        with ControlClient(url, token).open("info", timeout_s=RESPONSE_TIMEOUT_S) as response:
            info = json.load(response)
        for servers in info["listeners"].values():
            if wanted & normalized_addresses(servers):
                identity = {name: info[name] for name in ("name", "cluster_id", "version", "api_version")}
                return RunningLab(source=PUBLISHED, pid=0, started_ms=0, bootstrap_servers=servers, url=url, token=token, **identity)
    except ValueError, KeyError, TypeError, AttributeError:
        pass  # The response is not from a KafkaLab control API.
    return None
