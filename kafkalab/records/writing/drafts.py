"""Generates records from a draft, which holds the key, value and headers that the user entered."""

from collections.abc import Callable
from dataclasses import dataclass
from itertools import count
from typing import NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, open_format
from kafkalab.records.writing.producer import NewRecord
from kafkalab.records.writing.sending import Records
from kafkalab.records.writing.templates import Template, Turn


class Typed(NamedTuple):
    text: str
    choice: FormatChoice = FormatChoice(FormatKind.TEXT)


Content = Typed | bytes | None
"""The key or value of a record to produce: text to encode, bytes to send unchanged, or None for null."""


@dataclass(frozen=True, slots=True)
class Draft:
    key: Content
    value: Content
    headers: tuple[tuple[str, Content], ...] = ()
    partition: int | None = None
    timestamp_ms: int | None = None
    is_template: bool = False

    def records(self) -> Records:
        """Generate records indefinitely. May block while a schema is loaded.

        :raises FormatError: if a field cannot be encoded. The message names the field.
        """
        key = self._encoder(self.key, translatable("Key: {reason}"), is_key=True)
        value = self._encoder(self.value, translatable("Value: {reason}"))
        headers = [(name, self._encoder(content, translatable("Header {name}: {reason}"), name)) for name, content in self.headers]
        for index in count():
            turn = Turn(index)
            yield NewRecord(
                key(turn), value(turn), tuple((name, encode(turn)) for name, encode in headers), self.partition, self.timestamp_ms
            )

    def _encoder(self, content: Content, failure: str, name: str = "", *, is_key: bool = False) -> Callable[[Turn], bytes | None]:
        if not isinstance(content, Typed):
            return lambda turn: content
        chosen = open_format(content.choice)
        template: Template | None = None

        def encode(turn: Turn) -> bytes:
            nonlocal template
            try:
                if self.is_template and template is None:
                    template = Template(content.text)
                text = content.text if template is None else template.render(turn)
                if is_key:
                    turn.key = text
                return chosen.encode(text)
            except FormatError as error:
                raise FormatError(failure.format(name=name, reason=error)) from None

        return encode
