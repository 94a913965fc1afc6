"""Checks that KafkaLab installs from source without a compiler, on each supported system and Python version.

``make check-wheels`` runs this script. It resolves the dependencies as pip and ``uv run`` would, and fails if a chosen release has no
wheel. For macOS it also downloads the wheels, because a binary can require a newer system than its wheel's tag says.
"""

import os
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Final, NamedTuple

import bundle
from macos import thin

from kafkalab.common.old_macos import OLDEST_WITHOUT_WINDOW

APP, HEADLESS = "kafkalab", "kafkalab-headless"
PLATFORMS: Final = {
    APP: (bundle.WINDOWS.platform, bundle.LINUX.platform, "aarch64-manylinux_2_39"),
    HEADLESS: (bundle.WINDOWS.platform, bundle.LINUX.platform, "aarch64-manylinux_2_36"),
}
"""The supported systems other than macOS, by their names in uv."""
MACOS_FOR_WINDOW: Final = {"3.14": bundle.OLDEST_MACOS, "3.15": "26.0"}
"""The oldest macOS that Qt supports, for each Python version."""
MACOS_WITHOUT_WINDOW: Final = {"3.14": f"{OLDEST_WITHOUT_WINDOW}.0", "3.15": "15.0"}
"""The oldest macOS that the other dependencies support. Both distributions must install there, if only to say what the window needs."""
QT_PACKAGES: Final = ("PySide6/", "shiboken6/")
PYTHON_CLASSIFIER: Final = "Programming Language :: Python :: "
PARALLEL: Final = 4


class System(NamedTuple):
    platform: str
    python: str
    macos: str = ""
    architecture: str = ""
    """Apple's name for the architecture, on macOS."""
    has_window: bool = True

    def __str__(self) -> str:
        return f"{self.platform} {self.macos}".strip() + f", Python {self.python}" + ("" if self.has_window else ", without the window")

    def uv_pip(self, verb: str, requirements: Sequence[str], *options: str | Path) -> str:
        """Run ``uv pip`` for this system, and return its output."""
        where = ("--python-platform", self.platform, "--python-version", self.python)
        return uv_pip(verb, requirements, *where, *options, macos=self.macos)


class Unresolved(Exception):
    """uv failed. The message is its output."""


def uv_pip(verb: str, requirements: Sequence[str], *options: str | Path, macos: str = "") -> str:
    """Run ``uv pip compile`` or ``uv pip install`` on a list of requirements, and return its output."""
    command = [sys.executable, "-m", "uv", "pip", verb, "--quiet", *options, *(["-r"] if verb == "install" else []), "-"]
    environment = os.environ | {"MACOSX_DEPLOYMENT_TARGET": macos or bundle.OLDEST_MACOS}  # uv has no option for this.
    ended = subprocess.run(command, input="\n".join(requirements), env=environment, capture_output=True, text=True, check=False)
    if ended.returncode:
        raise Unresolved(ended.stderr.strip())
    return ended.stdout


def systems(distribution: str, python: str) -> Iterator[System]:
    """The oldest supported version of each system. Newer versions accept the same wheels."""
    for platform in PLATFORMS[distribution]:
        yield System(platform, python)
    for architecture, target in bundle.MACOS.items():
        yield System(target.platform, python, MACOS_WITHOUT_WINDOW[python], architecture, has_window=False)
        if distribution == APP:
            yield System(target.platform, python, MACOS_FOR_WINDOW[python], architecture)


def problems(system: System, requirements: Sequence[str], *options: str | Path) -> list[str]:
    """Explain why the requirements cannot be installed on a system from wheels alone."""
    try:
        packages = tomllib.loads(system.uv_pip("compile", requirements, "--format", "pylock.toml", *options))["packages"]
        from_source = [f"{each['name']} {each['version']} has no wheel" for each in packages if not each.get("wheels")]
        if from_source or not system.macos:
            return from_source
        with tempfile.TemporaryDirectory() as folder:
            pins = [f"{each['name']}=={each['version']}" for each in packages]
            system.uv_pip("install", pins, "--no-deps", "--only-binary", ":all:", "--target", folder)
            too_new = thin.too_new(Path(folder), system.architecture, system.macos)
            return [line for line in too_new if system.has_window or not line.startswith(QT_PACKAGES)]
    except Unresolved as error:
        return [str(error)]


def read_project(folder: Path) -> dict[str, Any]:
    """The ``project`` table of a directory's ``pyproject.toml``."""
    return tomllib.loads((folder / "pyproject.toml").read_text(encoding="utf-8"))["project"]


def with_extras(project: dict[str, Any]) -> list[str]:
    """A project's requirements, including those of all extras."""
    return [*project["dependencies"], *(line for extra in project["optional-dependencies"].values() for line in extra)]


def main() -> None:
    """Print a line for each installation, and exit with an error if any has a problem."""
    app, headless = read_project(bundle.ROOT), read_project(bundle.ROOT / "packaging" / "headless")
    pythons = [line.removeprefix(PYTHON_CLASSIFIER) for line in app["classifiers"] if line.startswith(PYTHON_CLASSIFIER)]
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(PARALLEL) as pool:
        # uv run chooses versions once, for all systems and extras together.
        lock = Path(folder, "lock.txt")
        lock.write_text(uv_pip("compile", with_extras(app), "--universal", "--python-version", pythons[0]), encoding="utf-8")
        ways = (
            ("pip install .", APP, app["dependencies"], ()),
            ("uv run", APP, app["dependencies"], ("--constraints", lock)),
            (HEADLESS, HEADLESS, with_extras(headless), ()),
        )
        checks = {
            f"{way} on {system}": pool.submit(problems, system, requirements, *options)
            for way, distribution, requirements, options in ways
            for python in pythons
            for system in systems(distribution, python)
        }
        for name, check in checks.items():
            print(f"{'FAILED' if check.result() else 'ok':6} {name}", *check.result(), sep="\n         ", flush=True)
    if any(check.result() for check in checks.values()):
        raise SystemExit("Limit these packages' versions for those systems in pyproject.toml or packaging/headless/pyproject.toml.")


if __name__ == "__main__":
    main()
