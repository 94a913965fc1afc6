"""Tests for the authorizer's decisions and the size limits of its audit log."""

import logging
import uuid

import pytest

from kafkalab.cluster.acl_input import checked
from kafkalab.engine.common.acls import Acl, AclAction, AclOperation, ResourceType, acl_host
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import AccessControlEntryRecord
from kafkalab.engine.security.audit import LINES_PER_REPORT_MAX, REFUSALS_KEPT_MAX, REPORT_INTERVAL_MS, STUCK_AFTER_MS, Audit
from kafkalab.engine.security.authorizer import Authorizer, Denial
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import RefusalsKey, RefusalsLevel
from kafkalab.engine.telemetry.refusals import NAME_KEPT_MAX
from tests.support.clusters.guarded_cluster import acl
from tests.support.fakes.manual_clock import ManualClock

DESCRIBE = AclAction("User:alice", "127.0.0.1", AclOperation.DESCRIBE, ResourceType.TOPIC, "orders")
EVERYTHING = acl("*", "All", "Topic", "*")


def image_with(*acls: Acl) -> MetadataImage:
    image = MetadataImage()
    for binding in acls:
        image.replay(AccessControlEntryRecord(id=uuid.uuid5(uuid.NAMESPACE_OID, repr(binding)), **binding._asdict()))
    return image


def authorizer_with(*acls: Acl, is_open: bool = False, is_caught_up: bool = True) -> Authorizer:
    config = BrokerConfig({"super.users": "User:CN=a,O=b; User:root", "allow.everyone.if.no.acl.found": str(is_open)})
    authorizer, image = Authorizer(config, lambda: is_caught_up), image_with(*acls)
    authorizer.publish(image.as_delta(), image)
    return authorizer


@pytest.mark.parametrize(
    ("acls", "cause"),
    [
        ([], "no_acl"),
        ([EVERYTHING], None),
        ([acl("alice", "Write", "Topic", "orders", prefixed=True)], None),
        ([acl("alice", "Read", "Topic", "orders", host="127.0.0.1")], None),
        ([acl("alice", "Read", "Topic", "orders", host="192.0.2.1")], "not_allowed"),
        *(([acl("alice", "Read", "Topic", "orders", host=host)], None) for host in ("127.0.0.0/8", "127.0.0.1/32", "127.9.9.9/8")),
        *(([acl("alice", "Read", "Topic", "orders", host=host)], "not_allowed") for host in ("192.0.2.0/24", "::/0", "127.0.0.0/x")),
        ([acl("alice", "Create", "Topic", "orders"), acl("bob", "All", "Topic", "orders")], "not_allowed"),
        ([acl("alice", "All", "Topic", "ord"), acl("alice", "All", "Topic", "*", prefixed=True), acl("*", "All", "Group", "*")], "no_acl"),
        ([acl("alice", "Describe", "Topic", "orders"), acl("*", "All", "Topic", "o", prefixed=True, deny=True)], "denied"),
        ([EVERYTHING, acl("alice", "Read", "Topic", "orders", deny=True)], None),
    ],
)
def test_decisions(acls: list[Acl], cause: str | None) -> None:
    denial = authorizer_with(*acls).denial(DESCRIBE)
    assert (denial and denial.cause) == cause
    assert authorizer_with(*acls, is_open=True).denial(DESCRIBE) == (None if cause == "no_acl" else denial)
    assert authorizer_with(*acls).denial(DESCRIBE._replace(principal="User:CN=a,O=b")) is None


def test_only_super_users_are_served_before_the_node_has_caught_up() -> None:
    authorizer = authorizer_with(EVERYTHING, is_open=True, is_caught_up=False)
    assert authorizer.denial(DESCRIBE) == Denial("not_loaded")
    assert not authorizer.allows_on_any(DESCRIBE)
    assert authorizer.denial(DESCRIBE._replace(principal="User:root")) is None


def test_a_snapshot_replaces_entries_and_remembered_decisions() -> None:
    gone, kept = (acl("alice", "Read", "Topic", prefix, prefixed=True) for prefix in ("ord", "pay"))
    authorizer, image, delta = authorizer_with(gone, kept), image_with(gone, kept), MetadataDelta()
    assert authorizer.denial(DESCRIBE) is None
    list(image.replace_with(image_with(kept), delta))
    authorizer.publish(delta, image)
    assert authorizer.denial(DESCRIBE) == Denial("no_acl")
    assert authorizer.denial(DESCRIBE._replace(resource_name="payments")) is None


@pytest.mark.parametrize(
    ("denied", "prefixed", "is_allowed"), [("ab", False, True), ("abc", True, True), ("a", True, False), ("*", False, False)]
)
def test_a_prefix_allows_some_topic_unless_all_of_it_is_denied(denied: str, prefixed: bool, is_allowed: bool) -> None:
    acls = acl("alice", "Write", "Topic", "ab", prefixed=True), acl("alice", "Write", "Topic", denied, prefixed=prefixed, deny=True)
    assert authorizer_with(*acls).allows_on_any(DESCRIBE._replace(operation=AclOperation.WRITE)) == is_allowed


def test_hosts_are_written_as_in_java() -> None:
    assert [acl_host(host) for host in ("::1", "::ffff:127.0.0.1", "127.0.0.1")] == ["0:0:0:0:0:0:0:1", "127.0.0.1", "127.0.0.1"]


@pytest.mark.parametrize(
    ("typed", "told"),
    [
        (EVERYTHING._replace(principal="alice"), "User:alice"),
        (EVERYTHING._replace(principal="user:alice"), "User:alice"),
        (EVERYTHING._replace(resource_name="orders-*"), "prefix"),
        (EVERYTHING._replace(resource_name="x" * 40_000), "must not exceed"),
        (EVERYTHING._replace(host="localhost"), "IP address"),
        (EVERYTHING._replace(host="::1"), "0:0:0:0:0:0:0:1"),
    ],
)
def test_entries_that_could_never_match_are_explained(typed: Acl, told: str) -> None:
    with pytest.raises(ValueError, match=told):
        checked(typed)


def test_a_flood_is_bounded_and_displaces_no_other_principal(caplog: pytest.LogCaptureFixture) -> None:
    clock, hub, key = ManualClock(), TelemetryHub(), RefusalsKey(1, False)
    audit = Audit(key, clock, hub)
    flood = [DESCRIBE._replace(principal="User:bob", resource_name=f"{number}\n" + "x" * 1_000) for number in range(2_000)]
    with caplog.at_level(logging.INFO, "kafkalab.engine.security.audit"):
        for action in (DESCRIBE, DESCRIBE, *flood):
            audit.refused(action, Denial("no_acl"), "Metadata", "client")
    clock.advance(REPORT_INTERVAL_MS)
    level = hub.levels()[key]
    assert isinstance(level, RefusalsLevel)
    assert (len(level.refusals), level.omitted + sum(denial.times for denial in level.refusals)) == (REFUSALS_KEPT_MAX, 2_002)
    assert (level.refusals[0].action, level.refusals[0].times) == (DESCRIBE, 2)
    assert len(level.refusals[-1].action.resource_name) == NAME_KEPT_MAX
    assert len("\n".join(caplog.messages).splitlines()) == LINES_PER_REPORT_MAX


@pytest.mark.expects_warnings
@pytest.mark.parametrize(("client_id", "is_node"), [("raft-client-1", True), ("broker-1-fetcher-0", True), ("broker-monitor", False)])
def test_a_node_that_stays_rejected_is_pointed_to_super_users(caplog: pytest.LogCaptureFixture, client_id: str, is_node: bool) -> None:
    clock = ManualClock()
    audit = Audit(RefusalsKey(1, False), clock, TelemetryHub())
    for _ in range(3):
        audit.refused(DESCRIBE, Denial("no_acl"), "Fetch", client_id)
        clock.advance(STUCK_AFTER_MS)
    assert caplog.text.count("add it to super.users") == is_node
