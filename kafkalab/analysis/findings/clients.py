"""Defines how diagnostic checks identify a client, and how the client is named in findings."""

from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.capture.packing import CapturedConnection
from kafkalab.engine.telemetry.identity import fallback_name, family_of, is_custom_client_id


class Client(NamedTuple):
    """Identifies a client by its application and client id. The identity is the same across instances and restarts, so a restart does not
    create a duplicate finding.
    """

    application: str
    client_id: str

    @classmethod
    def of(cls, source: CapturedConnection | Finding) -> Client:
        """Return the client associated with a connection or a finding."""
        return cls(source.application or fallback_name(source.client_id), source.client_id)

    @property
    def family(self) -> Client:
        """A copy of this client in which the counter in the generated id is replaced by a wildcard, as in ``producer-*``. Used to group
        clients that differ only in that counter.
        """
        return Client(self.application, family_of(self.client_id))

    def __str__(self) -> str:
        """Return the application name, followed by the client id if that id was set explicitly."""
        if not is_custom_client_id(self.client_id):
            return self.application
        if self.application in (self.client_id, fallback_name(self.client_id)):
            return self.client_id
        return f"{self.application} ({self.client_id})"


CLUSTER: Final = Client("", "")
"""The placeholder client for findings that are about the cluster itself."""
