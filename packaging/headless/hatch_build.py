"""Builds ``kafkalab-headless`` from the sources and metadata of the full distribution.

The ``kafkalab`` package is installed under ``site-packages/kafkalab_headless``, and a ``.pth`` file appends that directory to the module
search path. The two distributions therefore share no module files. If both are installed, the full distribution takes precedence, and
either can be removed or updated without breaking the other.
"""

import runpy
import tomllib
from pathlib import Path
from typing import Any, Final

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface

HERE: Final = Path(__file__).resolve().parent
IN_SDIST: Final = "whole"
WHOLE: Final = HERE / IN_SDIST if (HERE / IN_SDIST).is_dir() else HERE.parents[1]


class Metadata(MetadataHookInterface):
    """Copies the version number and the supported Python versions from the full distribution."""

    def update(self, metadata: dict[str, Any]) -> None:
        whole = tomllib.loads((WHOLE / "pyproject.toml").read_text(encoding="utf-8"))["project"]
        metadata["version"] = runpy.run_path(str(WHOLE / "kafkalab" / "version.py"))["__version__"]
        metadata["requires-python"] = whole["requires-python"]


class Sources(BuildHookInterface):  # type: ignore[type-arg]
    """A build hook that includes the jar lists and the non-UI parts of the ``kafkalab`` package."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version == "editable":
            raise SystemExit("kafkalab-headless does not support editable installs. In the project root, run: pip install --editable .")
        left_out = {*self.config["left-out"], "__pycache__"}
        paths = [
            WHOLE / "LICENSE",
            WHOLE / "resources" / "java",
            *(path for path in (WHOLE / "kafkalab").iterdir() if path.name not in left_out),
        ]
        into = "kafkalab_headless"
        if self.target_name == "sdist":
            paths, into = [*paths, WHOLE / "pyproject.toml"], IN_SDIST
        build_data["force_include"] |= {str(path): f"{into}/{path.relative_to(WHOLE).as_posix()}" for path in paths}
