"""A pytest plugin that lets xdist's workers share the work of compiling the tests.

Every worker imports every test module. In a new checkout, workers that do so in the same order all compile each module at the same time.
So every second worker starts from the end, and from the middle on each finds the other's bytecode. The tests still run in the usual order.
"""

from collections.abc import Generator

import pytest


def _collects_backwards(config: pytest.Config) -> bool:
    # Paths on the command line have their own order, which sorting would not restore.
    if not hasattr(config, "workerinput") or config.args_source is pytest.Config.ArgsSource.ARGS:
        return False
    number = int(config.workerinput["workerid"].removeprefix("gw"))
    # With --last-failed, pytest reorders the directories itself.
    return number % 2 == 1 and not config.getoption("lf", False)


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    report = yield
    if isinstance(collector, pytest.Directory) and _collects_backwards(collector.config):
        report.result.reverse()
    return report


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None, object, object]:
    """Restore the order before other plugins see it. xdist requires the same order in all workers."""
    if _collects_backwards(config):
        items.sort(key=lambda item: item.path.parts)
    return (yield)
