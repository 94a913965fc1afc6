"""Tests for deciding which group sent a fetch of ``orders``, at time 100 on a connection that was opened at time 50."""

import pytest

from kafkalab.analysis.fetch_groups import NO_GROUP, GroupUse, groups_of_fetch
from kafkalab.engine.telemetry.ring import FetchMatch


def use(group, *times, topics=("orders",), has_joined=True):
    return GroupUse(group, *times, topics=set(topics), has_joined=has_joined)


CASES = {
    "no evidence": ([], [], ()),
    "one group has the topic": ([use("a"), use("b", topics=["refunds"])], [], ("a",)),
    "two groups have it": ([use("b"), use("a")], [], ("a", "b")),
    "a match decides": ([use("a"), use("b")], [FetchMatch("orders", ("b",))], ("b",)),
    "a match for another topic": ([use("a")], [FetchMatch("refunds", ("b",))], ("a",)),
    "one partition decides": ([], [FetchMatch("orders", ("a", "b")), FetchMatch("orders", ("b",))], ("b",)),
    "one group is left": ([use("a"), use("b")], [FetchMatch("orders", taken=("a",))], ("b",)),
    "no group is left": ([use("a")], [FetchMatch("orders", taken=("a",))], (NO_GROUP,)),
    "a member comes before a lookup": ([use("a"), use("b", has_joined=False)], [], ("a",)),
    "left before the connection opened": ([use("a", 0, 40)], [], ()),
    "a last fetch after leaving": ([use("a", 0, 90)], [], ("a",)),
    "joined later": ([use("a", 110)], [], ()),
    "committed later": ([use("a", 110, has_joined=False)], [], ("a",)),
    "unknown topics": ([use("a", topics=[])], [], (NO_GROUP, "a")),
}


@pytest.mark.parametrize(("uses", "matches", "expected"), CASES.values(), ids=CASES)
def test_the_strongest_evidence_decides(uses, matches, expected):
    assert groups_of_fetch({"orders"}, uses, matches, opened_ms=50, at_ms=100) == expected
