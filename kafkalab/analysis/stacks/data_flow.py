"""Decides whether a Python statement works on the present record, or on data that was collected from several records."""

import ast
from collections.abc import Iterator
from enum import Enum, auto
from typing import Final

from kafkalab.analysis.stacks.bindings import loaded_names, stored_names
from kafkalab.analysis.stacks.python_code import Step, statements_in, walk_header

_COLLECTING_METHODS: Final = frozenset({"append", "appendleft", "extend", "add", "insert", "update", "setdefault", "put", "put_nowait"})
_CONTENT_FIELDS: Final = frozenset({"value", "key", "headers"})


class Work(Enum):
    ON_INPUT = auto()
    """The statement uses the input or something derived from it, or runs because of the input's contents."""
    ON_COLLECTION = auto()
    """The code collects its inputs, and the statement may be handling all of them, as in a bulk insert."""
    UNKNOWN = auto()


def work_of(steps: tuple[Step, ...], inputs: set[str]) -> Work:
    """Classify the statement at the end of ``steps``. ``inputs`` are the variables that hold the input in the first step's block."""
    running = steps[-1].node
    statements = list(statements_in(steps[0].block))
    derived = _derived_names(statements, inputs)
    # A collection that this call or iteration creates holds only the present input.
    created = {name for statement in statements[: statements.index(running)] for name in _assigned_names(statement)}
    collections = {
        collection
        for statement in statements
        for collection in _filled_collections(statement, inputs | derived)
        if collection.partition(".")[0] not in created
    }
    copies = _derived_from_collections(statements, collections)
    uses_input = bool(loaded_names(running) & (inputs | derived))
    if uses_input and any(_filled_collections(running, inputs | derived)):
        return Work.ON_INPUT
    conditions = [step.parent for step in steps[1:] if isinstance(step.parent, ast.If | ast.While)]
    if any(_paths_in(node) & (collections | copies) for node in (running, *conditions[-1:])):
        return Work.ON_COLLECTION
    if uses_input:
        return Work.ON_INPUT
    # A collection that is filled only further down does not have this input yet, so the condition is not what flushes it.
    is_collected = any(any(_filled_collections(statement, inputs | derived)) for statement in statements[: statements.index(running)])
    if conditions and _tests_contents(conditions[-1], inputs, derived) and not (collections and is_collected):
        return Work.ON_INPUT
    return Work.ON_COLLECTION if collections else Work.UNKNOWN


def _derived_names(statements: list[ast.AST], inputs: set[str]) -> set[str]:
    derived: set[str] = set()
    for statement in statements:
        if loaded_names(statement) & (inputs | derived):
            derived |= _assigned_names(statement)
    return derived - inputs


def _derived_from_collections(statements: list[ast.AST], collections: set[str]) -> set[str]:
    copies: set[str] = set()
    for statement in statements:
        if _paths_in(statement) & (collections | copies):
            copies |= _assigned_names(statement)
    return copies


def _assigned_names(statement: ast.AST) -> set[str]:
    """Return the variables that a statement replaces. ``total += amount`` and ``rows = rows + [row]`` only add to one."""
    return set() if isinstance(statement, ast.AugAssign) else stored_names(statement) - loaded_names(statement)


def _filled_collections(statement: ast.AST, sources: set[str]) -> Iterator[str]:
    """Yield the names, such as ``self.rows``, to which a statement adds data from ``sources``."""
    if not loaded_names(statement) & sources:
        return
    targets: list[ast.AST] = [statement.target] if isinstance(statement, ast.AugAssign) else []
    for node in walk_header(statement):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in _COLLECTING_METHODS:
            targets.append(node.func.value)
        elif isinstance(node, ast.Subscript) and isinstance(node.ctx, ast.Store):
            targets.append(node.value)
    for path in map(_path_of, targets):
        if path and path.partition(".")[0] not in sources:
            yield path
    yield from (stored_names(statement) & loaded_names(statement)) - sources


def _tests_contents(condition: ast.AST, inputs: set[str], derived: set[str]) -> bool:
    """Whether a condition depends on what a record contains, and not only on whether there is one."""
    contents = {f"{name}.{field}" for name in inputs for field in _CONTENT_FIELDS}
    return bool(_paths_in(condition) & (contents | derived))


def _paths_in(statement: ast.AST) -> set[str]:
    return {_path_of(node) for node in walk_header(statement)} - {""}


def _path_of(node: ast.AST) -> str:
    """Return the dotted name at the start of an expression, such as ``self.rows`` for ``self.rows[key]``."""
    match node:
        case ast.Name():
            return node.id
        case ast.Attribute(value=ast.Name() | ast.Attribute()):
            owner = _path_of(node.value)
            return owner and f"{owner}.{node.attr}"
        case ast.Attribute() | ast.Subscript():
            return _path_of(node.value)
        case ast.Call(func=ast.Attribute(attr="setdefault") as method):
            return _path_of(method.value)
    return ""
