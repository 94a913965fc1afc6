"""Compares the records that an application read and wrote under a fault with the records from its fault-free runs."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Final, Literal

from kafkalab.testing.audit.matching import BY_COUNT, Matcher

EXAMPLES_MAX: Final = 5

Output = Mapping[Matcher, Counter[str | None]]
"""Summarizes the records in one output topic. Each key is a :class:`Matcher`, which extracts an identifier from a record. Each value is a
counter of the identifiers that the matcher extracted.
"""


class Expectation(StrEnum):
    """The delivery guarantee that an audit checks."""

    AT_LEAST_ONCE = "at-least-once"
    EXACTLY_ONCE = "exactly-once"
    RECOVERY = "recovery"


@dataclass(frozen=True, slots=True)
class Input:
    """An application's progress through the test records in one input topic. Each record is identified by its number."""

    fed: frozenset[int]
    fetched: frozenset[int]
    committed: frozenset[int]
    is_keyed_by_number: bool = True


@dataclass(frozen=True, slots=True)
class RunRecords:
    """The records that an application read and wrote in one run, by topic."""

    inputs: Mapping[str, Input] = field(default_factory=dict)
    outputs: Mapping[str, Output] = field(default_factory=dict)
    endless_topics: frozenset[str] = frozenset()
    """The topics that are left out of ``outputs`` because the application never stopped writing to them, such as a health topic."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Comparison:
    """The differences between a topic's records in a test run and in the fault-free run. The field names are used as keys in the JSON
    report.
    """

    topic: str
    action: Literal["fetched", "committed", "wrote"]
    matched_by: str
    expected: int
    missing: int
    missing_examples: tuple[str, ...] = ()
    duplicated: int = 0
    duplicated_examples: tuple[str, ...] = ()
    unexpected: int = 0

    def __str__(self) -> str:
        parts = [f"{self.topic}: {self.action} {self.expected - self.missing:,} of {self.expected:,}"]
        if self.action == "wrote":
            parts.append(f"matched by {self.matched_by}")
        for name, count, examples in (
            ("missing", self.missing, self.missing_examples),
            ("duplicated", self.duplicated, self.duplicated_examples),
            ("unexpected", self.unexpected, ()),
        ):
            if count:
                parts.append(f"{count:,} {name}" + (f" (e.g. {self.matched_by} {', '.join(examples)})" if examples else ""))
        return ", ".join(parts)


@dataclass(frozen=True, slots=True)
class Reference:
    """The expected records for an audit. These are the records that were the same in both fault-free runs."""

    records: RunRecords
    """The expected records. Output records can be matched in several ways, for example by key or by value. A matcher is kept only if it
    gave the same result both times that the application ran without faults. The most precise matcher comes first.
    """
    doubts: tuple[str, ...] = ()
    """The reasons why these records cannot be compared reliably."""

    def compare(self, actual: RunRecords, added_records: int = 0) -> tuple[Comparison, ...]:
        """Compare the records from an audit run with the expected records.

        :param added_records: the number of extra input records that were written as part of the fault. One unexpected output record is
            allowed for each extra input record.
        """
        comparisons = []
        for topic, expected in self.records.inputs.items():
            comparisons.append(_compare_input(topic, "fetched", expected, expected.fetched, actual.inputs[topic].fetched))
            if expected.committed >= expected.fed:
                comparisons.append(_compare_input(topic, "committed", expected, expected.committed, actual.inputs[topic].committed))
        for topic, output in self.records.outputs.items():
            comparisons.append(_compare_output(topic, output, actual.outputs.get(topic, {}), added_records))
        return tuple(comparisons)


def reference_from(first: RunRecords, second: RunRecords) -> Reference:
    """Find the records that are the same in two fault-free runs, and explain any differences between the runs."""
    inputs, outputs, doubts = {}, {}, []
    for topic, progress in first.inputs.items():
        repeated = second.inputs[topic]
        if progress.fetched != repeated.fetched:
            doubts.append(
                f"Two fault-free runs fetched different records from {topic} ({len(progress.fetched):,} and {len(repeated.fetched):,})."
            )
        elif not progress.fetched:
            doubts.append(f"The application fetched no records from {topic}. Check the topic name in --feed.")
        else:
            inputs[topic] = replace(progress, committed=progress.committed & repeated.committed)
    for topic in sorted({*first.outputs, *second.outputs}):
        output, repeated_output = first.outputs.get(topic, {}), second.outputs.get(topic, {})
        stable = [matcher for matcher, counts in output.items() if None not in counts and counts == repeated_output.get(matcher)]
        if stable:
            stable.sort(key=lambda matcher: -len(output[matcher]))
            outputs[topic] = {matcher: output[matcher] for matcher in stable}
        else:
            doubts.append(_explain_difference(topic, output, repeated_output))
    return Reference(RunRecords(inputs, outputs), tuple(doubts))


def violations(comparisons: Sequence[Comparison], *, allows_duplicates: bool, uncommitted_max: Mapping[str, int]) -> list[str]:
    """Describe the record differences that make an audit test case fail.

    :param uncommitted_max: for each input topic, the number of records that may remain uncommitted.
    """
    found = []
    for comparison in comparisons:
        topic = comparison.topic
        share = f"{comparison.missing:,} of {comparison.expected:,}"
        if comparison.action == "wrote" and comparison.missing:
            found.append(f"Topic {topic} is missing {share} records.")
        elif comparison.missing > (uncommitted_max.get(topic, 0) if comparison.action == "committed" else 0):
            found.append(f"The application never {comparison.action} {share} records in {topic}.")
        if comparison.duplicated and not allows_duplicates:
            found.append(f"Topic {topic} has {comparison.duplicated:,} duplicate{'s' if comparison.duplicated > 1 else ''}.")
    return found


def _compare_input(
    topic: str, action: Literal["fetched", "committed"], feed: Input, expected: frozenset[int], actual: Collection[int]
) -> Comparison:
    missing = expected.difference(actual)
    return Comparison(
        topic=topic,
        action=action,
        matched_by="key" if feed.is_keyed_by_number else "record number",
        expected=len(expected),
        missing=len(missing),
        missing_examples=_examples(missing),
    )


def _compare_output(topic: str, expected: Output, actual: Output, added_records: int) -> Comparison:
    for matcher, wanted in expected.items():
        written = actual.get(matcher, Counter())
        missing, surplus = wanted - written, written - wanted
        duplicated = Counter({identity: count for identity, count in surplus.items() if identity in wanted})
        unexpected = surplus.total() - duplicated.total()
        # If some records are missing and others are unexpected, try the next matcher. The compared field probably changes each time the
        # application runs, for example because it contains an offset or the current minute.
        if not missing or unexpected <= added_records:
            break
    explained = min(added_records, duplicated.total()) if matcher == BY_COUNT else 0
    return Comparison(
        topic=topic,
        action="wrote",
        matched_by=str(matcher),
        expected=wanted.total(),
        missing=missing.total(),
        missing_examples=() if matcher == BY_COUNT else _examples(missing),
        duplicated=duplicated.total() - explained,
        duplicated_examples=() if matcher == BY_COUNT else _examples(duplicated),
        unexpected=unexpected + explained,
    )


def _examples(identities: Iterable[object]) -> tuple[str, ...]:
    """Return the first few record identifiers as examples. Identifiers are sorted primarily by length, so that numbers appear in numerical
    order.
    """
    return tuple(sorted(map(str, identities), key=lambda text: (len(text), text))[:EXAMPLES_MAX])


def _explain_difference(topic: str, first: Output, second: Output) -> str:
    sizes = [max((counts.total() for counts in output.values()), default=0) for output in (first, second)]
    if sizes[0] != sizes[1]:
        return (
            f"Two fault-free runs wrote {sizes[0]:,} and {sizes[1]:,} records to {topic}. "
            "Use --reset to clear the application's state, or --output to compare other topics."
        )
    matcher, counts = next(iter(first.items()))
    if None in counts:
        return f"There is no {matcher} in {counts[None]:,} of {sizes[0]:,} records in {topic}. Choose another field with --match."
    return f"Two fault-free runs wrote records with a different {matcher} to {topic}. Choose another field with --match."
