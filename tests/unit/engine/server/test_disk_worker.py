"""Tests for the threads that keep disk I/O off a node's event loop."""

import asyncio
import threading

import pytest

from kafkalab.engine.server.disk_worker import THREADS_MAX, DiskWorker

pytestmark = pytest.mark.integration


async def test_tasks_run_in_parallel_with_callbacks_on_the_event_loop() -> None:
    worker = DiskWorker(asyncio.get_running_loop(), "kafkalab-disk-test")
    told: dict[int, OSError | None] = {}
    finished = asyncio.Event()
    here = threading.current_thread()
    together = threading.Barrier(THREADS_MAX, timeout=10)

    def work(number: int) -> None:
        assert threading.current_thread() is not here
        together.wait()
        if number == 1:
            raise OSError("no")

    def done(number: int, error: OSError | None) -> None:
        assert threading.current_thread() is here
        told[number] = error
        if len(told) == 2 * THREADS_MAX:
            finished.set()

    for number in range(2 * THREADS_MAX):
        worker(lambda number=number: work(number), lambda error, number=number: done(number, error))  # type: ignore[misc]
    await asyncio.wait_for(finished.wait(), 20)
    assert [number for number, error in told.items() if error is not None] == [1]
    worker.close(wait=True)


async def test_sequential_tasks_reuse_one_thread() -> None:
    worker = DiskWorker(asyncio.get_running_loop(), "kafkalab-disk-test")
    threads: set[str] = set()
    for _ in range(5):
        finished = asyncio.Event()
        worker(lambda: threads.add(threading.current_thread().name), lambda _error, finished=finished: finished.set())  # type: ignore[misc]
        await finished.wait()
    assert threads == {"kafkalab-disk-test-1"}
    worker.close(wait=True)


async def test_close_finishes_accepted_tasks_without_callbacks() -> None:
    worker = DiskWorker(asyncio.get_running_loop(), "kafkalab-disk-test")
    done: list[int] = []
    told: list[OSError | None] = []
    for number in range(3 * THREADS_MAX):
        worker(lambda number=number: done.append(number), told.append)  # type: ignore[misc]
    worker.close(wait=True)
    worker(lambda: done.append(-1), told.append)
    await asyncio.sleep(0)
    assert sorted(done) == list(range(3 * THREADS_MAX)) and told == []
