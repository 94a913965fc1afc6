"""The minimal Debian system as the journey's computer. Root installs the Debian package, and an ordinary user works with it."""

import shutil
import subprocess
from pathlib import Path
from typing import Final

import bundle
from journey import COMMAND_TIMEOUT_S, USER, Ended, Places
from keyboard import MAIN_WINDOW, Keyboard
from linux.bare_root import ROOT, apt_get, in_root
from trial import STEP_TIMEOUT_S, Screen, done, require

USER_ID: Final = 1000
HOME: Final = ROOT / "home" / USER
INSTALLED: Final = ("bin/kafkalab", "share/applications/kafkalab.desktop", "share/icons/hicolor/scalable/apps/kafkalab.svg")


class Debian:
    """Implements ``journey.Computer``."""

    tool_suffix = ".sh"
    places = Places(
        home=HOME,
        log=HOME / ".local/state/kafkalab/log/kafkalab.log",
        lesson_progress=HOME / ".config/kafkalab/lesson-progress.json",
        cluster=HOME / ".local/share/kafkalab/cluster",
    )

    def __init__(self, package: Path) -> None:
        shutil.copy(package, ROOT / "tmp")
        self._package = f"/tmp/{package.name}"
        self._app: subprocess.Popen[bytes] | None = None
        bundle.run(*in_root("useradd", "--badname", "--create-home", "--shell", "/bin/bash", "--uid", str(USER_ID), USER))

    def install(self) -> None:
        apt_get("update")
        apt_get("install", self._package)
        for path in INSTALLED:
            require((ROOT / "usr" / path).exists(), f"{path} is missing from the package")
        create = 'kafka-topics.sh --bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS" --command-config "$KAFKA_COMMAND_CONFIG" --create --topic a'
        bundle.run(*_as_user(HOME, "kafkalab", "exec", "--secure", "--", "sh", "-c", create))
        done("the package was installed, and its tools reached a secure cluster")

    def update(self) -> None:
        apt_get("install", "--reinstall", self._package)

    def uninstall(self) -> None:
        apt_get("remove", "kafkalab")
        left = list((ROOT / "usr").rglob("*kafkalab*"))
        require(not left, f"removing the package left files behind: {left[:5]}")

    def install_python(self) -> str:
        apt_get("install", "python3-confluent-kafka")
        return "/usr/bin/python3"

    def open_app(self, screen: Screen) -> None:
        command = _as_user(HOME, f"DISPLAY={screen.display}", "kafkalab")
        self._app = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def close_app(self, keyboard: Keyboard) -> None:
        assert self._app is not None
        keyboard.focus(MAIN_WINDOW)
        keyboard.press("ctrl+q")
        require(self._app.wait(STEP_TIMEOUT_S) == 0, f"the app exited with status {self._app.returncode}")

    def run(self, line: str, folder: Path) -> Ended:
        ended = subprocess.run(
            _as_user(folder, "bash", "--login", "-c", line),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            timeout=COMMAND_TIMEOUT_S,
            check=False,
        )
        return Ended(ended.returncode, ended.stdout)

    def shut_down(self) -> None:
        """End the app if a failure has left it open."""
        if self._app is not None:
            self._app.terminate()
            self._app.wait(STEP_TIMEOUT_S)


def _as_user(folder: Path, *command: str) -> list[str]:
    become = ("setpriv", f"--reuid={USER_ID}", f"--regid={USER_ID}", "--init-groups")
    variables = (f"HOME=/home/{USER}", f"USER={USER}", "SHELL=/bin/bash", "PATH=/usr/bin:/bin")
    return in_root(*become, "env", f"--chdir=/{folder.relative_to(ROOT)}", *variables, *command)
