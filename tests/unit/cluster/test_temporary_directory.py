"""Tests that the temporary directory of a killed process is removed on a later startup, and that nothing else is removed."""

import os
import shutil
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cluster.temporary_directory import OwnedTemporaryDirectory
from kafkalab.engine.log.disk.dir_lock import DirLock

pytestmark = pytest.mark.integration


@pytest.fixture
def abandoned(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    program = "import os, kafkalab\nwith kafkalab.Lab(brokers=1, controllers=1) as lab: lab.stop(1); os._exit(0)"
    subprocess.run([sys.executable, "-c", program], env={**os.environ, "TMPDIR": str(tmp_path)}, check=True)
    (path,) = tmp_path.glob("kafkalab-*")
    return path


def test_only_an_abandoned_directory_is_removed(abandoned: Path, tmp_path: Path) -> None:
    shutil.copytree(abandoned, tmp_path / "kafkalab-backup")
    (tmp_path / "kafkalab-mine").mkdir()
    surviving_node = DirLock(next(abandoned.glob("broker-*")))
    with closing(OwnedTemporaryDirectory()) as in_use:
        assert (abandoned / "cluster.json").exists()
        surviving_node.release()
        others = {path for path in tmp_path.rglob("*") if not path.is_relative_to(abandoned)}
        OwnedTemporaryDirectory().close()
        assert set(tmp_path.rglob("*")) == others
    assert not in_use.path.exists()


def test_a_directory_that_the_user_reopened_is_kept(abandoned: Path) -> None:
    with Lab(brokers=1, controllers=1, data_dir=abandoned):
        pass
    OwnedTemporaryDirectory().close()
    assert (abandoned / "cluster.json").exists()
