"""Imports a slow library in the background, so that the view that first needs it does not freeze the app."""

import importlib
import threading
from collections.abc import Callable

from PySide6.QtCore import QObject

from kafkalab.ui.bridge.relay import application_relay


def preload(library: str, receiver: QObject, on_loaded: Callable[[], object]) -> None:
    """Import a library, and then call ``on_loaded`` in the Qt thread, unless ``receiver`` has been destroyed.

    Do not pass one of KafkaLab's modules. Its import could race with a view's import, and expose a partially initialized package.
    """
    relay = application_relay()

    def load() -> None:
        importlib.import_module(library)
        relay.post_to(receiver, on_loaded)

    # Not a daemon thread, because the interpreter must not shut down while an extension module is being initialized.
    threading.Thread(target=load, name="kafkalab-preload").start()
