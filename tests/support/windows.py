"""Markers for tests that cannot pass on Windows."""

import sys

import pytest

needs_syncs_of_names = pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot fsync a directory")
changes_files_during_sync = pytest.mark.skipif(
    sys.platform == "win32",
    reason="on Windows, deleting or replacing a file waits for its fsync, which this test never completes",
)
