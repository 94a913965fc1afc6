"""Evaluates JMESPath expressions with exact arithmetic.

The jmespath library parses a literal such as `0.1` as a float, and its functions reject Decimal values. This module overrides both
behaviors.
"""

import re
from collections.abc import Callable
from decimal import ROUND_CEILING, ROUND_FLOOR, Decimal, localcontext
from functools import partial
from typing import Any, Final

import jmespath
from jmespath.exceptions import JMESPathTypeError
from jmespath.functions import Functions
from jmespath.visitor import TreeInterpreter

from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import DIGITS_MAX, JsonError, read_json
from kafkalab.records.search.comparing import number_in, text_of
from kafkalab.records.search.steps import opened
from kafkalab.records.search.syntax import QUOTED, FilterError, quote

FUNCTIONS_MAX: Final = 4
_QUOTED_PARTS: Final = rf"{QUOTED}|'[^']*'"


def compile_expression(field: str) -> Callable[[dict[str, Any]], Any]:
    """Compile a JMESPath expression to a function. The function returns None if the expression cannot be evaluated on its input.

    :raises FilterError: when the field is not valid JMESPath.
    """
    # JMESPath requires quotes around names with hyphens or non-ASCII letters.
    quoted = re.sub(rf"{_QUOTED_PARTS}|`[^`]*`|\.([\w-]++)(?!\()", lambda m: f".{quote(m[1])}" if m[1] else m[0], field)
    functions = _ExactFunctions()
    options = jmespath.Options(custom_functions=functions)
    try:
        if _may_grow(jmespath.compile(quoted).parsed):
            raise ValueError(
                translatable(
                    "The expression is too complex to evaluate. Remove any list or object constructors, and use at most four "
                    "function calls."
                )
            )
        expression = jmespath.compile(re.sub(rf"{_QUOTED_PARTS}|`([^`]*)`", functions.in_place_of_literal, quoted))
        expression.search({}, options)
    except JMESPathTypeError, TypeError, ArithmeticError:
        pass  # The test evaluation above only checks for unknown functions. Ignore type errors, because they depend on the record.
    except RecursionError:
        raise FilterError(translatable("The filter is nested too deeply.")) from None
    except ValueError as error:
        message = translatable("The JMESPath expression “{field}” cannot be used: {reason}")
        raise FilterError(message.format(field=field, reason=str(error).partition("\n")[0].partition(", for expression")[0])) from None

    interpreter = _OpeningInterpreter(options)

    def search(data: dict[str, Any]) -> Any:
        try:
            return interpreter.visit(expression.parsed, _without_floats(data) if functions.has_fractions else data)
        except ValueError, TypeError, ArithmeticError, RecursionError:
            return None

    return search


class _OpeningInterpreter(TreeInterpreter):  # type: ignore[misc]
    """Opens the JSON in a string when a path goes into the string."""

    def visit_field(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_field(node, opened(value))

    def visit_index(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_index(node, opened(value))

    def visit_slice(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_slice(node, opened(value))

    def visit_projection(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_projection(self._with_opened_base(node, value), value)

    def visit_value_projection(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_value_projection(self._with_opened_base(node, value), value)

    def visit_filter_projection(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_filter_projection(self._with_opened_base(node, value), value)

    def visit_flatten(self, node: dict[str, Any], value: Any) -> Any:
        return super().visit_flatten(self._with_opened_base(node, value), value)

    def _with_opened_base(self, node: dict[str, Any], value: Any) -> dict[str, Any]:
        base, *others = node["children"]
        return {"children": [{"type": "literal", "value": opened(self.visit(base, value))}, *others]}


def _may_grow(tree: dict[str, Any]) -> bool:
    """Whether a JMESPath expression could produce an excessively large result. The check assumes that each list constructor and each
    function call can double the size of the result.
    """
    nodes = [tree]
    for node in nodes:
        nodes += [child for child in node["children"] if isinstance(child, dict)]
    kinds = [node["type"] for node in nodes]
    return kinds.count("function_expression") > FUNCTIONS_MAX or any(kind.startswith("multi_select") for kind in kinds)


def _without_floats(data: Any) -> Any:
    """Convert the floats in decoded binary data to decimals, using the same digits that the UI displays."""
    if isinstance(data, dict):
        return {name: _without_floats(member) for name, member in data.items()}
    if isinstance(data, list):
        return list(map(_without_floats, data))
    return number_in(data) if isinstance(data, float) else data


def _number(data: Any) -> Decimal:
    number = number_in(data)
    if number is None:
        raise TypeError(data)
    return Decimal(number)


def _array(data: Any) -> list[Any]:
    if not isinstance(data, list):
        raise TypeError(data)
    return data


def _ordering(pick: Callable[..., Any], data: Any, by: Any = None) -> Any:
    """Sort an array, or select its minimum or maximum. Numbers are compared by value, even if they are stored as strings."""
    keys = _array(data) if by is None else [by.visit(by.expression, item) for item in _array(data)]
    numbers = list(map(number_in, keys))
    if None not in numbers:
        keys = numbers
    elif not all(isinstance(key, str) for key in keys):
        raise TypeError(data)
    picked = pick(range(len(keys)), key=keys.__getitem__)
    return [data[index] for index in picked] if isinstance(picked, list) else data[picked]


_EXACT: Final[dict[tuple[str, int], Callable[..., Any]]] = {
    ("abs", 1): lambda data: _number(data).copy_abs(),
    ("ceil", 1): lambda data: _number(data).to_integral_value(ROUND_CEILING),
    ("floor", 1): lambda data: _number(data).to_integral_value(ROUND_FLOOR),
    ("sum", 1): lambda data: sum(map(_number, _array(data))),
    ("avg", 1): lambda data: sum(map(_number, _array(data))) / Decimal(len(data)),
    ("to_number", 1): number_in,
    ("to_string", 1): text_of,
    **{(name, 1): partial(_ordering, pick) for name, pick in (("max", max), ("min", min), ("sort", sorted))},
    **{(name, 2): partial(_ordering, pick) for name, pick in (("max_by", max), ("min_by", min), ("sort_by", sorted))},
}
"""Exact-arithmetic replacements for JMESPath functions, keyed by name and argument count. A call with the wrong argument count goes to the
jmespath library, which reports the error.
"""


class _ExactFunctions(Functions):  # type: ignore[misc]
    def __init__(self) -> None:
        self._literals: dict[str, Any] = {}

    @property
    def has_fractions(self) -> bool:
        return bool(self._literals)

    def in_place_of_literal(self, found: re.Match[str]) -> str:
        """Replace a floating-point literal with a call to a function that returns its exact decimal value."""
        if not re.search(r"\d[.eE]", found[1] or ""):
            return found[0]
        name = f"literal_{len(self._literals)}"
        try:
            self._literals[name] = read_json(found[1])
        except JsonError:
            return found[0]
        return f"{name}()"

    def call_function(self, function_name: str, resolved_args: Any) -> Any:
        if function_name in self._literals:
            return self._literals[function_name]
        if function_name == "type" and len(resolved_args) == 1 and isinstance(resolved_args[0], Decimal):
            return "number"
        exact = _EXACT.get((function_name, len(resolved_args)))
        if exact is None or (function_name.endswith("_by") and not hasattr(resolved_args[1], "expression")):
            return super().call_function(function_name, resolved_args)
        with localcontext(prec=DIGITS_MAX):
            return exact(*resolved_args)
