"""Keeps the locale that Python has chosen for itself away from the user's programs."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Final

import psutil

_VARIABLE: Final = "LC_CTYPE"
_COERCED_VALUES: Final = ("C.UTF-8", "C.utf8", "UTF-8")
"""In the C locale, Python sets the variable to one of these (PEP 538)."""


def without_coerced_locale(inherited: Mapping[str, str]) -> dict[str, str]:
    """Return this process's environment with the ``LC_CTYPE`` that the process was started with."""
    environment = dict(inherited)
    if environment.get(_VARIABLE) in _COERCED_VALUES:
        with suppress(psutil.Error, OSError):
            # The system keeps the initial environment.
            initial = psutil.Process().environ()
            del environment[_VARIABLE]
            if _VARIABLE in initial:
                environment[_VARIABLE] = initial[_VARIABLE]
    return environment
