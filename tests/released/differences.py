"""A pytest plugin that expects the deliberate differences from a release to fail.

It runs among the release's own ``tests`` package, so it must not import the current one.
"""

import json
from pathlib import Path
from typing import Final

import pytest

PLUGIN: Final = "released_differences"
REASONS_FILE: Final = "released-differences.json"
"""Has the release's ``differences`` and ``not_run``, which map test IDs to reasons. It is in pytest's root directory."""


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    listed = json.loads(Path(config.rootpath, REASONS_FILE).read_text(encoding="utf-8"))
    reasons: dict[str, str] = listed["differences"] | listed["not_run"]
    unused = set(reasons)
    for item in items:
        for test_id in reasons.keys() & {item.nodeid, item.nodeid.partition("[")[0]}:
            item.add_marker(pytest.mark.xfail(reason=reasons[test_id], strict=True, run=test_id not in listed["not_run"]))
            unused.discard(test_id)
    if unused:
        raise pytest.UsageError(f"These differences name no test of the release: {', '.join(sorted(unused))}")
