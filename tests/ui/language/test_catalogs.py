"""The catalogs agree with the source. ``resources/manual/languages.md`` says how to update them."""

import re
from string import Formatter

import pytest

from kafkalab.engine.cluster.commands import COMMANDS
from kafkalab.engine.cluster.errors import PortInUse
from kafkalab.ui.language import ENGLISH, LANGUAGES, WINDOW_SOURCES, placeholders, tr, tr_message
from tests.support.translations import ROOT, Catalogs, listed_texts


@pytest.mark.parametrize("language", sorted(LANGUAGES.keys() - {ENGLISH}))
def test_every_text_has_one_translation_with_its_placeholders(language):
    catalogs = Catalogs(language)
    areas = list(catalogs.areas)
    assert catalogs.unlisted() == []
    assert catalogs.missing(areas) == []
    assert catalogs.mistakes(areas) == []
    assert catalogs.conflicts(areas) == []


def test_no_message_is_taken_for_another(korean):
    files = (texts for catalog in Catalogs("ko").areas.values() for file, texts in catalog.items() if not file.startswith(WINDOW_SOURCES))
    for template in (text.source for texts in files for text in texts if placeholders(text.source) and not text.meaning):
        values = {name: number for number, (_, name, _, _) in enumerate(Formatter().parse(template), 1) if name}
        assert tr_message(template.format(**values)) == tr(template).format(**values)


def test_the_engine_still_has_the_words_of_its_listed_messages():
    def words(text):
        return set(re.findall("[a-z]+", text.lower()))

    modules = [words(path.read_text(encoding="utf-8")) for path in (ROOT / "kafkalab" / "engine").rglob("*.py")]
    for text in listed_texts((ROOT / "resources" / "translations" / "engine_messages.txt").read_text(encoding="utf-8")):
        assert any(map(words(re.sub(r"\{\w+\}", "", text.source)).issubset, modules)), text


def test_every_command_has_a_title(korean):
    assert [command.title for command in COMMANDS.values() if tr_message(command.title) == command.title] == []


@pytest.mark.parametrize(("proposed", "count", "listener"), [(9192, 3, None), (9192, 1, "OUTSIDE"), (None, 3, None)])
def test_a_port_in_use_is_explained(korean, proposed, count, listener):
    assert not re.search("[a-z]", tr_message(str(PortInUse("127.0.0.1", 9092, proposed, count, listener=listener))))
