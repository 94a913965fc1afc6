"""Tests that the constraints file pins every dependency, by name and version only."""

import tomllib
from pathlib import Path

import pytest
from check_wheels import with_extras
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

ROOT = Path(__file__).parents[2]
LINES = (ROOT / "packaging" / "constraints.txt").read_text(encoding="utf-8").splitlines()
PINS = [Requirement(line) for line in LINES if not line.startswith("#")]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))


def applies(requirement, environment):
    return requirement.marker is None or requirement.marker.evaluate(environment)


def test_each_line_is_an_exact_version():
    assert [pin for pin in PINS if [specifier.operator for specifier in pin.specifier] != ["=="]] == []


@pytest.mark.parametrize("python", ["3.14", "3.15"])
@pytest.mark.parametrize("system", ["linux", "darwin", "win32"])
def test_each_requirement_has_a_pin_that_it_allows(system, python):
    environment = {"sys_platform": system, "platform_machine": "x86_64", "python_version": python, "python_full_version": f"{python}.0"}
    versions = {canonicalize_name(pin.name): str(pin.specifier).removeprefix("==") for pin in PINS if applies(pin, environment)}
    requirements = map(Requirement, [*PROJECT["build-system"]["requires"], *with_extras(PROJECT["project"])])
    for requirement in requirements:
        if applies(requirement, environment):
            version = versions.get(canonicalize_name(requirement.name))
            assert version is not None, f"{requirement} is new: run make constraints"
            assert version in requirement.specifier, f"{requirement} has changed: run make constraints"
