"""The Help menu: the manual, the data and log locations, and version information."""

from functools import partial
from pathlib import Path
from typing import Final, Protocol

from PySide6.QtCore import QObject, Qt, QUrl
from PySide6.QtGui import QAction, QDesktopServices
from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.basic import warning_box

TITLE: Final = "KafkaLab"


class Places(Protocol):
    """The locations of the app's files."""

    data_folder: Path | None
    log_file: Path | None


class Help(QObject):
    """Registers and implements the Help actions."""

    def __init__(self, context: WindowContext, places: Places) -> None:
        super().__init__(context)
        self._context = context
        self._places = places
        context.help_requested.connect(self.show_manual)
        add = context.registry.add
        add(
            Action(
                "help.here",
                tr("Help for the selected item"),
                lambda: self.show_manual(self.page_here()),
                menu="Help",
                order=10,
                shortcut="F1",
            )
        )
        add(Action("help.manual", tr("Manual"), lambda: self.show_manual("index.md"), menu="Help", order=10))
        add(
            Action(
                "help.data",
                tr("Open data directory"),
                lambda: self._open(places.data_folder),
                menu="Help",
                why_not=lambda: "" if places.data_folder else tr("The cluster has no data directory."),
            ),
            Action(
                "help.log",
                tr("Open log file"),
                lambda: self._open(places.log_file),
                menu="Help",
                why_not=lambda: "" if places.log_file else tr("Logs are written to the terminal that started KafkaLab."),
            ),
        )
        add(Action("help.about", tr("About KafkaLab"), self._show_about, menu="Help", order=90, role=QAction.MenuRole.AboutRole))

    def page_here(self) -> str:
        """Return the manual page for the item selected in the Flow view or on the cluster map. Without such a selection, return the page
        for the current tab.
        """
        context, link = self._context, self._context.selection.link
        key, tab = context.stage.current, context.stage.tab
        if link is not None and tab.key in ("flow", "main") and (home := context.home_of(link)[0]) != key:
            key, tab = home, context.stage.tab_of(home)
        return tab.help_page or context.stage.pages[key].help_page or "app.md"

    def show_manual(self, page: str) -> None:
        """Open the manual next to the main window."""
        from kafkalab.common.resources import manual_dir
        from kafkalab.ui.shell.actions.manual import ManualDialog

        folder, window = manual_dir(), self._context.window
        if folder is None:
            self._context.tell(tr("The manual is not included in this installation."), error=True)
            return
        if (dialog := next((child for child in window.findChildren(ManualDialog) if child.isVisible()), None)) is None:
            dialog = ManualDialog(window, folder)
            dialog.lesson_chosen.connect(partial(self._open_lesson, dialog))
        dialog.present()
        dialog.show_page(page)

    def _open_lesson(self, manual: QWidget, lesson: str) -> None:
        manual.close()
        if (lessons := lessons_of(self._context)).title_of(lesson):
            lessons.open(lesson)
        else:
            self._context.tell(tr("Open a cluster to start a lesson."))

    def _show_about(self) -> None:
        import platform

        from PySide6 import __version__ as qt_version

        from kafkalab import __version__

        window = self._context.window
        places = (
            (tr("Cluster"), self._places.data_folder),
            (tr("Preferences"), self._context.settings.path),
            (tr("Log"), self._places.log_file or tr("standard error")),
        )
        parts = f"Python {platform.python_version()}, Qt for Python {qt_version}, {platform.system()} {platform.machine()}"
        details = "\n".join([parts, *(f"{name}: {place}" for name, place in places if place)])
        box = warning_box(window, f"{TITLE} {__version__}\n" + tr("A real Kafka cluster in a desktop app."), details)
        box.setWindowTitle(tr("About KafkaLab"))
        box.setIconPixmap(window.windowIcon().pixmap(64))
        box.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        box.open()

    def _open(self, path: Path | None) -> None:
        if path is not None and not QDesktopServices.openUrl(QUrl.fromLocalFile(str(path))):
            self._context.tell(tr("No application is available to open {path}.").format(path=path), error=True)
