"""The errors that the registry returns to its clients."""

from enum import IntEnum
from typing import Final


class Code(IntEnum):
    """The error codes of Confluent's REST API. The first three digits are the HTTP status."""

    SUBJECT_NOT_FOUND = 40401
    VERSION_NOT_FOUND = 40402
    SCHEMA_NOT_FOUND = 40403
    SUBJECT_SOFT_DELETED = 40404
    SUBJECT_NOT_SOFT_DELETED = 40405
    VERSION_SOFT_DELETED = 40406
    VERSION_NOT_SOFT_DELETED = 40407
    NO_SUBJECT_CONFIG = 40408
    NO_SUBJECT_MODE = 40409
    INCOMPATIBLE = 409
    INVALID_SCHEMA = 42201
    INVALID_VERSION = 42202
    INVALID_LEVEL = 42203
    INVALID_MODE = 42204
    NOT_PERMITTED = 42205
    STILL_REFERENCED = 42206
    INVALID_SUBJECT = 42208
    SCHEMA_TOO_LARGE = 42209
    STORE_FAILED = 50001
    STORE_TIMED_OUT = 50002


class RegistryError(Exception):
    """Raised when a registry request fails. ``code`` is a :class:`Code`, or an HTTP status if no code applies."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = int(code)

    @property
    def status(self) -> int:
        """The HTTP status."""
        return int(str(self.code)[:3])


REJECTIONS: Final = (Code.INCOMPATIBLE, Code.INVALID_SCHEMA, Code.SCHEMA_TOO_LARGE, Code.NOT_PERMITTED)
"""The errors that a registration gets because of its schema."""
