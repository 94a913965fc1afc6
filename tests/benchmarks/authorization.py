"""Measures the CPU time of the authorizer and quotas: ``python -m tests.benchmarks.authorization``."""

import time
import uuid
from collections.abc import Callable

from kafkalab.engine.broker.quotas.accounts import PRODUCE, QuotaAccounts
from kafkalab.engine.common.acls import Acl, AclAction, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.security.audit import Audit
from kafkalab.engine.security.authorizer import Authorizer, Denial
from kafkalab.engine.telemetry.levels import RefusalsKey
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import NullSink

COUNT = 100_000


def main() -> None:
    config, image = BrokerConfig({}), MetadataImage()
    image.client_quotas = {(("user", None),): {PRODUCE: 1e6}}
    authorizer, accounts = Authorizer(config, lambda: True), QuotaAccounts(config, image)
    audit = Audit(RefusalsKey(1, False), ManualClock(), NullSink())
    actions = [AclAction(f"User:{n % 100}", "127.0.0.1", AclOperation.READ, ResourceType.TOPIC, f"topic-{n}") for n in range(COUNT)]
    for number, (principal, host, operation, kind, name) in enumerate(actions):
        pattern = PatternType.PREFIXED if number % 2 else PatternType.LITERAL
        authorizer.index.put(uuid.UUID(int=number), Acl(kind, name, pattern, principal, host, operation, Permission.ALLOW))
    measured: dict[str, Callable[[AclAction], object]] = {
        f"a first decision among {COUNT:,} ACLs": authorizer.denial,
        "a repeated decision": lambda _: authorizer.denial(actions[0]),
        "auditing a refusal in a flood": lambda action: audit.refused(action, Denial("no_acl"), "Fetch", "client"),
        "finding a client's quotas": lambda action: accounts.of(action.principal, "client"),
    }
    for what, work in measured.items():
        began = time.process_time()
        for action in actions:
            work(action)
        print(f"{what}: {(time.process_time() - began) / COUNT * 1e6:.1f} us")


if __name__ == "__main__":
    main()
