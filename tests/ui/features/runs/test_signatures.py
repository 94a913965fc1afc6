"""Tests for recognizing the commands that this user's app has saved."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.ui.app.run_signatures import from_store, to_store
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.bridge.saved_items import SavedItems

SPEC = RememberedRun(application="billing", command=("python", "main.py"), directory="/project")


@pytest.fixture
def items(tmp_path: Path) -> SavedItems:
    return SavedItems(tmp_path / "own.json")


def test_an_own_command_is_approved_after_a_restart(items: SavedItems) -> None:
    assert from_store(to_store(SavedRun(SPEC), items), SavedItems(items.path)).is_approved


def test_another_users_command_is_not_approved(items: SavedItems, tmp_path: Path) -> None:
    to_store(SavedRun(SPEC), items)
    assert not from_store(to_store(SavedRun(SPEC), SavedItems(tmp_path / "other.json")), items).is_approved


@pytest.mark.parametrize(
    "edit",
    [{"command": ("python", "other.py")}, {"directory": "/other"}, {"variables": (("A", "1"),)}, {"log_path": "a"}, {"signature": "é"}],
)
def test_an_edited_command_is_not_approved(items: SavedItems, edit: dict[str, Any]) -> None:
    assert not from_store(replace(to_store(SavedRun(SPEC), items), **edit), items).is_approved


def test_saving_does_not_approve_a_command(items: SavedItems) -> None:
    assert not from_store(to_store(from_store(SPEC, items), items), items).is_approved
