import dataclasses
import sys

import pytest

from kafkalab.deferred_methods import defer_dataclass_methods

pytestmark = pytest.mark.skipif(sys.version_info >= (3, 13), reason="this Python compiles a dataclass in one step")


@pytest.fixture
def compiled(monkeypatch):
    """The names of the methods that were compiled."""
    names, create = [], dataclasses._create_fn
    monkeypatch.setattr(dataclasses, "_create_fn", lambda name, *source, **scope: names.append(name) or create(name, *source, **scope))
    defer_dataclass_methods()
    return names


def test_a_method_is_compiled_once_and_only_when_it_is_called(compiled):
    point = dataclasses.make_dataclass("Point", ["x"], frozen=True)
    assert compiled == ["__init__"]
    assert point(1) == point(1) != point(2)
    assert repr(point(1)) == repr(point(1)) == "Point(x=1)"
    assert compiled == ["__init__", "__eq__", "__repr__"]


@pytest.mark.parametrize("slots", [False, True])
def test_dataclasses_behave_as_without_it(compiled, slots):
    point = dataclasses.make_dataclass("Point", ["x"], frozen=True, slots=slots)
    pixel = dataclasses.make_dataclass("Pixel", ["colour"], bases=(point,), frozen=True, slots=slots)
    plain = type("Plain", (point,), {})
    for _ in range(2):
        assert len({plain(1), plain(1), pixel(1, "red"), pixel(1, "blue"), point(1), point(1)}) == 4
        with pytest.raises(dataclasses.FrozenInstanceError):
            point(1).x = 2
        with pytest.raises(dataclasses.FrozenInstanceError):
            del pixel(1, "red").colour
    with pytest.raises(TypeError, match="unhashable"):
        hash(dataclasses.make_dataclass("Mutable", ["x"], slots=slots)(1))
