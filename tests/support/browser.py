"""Opens local files in headless Chromium, and operates them through the DevTools protocol on a pipe."""

import json
import os
import shutil
import subprocess
from base64 import b64decode
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

import pytest

CHROMIUM: Final = next(filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), None)
needs_chromium = pytest.mark.skipif(CHROMIUM is None or os.name != "posix", reason="needs Chromium on the PATH, on Linux or macOS")

NOBODY_GID: Final = 65534
_OPTIONS: Final = (
    "--headless",
    "--remote-debugging-pipe",
    "--no-first-run",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--disable-background-networking",
    "--disable-component-update",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND",
)
_ON_PIPE: Final = 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1'
"""Chromium reads commands from file descriptor 3, and responds on 4."""


class Browser:
    """One tab."""

    def __init__(self, process: subprocess.Popen[bytes], folder: Path) -> None:
        self.folder = folder
        """A directory that the browser can read."""
        self._process = process
        self._ids = count(1)
        self._received = b""
        self._events: list[dict[str, Any]] = []
        self._session: dict[str, str] = {}
        target = self._call("Target.createTarget", url="about:blank")
        self._session = self._call("Target.attachToTarget", flatten=True, **target)
        for domain in ("Page", "Log", "Runtime", "Network"):
            self._call(f"{domain}.enable")

    def open(self, path: Path, *, width: int = 1280, height: int = 900, has_scripts: bool = True) -> None:
        self._call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=width < 600)
        self._call("Emulation.setScriptExecutionDisabled", value=not has_scripts)
        self._events.clear()
        self._call("Page.navigate", url=path.as_uri())
        while not self._events_of("Page.loadEventFired"):
            self._events.append(self._read())

    @property
    def requested_urls(self) -> list[str]:
        return [event["request"]["url"] for event in self._events_of("Network.requestWillBeSent")]

    @property
    def problems(self) -> list[dict[str, Any]]:
        """The exceptions and console messages since the page was opened. They include violations of its security policy."""
        return self._events_of("Log.entryAdded") + self._events_of("Runtime.exceptionThrown")

    def evaluate(self, expression: str) -> Any:
        response = self._call("Runtime.evaluate", expression=expression, returnByValue=True)
        assert "exceptionDetails" not in response, response
        return response["result"].get("value")

    def click(self, selector: str) -> None:
        box = self.evaluate(f"document.querySelector({json.dumps(selector)}).getBoundingClientRect().toJSON()")
        place = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}
        for kind in ("mousePressed", "mouseReleased"):
            self._call("Input.dispatchMouseEvent", type=kind, button="left", clickCount=1, **place)

    def press(self, key: str) -> None:
        for kind in ("keyDown", "keyUp"):
            self._call("Input.dispatchKeyEvent", type=kind, key=key)

    def pass_time(self, span_ms: float) -> None:
        """Advance the page's clock without waiting. The clock is paused afterward."""
        passed = len(self._events_of("Emulation.virtualTimeBudgetExpired"))
        self._call("Emulation.setVirtualTimePolicy", policy="advance", budget=span_ms)
        while len(self._events_of("Emulation.virtualTimeBudgetExpired")) == passed:
            self._events.append(self._read())

    def screenshot(self) -> bytes:
        return b64decode(self._call("Page.captureScreenshot")["data"])

    def _events_of(self, method: str) -> list[dict[str, Any]]:
        return [event["params"] for event in self._events if event.get("method") == method]

    def _call(self, method: str, **params: object) -> Any:
        number = next(self._ids)
        assert self._process.stdin is not None
        self._process.stdin.write(json.dumps({"id": number, "method": method, "params": params, **self._session}).encode() + b"\0")
        self._process.stdin.flush()
        while (message := self._read()).get("id") != number:
            self._events.append(message)
        assert "error" not in message, message
        return message["result"]

    def _read(self) -> dict[str, Any]:
        assert self._process.stdout is not None
        while b"\0" not in self._received:
            data = os.read(self._process.stdout.fileno(), 1 << 16)
            if not data:
                raise EOFError("Chromium has exited")
            self._received += data
        message, _, self._received = self._received.partition(b"\0")
        return json.loads(message)


def _connect(process: subprocess.Popen[bytes], folder: Path) -> Browser:
    try:
        return Browser(process, folder)
    except EOFError, BrokenPipeError:
        pytest.skip("Chromium did not start. Some containers do not allow its sandbox.")


@contextmanager
def open_browser() -> Iterator[Browser]:
    """Start Chromium with its sandbox. The sandbox does not work as root, so in that case Chromium runs as the user ``nobody``."""
    assert CHROMIUM is not None
    with TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        identity: dict[str, Any] = {}
        if os.geteuid() == 0:
            shutil.chown(folder, "nobody")
            identity = {"user": "nobody", "group": NOBODY_GID, "extra_groups": []}
        command = ["sh", "-c", _ON_PIPE, "sh", CHROMIUM, *_OPTIONS, f"--user-data-dir={folder}/profile"]
        environment = {"PATH": os.environ["PATH"], "HOME": folder}
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment, cwd=folder, **identity) as process:
            try:
                yield _connect(process, Path(folder))
            finally:
                process.terminate()
