"""Tests for language selection and translation lookup."""

import io
import os

import pytest
from PySide6.QtGui import QTextLayout
from PySide6.QtWidgets import QDialogButtonBox, QLabel

from kafkalab.cluster.commands.cluster import call
from kafkalab.cluster.errors import HostError, RequestRejected
from kafkalab.cluster.processes.frames import RemoteError, encode_frame, read_frame
from kafkalab.common.texts import edited, joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.ui import language
from kafkalab.ui.language import SYSTEM, chosen_language, current_language, tr, tr_message, trn
from kafkalab.ui.model.core.faults import CLIENTS, party_list
from kafkalab.ui.theme import fonts
from kafkalab.ui.theme.translator import apply_language

pytestmark = pytest.mark.usefixtures("korean")

FENCED = translatable("broker {broker_id} was fenced").format(broker_id=2)
CAUGHT_UP = translatable("{replicas} caught up").format(replicas=translatable("replica {last}").format(last=3))
JOINED = translatable("member {member} joined")


@pytest.mark.parametrize(
    ("preference", "system", "expected"),
    [
        (SYSTEM, ["ko-Kore-KR", "en-US"], "ko"),
        (SYSTEM, ["en-US", "ko-KR"], "en"),
        (SYSTEM, ["de-DE", "ko_KR.UTF-8"], "ko"),
        (SYSTEM, ["kok-IN", "C", ""], "en"),
        ("en", ["ko-KR"], "en"),
        ("ko", ["en-US"], "ko"),
        ("rubbish", ["ko-KR"], "ko"),
    ],
)
def test_the_preference_comes_before_the_system(preference, system, expected):
    assert chosen_language(preference, system) == expected


@pytest.mark.parametrize(("code", "cancel"), [("ko", "취소"), ("en", "Cancel")])
def test_qt_follows_the_language_of_the_environment(qapp, monkeypatch, code, cancel):
    # Leave the real environment unchanged, or the C library would keep its Korean error messages for all later tests.
    monkeypatch.setattr("os.environ", {**os.environ, "LANGUAGE": code})
    apply_language(qapp, SYSTEM)
    box = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
    assert current_language() == code
    assert cancel in box.buttons()[0].text()


def test_plural_forms_and_translation_contexts():
    assert [trn("{n} broker", "{n} brokers", n) for n in (1, 1200)] == ["브로커 1개", "브로커 1,200개"]
    assert [trn("{n} goose", "{n} geese", n) for n in (0, 1, 2)] == ["0 geese", "1 goose", "2 geese"]
    assert tr("From", "sender") == "보내는 쪽" != tr("From")


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("1", "1이 1로부터"),
        ("2", "2가 2로부터"),
        ("10", "10이 10으로부터"),
        ("노드", "노드가 노드로부터"),
        ("app", "app이(가) app(으)로부터"),
    ],
)
def test_korean_particles_match_the_preceding_value(name, expected):
    assert tr("traffic from {source} to {target} is blocked").format(target=name, source=name).startswith(expected)


def test_nodes_of_one_kind_share_their_noun():
    assert party_list([1, CLIENTS, 2], lambda node_id: tr("broker {id}").format(id=node_id)) == "브로커 1, 2, 클라이언트"


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        (FENCED, "브로커 2 펜싱됨"),
        (joined([CAUGHT_UP, "", translatable("the reassignment is complete")]), "복제본 3이 따라잡음, 재할당 완료"),
        (call("delay", "clients", 1, 5, one_way=True).text("브로커 {}".format), "클라이언트 → 브로커 1 5 ms 지연"),
        (call("delete_topic", "clients").text(), "clients 토픽 삭제"),
        (JOINED.format(member="{0}"), "멤버 {0} 참여"),
        (edited(JOINED.format(member="member-7"), lambda value: value.replace("member", "app")), "멤버 app-7 참여"),
        (str(RequestRejected(FENCED, Errors.INVALID_REQUEST, "Key")), "브로커 2 펜싱됨: INVALID_REQUEST (42): Key"),
    ],
    ids=range(7),
)
def test_a_message_is_translated_by_its_template_in_any_process(message, expected):
    _, arrived = read_frame(io.BytesIO(encode_frame("answer", RemoteError.of(HostError(message)))))
    assert str(arrived.restore()) == message
    assert tr_message(message) == tr_message(str(arrived.restore())) == expected


@pytest.mark.parametrize(
    "message", ["", "Restart your machine", "This server does not host this topic-partition.", "{", "Key", "broker 2 was fenced"]
)
def test_a_message_without_a_template_stays_untranslated(message):
    assert tr_message(message) == message


@pytest.mark.expects_warnings
def test_a_damaged_catalog_leaves_only_its_own_texts_english(tmp_path, monkeypatch, caplog):
    folder = tmp_path / "translations"
    folder.mkdir()
    (folder / "a_ko.ts").write_bytes(b"<TS><cont")
    (folder / "b_ko.ts").write_text(
        "<TS><context><message><source>Key</source><translation>키</translation></message>"
        '<message><source>Value</source><translation type="unfinished">값</translation></message></context></TS>',
        encoding="utf-8",
    )
    monkeypatch.setattr(language, "resources_dir", lambda: tmp_path)
    language.use_language("ko")
    assert (tr("Key"), tr("Value")) == ("키", "Value")
    assert "a_ko.ts" in caplog.text


@pytest.mark.integration
def test_the_bundled_fonts_have_every_syllable():
    fonts.load_fonts()
    label = QLabel()
    label.setStyleSheet(f'font-family: "{fonts.UI_FAMILY}"')
    label.ensurePolished()
    syllables = "".join(map(chr, range(ord("가"), ord("힣") + 1)))
    for font in (label.font(), fonts.ui_font(semibold=True), fonts.mono_font()):
        layout = QTextLayout(syllables, font)
        layout.beginLayout()
        layout.createLine()
        layout.endLayout()
        runs = layout.glyphRuns(0, len(syllables))
        assert {run.rawFont().familyName() for run in runs} == set(fonts.HANGUL_FAMILIES)
        assert all(0 not in run.glyphIndexes() for run in runs)


def test_an_exit_status_has_one_korean_term():
    catalogs = (language.resources_dir() / "translations").glob("*_ko.ts")
    assert [path.name for path in catalogs if "종료 상태" in path.read_text(encoding="utf-8")] == []
