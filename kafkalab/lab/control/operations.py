"""The operations of the HTTP API, derived from the command and query definitions."""

import inspect
import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final

import msgspec

from kafkalab.cluster.command import Command, Kind
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.interface import QUERIES
from kafkalab.cluster.queries.serialization import arguments_type, result_type
from kafkalab.cluster.query import Query, queries_of
from kafkalab.lab.control.contract import API_VERSION
from kafkalab.lab.control.queries import ControlQueries

PREFIX: Final = f"/v{API_VERSION}"
CONTROL_QUERIES: Final = queries_of(ControlQueries)


@dataclass(frozen=True)
class Operation:
    """A command or query exposed by the HTTP API."""

    definition: Command | Query

    @property
    def name(self) -> str:
        """The name of the Python method."""
        return self.definition.name

    @property
    def verb(self) -> str:
        """The operation's name on the ``kafkalab ctl`` command line."""
        return self.name.replace("_", "-")

    @property
    def kind(self) -> str:
        """The group that the operation belongs to: ``commands``, ``waits`` or ``queries``."""
        if isinstance(self.definition, Command):
            return "commands"
        return "waits" if self.name.startswith("wait_") else "queries"

    @cached_property
    def fields(self) -> Mapping[str, msgspec.structs.FieldInfo]:
        """The arguments in declaration order, keyed by name."""
        return {field.name: field for field in msgspec.structs.fields(arguments_type(self.definition))}

    @property
    def has_simple_arguments(self) -> bool:
        """Whether all required arguments can be written in a URL or on a command line."""
        types = (msgspec.inspect.type_info(field.type) for field in self.fields.values() if field.required)
        return self.kind == "commands" or not any(isinstance(info, msgspec.inspect.StructType | msgspec.inspect.ListType) for info in types)

    @property
    def post_path(self) -> str:
        """The URL path for calling this operation with its arguments in a JSON body."""
        return f"{PREFIX}/commands/{self.name}" if self.kind == "commands" else f"{PREFIX}/{self.name}"

    @property
    def get_path(self) -> str | None:
        """The path template of a read-only query, with a segment for each required argument. None if only POST is supported."""
        if isinstance(self.definition, Command) or not self.definition.is_read_only or not self.has_simple_arguments:
            return None
        return self.post_path + "".join(f"/{{{name}}}" for name, field in self.fields.items() if field.required)

    @property
    def result_type(self) -> Any:
        """The JSON type of the result, or ``bytes`` for a download."""
        return result_type(self.definition)

    @property
    def description(self) -> str:
        """The method's docstring as Markdown, without the list of parameters."""
        return self._docstring.partition("\n:")[0].strip()

    @property
    def summary(self) -> str:
        """The first sentence of the description."""
        return " ".join(self.description.split()).partition(". ")[0].removesuffix(".")

    @property
    def argument_descriptions(self) -> dict[str, str]:
        """The argument descriptions, keyed by name. They come from the method's docstring. Network endpoint arguments get a default
        description, and other undocumented arguments are omitted.
        """
        parameters = self.definition.parameters if isinstance(self.definition, Command) else ()
        endpoints = {parameter.name: "a node ID, `clients` or `zookeeper`." for parameter in parameters if parameter.kind is Kind.PARTY}
        documented = re.findall(r"^:param (\w+): (.*(?:\n .*)*)", self._docstring, re.MULTILINE)
        return endpoints | {name: " ".join(text.split()) for name, text in documented}

    @property
    def _docstring(self) -> str:
        return re.sub(r":\w+:`(?:~[\w.]+\.)?", "`", inspect.getdoc(self.definition.method) or "").replace("``", "`")


_DEFINITIONS: Final[Mapping[str, Command | Query]] = {**COMMANDS, **QUERIES, **CONTROL_QUERIES}
OPERATIONS: Final = {name: Operation(definition) for name, definition in _DEFINITIONS.items()}
