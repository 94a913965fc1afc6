"""Links the commands of the macOS application into a directory on ``PATH``, and removes those links. Does not use Qt."""

import os
import shlex
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from kafkalab.common.texts import translatable

LINK_DIRECTORY: Final = Path("/usr/local/bin")
"""macOS puts it on the ``PATH`` of every shell."""
_AS_ADMINISTRATOR: Final = (
    "/usr/bin/osascript",
    *("-e", "on run arguments"),
    *("-e", "do shell script (item 1 of arguments) with administrator privileges"),
    *("-e", "end run"),
)
_CANCELED: Final = "(-128)"
"""AppleScript's error number for a dialog that the user has canceled."""


class LinkError(Exception):
    """The links could not be changed."""


@dataclass(frozen=True, slots=True)
class CommandLinks:
    """The links to an application's commands.

    Only ``kafkalab`` and the names with ``.sh`` are linked, because Homebrew's Kafka uses the names without it.
    """

    commands: Path
    """The application's ``Contents/Resources/bin``."""
    directory: Path = LINK_DIRECTORY

    def names(self) -> list[str]:
        """Return the names of the commands."""
        return ["kafkalab", *sorted(path.name for path in self.commands.glob("*.sh"))]

    def own(self) -> dict[str, str]:
        """Return the target of each link to a KafkaLab application, including one that has been moved or deleted."""
        targets = {path.name: os.readlink(path) for path in self.directory.glob("*") if path.is_symlink()}
        return {name: target for name, target in sorted(targets.items()) if self._is_own(name, Path(target))}

    def linked(self) -> list[str]:
        """Return the names that lead to this application."""
        return [name for name, target in self.own().items() if Path(target).parent == self.commands]

    def taken(self) -> list[str]:
        """Return the names that something else uses."""
        own = self.own()
        return [name for name in self.names() if name not in own and os.path.lexists(self.directory / name)]

    def missing(self) -> list[str]:
        """Return the names that :meth:`create` would link."""
        present = {*self.linked(), *self.taken()}
        return [name for name in self.names() if name not in present]

    def is_temporary(self) -> bool:
        """Whether the application runs from a disk image, or from the random path that macOS gives a download that has not been moved."""
        is_on_image = self.commands.is_relative_to("/Volumes") and not os.access(self.commands, os.W_OK)
        return is_on_image or "AppTranslocation" in self.commands.parts

    def create(self) -> None:
        """Create the missing links, and replace those to another copy of KafkaLab. This may wait for a password.

        :raises LinkError: if that fails.
        """
        linked = self.linked()
        steps = [self._removal(name, target) for name, target in self.own().items() if name not in linked]
        if missing := self.missing():
            steps.append(shlex.join(["/bin/mkdir", "-p", str(self.directory)]))
            # Without -f, ln does not replace a file that has appeared in the meantime.
            steps.append(shlex.join(["/bin/ln", "-s", *(str(self.commands / name) for name in missing), f"{self.directory}/"]))
        self._run(steps)

    def remove(self) -> None:
        """Remove the links to any copy of KafkaLab. This may wait for a password.

        :raises LinkError: if that fails.
        """
        self._run([self._removal(name, target) for name, target in self.own().items()])

    def _is_own(self, name: str, target: Path) -> bool:
        return target.name == name and (target.parent == self.commands or target.match("KafkaLab*.app/Contents/Resources/bin/*"))

    def _removal(self, name: str, target: str) -> str:
        # Check again, because the password dialog can stay open for a long time.
        link = shlex.quote(str(self.directory / name))
        return f'if [ "$(/usr/bin/readlink {link})" = {shlex.quote(target)} ]; then /bin/rm {link}; fi'

    def _run(self, steps: Sequence[str]) -> None:
        if not steps:
            return
        existing = next(path for path in (self.directory, *self.directory.parents) if path.exists())
        shell = ("/bin/sh", "-c") if os.access(existing, os.W_OK) else _AS_ADMINISTRATOR
        done = subprocess.run(
            [*shell, " && ".join(steps)], stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", errors="replace", check=False
        )
        if done.returncode and _CANCELED in done.stderr:
            raise LinkError(translatable("Nothing was changed, because the password dialog was canceled."))
        if done.returncode:
            raise LinkError(translatable("The links could not be changed: {reason}").format(reason=done.stderr.strip()))
