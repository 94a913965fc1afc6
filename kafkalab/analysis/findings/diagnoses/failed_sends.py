"""Reports the records that failed inside a producer, which only the producer's own metrics show."""

from typing import Final

from kafkalab.analysis.applications.state import TrackedClient
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis, client_key
from kafkalab.common.texts import joined, translatable


class FailedInClient(OutcomeDiagnosis):
    """Detects a producer that rejects records before they are sent. It is a hint, because the application may handle the error."""

    kind = "failed-in-client"
    lesson = "batches"
    title = translatable("Records failed in the client")
    advice = translatable("Pass a callback to send(), or wait for its result, and log the exception. It gives the reason.")
    severity = "hint"

    def review(self) -> None:
        for application in self.cluster.applications.active:
            if application.failed_sends.last_own_ms > self.cleared_ms:
                for client in application.clients():
                    self._examine(client)

    def _examine(self, client: TrackedClient) -> None:
        failed = client.failed_sends
        key = client_key(client)
        before = self.findings.get((key, ""))
        if failed.last_own_ms <= (self.cleared_ms if before is None else before.last_ms):
            return
        if failed.own == 1:
            count = translatable("1 record failed inside {client}, and never reached a broker.").format(client=key)
        else:
            count = translatable("{count:,} records failed inside {client}, and never reached a broker.")
            count = count.format(client=key, count=failed.own)
        reasons = translatable(
            "The usual reasons are a record larger than max.request.size, and no metadata or buffer space within max.block.ms."
        )
        self.report(key, joined((count, reasons), " "))


DIAGNOSES: Final = (FailedInClient,)
