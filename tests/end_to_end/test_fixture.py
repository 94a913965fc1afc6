"""Another project finds the installed pytest fixture, and gets a clean cluster for each test."""

import subprocess
import sys

TESTS = """
import pytest

@pytest.mark.kafkalab(topics={"orders": 1})
@pytest.mark.parametrize("order", ["first", "second"])
def test_only_this_order_is_there(kafkalab, order):
    kafkalab.produce("orders", order, timeout=60)
    assert [record.value for record in kafkalab.find_records("orders", timeout=60)] == [order.encode()]
"""


def test_each_test_gets_a_clean_cluster(tmp_path):
    (tmp_path / "test_orders.py").write_text(TESTS, encoding="utf-8")
    ended = subprocess.run([sys.executable, "-m", "pytest", "-q"], cwd=tmp_path, capture_output=True, text=True)
    assert "2 passed" in ended.stdout, ended.stdout + ended.stderr
