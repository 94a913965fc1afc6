"""Tests for keeping the first records in a column's order."""

import random

import pytest

from kafkalab.records.table import ranking
from kafkalab.records.table.results import Sort
from kafkalab.records.table.survey import Survey
from tests.unit.records.table.samples import DECODER, records_of, with_field


def sorted_offsets(records, path, *, is_descending, step=7):
    survey = Survey([], DECODER, Sort(path, is_descending))
    for start in range(0, len(records), step):
        survey.add(records[start : start + step])
    return [record.offset for record in survey.sorted_records()]


def test_numbers_times_and_text_sort_by_their_meaning_and_null_comes_last():
    texts = ["null", "9.5", '"10"', "9007199254740992", "9007199254740993", '"2027-01-01T09:00+09:00"', '"2027-01-01T01:00Z"', '"a"', '"b"']
    assert sorted_offsets(with_field(texts), "value.x", is_descending=False) == [1, 2, 3, 4, 5, 6, 7, 8, 0]
    assert sorted_offsets(with_field(texts), "value.x", is_descending=True) == [8, 7, 6, 5, 4, 3, 2, 1, 0]


@pytest.mark.parametrize("is_descending", [False, True])
def test_only_the_first_records_are_kept(monkeypatch, is_descending):
    monkeypatch.setattr(ranking, "RANKED_MAX", 25)
    numbers = random.Random(1).choices(range(100), k=500)
    expected = sorted(range(500), key=numbers.__getitem__, reverse=is_descending)
    assert sorted_offsets(with_field(numbers), "value.x", is_descending=is_descending) == expected[:25]


def test_a_list_that_is_cut_by_size_has_no_gap(monkeypatch):
    monkeypatch.setattr(ranking, "RANKED_BYTES_MAX", 3000)
    monkeypatch.setattr(ranking, "RANKED_MIN", 1)
    sizes = [*range(200, 100, -1), 1, 2, 3]
    assert sorted_offsets(records_of("x" * size for size in sizes), "size", is_descending=True, step=100) == list(range(15))
