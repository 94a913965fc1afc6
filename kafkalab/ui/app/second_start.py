"""Handles the case where the app is started with a data directory that is already in use by another process."""

from dataclasses import replace
from pathlib import Path

from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QApplication, QFileDialog

from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.log.disk.dir_lock import WINDOW, DirLock
from kafkalab.ui.app.places import folder_of
from kafkalab.ui.bridge.saved_clusters import tell_window
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.language import tr
from kafkalab.ui.theme.style import CHOICES, apply_theme, chosen_theme


def with_free_folder(app: QApplication, options: ClusterOptions, settings: QSettings) -> ClusterOptions | None:
    """Return cluster options with a data directory that is not in use, asking the user for another directory if necessary.

    Return None if the user chooses either to quit or to switch to the app instance that is already using the directory.
    """
    while (holder := DirLock.holder(folder_of(options))) is not None:
        from kafkalab.ui.features.clusters.folder_in_use import Choice, FolderInUseDialog

        theme = chosen_theme(WindowSettings(settings).text("theme", "system", CHOICES))
        apply_theme(app, theme)
        can_show = tell_window(folder_of(options), show=False)
        dialog = FolderInUseDialog(folder_of(options), holder.pid, has_window=can_show or holder.note == WINDOW, can_show=can_show)
        dialog.exec()
        if dialog.choice is Choice.OTHER_FOLDER:
            chosen = QFileDialog.getExistingDirectory(None, tr("Choose a directory for the new cluster"), str(folder_of(options).parent))
            if chosen:
                options = replace(options, data_dir=Path(chosen))
        elif (dialog.choice is Choice.SHOW and tell_window(folder_of(options), show=True)) or dialog.choice is Choice.LEAVE:
            return None
    return options
