"""Represents lesson text as paragraphs of styled spans. Span content is always treated as plain text, whether it comes from the lesson file
or from the cluster.
"""

from collections.abc import Iterator
from functools import cache
from typing import TYPE_CHECKING, Final, Literal, NamedTuple

from kafkalab.common.texts import translatable

if TYPE_CHECKING:
    from markdown_it import MarkdownIt

SpanStyle = Literal["", "code", "strong", "emphasis"]
_OPENED_STYLES: Final[dict[str, SpanStyle]] = {"strong_open": "strong", "em_open": "emphasis"}


class TextSpan(NamedTuple):
    """A run of text in one style."""

    text: str
    style: SpanStyle = ""
    link: str = ""
    """The link target, if any: ``term:ID`` for a glossary term, or ``lesson:ID`` for a lesson."""


class Paragraph(NamedTuple):
    """A paragraph or a list item."""

    spans: tuple[TextSpan, ...]
    is_item: bool = False


Text = tuple[Paragraph, ...]


def plain(text: Text) -> str:
    """Convert styled text to plain text, with one line per paragraph."""
    return "\n".join(("- " if paragraph.is_item else "") + "".join(span.text for span in paragraph.spans) for paragraph in text)


@cache
def _markdown() -> MarkdownIt:
    from markdown_it import MarkdownIt

    # The HTML and entity rules stay disabled, so tags and entities are treated as plain text.
    return MarkdownIt("zero").enable(["backticks", "emphasis", "escape", "image", "link"])


def read_spans(markdown: str) -> Iterator[TextSpan]:
    """Parse a Markdown paragraph into spans.

    :raises ValueError: if the paragraph contains an image.
    """
    styles: list[SpanStyle] = [""]
    link = ""
    for token in _markdown().parseInline(markdown)[0].children or ():
        if token.type == "image":
            raise ValueError(translatable("Lessons cannot contain images."))
        if token.type in _OPENED_STYLES:
            styles.append(_OPENED_STYLES[token.type])
        elif token.type in ("strong_close", "em_close"):
            styles.pop()
        elif token.type in ("link_open", "link_close"):
            link = str(token.attrs.get("href", ""))
        elif token.content:
            yield TextSpan(token.content, "code" if token.type == "code_inline" else styles[-1], link)
