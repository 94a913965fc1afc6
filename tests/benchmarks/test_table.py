"""Tests for the medians and ratios in the benchmark table."""

import pytest

from tests.benchmarks.table import Figure, Table


@pytest.mark.parametrize(
    ("ours", "kafkas", "ratio"),
    [([3.0, 1.0, 5.0], [2.0], 1.5), ([2.9], [2.0, 1.0, 9.0], 1.45), ([3.0], [], None), ([], [1.0], None), ([1.0], [0.0], None)],
)
def test_ratios_compare_medians(ours: list[float], kafkas: list[float], ratio: float | None) -> None:
    assert Figure("x", "s", {"ours": ours, "Kafka": kafkas}).ratio("Kafka") == ratio


def test_the_table_has_a_row_for_each_figure(capsys: pytest.CaptureFixture[str]) -> None:
    table = Table()
    for side, values in (("ours", (150.0, 250.0)), ("Kafka", (100.0,)), ("kfake", (400.0,))):
        for value in values:
            table.add("writing", "MB/s", value, side=side)
    table.add("reading", "MB/s", 12.5)
    table.add("requests", "/s", 2_000.0)
    assert table.markdown().splitlines()[2:] == [
        "| writing | 200 MB/s | 2 | 100 MB/s | 2.00 | 400 MB/s | 0.50 |",
        "| reading | 12.50 MB/s | 1 |  |  |  |  |",
        "| requests | 2,000/s | 1 |  |  |  |  |",
    ]
    assert "Kafka  writing: 100.000 MB/s" in capsys.readouterr().err
