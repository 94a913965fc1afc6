"""Fills the Schemas page, for tests that visit every page."""

from urllib.parse import quote

from kafkalab import Lab
from kafkalab.ui.features.schemas.tab import SubjectsTab
from kafkalab.ui.model.core.links import SCHEMAS, Link
from tests.support.clients.registry_calls import RegistryCalls, record
from tests.support.window.live_window import LiveWindow


def register_versions(lab: Lab, subject: str) -> None:
    """Start the registry, and register two versions that are backward but not forward compatible."""
    lab.start_schema_registry()
    for amount in ("int", "long"):
        RegistryCalls(lab).register(quote(subject, safe=""), record(amount=amount))


def show_subject(live: LiveWindow, subject: str) -> SubjectsTab:
    """Open a subject, and wait until it has loaded."""
    live.context.show_link(Link.schema_subject(subject))
    tab = live.context.content(SCHEMAS)
    assert isinstance(tab, SubjectsTab)
    live.wait(lambda: tab.panel.name == subject and tab.panel.loaded)
    return tab
