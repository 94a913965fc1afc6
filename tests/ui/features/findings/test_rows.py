"""Tests that a long list of findings is built in steps."""

from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.findings.view import CREATED_AT_ONCE_MAX, SHOWN_MAX, Rows


def test_rows_are_created_a_few_at_a_time_until_all_are_shown(qtbot):
    rows, keys, requests = Rows(QWidget, 0), list(range(2 * SHOWN_MAX)), []
    qtbot.addWidget(rows)
    rows.more_wanted.connect(lambda: requests.append(True))
    assert list(rows.arrange(keys)) == keys[:CREATED_AT_ONCE_MAX]
    while requests:
        requests.clear()
        shown = rows.arrange(keys)
    assert list(shown) == keys[:SHOWN_MAX]
