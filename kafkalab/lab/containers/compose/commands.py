"""Extracts topic definitions and config overrides from a Compose service's commands, without running them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import takewhile
from typing import Final

from kafkalab.engine.common.config import ConfigError
from kafkalab.lab.containers.compose.project import Service
from kafkalab.lab.containers.interpolation import interpolate

SCRIPT_LENGTH_MAX: Final = 100_000
LOOP_ITEMS_MAX: Final = 500
_TOPIC_COMMAND: Final = re.compile(r"kafka-topics(?:\.sh)?\s((?:(?!kafka-topics)[^;&|\n]){1,2000})")
_OPTION: Final = re.compile(r"--([a-z-]+)[=\s]+(?!--)([^\s;)]+)")
_LOOP: Final = re.compile(r"\bfor\s+(\w+)\s+in\s([^;]{1,5000}?)[;\s]+do\b")


def script_of(service: Service) -> str:
    """Return the text of a service's commands, without quotes, comments or line continuations."""
    text = "\n".join(" ".join(words) for words in service.commands)[:SCRIPT_LENGTH_MAX]
    text = "\n".join(line.strip() for line in text.splitlines() if not line.lstrip().startswith("#"))
    return re.sub(r"""\\?["']""", "", re.sub(r"\\\s|\n(?=--)", " ", text))


def options_of(service: Service) -> list[tuple[str, str]]:
    """Return the name and value of each long option in a service's commands. References to the container's environment variables are
    expanded.
    """
    return [(option, _expanded(value, service.variables)) for option, value in _OPTION.findall(script_of(service))]


def overrides_of(service: Service) -> dict[str, str]:
    """Return the configs in ``kafka-server-start.sh --override KEY=VALUE`` options."""
    pairs = (value.partition("=") for option, value in options_of(service) if option == "override")
    return {key: value for key, _, value in pairs}


def created_topics(service: Service) -> Iterator[tuple[str, str]]:
    """Yield the server address and topic definition from each ``kafka-topics --create`` command. The definition uses the same syntax as
    KafkaLab's ``--topic`` option.

    A ``for`` loop over a list of words is unrolled, and its loop variable is expanded. No other shell variables are expanded, so a topic
    definition that contains one is invalid.
    """
    script = script_of(service)
    loops = list(_LOOP.finditer(script))
    for command in _TOPIC_COMMAND.finditer(script):
        if "--create" not in command[1]:
            continue
        scopes = [service.variables]
        for loop in loops:
            if loop.end() <= command.start() and re.search(rf"\$\{{?{loop[1]}\b", command[1]):
                words = _expanded(loop[2], service.variables)
                if not re.search("[$`]", words):
                    scopes = [service.variables | {loop[1]: word} for word in words.split()[:LOOP_ITEMS_MAX]]
        for scope in scopes:
            pairs = [(option, _expanded(value, scope)) for option, value in _OPTION.findall(command[1])]
            options = dict(pairs)
            numbers = [options.get("partitions", "1" if "replication-factor" in options else ""), options.get("replication-factor", "")]
            configs = ",".join(value for option, value in pairs if option == "config")
            parts = [options.get("topic", "?"), *takewhile(lambda number: number not in ("", "-1"), numbers), configs]
            yield options.get("bootstrap-server", options.get("zookeeper", "")), ":".join(filter(None, parts))


def _expanded(text: str, variables: Mapping[str, str]) -> str:
    """Expand references to the container's environment variables. If any referenced variable is unknown, return the text unchanged."""
    unset: list[str] = []
    with suppress(ConfigError):
        result = interpolate(text, variables, "", unset.append)
        if not unset:
            return result
    return text
