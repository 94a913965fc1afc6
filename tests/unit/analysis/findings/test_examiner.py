"""Tests for the life cycle of findings, sampling under bulk load, and the completeness of lookup tables."""

import pickle
import re
from collections.abc import Iterable
from pathlib import Path

import pytest

from kafkalab import HostError, Lab
from kafkalab.analysis.findings.advice import spelled
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import PROOFS_MAX, ClientDiagnosis
from kafkalab.analysis.findings.examiner import Examiner
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.findings.libraries import library_of
from kafkalab.analysis.findings.recent import FINDINGS_PER_KIND_MAX
from kafkalab.analysis.findings.sampling import ALL_ROWS_PER_SECOND, ROWS_AT_ONCE_MAX, ROWS_PER_SECOND, Sampler, Seen
from kafkalab.analysis.findings.settings import SETTINGS
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.common.texts import Translatable, translatable
from kafkalab.engine.capture.packing import CapturedConnection, pack
from kafkalab.engine.common.config.broker_config import BROKER_CONFIGS
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.telemetry.events import Event, NodeStopped
from kafkalab.engine.telemetry.ring import CapturedBatch, ClosingCause, Delivery, RequestRing

MANUAL = Path(__file__).parents[4] / "resources" / "manual" / "findings.md"


def connection(client_id: str, software: str = "", version: str = "") -> CapturedConnection:
    return CapturedConnection(1, 1, client_id, "127.0.0.1:5000", "127.0.0.1:9092", "PLAINTEXT", "", "", software, version, -1, 0.0, 0.0)


class Bench:
    """An examiner and a ring buffer of synthetic rows with invalid bodies."""

    def __init__(self, *kinds: type[ClientDiagnosis]) -> None:
        self.ring = RequestRing()
        self.ring.configure(100_000_000, of_nodes=False)
        self.examiner = Examiner(kinds)
        self._number = 0

    def send(self, client_id: str, count: int = 1, api: int = ApiKey.PRODUCE, size: int = 20) -> None:
        numbers = range(self._number, self._number + count)
        self._number += count
        version = API_SPECS[api].max_version
        rows = [(0, n, int(api), version, float(n), float(n), float(n), float(n), bytes(size), b"", 0, (), ()) for n in numbers]
        self.ring.add(CapturedBatch(1, list(pack(connection(client_id), int(api), Delivery.DELIVERED, ClosingCause.NONE, rows)), {}, {}))

    def at(self, seconds: float, events: Iterable[Event] = ()) -> list[Finding]:
        self.examiner.examine(self.ring.read(self.examiner.cursor), events, {}, seconds * 1000)
        return self.examiner.findings()


class ElectionStepKind(ClientDiagnosis):
    kind, title, advice = "happening", "ElectionStepKind", translatable("Change {setting}.")
    setting = "auto.offset.reset"
    apis = (ApiKey.PRODUCE,)

    def on_request(self, seen: Seen) -> None:
        self.report(seen.client, translatable("{client} did it.").format(client=seen.client), proof=[seen.id])


class State(ElectionStepKind):
    """A condition that lasts until 20 s. Its cause is resolved at 30 s, or at 1 s for the client named ``brief``."""

    kind = "state"
    warns_after_ms, lasts_ms, apis = 5_000, 0, ()

    def review(self) -> None:
        for client_id, holds_ms, gone_ms in (("long", 20_000, 30_000), ("brief", 0, 1_000)):
            if self.cluster.now_ms <= holds_ms:
                self.report(Client("app", client_id), "It waits.")
            elif self.cluster.now_ms >= gone_ms:
                self.resolve(Client("app", client_id))


def test_an_event_finding_uses_library_terms_and_resolves_after_a_minute() -> None:
    bench = Bench(ElectionStepKind)
    bench.send("kafkajs", 100)
    (finding,) = bench.at(1)
    assert str(finding) == "warning [happening]: kafkajs did it. Change fromBeginning."
    assert [request[-1] for request in finding.request_ids] == [0, 1, 2, 3, 96, 97, 98, 99] and len(finding.request_ids) == PROOFS_MAX
    assert isinstance(pickle.loads(pickle.dumps(finding)).advice, Translatable)
    assert [bench.at(seconds)[0].is_resolved for seconds in (61, 62)] == [False, True]


def test_a_state_finding_becomes_a_warning_in_a_stable_cluster_and_reports_its_resolution() -> None:
    bench = Bench(State)
    assert [finding.severity for finding in bench.at(0)] == ["hint", "hint"]
    assert [finding.client_id for finding in bench.at(4, [NodeStopped(at_ms=4_000, node_id=1, cause="you")])] == ["long"]
    assert [bench.at(seconds)[0].severity for seconds in (8, 9)] == ["hint", "warning"]
    assert bench.at(21)[0].text == "It waits. This problem was still present when the client was last seen."
    assert [bench.at(seconds)[0].text for seconds in (30, 31)] == ["It waits. This problem has been resolved."] * 2


def test_invented_client_ids_are_bounded_and_their_text_stays_on_one_line() -> None:
    bench = Bench(ElectionStepKind)
    for number in range(3 * FINDINGS_PER_KIND_MAX):
        bench.send(f"{{x}}\n\x1b[2J{number}")
    findings = bench.at(1)
    assert len(findings) == FINDINGS_PER_KIND_MAX and all(str(finding).isprintable() for finding in findings)
    assert bench.examiner.cut_kinds() == [ElectionStepKind.kind]
    bench.examiner.clear()
    assert bench.examiner.cut_kinds() == []


def test_malformed_requests_trip_no_diagnosis(caplog: pytest.LogCaptureFixture) -> None:
    bench = Bench(*DIAGNOSES)
    for api in API_SPECS:
        bench.send("garbler", api=api, size=3)
    bench.at(1)
    assert not caplog.records


@pytest.mark.expects_warnings
def test_a_diagnosis_that_fails_is_logged_once_and_silences_no_other(caplog: pytest.LogCaptureFixture) -> None:
    class Broken(ElectionStepKind):
        def on_request(self, seen: Seen) -> None:
            raise KeyError(seen.id)

    bench = Bench(Broken, ElectionStepKind)
    bench.send("app", 2)
    assert len(bench.at(1)) == len(caplog.records) == 1


def test_under_bulk_load_only_the_newest_rows_are_examined_but_all_are_counted() -> None:
    bench, sampler = Bench(), Sampler()

    def take(seconds: float) -> list[Seen]:
        return sampler.take(bench.ring.read(sampler.cursor), seconds * 1000)

    for seconds, expected in enumerate((ROWS_AT_ONCE_MAX, ROWS_PER_SECOND)):
        bench.send("quiet", 3)
        bench.send("bulk", 10_000)
        sample = take(seconds)
        bulk = [seen for seen in sample if seen.client_id == "bulk"]
        assert (len(sample) - len(bulk), len(bulk), sum(seen.weight for seen in bulk)) == (3, expected, 10_000)
        assert max(seen.row.number for seen in bulk) == (seconds + 1) * 10_003 - 1
    bench.send("bulk", 10, size=1_000_000)
    assert len(take(2)) == 2
    for seconds in (3, 4):
        for number in range(20):
            bench.send(f"bulk-{number}", 500)
        sample = take(seconds)
    assert len(sample) == ALL_ROWS_PER_SECOND


@pytest.mark.parametrize(
    ("told", "name"),
    [
        (("consumer-1", "apache-kafka-java", "4.3.0"), "session.timeout.ms"),
        (("app", "confluent-kafka-go", "2.3.0"), "session.timeout.ms"),
        (("app", "kafka-python", "3.0.13"), "session_timeout_ms"),
        (("aiokafka-0.14.0",), "session_timeout_ms"),
        (("app", "kgo", "v1.22.4"), "kgo.SessionTimeout"),
        (("app", "confluent-kafka-dotnet", "2.6.0"), "SessionTimeoutMs"),
        (("shop@host (github.com/segmentio/kafka-go)",), "ReaderConfig.SessionTimeout"),
        (("sarama",), "Consumer.Group.Session.Timeout"),
        (("kafkajs",), "sessionTimeout"),
        (("kafkajs-bridge", "another", "1"), "session.timeout.ms"),
    ],
)
def test_a_setting_is_spelled_as_the_library_does(told: tuple[str, ...], name: str) -> None:
    assert spelled("session.timeout.ms", library_of(connection(*told))) == name


def test_each_kind_has_a_row_in_the_manual_and_its_setting_one_in_the_table_of_libraries() -> None:
    kinds = MANUAL.read_text(encoding="utf-8").partition("## Kinds")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| `([a-z-]+)` \| (hint|warning)", kinds, re.MULTILINE)
    assert sorted(rows) == sorted((diagnosis.kind, diagnosis.severity) for diagnosis in DIAGNOSES)
    assert {diagnosis.setting for diagnosis in DIAGNOSES} - {"", *SETTINGS, *BROKER_CONFIGS} == set()


def test_an_unknown_kind_and_a_lab_without_capture_are_rejected() -> None:
    with pytest.raises(HostError, match="Did you mean max-poll-interval"):
        Lab().findings(kind="max-poll")
    with pytest.raises(HostError, match="capture is off"):
        Lab(capture_mb=0).findings()


def test_requests_that_arrived_together_are_examined_in_their_order() -> None:
    numbers = []

    class Noting(ClientDiagnosis):
        kind, apis = "noting", (ApiKey.OFFSET_COMMIT,)

        def on_request(self, seen: Seen) -> None:
            numbers.append(seen.row.number)

    bench, api = Bench(Noting), int(ApiKey.OFFSET_COMMIT)
    rows = [(0, n, api, 9, 1.0, 1.0, 1.0, 1.0, bytes(20), b"", 0, (), ()) for n in range(3)]
    bench.ring.add(CapturedBatch(1, list(pack(connection("reader"), api, Delivery.DELIVERED, ClosingCause.NONE, rows)), {}, {}))
    bench.at(1)
    assert numbers == [0, 1, 2]


class Excusable(ElectionStepKind):
    skips_excused_requests = True


@pytest.mark.parametrize(("kind", "count"), [(ElectionStepKind, 1), (Excusable, 0)])
def test_a_diagnosis_can_skip_the_requests_of_an_excused_application(kind: type[ClientDiagnosis], count: int) -> None:
    bench = Bench(kind)
    bench.at(1, [NodeStopped(at_ms=1_000, node_id=1, cause="")])
    bench.send("shop")
    assert len(bench.at(2)) == count
