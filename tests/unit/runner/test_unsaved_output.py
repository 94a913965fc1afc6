"""Tests that a run reports the output that it could not save."""

import errno
import os
import sys
from contextlib import closing

import pytest

from kafkalab.cluster.data_dir.output_files import keep_output
from kafkalab.cluster.runs.reports import RunReply
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.runner import archive
from kafkalab.runner.program import Launch
from kafkalab.runner.routes import MERGED
from kafkalab.runner.runner import Runner, RunOptions
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.integration, pytest.mark.expects_warnings]


def test_a_full_disk_is_reported_for_the_start_that_it_affects(tmp_path, monkeypatch):
    exits = {}

    def report_run(report):
        if report.run.exit_status is not None:
            exits[report.run.started_ms] = report.run.unsaved_output_reason
        return RunReply("run")

    def fail(*arguments):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    keep_output(tmp_path / "output")
    command = (sys.executable, "-c", "print('charged')")
    options = RunOptions(command=command, directory=str(tmp_path), origin="app", routes=MERGED, output_folder=tmp_path / "output")
    with closing(Cleanup()) as cleanup, closing(Runner(options, lambda: Launch(command, dict(os.environ)), report_run, cleanup)) as runner:
        with monkeypatch.context() as patch:
            patch.setattr(archive, "path_of", fail)
            runner.start()
            wait_for(lambda: len(exits) == 1, "the first exit")
        runner.start()
        wait_for(lambda: len(exits) == 2, "the second exit")
    assert list(exits.values()) == [os.strerror(errno.ENOSPC), ""]
