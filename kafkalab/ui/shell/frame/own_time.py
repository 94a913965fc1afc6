"""Clears the window around a page that shows a stopped simulation."""

from PySide6.QtCore import QObject

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.entry import RankSign
from kafkalab.ui.model.ranking.health import ShownHealth
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.frame.docks import Docks


class OwnTime(QObject):
    """Hides the health, the time strip and the lesson panel, which are about another cluster than the one on the page."""

    def __init__(self, context: WindowContext, docks: Docks) -> None:
        super().__init__(context)
        self._context = context
        self._docks = docks
        self._is_active = False
        context.stage.page_changed.connect(self._follow_page)

    def _follow_page(self) -> None:
        context = self._context
        page = context.stage.page
        if page.has_own_time == self._is_active:
            return
        self._is_active = page.has_own_time
        detail = tr("This page has its own simulated cluster. Your cluster keeps running.")
        stopped = ShownHealth(RankSign("○", Tone.MUTED), tr("Time is stopped"), Link.place(page.key), detail=detail)
        context.top_bar.pin_health(stopped if self._is_active else None)
        context.window.statusBar().setVisible(not self._is_active)
        if self._docks.guide is not None:
            self._docks.guide.setVisible(not self._is_active)
