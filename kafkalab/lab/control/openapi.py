"""Generates the OpenAPI document of the control API."""

from functools import cache
from typing import Any

import msgspec

from kafkalab.cluster.queries.serialization import HAS_DEFAULT, arguments_type
from kafkalab.lab.control.arguments import TextCommand
from kafkalab.lab.control.operations import OPERATIONS, PREFIX, Operation
from kafkalab.version import __version__

_Json = dict[str, Any]


class Error(msgspec.Struct):
    """The reason why a request failed. ``kafka_error`` is present if a broker rejected the request.

    ``may_have_written`` is present if records of a failed write may be in the topic.
    """

    message: str
    kafka_error: str | msgspec.UnsetType = msgspec.UNSET
    may_have_written: bool | msgspec.UnsetType = msgspec.UNSET


@cache
def openapi_document() -> _Json:
    """Return the OpenAPI 3.1 document."""
    types: list[Any] = [Error, TextCommand]
    for operation in OPERATIONS.values():
        types += [arguments_type(operation.definition), operation.result_type]
    references, components = msgspec.json.schema_components(types, ref_template="#/components/schemas/{name}")
    for component in components.values():
        _require_fields_with_defaults(component)
    schemas = dict(zip(types, references, strict=True))
    failure = {"description": "The request was rejected or the operation failed.", "content": _json(schemas[Error])}

    def responses(content: _Json) -> _Json:
        return {"200": {"description": "The result.", "content": content}, "4XX": failure}

    paths: dict[str, _Json] = {}
    for operation in OPERATIONS.values():
        arguments = arguments_type(operation.definition)
        properties = components[arguments.__name__]["properties"]
        for name, description in operation.argument_descriptions.items():
            properties[name]["description"] = description
        content = {"application/octet-stream": {}} if operation.result_type is bytes else _json(schemas[operation.result_type])
        common = {
            "tags": [operation.kind],
            "summary": operation.summary,
            "description": operation.description,
            "responses": responses(content),
        }
        body = {"required": any(field.required for field in operation.fields.values()), "content": _json(schemas[arguments])}
        paths[operation.post_path] = {"post": {"operationId": operation.name, **common, "requestBody": body}}
        if (path := operation.get_path) is not None:
            get = {"operationId": f"get_{operation.name}", **common, "parameters": _parameters(operation, properties)}
            paths.setdefault(path, {})["get"] = get
    text = {
        "operationId": "text",
        "summary": "Run any operation, written as for kafkalab ctl",
        "requestBody": {"required": True, "content": _json(schemas[TextCommand])},
        "responses": responses({"*/*": {}}),
    }
    return {
        "openapi": "3.1.0",
        "info": {"title": "KafkaLab control API", "version": __version__},
        "security": [{"token": []}],
        "paths": {**paths, f"{PREFIX}/text": {"post": text}},
        "components": {"schemas": components, "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}},
    }


def _require_fields_with_defaults(schema: _Json) -> None:
    """A result has all its fields, so a generated client need not check for them."""
    for name, field in schema.get("properties", {}).items():
        if field.pop(HAS_DEFAULT, False):
            schema["required"].append(name)


def _json(schema: _Json) -> _Json:
    return {"application/json": {"schema": schema}}


def _parameters(operation: Operation, properties: _Json) -> list[_Json]:
    return [
        {"name": name, "in": "path" if field.required else "query", "required": field.required, "schema": properties[name]}
        for name, field in operation.fields.items()
    ]
