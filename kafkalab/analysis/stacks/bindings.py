"""Decides whether a Python variable was set for the work that a statement is doing, or is left over from earlier work."""

import ast
from collections.abc import Iterable
from typing import NamedTuple

from kafkalab.analysis.stacks.python_code import FUNCTIONS, LOOPS, Statement, Step, statements_in, walk_header


class Binding(NamedTuple):
    """The statements for which a variable has its present value."""

    steps: tuple[Step, ...]
    """From the block that binds the variable to the running statement."""
    is_argument: bool = False


def current_binding(statement: Statement, name: str) -> Binding | None:
    """Return how a variable was bound in this call or iteration. None means that its value may be stale."""
    steps = statement.steps
    if name in stored_names(statement.node) or any(name in _stored_in(_cleanup_of(step)) for step in steps):
        return None
    for depth in reversed(range(len(steps))):
        step = steps[depth]
        # Only one except clause or case runs.
        preceding = step.block[: step.position] if isinstance(step.node, ast.stmt) else []
        for earlier in reversed(preceding):
            if name in _stored_in([earlier]):
                return Binding(steps[depth:]) if _always_binds(earlier, name) else None
        if name in stored_names(step.parent):
            is_after_loop = isinstance(step.parent, LOOPS) and not step.is_in_body
            return None if is_after_loop else Binding(steps[depth:])
        if name in _stored_in(_may_have_run(step)):
            # The else block runs only after the whole try block.
            is_complete = isinstance(step.parent, ast.Try) and step.block is step.parent.orelse
            return Binding(steps[depth:]) if is_complete and _block_binds(_may_have_run(step), name) else None
    return Binding(steps, is_argument=True) if name in parameters_of(statement) else None


def parameters_of(statement: Statement) -> set[str]:
    """Return the parameters of the statement's function, apart from ``self`` and ``cls``."""
    if not isinstance(statement.scope, FUNCTIONS):
        return set()
    arguments = statement.scope.args
    return {argument.arg for argument in (*arguments.posonlyargs, *arguments.args, *arguments.kwonlyargs)} - {"self", "cls"}


def fixed_parameters(statement: Statement) -> set[str]:
    """Return the parameters that the statement's function never assigns."""
    return parameters_of(statement) - _stored_in(statement.steps[0].block)


def stored_names(statement: ast.AST) -> set[str]:
    """Return the variables that a statement's header assigns."""
    return _names(statement, ast.Store)


def loaded_names(statement: ast.AST) -> set[str]:
    """Return the variables that a statement's header reads."""
    return _names(statement, ast.Load)


def _names(statement: ast.AST, context: type[ast.expr_context]) -> set[str]:
    nodes = list(walk_header(statement))
    targets = [part for node in nodes if isinstance(node, ast.comprehension) for part in ast.walk(node.target)]
    inner_names = {target.id for target in targets if isinstance(target, ast.Name)}
    return {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, context)} - inner_names


def _stored_in(block: Iterable[ast.AST]) -> set[str]:
    return {name for statement in statements_in(block) for name in stored_names(statement)}


def _cleanup_of(step: Step) -> list[ast.AST]:
    """Return the statements that may run between an exception in a step and its report."""
    if isinstance(step.parent, ast.Try) and step.block is not step.parent.finalbody:
        return [*step.parent.handlers, *step.parent.finalbody]
    return []


def _may_have_run(step: Step) -> list[ast.AST]:
    """Return the parent's statements that may have run before a step, even if they do not precede it in its block."""
    parent = step.parent
    if isinstance(parent, LOOPS) or (isinstance(parent, ast.Try) and not step.is_in_body):
        return list(parent.body)
    return []


def _always_binds(statement: ast.AST, name: str) -> bool:
    """Whether a statement gives a variable a new record whenever it completes."""
    match statement:
        case ast.Assign(value=value) | ast.AnnAssign(value=value):
            # A copy may be of a stale variable, and an element such as batch[-1] stands for its batch.
            is_fixed_element = isinstance(value, ast.Subscript) and isinstance(value.slice, ast.Constant | ast.UnaryOp)
            return not is_fixed_element and not isinstance(value, ast.Name | ast.Attribute | ast.Tuple)
        case ast.If():
            return name in stored_names(statement) or (_block_binds(statement.body, name) and _block_binds(statement.orelse, name))
        case ast.With() | ast.AsyncWith():
            return _block_binds(statement.body, name)
        case ast.Try():
            blocks = [[*statement.body, *statement.orelse], *(handler.body for handler in statement.handlers)]
            return all(_block_binds(block, name) for block in blocks)
    return False


def _block_binds(block: Iterable[ast.AST], name: str) -> bool:
    """Whether a block binds a variable, or never reaches the statement after it."""
    for statement in reversed(list(block)):
        if isinstance(statement, ast.Continue | ast.Break | ast.Return | ast.Raise):
            return True
        if name in _stored_in([statement]):
            return _always_binds(statement, name)
    return False
