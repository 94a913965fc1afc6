"""Tests that every name that a release's manual shows can still be imported."""

import pkgutil
from annotationlib import Format, get_annotations
from pathlib import Path

RELEASED = Path(__file__).with_name("names.txt")


def test_every_released_name_exists():
    missing = []
    for line in RELEASED.read_text(encoding="utf-8").splitlines():
        if line.startswith("#"):
            continue
        name, *members = line.split()
        try:
            found = pkgutil.resolve_name(name)
        except ImportError, AttributeError:
            missing.append(name)
            continue
        fields = get_annotations(found, format=Format.FORWARDREF) if isinstance(found, type) else ()
        missing += [f"{name}.{member}" for member in members if member not in fields and not hasattr(found, member)]
    assert missing == []
