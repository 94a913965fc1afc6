"""Imports every module of the program. A bundle's Python runs this, because views and formats load their libraries only at first use."""

import importlib
import pkgutil

import kafkalab

names = [module.name for module in pkgutil.walk_packages(kafkalab.__path__, "kafkalab.") if not module.name.endswith("__main__")]
for name in names:
    importlib.import_module(name)
print(f"{len(names)} modules were imported")
