"""Fixtures for the real window connected to a real cluster.

Import both fixtures into a test module: ``window_lab`` is shared by the module, and ``live`` is a new window for each test. A module that
needs a different cluster defines its own ``window_lab``.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QEventLoop, QSettings, QTimer
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.client.security import ClusterAccess
from kafkalab.common.endpoints import ListenerReach
from kafkalab.lab.workload.traffic import Workload
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.event_pump import EventPump
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.shell.context import WindowContext


@dataclass(frozen=True)
class LiveWindow:
    """A window connected to a live cluster."""

    lab: Lab
    window: MainWindow
    context: WindowContext

    def wait(self, condition: Callable[[], object], timeout_s: float = 60.0) -> None:
        """Run the event loop until the condition holds."""
        deadline = time.monotonic() + timeout_s
        loop = QEventLoop()
        while not condition():
            assert time.monotonic() < deadline, f"timed out; the banner says {self.window.stage.banner.text()!r}"
            QTimer.singleShot(10, loop.quit)
            loop.exec()

    def trigger(self, action: str) -> None:
        """Run an action as its menu item would."""
        self.context.registry.refresh()
        assert self.context.registry[action].isEnabled(), self.context.registry[action].toolTip()
        self.context.registry[action].trigger()


class WindowHost:
    """A lab, with the two members that the app's own hosts add for the window."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab

    def __getattr__(self, name: str) -> object:
        return getattr(self._lab, name)

    @property
    def __class__(self) -> type:
        # The window asks isinstance whether its host has a cluster's queries.
        return type(self._lab)

    @property
    def access(self) -> ClusterAccess:
        return self._lab._own_access()

    @property
    def reach(self) -> tuple[ListenerReach, ...]:
        return self._lab._reach()


@contextmanager
def open_window(lab: Lab, folder: Path) -> Iterator[LiveWindow]:
    """Show a 1366 x 768 window that stores its settings in ``folder``."""
    model = ClusterModel()
    gateway = CommandGateway(WindowHost(lab), Workload, node_name=model.node_name)
    window = MainWindow(model, gateway, QSettings(str(folder / "window.ini"), QSettings.Format.IniFormat))
    reader = lab.hub.open_reader()
    pump = EventPump(reader, window.history, parent=window)
    pump.changed.connect(window.apply)
    pump.start()
    window.resize(1366, 768)
    window.show()
    try:
        shown = LiveWindow(lab, window, window.context)
        shown.wait(lambda: model.brokers)
        yield shown
    finally:
        pump.stop()
        reader.close()
        window.finish_closing()
        gateway.close()
        window.deleteLater()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    with Lab(brokers=3, controllers=1, port=0) as lab:
        yield lab


@pytest.fixture
def live(qapp: QApplication, window_lab: Lab, tmp_path: Path) -> Iterator[LiveWindow]:
    with open_window(window_lab, tmp_path) as shown:
        yield shown
