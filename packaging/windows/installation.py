"""Installs, updates and removes the Windows build under Wine."""

from pathlib import Path
from typing import Final

import bundle
from journey import USER
from trial import require, until
from windows import wine
from windows.wine import Program

HOME: Final = wine.DRIVE_C / "users" / USER
PROGRAM: Final = HOME / "AppData" / "Local" / "Programs" / "KafkaLab"
DATA: Final = HOME / "AppData" / "Local" / "kafkalab"
SETUP_TIMEOUT_S: Final = 1_800.0
"""This is long because the installer writes and removes thousands of files one by one."""


def install(setup: Path, *options: str, program: Path = PROGRAM) -> None:
    """Run the installer silently, and adapt the installation to Wine.

    :param program: the directory in which the installation is expected.
    """
    wine.make_stand_ins(bundle.WINDOWS.folder / "python")
    status = Program(setup, "/S", *options).end(SETUP_TIMEOUT_S)
    require(status == 0, f"the installer exited with status {status}")
    require((program / "KafkaLab.exe").exists(), f"KafkaLab is not in {program}")
    require(bool(start_menu_entries()), "the Start menu entry is missing")
    wine.adapt_numpy(program / "python")
    remove_wmi(program / "python")


def remove_wmi(python: Path) -> None:
    """Remove the module with which Python asks for the system's name. Wine 8 crashes on that query, and Python works without the module."""
    (python / "DLLs" / "_wmi.pyd").unlink()


def update(setup: Path) -> None:
    """Check that an update replaces KafkaLab's files."""
    before = set(PROGRAM.rglob("*"))
    module = PROGRAM / "python" / "Lib" / "site-packages" / "kafkalab" / "version.py"
    module.write_text("of an older version", encoding="utf-8")
    install(setup)
    require("__version__" in module.read_text(encoding="utf-8"), "the update did not replace a file")
    require(set(PROGRAM.rglob("*")) == before, "the update changed the set of installed files")


def uninstall() -> None:
    """Uninstall KafkaLab but keep its data."""
    Program(PROGRAM / "uninstall.exe", "/S").end(SETUP_TIMEOUT_S)
    until(lambda: not PROGRAM.exists(), f"{PROGRAM} was not removed")
    require(not start_menu_entries(), "the Start menu entry was not removed")


def start_menu_entries() -> list[Path]:
    """KafkaLab's shortcuts."""
    return list((HOME / "AppData" / "Roaming").rglob("KafkaLab.lnk"))


def files_of_user() -> dict[Path, bytes]:
    """The app's cluster, settings and log files."""
    return {path: path.read_bytes() for path in DATA.rglob("*") if path.is_file()}
