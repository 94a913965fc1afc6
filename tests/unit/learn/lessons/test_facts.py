"""Tests that a lesson left open for hours keeps a bounded history and correct counts."""

from kafkalab.learn.lessons import facts
from kafkalab.learn.lessons.facts import Journal


def test_counts_survive_item_eviction_and_cover_any_start_time(monkeypatch):
    monkeypatch.setattr(facts, "KEPT_MAX", 4)
    journal = Journal()
    journal.extend(range(3))
    assert journal.count("even", lambda number: number % 2 == 0, 3) == 2
    journal.extend(range(3, 10))
    assert (len(journal), journal.between(0, 8), journal.between(7, 9), journal.between(0, 3)) == (10, [6, 7], [7, 8], [])
    assert [journal.count("even", None, end) for end in (0, 3, 10)] == [0, 2, 5]
