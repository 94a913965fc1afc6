"""Tests that the translation catalogs match the source. See ``resources/translations/README.md`` for how to update them."""

import re

import pytest
from generators.translations import Catalogs

from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.errors import PortInUse
from kafkalab.ui.language import ENGLISH, LANGUAGES, tr_message


@pytest.mark.integration
@pytest.mark.parametrize("language", sorted(LANGUAGES.keys() - {ENGLISH}))
def test_every_text_has_one_translation_with_its_placeholders(language):
    catalogs = Catalogs(language)
    assert catalogs.missing() == []
    assert catalogs.mistakes() == []
    assert catalogs.conflicts() == []


def test_every_command_has_a_title(korean):
    assert [command.title for command in COMMANDS.values() if tr_message(command.title) == command.title or "{" in command.title] == []


@pytest.mark.parametrize(("proposed", "count", "listener"), [(9192, 3, None), (9192, 1, "OUTSIDE"), (None, 3, None)])
def test_a_port_in_use_is_explained(korean, proposed, count, listener):
    assert not re.search("[a-z]", tr_message(str(PortInUse("127.0.0.1", 9092, proposed, count, listener=listener))))
