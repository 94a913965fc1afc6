"""Saves a view as a PNG screenshot or as an SVG image."""

from math import ceil
from pathlib import Path
from xml.etree import ElementTree

from PySide6.QtCore import QBuffer, QSize
from PySide6.QtGui import QImageWriter
from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.figures.painting import paint
from kafkalab.ui.widgets.figures.shapes import Drawing
from kafkalab.ui.widgets.svg import draw_svg, widget_svg

PICTURE_FILTERS = "PNG (*.png);;SVG (*.svg)"


def write_picture(view: QWidget, path: Path, title: str) -> None:
    """Save ``view`` as an image. Raises OSError on failure, leaving any existing file unchanged."""
    if path.suffix.lower() == ".svg":
        replace_file(path, ElementTree.tostring(widget_svg(view, title), "utf-8", xml_declaration=True))
        return
    picture = QBuffer()
    picture.open(QBuffer.OpenModeFlag.WriteOnly)
    if not QImageWriter(picture, (path.suffix[1:] or "png").encode()).write(view.grab().toImage()):
        raise OSError(tr("Could not save the image to {path}").format(path=path))
    replace_file(path, bytes(picture.data().data()))


def drawing_svg(drawing: Drawing, theme: Theme, title: str = "") -> ElementTree.Element:
    return draw_svg(lambda painter: paint(painter, drawing.figures, theme), QSize(ceil(drawing.width), ceil(drawing.height)), title)


def write_drawing(drawing: Drawing, theme: Theme, path: Path, title: str) -> None:
    """Like :func:`write_picture`, for shapes that are saved as SVG."""
    replace_file(path, ElementTree.tostring(drawing_svg(drawing, theme, title), "utf-8", xml_declaration=True))
