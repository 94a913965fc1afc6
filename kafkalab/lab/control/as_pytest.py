"""Generates the source code of a pytest test from fault rules. The test uses the ``kafkalab`` fixture."""

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from kafkalab.engine.faults.rule_checks import apis_of
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey, ApiRole
from kafkalab.engine.protocol.names import api_named
from kafkalab.engine.telemetry.rules import Effect, Rule

_OUTCOMES: Final = {
    Effect.DELAY: "is_delayed",
    Effect.THROTTLE: "is_throttled",
    Effect.DROP_REQUEST: "is_lost",
    Effect.DROP_RESPONSE: "response_is_lost",
    Effect.CLOSE: "closes_the_connection",
    Effect.CORRUPT: "is_corrupted",
    Effect.HOLD: "is_held",
    Effect.EXPIRE: "finds_the_session_expired",
    Effect.FENCE: "finds_the_producer_fenced",
}
_TEMPLATE: Final = """\
{imports}import pytest
{seeding}

def run_client(bootstrap_servers):
    raise NotImplementedError("Run your producer or consumer here.")


@pytest.mark.kafkalab({options})
def test_{name}(kafkalab):
{body}
"""
_SEEDING: Final = """
from kafkalab.testing.outcomes import {functions}

# Replace these values with input that your application accepts. They are written before
# the application starts, so its consumer must start at the earliest offset.
VALUES = [str(number) for number in range({count})]
"""
_CHECK_WRITES: Final = """\
written = kafkalab.ledger({topic})
assert written.acknowledged + written.in_doubt {amount}, written
assert written.lost == written.rejected == 0, written
assert written.duplicated == 0, written"""
_CONSUMER_ROLES: Final = frozenset({ApiRole.READ, ApiRole.COMMIT, ApiRole.ACKNOWLEDGE, ApiRole.HEARTBEAT, ApiRole.MEMBERSHIP})
_OFFSET_LOOKUPS: Final = frozenset({ApiKey.LIST_OFFSETS, ApiKey.OFFSET_FETCH})
_PLACEHOLDER_TOPIC: Final = "my-topic"
_VALUES_MIN: Final = 10
_WITH_HOLD: Final = """\
with ThreadPoolExecutor() as pool:
    client = pool.submit(run_client, kafkalab.bootstrap_servers)
    try:
        kafkalab.release(kafkalab.wait_until_held().id)
    finally:
        kafkalab.clear_rules()
    client.result()"""


@dataclass(frozen=True, kw_only=True)
class FaultTestPlan:
    """A language-independent description of a test that is generated from a set of fault rules."""

    name: str
    rules: Sequence[Rule]
    topics: Mapping[str, int]
    inputs: Sequence[str]
    outputs: Sequence[str]
    values: int
    """The number of records to write to each input topic."""
    commit_rule: Rule | None
    notes: Sequence[str]
    """Instructions for the user. They appear as comments in the generated test."""

    @property
    def forwards_input(self) -> bool:
        """Whether the test expects an output record for each input record."""
        return bool(self.inputs) and len(self.outputs) == 1


def plan_test(rules: Sequence[Rule], topics: Mapping[str, int] | None = None, inputs: Collection[str] | None = None) -> FaultTestPlan:
    """Decide which topics a generated test should create, which it should fill with input records, and which it should check.

    :param topics: the topics that the test needs, with their partition counts. Topics referenced by the fault rules are added
        automatically.
    :param inputs: the topics that the application reads but does not write. All other topics are outputs. If omitted, the inputs are
        inferred from the fault rules. If no rule targets consumers, there are no inputs. Otherwise, every topic is an input unless a
        non-consumer rule names it.
    """
    assert rules, "a test is about a rule"
    needed = dict(topics or {})
    for rule in rules:
        if rule.topic is not None:
            needed[rule.topic] = max(needed.get(rule.topic, 1), (rule.partition or 0) + 1)
    notes = [] if needed else [f"Replace {_PLACEHOLDER_TOPIC} with the name of your topic."]
    needed = needed or {_PLACEHOLDER_TOPIC: 1}
    if inputs is None:
        outputs = {rule.topic for rule in rules if not _targets_consumer(rule)}
        inputs = needed.keys() - outputs if any(map(_targets_consumer, rules)) else ()
    return FaultTestPlan(
        name=_test_name(rules[0]),
        # Remove the application filter from the fault rules. During a test, the broker identifies the application as the test runner, so
        # the filter would never match.
        rules=[replace(rule, app=None) for rule in rules],
        topics=needed,
        inputs=[topic for topic in needed if topic in inputs],
        outputs=[topic for topic in needed if topic not in inputs],
        values=max(_VALUES_MIN, *needed.values()),
        commit_rule=next((rule for rule in rules if _roles(rule) <= {ApiRole.COMMIT, ApiRole.ACKNOWLEDGE}), None),
        notes=notes,
    )


def as_test(
    rules: Sequence[Rule], *, topics: Mapping[str, int] | None = None, brokers: int = 1, inputs: Collection[str] | None = None
) -> str:
    """Generate a test that fills the input topics, adds the fault rules, and calls a placeholder function for the user's code.

    The test asserts that each rule fired, that all input was consumed, and that no output was lost or duplicated. Names supplied by clients
    appear only inside string literals, so they cannot inject code. See :func:`plan_test` for the arguments.
    """
    plan = plan_test(rules, topics, inputs)
    names = ["rule"] if len(rules) == 1 else [f"rule_{number}" for number in range(1, len(rules) + 1)]
    holds = any(rule.hold for rule in rules)
    lines = [
        *(f"# {note}" for note in plan.notes),
        *(f"kafkalab.create_topic({_literal(topic)}, partitions={partitions})" for topic, partitions in plan.topics.items()),
        *(f"records {'+=' if index else '='} seed(kafkalab, {_literal(topic)}, VALUES)" for index, topic in enumerate(plan.inputs)),
        *(f"{name} = kafkalab.add_rule({_arguments(rule)})" for name, rule in zip(names, plan.rules, strict=True)),
        "",
        *(_WITH_HOLD if holds else "run_client(kafkalab.bootstrap_servers)").splitlines(),
        "",
        *(f"assert {name}.hits {'== 1' if rule.times == 1 else '>= 1'}" for name, rule in zip(names, rules, strict=True)),
        *_outcome_checks(plan),
    ]
    functions = "seed, unfetched" if plan.commit_rule is None else "seed, uncommitted, unfetched"
    return _TEMPLATE.format(
        imports="from concurrent.futures import ThreadPoolExecutor\n\n" if holds else "",
        seeding=_SEEDING.format(functions=functions, count=plan.values) if plan.inputs else "",
        options=f"brokers={brokers}",
        name=plan.name,
        body="\n".join(f"    {line}".rstrip() for line in lines),
    )


def _outcome_checks(plan: FaultTestPlan) -> Iterator[str]:
    if plan.inputs:
        yield "assert unfetched(kafkalab, records) == []"
        if plan.commit_rule is not None:
            group = "" if plan.commit_rule.group is None else f", group={_literal(plan.commit_rule.group)}"
            yield f"assert uncommitted(kafkalab, records{group}) == []"
    if plan.outputs:
        yield "# Adjust the expected number of records to match your application."
    for topic in plan.outputs:
        amount = ">= len(records)" if plan.forwards_input else ">= 1"
        yield from _CHECK_WRITES.format(topic=_literal(topic), amount=amount).splitlines()


def _roles(rule: Rule) -> set[ApiRole]:
    return {API_SPECS[key].role for key in apis_of(rule)}


def _targets_consumer(rule: Rule) -> bool:
    return not rule.from_nodes and (rule.group is not None or _roles(rule) <= _CONSUMER_ROLES or apis_of(rule) <= _OFFSET_LOOKUPS)


def _test_name(rule: Rule) -> str:
    api = "a_request" if rule.api is None else api_named(rule.api).name
    outcome = _OUTCOMES.get(rule.effect) or f"fails_with_{rule.error}"
    return f"{api}_{outcome}".lower()


def _arguments(rule: Rule) -> str:
    return ", ".join(f"{name}={_literal(value)}" for name, value in rule.arguments.items())


def _literal(value: object) -> str:
    """Format a value as a Python literal. A string is written in JSON syntax, with double quotes, unless Python would interpret that text
    differently.
    """
    return json.dumps(value, ensure_ascii=False) if isinstance(value, str) and value.isprintable() else repr(value)
