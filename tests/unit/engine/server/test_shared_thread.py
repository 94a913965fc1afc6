"""Busy nodes lend their loops to one thread, and get them back whenever sharing would show."""

from __future__ import annotations

import asyncio
import select
import socket
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.engine.server import loop_clock, shared_thread
from kafkalab.engine.server.libuv import embedding_of
from kafkalab.engine.server.node_runner import new_event_loop
from kafkalab.engine.server.shared_thread import REPORT_BYTES_MAX, THREAD_NAME, LendableLoop
from tests.support import steady_load
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="loops are shared on Linux only")

NEVER_S = 3_600.0


class Owner:
    """A loop with a thread of its own, as a node has them."""

    def __init__(self, name: str) -> None:
        self.loop = new_event_loop()
        self.lendable = LendableLoop(self.loop)
        self.thread = threading.Thread(target=self.lendable.run, name=name, daemon=True)
        self.thread.start()

    def call(self, function: Callable[[], Any]) -> Any:
        async def called() -> Any:
            return function()

        return asyncio.run_coroutine_threadsafe(called(), self.loop).result(WAIT_S)

    def runs_in(self) -> str:
        return str(self.call(thread_name))


Owners = tuple[Owner, Owner]


def thread_name() -> str:
    return threading.current_thread().name


def report(owners: tuple[Owner, ...], step_bytes: int = 0) -> list[str]:
    """Report traffic until it must have had its effect; returns where the loops run then."""
    for number in range(5):
        for owner in owners:
            owner.call(lambda owner=owner, number=number: owner.lendable.report_traffic(number * step_bytes))
    return [owner.runs_in() for owner in owners]


@pytest.fixture(autouse=True)
def _without_time_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shared_thread, "_shared", shared_thread._SharedThread())
    monkeypatch.setattr(shared_thread, "BUSY_S", NEVER_S)
    monkeypatch.setattr(shared_thread, "LONG_TURN_S", NEVER_S)


@pytest.fixture
def owners() -> Iterator[Owners]:
    both = Owner("first"), Owner("second")
    yield both
    for owner in both:
        owner.lendable.post(owner.lendable.stop)
        owner.thread.join(WAIT_S)
        owner.loop.close()


@pytest.fixture
def lent(owners: Owners) -> Owners:
    assert report(owners) == [THREAD_NAME] * 2
    return owners


def test_a_single_busy_node_keeps_its_loop(owners: Owners) -> None:
    assert report(owners[:1]) == ["first"]


def test_a_node_knows_whether_others_are_serving(owners: Owners, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shared_thread, "SERVING_S", NEVER_S)
    report(owners[:1])
    assert [owner.call(owner.lendable.are_others_serving) for owner in owners] == [False, True]
    monkeypatch.setattr(shared_thread, "SERVING_S", 0.0)
    assert not owners[1].call(owners[1].lendable.are_others_serving)


def test_nodes_with_large_batches_keep_their_loops(owners: Owners) -> None:
    assert report(owners, REPORT_BYTES_MAX + 1) == ["first", "second"]


def test_nodes_keep_their_loops_when_no_descriptor_is_left(owners: Owners, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse() -> None:
        raise OSError("Too many open files")

    monkeypatch.setattr(select, "epoll", refuse)
    assert report(owners) == ["first", "second"]


def test_asyncios_own_loop_cannot_be_lent() -> None:
    loop = asyncio.new_event_loop()
    assert embedding_of(loop) is None
    loop.close()


def test_a_lent_loop_has_timers_tasks_and_new_sockets(lent: Owners) -> None:
    async def exchange(end: socket.socket, text: bytes) -> tuple[bytes, str]:
        reader, writer = await asyncio.open_connection(sock=end)
        await asyncio.sleep(0.002)
        writer.write(text * 1_000_000)
        received = await reader.readexactly(1_000_000)
        writer.close()
        await writer.wait_closed()
        return received[-1:], thread_name()

    sides = zip(lent, socket.socketpair(), (b"a", b"b"), strict=True)
    running = [asyncio.run_coroutine_threadsafe(exchange(end, text), owner.loop) for owner, end, text in sides]
    assert [one.result(WAIT_S) for one in running] == [(b"b", THREAD_NAME), (b"a", THREAD_NAME)]


def test_commands_run_in_order_in_the_own_thread(lent: Owners) -> None:
    seen: list[tuple[int, str]] = []
    for number in range(50):
        lent[0].lendable.post(lambda number=number: seen.append((number, thread_name())))
    wait_for(lambda: len(seen) == 50, "all commands")
    assert seen == [(number, "first") for number in range(50)]


def test_a_node_that_blocks_does_not_hold_up_the_other(lent: Owners, monkeypatch: pytest.MonkeyPatch) -> None:
    blocked_in: Future[str] = Future()
    released = threading.Event()
    lent[0].loop.call_soon_threadsafe(lambda: (blocked_in.set_result(thread_name()), released.wait(2 * WAIT_S)))
    try:
        assert blocked_in.result(WAIT_S) == THREAD_NAME
        monkeypatch.setattr(shared_thread, "LONG_TURN_S", 0.0)
        assert report(lent[1:]) == ["second"]
    finally:
        released.set()
    wait_for(lambda: lent[0].runs_in() == "first", "the return of the slow loop")


def test_loops_return_when_the_traffic_ends(lent: Owners) -> None:
    lent[0].lendable.busy_until = 0.0
    wait_for(lambda: [owner.runs_in() for owner in lent] == ["first", "second"], "the return of both loops")


def test_a_lent_loop_can_stop_itself(lent: Owners) -> None:
    lent[0].loop.call_soon_threadsafe(lent[0].lendable.stop)
    lent[0].thread.join(WAIT_S)
    assert not lent[0].thread.is_alive()


@pytest.mark.slow
@pytest.mark.expects_warnings
def test_nodes_that_share_a_thread_are_paused_and_killed_one_by_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(loop_clock, "TRAFFIC_DEADLINES", 1)
    with Lab(brokers=3, controllers=1, config={"broker.session.timeout.ms": 2_000, "broker.heartbeat.interval.ms": 200}) as lab:
        lab.create_topic("orders", partitions=3, replication_factor=3)
        with steady_load.Load(lab.bootstrap_servers, "orders") as load:
            for fail, mend in ((lab.pause, lab.resume), (lab.kill, lab.restart)):
                wait_for(lambda: len(shared_thread._shared._loops) >= 4, "all nodes in one thread")
                fail(2)
                mend(2)
                lab.wait_until_healthy()
                load.wait_for(50)
        steady_load.check(lab.bootstrap_servers, "orders", load)
