"""Finds the statement that a Python frame is running, and what surrounds it."""

import ast
import warnings
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

POLL_NAMES: Final = frozenset({"poll", "consume", "getone", "getmany"})
_SOURCE_NAME: Final = "<application source>"
FUNCTIONS: Final = (ast.FunctionDef, ast.AsyncFunctionDef)
FOR_LOOPS: Final = (ast.For, ast.AsyncFor)
LOOPS: Final = (*FOR_LOOPS, ast.While)
_BLOCK_PARTS: Final = (ast.stmt, ast.ExceptHandler, ast.match_case)


class Step(NamedTuple):
    """One level of the nesting around a statement."""

    parent: ast.AST
    block: list[ast.AST]
    position: int

    @property
    def node(self) -> ast.AST:
        return self.block[self.position]

    @property
    def is_in_body(self) -> bool:
        return self.block is getattr(self.parent, "body", None)

    @property
    def is_in_loop(self) -> bool:
        return isinstance(self.parent, LOOPS) and self.is_in_body


class Statement(NamedTuple):
    """A running statement. For a compound statement, only its header is running."""

    steps: tuple[Step, ...]
    """From the function or module inwards."""
    shares_line: bool
    """Whether the line has both a header and its body, either of which could be running."""
    later_on_line: tuple[Step, ...] = ()
    """The statements that follow after semicolons."""

    @property
    def alternatives(self) -> list[Statement]:
        """The other statements that could be the running one."""
        return [Statement((*self.steps[:-1], step), self.shares_line) for step in self.later_on_line]

    @property
    def node(self) -> ast.AST:
        return self.steps[-1].node

    @property
    def scope(self) -> ast.AST:
        return self.steps[0].parent

    @property
    def polls(self) -> bool:
        return _polls(self.node)

    @property
    def only_awaits(self) -> bool:
        """Whether the statement awaits a task or future, and calls nothing."""
        return not self.called_names and any(isinstance(node, ast.Await) for node in walk_header(self.node))

    @property
    def called_names(self) -> set[str]:
        """The last part of each called name, such as ``sleep`` for ``time.sleep(1)``."""
        return {_last_name(node.func) for node in walk_header(self.node) if isinstance(node, ast.Call)}

    @property
    def polling_loops(self) -> list[bool]:
        """For each loop around the statement, innermost first, whether it polls."""
        loops = [step.parent for step in reversed(self.steps) if step.is_in_loop]
        return [any(map(_polls, statements_in([loop]))) for loop in loops]


def parse_source(source: bytes) -> ast.Module | None:
    """Parse a file without running it. Return None if it is invalid, or needs a newer Python."""
    warnings.filterwarnings("ignore", module=_SOURCE_NAME)
    try:
        return ast.parse(source, _SOURCE_NAME)
    except SyntaxError, ValueError, RecursionError, MemoryError, SystemError:
        return None


def find_statement(module: ast.Module, line: int, function: str) -> Statement | None:
    """Return the statement at a line, if it belongs to ``function`` itself and not to a lambda or a comprehension."""
    steps: list[Step] = []
    parent: ast.AST = module
    shares_line = False
    later_on_line: list[Step] = []
    while found := [step for step in _steps_from(parent) if _covers(step.node, line)]:
        if steps and any(getattr(node, "lineno", None) == line for node in walk_header(parent)):
            shares_line = True
            break
        later_on_line = found[1:]
        steps = [found[0]] if isinstance(parent, (*FUNCTIONS, ast.ClassDef)) else [*steps, found[0]]
        parent = found[0].node
    if not steps or getattr(steps[0].parent, "name", "<module>") != function:
        return None
    return Statement(tuple(steps), shares_line, tuple(later_on_line))


def walk_header(statement: ast.AST) -> Iterator[ast.AST]:
    """Yield the nodes of a statement, without those of the statements inside it."""
    for child in ast.iter_child_nodes(statement):
        if not isinstance(child, _BLOCK_PARTS):
            yield from ast.walk(child)


def statements_in(block: Iterable[ast.AST]) -> Iterator[ast.AST]:
    """Yield statements and those inside them in source order, apart from the bodies of functions and classes."""
    for statement in block:
        yield statement
        if not isinstance(statement, (*FUNCTIONS, ast.ClassDef)):
            yield from statements_in(step.node for step in _steps_from(statement))


def _steps_from(parent: ast.AST) -> Iterator[Step]:
    for _, value in ast.iter_fields(parent):
        if isinstance(value, list) and value and isinstance(value[0], _BLOCK_PARTS):
            yield from (Step(parent, value, position) for position in range(len(value)))


def _covers(node: ast.AST, line: int) -> bool:
    if isinstance(node, ast.match_case):
        return node.pattern.lineno <= line <= (node.body[-1].end_lineno or 0)
    assert isinstance(node, ast.stmt | ast.ExceptHandler)
    return node.lineno <= line <= (node.end_lineno or 0)


def _polls(statement: ast.AST) -> bool:
    if isinstance(statement, FOR_LOOPS) and _last_name(statement.iter).lower().endswith("consumer"):
        return True
    return any(_last_name(node) in POLL_NAMES for node in walk_header(statement))


def _last_name(node: ast.AST) -> str:
    if isinstance(node, ast.Attribute):
        return node.attr
    return node.id if isinstance(node, ast.Name) else ""
