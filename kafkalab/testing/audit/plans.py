"""The configuration of an audit and of its individual runs."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from kafkalab.cluster.options import ClusterOptions
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.testing.audit.comparison import Expectation, Reference
from kafkalab.testing.audit.faults import AnyFault
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.matching import Matcher
from kafkalab.testing.audit.runs import Run

NO_FAULT: Final = "no-fault"


@dataclass(frozen=True, slots=True, kw_only=True)
class AuditSetup:
    """The configuration shared by all runs of an audit."""

    options: ClusterOptions
    command: Sequence[str]
    templates: Mapping[str, str]
    feeds: Sequence[Feed]
    watch_s: float
    """How long an application must be idle before it is considered finished. If the audit does not supply a fixed set of input records,
    this is instead how long the application runs without faults to establish a baseline.
    """
    time_limit_s: float
    """The time limit for each phase. The three phases are waiting for the application's first Kafka operation, recovering from a fault, and
    processing the remaining input.
    """
    expectation: Expectation | None = None
    """The delivery guarantee to check. By default (None), the audit checks at-least-once delivery for the records that it can compare,
    and names those that it cannot.
    """
    matchers: Mapping[str, Matcher] = field(default_factory=dict)
    output_topics: Sequence[str] = ()
    verify: str = ""
    reset: str = ""
    preloads_feed: bool = False
    """Whether all input records are written before the application starts."""
    jobs: int = 1
    named_faults: Collection[str] = ()
    """The faults that the user selected by name."""
    secrets: KnownSecrets = field(default_factory=KnownSecrets, repr=False, compare=False)
    """The secrets that the program was given. Reports mask them."""

    @property
    def checks_records(self) -> bool:
        return self.expectation is not Expectation.RECOVERY

    @property
    def requires_comparison(self) -> bool:
        """Whether the user asked for a comparison of records. Only then is the result inconclusive if some cannot be compared."""
        return self.checks_records and bool(self.expectation or self.matchers or self.output_topics)

    @property
    def finite_feeds(self) -> Sequence[Feed]:
        return self.feeds if self.checks_records else ()


class TrialPlan(NamedTuple):
    """The plan for one test run of the application, after the initial fault-free (baseline) run."""

    fault: AnyFault | None
    """The fault to inject, or None to run the application again without a fault."""
    api: str
    """The API that triggers a cluster fault. The fault is injected at the application's first request to this API."""
    baseline: Run
    reference: Reference | None = None
    """The records that the application is expected to read and write, or None if records are not compared."""
