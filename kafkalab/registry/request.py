"""Parses the path, query parameters and body of a REST request."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from http import HTTPStatus
from typing import Final
from uuid import UUID

import msgspec

from kafkalab.common.switches import switch_value
from kafkalab.common.text_files import as_utf8
from kafkalab.registry.entries import AVRO, LATEST, NUMBER_MAX, Content, Json, without_nulls
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.notices import Notice
from kafkalab.registry.parsing import invalid_schema

DEPTH_MAX: Final = 32
"""The maximum JSON nesting depth of a request body. The schema is embedded in the body as a string, so its own nesting does not count."""
_INTEGER: Final = re.compile(r"-?[0-9]{1,10}")


@dataclass(frozen=True)
class Request:
    """One request. Its methods raise :class:`RegistryError` for invalid input, and unknown parameters are ignored.

    :param path: the decoded values of the route's placeholders.
    :param parameters: the name and value of each query parameter. A name can be repeated.
    :param notify: tells the user that the request was not handled as in Confluent's registry.
    """

    path: Mapping[str, str]
    parameters: Sequence[tuple[str, str]]
    body: bytes
    notify: Callable[[Notice], object] = lambda notice: None

    @cached_property
    def query(self) -> dict[str, str]:
        """The last value of each query parameter."""
        return dict(self.parameters)

    @property
    def subject(self) -> str:
        return self.path["subject"]

    @property
    def scope(self) -> str | None:
        """The subject that a config or mode request applies to, or None if the request applies to the whole registry."""
        return self.path.get("subject")

    @property
    def version(self) -> int:
        """The version number in the path, or ``LATEST``."""
        text = self.path["version"]
        number = LATEST if text.lower() == "latest" else parse_integer(text) or 0
        if number != LATEST and not 1 <= number <= NUMBER_MAX:
            raise RegistryError(
                Code.INVALID_VERSION,
                f"The specified version '{text}' is not a valid version id. Use 'latest' or a number from 1 to {NUMBER_MAX}.",
            )
        return number

    @property
    def guid(self) -> str | None:
        """The ``guid`` parameter, in its standard form."""
        try:
            return str(UUID(self.query["guid"])) if "guid" in self.query else None
        except ValueError:
            raise RegistryError(HTTPStatus.BAD_REQUEST, "The parameter 'guid' must be a UUID.") from None

    def values(self, name: str) -> list[str]:
        """Return all the values of a query parameter."""
        return [value for other, value in self.parameters if other == name]

    def flag(self, name: str) -> bool:
        """Whether a boolean query parameter is true."""
        if (is_on := switch_value(self.query.get(name, "false"))) is None:
            raise RegistryError(HTTPStatus.BAD_REQUEST, f"The parameter '{name}' must be true or false.")
        return is_on

    def page[T](self, items: list[T]) -> list[T]:
        """Apply the ``offset`` and ``limit`` parameters to a list."""
        offset, limit = (parse_integer(self.query.get(name) or "0") for name in ("offset", "limit"))
        if offset is None or limit is None:
            raise RegistryError(HTTPStatus.BAD_REQUEST, "The parameters 'offset' and 'limit' must be integers.")
        return items[max(offset, 0) :][: limit if limit > 0 else None]

    @cached_property
    def json(self) -> Json:
        """The JSON fields in the request body, with null fields removed."""
        return without_nulls(self.json_with_nulls)

    @cached_property
    def json_with_nulls(self) -> Json:
        """The JSON fields in the request body, which can be in any Unicode encoding."""
        try:
            fields = msgspec.json.decode(as_utf8(self.body), type=Json)
        except (msgspec.MsgspecError, ValueError, RecursionError) as e:
            raise RegistryError(HTTPStatus.BAD_REQUEST, f"The request body must be a JSON object: {e}") from None
        if _exceeds_depth(fields, DEPTH_MAX):
            raise RegistryError(HTTPStatus.BAD_REQUEST, "The request body is nested too deeply.")
        return fields

    @property
    def content(self) -> Content:
        """The schema in the request body."""
        if not isinstance(self.json.get("schema"), str):
            raise invalid_schema("The field 'schema' must be a string. Encode an Avro or JSON schema as a JSON string.")
        given = {name: value for name, value in self.json.items() if value != {}}
        try:
            return msgspec.convert({**given, "schemaType": given.get("schemaType") or AVRO}, Content, strict=False)
        except msgspec.ValidationError as e:
            raise invalid_schema(str(e)) from None

    def number(self, name: str) -> int | None:
        """Return the ``id`` or ``version`` in the body. Return None for 0 or -1, which clients send to let the registry choose the
        number.
        """
        number = parse_integer(str(self.json.get(name, 0)))
        if number is None or number > NUMBER_MAX:
            raise invalid_schema(f"The field '{name}' must be a number from 1 to {NUMBER_MAX}.")
        return number if number > 0 else None


def parse_integer(text: str) -> int | None:
    """Parse an integer of up to ten digits. Return None for any other text."""
    return int(text) if _INTEGER.fullmatch(text) else None


def _exceeds_depth(value: object, depth: int) -> bool:
    if not isinstance(value, dict | list):
        return False
    return depth == 0 or any(_exceeds_depth(child, depth - 1) for child in (value.values() if isinstance(value, dict) else value))
