"""Data types that describe what an audit observed during one run of the application."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.testing.audit.comparison import RunRecords
from kafkalab.testing.audit.counts import Counts
from kafkalab.testing.audit.instances import ShellResult
from kafkalab.testing.audit.output_order import ExpectedOutput
from kafkalab.testing.audit.progress import Work


@dataclass(frozen=True, slots=True, kw_only=True)
class Injection:
    """A fault that was injected."""

    text: str
    work: Work
    watched_s: float
    """The time from fault injection to the end of the audit run."""
    recovery_s: float | None
    """How long the application took to recover, or None if the interrupted operation never succeeded again."""
    missing: frozenset[Work] = frozenset()
    """The recurring operations that the application did not resume after the fault."""
    at_s: float | None = None
    """The time of the fault, measured from the start of the cluster."""
    has_outage: bool = False
    has_restarted_application: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """The result of running the audited application once."""

    status: int | None
    """The exit status, or None if the audit terminated the application."""
    duration_s: float
    worked_s: float = 0.0
    """The time from the application's first Kafka operation to the end of the test case."""
    has_connected: bool = True
    apis: frozenset[str] = frozenset()
    commit_apis: frozenset[str] = frozenset()
    has_acknowledged_produce: bool = False
    written_topics: frozenset[str] = frozenset()
    unsafe_acks: Mapping[str, int] = field(default_factory=dict)
    """The ``acks`` config, 0 or 1, of each topic that the application wrote without waiting for the followers."""
    steady_work: frozenset[Work] = frozenset()
    strike: Injection | None = None
    obstacle: str = ""
    """The reason why the fault does not apply to the application, if the audit run found one."""
    records: RunRecords | None = None
    """The records that the application read and wrote. None if the audit does not compare records, or if the application never stopped
    writing.
    """
    output_behind_commits: ExpectedOutput = field(default_factory=dict)
    """The output of a baseline run in which a commit came before the output that it stands for. Empty for any other run."""
    stall: str = ""
    """Why a service appears to have stopped working partway through the input of a baseline run. Empty if it did not."""
    verification: ShellResult | None = None
    applications: tuple[ApplicationSummary, ...] = ()
    findings: tuple[Finding, ...] = ()
    counts: Counts = field(default_factory=dict)
    output: str = ""
