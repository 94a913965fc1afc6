"""Reports requests and connections that a broker rejected, unless the client has since retried them successfully."""

import math
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.analysis.applications.state import SETUP_APIS, Verdict
from kafkalab.analysis.error_catalog import advice_of, is_recoverable, reason_of, setting_of
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import CAUSE_LASTS_MS, EVERY_API, ClientDiagnosis, listed
from kafkalab.analysis.findings.instances import service_instances
from kafkalab.analysis.findings.libraries import KAFKAJS
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.rejections import Rejection, Rejections
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding, RequestId, Severity
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.capture.packing import CLOSED
from kafkalab.engine.protocol.apis import ApiRole, apis_with
from kafkalab.engine.security.failures import Reason
from kafkalab.engine.telemetry.requests import CONNECTION_CLOSED, TEXT_KEPT_MAX, GivenError
from kafkalab.engine.telemetry.ring import ClosingCause

_WORK_APIS: Final = frozenset(EVERY_API).difference(apis_with(ApiRole.HANDSHAKE, ApiRole.REPORT))
_CHANGING_ROLES: Final = (ApiRole.WRITE, ApiRole.COMMIT, ApiRole.ACKNOWLEDGE, ApiRole.TRANSACTION, ApiRole.ADMIN)
"""The request types that change state. If a client gives up on one of these requests after an error, the change is lost.

Fetches and lookups are excluded, because even a healthy client may give up on such a request, for example during a rebalance.
"""
REPEATS_MIN: Final = 3
"""How many rejections in a row show that a client is failing."""
CARRIES_ON_WITHIN_MS: Final = 5_000
"""How long a client may take to do other work after a rejection. After that, the rejection has probably stopped it."""


def _affects_status(cluster: ClusterMirror, finding: Finding | None) -> bool:
    """Whether a finding is an active warning about an instance that is still alive."""
    if finding is None or finding.is_resolved or not finding.is_warning:
        return False
    application = cluster.applications.by_name.get(finding.application)
    return application is not None and any(
        each.is_alive and each.started_ms <= finding.last_ms for each in service_instances(application, finding)
    )


class RejectedRequest(ClientDiagnosis):
    """Reports each error that a client has not recovered from, with an explanation from the error catalog.

    The application is failing only if the error repeats or stops its work.
    """

    kind = "rejected-request"
    lesson = "first-record"
    title = translatable("Request rejected")
    advice = translatable("Make sure that the application handles this error.")
    apis = _WORK_APIS
    includes_faulted_requests = True
    RECOVERS_WITHIN_MS: Final = 10_000
    TOPIC_APPEARS_WITHIN_MS: Final = 2_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._rejections = Rejections()
        # Errors that may still be resolved by a retry, because the client is still connected.
        self._waiting: set[tuple[Client, str]] = set()
        self._reported: dict[tuple[Client, str], list[Rejection]] = {}  # the rejections behind each finding

    def on_request(self, seen: Seen) -> None:
        self._rejections.learn(seen)

    def still_holds(self, finding: Finding) -> bool:
        if (Client.of(finding), finding.error) in self._waiting:
            return True
        application = self.cluster.applications.by_name.get(finding.application)
        if application is not None and not application.is_alive and not finding.is_warning:
            return True  # The hint explains why the application ended.
        # Some producers send nothing more after a record was rejected.
        writing = None if application is None or not application.is_running else application.writings.get(finding.topic)
        return writing is not None and writing.counts["rejected"] > 0 and writing.last_ms < finding.first_ms

    def review(self) -> None:
        unresolved = self._rejections.unresolved()
        connected = self.cluster.clients() if unresolved else set()
        by_error: defaultdict[tuple[Client, str], list[Rejection]] = defaultdict(list)
        for rejection in unresolved:
            if not self._has_topic_appeared(rejection) or self._has_abandoned_lookup(rejection, connected):
                by_error[rejection.client, rejection.error].append(rejection)
        for client, error in [key for key, finding in self.findings.items() if key not in by_error and not finding.is_resolved]:
            if is_recoverable(error):
                del self.findings[client, error]
            else:
                self.resolve(client, error)
        self._waiting = set()
        self._reported = {key: rejections for key, rejections in self._reported.items() if key in self.findings}
        for (client, error), rejections in by_error.items():
            if client in connected and not rejections[-1].is_final and not self._is_handled(rejections[-1]):
                self._waiting.add((client, error))
            finding = self.findings.get((client, error))
            is_recent = self.cluster.now_ms - rejections[-1].last_ms <= self.lasts_ms
            if not is_recent and (finding is None or finding.is_resolved):
                self._rejections.discard(client, error)
            elif is_recent and (due := [rejection for rejection in rejections if self._is_due(rejection, client in connected)]):
                self._report(due, is_connected=client in connected)

    def causes(self) -> Iterator[tuple[str, Verdict]]:
        for (client, error), rejections in self._reported.items():
            if _affects_status(self.cluster, self.findings.get((client, error))):
                verdicts = filter(None, map(self._verdict, rejections))
                if (verdict := max(verdicts, key=lambda verdict: verdict.is_certain, default=None)) is not None:
                    yield client.application, verdict._replace(instances=self.findings[client, error].instances)

    def _is_handled(self, rejection: Rejection) -> bool:
        """Whether an error is only the response to a read-only request, which the application has accepted."""
        is_repeated = rejection.count >= REPEATS_MIN
        if rejection.is_question:
            # Any error but a denial is an answer, such as that the cluster has no authorizer.
            is_locked_out = is_repeated and rejection.error.endswith("AUTHORIZATION_FAILED")
            return not is_locked_out or self._rejections.has_carried_on(rejection)
        return rejection.role is ApiRole.LOOKUP and not is_repeated and self._rejections.has_carried_on(rejection)

    def _severity(self, rejections: list[Rejection], *, is_connected: bool) -> Severity:
        if self._has_topic_appeared(rejections[-1]):
            return "hint"
        for rejection in rejections:
            is_single_lookup = rejection.role is ApiRole.LOOKUP and rejection.count < REPEATS_MIN and not _is_topic_lookup(rejection)
            may_carry_on = is_single_lookup and is_connected and self.cluster.now_ms - rejection.last_ms < CARRIES_ON_WITHIN_MS
            if not may_carry_on and not self._is_handled(rejection):
                return "warning"
        return "hint"

    def _has_topic_appeared(self, rejection: Rejection) -> bool:
        return _is_topic_lookup(rejection) and rejection.topic in self.cluster.topics

    def _has_abandoned_lookup(self, rejection: Rejection, connected: set[Client]) -> bool:
        """Whether an application has been idle, or has exited, since it looked up a topic that did not exist yet. KafkaJS does this when
        its own lookup creates the topic, because it does not retry the error.
        """
        application = self.cluster.applications.by_name.get(rejection.client.application)
        if not rejection.expects_topic or application is None or not application.latest.apis <= SETUP_APIS:
            return False
        if application.latest.has_exited and self.cluster.library(rejection.client) == KAFKAJS:
            return True
        is_reported = (rejection.client, rejection.error) in self.findings
        return self._has_not_retried(rejection, self.RECOVERS_WITHIN_MS) and (is_reported or rejection.client in connected)

    def _is_due(self, rejection: Rejection, is_connected: bool) -> bool:
        """Whether it is time to report a rejected request. A rejection is reported once the client library is no longer expected to recover
        on its own.
        """
        if not is_recoverable(rejection.error):
            return True
        limit_ms = self.TOPIC_APPEARS_WITHIN_MS if _is_topic_lookup(rejection) else self.RECOVERS_WITHIN_MS
        if rejection.count >= REPEATS_MIN and rejection.last_ms - rejection.first_ms >= limit_ms:
            if not self.cluster.excuses(rejection.client.application, self.cluster.now_ms - rejection.last_ms + limit_ms):
                return True
        has_given_up = not is_connected or self._has_not_retried(rejection, limit_ms)
        return has_given_up and (rejection.role in _CHANGING_ROLES or (_is_topic_lookup(rejection) and rejection.expects_topic))

    def _has_not_retried(self, rejection: Rejection, within_ms: float) -> bool:
        return self.cluster.now_ms - rejection.last_ms >= within_ms and not self.cluster.excuses(rejection.client.application, within_ms)

    def _report(self, rejections: list[Rejection], *, is_connected: bool) -> None:
        latest = rejections[-1]
        self._reported[latest.client, latest.error] = rejections
        severity = self._severity(rejections, is_connected=is_connected)
        given = self._details(latest)
        text = self._describe(rejections, given)
        before = self.findings.get((latest.client, latest.error))
        if before is not None and before.text == text and before.severity == severity and latest.requests[-1] in before.request_ids:
            return
        advice, setting = advice_of(given, default=self.advice), setting_of(given)
        if latest.is_from_non_member:
            setting = "group.id"
            advice = translatable(
                "While a group has members, only they can commit its offsets. If the consumer assigns partitions manually, give it "
                "its own {setting}. To reset offsets, stop the members first."
            )
        if self._has_topic_appeared(latest):
            advice = translatable("Restart the application. To avoid this error, create its topics before it starts.")
        self.report(
            latest.client,
            text,
            subject=latest.error,
            error=latest.error,
            group=latest.group,
            topic=latest.topic if all(rejection.topic == latest.topic for rejection in rejections) else "",
            proof=latest.requests,
            severity=severity,
            advice=advice,
            setting=setting,
            since_ms=min(rejection.first_ms for rejection in rejections),
        )

    def _verdict(self, rejection: Rejection) -> Verdict | None:
        age_ms = self.cluster.now_ms - rejection.last_ms
        has_carried_on = self._rejections.has_carried_on(rejection)
        is_past = has_carried_on and age_ms > CAUSE_LASTS_MS
        if is_past or self._rejections.is_isolated(rejection) or self._is_handled(rejection):
            return None
        details = {"api": rejection.api, "error": rejection.error}
        if self.cluster.faults.down and is_recoverable(rejection.error) and not _is_topic_lookup(rejection):
            reason = translatable("A node is down, and its {api} requests fail with {error}.")
            return Verdict("waiting", reason.format(**details), group=rejection.group)
        if rejection.count >= REPEATS_MIN:
            reason = translatable("Its {api} requests are rejected with {error}.")
            return Verdict("failing", reason.format(**details), group=rejection.group)
        if has_carried_on or age_ms < CARRIES_ON_WITHIN_MS:
            return None
        reason = translatable(
            "Its {api} request was rejected with {error}, and no retry has succeeded. It may have given up, or have nothing more to send."
        )
        return Verdict("failing", reason.format(**details), is_certain=False, group=rejection.group)

    def _describe(self, rejections: list[Rejection], given: GivenError) -> str:
        latest = rejections[-1]
        resources = sorted({rejection.resource[:TEXT_KEPT_MAX] for rejection in rejections} - {""})
        if resources:
            template = translatable("{client} received {error} in response to {api} for {resources}.")
        else:
            template = translatable("{client} received {error} in response to {api}.")
        apis = sorted({rejection.api for rejection in rejections})
        sentences = [template.format(client=latest.client, error=latest.error, api=listed(apis), resources=listed(resources))]
        if reason := reason_of(given):
            sentences.append(_reason_sentence(reason))
        if self._has_topic_appeared(latest):
            sentences.append(translatable("The topic exists now, but the client has not retried."))
        elif latest.error == "UNKNOWN_TOPIC_OR_PARTITION" and latest.topic not in self.cluster.topics:
            sentences.append(self.cluster.nearest_topic(latest.topic))
        return joined(sentences, " ")

    def _details(self, rejection: Rejection) -> GivenError:
        """Return the details that the broker recorded for an error, including the values that caused it. Fall back to the error message in
        the response.
        """
        node_id, _, connection_id = rejection.connection
        for given in reversed(self.cluster.errors.get((node_id, connection_id), ())):
            if (given.error, given.api) == (rejection.error, rejection.api):
                return given
        return GivenError(rejection.error, rejection.api, rejection.resource, rejection.message, (), rejection.first_ms, rejection.last_ms)


def _is_topic_lookup(rejection: Rejection) -> bool:
    return (rejection.api, rejection.error) == ("Metadata", "UNKNOWN_TOPIC_OR_PARTITION")


def _reason_sentence(reason: str) -> str:
    sentence = translatable("Reason: {reason}").format(reason=reason)
    return sentence if reason.endswith(".") else joined((sentence, "."), "")


_HANDSHAKE_SETTINGS: Final[Mapping[str, str]] = {
    Reason.PLAINTEXT_TO_TLS: "security.protocol",
    Reason.TLS_TO_PLAINTEXT: "security.protocol",
    Reason.TIMED_OUT: "security.protocol",
    Reason.SASL_MISSING: "security.protocol",
    Reason.SASL_UNEXPECTED: "security.protocol",
    Reason.UNKNOWN_AUTHORITY: "ssl.truststore.location",
    Reason.WRONG_MECHANISM: "sasl.mechanism",
    Reason.WRONG_PASSWORD: "sasl.jaas.config",
}


@dataclass(slots=True)
class _ClosedConnection:
    opened_ms: float
    closed_ms: float
    listener: str
    request: RequestId
    count: int  # the connections that were closed for this reason in quick succession
    reported_as: str = ""


class RejectedConnection(ClientDiagnosis):
    """Reports a connection that a broker closed because of a failed TLS or SASL handshake, or because of an invalid request.

    The application is failing only if that repeats, or if it does no work afterward.
    """

    kind = "rejected-connection"
    lesson = "bootstrap"
    title = translatable("Connection rejected")
    advice = translatable("The client may report only a lost connection or a timeout.")
    apis = (CLOSED, *_WORK_APIS)
    includes_faulted_requests = True

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        # Closed connections, keyed by client and by the broker's reason for closing them.
        self._closings: Recent[tuple[Client, str], _ClosedConnection] = Recent(200)
        self._accepted_ms: Recent[Client, float] = Recent()  # The time of the last successful connection for each client id pattern
        self._worked_ms: Recent[str, float] = Recent()  # keyed by application

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        opened_ms = row.connection.opened_ms + row.connection.wall_offset_ms
        if row.api_key == CLOSED:
            if row.cause is ClosingCause.REFUSED and row.rule is None:
                self._add_closing(seen, opened_ms)
        elif row.is_delivered:
            if row.api_key not in SETUP_APIS and not row.error_code:
                self._worked_ms[row.application] = seen.at_ms
            # A failed TLS handshake has no client id, so it cannot be tied to a specific client. Treat the failure as resolved as soon as
            # any of the application's clients connects successfully.
            for client in (seen.client.family, Client(row.application, "")):
                self._accepted_ms[client] = max(opened_ms, self._accepted_ms.get(client, opened_ms))

    def _add_closing(self, seen: Seen, opened_ms: float) -> None:
        key = (seen.client, seen.row.detail)
        before = self._closings.get(key)
        count = 1
        if before is not None and seen.at_ms - before.closed_ms <= self.lasts_ms:
            count += before.count
        self._closings[key] = _ClosedConnection(opened_ms, seen.at_ms, seen.row.connection.listener, seen.id, count)

    def causes(self) -> Iterator[tuple[str, Verdict]]:
        for (client, _), closing in self._closings.items():
            if _affects_status(self.cluster, self.findings.get((client, closing.listener))):
                if (verdict := self._verdict(client, closing)) is not None:
                    yield client.application, verdict._replace(instances=self.findings[client, closing.listener].instances)

    def _verdict(self, client: Client, closing: _ClosedConnection) -> Verdict | None:
        age_ms = self.cluster.now_ms - closing.closed_ms
        has_carried_on = self._worked_ms.get(client.application, -math.inf) > closing.closed_ms
        if has_carried_on and age_ms > CAUSE_LASTS_MS:
            return None
        if closing.count >= REPEATS_MIN:
            if closing.reported_as == CONNECTION_CLOSED:
                return Verdict("failing", translatable("A broker rejects its requests by closing the connection."))
            return Verdict("failing", translatable("Listener {listener} rejects its connections.").format(listener=closing.listener))
        if has_carried_on or age_ms < CARRIES_ON_WITHIN_MS:
            return None
        reason = translatable(
            "Listener {listener} rejected its connection, and it has done no work since. It may have given up, or have nothing to do."
        )
        return Verdict("failing", reason.format(listener=closing.listener), is_certain=False)

    def review(self) -> None:
        for (client, detail), closing in list(self._closings.items()):
            reason = self.cluster.handshake_reasons.get(detail, "")
            error = reason.upper() or CONNECTION_CLOSED
            if reason and self._accepted_ms.get(client.family, -math.inf) > closing.opened_ms:
                del self._closings[client, detail]
                self.resolve(client, closing.listener)
            elif closing.reported_as != error:
                closing.reported_as = error
                text = translatable("A broker rejected a connection from {client} on listener {listener}.")
                text = joined((text.format(client=client, listener=closing.listener), _reason_sentence(detail)), " ")
                setting = _HANDSHAKE_SETTINGS.get(reason, "")
                self.report(client, text, subject=closing.listener, error=error, proof=[closing.request], setting=setting)


DIAGNOSES: Final = (RejectedRequest, RejectedConnection)
