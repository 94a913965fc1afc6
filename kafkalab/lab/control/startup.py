"""Starts a cluster's control API. The route modules are not imported until the first client connects."""

from typing import TYPE_CHECKING

from kafkalab.lab.control.service import ControlService

if TYPE_CHECKING:
    from starlette.types import ASGIApp


def start_serving(service: ControlService) -> None:
    """Start handling requests in the background."""

    def load_app() -> ASGIApp:
        from kafkalab.lab.control.app import create_app

        return create_app(service)

    service.listener.serve(load_app)
