"""Tests how the problems that have ended are named, folded and shown."""

from dataclasses import replace

import pytest

from kafkalab.ui.model.ranking.entry import FINDINGS
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.ranking.resolved import folded
from kafkalab.ui.model.state.episodes import REOPEN_MS
from tests.support.window.clicks import click
from tests.ui.model.listings.test_findings import finding
from tests.ui.window.test_main_window import gateway, host, make_window, model
from tests.ui.window.test_ranked_findings import cluster, tell

__all__ = ["cluster", "gateway", "host", "make_window", "model"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def have_problem(model, status, name="flights"):
    model.apply([], {}, 0, model.now_ms + REOPEN_MS + 1_000)
    tell(model, status, name=name)
    tell(model, "ok", name=name)


def past_warning(model, text="It lost a record.", group="", *, application, client_id="rdkafka"):
    warning = replace(finding("slow-send", group), application=application, client_id=client_id, title="Slow", text=text, is_resolved=True)
    return replace(warning, first_ms=model.now_ms, last_ms=model.now_ms)


def headlines(model):
    return [entry.headline for entry in RankedList(model).resolved()]


def test_repeats_of_a_problem_are_folded_and_the_latest_comes_first(model, cluster):
    for name in ("flights", "hotels", "flights", "cars"):
        have_problem(model, "stuck", name)
    cars, second_flights, hotels, first_flights = RankedList(model).resolved()
    assert folded([hotels, first_flights, cars, second_flights]) == [[cars], [second_flights, first_flights], [hotels]]


def test_different_problems_of_one_application_are_not_folded(model, cluster):
    have_problem(model, "stuck")
    have_problem(model, "falling-behind")
    assert len(folded(RankedList(model).resolved())) == 2


@pytest.mark.parametrize("text", ["It is slow.", "It lost a record.", "It seems slow."])
def test_the_headline_does_not_depend_on_how_a_finding_is_worded(model, cluster, text):
    tell(model, "ok", past_warning(model, text, application="flights"))
    assert [entry.details for entry in RankedList(model).resolved()] == [[text]]


def test_an_application_that_is_no_longer_listed_keeps_its_label(model, cluster):
    tell(model, "ok", past_warning(model, application="node notifier/index.js"))
    assert headlines(model)[0].split()[0] == "notifier"


def test_a_warning_about_a_group_is_named_after_the_only_application_that_uses_it(model, cluster):
    tell(model, "ok", past_warning(model, group="billing", application="", client_id=""), groups=("billing",))
    assert headlines(model)[0].split()[0] == "flights"


@pytest.fixture
def window(cluster, make_window):
    return make_window()


@pytest.mark.integration
def test_the_list_starts_collapsed_and_has_one_row_for_repeats(model, window):
    for _ in range(3):
        have_problem(model, "stuck")
    window.context.show_page(FINDINGS)
    window.refresh()
    view = window.context.content(FINDINGS)
    assert not view.resolved.isVisible()
    click(view.resolved_section.heading)
    (row,) = view.resolved.widgets
    assert row.times.isVisible()
    assert len(row.details.text().splitlines()) == 3


@pytest.mark.integration
def test_the_time_strip_shows_only_the_headline_of_a_resolved_problem(model, window):
    have_problem(model, "stuck")
    window.refresh()
    window.strip.refresh()
    (entry,) = window.context.findings.resolved()
    assert entry.details
    assert window.strip.newest.whole_text().endswith(entry.headline)
