"""Tests that the top bar says what could not be measured or saved."""

import pytest

from kafkalab.analysis.ranking import Rank
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.entry import RANK_SIGNS
from kafkalab.ui.model.ranking.health import shown_health
from kafkalab.ui.model.ranking.ranked_list import RankedList
from tests.support.fakes.large_cluster_client import SyntheticAttachment
from tests.support.window.run_samples import run
from tests.ui.model.ranking.test_group_status_entries import Attached


def top_bar(model):
    return shown_health(model, RankedList(model))


def test_a_lag_that_stays_unknown_is_not_healthy():
    attached = Attached(b"")
    attached.committed = 10
    attached.end = -1
    attached.interval_ms = 1_000
    assert top_bar(attached.poll(4).model).text == attached.model.health.text
    shown = top_bar(attached.poll(4).model)
    assert (shown.sign, shown.link) == (RANK_SIGNS[Rank.UNCERTAIN], Link.group("billing"))
    attached.end = 10
    assert top_bar(attached.poll().model).text == attached.model.health.text


def test_a_group_that_has_not_committed_yet_leaves_the_top_bar_alone():
    attached = Attached(b"")
    attached.committed = None
    attached.end = -1
    assert top_bar(attached.poll(5).model).text == attached.model.health.text


@pytest.mark.parametrize(
    ("denied", "is_doubted"), [(ApiKey.LIST_OFFSETS, True), (ApiKey.OFFSET_FETCH, True), (ApiKey.DESCRIBE_LOG_DIRS, False)]
)
def test_a_denied_request_matters_if_the_lag_depends_on_it(denied, is_doubted):
    attached = SyntheticAttachment()
    attached.client.denied.add(denied)
    attached.run(15)
    assert (top_bar(attached.model).sign == RANK_SIGNS[Rank.UNCERTAIN]) == is_doubted


def test_output_that_was_not_saved_is_a_warning_until_the_next_start(model, findings):
    model.apply([], run(unsaved_output_reason="No space left on device"), 0, model.now_ms + 1)
    assert top_bar(model).sign == RANK_SIGNS[Rank.WARNING]
    (entry,) = findings.about([Link.application("flights")])
    assert "No space left on device" in entry.cause
    model.apply([], run(started_ms=model.now_ms), 0, model.now_ms + 1)
    assert not findings.entries
