"""Assembles frames of the Flow diagram into one self-contained HTML file."""

from base64 import b64encode
from hashlib import sha256
from html import escape
from math import ceil
from typing import Final, NamedTuple

from PySide6.QtCore import QSize

from kafkalab.common.resources import resources_dir
from kafkalab.ui.features.sharing.svg_sheet import SvgSheet
from kafkalab.ui.language import current_language, tr
from kafkalab.ui.shell.services.flow import Still
from kafkalab.ui.theme.formats import format_clock_second, format_date
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.figures.shapes import Drawing
from kafkalab.ui.widgets.pictures import drawing_svg
from kafkalab.ui.widgets.svg import SANS_SERIF

SCALE_MIN: Final = 0.85
"""On a narrow screen, the diagram scrolls sideways instead of shrinking further."""
_COLORS: Final = ("bg", "panel", "line", "text", "muted", "accent")


class _Frame(NamedTuple):
    at_ms: float
    caption: str
    lines: list[str]
    shapes: str  # markup


class WebPage:
    """A page of frames. Without JavaScript, they appear one below the other."""

    def __init__(self, title: str, theme: Theme) -> None:
        self._title = title
        self._theme = theme
        self._sheet = SvgSheet()
        self._frames: list[_Frame] = []
        self._size = QSize(0, 0)
        self._legend = ""

    def add(self, at_ms: float, still: Still, lines: list[str]) -> None:
        """Paint a frame. ``lines`` say what has just happened."""
        size = QSize(ceil(still.drawing.width), ceil(still.drawing.height))
        image = drawing_svg(still.drawing, self._theme)
        self._frames.append(_Frame(at_ms, still.caption, lines, self._sheet.add(image)))
        self._size = self._size.expandedTo(size)

    def set_legend(self, legend: Drawing) -> None:
        """Paint the legend, which all frames share. Call this after adding them."""
        shapes = self._sheet.add(drawing_svg(legend, self._theme))
        image = f'<svg viewBox="0 0 {self._size.width()} {ceil(legend.height)}">{shapes}</svg>'
        self._legend = f'<aside class="diagram" aria-label="{_text(tr("Legend"))}">{image}</aside>'

    def html(self) -> str:
        """Return the file's content. The page needs at least one frame."""
        style = "\n".join((self._variables(), _resource("page.css"), self._sheet.css))
        script = _resource("page.js")
        policy = f"default-src 'none'; style-src {_source(style)}; script-src {_source(script)}; base-uri 'none'; form-action 'none'"
        origin = tr("Recorded with KafkaLab on {date}.").format(date=format_date(self._frames[0].at_ms).split()[0])
        figures = "\n".join(self._figure(number, frame) for number, frame in enumerate(self._frames, 1))
        return f"""<!DOCTYPE html>
<html lang="{current_language()}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{_text(self._title)}</title>
<style>{style}</style>
</head>
<body>
<header>
<h1>{_text(self._title)}</h1>
<nav hidden>
<button id="previous">{_text(tr("Previous"))}</button>
<button id="play" data-play="{_text(tr("Play"))}" data-pause="{_text(tr("Pause"))}">{_text(tr("Play"))}</button>
<button id="next">{_text(tr("Next"))}</button>
</nav>
</header>
<svg class="shared" aria-hidden="true"><defs>
{self._sheet.definitions}
</defs></svg>
<main aria-live="polite">
{figures}
</main>
{self._legend}
<footer>{_text(origin)}</footer>
<script>{script}</script>
</body>
</html>
"""

    def _variables(self) -> str:
        colors = "".join(f"--{name}:{self._theme.tone(name)};" for name in _COLORS)
        scheme = "dark" if self._theme.is_dark else "light"
        return f":root{{color-scheme:{scheme};{colors}--font:{SANS_SERIF};--width:{self._size.width()}px;--scale-min:{SCALE_MIN}}}"

    def _figure(self, number: int, frame: _Frame) -> str:
        position = tr("{number} of {total}").format(number=number, total=len(self._frames))
        elapsed = tr("{seconds} s").format(seconds=f"{(frame.at_ms - self._frames[0].at_ms) / 1000:.1f}")
        lines = "".join(f"<li>{_text(line)}</li>" for line in frame.lines)
        return f"""<figure>
<figcaption>
<p class="when"><b>{_text(position)}</b> <time>{format_clock_second(frame.at_ms)}</time> <span>+{_text(elapsed)}</span></p>
<p class="caption">{_text(frame.caption)}</p>
<ul>{lines}</ul>
</figcaption>
<div class="diagram"><svg viewBox="0 0 {self._size.width()} {self._size.height()}">{frame.shapes}</svg></div>
</figure>"""


def _text(text: str) -> str:
    return escape(visible(text))


def _source(content: str) -> str:
    """Return the Content Security Policy source that allows exactly this inline script or style sheet."""
    return f"'sha256-{b64encode(sha256(content.encode()).digest()).decode()}'"


def _resource(name: str) -> str:
    folder = resources_dir()
    assert folder is not None, "the app is installed with its resources"
    return (folder / "web-page" / name).read_text("utf-8")
