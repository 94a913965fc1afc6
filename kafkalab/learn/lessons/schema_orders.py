"""Lesson commands that do the work of an Avro serializer, with the lesson's own schema registry."""

import json
import re
from contextlib import suppress
from typing import Any, Final
from urllib.parse import quote

from kafkalab.analysis.schema_ids import subject_of
from kafkalab.analysis.telemetry.schema_registry import SchemaRegistryKey
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.command import command, commands_of
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.identity import Declaration
from kafkalab.lab.workload.programs.roster import ProgramRoster
from kafkalab.learn.lessons.facts import Facts
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry, registry_at
from kafkalab.records.writing.drafts import Draft, Typed
from kafkalab.records.writing.sending import CLIENT_ID, RETRY_S, Sending

_USER_AGENT: Final = Declaration("serializer").software_name("avro")
"""The registry reports a built-in client's rejected schema only if the client names an application."""
_FIRST_PROBLEM: Final = re.compile(r"\([A-Z_]+\)\. (.+?) \([A-Z_]+, ")
_DEFAULT_TYPES: Final = {"null": type(None), "boolean": bool, "int": int, "long": int, "double": float, "string": str}


def registry_address(facts: Facts) -> RegistryAddress:
    """Return the address of the lesson's registry.

    :raises FormatError: if it is not running.
    """
    level = facts.view.get(SchemaRegistryKey())
    if level is None or not level.url:
        raise FormatError(translatable("The schema registry is not running."))
    if (login := facts.observer.login) is None:
        return RegistryAddress(level.url, cluster_id=level.cluster_id)
    try:
        return RegistryAddress(level.url, login.user, login.password_file.read_text("utf-8").strip(), level.cluster_id)
    except OSError as e:
        raise FormatError(str(e)) from e


def latest_version(facts: Facts, subject: str) -> dict[str, Any]:
    """Return the registry's entry for a subject's latest version.

    :raises FormatError: if there is none.
    """
    entry: dict[str, Any] | None = registry_at(registry_address(facts)).request(
        "GET", f"/subjects/{quote(subject, safe='')}/versions/latest"
    )
    if entry is None:
        raise FormatError(translatable("Subject {subject} has no versions.").format(subject=subject))
    return entry


def avro_field(name: str, type_names: str, default: str) -> dict[str, object]:
    """Build a field from a type such as ``null,string``, and a default in JSON. A string needs no quotes.

    :raises FormatError: if the default does not have the first type, as Avro before 1.12 requires. The registry would not check that.
    """
    types = type_names.split(",")
    field: dict[str, object] = {"name": name, "type": types if len(types) > 1 else types[0]}
    if default.strip():
        field["default"] = default
        with suppress(ValueError, RecursionError):
            field["default"] = json.loads(default)
        if type(field["default"]) is not _DEFAULT_TYPES.get(types[0]):
            text = translatable("In this lesson, the default must have the first of the field's types, which is {type}.")
            raise FormatError(text.format(type=types[0]))
    return field


class SchemaOrders:
    """Each command raises :class:`HostError` or :class:`FormatError` on failure."""

    def __init__(self, facts: Facts, roster: ProgramRoster) -> None:
        self._facts = facts
        self._roster = roster

    @command(translatable("Register the schema"), tip=translatable("Adds a version to a subject, if it is compatible."))
    def register_schema(self, subject: str, schema: str) -> None:
        """Register an Avro schema."""
        try:
            SchemaRegistry(registry_address(self._facts), user_agent=_USER_AGENT).register(subject, schema)
        except FormatError as e:
            # The whole message is too long for a step's card.
            if problem := _FIRST_PROBLEM.search(str(e)):
                raise FormatError(translatable("The registry rejected the schema. {reason}").format(reason=problem[1])) from e
            raise

    @command(translatable("Register the schema"), tip=translatable("Adds a version to a subject, if it is compatible."))
    def add_field(self, subject: str, name: str, type: str, default: str = "") -> None:
        """Register the subject's latest Avro record with another field, which replaces one of the same name."""
        schema = json.loads(latest_version(self._facts, subject)["schema"])
        if not isinstance(schema, dict) or schema.get("type") != "record":
            raise HostError(translatable("The schema of {subject} is not an Avro record.").format(subject=subject))
        others = [field for field in schema["fields"] if field["name"] != name]
        self.register_schema(subject, json.dumps({**schema, "fields": [*others, avro_field(name, type, default)]}))

    @command(translatable("Write to {topic}"), title=translatable("Write records"), tip=translatable("Uses the topic's latest schema."))
    def serialize(self, topic: str, value: str) -> None:
        """Write a JSON value in the registry's wire format."""
        schema_id = latest_version(self._facts, subject_of(topic, "value"))["id"]
        choice = FormatChoice(FormatKind.REGISTRY, registry=registry_address(self._facts), schema_id=schema_id)
        access = self._roster.access()
        try:
            with KafkaClient(
                access.bootstrap_servers, CLIENT_ID, timeout_s=RETRY_S, cancel=self._roster.closed, security=access.security
            ) as client:
                Sending(topic, Draft(None, Typed(value, choice)).records(), 1).run(client)
        except ClientError as e:
            raise HostError(translatable("Could not write to {topic}: {reason}").format(topic=topic, reason=e)) from e


SCHEMA_ORDERS: Final = commands_of(SchemaOrders)
