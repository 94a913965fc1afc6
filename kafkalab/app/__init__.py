"""The desktop app."""

from kafkalab.app.hosts import DeferredReader, RestartableHost
from kafkalab.app.own_session import DesktopApp
from kafkalab.app.places import folder_of
from kafkalab.app.program import run
from kafkalab.app.second_start import with_free_folder
from kafkalab.cluster.saved.library import default_data_dir

__all__ = ["DeferredReader", "DesktopApp", "RestartableHost", "default_data_dir", "folder_of", "run", "with_free_folder"]
