"""Tests for recognizing Kafka terms in labels."""

import pickle

import pytest

from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.terms import as_term, join_terms, spans_of, unmarked


def terms_in(text: str) -> dict[str, str]:
    return {text[span.start : span.end]: span.id for span in spans_of(text)}


@pytest.mark.parametrize(
    ("template", "found"),
    [
        ("Log end offset", {"Log end offset": "log-end-offset"}),
        ("leader {id} · epoch {id}", {"leader": "leader", "epoch": "epoch"}),
        ("&Replication factor", {"Replication factor": "replication-factor"}),
        ("coordinator: broker {id}", {"coordinator": "coordinator"}),
        ("active controller {id}", {"active controller": "active-controller"}),
        ("Blocking", {"Blocking": "last-stable-offset"}),
        ("a power loss", {}),
        ("Kill {id}", {}),
        ("Leaders wait.", {}),
    ],
)
def test_labels_match_the_longest_glossary_terms(template: str, found: dict[str, str]) -> None:
    assert terms_in(tr(template).format(id=1234)) == found


def test_a_value_is_never_a_term() -> None:
    text = tr("{name} assignor").format(name="{leader} assignor")
    assert text == "{leader} assignor assignor" and [(span.start, span.id) for span in spans_of(text)] == [(18, "assignment")]
    assert not spans_of(tr("topic {name}").format(name="leader"))


def test_terms_survive_joining_and_a_checkpoint() -> None:
    line = join_terms(["leader", "", "≤ " + trn("{n} replica", "{n} replicas", 1_200) + "!"], " · ")
    assert line == "leader · ≤ 1,200 replicas!"
    assert terms_in(line) == terms_in(pickle.loads(pickle.dumps(line))) == {"replicas": "replica"}
    assert not spans_of(unmarked(line))


def test_a_word_can_be_given_another_term_or_none() -> None:
    assert terms_in(as_term(tr("Committed"), "commit")) == {"Committed": "commit"}
    assert spans_of(tr("Value")) and not spans_of(as_term(tr("Value"), ""))


@pytest.mark.usefixtures("korean")
def test_korean_labels_have_the_terms_of_the_english() -> None:
    assert terms_in(tr("high watermark {offset}").format(offset=5)) == {"하이 워터마크": "high-watermark"}
    assert terms_in(trn("{n} partition", "{n} partitions", 12)) == {"파티션": "partition"}
    assert terms_in(tr(tr("Lag"))) == {"랙": "lag"}
    assert terms_in(tr(translatable("lost", "records"))) == {tr("lost", "records"): "lost-record"} and not tr("lost", "records").isascii()
