"""Texts for people: those that the window translates keep their template, and those from outside are made safe for a log."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping


class Translatable(str):
    """An English text that remembers its template and values, so that the window can say it in another language.

    The log, the command line and the Python API see an ordinary string. The template survives ``pickle``, ``str(text)``,
    ``str(error)`` and being a value of another text. An f-string, ``+`` and the other methods of ``str`` lose it.
    """

    __slots__ = ("meaning", "template", "values")

    template: str
    meaning: str
    values: Mapping[str, str | float] | None
    """None until :meth:`format` has been called."""

    def format(self, /, *args: object, **values: object) -> Translatable:
        """The template with its named placeholders filled in. Numbers are kept, and any other value as its text."""
        kept = {name: value if isinstance(value, int | float) else str(value) for name, value in values.items()}
        text = Translatable(self.template.format(*args, **kept))
        text.template, text.meaning, text.values = self.template, self.meaning, kept
        return text

    def __str__(self) -> str:
        return self


def translatable(text: str, meaning: str = "") -> str:
    """Mark a text or template for the catalogs. The window translates it where it is shown.

    :param meaning: tells apart equal English texts that need different translations.
    """
    marked = Translatable(text)
    marked.template, marked.meaning, marked.values = text, meaning, None
    return marked


def joined(parts: Iterable[object], separator: str = ", ") -> str:
    """Like ``separator.join``, but the parts keep their templates. Empty parts are left out."""
    values = {f"part{number}": part for number, part in enumerate(parts) if part not in ("", None)}
    template = separator.join(f"{{{name}}}" for name in values)
    return translatable(template).format(**values)


def counted(count: int, noun: str, spec: str = "") -> str:
    """``1 seed``, ``2 seeds``: for English that is not translated, and a noun with a regular plural."""
    return f"{count:{spec}} {noun}{'' if count == 1 else 's'}"


def edited(text: str, edit: Callable[[str], str]) -> str:
    """A text with its values changed, such as ids replaced by names. A text without a template is changed as a whole."""
    if not isinstance(text, Translatable):
        return edit(text)
    if text.values is None:
        return text
    return text.format(**{name: edited(value, edit) if isinstance(value, str) else value for name, value in text.values.items()})


def one_line(text: str) -> str:
    """The text with escapes, such as ``\\n`` and ``\\x1b``, for line breaks and for other characters that are not printable."""
    return text if text.isprintable() else "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)
