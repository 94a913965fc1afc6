"""Tests that each API's handlers are in a module named after the API, and that the module's docstring lists the supported versions."""

import re
from importlib import import_module
from pathlib import Path

import pytest

from kafkalab.engine.broker import apis
from kafkalab.engine.broker.handlers import BROKER_HANDLERS, CONTROLLER_HANDLERS
from kafkalab.engine.protocol.apis import API_SPECS, ONLY_ON_ZOOKEEPER, ApiSpec

SPECS = [spec for spec in API_SPECS.values() if spec.on_broker or spec.on_controller or spec.key in ONLY_ON_ZOOKEEPER]


def module_name(spec: ApiSpec) -> str:
    return f"{apis.__name__}.{spec.key.name.lower()}"


def versions_in_words(spec: ApiSpec) -> str:
    low, high = spec.min_version, spec.max_version
    if low == high:
        return f"version {low}"
    return f"versions {low} {'and' if high == low + 1 else 'to'} {high}"


def test_every_module_belongs_to_a_served_api() -> None:
    (folder,) = apis.__path__
    files = {f"{apis.__name__}.{path.stem}" for path in Path(folder).glob("*.py") if path.stem != "__init__"}
    assert files == {module_name(spec) for spec in SPECS}


@pytest.mark.parametrize("spec", SPECS, ids=lambda spec: spec.name)
def test_an_api_is_handled_only_in_its_own_module(spec: ApiSpec) -> None:
    served_by = [(BROKER_HANDLERS, spec.on_broker or spec.key in ONLY_ON_ZOOKEEPER), (CONTROLLER_HANDLERS, spec.on_controller)]
    for handlers, is_served in served_by:
        assert (spec.key in handlers) == is_served
        if is_served:
            # The share coordinator's five APIs are in one module, because they differ only in their per-partition fields.
            home = "kafkalab.engine.broker.share_states" if "ShareGroupState" in spec.name else module_name(spec)
            assert {function.__module__ for function in handlers[spec.key]} == {home}


@pytest.mark.parametrize("spec", SPECS, ids=lambda spec: spec.name)
def test_module_docstrings_list_the_versions(spec: ApiSpec) -> None:
    text = import_module(module_name(spec)).__doc__ or ""
    assert text.startswith(f"{spec.name}, {versions_in_words(spec)}: ")
    told = {int(version) for version in re.findall(r"\bv(\d+)\b", text)}
    assert told >= set(range(spec.min_version + 1, spec.max_version + 1))
    assert all(spec.min_version <= version <= spec.max_version for version in told)
    for module in re.findall(r":mod:`~([\w.]+)`", text):
        import_module(module)
