"""The Help menu: the manual, the places of data and log, and versions."""

from __future__ import annotations

from pathlib import Path
from typing import Final, Protocol

from PySide6.QtCore import QObject, Qt, QUrl
from PySide6.QtGui import QDesktopServices

from kafkalab.ui.language import tr
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage import CLUSTER, view_of
from kafkalab.ui.widgets.basic import warning_box

TITLE: Final = "KafkaLab"


class Places(Protocol):
    """Where the program keeps its files."""

    data_folder: Path | None
    log_file: Path | None


class Help(QObject):
    """Registers the actions and carries them out."""

    def __init__(self, context: WindowContext, places: Places) -> None:
        super().__init__(context)
        self._context = context
        self._places = places
        context.help_requested.connect(self.show_manual)
        self._is_selection_newer = False
        context.selection.changed.connect(self._selection_changed)
        context.stage.view_changed.connect(self._view_changed)
        add = context.registry.add
        add("help.here", tr("Help on the selection"), lambda: self.show_manual(self.page_here()), menu="Help", shortcut="F1")
        add("help.manual", tr("Manual"), lambda: self.show_manual("index.md"), menu="Help")
        add(
            "help.data",
            tr("Open data folder"),
            lambda: self._open(places.data_folder),
            menu="Help",
            why_not=lambda: "" if places.data_folder else tr("The cluster has no data folder."),
        )
        add(
            "help.log",
            tr("Open log file"),
            lambda: self._open(places.log_file),
            menu="Help",
            why_not=lambda: "" if places.log_file else tr("The log goes to the terminal from which KafkaLab was started."),
        )
        add("help.about", tr("About KafkaLab"), self._show_about, menu="Help")

    def page_here(self) -> str:
        """The manual's page on the current tab; on the selected thing if it was chosen in a dock or in the picture of the cluster."""
        context = self._context
        view, link, focus = context.stage.current_view, context.selection.link, context.window.focusWidget()
        is_in_dock = focus is not None and not context.stage.isAncestorOf(focus)
        if link is not None and link.kind is not LinkKind.CLUSTER and self._is_selection_newer and (is_in_dock or view.key == CLUSTER):
            if link.kind in (LinkKind.NODE, LinkKind.LINK, LinkKind.QUORUM):
                return "faults.md"
            view = context.stage.views[view_of(link)]
        return view.current.help_page or view.help_page or "window.md"

    def _selection_changed(self) -> None:
        self._is_selection_newer = True

    def _view_changed(self) -> None:
        self._is_selection_newer = False

    def show_manual(self, page: str) -> None:
        """Open the manual beside the window."""
        from kafkalab.ui.shell.dialogs.manual import ManualDialog, manual_dir

        folder, window = manual_dir(), self._context.window
        if folder is None:
            self._context.tell(tr("This copy was installed without the manual."), error=True)
            return
        dialog = next((one for one in window.findChildren(ManualDialog) if one.isVisible()), None) or ManualDialog(window, folder)
        dialog.show()
        dialog.show_page(page)
        dialog.raise_()
        dialog.activateWindow()

    def _show_about(self) -> None:
        import platform

        from PySide6 import __version__ as qt_version

        from kafkalab import __version__

        window = self._context.window
        places = (
            (tr("Cluster"), self._places.data_folder),
            (tr("Settings"), self._context.settings.path),
            (tr("Log"), self._places.log_file or tr("standard error")),
        )
        parts = f"Python {platform.python_version()}, Qt for Python {qt_version}, {platform.system()} {platform.machine()}"
        details = "\n".join([parts, *(f"{name}: {place}" for name, place in places if place)])
        box = warning_box(window, f"{TITLE} {__version__}\n" + tr("A real Kafka cluster in a window."), details)
        box.setWindowTitle(tr("About KafkaLab"))
        box.setIconPixmap(window.windowIcon().pixmap(64))
        box.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        box.open()

    def _open(self, path: Path | None) -> None:
        if path is not None and not QDesktopServices.openUrl(QUrl.fromLocalFile(str(path))):
            self._context.tell(tr("No program can open {path}.").format(path=path), error=True)
