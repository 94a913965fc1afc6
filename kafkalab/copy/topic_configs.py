"""Chooses the replication factor and configs for topics on the target cluster. Each new topic is checked with a validate-only request."""

import math
from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Setting, broker_value, describe_broker_defaults, describe_topic
from kafkalab.client.errors import BrokerError
from kafkalab.client.partition_requests import checked
from kafkalab.client.topics import creation_request
from kafkalab.common.texts import translatable
from kafkalab.copy.bookmarks import Bookmark
from kafkalab.copy.plan import CopiedTopic, CopyOptions, config_text
from kafkalab.copy.sides import CopyError
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS, TOPIC_SYNONYMS
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.log.config import LONG_MAX
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateTopicsResponse

MIN_ISR: Final = "min.insync.replicas"
UNCLEAN_ELECTION: Final = "unclean.leader.election.enable"
CLEANUP_POLICY: Final = "cleanup.policy"
RETENTION_MS: Final = "retention.ms"
TIMESTAMP_TYPE: Final = "message.timestamp.type"
FUTURE_LIMIT: Final = "message.timestamp.after.max.ms"
ANY_TIMESTAMP: Final = {
    TIMESTAMP_TYPE: "CreateTime",
    "message.timestamp.before.max.ms": str(LONG_MAX),
    "message.timestamp.difference.max.ms": str(LONG_MAX),
    FUTURE_LIMIT: str(LONG_MAX),
}
"""The config values that make a topic accept and preserve every timestamp."""
LIMITS: Final = (RETENTION_MS, "retention.bytes", "max.message.bytes")
RECORD_CONFIGS: Final = (CLEANUP_POLICY, TIMESTAMP_TYPE, *LIMITS)
"""The configs that determine which records a topic accepts and retains."""
SOURCE_ONLY: Final = ("leader.replication.throttled.", "follower.replication.throttled.", "remote.", "local.retention.")
"""Prefixes of configs that refer to the source's brokers or tiered storage."""
REJECTIONS: Final = (Errors.POLICY_VIOLATION, Errors.INVALID_CONFIG, Errors.INVALID_REPLICATION_FACTOR)
PRODUCTION_REPLICAS: Final = 3


class TargetDefaults(NamedTuple):
    replication_factor: int
    configs: Mapping[str, str]
    lists_all_configs: bool = False


def limit(value: str) -> float:
    """Parse a size or time limit, where -1 means unlimited."""
    return math.inf if int(value) < 0 else int(value)


def values_of(described: Mapping[str, Setting]) -> dict[str, str]:
    return {key: setting.value for key, setting in described.items() if setting.value is not None}


def _is_less_durable(key: str, value: str, default: str) -> bool:
    if key == MIN_ISR:
        return int(value) < int(default)
    if key in ("flush.messages", "flush.ms"):
        return int(value) > int(default)
    return key == UNCLEAN_ELECTION and (value, default) == ("true", "false")


class ConfigPlanner:
    def __init__(self, target: KafkaClient, brokers: Collection[int], options: CopyOptions, notes: list[str]) -> None:
        self._target, self._brokers, self._options, self._notes = target, brokers, options, notes
        self._defaults: TargetDefaults | None = None

    def plan_new(self, topic: CopiedTopic, source: Mapping[str, Setting]) -> dict[str, str]:
        """Choose the replication factor and configs for a new topic, and return its effective configs.

        :raises CopyError: if the target rejects the topic.
        """
        defaults = self._read_defaults(topic)
        self._choose_replicas(topic, defaults)
        self._choose_overrides(topic, source, defaults)
        try:
            effective = {**defaults.configs, **topic.settings, **self._validate(topic, topic.settings)}
        except BrokerError as error:
            if error.error not in REJECTIONS:
                raise
            text = translatable(
                "The target rejected topic {topic} ({error}). Adjust the topic's settings with --config, --drop-config or "
                "--replication-factor."
            )
            raise CopyError(text.format(topic=topic.name, error=error)) from error
        for key in RECORD_CONFIGS:
            if key in source and key in effective and key not in topic.settings and not self._options.drops(key):
                self._inherit(topic, source[key], effective[key])
                effective[key] = topic.settings.get(key, effective[key])
        self._relax_timestamps(topic, values_of(source), effective, topic.settings)
        return effective

    def plan_existing(self, topic: CopiedTopic, source: Mapping[str, Setting], bookmarks: Collection[Bookmark]) -> list[str]:
        """Add a note to the copy plan that lists the configs that differ between the source topic and an existing target topic.

        Return the note in a list if the differences make the copy incomplete. Differences in the two clusters' defaults do not count. The
        plan temporarily changes the target topic's configs only if an earlier copy created that topic.
        """
        described = describe_topic(self._target, topic.name)
        values, effective = values_of(source), values_of(described)
        overrides = {key: setting.own_value for key, setting in described.items()}
        if any(bookmark.is_created for bookmark in bookmarks):
            self._relax_timestamps(topic, values, effective, overrides)
            for bookmark in bookmarks:
                # The progress saved by older KafkaLab versions does not include the original config values. Fall back to the source topic's
                # values, as those versions did.
                originals = values if bookmark.restore is None else bookmark.restore
                for key, relaxed in ANY_TIMESTAMP.items():
                    if overrides.get(key) == relaxed and originals.get(key, relaxed) != relaxed:
                        topic.restore[key] = originals[key]
        wanted = {key: value for key, value in values.items() if key in RECORD_CONFIGS or source[key].own_value is not None}
        wanted = {key: value for key, value in wanted.items() if not self._options.drops(key)} | dict(self._options.config)
        if different := {
            key: effective[key] for key in wanted if effective.get(key, wanted[key]) != wanted[key] and key not in topic.restore
        }:
            self._note(topic, translatable("{topic} keeps its existing configs on the target: {configs}"), configs=config_text(different))
            chosen = {key for side in (source, described) for key in side if side[key].own_value is not None}
            if any(key in self._options.config or (key in chosen and not key.startswith(SOURCE_ONLY)) for key in different):
                return self._notes[-1:]
        return []

    def _note(self, topic: CopiedTopic, text: str, **values: object) -> None:
        self._notes.append(text.format(topic=topic.name, **values))

    def _dry_run(self, topic: CopiedTopic, replicas: int, configs: Mapping[str, str]) -> CreateTopicsResponse.Topic:
        """Send a validate-only CreateTopics request.

        Even a validate-only request counts against the controller mutation quota. The request therefore asks for only one partition, unless
        a topic policy requires more.
        """
        target = self._target

        def attempt(partitions: int) -> CreateTopicsResponse.Topic:
            body = creation_request(target, topic.name, partitions, replicas, configs)
            body["validate_only"] = True
            return target.retry(lambda: checked(target.send(target.controller(), ApiKey.CREATE_TOPICS, body).topics[0]))

        try:
            return attempt(1)
        except BrokerError as error:
            if error.error is not Errors.POLICY_VIOLATION or topic.partitions == 1:
                raise
        return attempt(topic.partitions)

    def _validate(self, topic: CopiedTopic, configs: Mapping[str, str]) -> dict[str, str]:
        """Ask the target cluster to validate a topic, and return the topic's effective configs. Brokers before Kafka 2.4 do not return any
        configs.
        """
        result = self._dry_run(topic, topic.replication_factor, configs)
        return {config.name: config.value for config in result.configs or () if config.value is not None}

    def _read_defaults(self, topic: CopiedTopic) -> TargetDefaults:
        if self._defaults is None:
            # Ignore the error if the dry run is rejected. The target's topic creation policy might forbid topics that have no config
            # overrides.
            with suppress(BrokerError):
                result = self._dry_run(topic, self._options.replication_factor or -1, {})
                if configs := {config.name: config.value or "" for config in result.configs or ()}:
                    self._defaults = TargetDefaults(result.replication_factor, configs, lists_all_configs=True)
        return self._defaults or self._read_broker_defaults(topic)

    def _read_broker_defaults(self, topic: CopiedTopic) -> TargetDefaults:
        with suppress(BrokerError):
            if factor := broker_value(self._target, min(self._brokers), "default.replication.factor"):
                values = values_of(describe_broker_defaults(self._target))
                names = {key: synonyms[0].broker_name for key, synonyms in TOPIC_SYNONYMS.items()}
                return TargetDefaults(int(factor), {key: values[name] for key, name in names.items() if name in values})
        replicas = min(PRODUCTION_REPLICAS, len(self._brokers))
        text = translatable("{topic}: the target does not report its defaults. Assuming a default replication factor of {count}.")
        self._note(topic, text, count=replicas)
        return TargetDefaults(replicas, {MIN_ISR: str(max(1, replicas - 1)), UNCLEAN_ELECTION: "false"})

    def _choose_replicas(self, topic: CopiedTopic, defaults: TargetDefaults) -> None:
        if self._options.replication_factor:
            topic.replication_factor = self._options.replication_factor
            return
        original = topic.replication_factor
        wanted = max(original, int(defaults.configs.get(MIN_ISR) or 1))
        topic.replication_factor = max(defaults.replication_factor, min(wanted, len(self._brokers)))
        if not original:
            text = translatable("{topic}: the source does not report its replicas, so the replication factor is {new}.")
            self._note(topic, text, new=topic.replication_factor)
        elif topic.replication_factor < original:
            text = translatable("{topic}: the replication factor is lowered from {old} to {new} because the target has too few brokers.")
            self._note(topic, text, old=original, new=topic.replication_factor)
        elif topic.replication_factor > original:
            text = translatable("{topic}: the replication factor is raised from {old} to {new} to match the target's defaults.")
            self._note(topic, text, old=original, new=topic.replication_factor)

    def _choose_overrides(self, topic: CopiedTopic, source: Mapping[str, Setting], defaults: TargetDefaults) -> None:
        options = self._options
        for key, setting in source.items():
            value, default = setting.own_value, defaults.configs.get(key)
            if value is None or options.decides(key):
                continue
            if key.startswith(SOURCE_ONLY) or (defaults.lists_all_configs and default is None):
                self._note(topic, translatable("{topic}: {key}={value} does not apply to the target and is skipped."), key=key, value=value)
            elif default and _is_less_durable(key, value, default):
                text = translatable(
                    "{topic}: {key}={value} is skipped because the target's default provides stronger durability. To set it anyway, "
                    "use --config."
                )
                self._note(topic, text, key=key, value=value)
            else:
                topic.settings[key] = value
        default_min_isr = int(defaults.configs.get(MIN_ISR) or 1)
        lowest = topic.replication_factor if options.replication_factor else max(topic.replication_factor, default_min_isr)
        if int(topic.settings.get(MIN_ISR, default_min_isr)) > lowest and not options.decides(MIN_ISR):
            topic.settings[MIN_ISR] = str(lowest)
            self._note(topic, translatable("{topic}: min.insync.replicas is lowered to {count}."), count=lowest)
        topic.settings.update(options.config)

    def _inherit(self, topic: CopiedTopic, setting: Setting, default: str) -> None:
        """Copy an inherited config (one that the source topic gets from its brokers) to the target topic.

        The value is skipped if it is a built-in default, or if it would lower a limit on the target.
        """
        key, value = setting.name, setting.value
        if value is None or value == default or (key in LIMITS and limit(value) <= limit(default)):
            return
        # Compare the value with Kafka's default instead of relying on the config source. Brokers report the source as "default" even if the
        # value comes from log.retention.hours.
        if value == TOPIC_CONFIGS[key].default:
            text = translatable(
                "{topic}: {key} changes from {value} to {default}, which is the target's default. Use --config to set a different value."
            )
            self._note(topic, text, key=key, value=value, default=default)
            return
        try:
            self._validate(topic, topic.settings | {key: value})
        except BrokerError as error:
            if error.error not in REJECTIONS:
                raise
            text = translatable("{topic}: the inherited config {key}={value} is skipped because the target rejects it ({error}).")
            self._note(topic, text, key=key, value=value, error=error)
        else:
            topic.settings[key] = value
            text = translatable("{topic}: {key}={value} comes from the source's broker config. Use --drop-config to skip it.")
            self._note(topic, text, key=key, value=value)

    def _relax_timestamps(
        self, topic: CopiedTopic, source: Mapping[str, str], effective: Mapping[str, str], overrides: Mapping[str, str | None]
    ) -> None:
        if not any(topic.ranges.values()):
            return
        for key, relaxed in ANY_TIMESTAMP.items():
            if effective.get(key, relaxed) == relaxed or self._options.drops(key):
                continue
            # Topics can reject timestamps that are too far in the future. Relax this limit only if it is stricter on the target than on the
            # source. The records met the source's limit when they were written, so they still meet it now.
            if key != FUTURE_LIMIT or int(effective[key]) < int(source.get(key, relaxed)):
                topic.suspended[key] = relaxed
                topic.restore[key] = overrides.get(key)
        if topic.suspended:
            text = translatable("{topic}: to preserve timestamps, these configs are overridden until the copy finishes: {configs}")
            self._note(topic, text, configs=config_text(topic.suspended))
