"""Rewrites Qt's verbose SVG for a page with many similar images. Does not paint.

Qt repeats the painter's whole state around each shape. Here, each distinct style becomes a CSS class, and each distinct outline is defined
once and placed with ``use``.
"""

import re
from collections.abc import Mapping
from html import escape
from typing import Final
from xml.etree.ElementTree import Element

from kafkalab.ui.widgets.svg import Shape, shapes_of

_GEOMETRY: Final = ("x", "y", "width", "height", "cx", "cy", "r", "rx", "ry", "points", "textLength", "lengthAdjust")
_PAINT: Final = ("fill", "fill-opacity", "fill-rule", "opacity")
_STROKE: Final = ("stroke", "stroke-opacity", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin")
_IDENTITY: Final = "matrix(1,0,0,1,0,0)"
_POINT: Final = re.compile(r"([-+.\de]+),([-+.\de]+)")


class SvgSheet:
    """The styles and outlines that the images of one page share."""

    def __init__(self) -> None:
        self._classes: dict[str, str] = {}
        self._outlines: dict[str, str] = {}

    @property
    def css(self) -> str:
        return "\n".join(f".{name}{{{declarations}}}" for declarations, name in self._classes.items())

    @property
    def definitions(self) -> str:
        """The content of the page's ``defs`` element."""
        return "\n".join(f'<path id="{name}" {attributes}/>' for attributes, name in self._outlines.items())

    def add(self, image: Element) -> str:
        """Return the markup for the content of an image."""
        return "".join(map(self._markup_of, shapes_of(image)))

    def _markup_of(self, shape: Shape) -> str:
        tag = shape.element.tag
        given = shape.attributes
        style = self._classes.setdefault(_declarations(shape), f"s{len(self._classes)}")
        placement = {} if given.get("transform", _IDENTITY) == _IDENTITY else {"transform": given["transform"]}
        if tag == "path" and (origin := _POINT.search(given["d"])):
            x = float(origin[1])
            y = float(origin[2])
            path = _POINT.sub(lambda point: f"{_short(float(point[1]) - x)},{_short(float(point[2]) - y)}", given["d"])
            name = self._outlines.setdefault(_attributes({"class": style, "d": path}), f"p{len(self._outlines)}")
            return f"<use {_attributes({'href': f'#{name}', 'x': _short(x), 'y': _short(y), **placement})}/>"
        geometry = {name: given[name] for name in _GEOMETRY if name in given}
        return f"<{tag} {_attributes({'class': style, **geometry, **placement})}>{escape(shape.element.text or '')}</{tag}>"


def _declarations(shape: Shape) -> str:
    given = shape.attributes
    names = _PAINT if given.get("stroke") == "none" else (*_PAINT, *_STROKE)
    style = {name: given[name] for name in names if name in given}
    if shape.element.tag == "text":
        style["font"] = f"{given['font-weight']} {given['font-size']}px {given['font-family']}"
    return ";".join(f"{name}:{value}" for name, value in style.items())


def _attributes(values: Mapping[str, str]) -> str:
    return " ".join(f'{name}="{escape(value)}"' for name, value in values.items())


def _short(number: float) -> str:
    return f"{round(number, 1) + 0.0:g}"  # Adding 0.0 removes the sign of -0.0.
