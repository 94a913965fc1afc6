"""Reads a dataclass's field types as they are written, for tests that fill in a sample value for each type."""

import dataclasses
from annotationlib import Format, get_annotations


def written_types(cls: type) -> dict[str, str]:
    """Return the source text of each field's annotation, including those of inherited fields."""
    written = {name: text for base in reversed(cls.__mro__) for name, text in get_annotations(base, format=Format.STRING).items()}
    return {field.name: written[field.name] for field in dataclasses.fields(cls)}
