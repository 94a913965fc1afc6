"""Draws a seeded sample of small changes to a package's functions, using Cosmic Ray's mutation operators."""

import ast
import hashlib
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Final

from cosmic_ray.ast import ast_nodes, get_ast
from cosmic_ray.mutating import mutate_code
from cosmic_ray.operators.operator import Operator
from cosmic_ray.plugins import get_operator

PLAUSIBLE_ERRORS: Final = (
    *(
        f"ReplaceComparisonOperator_{swap}"
        for swap in ("Lt_LtE", "LtE_Lt", "Gt_GtE", "GtE_Gt", "Eq_NotEq", "NotEq_Eq", "Is_IsNot", "IsNot_Is")
    ),
    *(f"ReplaceBinaryOperator_{swap}" for swap in ("Add_Sub", "Sub_Add", "Mul_Div", "Div_Mul", "FloorDiv_Mul", "Mod_FloorDiv")),
    *(f"Replace{swap}" for swap in ("AndWithOr", "OrWithAnd", "TrueWithFalse", "FalseWithTrue", "BreakWithContinue", "ContinueWithBreak")),
    "ReplaceUnaryOperator_Delete_Not",
    "AddNot",
    "NumberReplacer",
    "ZeroIterationForLoop",
)
"""Most of Cosmic Ray's other operators, such as ``+`` to ``<<``, fail any test that reaches them, and would inflate the score."""
LOG_CALL: Final = re.compile(r"_?(log|logger)\.(debug|info|warning|error|exception|log)", re.IGNORECASE)


class SkipStatement(Operator):
    """Skips a call, or an assignment to an attribute or item. Cosmic Ray has no such operator."""

    def mutation_positions(self, node):
        if node.type == "simple_stmt":
            statement = node.children[0]
            target = statement.children[0] if statement.type == "expr_stmt" else statement
            if target.type == "atom_expr":
                yield statement.start_pos, statement.end_pos

    def mutate(self, node, index):
        first = node.get_first_leaf()
        first.value = f"if False: {first.value}"
        return node

    @classmethod
    def examples(cls):
        return ()


OPERATORS: Final = (SkipStatement(), *(get_operator(f"core/{name}")() for name in PLAUSIBLE_ERRORS))


@dataclass(frozen=True)
class Mutant:
    """One change to one line."""

    name: str
    """A hash of the seed, the line's text and the change, so editing other lines does not redraw the sample."""
    path: Path
    line: int
    operator: Operator
    occurrence: int

    @cached_property
    def source(self) -> str:
        """The text of the changed module."""
        return mutate_code(self.path.read_text(encoding="utf-8"), self.operator, self.occurrence)

    def is_valid(self) -> bool:
        """Whether the result is still Python. For example, ``not`` cannot be put before ``x := y``."""
        try:
            ast.parse(self.source)
        except SyntaxError:
            return False
        return True


def sample(sources: Iterable[Path], seed: int, count: int) -> list[Mutant]:
    """Draw from all possible mutants of some packages and modules with equal probability."""
    mutants: list[Mutant] = []
    for source in sources:
        paths = sorted(source.rglob("*.py")) if source.is_dir() else [source]
        for path in paths:
            mutants += _mutants_of(path, source, seed)
    mutants.sort(key=lambda mutant: mutant.name)
    return list(islice(filter(Mutant.is_valid, mutants), count))


def _mutants_of(path: Path, package: Path, seed: int) -> Iterator[Mutant]:
    source = path.read_text(encoding="utf-8")
    lines = source.splitlines()
    nodes = list(ast_nodes(get_ast(source)))
    bodies, excluded = _regions(ast.parse(source))
    seen: Counter[str] = Counter()
    for operator in OPERATORS:
        starts = [start for node in nodes for start, _ in operator.mutation_positions(node)]
        for occurrence, (line, column) in enumerate(starts):
            if _is_within(line, column, bodies) and not _is_within(line, column, excluded):
                change = f"{path.relative_to(package.parent).as_posix()} {type(operator).__name__} {lines[line - 1].strip()}"
                seen[change] += 1
                name = hashlib.sha256(f"{seed} {change} {seen[change]}".encode()).hexdigest()[:8]
                yield Mutant(name, path, line, operator, occurrence)


def _regions(module: ast.Module) -> tuple[list[ast.AST], list[ast.AST]]:
    """Return the statements of functions, and the parts to leave alone: annotations, assertions and messages."""
    bodies: list[ast.AST] = []
    excluded: list[ast.AST] = []
    for node in ast.walk(module):
        match node:
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                bodies += node.body
                excluded += filter(None, [node.returns])
            case ast.arg(annotation=annotation) | ast.AnnAssign(annotation=annotation) if annotation:
                excluded.append(annotation)
            case ast.Assert() | ast.JoinedStr():
                excluded.append(node)
            case ast.Call(func=function) if LOG_CALL.fullmatch(ast.unparse(function)):
                excluded.append(node)
    return bodies, excluded


def _is_within(line: int, column: int, nodes: list[ast.AST]) -> bool:
    return any((node.lineno, node.col_offset) <= (line, column) < (node.end_lineno, node.end_col_offset) for node in nodes)
