"""Tests that KafkaLab says what to do on a Mac that is too old for an installed package. The Mac and the packages are faked."""

import platform
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from kafkalab.__main__ import main
from kafkalab.cli.display import no_display
from kafkalab.common.old_macos import too_old_for_engine, too_old_for_window
from tests.packaging.mach_o_samples import binary, universal

DARWIN = {12: "21.6.0", 13: "22.6.0", 14: "23.6.0", 15: "24.6.0", 26: "25.0.0"}
OLDER_PYTHON = "uv run --python 3.14 kafkalab"
QT, RE2 = "PySide6/QtCore.abi3.so", "re2/_re2.cpython-315-darwin.so"

FakeMac = Callable[[int, str, bytes], None]


@pytest.fixture
def fake_mac(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeMac:
    def fake(macos: int, name: str, content: bytes) -> None:
        path = tmp_path / name
        path.parent.mkdir()
        path.write_bytes(content)
        path.with_name("__init__.py").write_text("raise AssertionError('the package was imported')", encoding="utf-8")
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.delitem(sys.modules, path.parent.name, raising=False)
        monkeypatch.setattr(platform, "system", lambda: "Darwin")
        monkeypatch.setattr(platform, "release", lambda: DARWIN[macos])
        monkeypatch.setattr(platform, "machine", lambda: "arm64")

    return fake


def test_the_window_names_the_python_whose_qt_runs(fake_mac: FakeMac) -> None:
    fake_mac(15, QT, universal(x86_64=binary(13), arm64=binary(26)))
    advice = no_display({"QT_QPA_PLATFORM": "offscreen"})
    assert advice is not None and "requires macOS 26, but this Mac has macOS 15" in advice and OLDER_PYTHON in advice


@pytest.mark.parametrize("required", [15, 26])
def test_where_no_qt_runs_the_advice_is_a_headless_cluster(fake_mac: FakeMac, required: int) -> None:
    fake_mac(14, QT, binary(required))
    advice = no_display({"QT_QPA_PLATFORM": "offscreen"}, "up --headless")
    assert advice is not None and advice.endswith("kafkalab up --headless") and OLDER_PYTHON not in advice


@pytest.mark.parametrize(
    ("macos", "content"),
    [(15, binary(15)), (26, binary(15)), (26, binary(26)), (15, binary(26)[:40])],
    ids=["15", "newer", "26", "damaged"],
)
def test_a_qt_that_is_not_too_new_is_left_to_load(fake_mac: FakeMac, macos: int, content: bytes) -> None:
    fake_mac(macos, QT, content)
    assert too_old_for_window("serve") is None


def test_a_qt_that_is_too_new_does_not_stop_a_headless_cluster(fake_mac: FakeMac) -> None:
    fake_mac(15, QT, binary(26))
    assert too_old_for_engine() is None


@pytest.mark.parametrize(("macos", "advice"), [(14, OLDER_PYTHON), (13, OLDER_PYTHON), (12, "requires macOS 13 or newer")])
def test_a_command_stops_before_it_loads_an_re2_that_is_too_new(
    fake_mac: FakeMac, monkeypatch: pytest.MonkeyPatch, macos: int, advice: str
) -> None:
    fake_mac(macos, RE2, binary(15))
    with monkeypatch.context() as patch, pytest.raises(SystemExit) as ended:
        patch.setattr("kafkalab.__main__.block_hypothesis", lambda: None)
        patch.setattr(sys, "platform", "darwin")
        patch.setattr(sys, "argv", ["kafkalab", "--version"])
        main()
    assert "google-re2 requires macOS 15" in str(ended.value.code) and advice in str(ended.value.code)
