"""Discovers the UI features. Each is a subpackage whose ``feature`` module defines ``install(context)``."""

import importlib
import importlib.util
import pkgutil

from kafkalab.ui import features
from kafkalab.ui.shell.context import WindowContext


def install_features(context: WindowContext) -> None:
    """Install all features, in alphabetical order."""
    for package in pkgutil.iter_modules(features.__path__, f"{features.__name__}."):
        if package.ispkg and importlib.util.find_spec(name := f"{package.name}.feature") is not None:
            importlib.import_module(name).install(context)
    context.installed.emit()
