"""Records what a painter draws as an SVG image that keeps its layout on a computer without the app's fonts."""

import re
from collections.abc import Callable, Iterator, Mapping
from itertools import count
from typing import Final, NamedTuple
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from PySide6.QtCore import QBuffer, QPoint, QRect, QSize
from PySide6.QtGui import QFont, QPainter, QRegion
from PySide6.QtSvg import QSvgGenerator
from PySide6.QtWidgets import QWidget

from kafkalab.ui.theme.fonts import MONO_FAMILY, SYMBOLS_FAMILY, UI_FAMILY, mono_font, symbol_font, ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.painting import text_width

DOTS_PER_INCH: Final = 96
SANS_SERIF: Final = f"{UI_FAMILY}, system-ui, sans-serif"
MONOSPACE: Final = f"'{MONO_FAMILY}', ui-monospace, monospace"
_NAMESPACE: Final = "http://www.w3.org/2000/svg"
_NOT_XML: Final = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")
_NOT_DRAWN: Final = frozenset({"title", "desc", "defs", "clipPath"})


class Shape(NamedTuple):
    """A visible element of an image, such as a path or a text."""

    element: Element
    attributes: Mapping[str, str]
    """The element's own attributes, and those of the groups around it."""


def draw_svg(draw: Callable[[QPainter], object], size: QSize, title: str = "") -> Element:
    """Return the ``svg`` element for what ``draw`` paints. Its tags have no namespace prefix."""
    output = QBuffer()
    # The default version, SVG Tiny, cannot clip.
    generator = QSvgGenerator(QSvgGenerator.SvgVersion.Svg11)
    generator.setOutputDevice(output)
    generator.setSize(size)
    generator.setViewBox(QRect(QPoint(), size))
    generator.setResolution(DOTS_PER_INCH)
    generator.setTitle(visible(title))
    with Painter(generator) as painter:
        draw(painter)
    image = ElementTree.fromstring(_NOT_XML.sub("\ufffd", bytes(output.data().data()).decode(errors="replace")))
    for element in image.iter():
        element.tag = element.tag.removeprefix(f"{{{_NAMESPACE}}}")
    for text in image.iter("text"):
        _fix_width(text)
    image.set("xmlns", _NAMESPACE)
    return image


def widget_svg(root: QWidget, title: str) -> Element:
    """Return the ``svg`` element for a widget and everything visible in it.

    Each widget is recorded separately. In a single recording, Qt misplaces the clip areas of child widgets, and lets them overflow their
    parents.
    """
    image = _own_svg(root, QWidget.RenderFlag.DrawWindowBackground, title)
    numbers = count()

    def add_children(parent: QWidget, group: Element) -> None:
        for child in parent.children():
            if not isinstance(child, QWidget) or child.isWindow() or not child.isVisibleTo(root):
                continue
            if not child.geometry().intersects(parent.rect()):
                continue
            name = f"widget{next(numbers)}"
            SubElement(SubElement(group, "clipPath", id=name), "rect", width=str(child.width()), height=str(child.height()))
            placed = SubElement(group, "g", {"transform": f"translate({child.x()},{child.y()})", "clip-path": f"url(#{name})"})
            own = _own_svg(child, QWidget.RenderFlag(0))
            _prefix_ids(own, f"{name}-")
            placed.extend(element for element in own if element.tag not in ("title", "desc"))
            add_children(child, placed)

    add_children(root, image)
    return image


def _own_svg(widget: QWidget, flags: QWidget.RenderFlag, title: str = "") -> Element:
    return draw_svg(lambda painter: widget.render(painter, QPoint(), QRegion(), flags), widget.size(), title)


def _prefix_ids(image: Element, prefix: str) -> None:
    for element in image.iter():
        for name, value in element.items():
            element.set(name, prefix + value if name == "id" else value.replace("url(#", f"url(#{prefix}"))


def shapes_of(image: Element) -> Iterator[Shape]:
    """Yield the visible elements of an image, from back to front."""

    def within(group: Element, inherited: Mapping[str, str]) -> Iterator[Shape]:
        for element in group:
            attributes = {**inherited, **element.attrib}
            if element.tag == "g":
                yield from within(element, attributes)
            elif element.tag not in _NOT_DRAWN:
                yield Shape(element, attributes)

    return within(image, {})


def _fix_width(text: Element) -> None:
    """Give a text the width that it has in the app, so that a substitute font cannot make it overflow its box."""
    family = text.get("font-family", "")
    width = text_width(text.text or "", _font_of(text))
    text.set("font-family", MONOSPACE if family == MONO_FAMILY else SANS_SERIF)
    # Stretching would distort a symbol that is on its own.
    if len(text.text or "") > 1:
        text.set("textLength", f"{width:.1f}")
        text.set("lengthAdjust", "spacingAndGlyphs")


def _font_of(text: Element) -> QFont:
    family = text.get("font-family", "")
    size = max(round(float(text.attrib["font-size"])), 1)
    is_bold = int(text.attrib["font-weight"]) > QFont.Weight.Medium.value
    if family == MONO_FAMILY:
        return mono_font(size, bold=is_bold)
    return symbol_font(size) if family == SYMBOLS_FAMILY else ui_font(size, semibold=is_bold)
