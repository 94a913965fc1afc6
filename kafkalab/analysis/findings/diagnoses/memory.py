"""Reports the containers that were killed for lack of memory."""

from typing import Final

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.common.texts import translatable


class OutOfMemory(OutcomeDiagnosis):
    """Reports an application's latest such exit. It lasts while nothing runs, and for a while after a restart."""

    kind = "out-of-memory"
    title = translatable("Container ran out of memory")
    advice = translatable(
        "Raise the service's memory limit, or give Docker more memory. Also check whether the program leaks memory or buffers too many "
        "records."
    )
    assumes_poll_loop = False

    def still_holds(self, finding: Finding) -> bool:
        application = self.cluster.applications.by_name.get(finding.application)
        return application is not None and application.latest.ran_out_of_memory

    def review(self) -> None:
        for application in self.cluster.applications.active:
            killed = [instance for instance in application.instances if instance.ran_out_of_memory]
            instance = max(killed, key=lambda instance: instance.last_ms, default=None)
            if instance is None:
                continue
            client = Client(application.name, "")
            before = self.findings.get((client, ""))
            if instance.last_ms > (self.cleared_ms if before is None else before.last_ms):
                text = translatable("The container {container} ran out of memory, and was killed with status {status}.")
                self.report(client, text.format(container=instance.id, status=instance.exit_status), instances=(instance.id,))


DIAGNOSES: Final = (OutOfMemory,)
