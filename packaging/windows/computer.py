"""Wine as the journey's computer."""

from __future__ import annotations

import shutil
import sys
from pathlib import Path
from typing import Final

import bundle
from journey import Ended, Places
from keyboard import MAIN_WINDOW, Keyboard
from trial import Screen, done, require
from windows import installation, registry, wine
from windows.installation import DATA, HOME, PROGRAM
from windows.wine import Program

USERS_PATH: Final = ";".join(rf"%USERPROFILE%\도구\tool {number}" for number in range(50))
"""This is longer than the 1,024 characters of a string in NSIS."""
EXTENDED_PATH: Final = f"{USERS_PATH};{wine.windows_path(PROGRAM / 'bin')}"
OTHER_PYTHON: Final = wine.DRIVE_C / "Python313"
OTHER_VERSION: Final = "3.13"


class Windows:
    """Implements ``journey.Computer``."""

    tool_suffix = ""
    places = Places(home=HOME, log=DATA / "Logs" / "kafkalab.log", lesson_progress=DATA / "lesson-progress.json", cluster=DATA / "cluster")

    def __init__(self, setup: Path) -> None:
        self._setup = setup
        self._app: Program | None = None

    def install(self) -> None:
        registry.set_path(USERS_PATH)
        installation.install(self._setup, "/ADDTOPATH")
        registry.require_path(EXTENDED_PATH, "after the installation")
        done(f"the installer appended its entry to a PATH of {len(USERS_PATH)} characters")

    def update(self) -> None:
        kept = installation.files_of_user()
        installation.update(self._setup)
        require(installation.files_of_user() == kept, "the update changed clusters or settings")
        registry.require_path(EXTENDED_PATH, "after the update")

    def uninstall(self) -> None:
        kept = installation.files_of_user()
        installation.uninstall()
        require(installation.files_of_user() == kept, "uninstalling changed clusters or settings")
        registry.require_path(USERS_PATH, "after uninstalling")

    def install_python(self) -> str:
        target = bundle.WINDOWS
        extract = bundle.ROOT / "packaging" / "extract_cpython.py"
        bundle.fetch(sys.executable, extract, OTHER_VERSION, target.conda_platform, bundle.OLDEST_WINDOWS, OTHER_PYTHON)
        # Wine has its own Universal C Runtime, and conda finds its libraries only in an activated environment.
        for library in (*OTHER_PYTHON.rglob("ucrtbase.dll"), *OTHER_PYTHON.rglob("api-ms-*.dll")):
            library.unlink()
        for library in (OTHER_PYTHON / "Library" / "bin").glob("*.dll"):
            shutil.copy(library, OTHER_PYTHON / "DLLs")
        installation.remove_wmi(OTHER_PYTHON)
        where = ("--python-version", OTHER_VERSION, "--python-platform", target.platform, "--target", OTHER_PYTHON / "Lib/site-packages")
        bundle.fetch(sys.executable, "-m", "uv", "pip", "install", "-q", *bundle.TESTED_VERSIONS, *where, "confluent-kafka", refusal=1)
        return wine.windows_path(OTHER_PYTHON / "python.exe")

    def open_app(self, screen: Screen) -> None:
        (entry,) = installation.start_menu_entries()
        self._app = Program("start", "/wait", "/unix", entry, display=screen.display, variables={"LANGUAGE": "en"})

    def close_app(self, keyboard: Keyboard) -> None:
        assert self._app is not None
        keyboard.focus(MAIN_WINDOW)
        keyboard.press("ctrl+q")
        status = self._app.end()
        require(status == 0, f"the app exited with status {status}")

    def run(self, line: str, folder: Path) -> Ended:
        # Wine builds each first process's environment from the registry, as Windows does for a new terminal.
        shell = Program("cmd", "/c", line, folder=folder)
        return Ended(shell.end(), "\n".join(shell.said))
