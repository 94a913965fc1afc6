"""Names the rule that is holding up an application, so that neither the application nor a record is blamed."""

from typing import Final

from kafkalab.analysis.applications.faults import RuleStreak
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.telemetry.findings import QuickFix
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.levels import RulesKey


class InjectedFault(ClientDiagnosis):
    """Reports a rule for as long as it holds up a running application, and there is a fault left to end."""

    kind = "injected-fault"
    lesson = "write-twice"
    title = translatable("Disrupted by a rule")
    advice = translatable("KafkaLab injected this fault. End it when you have seen how the application copes.")
    severity = "hint"
    lasts_ms = 0

    def review(self) -> None:
        cluster = self.cluster
        level = cluster.view.get(RulesKey())
        existing = set() if level is None else {state.id for state in level.rules}
        ended = set(self.findings)
        for application in cluster.applications.active:
            streak = cluster.faults.rule_against(application.name, cluster.now_ms) if application.is_running else None
            if streak is not None and (streak.rule_id in existing or streak.silent_node_id is not None):
                client = Client(application.name, streak.client_id)
                self._report(client, streak)
                ended.discard((client, str(streak.rule_id)))
        for client, subject in ended:
            self.resolve(client, subject)

    def _report(self, client: Client, streak: RuleStreak) -> None:
        if streak.silent_node_id is None:
            text = translatable("Rule {rule} is disrupting the {api} requests of {client}.")
            text = text.format(rule=streak.rule_id, api=streak.api, client=client)
        else:
            text = translatable(
                "Rule {rule} dropped one {api} request of {client}, or its response. The client gets no more responses from node {node} "
                "until it reconnects."
            ).format(rule=streak.rule_id, api=streak.api, client=client, node=streak.silent_node_id)
        action = QuickFix(translatable("End the fault"), "remove_rule", (("rule_id", streak.rule_id), ("disconnect", True)))
        self.report(client, text, subject=str(streak.rule_id), action=action, since_ms=streak.first_ms, instances=(streak.instance,))


DIAGNOSES: Final = (InjectedFault,)
