"""Tests for buffering a program's bytes and splitting them into lines."""

import pytest

from kafkalab.analysis.telemetry.runs import LINE_LENGTH_MAX, OutputLine
from kafkalab.runner.buffer import BufferedOutput, Chunk, OutputBuffer
from kafkalab.runner.lines import LINE_BYTES_MAX, LINES_MAX, LineSplitter


def output(*pieces: bytes, omitted_bytes: int = 0) -> BufferedOutput:
    return BufferedOutput(omitted_bytes, [Chunk(float(index), piece) for index, piece in enumerate(pieces)])


def texts(lines: list[OutputLine]) -> list[str]:
    return [line.text for line in lines]


def test_a_buffer_keeps_the_end() -> None:
    buffer = OutputBuffer(10)
    for piece in (b"x" * 5_000, b"y" * 1_000, b"last"):
        buffer.append(piece)
    assert buffer.take_text() == "[5,994 earlier bytes were left out]\nyyyyyylast"


def test_a_line_that_has_lost_its_start_is_left_out() -> None:
    buffer = OutputBuffer(10)
    buffer.append(b"token=made-up\nlast\n")
    assert buffer.take_text() == "[14 earlier bytes were left out]\nlast\n"


@pytest.mark.parametrize(
    ("pieces", "expected"),
    [
        ([b"one\ntw", b"o\n\n"], ["one", "two", ""]),
        ([b"one\r", b"\ntwo\r\r\n"], ["one", "two"]),
        ([b"10%\r", b"50%\r100%", b"\n"], ["100%"]),
        ([b"done\r\x1b[K\n"], ["done"]),
        ([b"\x1b[1;3", b"1mred\x1b[0m\x1b]0;title\x07\tend\x00\n"], ["red\tend"]),
        (["주문\n".encode()[:2], "주문\n".encode()[2:]], ["주문"]),
        (["주문\n".encode("cp949")], ["주문"]),
        ([b"\xff\n"], ["\ufffd"]),
    ],
)
def test_lines_are_plain_text(pieces: list[bytes], expected: list[str]) -> None:
    assert texts(LineSplitter("stdout", "cp949").split(output(*pieces))) == expected


def test_a_line_has_the_time_of_its_first_byte() -> None:
    assert [line.at_ms for line in LineSplitter("stdout").split(output(b"a", b"b\nc\n"))] == [0.0, 1.0]


def test_a_prompt_becomes_one_line() -> None:
    splitter = LineSplitter("stdout")
    assert splitter.split(output(b"(Pdb) ")) == []
    assert texts(splitter.flush()) == ["(Pdb) "]
    assert texts(splitter.split(output(b"\nnext\n"))) == ["next"]


def test_an_endless_line_keeps_its_start_and_its_end() -> None:
    pieces = [b"start", *[b"x" * 50_000] * 10, b"end\n"]
    head, tail = LineSplitter("stdout").split(output(*pieces))
    assert head.text.startswith("startx")
    assert tail.text.endswith("xend")
    assert LINE_BYTES_MAX + tail.omitted_bytes + LINE_LENGTH_MAX == sum(map(len, pieces)) - 1


def test_a_cut_does_not_garble_a_line() -> None:
    lines = LineSplitter("stdout", "latin-1").split(output("가".encode() * 30_000 + b"\n"))
    assert set("".join(texts(lines))) == {"가"}


def test_lines_are_not_joined_across_a_gap() -> None:
    splitter = LineSplitter("stdout")
    splitter.split(output(b"before"))
    (line,) = splitter.split(output(b"after\n", omitted_bytes=100))
    assert line.text == "after"
    assert line.omitted_bytes == 106


def test_only_the_latest_lines_are_read() -> None:
    lines = LineSplitter("stdout").split(output(b"old\n" * 50, b"x\n" * (LINES_MAX + 9), b"last\n"))
    assert len(lines) == LINES_MAX + 1
    assert lines[0].omitted_bytes == 50 * 4 + 10 * 2 - 1
    assert lines[-1].text == "last"


@pytest.mark.parametrize(("printed", "text"), [(b"^CERROR lost", "ERROR lost"), (b"^C^CERROR lost", "ERROR lost"), (b"CN=^C", "CN=^C")])
def test_the_echo_of_ctrl_c_is_not_part_of_the_next_line(printed: bytes, text: str) -> None:
    assert texts(LineSplitter("stderr").split(output(printed + b"\r\n"))) == [text]
