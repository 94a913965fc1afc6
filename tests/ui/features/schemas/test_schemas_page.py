"""The Schemas page with a real registry."""

import socket
from contextlib import closing

import pytest
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from PySide6.QtGui import QGuiApplication

from kafkalab import Lab
from kafkalab.records.formats.registry import SchemaRegistry
from kafkalab.registry.schemas import Direction
from kafkalab.ui.features.clients.connect_dialog import ConnectDialog
from kafkalab.ui.features.schemas.delete_dialog import DeleteSchemaDialog
from kafkalab.ui.features.schemas.draft_dialog import DraftDialog
from kafkalab.ui.features.schemas.level_dialog import LevelDialog
from kafkalab.ui.features.schemas.port_dialog import PortDialog
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import SCHEMAS, Link
from kafkalab.ui.shell.parts.stage import CLUSTER, TOPIC
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.copy_box import CopyBox
from kafkalab.ui.widgets.schema_dialogs import RegistryDialog
from tests.support.clients.registry_calls import RegistryCalls, record
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click
from tests.support.window.live_window import live as live
from tests.support.window.live_window import open_window
from tests.support.window.schema_samples import register_versions, show_subject
from tests.support.window.whole_program import use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab():
    with Lab(1, 1, schema_registry=True) as lab:
        yield lab


def changes(view):
    return [" ".join(line.split()) for line in view.diff.toPlainText().splitlines() if line[0] in "+-"]


def test_versions_follow_the_registry_and_any_two_can_be_compared(live):
    calls = RegistryCalls(live.lab)
    register_versions(live.lab, "prices")
    tab = show_subject(live, "prices")
    panel, (backward, forward) = tab.panel, tab.panel.view.verdicts.values()
    assert changes(panel.view) == ['- "type": "int"', '+ "type": "long"']
    assert backward.summary.text().startswith("✓") and "allows this" in forward.summary.text()
    assert forward.problems.toPlainText().startswith("Order.amount: Data written as long")

    calls.register("prices", record(amount="double"))
    live.wait(lambda: panel.version.currentText() == "3 (latest)")
    panel.other.setCurrentText("1")
    live.wait(lambda: changes(panel.view) == ['- "type": "int"', '+ "type": "double"'])
    click(panel.copy_button)
    assert '"type": "double"' in QGuiApplication.clipboard().text()

    calls.ok("PUT /config/prices", {"compatibility": "FULL"})
    calls.ok("DELETE /subjects/prices/versions/1")
    live.wait(lambda: panel.other.currentText() == "1 (deleted)" and forward.summary.text().startswith("✕"))
    calls.purge("prices")
    live.wait(lambda: "prices" not in (*tab.subjects.source.rows, panel.name))


def test_a_draft_is_checked_against_every_version_that_the_level_requires(live):
    calls = RegistryCalls(live.lab)
    calls.register("drafts", record(amount="int", note="string"))
    calls.register("drafts", record(amount="int"))
    calls.ok("PUT /config/drafts", {"compatibility": "FORWARD_TRANSITIVE"})
    show_subject(live, "drafts")
    live.trigger("schemas.check")
    with closing(live.window.findChild(DraftDialog)) as dialog:
        live.wait(lambda: "is not allowed" in dialog.status.text())
        verdict = dialog.view.verdicts[Direction.FORWARD]
        assert "version 1" in verdict.summary.text() and verdict.problems.toPlainText().startswith("Order.note")
        for text in ("", "{", "[" * 5_000):
            dialog.editor.setPlainText(text)
            live.wait(lambda: not dialog.status.text())
            assert dialog.view.failure.isVisible() and not verdict.isVisible()
        dialog.editor.setPlainText(record(amount="int", note="string", extra="int")["schema"])
        live.wait(lambda: "is allowed" in dialog.status.text())
    assert calls.ok("GET /subjects/drafts/versions") == [1, 2]


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("schema_type", "shared", "template", "types"),
    [
        ("JSON", '{"type":"object"}', '{"properties":{"m":{"$ref":"shared.proto"},"size":{"type":"%s"}}}', ("integer", "string")),
        (
            "PROTOBUF",
            'syntax = "proto3"; message M {}',
            'syntax = "proto3"; import "shared.proto"; message Box { M m = 1; %s size = 2; }',
            ("int32", "string"),
        ),
    ],
)
def test_versions_and_drafts_use_references(live, schema_type, shared, template, types):
    calls, references = RegistryCalls(live.lab), [{"name": "shared.proto", "subject": f"shared{schema_type}", "version": 1}]
    calls.register(f"shared{schema_type}", {"schemaType": schema_type, "schema": shared})
    calls.ok(f"PUT /config/{schema_type}", {"compatibility": "NONE"})
    for name in types:
        calls.register(schema_type, {"schemaType": schema_type, "schema": template % name, "references": references})
    view = show_subject(live, schema_type).panel.view
    assert "size" in view.verdicts[Direction.BACKWARD].problems.toPlainText() and len(changes(view)) == 2
    live.trigger("schemas.check")
    with closing(live.window.findChild(DraftDialog)) as dialog:
        live.wait(lambda: "already registered" in dialog.status.text())
        assert not changes(dialog.view)


def submit(live, dialog):
    live.wait(dialog.submit_button.isEnabled)
    assert obstacles(dialog) == set()
    finished = []
    dialog.succeeded.connect(finished.append)
    click(dialog.submit_button)
    live.wait(lambda: finished)


def test_the_page_registers_a_new_subject_and_a_version_with_the_same_references(live):
    calls = RegistryCalls(live.lab)
    calls.register("money", record("Money"))
    references = [{"name": "Money", "subject": "money", "version": 1}]
    calls.register("bills", record(total="Money") | {"references": references})
    panel = show_subject(live, "bills").panel
    documented = record(total="Money")["schema"].replace('"Order"', '"Order", "doc": "new"')
    for subject, text in (("bills", documented), ("boxes-value", 'syntax = "proto3"; message Box { int32 size = 1; }')):
        live.trigger("schemas.register")
        dialog = next(each for each in live.window.findChildren(DraftDialog) if each.isVisible())
        dialog.subject.setText(subject)
        dialog.editor.setPlainText(text)
        submit(live, dialog)
    live.wait(lambda: panel.loaded and (panel.name, panel.loaded.version.schema_type) == ("boxes-value", "PROTOBUF"))
    assert calls.ok("GET /subjects/bills/versions/2")["references"] == references


def test_a_level_is_previewed_with_the_rejected_schema_and_then_set(live):
    calls = RegistryCalls(live.lab)
    register_versions(live.lab, "levels")
    calls.error("POST /subjects/levels/versions", record(amount="long", currency="string"))
    panel = show_subject(live, "levels").panel
    click(panel.level_button)
    dialog = live.window.findChild(LevelDialog)
    live.wait(lambda: "still be rejected" in dialog.preview.text())
    assert not dialog.submit_button.isEnabled()
    dialog.level.setCurrentText("FORWARD")
    live.wait(lambda: "Version 2 would not have been allowed" in dialog.preview.text() and "would be allowed" in dialog.preview.text())
    submit(live, dialog)
    live.wait(lambda: panel.loaded.subject.level == "FORWARD")


def test_a_version_and_a_subject_are_deleted_unless_they_are_referenced(live):
    calls = RegistryCalls(live.lab)
    register_versions(live.lab, "doomed")
    calls.register("user", record("User", order="Order") | {"references": [{"name": "Order", "subject": "doomed", "version": 1}]})
    tab = show_subject(live, "doomed")
    click(tab.panel.delete_button)
    dialog = live.window.findChild(DeleteSchemaDialog)
    dialog.scope.setCurrentIndex(1)
    live.wait(lambda: "user v1" in dialog.preview.text())
    assert not dialog.submit_button.isEnabled()
    dialog.scope.setCurrentIndex(0)
    live.wait(lambda: "Version 1 is then the latest" in dialog.preview.text())
    submit(live, dialog)
    assert calls.ok("GET /subjects/doomed/versions") == [1]

    show_subject(live, "user")
    click(tab.panel.delete_button)
    dialog = next(each for each in live.window.findChildren(DeleteSchemaDialog) if each.isVisible())
    dialog.scope.setCurrentIndex(1)
    submit(live, dialog)
    live.wait(lambda: "user" not in tab.subjects.source.rows)


def test_topics_and_findings_link_to_subjects(live):
    stage = live.context.stage
    live.lab.create_topic("orders", 1, 1)
    for subject in ("orders-key", "orders-value", "users-value"):
        register_versions(live.lab, subject)
    live.wait(lambda: "orders" in live.context.cluster.topics)
    assert live.context.cluster.topics["_schemas"].internal
    live.context.show_link(Link.topic("orders"))
    click(stage.head.button_of("schemas.show"))
    tab = live.context.content(SCHEMAS)
    live.wait(lambda: tab.panel.loaded)
    assert list(tab.subjects.model.rows) == ["orders-key", "orders-value"] and tab.panel.name == "orders-value"
    click(tab.panel.topic_link)
    assert (stage.current, live.context.topic) == (TOPIC, "orders")

    live.context.show_page(SCHEMAS)
    RegistryCalls(live.lab).error("POST /subjects/users-value/versions", record(amount="long", currency="string"))
    live.wait(lambda: stage.diagnosis.shown and "Order.currency" in stage.diagnosis.shown.headline)
    live.context.take_notice_action(stage.diagnosis.shown.actions[0])
    live.wait(lambda: tab.panel.name == "users-value" and live.window.findChild(DraftDialog))
    with closing(live.window.findChild(DraftDialog)) as dialog:
        assert '"currency"' in dialog.editor.toPlainText()
        live.wait(lambda: "is not allowed" in dialog.status.text())
        assert not dialog.submit_button.isEnabled()
    assert not tab.panel.topic_link.isVisible()
    live.context.show_link(Link.schema_subject("missing"))
    live.wait(lambda: "missing" in stage.banner.text())


def test_a_hidden_page_sends_nothing_and_a_rewound_page_stays_live(live, monkeypatch):
    context, listings, list_subjects = live.context, [], SchemaRegistry.subjects
    register_versions(live.lab, "early")
    tab = show_subject(live, "early")
    context.show_page(CLUSTER)
    live.wait(lambda: not context.jobs.running)
    monkeypatch.setattr(SchemaRegistry, "subjects", lambda registry: listings.append(1) or list_subjects(registry))
    before, before_ms = context.cluster.schema_registry, context.cluster.now_ms
    register_versions(live.lab, "late")
    live.wait(lambda: context.cluster.schema_registry != before)
    tab.follow()
    live.wait(lambda: not context.jobs.running)
    assert not listings

    context.player.show(before_ms)
    show_subject(live, "late")
    assert listings and context.is_past
    assert context.registry["schemas.check"].isEnabled() and not context.registry["schemas.stop"].isEnabled()


def test_starting_and_stopping_on_a_secure_cluster(qapp, tmp_path):
    with Lab(1, 1, secure=True) as lab, open_window(lab, tmp_path) as live, socket.create_server(("127.0.0.1", 0)) as taken:
        stage = live.context.stage
        assert not stage.pages[SCHEMAS].is_listed()
        live.trigger("registry.port")
        dialog = live.window.findChild(PortDialog)
        dialog.port.setValue(taken.getsockname()[1])
        dialog.submit()
        live.wait(lambda: "cannot listen" in stage.banner.text())
        assert stage.banner.findChild(ActionButton, "registry.port")

        live.trigger("schemas.start")
        live.wait(lambda: stage.head.button_of("schemas.stop"))
        assert not stage.banner.text()
        with SchemaRegistryClient(lab.schema_registry_config()) as client:
            client.register_schema("orders-value", Schema(record(amount="int")["schema"]))
        tab = show_subject(live, "orders-value")
        click(stage.tab_row.findChild(CopyBox))
        assert QGuiApplication.clipboard().text() == lab.schema_registry_url
        live.trigger("clients.connect")
        with closing(live.window.findChild(ConnectDialog)) as connect:
            assert connect.boxes[-1].words() == lab.schema_registry_url

        click(stage.head.button_of("schemas.stop"))
        live.wait(tab.off.isVisible)
        assert not lab.schema_registry_url and not live.context.registry["schemas.check"].isEnabled()


@pytest.mark.thorough
@pytest.mark.parametrize("is_opened_lab", [False, True])
def test_a_cluster_that_the_app_does_not_run(qapp, tmp_path, monkeypatch, is_opened_lab):
    def script(user):
        context = user.session.window.context
        yield lambda: context.cluster.brokers
        if not is_opened_lab:
            assert user.why_not("schemas.start") and not context.stage.pages[SCHEMAS].is_listed()
            user.trigger("registry.address")
            dialog = user.dialog(RegistryDialog)
            dialog.url.setText(lab.schema_registry_url)
            dialog.connect_button.click()
            yield dialog.submit_button.isEnabled
            dialog.submit()
        yield context.stage.pages[SCHEMAS].is_listed
        context.show_page(SCHEMAS)
        tab = context.content(SCHEMAS)
        yield lambda: tab.panel.loaded
        assert is_opened_lab or all(user.why_not(f"schemas.{name}") for name in ("register", "level", "delete"))
        register_versions(lab, "second")
        yield lambda: "second" in tab.subjects.model.rows
        if is_opened_lab:
            user.trigger("schemas.stop")
            yield tab.off.isVisible
        else:
            lab.stop_schema_registry()
            yield lambda: tab.message.isVisible() and "not responding" in tab.message.accessibleName()

    monkeypatch.setenv("KAFKALAB_LABS", str(tmp_path / "labs"))
    monkeypatch.setattr("kafkalab.ui.features.schemas.tab.POLL_INTERVAL_S", 0)
    with Lab(1, 1, control=is_opened_lab) as lab:
        register_versions(lab, "first")
        use_program(Attachment(lab.bootstrap_servers), tmp_path, script)


def test_an_empty_registry_offers_a_sample(qapp, tmp_path):
    with Lab(1, 1, schema_registry=True) as lab, open_window(lab, tmp_path) as live:
        live.context.show_page(SCHEMAS)
        tab = live.context.content(SCHEMAS)
        live.wait(tab.sample_button.isVisible)
        click(tab.sample_button)
        live.wait(lambda: '+ "default": "small"' in changes(tab.panel.view))
