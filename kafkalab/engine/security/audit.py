"""Tracks, logs and reports the requests that a node's authorizer denies. Memory usage is bounded."""

import logging
import re
from collections import Counter
from typing import Final

from kafkalab.engine.common.acls import AclAction
from kafkalab.engine.common.time import Clock
from kafkalab.engine.security.authorizer import Denial
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import RefusalsKey, RefusalsLevel
from kafkalab.engine.telemetry.refusals import NAME_KEPT_MAX, Refusal

log = logging.getLogger(__name__)

REFUSALS_KEPT_MAX: Final = 200
REPORT_INTERVAL_MS: Final = 250.0
LINES_PER_REPORT_MAX: Final = 5
STUCK_AFTER_MS: Final = 10_000.0
"""Inter-node requests can be denied briefly during a normal startup. Denials that last longer than this indicate a problem."""
_CLIENT_ID_OF_A_NODE: Final = re.compile(r"raft-client|broker-\d+-")
_CAUSES: Final = {
    "not_allowed": "no ACL on the resource allows it",
    "no_acl": "the resource has no ACL",
    "not_loaded": "the ACLs are not loaded yet",
}


class Audit:
    """Counts how often the authorizer denies each action. Only the first denial of each action is logged."""

    def __init__(self, key: RefusalsKey, clock: Clock, sink: TelemetrySink) -> None:
        self._key = key
        self._clock = clock
        self._sink = sink
        self._refusals: dict[AclAction, Refusal] = {}
        """The denied requests, keyed by action and ordered by when each action was last denied."""
        self._kept_of: Counter[str] = Counter()
        self._omitted = 0
        self._lines = 0
        self._is_report_due = False
        self._has_warned = False

    def refused(self, action: AclAction, denial: Denial, api: str, client_id: str) -> None:
        """Record that a request was denied."""
        if len(action.resource_name) > NAME_KEPT_MAX:
            action = action._replace(resource_name=action.resource_name[:NAME_KEPT_MAX])
        now_ms = self._clock.wall_ms()
        before = self._refusals.pop(action, None)
        times, first_ms = (1, now_ms) if before is None else (before.times + 1, before.first_ms)
        refusal = self._refusals[action] = Refusal(action, *denial, api, client_id[:NAME_KEPT_MAX], times, first_ms, now_ms)
        if before is None:
            self._kept_of[action.principal] += 1
            self._log(refusal)
            if len(self._refusals) > REFUSALS_KEPT_MAX:
                self._drop_one()
        elif not self._has_warned and now_ms - first_ms >= STUCK_AFTER_MS and _CLIENT_ID_OF_A_NODE.match(client_id):
            self._has_warned = True
            message = "node %d keeps denying %s requests from %r: if the cluster's nodes use this principal, add it to super.users"
            log.warning(message, self._key.node_id, api, action.principal)
        if not self._is_report_due:
            self._is_report_due = True
            self._clock.call_later(REPORT_INTERVAL_MS, self._report)

    def _drop_one(self) -> None:
        """Evict one entry from the list of denied requests.

        Find the principal with the most entries and remove its oldest one, so that a single client cannot push out the entries for other
        clients.
        """
        ((principal, kept),) = self._kept_of.most_common(1)
        oldest = next(action for action in self._refusals if action.principal == principal)
        self._omitted += self._refusals.pop(oldest).times
        if kept == 1:
            del self._kept_of[principal]
        else:
            self._kept_of[principal] -= 1

    def _log(self, refusal: Refusal) -> None:
        self._lines += 1
        if self._lines > LINES_PER_REPORT_MAX:
            return
        acl = refusal.acl
        why = _CAUSES[refusal.cause] if acl is None else f"an ACL denies {acl.principal!r} {acl.operation.word} on {acl.resource_name!r}"
        principal, host, operation, resource_type, name = refusal.action
        what = f"{operation.word} on {resource_type.word} {name!r}"
        log.info("node %d denied %r from %s permission for %s (%s): %s", self._key.node_id, principal, host, what, refusal.api, why)

    def _report(self) -> None:
        self._is_report_due = False
        self._lines = 0
        self._sink.level(self._key, RefusalsLevel(refusals=tuple(self._refusals.values()), omitted=self._omitted))
