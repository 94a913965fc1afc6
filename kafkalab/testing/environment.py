"""The environment variables that tell an application under test where its cluster is."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.control.discovery import TOKEN_VARIABLE, URL_VARIABLE

if TYPE_CHECKING:
    from kafkalab.host.cluster import LocalCluster

BOOTSTRAP: Final = "{bootstrap}"


def parse_variables(texts: Iterable[str]) -> dict[str, str]:
    """Parse ``NAME`` or ``NAME=TEMPLATE`` arguments into a mapping from variable name to template.

    :raises ValueError: when a name is invalid.
    """
    templates = {"KAFKA_BOOTSTRAP_SERVERS": BOOTSTRAP}
    for text in texts:
        name, has_template, template = (part.strip() for part in text.partition("="))
        if len(name.replace(",", " ").split()) != 1:
            raise ValueError(f"Invalid variable {text!r}. Use NAME or NAME=TEMPLATE, such as BROKER_URL=kafka://{BOOTSTRAP}.")
        templates[name] = template if has_template else BOOTSTRAP
    return templates


def variables_of(cluster: LocalCluster, templates: Mapping[str, str]) -> dict[str, str]:
    """Return the environment variables for a running cluster. Unknown placeholders are left unchanged, so a template may contain JSON."""
    host, _, port = cluster.bootstrap_servers.split(",")[0].rpartition(":")
    variables = cluster.client_environment()
    # If the control API is off, clear any inherited control API variables. Otherwise, the application could inject faults into a different
    # KafkaLab cluster.
    if cluster.control_url or URL_VARIABLE in os.environ:
        variables |= {URL_VARIABLE: cluster.control_url, TOKEN_VARIABLE: cluster.control_token}
    if cluster.zookeeper_connect:
        variables["KAFKA_ZOOKEEPER_CONNECT"] = cluster.zookeeper_connect
    if cluster.schema_registry_url:
        variables |= {f"SCHEMA_REGISTRY_{key.upper().replace('.', '_')}": value for key, value in cluster.schema_registry_config().items()}
    for worker in (process for process in cluster.java_programs.values() if process.url):
        variables.setdefault("KAFKA_CONNECT_URL", worker.url)
    values = {"bootstrap": cluster.bootstrap_servers, "host": host, "port": port, "cluster_id": cluster.cluster_id, **variables}
    values |= {"zookeeper": cluster.zookeeper_connect} if cluster.zookeeper_connect else {}
    for name, template in templates.items():
        variables[name] = re.sub(r"\{(\w+)\}", lambda found: values.get(found[1], found[0]), template)
    return variables
