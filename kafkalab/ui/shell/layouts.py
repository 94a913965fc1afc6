"""The arrangement of the window: restored at the start, and saved under names."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Final

from PySide6.QtCore import QByteArray, QObject, Qt
from PySide6.QtWidgets import QInputDialog, QMenu

from kafkalab.ui.bridge.saved_items import LAYOUTS, encoded_layout
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.docks import EXPLORER, INSPECTOR, TIMELINE, Docks
from kafkalab.ui.shell.stage import CLUSTER
from kafkalab.ui.theme.plain_text import caption

WIDTH, HEIGHT = 1440, 900
NAME_LENGTH_MAX: Final = 60


class Layouts(QObject):
    """Arranges the docks. Each change of layout can be undone."""

    def __init__(self, context: WindowContext, docks: Docks) -> None:
        super().__init__(context)
        self._context = context
        self._window = context.window
        self._settings = context.settings
        self._docks = docks
        self.menu = QMenu(tr("Layout"), self._window)
        self.menu.setToolTipsVisible(True)
        self.menu.aboutToShow.connect(self._fill_menu)
        presets = (
            ("view.reset", tr("Reset layout"), tr("Restores the original docks"), docks.reset),
            (
                "layout.browse",
                tr("Layout: browse"),
                tr("Hides the timeline, so that tables show more rows"),
                partial(docks.reset, TIMELINE),
            ),
            ("layout.debug", tr("Layout: debug"), tr("Gives the timeline more room"), docks.enlarge_timeline),
            ("layout.present", tr("Layout: present"), tr("Shows only the stage"), partial(docks.reset, EXPLORER, INSPECTOR, TIMELINE)),
        )
        add = context.registry.add
        self._presets = [add(name, text, partial(self._change, text, arrange), tip=tip) for name, text, tip, arrange in presets]
        self._save = add("layout.save", tr("Save layout as…"), self._ask_for_name)
        self._fill_menu()

    def restore_last(self) -> None:
        """Arrange the window as it was when it was closed."""
        window, settings, stage = self._window, self._settings, self._context.stage
        # Qt moves a window back that would be outside all screens.
        if not window.restoreGeometry(settings.blob("layout/geometry")):
            room = window.screen().availableSize()
            window.resize(min(WIDTH, room.width()), min(HEIGHT, room.height()))
        if not window.restoreState(settings.blob("layout/docks")):
            self._docks.resize()
        for key, view in stage.views.items():
            view.restoreState(settings.blob(f"layout/split/{key}.{view.count()}"))
            view.show_tab(settings.text(f"layout/tab/{key}", "", view.pages))
        stage.show_view(settings.text("layout/view", CLUSTER, stage.views))
        # The first frame of the window does not wait for the imports of another view.
        stage.current_view.current.waits_for_paint = stage.current != CLUSTER

    def keep_last(self) -> None:
        """Remember the arrangement for the next start."""
        put, stage = self._settings.put, self._context.stage
        put("layout/geometry", self._window.saveGeometry())
        put("layout/docks", self._window.saveState())
        put("layout/view", stage.current)
        for key, view in stage.views.items():
            put(f"layout/split/{key}.{view.count()}", view.saveState())
            put(f"layout/tab/{key}", view.current.key)

    @property
    def names(self) -> list[str]:
        """The names of the saved layouts."""
        return sorted(self._context.saved.under(LAYOUTS))

    def save_as(self, name: str) -> None:
        """Save the docks under a name. A layout of that name is replaced."""
        if name := name.strip()[:NAME_LENGTH_MAX]:
            self._store(tr("Save layout"), name, encoded_layout(self._window.saveState()))

    def switch_to(self, name: str) -> None:
        """Arrange the docks as a saved layout says."""
        state = QByteArray.fromBase64(self._context.saved.text(LAYOUTS + name, "").encode())
        self._change(name, partial(self._window.restoreState, state))

    def delete(self, name: str) -> None:
        """Forget a saved layout."""
        self._store(tr("Delete layout"), name, None)

    def _store(self, text: str, name: str, docks: str | None) -> None:
        put = partial(self._context.saved.put, LAYOUTS + name)
        # Only the loss of a layout needs a step of Undo.
        if before := self._context.saved.text(LAYOUTS + name, ""):
            self._context.undo.push(text, partial(put, before), partial(put, docks))
        put(docks)

    def _change(self, text: str, arrange: Callable[[], object]) -> None:
        self._context.undo.push(text, partial(self._window.restoreState, self._window.saveState()), arrange)
        arrange()

    def _ask_for_name(self) -> None:
        dialog = QInputDialog(self._window)
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.setWindowTitle(tr("Save layout"))
        dialog.setLabelText(tr("Name"))
        dialog.textValueSelected.connect(self.save_as)
        dialog.open()

    def _fill_menu(self) -> None:
        self.menu.clear()
        self.menu.addActions(self._presets)
        self.menu.addSeparator()
        for name in self.names:
            self.menu.addAction(caption(name), partial(self.switch_to, name))
        self.menu.addSeparator()
        self.menu.addAction(self._save)
        if self.names:
            deleting = self.menu.addMenu(tr("Delete layout"))
            for name in self.names:
                deleting.addAction(caption(name), partial(self.delete, name))
