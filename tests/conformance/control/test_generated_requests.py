"""Tests that use Schemathesis to send valid and invalid requests to a lab on the loopback interface. The requests are generated from the
OpenAPI document.
"""

from types import SimpleNamespace

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from kafkalab import Lab
from kafkalab.common.web import listener
from kafkalab.lab.control.operations import OPERATIONS
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.http_calls import call

pytestmark = [pytest.mark.thorough, pytest.mark.expects_warnings]

EXAMPLES = 30
TIMEOUT_S = 0.1
EXISTING = {"node_id": 1, "a": 1, "b": "clients", "topic": "orders", "partition": 0, "group": "billing", "rule_id": 1}
"""Random values rarely name an existing resource, so half of the requests use these values instead."""


@pytest.fixture(scope="module")
def schema():
    import schemathesis

    from kafkalab.lab.control.openapi import openapi_document

    # Without a security requirement, Schemathesis leaves the token alone and varies only the arguments.
    return schemathesis.openapi.from_dict({**openapi_document(), "security": []})


@pytest.fixture
def lab(monkeypatch, tmp_path):
    # Treat the socket as public. This disables all operations that take a path, connect to a given address, or start a process.
    monkeypatch.setattr(listener, "is_loopback", lambda address: False)
    monkeypatch.setenv("no_proxy", "*")
    monkeypatch.chdir(tmp_path)
    with Lab(brokers=1, controllers=1, control=True, config=TEST_SETTINGS) as lab:
        assert call(lab, "/v1/client_config").status == 403
        lab.create_topic("orders", 1)
        lab.set_offsets("billing", {"orders-0": 0})
        lab.add_rule("EndTxn", close=True)
        yield lab
        lab.kill_all()


def adapt(case, fields, *, uses_existing):
    """Keep a generated request cheap, and optionally point it at existing resources."""
    if case.method.upper() == "GET":
        arguments = case.query = case.query or {}
    else:
        if not isinstance(case.body, dict | list | str | int | float):
            case.body, case.media_type = {}, "application/json"
        arguments = case.body
    if not isinstance(arguments, dict):
        return
    if "timeout" in fields:
        arguments["timeout"] = TIMEOUT_S
    for name in ("partitions", "total"):
        if isinstance(arguments.get(name), int) and 3 < arguments[name] < 2**31:
            arguments[name] = 3
    if uses_existing:
        for values in (arguments, case.path_parameters or {}):
            values.update({name: value for name, value in EXISTING.items() if name in values})


def test_the_document_is_valid(schema):
    schema.validate()


@pytest.mark.parametrize("name", [*OPERATIONS, "text"])
def test_no_request_causes_a_server_error_or_an_undocumented_response(schema, lab, name):
    from schemathesis import GenerationMode, checks

    operation = OPERATIONS.get(name) or SimpleNamespace(post_path="/v1/text", get_path=None, fields={})
    routes = [schema[path][method] for method, path in (("POST", operation.post_path), ("GET", operation.get_path)) if path]
    cases = st.one_of(
        route.as_strategy(generation_mode=mode) for route in routes for mode in GenerationMode if operation.fields or mode.is_positive
    )
    examples = 4 if name in ("add_broker", "add_controller", "restart", "set_rack") else EXAMPLES

    @settings(max_examples=examples, database=None, phases=[Phase.generate], suppress_health_check=list(HealthCheck))
    @given(cases, st.booleans())
    def send(case, uses_existing):
        adapt(case, operation.fields, uses_existing=uses_existing)
        response = case.call(lab.control_url, headers={"Authorization": f"Bearer {lab.control_token}"}, timeout=120, allow_redirects=False)
        assert response.status_code != 401
        case.validate_response(response, [checks.not_a_server_error, checks.status_code_conformance, checks.response_schema_conformance])

    send()
    if name not in ("break_disk", "fill_disk"):
        assert [node.failure for node in lab.describe().nodes if node.state == "crashed"] == []
