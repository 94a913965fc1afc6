"""Tests for exporting a table's columns."""

import csv
import threading

import pytest

from kafkalab.client.errors import Cancelled
from kafkalab.records.files.column_exporting import export_columns
from tests.unit.records.table.samples import DECODER, UNKNOWN_SCHEMA, records_of, with_field


def test_cells_stay_text_in_a_spreadsheet(tmp_path):
    texts = ['"=1+1"', '"007"', "10.50", "9007199254740993", "-4", "12", '"PAID"', "null", '"\\ud800"', '"' + "x" * 999 + '"']
    records = with_field(texts) + records_of([{}, UNKNOWN_SCHEMA])
    assert export_columns(records, tmp_path / "t.csv", ["value.x", "timestamp"], DECODER, threading.Event()) == 12
    with (tmp_path / "t.csv").open(encoding="utf-8-sig", newline="") as file:
        head, *rows = csv.reader(file)
    assert head == ["value.x", "timestamp"] and rows[1][1] == "1970-01-01T00:00:00.001Z"
    expected = ["'=1+1", "'007", "'10.50", "'9007199254740993", "'-4", "12", "PAID", "null", "\\ud800", "x" * 999, "", "(undecodable)"]
    assert [cell for cell, _ in rows] == expected


def test_a_canceled_export_leaves_no_file(tmp_path):
    cancel = threading.Event()
    cancel.set()
    with pytest.raises(Cancelled):
        export_columns(with_field(["1"]), tmp_path / "t.csv", ["value.x"], DECODER, cancel)
    assert not list(tmp_path.iterdir())
