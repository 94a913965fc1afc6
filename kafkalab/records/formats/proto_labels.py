"""Reads the label of a field descriptor. Protobuf 5 has only ``label``, and Protobuf 7 has only ``is_repeated`` and ``is_required``."""

from typing import Any, Final

from google.protobuf.descriptor import FieldDescriptor as Field

_HAS_ONLY_LABEL: Final = not hasattr(Field, "is_repeated")


def is_repeated(field: Any) -> bool:
    return bool(field.label == Field.LABEL_REPEATED if _HAS_ONLY_LABEL else field.is_repeated)


def is_required(field: Any) -> bool:
    return bool(field.label == Field.LABEL_REQUIRED if _HAS_ONLY_LABEL else field.is_required)
