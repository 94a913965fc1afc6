"""Tests that no test has an assertion that cannot fail. Ruff finds only the simplest kinds (B015, F631 and SIM222)."""

import ast
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest

TESTS: Final = Path(__file__).parents[1]
LAZY_FUNCTIONS: Final = ("map", "filter", "zip", "iter", "reversed", "enumerate")
LAZY_METHODS: Final = ("glob", "rglob", "iterdir", "finditer")
METHODS: Final = ("exists", "is_file", "is_dir", "is_set", "isVisible", "isHidden", "isEnabled", "isChecked")
"""These are easily mistaken for properties."""


def checks_nothing(condition: ast.expr) -> bool:
    """Whether the condition, or a part that decides it, is true regardless of the code under test."""
    match condition:
        case ast.Constant(value=value):
            return bool(value)
        case ast.Tuple(elts=items) | ast.List(elts=items) | ast.Set(elts=items):
            return any(not isinstance(item, ast.Starred) for item in items)
        case ast.Dict(keys=keys):
            return any(keys)
        case ast.GeneratorExp() | ast.Lambda() | ast.JoinedStr():
            return True
        case ast.BoolOp(values=parts):
            return any(map(checks_nothing, parts))
        case ast.IfExp(body=body, orelse=orelse):
            # "a == b if c else d" means "(a == b) if c else d", so d is not compared with anything.
            is_misread = isinstance(body, ast.Compare) and not isinstance(orelse, ast.Compare | ast.BoolOp | ast.UnaryOp)
            return is_misread or checks_nothing(body) or checks_nothing(orelse)
        case ast.Call(func=ast.Name(id="all" | "any"), args=[ast.GeneratorExp(elt=element) | ast.ListComp(elt=element)]):
            return checks_nothing(element)
        case ast.Call(func=ast.Name(id=name)):
            return name in LAZY_FUNCTIONS
        case ast.Call(func=ast.Attribute(attr=name)):
            return name in LAZY_METHODS
        case ast.Attribute(attr=name):
            return name in METHODS
    return False


def assertions(node: ast.AST) -> Iterator[ast.Assert]:
    """Yield the assertions below the node. Unlike ``ast.walk``, this skips expressions, which are most of the tree."""
    for field in ("body", "orelse", "finalbody", "handlers", "cases"):
        for child in getattr(node, field, ()):
            if isinstance(child, ast.Assert):
                yield child
            else:
                yield from assertions(child)


def empty_assertion_lines(source: str | bytes) -> list[int]:
    return [assertion.lineno for assertion in assertions(ast.parse(source)) if checks_nothing(assertion.test)]


@pytest.mark.parametrize(
    "condition",
    [
        "(a, b) == (0, None) if c else (d, e)",
        "a == b if c else d",
        "all(a == 1 if b else (0, 0) for a, b in c)",
        "all(a and [f(a)] for a in b)",
        "(a == b, 'message')",
        "(a == 1 for a in b)",
        "lambda: a",
        "a == 'x' or 'y'",
        "path.exists",
        "path.glob('*.log')",
        "map(f, a)",
    ],
)
def test_an_assertion_that_cannot_fail_is_found(condition: str) -> None:
    assert empty_assertion_lines(f"def test():\n    with c:\n        assert {condition}") == [3]


@pytest.mark.parametrize("condition", ["a == (b if c else d)", "path.exists()", "[a for a in b if a]", "[*a]", "all(a for a in b)"])
def test_an_assertion_that_can_fail_is_accepted(condition: str) -> None:
    assert empty_assertion_lines(f"assert {condition}") == []


@pytest.mark.integration
def test_every_assertion_can_fail() -> None:
    found = [f"{path.relative_to(TESTS)}:{line}" for path in TESTS.rglob("*.py") for line in empty_assertion_lines(path.read_bytes())]
    assert found == []
