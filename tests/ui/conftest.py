"""What every test of the window lives under."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QCoreApplication, QEvent


@pytest.fixture(autouse=True, scope="module")
def _closed_widgets_are_deleted() -> Iterator[None]:
    """Without a running event loop Qt keeps them, and each later change of theme styles thousands of them again."""
    yield
    if QCoreApplication.instance() is not None:
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)
