"""Tests what the relay image with Kafka's tools is built from. tests/docker builds and runs it."""

import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from kafkalab.cluster.containers.docker.tools_image import REQUIREMENTS, source_digest, write_build_context

HEADLESS = Path(__file__).parents[4] / "packaging" / "headless" / "pyproject.toml"
ONLY_FOR_SERVERS = ("starlette", "uvicorn")


def test_the_requirements_are_those_of_the_headless_package():
    project = tomllib.loads(HEADLESS.read_text(encoding="utf-8"))["project"]
    extras = project["optional-dependencies"]
    on_linux = [each for each in (*project["dependencies"], *extras["secure"], *extras["tools"]) if "darwin" not in each]
    assert list(REQUIREMENTS) == [each for each in on_linux if not each.startswith(ONLY_FOR_SERVERS)]


@pytest.mark.parametrize(
    ("name", "is_changed"), [("tools/topics.py", True), ("tools/new.py", True), ("ui/window.py", False), ("tools/__pycache__/a.pyc", False)]
)
def test_the_digest_follows_what_the_image_contains(tmp_path, monkeypatch, name, is_changed):
    monkeypatch.setattr("kafkalab.cluster.containers.docker.tools_image.files", lambda _: tmp_path)
    for directory in ("tools/__pycache__", "ui"):
        (tmp_path / directory).mkdir(parents=True)
    (tmp_path / "tools/topics.py").write_bytes(b"old")
    before = source_digest()
    (tmp_path / name).write_bytes(b"new")
    assert (source_digest() != before) == is_changed


@pytest.mark.integration
def test_the_copied_package_runs_a_tool(tmp_path):
    write_build_context(tmp_path)
    assert not (tmp_path / "kafkalab" / "ui").exists()
    done = subprocess.run([sys.executable, "-m", "kafkalab", "topics", "--version"], cwd=tmp_path, capture_output=True, check=False)
    assert done.returncode == 0
