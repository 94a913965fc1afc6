"""Operates the app's windows on a virtual screen, with simulated keys (Debian's ``xdotool``)."""

import os
import subprocess
from typing import Final

from trial import Screen, until

TOOLS: Final = {"Xvfb": "xvfb", "xdotool": "xdotool"}
MAIN_WINDOW: Final = " KafkaLab$"
"""A pattern for the title of a window that shows a cluster or a lesson."""
KEY_INTERVAL_MS: Final = 100


class Keyboard:
    """Sends keys to the window that has the focus."""

    def __init__(self, screen: Screen) -> None:
        self._environment = {**os.environ, "DISPLAY": screen.display}

    def windows(self, title: str) -> list[str]:
        """Return the IDs of the visible windows whose titles match a pattern."""
        return self._xdotool("search", "--onlyvisible", "--name", title).split()

    def focus(self, title: str) -> None:
        """Wait for a window, and give it the focus. There is no window manager that would do so."""
        until(lambda: self._try_focus(title), f"no window's title matches {title!r}")

    def press(self, *keys: str) -> None:
        """Press keys or combinations, such as ``ctrl+k``, one after another."""
        self._xdotool("key", "--delay", str(KEY_INTERVAL_MS), *keys)

    def type(self, text: str) -> None:
        """Type ASCII text."""
        self._xdotool("type", "--delay", str(KEY_INTERVAL_MS), text)

    def use_palette(self, text: str) -> None:
        """Run the command palette's first match for a text."""
        self.focus(MAIN_WINDOW)
        self.press("Escape", "ctrl+k")
        self.type(text)
        self.press("Return")

    def _try_focus(self, title: str) -> bool:
        windows = self.windows(title)
        if not windows:
            return False
        self._xdotool("windowfocus", windows[-1])
        return self._xdotool("getwindowfocus", "-f").strip() == windows[-1]

    def _xdotool(self, *words: str) -> str:
        return subprocess.run(["xdotool", *words], env=self._environment, check=False, capture_output=True, text=True).stdout
