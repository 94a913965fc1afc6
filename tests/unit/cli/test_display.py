"""Tests for starting the app without a display."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from kafkalab.cli import display, qt_libraries
from kafkalab.cli.display import no_display, no_qt

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="other systems always have a display")


def test_a_missing_display_is_named_with_advice() -> None:
    for environment, reason in (
        ({}, "DISPLAY is not set"),
        ({"DISPLAY": ":4711", "QT_QPA_PLATFORM": "xcb"}, "The display :4711 is not responding"),
    ):
        refusal = no_display(environment)
        assert refusal is not None and reason in refusal and "kafkalab serve" in refusal


def test_the_advice_names_the_command_that_needs_no_display() -> None:
    assert no_display({}, "exec").endswith("kafkalab exec")


def test_other_platforms_need_no_x_server() -> None:
    assert no_display({"QT_QPA_PLATFORM": "offscreen"}) is None
    assert no_display({"WAYLAND_DISPLAY": "wayland-0"}) is None


@pytest.mark.integration
def test_a_library_that_qt_cannot_load_is_named_without_a_traceback(tmp_path: Path) -> None:
    (tmp_path / "libEGL.so.1").touch()
    environment = os.environ | {"LD_LIBRARY_PATH": str(tmp_path), "QT_QPA_PLATFORM": "offscreen"}
    command = [sys.executable, "-m", "kafkalab", "app", "--port", "0", "--data-dir", str(tmp_path / "cluster")]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == 1
    assert "Qt cannot be loaded" in done.stderr and "libEGL.so.1" in done.stderr and "Traceback" not in done.stderr


@pytest.mark.integration
@pytest.mark.parametrize("has_apt", [True, False])
def test_all_missing_libraries_are_named_at_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, has_apt: bool, snapshot: str) -> None:
    listing = ("libEGL.so.1 => not found", "libc.so.6 => /lib/libc.so.6", "libxcb-cursor.so.0 => not found", "libEGL.so.1 => not found")
    for name in ("ldd", "apt-get")[: 1 + has_apt]:
        (tmp_path / name).write_text("#!/bin/sh\n" + "".join(f"echo '{line}'\n" for line in listing), encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(display, "_is_reachable", lambda name: True)
    assert no_display({"DISPLAY": ":0"}) is None, "the Linux package loads its own copies, which ldd does not see"
    monkeypatch.setattr(qt_libraries, "X11_PLUGIN", "__init__.py")
    assert no_display({"DISPLAY": ":0"}) == no_qt(ImportError(name="QtGui")) == snapshot
