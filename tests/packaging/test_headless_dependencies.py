"""Tests that the headless package leaves out only the dependencies that it is meant to."""

import re
import tomllib
from pathlib import Path

ROOT = Path(__file__).parents[2]
LEFT_OUT = {
    *("PySide6-Essentials", "pyqtgraph", "qasync", "appnope"),  # Only the app uses these.
    "markdown-it-py",  # rich brings it.
    "numpy",  # Filters are only faster with it.
    "msgpack",  # The manual says that MessagePack needs the full distribution.
}


def project_in(directory):
    return tomllib.loads((directory / "pyproject.toml").read_text(encoding="utf-8"))["project"]


def names(requirements):
    return {re.match(r"[\w.-]+", requirement)[0] for requirement in requirements}


def test_every_other_dependency_of_the_app_is_required_or_in_an_extra():
    headless = project_in(ROOT / "packaging" / "headless")
    offered = names(headless["dependencies"]).union(*map(names, headless["optional-dependencies"].values()))
    assert names(project_in(ROOT)["dependencies"]) - offered == LEFT_OUT
