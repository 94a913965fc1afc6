"""Options for a cluster's control API."""

from dataclasses import dataclass, field

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.common.endpoints import LOCALHOST
from kafkalab.common.texts import translatable


@dataclass(frozen=True, slots=True, kw_only=True)
class ControlOptions:
    """Options that determine the control API's address and how the cluster appears in ``kafkalab ps``.

    :raises HostError: if the port is invalid.
    """

    host: str = LOCALHOST
    port: int = 0
    """The port to listen on, or 0 to pick a free port."""
    name: str = ""
    """The name under which ``kafkalab ps`` lists the cluster. Defaults to the value of ``source``."""
    source: str = field(default="app", compare=False)
    """How the cluster was started: the name of a ``kafkalab`` subcommand, or ``python`` for the Python API."""

    def __post_init__(self) -> None:
        check_port(self.port)


def check_port(port: int) -> None:
    """Raise :class:`HostError` if the port is not valid for a server. Port 0 is allowed, and means that a free port is picked."""
    if not 0 <= port <= PORT_MAX:
        raise HostError(translatable("The port must be a number from 0 to {most}.").format(most=PORT_MAX))
