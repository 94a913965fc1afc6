"""A pytest plugin that collects the tests once, and then runs them against each mutant in a forked process.

A mutant replaces the code of the imported functions in that process. No file is changed.
"""

import ast
import builtins
import gc
import importlib
import multiprocessing
import os
import resource
import signal
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from multiprocessing.connection import Connection
from pathlib import Path
from types import CodeType, FunctionType
from typing import Final, NamedTuple
from unittest.mock import patch

import pytest

from tests.mutation.mutants import Mutant

PROBE: Final = "_mutant_reached"
CPU_LIMIT_MIN_S: Final = 3.0
CPU_LIMIT_FACTOR: Final = 10
MEMORY_LIMIT_BYTES: Final = 4 << 30


class Pass(NamedTuple):
    """A test that passed, and the names of the mutants whose statements it executed."""

    cpu_s: float
    reached: frozenset[str]


class Verdict(NamedTuple):
    mutant: Mutant
    test_count: int
    killed_by: str | None


class Runner:
    """Runs the tests that reach each mutant, cheapest first, until one fails."""

    def __init__(self, mutants: Sequence[Mutant], report: Callable[[Verdict], None]) -> None:
        self._mutants = mutants
        self._report = report
        self._functions: defaultdict[str, list[FunctionType]] = defaultdict(list)
        self._baseline: dict[pytest.Item, Pass] = {}

    def pytest_sessionstart(self) -> None:
        # Hypothesis warns if it is imported before pytest has loaded its plugin.
        from hypothesis import Phase, settings

        settings.register_profile("mutation", settings.default, derandomize=True, phases=[Phase.explicit, Phase.generate])
        settings.load_profile("mutation")

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            pytest.exit("Some tests could not be collected.", returncode=1)
        paths = {mutant.path for mutant in self._mutants}
        for path in paths:
            importlib.import_module(".".join(path.relative_to(session.config.rootpath).with_suffix("").parts).removesuffix(".__init__"))
        gc.unfreeze()
        for found in gc.get_objects():
            if type(found) is FunctionType:
                self._functions[found.__code__.co_filename].append(found)
        gc.freeze()
        passes = self._require_passes(session.items, {path: _with_probes(path, self._mutants) for path in paths})
        self._baseline = dict(zip(session.items, passes, strict=True))
        for mutant in self._mutants:
            self._report(self._try(mutant))
        return True

    def _try(self, mutant: Mutant) -> Verdict:
        tests = [test for test, result in self._baseline.items() if mutant.name in result.reached]
        tests.sort(key=lambda test: self._baseline[test].cpu_s)
        passed_count = len(self._run(tests, {mutant.path: ast.parse(mutant.source)}))
        if passed_count == len(tests):
            return Verdict(mutant, len(tests), killed_by=None)
        # The failure counts only if the same tests pass in the same order without the mutation.
        self._require_passes(tests[: passed_count + 1], {})
        return Verdict(mutant, len(tests), killed_by=tests[passed_count].nodeid)

    def _require_passes(self, tests: list[pytest.Item], modules: Mapping[Path, ast.Module]) -> list[Pass]:
        passes = self._run(tests, modules)
        if len(passes) < len(tests):
            pytest.exit(f"{tests[len(passes)].nodeid} fails without a mutation.", returncode=1)
        return passes

    def _run(self, tests: list[pytest.Item], modules: Mapping[Path, ast.Module]) -> list[Pass]:
        """Run the tests with the given modules, until one fails or exceeds its CPU time."""
        context = multiprocessing.get_context("fork")
        receiver, sender = context.Pipe(duplex=False)
        child = context.Process(target=self._run_in_child, args=(tests, modules, sender))
        passes = []
        # The child exits without removing its temporary files.
        with tempfile.TemporaryDirectory() as directory, patch.dict(os.environ, PYTEST_DEBUG_TEMPROOT=directory):
            child.start()
            sender.close()
            with receiver, suppress(EOFError):
                while True:
                    passes.append(receiver.recv())
            child.join()
        if child.exitcode not in (0, -signal.SIGPROF):
            pytest.exit(f"The test process ended with status {child.exitcode}.", returncode=1)
        return passes

    def _run_in_child(self, tests: list[pytest.Item], modules: Mapping[Path, ast.Module], sender: Connection) -> None:
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
        # macOS does not support this limit.
        with suppress(ValueError):
            resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_LIMIT_BYTES, MEMORY_LIMIT_BYTES))
        reached: set[str] = set()
        setattr(builtins, PROBE, reached.add)
        for path, module in modules.items():
            self._install(path, module)
        for test, following in zip(tests, [*tests[1:], None], strict=False):
            if test in self._baseline:
                signal.setitimer(signal.ITIMER_PROF, CPU_LIMIT_MIN_S + CPU_LIMIT_FACTOR * self._baseline[test].cpu_s)
            start_s = time.process_time()
            test.ihook.pytest_runtest_protocol(item=test, nextitem=following)
            if test.session.testsfailed:
                return
            sender.send(Pass(time.process_time() - start_s, frozenset(reached)))
            reached.clear()

    def _install(self, path: Path, module: ast.Module) -> None:
        compiled = compile(module, str(path), "exec", dont_inherit=True)
        codes = {(code.co_qualname, code.co_firstlineno): code for code in _outer_code(compiled)}
        for function in self._functions[str(path)]:
            old = function.__code__
            function.__code__ = codes.get((old.co_qualname, old.co_firstlineno), old)


def _outer_code(parent: CodeType) -> Iterator[CodeType]:
    """Yield the code of classes, functions and methods. It contains the code of their nested functions."""
    for constant in parent.co_consts:
        if isinstance(constant, CodeType) and "<" not in constant.co_qualname:
            yield constant
            yield from _outer_code(constant)


def _with_probes(path: Path, mutants: Sequence[Mutant]) -> ast.Module:
    """Parse the module, and report each mutant's name before its statement. Unlike tracing, this does not slow the tests."""
    module = ast.parse(path.read_text(encoding="utf-8"))
    fields = [value for node in ast.walk(module) for _, value in ast.iter_fields(node)]
    blocks = [field for field in fields if isinstance(field, list) and field and isinstance(field[0], ast.stmt)]
    places = [(block, statement) for block in blocks for statement in block]
    for mutant in mutants:
        if mutant.path == path:
            *_, (block, innermost) = (place for place in places if place[1].lineno <= mutant.line <= place[1].end_lineno)
            probe = ast.Expr(ast.Call(ast.Name(PROBE, ast.Load()), [ast.Constant(mutant.name)], []))
            block.insert(block.index(innermost), probe)
    return ast.fix_missing_locations(module)
