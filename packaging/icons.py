"""Converts ``resources/icons/kafkalab.svg`` to each platform's icon format."""

import os
from pathlib import Path
from typing import Final

from PIL import Image

ROOT: Final = Path(__file__).resolve().parents[1]
SVG: Final = ROOT / "resources" / "icons" / "kafkalab.svg"
ICO_SIZES: Final = (16, 24, 32, 48, 64, 128, 256)
LARGEST: Final = 1024


def paint(size: int, path: Path) -> Path:
    """Render the icon as a square PNG of ``size`` pixels."""
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    from PySide6.QtCore import Qt
    from PySide6.QtGui import QGuiApplication, QImage, QPainter
    from PySide6.QtSvg import QSvgRenderer

    application = QGuiApplication.instance() or QGuiApplication([])
    image = QImage(size, size, QImage.Format.Format_ARGB32)
    image.fill(Qt.GlobalColor.transparent)
    painter = QPainter(image)
    QSvgRenderer(str(SVG)).render(painter)
    painter.end()
    path.parent.mkdir(parents=True, exist_ok=True)
    if not image.save(str(path)):
        raise SystemExit(f"{path} cannot be written")
    del application
    return path


def ico(path: Path) -> Path:
    """Write the Windows icon."""
    with Image.open(paint(ICO_SIZES[-1], path.with_suffix(".png"))) as image:
        image.save(path, sizes=[(size, size) for size in ICO_SIZES])
    return path


def icns(path: Path) -> Path:
    """Write the macOS icon."""
    with Image.open(paint(LARGEST, path.with_suffix(".png"))) as image:
        image.save(path)
    return path
