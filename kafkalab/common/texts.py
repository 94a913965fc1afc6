"""Helpers that make user-facing strings translatable, and that sanitize external text before it is logged."""

from collections.abc import Callable, Iterable, Mapping


class Translatable(str):
    """An English string that remembers its template and placeholder values, so that the UI can translate it.

    In the log, the CLI and the Python API, it behaves like an ordinary string. The template survives ``pickle``, ``str(text)``,
    ``str(error)`` and insertion into another template. An f-string, ``+`` or any other ``str`` method returns a plain string without the
    template.
    """

    __slots__ = ("meaning", "template", "values")

    template: str
    meaning: str
    values: Mapping[str, str | float] | None
    """The values of the template's placeholders, or None until :meth:`format` has been called."""

    def format(self, /, *args: object, **values: object) -> Translatable:
        """Fill in the template's named placeholders. Numbers are stored as they are, and other values are converted to strings."""
        kept = {name: value if isinstance(value, int | float) else str(value) for name, value in values.items()}
        text = Translatable(self.template.format(*args, **kept))
        text.template, text.meaning, text.values = self.template, self.meaning, kept
        return text

    def __str__(self) -> str:
        return self


def translatable(text: str, meaning: str = "") -> str:
    """Mark a string or template for the translation catalogs. The UI translates it when it is displayed.

    :param meaning: disambiguates identical English strings that need different translations.
    """
    marked = Translatable(text)
    marked.template, marked.meaning, marked.values = text, meaning, None
    return marked


def joined(parts: Iterable[object], separator: str = ", ") -> str:
    """Like ``separator.join``, but the parts remain translatable. Empty parts are skipped."""
    values = {f"part{number}": part for number, part in enumerate(parts) if part not in ("", None)}
    template = separator.join(f"{{{name}}}" for name in values)
    return translatable(template).format(**values)


def counted(count: int, noun: str, spec: str = "") -> str:
    """Format a count and a noun, such as ``1 seed`` or ``2 seeds``. The noun must have a regular plural. Use this only for text that is not
    translated.
    """
    return f"{count:{spec}} {noun}{'' if count == 1 else 's'}"


def edited(text: str, edit: Callable[[str], str]) -> str:
    """Apply ``edit`` to the placeholder values of a translatable string, for example to replace ids with names. For a plain string, apply
    ``edit`` to the whole string.
    """
    if not isinstance(text, Translatable):
        return edit(text)
    if text.values is None:
        return text
    return text.format(**{name: edited(value, edit) if isinstance(value, str) else value for name, value in text.values.items()})


def abridged(text: str, length_max: int) -> str:
    """Cut the middle out of a long text. An error message often ends with its reason.

    The end starts with a whole word, because masking would not recognize the rest of a secret value.
    """
    if len(text) <= length_max:
        return text
    longest_end = text[len(text) - (length_max - 1) // 2 :]
    _, space, end = longest_end.partition(" ")
    return f"{text[: length_max - 1 - len(space + end)]}…{space}{end}"


def one_line(text: str) -> str:
    """Replace line breaks and other non-printable characters with escape sequences such as ``\\n`` and ``\\x1b``."""
    return text if text.isprintable() else "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)
