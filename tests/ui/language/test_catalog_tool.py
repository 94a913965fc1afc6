"""The tool that keeps the catalogs in step with the source."""

from tests.support.translations import Catalogs, Text, scan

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
    module.write_text(SOURCE)
    assert Catalogs("ko", root).unlisted() == ["kafkalab/keys.py is in no catalog"]
    assert Catalogs("ko", root).update("keys", [module.parent]) == [str(OPEN), str(KEYS)]

    refused, missing = Catalogs("ko", root).update("keys", lines=[f"{OPEN.id} {{nmae}} 열기", f"{KEYS.id} 키 {{n}}개"])
    assert "other placeholders" in refused
    assert missing == str(OPEN)
    assert Catalogs("ko", root).update("keys", lines=[f"{OPEN.id} {{name}} 열기"]) == []

    module.write_text(SOURCE.replace('tr("<Open> {name}", "verb"), ', ""))
    assert Catalogs("ko", root).update("keys") == []
    assert Catalogs("ko", root).translations(["keys"]) == {KEYS: "키 {n}개"}


def test_calls_that_cannot_work_are_reported():
    _, (early, computed) = scan(SOURCE + 'TITLE = tr("Keys")\nname = lambda n: tr(f"key {n}")')
    assert "before the language is chosen" in early
    assert "one literal text" in computed
