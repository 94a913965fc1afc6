"""Tests for finding joins in a topology description."""

from kafkalab.analysis.joins.inputs import Join, JoinClues, changelogs_of, find_joins
from kafkalab.engine.telemetry.streams import ProcessorFacts, StreamsFacts


def joins_of(**steps: str) -> list[Join]:
    """Let each topic feed the named step. All steps share one store."""
    processors = [ProcessorFacts(topic, "source", "0", (topic,), successors=(name,)) for topic, name in steps.items()]
    processors += [ProcessorFacts(name, "processor", "0", stores=("store",)) for name in steps.values()]
    return find_joins(JoinClues("app", StreamsFacts(processors=tuple(processors))))


def test_streams_that_share_a_table_are_not_joined_with_each_other() -> None:
    joins = joins_of(orders="KSTREAM-JOIN-0000000004", visits="lookup", customers="KTABLE-SOURCE-0000000002")
    assert joins == [Join("orders", "customers", "declared", "stream", "table"), Join("visits", "customers", "assumed", "stream", "table")]


def test_an_aggregation_of_merged_topics_is_not_a_join() -> None:
    assert joins_of(orders="count", visits="count") == []


def test_a_cogroup_is_not_a_join() -> None:
    assert joins_of(orders="COGROUPKSTREAM-AGGREGATE-0000000003", visits="COGROUPKSTREAM-AGGREGATE-0000000004") == []


def test_a_changelog_belongs_to_the_longest_matching_group() -> None:
    topics = ["app-my-store-changelog", "app-v2-store-changelog", "app-changelog"]
    assert changelogs_of("app", topics, {"app", "app-v2"}) == ("app-my-store-changelog",)
