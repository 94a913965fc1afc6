"""Tests for the tool that syncs the translation catalogs with the source."""

import pytest
from generators.translations import Catalogs, Text, scan

SOURCE = """
from kafkalab.ui.language import tr, trn
def words(n):
    return tr("<Open> {name}", "verb"), trn("{n} key", "{n} keys", n)
"""
OPEN, KEYS = Text("<Open> {name}", "verb"), Text("{n} keys")


def test_translations_are_filled_kept_and_dropped_with_their_texts(tmp_path):
    root = tmp_path.resolve()
    (root / "resources" / "translations").mkdir(parents=True)
    (root / "kafkalab").mkdir()
    module = root / "kafkalab" / "keys.py"
    module.write_text(SOURCE, encoding="utf-8")
    catalogs = Catalogs("ko", root)
    assert catalogs.missing() == [str(OPEN), str(KEYS)]

    (refused,) = catalogs.fill([f"{OPEN.id} {{nmae}} 열기", f"{KEYS.id} 키 {{n}}개"])
    assert "other placeholders" in refused
    assert catalogs.missing() == [str(OPEN)]
    assert catalogs.fill([f"{OPEN.id} {{name}} 열기"]) == []
    catalogs.update()
    assert Catalogs("ko", root).missing() == []

    module.unlink()
    module.with_name("moved.py").write_text(SOURCE.replace('tr("<Open> {name}", "verb"), ', ""), encoding="utf-8")
    Catalogs("ko", root).update()
    assert [path.name for path in catalogs.folder.iterdir()] == ["moved_ko.ts"]
    assert Catalogs("ko", root).known == {KEYS: "키 {n}개"}


@pytest.mark.parametrize(
    "line",
    [
        'f"Sorry: {FULL}"',
        'FULL.format(node=1) + "."',
        '", ".join(FULL.format(node=node) for node in nodes)',
        'raise HostError("The disk is full.")',
        'emit(Crashed(cause=f"signal {number}"))',
        'self._on_fatal(f"offset {offset} is lost")',
        'why = f"offset {offset} is lost"; self._context.fail(why)',
        "shown.problem[:200]",
        'parts.append(FULL); ", ".join(parts)',
        'try: start()\n    except HostError as e: return f"{e}."',
    ],
)
def test_a_text_that_cannot_reach_its_translation_is_reported(line):
    start = 'FULL = translatable("The disk of {node} is full")\ndef run():\n    '
    assert len(scan(start + line)[1]) == 1
    assert scan(start + "raise HostError(joined([FULL.format(node=1), str(error)]))")[1] == []


def test_calls_that_cannot_work_are_reported():
    _, (early, computed) = scan(SOURCE + 'TITLE = tr("Keys")\nname = lambda n: tr(f"key {n}")')
    assert "before the language is chosen" in early
    assert "one literal text" in computed
