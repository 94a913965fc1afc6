"""Tests that on macOS, only a cluster whose data is kept flushes the drive's cache."""

import os
from pathlib import Path
from types import SimpleNamespace

import pytest

from kafkalab import Lab
from kafkalab.engine.log.disk import storage


@pytest.mark.integration
@pytest.mark.skipif(os.name == "nt", reason="Windows cannot sync directories as macOS does")
@pytest.mark.parametrize("is_kept", [True, False])
def test_a_temporary_cluster_does_not_flush_the_drive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_kept: bool) -> None:
    flushes: list[int] = []
    monkeypatch.setattr(storage, "sys", SimpleNamespace(platform="darwin"))
    monkeypatch.setattr(storage, "sync_file", flushes.append)
    monkeypatch.delattr(os, "fdatasync", raising=False)
    with Lab(brokers=1, controllers=1, data_dir=tmp_path if is_kept else None) as lab:
        lab.create_topic("orders", partitions=1)
    assert bool(flushes) == is_kept
