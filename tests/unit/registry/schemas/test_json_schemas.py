"""Tests for JSON schemas in the registry."""

import json
import socket

import pytest

from kafkalab.registry.schemas import CompatibilityLevel, InvalidSchema, check_compatibility, comparison, parse_schema

TEXT, INTEGER, NUMBER, NULL = ({"type": name} for name in ("string", "integer", "number", "null"))
HAS_A, HAS_B = {"required": ["a"]}, {"required": ["b"]}


def schema(document, **references):
    return parse_schema("JSON", json.dumps(document), {f"{name}.json": json.dumps(other) for name, other in references.items()})


def opened(**properties):
    return {"type": "object", "properties": properties}


def closed(**properties):
    return opened(**properties) | {"additionalProperties": False}


def sealed(**properties):
    return opened(**properties) | {"unevaluatedProperties": False}


def modern(document):
    return schema({"$schema": "https://json-schema.org/draft/2020-12/schema"} | document)


def problems(old, new, **options):
    return [(found.path, found.kind) for found in check_compatibility(CompatibilityLevel.BACKWARD, new, [(1, old)], **options)]


def test_canonical_and_normalized_text():
    parsed = parse_schema("JSON", '{ "type": "number",\n "maximum": 10.50, "$schema": "draft-07" }')
    assert parsed.canonical == '{"type":"number","maximum":10.50,"$schema":"draft-07"}'
    assert parsed.normalized == '{"$schema":"draft-07","maximum":10.50,"type":"number"}'


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("loose", "strict", "path", "kind"),
    [
        (NUMBER, INTEGER, "", "TYPE_NARROWED"),
        (opened(), opened(a=TEXT), "a", "OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL"),
        (closed(a=TEXT), closed(), "a", "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL"),
        (opened(), closed(), "", "ADDITIONAL_PROPERTIES_REMOVED"),
        (opened(a=TEXT), opened(a=TEXT) | {"required": ["a"]}, "a", "REQUIRED_ATTRIBUTE_ADDED"),
        ({"enum": ["a", "b"]}, {"const": "a"}, "", "ENUM_ARRAY_NARROWED"),
        ({"maxLength": 9}, {"maxLength": 8}, "", "MAX_LENGTH_DECREASED"),
        ({}, {"minItems": 1}, "", "MIN_ITEMS_ADDED"),
        ({}, {"pattern": "^a"}, "", "PATTERN_ADDED"),
        ({}, {"uniqueItems": True}, "", "UNIQUE_ITEMS_ADDED"),
        ({}, {"dependencies": {"a": ["b"]}}, "a", "DEPENDENCY_ARRAY_ADDED"),
        ({"not": INTEGER}, {"not": NUMBER}, "", "NOT_TYPE_EXTENDED"),
        ({"minimum": 0}, {"$schema": "draft-04", "minimum": 0, "exclusiveMinimum": True}, "", "EXCLUSIVE_MINIMUM_ADDED"),
        ({"multipleOf": 0.1}, {"multipleOf": 0.3}, "", "MULTIPLE_OF_EXPANDED"),
        ({"oneOf": [TEXT, NULL, NUMBER]}, {"oneOf": [NULL, TEXT]}, "", "SUM_TYPE_NARROWED"),
        ({"items": [TEXT, NUMBER]}, {"$schema": "2020-12", "prefixItems": [TEXT, INTEGER]}, "[1]", "TYPE_NARROWED"),
        ({"items": [TEXT]}, {"items": [TEXT], "additionalItems": False}, "", "ADDITIONAL_ITEMS_REMOVED"),
        ({"items": [TEXT]}, {"items": [TEXT], "additionalItems": TEXT}, "", "ADDITIONAL_ITEMS_NARROWED"),
        (opened(), opened() | {"additionalProperties": TEXT}, "", "ADDITIONAL_PROPERTIES_NARROWED"),
        ({"minimum": 1}, {"minimum": 2}, "", "MINIMUM_INCREASED"),
        ({}, {"dependencies": {"a": HAS_B}}, "a", "DEPENDENCY_SCHEMA_ADDED"),
        (opened(a=TEXT, b=NUMBER), {"allOf": [opened(a=TEXT), opened(b=INTEGER)]}, "b", "TYPE_NARROWED"),
        (*(opened(next={"$ref": "#"}, a=kind) for kind in (NUMBER, INTEGER)), "a", "TYPE_NARROWED"),
        (
            *(opened(lines={"oneOf": [NULL, {"type": "array", "items": opened(price=kind)}]}) for kind in (NUMBER, INTEGER)),
            "lines[].price",
            "TYPE_NARROWED",
        ),
    ],
)
def test_loosening_is_compatible_and_tightening_is_not(loose, strict, path, kind):
    assert problems(schema(strict), schema(loose)) == []
    assert problems(schema(loose), schema(strict)) == [(path, kind)]


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("loose", "strict", "path", "kind"),
    [
        (sealed(a=TEXT, b=TEXT), sealed(a=TEXT), "b", "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL"),
        (sealed(a=TEXT, b=TEXT), closed(a=TEXT), "b", "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL"),
        (opened(), sealed(), "", "UNEVALUATED_PROPERTIES_REMOVED"),
        ({"unevaluatedProperties": NUMBER}, {"unevaluatedProperties": INTEGER}, "*", "TYPE_NARROWED"),
        *(
            (sealed(b=TEXT) | around, sealed() | around, "b", "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL")
            for around in (
                {"allOf": [opened(a=TEXT)]},
                {"oneOf": [opened(a=TEXT) | HAS_A, opened(c=TEXT) | {"required": ["c"]}]},
                {"if": HAS_A, "then": opened(a=TEXT), "else": opened(c=TEXT)},
                {"dependentSchemas": {"a": opened(a=TEXT)}},
            )
        ),
        (
            *(sealed(a=TEXT) | {"if": HAS_A, "then": then} for then in (opened(b=TEXT), opened())),
            "b",
            "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL",
        ),
        (
            *({"prefixItems": [TEXT] * count, "unevaluatedItems": False} for count in (2, 1)),
            "[1]",
            "ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL",
        ),
        (*({"contains": TEXT, "unevaluatedItems": kind} for kind in (INTEGER, False)), "", "UNEVALUATED_ITEMS_REMOVED"),
        ({}, {"if": HAS_A, "then": HAS_B}, "", "THEN_NARROWED"),
        ({"if": HAS_A, "then": HAS_B}, {"if": HAS_A, "then": HAS_B, "else": HAS_B}, "", "ELSE_NARROWED"),
        (*({"if": opened(a=kind), "then": HAS_B} for kind in (INTEGER, NUMBER)), "", "THEN_NARROWED"),
        (*({"if": opened(a=kind), "else": HAS_B} for kind in (NUMBER, INTEGER)), "", "ELSE_NARROWED"),
        (
            *({"if": HAS_A, "then": {"$ref": "#/$defs/b"}, "$defs": {"b": opened(b=kind)}} for kind in (NUMBER, INTEGER)),
            "",
            "THEN_NARROWED",
        ),
        ({"contains": NUMBER}, {"contains": INTEGER}, "", "CONTAINS_NARROWED"),
        ({"contains": TEXT}, {"contains": TEXT, "minContains": 3}, "", "MIN_CONTAINS_ADDED"),
        ({"contains": TEXT, "minContains": 0}, {"contains": TEXT}, "", "MIN_CONTAINS_INCREASED"),
        ({"contains": TEXT}, {"contains": TEXT, "maxContains": 3}, "", "MAX_CONTAINS_ADDED"),
        (*({"contains": kind, "minContains": 0, "maxContains": 1} for kind in (INTEGER, NUMBER)), "", "MAX_CONTAINS_NARROWED"),
        ({"dependentRequired": {"a": ["b"]}}, {"dependentRequired": {"a": ["b", "c"]}}, "a", "DEPENDENCY_ARRAY_EXTENDED"),
        (*({"dependentSchemas": {"a": opened(b=kind)}} for kind in (NUMBER, INTEGER)), "a", "DEPENDENCY_SCHEMA_NARROWED"),
        (*({"propertyNames": {"maxLength": length}} for length in (9, 8)), "", "PROPERTY_NAMES_NARROWED"),
        (*({"$ref": "#/$defs/a", "$defs": {"a": TEXT}, "maxLength": length} for length in (9, 8)), "", "MAX_LENGTH_DECREASED"),
        (*({"$ref": "#a", "$defs": {"x": {"$anchor": "a"} | kind}} for kind in (NUMBER, INTEGER)), "", "TYPE_NARROWED"),
        ({"anyOf": [HAS_A, HAS_B]}, {"oneOf": [HAS_A, HAS_B]}, "", "COMBINED_TYPE_CHANGED"),
        ({"const": 1}, {"const": 1, "enum": [2]}, "", "TYPE_CHANGED"),
        (*(closed() | {"patternProperties": dict.fromkeys(names, TEXT)} for names in (["^x_", "^y_"], ["^x_"])), "/^y_/", "TYPE_CHANGED"),
        *(
            ({"$schema": "draft-07"} | keywords, keywords, path, kind)
            for keywords, path, kind in (
                (sealed(), "", "UNEVALUATED_PROPERTIES_REMOVED"),
                ({"prefixItems": [TEXT]}, "[0]", "ITEM_ADDED_TO_OPEN_CONTENT_MODEL"),
                ({"contains": TEXT, "minContains": 2}, "", "MIN_CONTAINS_ADDED"),
                ({"$ref": "#/$defs/a", "$defs": {"a": TEXT}, "maxLength": 1}, "", "MAX_LENGTH_ADDED"),
            )
        ),
        (*({"$schema": "draft-03"} | opened(a={"required": flag}) for flag in (False, True)), "a", "REQUIRED_ATTRIBUTE_ADDED"),
    ],
)
def test_the_keywords_of_each_draft_are_compared(loose, strict, path, kind):
    loose, strict = modern(loose), modern(strict)
    assert problems(strict, loose) == []
    assert problems(loose, strict) == [(path, kind)]


@pytest.mark.parametrize(
    ("plain", "listing", "path", "noun"),
    [
        *(
            (others, others | {"properties": {"x": NULL}}, "x", "PROPERTY")
            for others in ({"additionalProperties": TEXT}, {"unevaluatedProperties": TEXT})
        ),
        *(
            ({keyword: TEXT, "prefixItems": [TEXT]}, {keyword: TEXT, "prefixItems": [TEXT, NULL]}, "[1]", "ITEM")
            for keyword in ("items", "unevaluatedItems")
        ),
    ],
)
def test_a_member_must_fit_a_partially_open_content_model(plain, listing, path, noun):
    for old, new, change in ((plain, listing, "ADDED"), (listing, plain, "REMOVED")):
        kind = f"{noun}_{change}_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL"
        assert problems(modern(old), modern(new)) == [(path, "TYPE_CHANGED"), (path, kind)]


def test_a_new_property_is_compared_with_the_pattern_that_it_matches():
    old, new = (schema({"patternProperties": {"^x": NUMBER}} | more) for more in ({}, {"properties": {"x1": INTEGER}}))
    assert problems(new, old) == []
    assert problems(old, new) == [("x1", "TYPE_NARROWED"), ("x1", "PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL")]


@pytest.mark.parametrize(
    ("old", "new", "kind"),
    [
        ({"enum": ["a", "b"]}, {"enum": ["a", "c"]}, "ENUM_ARRAY_CHANGED"),
        ({"pattern": "a"}, {"pattern": "b"}, "PATTERN_CHANGED"),
        ({"multipleOf": 2}, {"multipleOf": 3}, "MULTIPLE_OF_CHANGED"),
        ({"dependencies": {"a": ["b"]}}, {"dependencies": {"a": ["c"]}}, "DEPENDENCY_ARRAY_CHANGED"),
        (opened(), opened(a=TEXT) | HAS_A, "REQUIRED_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL"),
        (opened(), opened(a=TEXT | {"default": ""}) | HAS_A, "REQUIRED_PROPERTY_WITH_DEFAULT_ADDED_TO_OPEN_CONTENT_MODEL"),
        (closed(), closed(a=TEXT) | HAS_A, "REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL"),
    ],
)
def test_a_change_has_confluents_error_type(old, new, kind):
    assert {found for _, found in problems(schema(old), schema(new))} == {kind}


def test_a_message_names_only_keywords_that_the_schema_uses(snapshot):
    changes = [{"dependentRequired": {"a": ["b"]}}, {"dependentSchemas": {"a": HAS_B}}, {"prefixItems": [True], "items": False}]
    pairs = [({}, new) for new in changes] + [(TEXT, {"const": "a"})]
    found = [check_compatibility(CompatibilityLevel.BACKWARD, modern(new), [(1, modern(old))]) for old, new in pairs]
    assert [str(problem) for (problem,) in found] == snapshot


@pytest.mark.parametrize("draft", ["draft-07", "2020-12"])
@pytest.mark.parametrize("document", ["", "other.json"])
def test_a_reference_to_defs_also_finds_definitions(draft, document):
    def parsed(keywords):
        root = {"$schema": draft} | opened(a={"$ref": f"{document}#/$defs/a"})
        return schema(root, other=keywords) if document else schema(root | keywords)

    old, new = (parsed({"definitions": {"a": kind}}) for kind in (NUMBER, INTEGER))
    assert problems(old, new) == [("a", "TYPE_NARROWED")]
    assert problems(old, parsed({"definitions": {"a": INTEGER}, "$defs": {"a": NUMBER}})) == []
    assert '"$defs"' not in old.canonical + old.normalized


def test_a_missing_target_is_quoted_as_a_fragment(snapshot):
    messages = []
    for target in ("#/definitions/a", "#/$defs/a/$defs/b", "#name", "other.json#/a"):
        with pytest.raises(InvalidSchema) as raised:
            schema(opened(a={"$ref": target}) | {"$defs": {"a": {"definitions": {"b": TEXT}}}}, other={})
        messages.append(str(raised.value))
    assert messages == snapshot


@pytest.mark.parametrize(
    ("draft", "anchor", "reference"),
    [("2020-12", {"$dynamicAnchor": "node"}, {"$dynamicRef": "#node"}), ("2019-09", {"$recursiveAnchor": True}, {"$recursiveRef": "#"})],
)
def test_a_dynamic_reference_leads_to_the_outermost_anchor(draft, anchor, reference):
    tree = {"$id": "tree"} | anchor | opened(child=reference)
    root = {"$schema": draft, "$id": "https://shop.example/root", "$ref": "tree", "$defs": {"tree": tree}} | HAS_A
    only_root, every_node = schema(root), schema(root | anchor)
    assert problems(every_node, only_root) == []
    assert problems(only_root, every_node)[0] == ("child.a", "REQUIRED_ATTRIBUTE_ADDED")


def test_a_generic_schema_is_compared_for_each_of_its_uses():
    generic = {"$id": "list", "items": {"$dynamicRef": "#item"}, "$defs": {"item": {"$dynamicAnchor": "item"}}}

    def lists(**kinds):
        uses = {name: {"$id": name, "$ref": "list", "$defs": {"item": {"$dynamicAnchor": "item"} | kind}} for name, kind in kinds.items()}
        return modern({"$id": "https://shop.example/root", "$defs": {"list": generic}} | opened(**uses))

    assert problems(lists(a=NUMBER, b=NUMBER), lists(a=INTEGER, b=NUMBER)) == [("a[]", "TYPE_NARROWED")]
    assert problems(lists(a=NUMBER, b=NUMBER), lists(a=NUMBER, b=INTEGER)) == [("b[]", "TYPE_NARROWED")]


@pytest.mark.parametrize(("keyword", "first", "second"), [("divisibleBy", 2, 3), ("extends", [TEXT], [NULL]), ("type", [TEXT], [NULL])])
def test_a_keyword_that_is_not_understood_may_only_stay_or_go(keyword, first, second):
    old = schema({"$schema": "draft-03", keyword: first, "maxLength": 1})
    assert problems(old, schema({"$schema": "draft-03", keyword: first})) == []
    assert problems(old, schema({"$schema": "draft-03"})) == []
    assert problems(old, schema({"$schema": "draft-03", keyword: second})) == [("", "KEYWORD_NOT_COMPARED")]


def test_a_reference_inside_a_keyword_that_is_not_understood_counts_as_a_change():
    old, new = (schema({"$schema": "draft-03", "extends": [{"$ref": "a.json"}]}, a=kind) for kind in (NUMBER, INTEGER))
    assert problems(old, new) == [("", "KEYWORD_NOT_COMPARED")]


def test_a_new_pattern_is_compared_with_the_patterns_that_it_overlaps():
    old, new = (schema(closed() | {"patternProperties": {"^x": NUMBER} | more}) for more in ({}, {"^x_": INTEGER}))
    assert problems(old, new) == [("/^x_/", "TYPE_NARROWED")]


def test_a_draft_7_schema_may_have_ids_in_defs():
    old, new = (schema(opened(a={"$ref": "#/$defs/a"}) | {"$defs": {"a": opened(b={"$id": "b"} | kind)}}) for kind in (NUMBER, INTEGER))
    assert problems(old, new) == [("a.b", "TYPE_NARROWED")]


def test_a_pattern_that_cannot_be_compiled_is_not_ignored():
    assert problems(schema(closed(a=TEXT)), schema(closed(a=TEXT) | {"patternProperties": {"\\p{Nope}": NULL}})) == [("", "TOO_COMPLEX")]


def test_annotations_are_harmless():
    notes = {"title": "A", "$comment": "B", "deprecated": True, "examples": [1], "format": "date", "contentEncoding": "base64", "x-tag": 1}
    plain, annotated = (modern(sealed(a=TEXT | more) | {"if": HAS_A | more, "then": HAS_B} | more) for more in ({}, notes))
    assert check_compatibility(CompatibilityLevel.FULL, plain, [(1, annotated)]) == []


def test_a_part_of_a_composed_schema_counts_as_open():
    old, new = (modern(sealed() | {"allOf": [part]}) for part in (opened(a=TEXT), opened(a=TEXT, b=TEXT)))
    assert problems(old, new) == [("b", "OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL")]
    assert problems(new, old) == [("b", "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL")]


def test_a_failed_union_branch_leaves_no_assumption_behind():
    def document(kind, first):
        definitions = {"a": opened(b={"$ref": "#/$defs/b"}, size=kind), "b": opened(a={"$ref": "#/$defs/a"})}
        return schema(opened(first=first, second={"$ref": "#/$defs/b"}) | {"$defs": definitions})

    old, new = document(NUMBER, {"$ref": "#/$defs/a"}), document(INTEGER, {"anyOf": [{"$ref": "#/$defs/a"}, True]})
    assert problems(old, new) == [("second.a.size", "TYPE_NARROWED")]


@pytest.mark.parametrize(
    ("old", "new", "is_allowed"),
    [
        (opened(), opened(a=TEXT), True),
        (opened(), opened(a=TEXT | {"default": ""}) | HAS_A, True),
        (closed(a=TEXT), closed(), True),
        (sealed(a=TEXT), sealed(), True),
        (opened(a=TEXT), closed(), True),
        (opened(), sealed(), True),
        (opened(), opened() | {"additionalProperties": TEXT}, True),
        (opened(), opened(a=TEXT) | HAS_A, False),
        (opened(a=NUMBER), opened(a=INTEGER), False),
        (opened(a={}), opened(a=TEXT), False),
        (opened(a=TEXT), opened(a=False), False),
        (opened() | {"additionalProperties": NUMBER}, opened(a=TEXT) | {"additionalProperties": NUMBER}, False),
        (*(opened() | {"additionalProperties": kind} for kind in (NUMBER, INTEGER)), False),
        (*({"allOf": [opened(a=TEXT), opened(b=kind)]} for kind in (NUMBER, INTEGER)), False),
        ({"type": "array"}, {"type": "array", "prefixItems": [TEXT]}, False),
    ],
)
def test_the_lenient_policy_allows_adding_and_removing_properties(old, new, is_allowed):
    old, new = modern(old), modern(new)
    assert problems(old, new) != []
    assert (problems(old, new, lenient=True) == []) is is_allowed


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ({"type": ["string", "null"]}, {"oneOf": [NULL, TEXT]}),
        ({"enum": [1, 2]}, {"anyOf": [{"const": 2.0}, {"const": 1}]}),
        ({"dependencies": {"a": ["b"]}}, {"$schema": "2020-12", "dependentRequired": {"a": ["b"]}}),
        (opened(), opened(a={"description": "anything"})),
        (opened(a=TEXT), opened(a=TEXT | {"default": ""}) | {"required": ["a"]}),
        (opened(a=TEXT), opened(a={"$ref": "#/definitions/a"}) | {"definitions": {"a": TEXT}}),
    ],
)
def test_fully_compatible_changes(first, second):
    assert check_compatibility(CompatibilityLevel.FULL, schema(first), [(1, schema(second))]) == []


@pytest.mark.parametrize("identity", [{}, {"$id": "https://shop.example/schemas/order.json"}])
def test_a_change_in_an_indirect_reference_is_found(identity):
    order, money = identity | opened(total={"$ref": "money.json"}), opened(cents={"$ref": "units.json#/definitions/cents"})
    old, new = (schema(order, money=money, units={"definitions": {"cents": kind}}) for kind in (INTEGER, TEXT))
    assert problems(old, new) == [("total.cents", "TYPE_CHANGED")]


@pytest.mark.integration
def test_a_reference_is_never_fetched_or_read_from_disk(tmp_path, monkeypatch):
    file = tmp_path / "money.json"
    file.write_text("{}", encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    with socket.create_server(("127.0.0.1", 0)) as server:
        for target in (file.name, str(file), file.as_uri(), f"http://127.0.0.1:{server.getsockname()[1]}/money.json"):
            with pytest.raises(InvalidSchema, match="never downloads"):
                schema(opened(a={"$ref": target}))
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()


@pytest.mark.parametrize(
    "document",
    [
        [],
        "string",
        {"type": "record"},
        {"required": "a"},
        {"$id": "a" * 5000},
        {"$ref": "#/x", "x": {"type": "nope"}},
        {"$ref": "#/no"},
        {"$ref": "#/title", "title": "a"},
    ],
)
def test_invalid_schemas(document):
    with pytest.raises(InvalidSchema):
        schema(document)


def test_a_union_branch_may_constrain_a_property_twice():
    event = {"allOf": [opened(kind={"const": "paid"}), opened(kind=TEXT)]}
    assert problems(schema({"oneOf": [event]}), schema({"oneOf": [event, NULL]})) == []


def test_a_large_union_is_compared_in_linear_time(monkeypatch):
    monkeypatch.setattr(comparison, "STEPS_MAX", 5000)
    events = [opened(kind={"const": number}) for number in range(100)]
    assert problems(schema({"oneOf": events[1:]}), schema({"oneOf": events})) == []


def test_a_large_union_with_unevaluated_properties_is_compared(monkeypatch):
    monkeypatch.setattr(comparison, "STEPS_MAX", 10_000)
    old, new = (
        modern(sealed() | {"oneOf": [opened(kind={"const": number}, **{f"p{number}": kind}) for number in range(40)]})
        for kind in (INTEGER, NUMBER)
    )
    assert problems(old, new) == []


def test_an_exponential_comparison_is_abandoned(monkeypatch):
    monkeypatch.setattr(comparison, "STEPS_MAX", 5000)
    choices = [{"anyOf": [{"required": [f"a{number}"]}, {"required": [f"b{number}"]}]} for number in range(40)]
    old = schema({"allOf": [*choices, {"required": ["x"]}, {"required": ["y"]}]})
    assert problems(old, schema({"required": ["x", "y"]})) == [("", "TOO_COMPLEX")]
