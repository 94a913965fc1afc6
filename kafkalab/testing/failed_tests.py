"""Saves a recording when a test fails."""

import re
import tempfile
import zlib
from pathlib import Path
from typing import Final

import pytest

from kafkalab.analysis.recording.file import SUFFIX, RecordingError
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.switches import switch_value
from kafkalab.lab.api import Lab
from kafkalab.testing.reusable_lab import ReusableLab

NAME_LENGTH_MAX: Final = 60
"""The maximum length of the test name in a recording's file name. The limit is low because Windows restricts paths to 260 characters."""


def leave_recording(lab: Lab, item: pytest.Item, call: pytest.CallInfo[None], fixture: str) -> list[str]:
    """Save the recording of the cluster that a test fixture started. Return the lines to add to the test report."""
    if not isinstance(lab, ReusableLab):
        return []
    name = re.sub(r"[^A-Za-z0-9_]+", "-", own_secrets().mask(item.name))[:NAME_LENGTH_MAX].strip("-")
    # Add a checksum to make the file name unique. Tests in different files can have the same name, long names are truncated, and a test can
    # use both cluster fixtures.
    checksum = zlib.crc32(f"{item.nodeid} {fixture}".encode(errors="replace"))
    # Omit the exception's message, which may quote records or passwords.
    failure = "" if call.excinfo is None else call.excinfo.typename
    try:
        return [f"recording: {lab.save_failure(_recordings_dir(item.config) / f'{name}-{checksum:08x}{SUFFIX}', item.nodeid, failure)}"]
    except RecordingError as e:
        return [f"no recording: {e}"]
    except OSError as e:
        return [f"no recording: {e.filename} cannot be written: {e.strerror or e}."]


def _recordings_dir(config: pytest.Config) -> Path:
    named = config.getini("kafkalab_recordings")
    if named and switch_value(named) is None:
        return Path(config.rootpath, named)
    # pytest's cache plugin may be disabled.
    cache: pytest.Cache | None = getattr(config, "cache", None)
    return Path(tempfile.mkdtemp(prefix="kafkalab-recording-")) if cache is None else cache.mkdir("kafkalab")
