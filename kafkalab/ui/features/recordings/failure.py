"""When the user opens a failed test's recording, this module shows the application that was involved in the failure."""

from kafkalab.analysis.telemetry.ledger import GROUP_KINDS, PRODUCER_KINDS
from kafkalab.analysis.telemetry.recorded import FailureNoted
from kafkalab.analysis.wording import words_of
from kafkalab.engine.telemetry.rules import RuleHit
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.application_errors import last_error
from kafkalab.ui.model.listings.findings import of_application
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT


def involved_application(cluster: ClusterModel) -> Application | None:
    """Return the application that was most likely involved in a test failure, based on each application's warnings and errors.

    Return None if only the cluster itself has a problem. If neither the cluster nor any application has a problem, return the application
    that ran last.
    """
    hit_by_rule = {cluster.listed_name(hit.application, instance=hit.instance) for hit in cluster.events.find(RuleHit)}

    def evidence(application: Application) -> tuple[bool, ...]:
        scope = Scope.of_application(application)
        return (
            any(finding.is_warning for finding in of_application(cluster, application.name)),
            any(cluster.ledger.troubles(scope, kind) for kind in (*PRODUCER_KINDS, *GROUP_KINDS)),
            application.name in hit_by_rule,
            last_error(cluster, application) is not None,
        )

    def rank(application: Application) -> tuple[tuple[bool, ...], bool, float]:
        # Rank KafkaLab's own clients lower, because tests often use them only to prepare or check records.
        return evidence(application), not application.name.startswith("kafkalab"), application.seen_ms

    found = max(cluster.applications.values(), key=rank, default=None)
    return found if found is not None and (any(evidence(found)) or cluster.notice is None) else None


def show_failure(context: WindowContext, file_warning: str) -> None:
    """Show the recorded failure message, along with any warning about the recording file. Also open the page of the application that was
    involved.
    """
    cluster = context.cluster
    if (application := involved_application(cluster)) is not None:
        context.stage.choose_tab(CLIENT, "summary")
        context.show_link(application.link)
    if (failure := cluster.events.latest(FailureNoted)) is not None:
        words = words_of(failure, WindowVoice(cluster.node_name))
        context.tell("\n".join((words.headline, *words.details, file_warning)).strip(), error=True)
