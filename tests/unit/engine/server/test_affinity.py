"""Tests that busy nodes share a core only while they handle many small requests or syncs."""

import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from queue import SimpleQueue
from unittest.mock import MagicMock

import pytest

from kafkalab.engine.server import affinity, neighbours
from kafkalab.engine.server.affinity import CoreAffinity
from kafkalab.engine.server.disk_worker import THREADS_MAX, DiskWorker
from kafkalab.engine.server.neighbours import Neighbour

on_linux = pytest.mark.skipif(sys.platform != "linux", reason="thread affinity requires Linux")


@pytest.mark.parametrize(
    ("has_company", "pause_s", "appended_bytes", "joins"),
    [(True, 0.01, 10_000, True), (False, 0.01, 10_000, False), (True, 0.5, 10_000, False), (True, 0.01, 10_000_000, False)],
)
def test_a_node_shares_a_core_with_busy_nodes_for_many_small_requests(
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
    assert (core.pin_to_shared_core.called, core.leave.called) == (joins, not joins)


@pytest.mark.integration
@on_linux
def test_threads_share_one_core_until_the_lease_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(affinity, "monotonic", lambda: 0.0)
    monkeypatch.setattr(affinity._Lease, "ends_at_s", 0.0)
    everywhere = os.sched_getaffinity(0)

    def node() -> tuple[set[int], set[int], set[int]]:
        loop, of_disk = MagicMock(), SimpleQueue[set[int]]()
        worker = DiskWorker(loop, "disk")

        def cores() -> tuple[set[int], set[int]]:
            worker(lambda: of_disk.put(os.sched_getaffinity(0)), MagicMock())
            return os.sched_getaffinity(0), of_disk.get(timeout=60)

        # The loop runs no callbacks, so all tasks count as in progress.
        for _ in range(THREADS_MAX - 1):
            assert cores() == (everywhere, everywhere)
        shared, of_helper = cores()
        _, end_lease = loop.call_later.call_args.args
        end_lease()
        worker.close(wait=True)
        return shared, of_helper, os.sched_getaffinity(0)

    seen = []
    for _ in range(2):
        with ThreadPoolExecutor(1) as thread:
            seen.append(thread.submit(node).result())
    shared = seen[0][0]
    assert len(shared) == 1
    assert seen == [(shared, shared, everywhere)] * 2
    assert os.sched_getaffinity(0) == everywhere


@pytest.mark.integration
@on_linux
def test_an_os_error_when_setting_affinity_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_setaffinity", MagicMock(side_effect=PermissionError))
    loop = MagicMock()
    core = CoreAffinity(loop)
    with ThreadPoolExecutor(1) as thread:
        thread.submit(core.pin_to_shared_core).result()
        thread.submit(core.apply).result()
    assert not loop.call_later.called


@on_linux
def test_the_main_thread_keeps_its_cores(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_setaffinity", setting := MagicMock())
    monkeypatch.setattr(threading, "main_thread", threading.current_thread)
    CoreAffinity(MagicMock()).pin_to_shared_core()
    assert not setting.called
