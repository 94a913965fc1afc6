"""Runs the application once on a new cluster, with or without a fault."""

import tempfile
import threading
from contextlib import ExitStack, closing
from dataclasses import replace

from kafkalab.client.errors import ClientError
from kafkalab.cluster.errors import HostError
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.testing.audit.feed import feeding
from kafkalab.testing.audit.instances import OUTPUT_BYTES_MAX, Instances, Interrupted, run_shell
from kafkalab.testing.audit.plans import NO_FAULT, AuditSetup, TrialPlan
from kafkalab.testing.audit.runs import Run
from kafkalab.testing.audit.testbed import open_testbed, own_client
from kafkalab.testing.audit.watch import Watch
from kafkalab.testing.command_cluster import CommandCluster


class ResetFailed(Exception):
    """Raised when the --reset command fails, which leaves the application in an unknown state."""


def run_once(setup: AuditSetup, plan: TrialPlan | None, interrupted: threading.Event) -> Run:
    """Run the application until the verdict is known, then clean up its processes and the cluster.

    :raises HostError: if the cluster fails.
    :raises OSError: if the application cannot be started.
    :raises ResetFailed: if the --reset command fails.
    :raises Interrupted: if the interrupt event is set.
    """
    with closing(CommandCluster(setup.options, setup.secrets)) as cluster:
        cluster_started_ms = running_ms()
        cluster.start()
        templates = {
            "KAFKALAB_AUDIT_CASE": plan.fault.name if plan and plan.fault else NO_FAULT,
            "KAFKALAB_AUDIT_DIR": tempfile.mkdtemp(prefix="application-", dir=cluster.host.data_dir),
            "KAFKALAB_AUDIT_RECORDS": str(sum(feed.size for feed in setup.finite_feeds)),
            **setup.templates,
        }
        if setup.reset and (reset := run_shell(cluster, setup.reset, templates, setup.time_limit_s, interrupted)).status != 0:
            raise ResetFailed(f"The --reset command {reset.ending}.\n{reset.output}".rstrip())
        try:
            run = _run_application(replace(setup, templates=templates), plan, cluster, cluster_started_ms, interrupted)
        except ClientError as e:
            raise (Interrupted() if interrupted.is_set() else HostError(f"The audit could not feed or read the records: {e}")) from e
        if setup.verify and not run.obstacle:
            run = replace(run, verification=run_shell(cluster, setup.verify, templates, setup.time_limit_s, interrupted))
    return run


def _run_application(
    setup: AuditSetup, plan: TrialPlan | None, cluster: CommandCluster, cluster_started_ms: float, interrupted: threading.Event
) -> Run:
    host = cluster.host
    with ExitStack() as stack:
        client = stack.enter_context(own_client(host, interrupted))
        if not setup.checks_records:
            stack.enter_context(feeding(host, setup.feeds))
        output = OutputBuffer(OUTPUT_BYTES_MAX)
        instances = Instances(cluster, setup.command, setup.templates, output)
        testbed = stack.enter_context(open_testbed(host, client, instances, setup.finite_feeds, setup.time_limit_s))
        run = Watch(setup, plan, testbed, cluster_started_ms, interrupted).run()
    return replace(run, output=output.take_text())
