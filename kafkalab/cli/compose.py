"""Implements ``--compose``, which merges a Compose file with the other command-line options and prints a report of the settings that were
used.
"""

import re
import shutil
import textwrap
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Final

import typer

from kafkalab.cluster.containers.compose.cluster import ComposeCluster, read_compose
from kafkalab.cluster.new_topics import parse_topics
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.settings import read_settings
from kafkalab.engine.common.config import ConfigError

_DEFINED_BY_FILE: Final = ("brokers", "controllers", "combined", "zookeeper", "secure")


def with_compose(
    options: ClusterOptions,
    given: Mapping[str, Any],
    default_config: Mapping[str, str],
    reader: Callable[..., ComposeCluster] | None = None,
) -> ClusterOptions:
    """Merge the cluster settings from the Compose files into the options, and print a report of those settings to stderr.

    :param reader: a function to call instead of :func:`read_compose`, with the same arguments.
    :raises ValueError: if a file is invalid, or an option conflicts with ``--compose``.
    :raises ConfigError: if a config on the command line is invalid.
    :raises HostError: if the resulting options are invalid.
    """
    if conflicts := [f"--{name}" for name in _DEFINED_BY_FILE if given[name] is not None and given[name] is not False]:
        raise ValueError(f"The Compose file defines the nodes and their listeners. Remove {', '.join(conflicts)}.")
    config = read_settings(given["config"] or (), given["config_file"])
    options = replace(options, config=config, topics=tuple(parse_topics(given["topic"] or ())))
    try:
        options, report = (reader or read_compose)(
            given["compose"],
            options,
            service=given["compose_service"],
            env_files=given["env_file"] or (),
            root=given["compose_root"],
            kafka_defaults=given["kafka_defaults"],
            extra_defaults=default_config,
        )
    except ConfigError as e:
        raise ValueError(str(e)) from None
    width = max(60, shutil.get_terminal_size((120, 24)).columns)
    wrapper = textwrap.TextWrapper(width, "  ", "    ", break_long_words=False, break_on_hyphens=False)
    for title, lines in report.sections().items():
        typer.echo("\n".join([f"{title}:", *(_wrapped(line, wrapper) for line in lines)]), err=True)
    return options


def _wrapped(line: str, wrapper: textwrap.TextWrapper) -> str:
    """Keep each suggested command on one line, so that it can be copied."""
    text, *commands = re.split(r"(?<=:)\s(?=kafkalab |rpk )", line, maxsplit=1)
    return "\n      ".join([wrapper.fill(text), *"".join(commands).splitlines()])
