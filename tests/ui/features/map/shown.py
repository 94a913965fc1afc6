"""Shows a painted view for tests."""

from pytestqt.qtbot import QtBot

from kafkalab.ui.features.failover.failover_view import FailoverView
from kafkalab.ui.features.map.cluster_view import ClusterView
from kafkalab.ui.theme.tokens import DARK, Theme


def shown[View: (ClusterView, FailoverView)](qtbot: QtBot, view: View, size: tuple[int, int] = (927, 605), theme: Theme = DARK) -> View:
    """Show the view in this size and theme, painted once."""
    qtbot.addWidget(view)
    view.set_theme(theme)
    view.resize(*size)
    view.show()
    qtbot.waitExposed(view)
    view.grab()
    return view
