"""The desktop app. Start at program.py."""

from kafkalab.cluster.saved.library import default_data_dir
from kafkalab.ui.app.hosts import DeferredReader, RestartableHost
from kafkalab.ui.app.own_session import DesktopApp
from kafkalab.ui.app.places import folder_of
from kafkalab.ui.app.program import run
from kafkalab.ui.app.second_start import with_free_folder

__all__ = ["DeferredReader", "DesktopApp", "RestartableHost", "default_data_dir", "folder_of", "run", "with_free_folder"]
