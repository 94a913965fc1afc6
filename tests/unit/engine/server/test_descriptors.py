"""Tests that the open file limit is raised as far as the system allows, and never lowered."""

import os
from collections.abc import Iterator

import pytest

from kafkalab.engine.server.descriptors import SPARE_DESCRIPTORS, Descriptors, descriptors_of_process, raise_limit

resource = pytest.importorskip("resource", reason="this system has no such limit")


@pytest.fixture(autouse=True)
def _limits_stay() -> Iterator[None]:
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    yield
    resource.setrlimit(resource.RLIMIT_NOFILE, limits)


def test_the_soft_limit_becomes_the_hard_one() -> None:
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (512, hard))
    raised = raise_limit()
    soft, still_hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    assert (raised or resource.RLIM_INFINITY) == soft > 512
    assert still_hard == hard
    assert raise_limit() == raised, "a second time changes nothing"


def test_all_nodes_of_a_process_have_one_budget() -> None:
    assert descriptors_of_process() is descriptors_of_process()


def test_connections_leave_enough_descriptors_for_files() -> None:
    is_open = len(os.listdir("/dev/fd")) - 1
    limit = 4 * (is_open + SPARE_DESCRIPTORS + 10)
    room = Descriptors(limit)
    connections: list[int] = []
    try:
        while room.has_room_for_connection():
            connections.append(os.open(os.devnull, os.O_RDONLY))
    finally:
        for fd in connections:
            os.close(fd)
    assert abs(limit - limit // 4 - is_open - SPARE_DESCRIPTORS - len(connections)) <= 2
    assert room.has_room_for_connection(), "others left"
    assert Descriptors(None).has_room_for_connection()
    assert not Descriptors(is_open).has_room_for_connection()
