"""Imports every module of the program. A bundle's Python runs this, because views and formats load their libraries only at first use."""

import importlib
import pkgutil

import kafkalab

LEFT_OUT = ("kafkalab.__main__", "kafkalab.testing.plugin")
"""The plugin needs pytest, which no bundle has."""

names = [module.name for module in pkgutil.walk_packages(kafkalab.__path__, "kafkalab.") if module.name not in LEFT_OUT]
for name in names:
    importlib.import_module(name)
print(f"{len(names)} modules were imported")
