"""Helpers for the extra test cases in ``make thorough``. That target runs the usual tests with more seeds and examples, and also
includes the slowest variants.
"""

from collections.abc import Collection
from typing import Any

import pytest


def thorough(*values: Any, id: str | None = None) -> Any:
    """Create a parametrized test case that runs only under ``make thorough``."""
    return pytest.param(*values, marks=pytest.mark.thorough, id=id)


def thorough_except(cases: Collection[Any], *kept: Any) -> list[Any]:
    """Return single-value test cases. Those that are not in ``kept`` run only under ``make thorough``."""
    assert all(case in cases for case in kept), f"not all of {kept} are cases"
    return [case if case in kept else thorough(case) for case in cases]
