"""A one-line label for an application's status."""

from kafkalab.ui.model.core.applications import ShownStatus
from kafkalab.ui.widgets.basic import ElidedLabel, set_role


class StatusLabel(ElidedLabel):
    """Shows a status and its reason in the status's color."""

    def show_status(self, status: ShownStatus | None) -> None:
        """Show a status, or hide the label if the status is unknown."""
        self.setVisible(status is not None)
        if status is not None:
            self.set_text(status.words)
            set_role(self, status.sign.tone.value)
