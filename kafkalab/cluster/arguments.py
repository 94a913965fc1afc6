"""Argument type checks that give clearer messages than Python's own errors."""

from types import UnionType
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable

SHOWN_MAX: Final = 80
_EXPECTED: Final = translatable("{name} must be of type {kind}, not {value}.")


def check_types(refusal: type[HostError], kind: type | UnionType, /, **arguments: object) -> None:
    """Check that all arguments have the expected type. On the first mismatch, raise the exception class given as ``refusal``.

    A bool is not accepted as a number.
    """
    for name, value in arguments.items():
        if not isinstance(value, kind) or (isinstance(value, bool) and kind is not bool):
            names = (allowed.__name__.replace("NoneType", "None") for allowed in getattr(kind, "__args__", [kind]))
            raise refusal(_EXPECTED.format(name=name, kind=" | ".join(names), value=repr(value)[:SHOWN_MAX]))


def setting_text(value: object) -> str:
    """Format a config value as Kafka does. Scripts may pass values such as ``True`` or ``9000``."""
    return str(value).lower() if isinstance(value, bool) else str(value)
