"""Busy nodes share a core while their requests are small, and no longer."""

from __future__ import annotations

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest.mock import MagicMock

import pytest

from kafkalab.engine.server import affinity, neighbours
from kafkalab.engine.server.affinity import CoreAffinity
from kafkalab.engine.server.disk_worker import DiskWorker
from kafkalab.engine.server.neighbours import Neighbour

on_linux = pytest.mark.skipif(sys.platform != "linux", reason="only Linux has the affinity of threads")


@pytest.mark.parametrize(
    ("has_company", "pause_s", "appended_bytes", "joins"),
    [(True, 0.01, 10_000, True), (False, 0.01, 10_000, False), (True, 0.5, 10_000, False), (True, 0.01, 10_000_000, False)],
)
def test_a_node_joins_busy_others_for_many_small_requests(
    monkeypatch: pytest.MonkeyPatch, has_company: bool, pause_s: float, appended_bytes: int, joins: bool
) -> None:
    clock, core = MagicMock(return_value=0.0), MagicMock()
    monkeypatch.setattr(neighbours, "monotonic", clock)
    monkeypatch.setattr(neighbours, "_busy_at", {Path("2"): 0.0} if has_company else {})
    node = Neighbour(Path("1"), core, MagicMock(side_effect=[10**9, 10**9 + appended_bytes]))
    node.report_traffic()
    core.reset_mock()
    clock.return_value = pause_s
    node.report_traffic()
    assert (core.join_others.called, core.leave.called) == (joins, not joins)


@on_linux
def test_threads_share_one_core_until_the_lease_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(affinity, "monotonic", lambda: 0.0)
    monkeypatch.setattr(affinity._Lease, "ends_at_s", 0.0)
    everywhere = os.sched_getaffinity(0)

    def node() -> tuple[set[int], set[int], set[int]]:
        loop, of_disk = MagicMock(), set[int]()
        CoreAffinity(loop).join_others()
        shared = os.sched_getaffinity(0)
        worker = DiskWorker(loop, "disk")
        worker(lambda: of_disk.update(os.sched_getaffinity(0)), MagicMock())
        worker.close(wait=True)
        _, end_lease = loop.call_later.call_args.args
        end_lease()
        return shared, of_disk, os.sched_getaffinity(0)

    seen = []
    for _ in range(2):
        with ThreadPoolExecutor(1) as thread:
            seen.append(thread.submit(node).result())
    shared = seen[0][0]
    assert len(shared) == 1
    assert seen == [(shared, everywhere, everywhere)] * 2
    assert os.sched_getaffinity(0) == everywhere


@on_linux
def test_a_refusal_of_the_system_is_no_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_setaffinity", MagicMock(side_effect=PermissionError))
    loop = MagicMock()
    CoreAffinity(loop).join_others()
    affinity.use_all_cores()
    assert not loop.call_later.called
