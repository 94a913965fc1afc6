"""Finds the classes that the telemetry packages define, so that a test notices one that a table lacks."""

import importlib
import pkgutil

PACKAGES = ("kafkalab.engine.telemetry", "kafkalab.analysis.telemetry")


def telemetry_classes(base: type) -> set[type]:
    """Return the subclasses of ``base``, without ``base`` itself."""
    found = set()
    for package in map(importlib.import_module, PACKAGES):
        for module in pkgutil.iter_modules(package.__path__, f"{package.__name__}."):
            values = vars(importlib.import_module(module.name)).values()
            found |= {value for value in values if isinstance(value, type) and issubclass(value, base)}
    return found - {base}
