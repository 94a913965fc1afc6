"""Tests that the commands in the README and the manual are valid, and print what the pages show."""

import re
import shutil
from pathlib import Path

import pytest
from generators.guides import NOT_RUN, PAGES, examples_in, follow_guide, matches, runnable_pages

from kafkalab.analysis.recording.file import open_recording
from tests.support.released_commands.documented import commands_in
from tests.support.released_commands.parsing import parse_command

TEXTS = {page.name: page.read_text(encoding="utf-8") for page in PAGES}


@pytest.mark.integration
@pytest.mark.parametrize("page", runnable_pages(), ids=lambda page: page.name)
def test_guide_shows_the_actual_output(page: Path, tmp_path: Path) -> None:
    if "$ curl" in TEXTS[page.name] and shutil.which("curl") is None:
        pytest.skip("needs curl")
    assert follow_guide(page, tmp_path) == TEXTS[page.name], "If the change is intended, run packaging/generators/guides.py"

    for name in re.findall(r"```sh\nkafkalab open (.*)", TEXTS[page.name]):
        recording = open_recording(tmp_path / name)
        assert recording.end_ms > recording.start_ms


@pytest.mark.integration
def test_a_wrong_output_is_replaced(tmp_path: Path) -> None:
    page = tmp_path / "page.md"
    text = "Save `sum.py`:\n\n```python\nprint(1 + 1)\n```\n\n```console\n$ python sum.py\n{}\n```\n"
    page.write_text(text.format(3), encoding="utf-8")
    assert follow_guide(page, tmp_path) == text.format(2)


@pytest.mark.parametrize("name", [name for name, text in TEXTS.items() if commands_in(text)])
def test_every_command_is_parsed(name: str) -> None:
    for command in commands_in(TEXTS[name]):
        try:
            parse_command(command)
        except Exception as error:
            pytest.fail(f"{command}: {error!r}")


def test_every_console_block_starts_with_a_command() -> None:
    assert [name for name, text in TEXTS.items() if re.search(r"```console\n(?!\$ )", text)] == []


def test_only_pages_with_console_blocks_are_excused() -> None:
    assert [name for name in NOT_RUN if not examples_in(TEXTS[name])] == []


@pytest.mark.parametrize(
    ("shown", "is_match"),
    [
        ("lag 3\nexited after 0.4 s\n", True),
        ("…\nexited …\n", True),
        ("lag 3\n…\nexited after 9.9 s\n", True),
        ("lag 4\nexited after 0.4 s\n", False),
        ("lag 3\n", False),
        ("lag …\n", False),
        ("", False),
        ("…\nexited …\nwarning: it\ncrashed\n", True),
        ("lag 3\nexited …\nwarning: it hangs\n", False),
    ],
)
def test_only_omissions_and_varying_values_may_differ(shown: str, is_match: bool) -> None:
    assert matches(shown, "lag 3\nexited after 1.2 s\n", "a log line\nwarning: it crashed\n") is is_match
