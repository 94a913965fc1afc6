"""Allows modules that have moved to be imported from their old paths, with a ``DeprecationWarning``."""

import importlib
import importlib.util
import sys
import warnings
from collections.abc import Mapping, Sequence
from functools import partial
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Final

from kafkalab.compat.moved import DOCUMENTED, MOVED

_OLD_PATHS: Final = {new: old for old, new in reversed(MOVED.items())}


def current_path(module: str) -> str:
    """Return the current import path for a module path from an earlier release."""
    return _translate(module, MOVED)


def logger_name(module: str) -> str:
    """Return the logger name for a moved module. The name is the module's old path, so that existing logging configurations still apply."""
    return _translate(module, _OLD_PATHS)


def _translate(module: str, table: Mapping[str, str]) -> str:
    prefix = module
    while prefix:
        if prefix in table:
            return table[prefix] + module.removeprefix(prefix)
        prefix = prefix.rpartition(".")[0]
    return module


class MovedModuleImporter:
    """A finder and loader for ``sys.meta_path``.

    Importing a module by its old or its new path gives the same object, so ``isinstance`` and patching work with either path. Importing a
    package by its old path gives a proxy, because its modules may now be spread over several packages.
    """

    def find_spec(self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None) -> ModuleSpec | None:
        if current_path(name) == name:
            return None
        current = importlib.util.find_spec(current_path(name))
        if current is None:
            return None
        # The type error is ignored because this class deliberately does not inherit from importlib.abc.Loader. Inheriting from it would
        # import importlib.resources at every startup.
        return ModuleSpec(name, self, is_package=current.submodule_search_locations is not None)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        """Return None to use Python's default module creation."""

    def exec_module(self, module: ModuleType) -> None:
        old, new = module.__name__, current_path(module.__name__)
        if old not in DOCUMENTED:
            warnings.warn(f"{old} has moved to {new}.", DeprecationWarning, stacklevel=2)
        current = importlib.import_module(new)
        if hasattr(current, "__path__"):
            vars(module)["__getattr__"] = partial(_package_attribute, old, current)
        else:
            sys.modules[old] = current


def _package_attribute(old: str, current: ModuleType, name: str) -> object:
    if f"{old}.{name}" in MOVED or f"{current.__name__}.{name}" in sys.modules:
        return importlib.import_module(f"{old}.{name}")
    return getattr(current, name)
