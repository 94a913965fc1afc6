"""Reports that a Compose project's containers have lost their way to the cluster."""

from typing import Final

from kafkalab.analysis.findings.clients import CLUSTER
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.telemetry.findings import QuickFix
from kafkalab.analysis.telemetry.runs import RELAYS_RUN_ID, RunKey
from kafkalab.common.texts import translatable

RESTART_MS: Final = 3_000
"""A relay that is only being restarted is back within this time."""
_RESTORE: Final = QuickFix(translatable("Restore the relays"), "start_application", (("app", RELAYS_RUN_ID),))


class RelayLost(ClientDiagnosis):
    """Reports the relays that have failed or were replaced by the original image, as one finding."""

    kind = "relay-lost"
    title = translatable("Containers cannot reach KafkaLab")
    advice = translatable(
        "Restore the relays with kafkalab compose up -d, and use kafkalab compose instead of docker compose. Restoring removes the "
        "original containers, and does not copy the records that were written to them."
    )
    lasts_ms = 0

    def review(self) -> None:
        run = self.cluster.view.get(RunKey(RELAYS_RUN_ID))
        if run is None or run.ended_ms is None or not run.failure:
            self.resolve(CLUSTER)
        elif self.cluster.now_ms - run.ended_ms >= RESTART_MS:
            self.report(CLUSTER, run.failure, action=_RESTORE, since_ms=run.ended_ms)


DIAGNOSES: Final = (RelayLost,)
