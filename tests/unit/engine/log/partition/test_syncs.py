"""Tests that synced data survives a power failure."""

import errno
import os
import sys
from pathlib import Path

import pytest

from kafkalab.engine.log.disk.storage import sync_file


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no fcntl")
@pytest.mark.parametrize(("refusal", "falls_back"), [(None, False), (errno.ENOTSUP, True)])
def test_macos_empties_the_cache_of_the_drive(
    refusal: int | None, falls_back: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    import fcntl

    full_sync = 51
    called: list[str] = []

    def call(_fd: int, command: int) -> None:
        assert command == full_sync
        called.append("F_FULLFSYNC")
        if refusal is not None:
            raise OSError(refusal, "not supported")

    monkeypatch.setattr(fcntl, "F_FULLFSYNC", full_sync, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", call)
    monkeypatch.setattr(os, "fsync", lambda _fd: called.append("fsync"))
    monkeypatch.setattr(sys, "platform", "darwin")
    sync_file(0)
    assert called == ["F_FULLFSYNC", *(["fsync"] if falls_back else [])]
