"""The environment variables that tell an application under test where its cluster is."""

import os
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from kafkalab.cluster.runs.environment import BOOTSTRAP, DEFAULT_TEMPLATES, ClusterEnvironment
from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE

if TYPE_CHECKING:
    from kafkalab.lab.cluster import LocalCluster


def parse_variables(texts: Iterable[str]) -> dict[str, str]:
    """Parse ``NAME`` or ``NAME=TEMPLATE`` arguments into a mapping from variable name to template.

    :raises ValueError: when a name is invalid.
    """
    templates = dict(DEFAULT_TEMPLATES)
    for text in texts:
        name, has_template, template = (part.strip() for part in text.partition("="))
        if len(name.replace(",", " ").split()) != 1:
            raise ValueError(f"Invalid variable {text!r}. Use NAME or NAME=TEMPLATE, such as BROKER_URL=kafka://{BOOTSTRAP}.")
        templates[name] = template if has_template else BOOTSTRAP
    return templates


def cluster_environment(cluster: LocalCluster) -> ClusterEnvironment:
    """Return the environment of a cluster in this process."""
    # Imported lazily, because kafkalab run needs this module but no cluster.
    from kafkalab.cluster.local.environment import environment_of

    # If the control API is off, clear any inherited control API variables. Otherwise, the application could inject faults into a different
    # KafkaLab cluster.
    has_control_variables = cluster.control_url or URL_VARIABLE in os.environ
    return environment_of(
        cluster, {URL_VARIABLE: cluster.control_url, TOKEN_VARIABLE: cluster.control_token} if has_control_variables else {}
    )


def variables_of(cluster: LocalCluster, templates: Mapping[str, str]) -> dict[str, str]:
    """Return the environment variables for a running cluster. Unknown placeholders are left unchanged, so a template may contain JSON."""
    return cluster_environment(cluster).with_templates(templates)
