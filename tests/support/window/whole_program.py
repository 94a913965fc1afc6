"""Drives the desktop app with a generator script that yields each condition to wait for."""

import time
from collections.abc import Callable, Generator
from pathlib import Path

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QWidget
from shiboken6 import isValid

from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.project.procfile import ProjectStart
from kafkalab.ui.app import run
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.calls import Call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.features.clusters.start_page import StartPage
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.states import HealthLevel
from tests.support.window.accessibility import obstacles

WAIT_S = 90.0

Condition = Callable[[], object]
Steps = Generator[Condition]


class User:
    """A simulated user that tracks the app's current window."""

    session: Session

    @property
    def banner(self) -> str:
        return self.session.window.stage.banner.text()

    def sees(self, name: str) -> Condition:
        """Return a condition that holds once this cluster is displayed, healthy and recorded as opened."""

        def is_there() -> bool:
            switcher = self.session.switcher
            is_noted = any(entry.name == name and entry.opened_ms for entry in switcher.library.entries())
            is_well = self.session.cluster.health.level is HealthLevel.HEALTHY and not self.session.gateway.under_way
            return switcher.current.name == name and is_noted and is_well

        return is_there

    def why_not(self, action: str) -> str:
        registry = self.session.window.registry
        registry.refresh()
        return "" if registry[action].isEnabled() else registry[action].toolTip()

    def trigger(self, action: str) -> None:
        assert not self.why_not(action)
        self.session.window.registry[action].trigger()

    def dialog[T: QWidget](self, kind: type[T]) -> T:
        shown = QApplication.activeModalWidget()
        assert isinstance(shown, kind), shown
        assert not obstacles(shown)
        return shown

    def do(self, asked: Call) -> Generator[Condition, None, str]:
        """Consent to a command, and run it. Return its error message, or an empty string on success."""
        results: list[CommandResult] = []
        self.session.window.context.consent.give(asked)
        self.session.gateway.do(asked, results.append)
        yield lambda: results
        return str(results[0].failure or "")

    def start_page(self, selected: str) -> Generator[Condition, None, StartPage]:
        self.trigger("clusters.show")
        page = self.dialog(StartPage)
        yield lambda: page.list.current
        page.select(next(row.entry.key for row in page.list.source.rows if row.entry.name == selected))
        return page


def use_program(
    first: ClusterOptions | Attachment,
    home: Path,
    script: Callable[[User], Steps],
    *,
    resets_window: bool = False,
    reopens_last: bool = False,
    project: ProjectStart | None = None,
    lesson: str | None = None,
) -> None:
    """Run the app with its settings and data in ``home``, and quit when the script finishes."""
    user, timer = User(), QTimer()
    steps = script(user)
    sessions: list[Session] = []
    ends: list[BaseException] = []
    awaited: Condition = lambda: hasattr(user, "session")  # noqa: E731
    deadline = time.monotonic() + WAIT_S

    def step() -> None:
        nonlocal awaited, deadline
        try:
            if awaited():
                awaited, deadline = next(steps), time.monotonic() + WAIT_S
            elif time.monotonic() > deadline:
                steps.throw(TimeoutError(f"{user.session.cluster.health.text}; the banner says {user.banner!r}"))
        except BaseException as end:  # raised again outside the event loop
            ends.append(end)
            timer.stop()
            for session in filter(isValid, sessions):
                session.quit()

    def follow(session: Session) -> None:
        user.session = session
        sessions[:] = [*filter(isValid, sessions), session]

    timer.timeout.connect(step)
    timer.start(30)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("platformdirs.user_data_dir", lambda *_, **__: str(home / "data"))
        settings_file = home / "window.ini"
        status = run(
            first,
            settings_file=settings_file,
            on_shown=follow,
            resets_window=resets_window,
            reopens_last=reopens_last,
            project=project,
            lesson=lesson,
        )
        assert status == 0
    for session in filter(isValid, sessions):
        session.discard()
    if not isinstance(ends[0], StopIteration):
        raise ends[0]
