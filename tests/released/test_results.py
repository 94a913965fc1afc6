"""Tests that results keep the positions of their fields, and that an HTTP argument has the defaults of its Python class."""

import inspect
import json

import msgspec
import pytest

from kafkalab import Finding, LedgerEntry, Trace, TracedReader, TracedRecord
from kafkalab.analysis.telemetry.applications import InstanceSummary
from kafkalab.cluster.interface import QUERIES
from kafkalab.cluster.queries.serialization import convert_arguments
from kafkalab.lab.control.openapi import openapi_document

RELEASED_FIELDS = {
    Finding: "kind client_id text advice title severity setting library group topic subject first_ms last_ms "
    "is_resolved request_ids action "
    "application other_client_ids error partition offset",
    InstanceSummary: "id started_ms ended_ms client_ids producers consumers exit_status",
    LedgerEntry: "kind topic partition start_offset end_offset records cause step other last_ms group acks is_idempotent error failed_ms",
    Trace: "subject records topic_count searched total is_searching is_truncated problems longer_values",
    TracedReader: "application group state fetched_ms committed_ms fetch_count sent_to failed_ms status warning",
    TracedRecord: "topic partition offset timestamp_ms leader_epoch key value matches transaction dead_letter is_lost writer written_ms "
    "readers",
}
RELEASED_FINDING = """{
    "kind": "max-poll-interval", "client_id": "billing", "text": "", "advice": "", "title": "", "severity": "warning", "setting": "",
    "library": "", "group": "billing", "topic": "", "subject": "", "first_ms": 1.0, "last_ms": 2.0, "is_resolved": false, "request_ids": [],
    "action": null, "application": "billing.py", "other_client_ids": [], "error": "", "partition": -1, "offset": -1
}"""


@pytest.mark.parametrize("result_type", [InstanceSummary, Trace, TracedReader, TracedRecord])
def test_a_named_tuple_keeps_the_positions_of_its_fields(result_type):
    names = RELEASED_FIELDS[result_type].split()
    # Pickles and copies are built by position too.
    result = result_type(*names)
    assert [getattr(result, name) for name in names] == names


@pytest.mark.parametrize("result_type", [Finding, LedgerEntry, Trace, TracedReader, TracedRecord])
def test_a_result_that_is_also_an_argument_requires_no_new_field(result_type):
    parameters = inspect.signature(result_type).parameters.values()
    required = {parameter.name for parameter in parameters if parameter.default is parameter.empty}
    assert required <= set(RELEASED_FIELDS[result_type].split())


@pytest.mark.parametrize("result_type", [Finding, LedgerEntry, Trace, TracedReader, TracedRecord])
def test_the_schema_of_a_result_promises_all_its_fields(result_type):
    schema = openapi_document()["components"]["schemas"][result_type.__name__]
    assert schema["required"] == list(inspect.signature(result_type).parameters)


def test_a_released_finding_is_accepted_over_http():
    arguments = convert_arguments(QUERIES["requests_of"], {"finding": json.loads(RELEASED_FINDING)})
    assert arguments["finding"].application == "billing.py"


def test_a_field_that_an_http_argument_leaves_out_has_its_default():
    arguments = convert_arguments(QUERIES["trace_activity"], {"trace": {"subject": {"value": "A-17"}, "searched": 7}})
    trace = arguments["trace"]
    assert (trace.subject.value, trace.subject.record, trace.searched, trace.records) == ("A-17", None, 7, ())


def test_an_http_argument_needs_each_field_without_a_default():
    with pytest.raises(msgspec.ValidationError, match="subject"):
        convert_arguments(QUERIES["trace_activity"], {"trace": {"searched": 7}})


def test_no_schema_is_named_after_its_module():
    """That happens if two classes have the same name, and the schemas would then be renamed whenever a module moves."""
    schemas = openapi_document()["components"]["schemas"]
    assert schemas["OffsetInterval"]["required"] == ["start", "end"]
    assert not [name for name in schemas if name.startswith("kafkalab")]
