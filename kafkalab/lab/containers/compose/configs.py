"""Reads broker configs from the Kafka services in a Compose file."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.engine.common.config import ZOOKEEPER_CONFIGS, ConfigError, find_definition, nearest_names
from kafkalab.engine.common.config.broker_config import check_kraft_bounds
from kafkalab.engine.common.config.providers import has_variable
from kafkalab.engine.common.config.without_effect import settings_without_effect
from kafkalab.engine.common.texts import translatable
from kafkalab.lab.containers.compose.commands import overrides_of
from kafkalab.lab.containers.compose.document import ComposeError
from kafkalab.lab.containers.compose.report import NAMES_SHOWN_MAX, Report
from kafkalab.lab.containers.compose.selection import Member
from kafkalab.lab.containers.variables import complete_settings, is_image_option, setting_name, setting_of
from kafkalab.lab.plan.listeners import BETWEEN_BROKERS, LISTENER_KEYS, PROTOCOL_BETWEEN_BROKERS
from kafkalab.lab.plan.settings import OWNED_KEYS, OWNED_ON_ZOOKEEPER, TYPO_SIMILARITY_MIN

_TOPOLOGY_KEYS: Final = (
    "broker.id",
    "node.id",
    "process.roles",
    "zookeeper.connect",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
)
_INTERNAL_KEYS: Final = (
    OWNED_KEYS | OWNED_ON_ZOOKEEPER | {BETWEEN_BROKERS, PROTOCOL_BETWEEN_BROKERS, "early.start.listeners", "control.plane.listener.name"}
)
_OUTSIDE_SUFFIXES: Final = (".location", ".file", ".url", ".path")
_SECURITY_KEY: Final = re.compile(r"(ssl|sasl|listener\.name|authorizer|principal)\..*|super\.users|.*\.policy\.class\.name")


class NodeConfigs(NamedTuple):
    """The Kafka configs for a single Compose service."""

    settings: dict[str, str]
    """The configs to apply. The container's listener configs are included too."""
    unavailable: list[str]
    """The names of the configs that were left out because they refer to a file or a host."""


def read_configs(member: Member, replaced: Collection[str], on_zookeeper: bool, report: Report) -> NodeConfigs:
    """Convert a service's environment variables to configs and validate them. Ignored variables are added to the report.

    :param replaced: the configs set on the command line. These override the values in the file.
    :raises ComposeError: if a value is invalid.
    """
    found = {name: setting_of(name, value, on_zookeeper) for name, value in member.variables.items() if not is_image_option(name)}
    found |= {key: (key, value) for key, value in overrides_of(member.service).items()}
    settings, unavailable = {}, []
    for name, setting in found.items():
        key, value = setting or (setting_name(name), "")
        definition = find_definition(key)
        if key in _TOPOLOGY_KEYS and (on_zookeeper or key not in OWNED_ON_ZOOKEEPER):
            continue
        if setting is None or key in _INTERNAL_KEYS:
            report.ignore(translatable("Container-only variables"), name)
        elif key in replaced:
            report.ignore(translatable("Overridden on the command line"), name)
        elif key in LISTENER_KEYS:
            settings[key] = value
        elif definition is None or (key in ZOOKEEPER_CONFIGS and not on_zookeeper):
            _report_unknown(name, key, report)
        elif key.endswith(_OUTSIDE_SUFFIXES) or has_variable(value):
            unavailable.append(key)
            report.ignore(translatable("Configs that reference files or hosts"), name)
        elif settings_without_effect({key: value}) and not _SECURITY_KEY.fullmatch(key):
            report.ignore(translatable("Configs that have no effect in KafkaLab"), name)
        else:
            try:
                definition.parse(value)
            except ConfigError as e:
                raise ComposeError(f"Service {member.service.name}, {name}: {e}") from None
            if on_zookeeper or _is_within_kraft_bounds(key, value, report):
                settings[key] = value
    return NodeConfigs(complete_settings(member.variables, settings, on_zookeeper), unavailable)


def _is_within_kraft_bounds(key: str, value: str, report: Report) -> bool:
    """Check a config value against Kafka 4's limits, which are stricter than Kafka 3's. Warn if the value is out of range."""
    try:
        check_kraft_bounds({key: value})
    except ConfigError as e:
        report.warn(
            translatable(
                "The value for {key} is not valid in Kafka 4, so it cannot be used in KRaft mode. The default is used instead. {reason}"
            ).format(key=key, reason=e)
        )
        return False
    return True


def _report_unknown(name: str, key: str, report: Report) -> None:
    category = translatable("Unknown or obsolete configs")
    is_shown = len(report.ignored.get(category, ())) < NAMES_SHOWN_MAX
    near = [other for other in nearest_names(key, likeness_min=TYPO_SIMILARITY_MIN) if other != key] if is_shown else []
    report.ignore(category, f"{name} ({near[0]}?)" if near else name)


def shared_configs(brokers: Sequence[Mapping[str, str]], report: Report) -> dict[str, str]:
    """Return the cluster-wide configs. These are the security configs, plus any configs that have the same value on all brokers."""
    shared: dict[str, str] = {}
    for settings in brokers:
        for key, value in settings.items():
            is_same = all(other.get(key) == value for other in brokers)
            if key not in LISTENER_KEYS and (is_same or _SECURITY_KEY.fullmatch(key)):
                shared.setdefault(key, value)
                if not is_same:
                    report.warn(
                        translatable("The brokers define different values for {key}. The first value is used for all brokers.").format(
                            key=key
                        )
                    )
    return shared


def own_configs(settings: Mapping[str, str], shared: Mapping[str, str]) -> dict[str, str]:
    """Return a node's own configs, i.e. those that differ from the cluster-wide configs."""
    return {
        key: value
        for key, value in settings.items()
        if shared.get(key) != value and key not in LISTENER_KEYS and not _SECURITY_KEY.fullmatch(key)
    }
