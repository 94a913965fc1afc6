"""Records each run of the application under test, and keeps the recordings for the test cases that fail."""

import shutil
import tempfile
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from kafkalab.analysis.recording.file import SUFFIX, path_of_part
from kafkalab.cluster.options import RecordOptions
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.testing.audit.verdicts import AuditVerdict, Case


class Recordings:
    """Manages an audit's recording files. Each test run uses a separate cluster and a separate file. If the user has specified a path, all
    recordings are kept there.
    """

    def __init__(self, options: RecordOptions | None) -> None:
        self._options = options or RecordOptions(path=None, source="audit")
        self._scratch = Path(tempfile.mkdtemp(prefix="kafkalab-audit-runs-"))
        self._path = self._options.path or self._scratch / f"audit{SUFFIX}"
        self._kept_directory: Path | None = None
        self._cleanup = Cleanup()
        self._cleanup.watch_directory(self._scratch)

    def options_for(self, name: str) -> RecordOptions:
        return replace(self._options, path=path_of_part(self._path, name), title=name)

    def attach(self, case: Case) -> Case:
        """If the recording is being kept, add its path to the test case. Return the test case either way."""
        path = path_of_part(self._path, case.name)
        if case.run is None or not path.exists():
            return case
        if self._options.path is not None:
            return replace(case, recording=path)
        if case.verdict is not AuditVerdict.FAILED or not case.run.has_connected:
            path.unlink()
            return case
        self._kept_directory = self._kept_directory or Path(tempfile.mkdtemp(prefix="kafkalab-audit-"))
        return replace(case, recording=path.rename(self._kept_directory / path.name))

    def close(self) -> None:
        with closing(self._cleanup):
            shutil.rmtree(self._scratch, ignore_errors=True)
