"""Opens the start page, where the user can switch clusters. The page opens when the user clicks the cluster name in the top bar, uses the
File menu, or drops a directory or a Compose file on the window.
"""

from typing import TYPE_CHECKING, Final

from PySide6.QtWidgets import QPushButton

from kafkalab.ui.bridge.saved_clusters import Switcher, holds_cluster
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.plain_text import caption, visible_lines, window_title
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.clusters.start_page import StartPage

NAME_WIDTH_MAX: Final = 110


def install_switching(context: WindowContext, switcher: Switcher) -> None:
    """Enable switching to other clusters. Called by the app layer, because a window cannot switch clusters by itself."""

    def page() -> StartPage:
        from kafkalab.ui.features.clusters.start_page import StartPage

        shown = StartPage(context, switcher)
        shown.open()
        return shown

    def show_name() -> None:
        entry = switcher.current
        name = fit_name(entry.name, button.fontMetrics(), NAME_WIDTH_MAX)
        marked = "{name}"
        if (attachment := context.cluster.attachment) is not None:
            marked = tr("{name} (attached, read-only)") if attachment.is_read_only else tr("{name} (attached)")
        button.setText(caption(marked.format(name=name)) + " ▾")
        button.setAccessibleName(tr("Clusters (current: {name})").format(name=marked.format(name=entry.name)))
        context.window.setWindowTitle(window_title(f"{marked.format(name=entry.name)} – KafkaLab"))

    context.services.clusters = switcher
    add, tip = context.registry.add, tr("Open, create or attach to a cluster")
    show = add(Action("clusters.show", tr("Clusters…"), page, menu="File", order=10, shortcut="Ctrl+O", tip=tip))
    add(Action("clusters.new", tr("New cluster…"), lambda: page().ask_new(), menu="File", order=10, shortcut="Ctrl+Shift+N"))
    add(Action("clusters.attach", tr("Attach to a cluster…"), lambda: page().ask_attach(), menu="File", order=10, shortcut="Ctrl+Shift+A"))
    context.add_drop_handler(tr("Open as a cluster"), holds_cluster, lambda folder: page().open_folder(folder))
    add(Action("clusters.compose", tr("Open Compose file…"), lambda: page().choose_compose_file(), menu="File", order=10))
    context.add_drop_handler(
        tr("Open as a Compose file"), lambda path: path.suffix.lower() in (".yml", ".yaml"), lambda path: page().open_compose_file(path)
    )
    button = QPushButton()
    button.setToolTip(visible_lines(tip))
    button.clicked.connect(show.trigger)
    context.top_bar.add_widget(button)
    switcher.renamed.connect(show_name)
    show_name()
