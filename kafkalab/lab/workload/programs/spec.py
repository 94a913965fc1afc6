"""The specification of a built-in client, and its validation."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple

from kafkalab.client.built_in_names import DEMO_APPLICATIONS
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.identity import Declaration
from kafkalab.lab.workload.programs.settings import SETTINGS, Kind, ProgramSetting

IDEMPOTENT_IN_FLIGHT_MAX: Final = 5
"""The limit on in-flight requests for an idempotent producer. Brokers track only this many recent batches per producer."""
_MESSAGE_MAX_BYTES: Final = 1_000_000
"""librdkafka's default value for ``message.max.bytes``."""
_NAME: Final = re.compile(r"(?!\.{1,2}$)[A-Za-z0-9._-]{1,249}")
_NUMBER: Final = re.compile(r"-?(\d{1,12}|\d{1,3}([\s,_]\d{3}){1,3})")
_TEXT_MAX: Final = 249


class ManualStep(NamedTuple):
    """Something that the user tells a manual consumer to do."""

    verb: Literal["poll", "commit", "seek"]
    offsets: Mapping[int, int] | None = None  # by partition; a commit defaults to the consumer's positions


@dataclass(frozen=True, slots=True)
class ProgramSpec:
    """The specification of a built-in producer or consumer for one topic."""

    name: str  # also used as the client id
    kind: Kind
    topic: str
    values: Mapping[str, str] = field(default_factory=dict)  # as entered by the user; omitted settings use their defaults

    @property
    def is_shared(self) -> bool:
        """Whether the client is a share consumer."""
        return self.kind == "consumer" and self.text("group.protocol") == "share"

    @property
    def is_manual(self) -> bool:
        """Whether the client is a consumer that the user operates step by step."""
        return self.kind == "consumer" and not self.is_shared and self.text("polling") == "manual"

    @property
    def user(self) -> str:
        """The user as whom the client logs in. Empty if it connects as the app does."""
        return "" if self.text("user") == "default" else self.text("user")

    @property
    def failing_text(self) -> str:
        """The text in the records that a consumer fails on and tries again. Empty for a share consumer, whose broker retries."""
        return self.text("fails_on") if self.kind == "consumer" and self.applies(SETTINGS["consumer"]["attempts"]) else ""

    @property
    def declaration(self) -> Declaration:
        """What the client tells the brokers about itself."""
        application = DEMO_APPLICATIONS.get(self.name, "")
        if self.is_manual:
            return Declaration(application, ("polled-by-hand",))
        # The demo has more consumers than partitions.
        return Declaration(application, ("idle-on-purpose",) if application and self.kind == "consumer" else ())

    @property
    def value_bytes(self) -> int:
        """The size to which a producer pads its values; 0 if it does not pad them."""
        return self.number("value_bytes") if self.text("content") == "json" else 0

    @property
    def topics(self) -> dict[str, str]:
        """The topics that the client needs, keyed by field name (``topic``, ``copy_to`` or ``failed_to``)."""
        copy_to = self.text("copy_to") if self.kind == "consumer" and not self.is_shared else ""
        outputs = {"copy_to": copy_to, "failed_to": self.text("failed_to") if self.failing_text else ""}
        return {"topic": self.topic, **{name: topic for name, topic in outputs.items() if topic}}

    def text(self, name: str) -> str:
        """The value of a setting."""
        return self.values.get(name, SETTINGS[self.kind][name].default).strip()

    def number(self, name: str) -> int:
        """The value of a numeric setting, which may contain thousands separators."""
        return int(re.sub(r"[\s,_]", "", self.text(name)))

    def applies(self, setting: ProgramSetting) -> bool:
        """Whether a setting applies, given the values of the other settings."""
        return setting.when(self.text)

    def client_settings(self) -> dict[str, str]:
        """The librdkafka config, without the bootstrap address. The spec must be valid."""
        used = [
            setting for setting in SETTINGS[self.kind].values() if not setting.label and self.applies(setting) and self.text(setting.name)
        ]
        settings = {setting.name: str(self.number(setting.name)) if setting.bounds else self.text(setting.name) for setting in used}
        # For a producer, raise message.max.bytes if necessary, so that librdkafka does not reject large records before they reach the
        # broker. For a consumer, lower it if necessary, because librdkafka requires it to be at most fetch.max.bytes.
        if self.kind == "producer":
            limit = max(_MESSAGE_MAX_BYTES, 2 * self.value_bytes)
        else:
            limit = min(_MESSAGE_MAX_BYTES, self.number("fetch.max.bytes"))
        if limit != _MESSAGE_MAX_BYTES:
            settings["message.max.bytes"] = str(limit)
        if self.kind == "producer" and self.number("transaction_records"):
            settings["transactional.id"] = self.name
            # librdkafka rejects timeouts longer than the transaction timeout.
            for name in ("delivery.timeout.ms", "socket.timeout.ms"):
                settings[name] = str(min(self.number(name), self.number("transaction.timeout.ms")))
        return {"client.id": self.name, **settings}

    def problems(self) -> dict[str, str]:
        """Validation errors, keyed by ``name``, ``topic`` or a setting name."""
        return dict(self._invalid_values()) or dict(self._producer_conflicts() if self.kind == "producer" else self._consumer_conflicts())

    def _invalid_values(self) -> Iterator[tuple[str, str]]:
        for name, topic in self.topics.items():
            if not _NAME.fullmatch(topic):
                yield name, translatable("Enter up to 249 ASCII letters, digits, dots, hyphens and underscores.")
        texts = {"name": self.name}
        for setting in filter(self.applies, SETTINGS[self.kind].values()):
            name, text = setting.name, self.text(setting.name)
            if setting.bounds is not None:
                low, high = setting.bounds
                if not _NUMBER.fullmatch(text) or not low <= self.number(name) <= high:
                    yield name, translatable("Enter a whole number from {low} to {high}.").format(low=f"{low:,}", high=f"{high:,}")
            elif not setting.choices:
                if text or not setting.is_optional:
                    texts[name] = text
            elif text not in setting.choices:
                yield name, translatable("Choose one of {choices}.").format(choices=", ".join(setting.choices))
        for name, text in texts.items():
            if not 0 < len(text) <= _TEXT_MAX or not text.isprintable():
                yield name, translatable("Enter a name of up to 249 printable characters.")

    def _producer_conflicts(self) -> Iterator[tuple[str, str]]:
        if self.text("enable.idempotence") == "true":
            needs = translatable("Idempotence requires {condition}. Change this setting, or set enable.idempotence to false.")
            if self.text("acks") != "all":
                yield "acks", needs.format(condition="acks=all")
            if not self.number("retries"):
                yield "retries", needs.format(condition="retries ≥ 1")
            if self.number("max.in.flight") > IDEMPOTENT_IN_FLIGHT_MAX:
                yield "max.in.flight", needs.format(condition=f"max.in.flight ≤ {IDEMPOTENT_IN_FLIGHT_MAX}")
        elif self.number("transaction_records"):
            yield "enable.idempotence", translatable("Transactions require {condition}.").format(condition="enable.idempotence=true")
        yield from self._below("linger.ms", "delivery.timeout.ms")
        if self.number("transaction_records"):
            yield from self._below("linger.ms", "transaction.timeout.ms")
        if self.value_bytes > 1024 * self.number("queue.buffering.max.kbytes"):
            yield (
                "queue.buffering.max.kbytes",
                translatable("The buffer is too small for a single value. Increase the buffer size or reduce the value size."),
            )

    def _consumer_conflicts(self) -> Iterator[tuple[str, str]]:
        if self.is_shared:
            return
        if self.text("group.protocol") == "classic":
            yield from self._below("heartbeat.interval.ms", "session.timeout.ms")
            if self.number("max.poll.interval.ms") < self.number("session.timeout.ms"):
                yield from self._below("session.timeout.ms", "max.poll.interval.ms")
        if self.is_manual and self.text("copy_to"):
            yield "copy_to", translatable("A consumer that is polled manually cannot copy records.")
        for name in ("copy_to", "failed_to"):
            if self.topics.get(name) == self.topic:
                yield name, translatable("The client would consume its own output. Choose another topic.")
        if self.text("copy_to") and self.text("enable.auto.commit") == "true":
            yield (
                "enable.auto.commit",
                translatable("Disable auto-commit. Otherwise, offsets could be committed before the records are copied."),
            )

    def _below(self, name: str, limit: str) -> Iterator[tuple[str, str]]:
        if self.number(name) >= self.number(limit):
            yield name, translatable("Enter a value less than {setting} (currently {value}).").format(setting=limit, value=self.text(limit))
