"""Tests that any filter, text command or lesson file is either parsed or rejected with the parser's own error."""

import random
from pathlib import Path

import pytest

from kafkalab.analysis.requests.query import InvalidRequestFilter, parse_filter
from kafkalab.cluster.commands.cluster import COMMANDS, parse_order
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.records.decoding import Decoder
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.filters import compile_filter
from kafkalab.records.search.syntax import FilterError
from tests.support.clients.wire import fetch, produce
from tests.support.fuzzing import RUNS, fuzz, mutated_text
from tests.unit.analysis.requests.rows import fetched, produced, row_of

pytestmark = pytest.mark.parametrize(("seed", "factor"), RUNS)

LESSONS = Path(__file__).parents[3] / "resources" / "lessons"
RECORD_FILTERS = (
    "key = eu-1 and not value.amount > 100",
    '(key ~ "^eu-\\d{1,3}$" or /lamp|roll/i) "rock"',
    "value.items[0].qty >= 2",
    "value.items[0:2:1].sku contains LA",
    "length(value.items[?qty > `1`]) = 1",
    "offset < 10 or partition:0 or size > 5",
    "timestamp > -15m",
    "timestamp < 2026-01-02T03:04:05",
    'headers.trace != "a 1"',
)
REQUEST_FILTERS = (
    "topic:pay*,orders !Fetch api:zk.get*",
    'client:"my shop" broker:1 version<4',
    "latency > 100 latency<2s size>1kB",
    "error:any is:idle znode:/a/*",
    "acks=1 base_offset>=7 partition:0",
)
TEXT_COMMANDS = (
    "isolate 1 2",
    "delay 1 clients 100 20 one-way",
    "jump-clock 101 -3600.5",
    "power-loss 1 512",
    "create-topic orders 3 2 retention.ms=1000",
    "add-rule Produce topic=orders drop=response times=2 probability=0.5",
    'release 1 value="a b"',
    "reassign orders 0 1,2",
)


# JMESPath accepts an unquoted literal with this warning, which Python does not show to users.
@pytest.mark.filterwarnings("ignore:deprecated string literal syntax:PendingDeprecationWarning")
def test_record_filters(seed: int, factor: int) -> None:
    record = ListedRecord("t", 0, 0, 0, b"eu-1", b'{"amount":248.5,"items":[{"sku":"LAMP","qty":2}]}')

    def read(text: str) -> None:
        if (compiled := compile_filter(text, Decoder("t"), 1_800_000_000_000)) is not None:
            compiled.test(record)

    rng = random.Random(seed)
    fuzz(read, [mutated_text(rng, text) for text in RECORD_FILTERS * 20 * factor], FilterError)


def test_request_filters(seed: int, factor: int) -> None:
    rows = [row_of(produce("orders", b"socks"), produced("orders", 7)), row_of(fetch("payments"), fetched("payments", b""))]
    rng = random.Random(seed)
    fuzz(
        lambda text: parse_filter(text).select(rows),
        [mutated_text(rng, text) for text in REQUEST_FILTERS * 30 * factor],
        InvalidRequestFilter,
    )


def test_text_commands(seed: int, factor: int) -> None:
    lines = [*TEXT_COMMANDS * 15, *(f"{name.replace('_', '-')} 1 2" for name in COMMANDS)]
    rng = random.Random(seed)
    fuzz(parse_order, [mutated_text(rng, line) for line in lines * factor], ValueError)


def test_lesson_files(seed: int, factor: int, tmp_path: Path) -> None:
    lessons = {path.name: path.read_text("utf-8").splitlines() for path in sorted(LESSONS.glob("*.md")) if path.suffixes == [".md"]}

    def read(change: tuple[str, int, str]) -> None:
        name, at, line = change
        lines = [*lessons[name][:at], line, *lessons[name][at + 1 :]]
        (tmp_path / name).write_text("\n".join(lines), "utf-8", "surrogateescape")
        read_lesson(tmp_path / name)

    rng = random.Random(seed)
    places = [
        (name, at, line) for name, lines in lessons.items() for at, line in enumerate(lines) if ":" in line or "{" in line or "#" in line
    ]
    fuzz(read, [(name, at, mutated_text(rng, line)) for name, at, line in rng.choices(places, k=50 * factor)], LessonError)
