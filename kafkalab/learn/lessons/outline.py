"""Splits a lesson file into sections. Each section has labelled paragraphs, multiple-choice answers and fenced code blocks.

The content of these parts is not parsed here, which makes it fast to list a directory of lessons.
"""

import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.common.text_files import encoding_of
from kafkalab.common.texts import translatable
from kafkalab.learn.lessons.errors import LessonError

FILE_BYTES_MAX: Final = 256 * 1024
LINE_LENGTH_MAX: Final = 4_000
LABELS: Final = ("Hint", "Question", "Button", "Wait", "Then", "Failed", "Unexpected")

_HEADING: Final = re.compile(r"(#+)(?:\s+|(?<=##)(?=[^#]))(.*)")
_ID: Final = re.compile(r"\{#([^{}]*)\}$")
_LABEL: Final = re.compile(rf"({'|'.join(LABELS)}):\s*(.*)")
_BOLD_LABEL: Final = re.compile(r"^\*\*(\w+)(?::\*\*|\*\*:)")
_CHOICE: Final = re.compile(r"[-*]\s+\[([ xX])\]\s+(.*)")
_ITEM: Final = re.compile(r"[-*]\s+(.*)")
_UNPRINTABLE: Final = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ue000\ue001]")
"""Characters that are replaced with U+FFFD when a lesson file is read. Control characters must not reach the terminal. U+E000 and U+E001
are reserved, because they mark placeholders during Markdown parsing.
"""


class SourceText(NamedTuple):
    """A heading, paragraph or list item, with its starting line number."""

    line: int
    text: str
    is_item: bool = False


class SourceBlock(NamedTuple):
    """A fenced code block, with the line number of its opening fence."""

    line: int
    language: str
    lines: list[str]


@dataclass(slots=True)
class Passage:
    """The paragraphs that follow a label, such as ``Hint``, in a lesson file. A passage ends at the next label, code block or heading."""

    line: int
    label: str
    paragraphs: list[SourceText] = field(default_factory=list)


@dataclass(slots=True)
class SourceSection:
    """A section of a lesson file: either the header or a single step."""

    title: SourceText
    id: str
    passages: list[Passage] = field(default_factory=list)
    choices: list[SourceText] = field(default_factory=list)
    right: list[int] = field(default_factory=list)
    """The indexes of the choices that are marked as correct."""
    blocks: list[SourceBlock] = field(default_factory=list)

    def labelled(self, label: str) -> list[Passage]:
        """Return the passages that have the given label."""
        return [passage for passage in self.passages if passage.label == label]

    @property
    def body(self) -> list[SourceText]:
        """The paragraphs without a label."""
        return [paragraph for passage in self.labelled("") for paragraph in passage.paragraphs]

    @property
    def entries(self) -> list[tuple[int, str, str]]:
        """Return (line number, key, value) for each line in the ``lesson`` blocks."""
        lines = (pair for block in self.blocks if block.language == "lesson" for pair in enumerate(block.lines, block.line + 1))
        split = ((number, line.strip().partition(":")) for number, line in lines if line.strip() and not line.lstrip().startswith("#"))
        return [(number, key.strip(), value.strip()) for number, (key, _, value) in split]


def read_outline(path: Path) -> list[SourceSection]:
    """Split a file into its header and steps.

    :raises LessonError: if the file cannot be read or has no title.
    """
    sections: list[SourceSection] = []
    passage: Passage | None = None
    block: SourceBlock | None = None
    continued: list[SourceText] | None = None  # a continuation line extends this list's last item
    for number, raw in enumerate(read_lines(path), 1):
        line = raw.strip()
        if block is not None:
            if line == "```":
                block = None
            elif line.startswith("```"):
                raise _not_closed(path, block)
            else:
                block.lines.append(raw.rstrip())
        elif not line:
            continued = None
        elif heading := _HEADING.fullmatch(line):
            if len(heading[1]) != (2 if sections else 1):
                raise LessonError(
                    path,
                    number,
                    translatable("A lesson must have a single title (# Title), followed by a heading (## Step) for each step."),
                )
            named = _ID.search(heading[2])
            sections.append(SourceSection(SourceText(number, _ID.sub("", heading[2]).strip()), named[1] if named else ""))
            passage = continued = None
        elif not sections:
            raise _no_title(path, number)
        elif line == "```":
            raise LessonError(
                path,
                number,
                translatable("This line closes a code block that was never opened. Start a block with ```lesson, ```sh or ```python."),
            )
        elif line.startswith("```"):
            block = SourceBlock(number, line[3:].strip(), [])
            sections[-1].blocks.append(block)
            passage = continued = None
        elif choice := _CHOICE.fullmatch(line):
            continued = sections[-1].choices
            if choice[1] != " ":
                sections[-1].right.append(len(continued))
            continued.append(SourceText(number, choice[2]))
        else:
            label, item = _LABEL.fullmatch(_BOLD_LABEL.sub(r"\1:", line)), _ITEM.fullmatch(line)
            if continued is not None and not label and not item:
                continued[-1] = continued[-1]._replace(text=f"{continued[-1].text} {line}".strip())
                continue
            if label or passage is None:
                passage = Passage(number, label[1] if label else "")
                sections[-1].passages.append(passage)
            continued = passage.paragraphs
            continued.append(SourceText(number, label[2] if label else item[1] if item else line, item is not None))
    if block is not None:
        raise _not_closed(path, block)
    if not sections:
        raise _no_title(path, 1)
    return sections


def _not_closed(path: Path, block: SourceBlock) -> LessonError:
    return LessonError(path, block.line, translatable("This code block is not closed. Add a closing ``` line."))


def _no_title(path: Path, line: int) -> LessonError:
    return LessonError(path, line, translatable("A lesson must start with a title: # Title"))


def read_lines(path: Path) -> list[str]:
    """Read a text file of limited size, in UTF-8 or UTF-16.

    :raises LessonError: if it cannot be read.
    """
    try:
        # Accept only regular files. Opening a named pipe would block until a writer connects.
        if not path.is_file():
            raise LessonError(path, 0, translatable("The file does not exist."))
        with path.open("rb") as file:
            content = file.read(FILE_BYTES_MAX + 1)
    except OSError as e:
        raise LessonError(path, 0, translatable("The file cannot be read: {reason}.").format(reason=e.strerror)) from None
    if len(content) > FILE_BYTES_MAX:
        raise LessonError(path, 0, translatable("A lesson file must not exceed {size} KiB.").format(size=FILE_BYTES_MAX // 1024))
    encoding = encoding_of(content)
    try:
        text = content.decode(encoding)
    except UnicodeDecodeError as e:
        line = content[: e.start].decode(encoding, "replace").count("\n") + 1
        raise LessonError(path, line, translatable("This line is neither UTF-8 nor UTF-16. Save the file as UTF-8.")) from None
    lines = [_UNPRINTABLE.sub("\ufffd", line) for line in re.split(r"\r\n?|\n", text)]
    for number, source_line in enumerate(lines, 1):
        if len(source_line) > LINE_LENGTH_MAX:
            raise LessonError(path, number, translatable("A line can have at most {count} characters.").format(count=LINE_LENGTH_MAX))
    return lines


def translation_of(path: Path, language: str) -> Path | None:
    """Return the lesson's translation file, if there is one in the same directory."""
    translation = path.with_name(f"{path.stem}.{language}{path.suffix}")
    return translation if language != "en" and is_in_its_folder(translation) else None


def is_in_its_folder(path: Path) -> bool:
    """Whether a file exists and is not a symbolic link to a file in another directory."""
    try:
        return path.is_file() and path.resolve().parent == path.parent.resolve()
    except OSError:
        return False
