"""Tests for rejecting invalid rules and edits, and for the descriptions of valid ones."""

import inspect
import pickle
from dataclasses import fields
from typing import Any

import pytest

from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.commands.rules import RuleCommands
from kafkalab.cluster.preset_faults import CLASSICS, classic_rule, rule_like
from kafkalab.engine.faults.held_fields import checked_edits, fields_of
from kafkalab.engine.faults.rule_book import RuleBook
from kafkalab.engine.faults.rule_checks import InvalidRule, apis_of, checked
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.rule_wording import rule_words
from kafkalab.engine.telemetry.rules import HeldField, Rule


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"api": "Prodcue", "hold": True}, "Unknown API 'Prodcue'. Did you mean Produce?"),
        ({"api": "OffsetCommit", "error": "REBALANCING"}, "Unknown error name 'REBALANCING'. Did you mean REBALANCE_IN_PROGRESS?"),
        (
            {"api": "Heartbeat", "error": "UNKNOWN_PRODUCER_ID"},
            "Heartbeat cannot return UNKNOWN_PRODUCER_ID. Did you mean UNKNOWN_MEMBER_ID",
        ),
        ({"api": "Produce", "error": "NONE"}, "Produce cannot return NONE."),
        ({"error": "STALE_CONTROLLER_EPOCH"}, "A rule cannot return STALE_CONTROLLER_EPOCH."),
        ({"api": "Produce"}, "exactly one of"),
        ({"hold": True, "close": True}, "exactly one of"),
        ({"drop": "respons"}, "Did you mean response?"),
        ({"drop": True}, "drop must be a string, not True."),
        ({"hold": "no"}, "hold must be true or false, not 'no'."),
        ({"hold": True, "after_work": True}, "only be used with error, delay_ms or close"),
        ({"hold": True, "times": 0}, "times must be between 1 and 2147483647, but got 0. The closest valid value is 1."),
        ({"hold": True, "times": 1.5}, "times must be a whole number, not 1.5."),
        ({"hold": True, "after": None}, "after must be a whole number, not None."),
        ({"hold": True, "probability": 20}, "probability must be between 0 and 1, but got 20. The closest valid value is 1."),
        ({"delay_ms": float("nan")}, "delay_ms must be a number, not nan."),
        ({"hold": True, "topic": ["a"]}, "topic must be a string, not ['a']."),
        ({"api": "Fetch", "group": "billing", "hold": True}, "Fetch requests cannot be matched by group. Use one of: client, node, topic"),
        ({"api": "Produce", "corrupt": True}, "corrupt only applies to Fetch, not to Produce."),
        ({"corrupt": True, "group": "billing"}, "No API supports this combination"),
        ({"api": "Vote", "hold": True}, "Set from_nodes"),
        ({"api": "SaslAuthenticate", "hold": True}, "authentication requests"),
        ({"api": "LeaderAndIsr", "hold": True}, "do not apply to LeaderAndIsr"),
        ({"client": "kafkalab-window-admin", "hold": True}, "internal client"),
    ],
)
def test_a_rule_is_rejected_with_a_suggested_fix(arguments: dict[str, Any], message: str) -> None:
    with pytest.raises(InvalidRule) as refusal:
        checked(Rule(**arguments))
    assert message in str(refusal.value)


def test_a_rule_has_the_arguments_of_the_command() -> None:
    _, *parameters, last = inspect.signature(RuleCommands.add_rule).parameters.values()
    assert [(parameter.name, parameter.default) for parameter in parameters] == [(field.name, field.default) for field in fields(Rule)]
    assert last.name == "replaces"


def test_a_text_command_defines_a_rule() -> None:
    call = parse_order("add-rule offset-commit group=billing error=rebalance_in_progress after=10 times=3")
    assert call.text() == "Fail OffsetCommit with REBALANCE_IN_PROGRESS: group billing, after the first 10, 3 times"
    assert parse_order("add-rule nothing").text() == "Add a rule"
    assert parse_order("break-client lost-answer shop").text() == "Inject a fault for shop: Lost response"
    assert (
        pickle.loads(pickle.dumps(rule_words(classic_rule("lost answer", client="{a}"))))
        == "Drop the response to Produce: client {a}, once"
    )


@pytest.mark.integration
def test_a_rule_without_an_api_matches_all_applicable_apis() -> None:
    assert {ApiKey.PRODUCE, ApiKey.FETCH} <= apis_of(CLASSICS["moved-leader"].rule) and ApiKey.METADATA not in apis_of(
        CLASSICS["moved-leader"].rule
    )
    assert apis_of(Rule(hold=True, group="g", transactional_id="t")) >= {ApiKey.TXN_OFFSET_COMMIT, ApiKey.ADD_OFFSETS_TO_TXN}
    with pytest.raises(InvalidRule, match="Did you mean moved-leader"):
        classic_rule("leader moved")


def test_a_rule_derived_from_a_request_uses_its_single_topic_and_group() -> None:
    like = rule_like("OffsetCommit", "shop", topics=["a", "b"], groups=["billing"], transactional_id="t", hold=True)
    assert like == Rule(api="OffsetCommit", client="shop", group="billing", hold=True, times=1)


def test_a_seed_repeats_the_hits() -> None:
    def hits(seed: int) -> list[bool]:
        book = RuleBook()
        state = book.add(Rule(close=True, probability=0.3, seed=seed))
        return [book.decide([state.id]).hit is not None for _ in range(1_000)]

    assert hits(1) == hits(1) != hits(2)
    assert 250 < sum(hits(1)) < 350


FIELDS = (
    HeldField("acks", "int16", -1),
    HeldField("group_id", "string", "g"),
    HeldField("committed", "bool", True),
    HeldField("topics[0].partitions[0].committed_offset", "int64", 1),
    HeldField("topics[0].partitions[0].index", "int32", 0),
    HeldField("topics[0].partitions[1].index", "int32", 1),
    HeldField("topics[0].partitions[1].committed_metadata", "string", "", True),
)


def test_edits_get_their_paths_and_types() -> None:
    edits = {"committed_offset": "9007199254740993", "committed": "False", "committed_metadata": None, "partitions[1].index": 5}
    assert list(checked_edits(FIELDS, edits).items()) == [
        (FIELDS[3].path, 9007199254740993),
        ("committed", False),
        (FIELDS[6].path, None),
        (FIELDS[5].path, 5),
    ]


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("commited_offset", 1, "Did you mean topics[0].partitions[0].committed_offset?"),
        ("index", 1, "more than one field"),
        ("committed_offset", 2**63, "The closest valid value is 9223372036854775807."),
        ("committed_offset", "ten", "must be a whole number, not 'ten'."),
        ("acks", 0, "Use 1 instead."),
        ("committed", 2, "true or false"),
        ("group_id", None, "must be a string"),
        ("group_id", "\ud800", "must be a string"),
        ("group_id", "é" * 20_000, "not exceed 32767 bytes"),
    ],
    ids=range(9),
)
def test_an_edit_is_rejected_with_a_suggested_fix(name: str, value: object, message: str) -> None:
    with pytest.raises(InvalidRule) as refusal:
        checked_edits(FIELDS, {name: value})
    assert message in str(refusal.value)


def test_a_held_field_has_the_name_that_captured_requests_show() -> None:
    request = {"transactional_id": None, "acks": 1, "timeout": 7_000, "topic_data": []}
    assert [field.path for field in fields_of(ApiKey.PRODUCE, 9, request)] == ["transactional_id", "acks", "timeout_ms"]


def test_the_settings_of_a_broker_are_not_among_the_fields() -> None:
    configs = [{"name": "ssl.key.password", "value": "secret"}]
    request = {"resources": [{"resource_type": 4, "resource_name": "1", "configs": configs}], "validate_only": False}
    assert [field.value for field in fields_of(ApiKey.ALTER_CONFIGS, 2, request)] == [4, "1", False]


def test_a_password_sent_as_a_topic_config_is_not_listed() -> None:
    configs = [{"name": "ssl.key.password", "value": "hunter2"}, {"name": "retention.ms", "value": "5"}]
    request = {"resources": [{"resource_type": 2, "resource_name": "t", "configs": configs}], "validate_only": False}
    assert [field.value for field in fields_of(ApiKey.ALTER_CONFIGS, 2, request) if field.path.endswith(".value")] == ["5"]
