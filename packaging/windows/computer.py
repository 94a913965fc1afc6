"""Wine as the journey's computer."""

import shutil
import sys
from pathlib import Path
from typing import Final

import bundle
from journey import COMMAND_TIMEOUT_S, Ended, Places
from keyboard import MAIN_WINDOW, Keyboard
from trial import Screen, done, require
from windows import installation, registry, wine
from windows.installation import DATA, HOME, PROGRAM
from windows.wine import Program

LONG_PATH: Final = ";".join(rf"%USERPROFILE%\도구\tool {number}" for number in range(50))
"""This is longer than the 1,024 characters of a string in NSIS."""
ENTRY: Final = wine.windows_path(PROGRAM / "bin")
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
        registry.set_path(LONG_PATH)
        installation.install(self._setup, "/ADDTOPATH")
        registry.require_path(f"{LONG_PATH};{ENTRY}", "after the installation")
        done(f"the installer appended its entry to a PATH of {len(LONG_PATH)} characters")
        # Wine 8 itself cuts off a long PATH when it builds an environment.
        registry.set_path(ENTRY)

    def update(self) -> None:
        kept = installation.files_of_user()
        installation.update(self._setup)
        require(installation.files_of_user() == kept, "the update changed clusters or settings")
        registry.require_path(ENTRY, "after the update")

    def uninstall(self) -> None:
        kept = installation.files_of_user()
        registry.set_path(f"{ENTRY};{LONG_PATH}")
        installation.uninstall()
        require(installation.files_of_user() == kept, "uninstalling changed clusters or settings")
        registry.require_path(LONG_PATH, "after uninstalling")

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
        bundle.fetch(sys.executable, "-m", "uv", "pip", "install", "-q", *bundle.TESTED_VERSIONS, *where, "confluent-kafka")
        return wine.windows_path(OTHER_PYTHON / "python.exe")

    def open_app(self, screen: Screen) -> None:
        # Wine stores a shortcut's target in the ANSI code page, which turns the user's name into question marks.
        start = ("start", "/wait", wine.windows_path(PROGRAM / "KafkaLab.exe"))
        self._app = Program(*start, display=screen.display, variables={"LANGUAGE": "en"}, folder=HOME)

    def close_app(self, keyboard: Keyboard) -> None:
        assert self._app is not None
        keyboard.focus(MAIN_WINDOW)
        keyboard.press("ctrl+q")
        status = self._app.end()
        require(status == 0, f"the app exited with status {status}")

    def run(self, line: str, folder: Path) -> Ended:
        # Wine builds each first process's environment from the registry, as Windows does for a new terminal.
        shell = Program("cmd", "/c", line, folder=folder)
        return Ended(shell.end(COMMAND_TIMEOUT_S), "\n".join(shell.said))
