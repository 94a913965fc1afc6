"""Tests for the Access view and the client card on a cluster with an authorizer."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.engine.common.acls import AclAction, AclOperation, ResourceType
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import RefusalsLevel
from kafkalab.engine.telemetry.refusals import Refusal
from kafkalab.ui.features.access.acls_page import AclsPage
from kafkalab.ui.features.access.denial_card import DenialCard
from kafkalab.ui.features.access.dialogs import AddAclDialog
from kafkalab.ui.features.access.verdicts import verdicts_of
from kafkalab.ui.features.map.tips import client_tip
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.shell.services.requests import REQUESTS
from tests.support.clients.raw_client import RawClient
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support propagateSizeHints", extend=True)
JAAS = 'org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="pw";'
CONFIG = {
    "authorizer.class.name": STANDARD_AUTHORIZER,
    "listeners": "SASL_PLAINTEXT://127.0.0.1:0",
    "sasl.enabled.mechanisms": "PLAIN",
    "listener.name.sasl_plaintext.plain.sasl.jaas.config": JAAS,
    "broker.session.timeout.ms": 60_000,
}


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, port=0, config=CONFIG) as lab:
        yield lab


@pytest.fixture
def alice(window_lab: Lab) -> Iterator[RawClient]:
    with RawClient(window_lab.bootstrap_servers) as client:
        client.ask(ApiKey.SASL_HANDSHAKE, 1, {"mechanism": "PLAIN"})
        client.ask(ApiKey.SASL_AUTHENTICATE, 2, {"auth_bytes": b"\0alice\0pw"})
        yield client


def open_dialog(live: LiveWindow) -> ChangeDialog:
    return next(dialog for dialog in live.window.findChildren(ChangeDialog) if dialog.isVisible())


@pytest.mark.integration
def test_a_rejection_is_explained_allowed_and_undone(live: LiveWindow, alice: RawClient) -> None:
    def is_refused() -> bool:
        return bool(alice.ask(ApiKey.HEARTBEAT, 4, {"group_id": "billing"}).error_code == Errors.GROUP_AUTHORIZATION_FAILED)

    live.lab.add_acl("User:*", "All", "Group", "bill", prefixed=True, deny=True)
    assert is_refused()
    live.lab.clear_requests()
    live.context.show_page(CLUSTER, "acls")
    live.context.content(CLUSTER).denied.click()
    page = live.context.content(REQUESTS).findChild(DenialCard)
    page.panel.filter.setText("billing")
    live.wait(lambda: [row.refusal.action[-1] for row in page.panel.model.rows] == ["billing"])
    page.panel.table.selectRow(0)
    assert page.reason.text() == "User:alice was denied Read on Group billing: DENY · User:* · All · Group bill*"
    assert "--remove --deny-principal" in page.tool_line.words()
    page.allow.click()
    open_dialog(live).submit_button.click()
    live.wait(lambda: page.allow.text() == "Allow" and live.context.undo.undo_text)
    page.tool_line.click()
    assert " --add --allow-principal User:alice --operation Read --group billing " in QApplication.clipboard().text()
    assert is_refused()
    page.allow.click()
    live.wait(lambda: "Allowed now" in page.advice.text() and live.context.undo.undo_text.startswith("Add"))
    assert not is_refused() and not page.allow.isVisible()
    live.context.undo.undo()
    live.wait(page.allow.isVisible)
    assert is_refused()


@pytest.mark.integration
def test_a_selected_request_shows_only_its_own_denial(live: LiveWindow, alice: RawClient) -> None:
    live.lab.clear_requests()
    alice.ask(ApiKey.API_VERSIONS, 0, {})
    for group in ("audit", "search"):
        alice.ask(ApiKey.HEARTBEAT, 4, {"group_id": group})
    live.trigger("go.access")
    view = live.context.content(REQUESTS)
    card = view.findChild(DenialCard)
    live.wait(lambda: [row.groups for row in view.model.rows] == [("audit",), ("search",)])
    live.wait(lambda: {"audit", "search"} <= {row.refusal.action[-1] for row in card.panel.source.rows})
    for place, group in enumerate(("audit", "search")):
        view.table.selectRow(place)
        assert f"--group {group}" in card.tool_line.words()
        assert card.panel.isHidden()
    view.show_only("ApiVersions", None)
    live.wait(lambda: view.model.rows)
    view.table.selectRow(0)
    assert not card.isVisible()


@pytest.mark.integration
@pytest.mark.usefixtures("restored_clusters")
def test_acls_are_added_and_removed_and_the_card_shows_throttling(live: LiveWindow, alice: RawClient) -> None:
    live.context.show_page(CLUSTER, "acls")
    page = live.context.content(CLUSTER)
    assert isinstance(page, AclsPage)
    live.trigger("access.add")
    dialog = open_dialog(live)
    assert isinstance(dialog, AddAclDialog)
    dialog.principal.setText("alice")
    dialog.resource_type.setCurrentText("Cluster")
    dialog.operation.setCurrentText("AlterConfigs")
    assert "User:alice" in dialog.fault()
    dialog.principal.setText("User:alice")
    dialog.submit_button.click()
    live.wait(lambda: page.panel.source.rows and live.context.undo.undo_text)
    quota = {"entity": [{"entity_type": "user", "entity_name": "alice"}], "ops": [{"key": "producer_byte_rate", "value": 1}]}
    assert not alice.ask(ApiKey.ALTER_CLIENT_QUOTAS, 1, {"entries": [quota]}).entries[0].error_code
    page.panel.table.selectRow(0)
    page.remove.click()
    open_dialog(live).submit_button.click()
    live.wait(lambda: not page.panel.source.rows)

    assert alice.ask(ApiKey.PRODUCE, 13, {"acks": 1, "topic_data": [{"partition_data": [{"records": bytes(1_000)}]}]}).throttle_time
    clients = live.context.cluster.clients
    live.wait(lambda: any(client.exceeded_quota for client in clients.values()))
    tip = client_tip(live.context.cluster, next(key for key, client in clients.items() if client.exceeded_quota))
    assert all(part in tip for part in ("User:alice", "per node, set for user=alice", "last quota exceeded: producer_byte_rate"))


@pytest.mark.parametrize("name", ["*", "", "a\nb", "x" * 300])
def test_nodes_are_added_up_and_no_acl_is_proposed_for_a_misleading_name(name: str) -> None:
    refusal = Refusal(
        AclAction("User:a", "127.0.0.1", AclOperation.READ, ResourceType.GROUP, name), "no_acl", None, "JoinGroup", "c", 2, 1, 5
    )
    (verdict,) = verdicts_of([RefusalsLevel(refusals=(refusal,), omitted=0)] * 2, None)
    assert (verdict.refusal.times, verdict.remedy) == (4, None)
