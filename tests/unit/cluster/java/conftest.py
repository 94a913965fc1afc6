from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.fakes.java import JavaMachine, java_machine


@pytest.fixture
def machine(tmp_path: Path) -> Iterator[JavaMachine]:
    with java_machine(tmp_path) as made:
        yield made
