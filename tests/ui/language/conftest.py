from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab.ui.theme.translator import apply_language


@pytest.fixture
def korean(qapp: QApplication) -> Iterator[None]:
    apply_language(qapp, "ko")
    yield
    apply_language(qapp, "en")
