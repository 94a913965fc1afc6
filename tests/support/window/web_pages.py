"""A sample web page, and a reader for exported ones."""

from dataclasses import dataclass
from html.parser import HTMLParser
from typing import Final

from kafkalab.ui.features.sharing.web_page import WebPage
from kafkalab.ui.shell.services.flow import Still
from kafkalab.ui.theme.tokens import LIGHT
from kafkalab.ui.widgets.figures.painting import measure_text
from kafkalab.ui.widgets.figures.shapes import BODY, Arrow, Box, Drawing, Panel, Text

MARKUP: Final = """</text></svg></title><script>document.title='x'</script><img src=x onerror="y"> &amp;"""
TEXT_BOX: Final = Box(20, 20, 900, 20)


def sample_page(text: str = "orders") -> str:
    """Return a page of three frames of different heights. ``text`` is its title, and is in each caption, event and diagram."""
    page = WebPage(text, LIGHT)
    for index in range(3):
        drawing = Drawing(1000, 200 + 50 * index)
        box = TEXT_BOX._replace(width=measure_text(text, BODY) + 1)
        drawing.add(Panel(box), Text(box, text), Panel(box._replace(y=60 + index)), Arrow(((20, 100), (300, 150)), "accent"))
        page.add(1_700_000_000_000 + 1_500 * index, Still(drawing, " ".join([text] * (1 + 20 * index))), [text])
    return page.html()


@dataclass
class Tag:
    name: str
    attributes: dict[str, str | None]
    frame: int  # -1 before the first frame, and from the legend on
    text: str = ""


class ParsedPage(HTMLParser):
    def __init__(self, html: str) -> None:
        super().__init__()
        self.tags: list[Tag] = []
        self._open: Tag | None = None
        self.frame_count = 0
        self._is_in_legend = False
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.frame_count += tag == "figure"
        self._is_in_legend |= tag == "aside"
        self._open = Tag(tag, dict(attrs), -1 if self._is_in_legend else self.frame_count - 1)
        self.tags.append(self._open)

    def handle_endtag(self, tag: str) -> None:
        self._open = None

    def handle_data(self, data: str) -> None:
        if self._open is not None:
            self._open.text += data

    def all(self, name: str) -> list[Tag]:
        return [tag for tag in self.tags if tag.name == name]

    def diagram_text(self, frame: int) -> str:
        return " ".join(tag.text for tag in self.all("text") if tag.frame == frame)

    @property
    def captions(self) -> list[str]:
        return [tag.text for tag in self.all("p") if tag.attributes["class"] == "caption"]
