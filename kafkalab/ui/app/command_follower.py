"""Makes the window that ``kafkalab exec --open`` starts show the command's application, and how the command ended."""

from kafkalab.analysis.telemetry.recorded import CommandExited
from kafkalab.analysis.wording import words_of
from kafkalab.ui.features.recordings.failure import involved_application
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Diagnosis, Note
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS


def follow_command(context: WindowContext) -> None:
    """Open the page of the first application that connects and, after a failure, of the application involved. The page no longer changes
    once the user has selected something else.
    """
    cluster = context.cluster
    context.show_page(CLIENTS, "all")
    selected = context.selection.link

    def show(application: Application | None) -> None:
        nonlocal selected
        # An application is renamed when its process is identified, which removes its page.
        if application is not None and (context.selection.link == selected or selected is None or not cluster.exists(selected)):
            context.stage.choose_tab(CLIENT, "summary")
            context.show_link(selected := application.link)

    def follow() -> None:
        if context.is_past:
            return
        if selected not in [application.link for application in cluster.applications.values()]:
            show(next(iter(cluster.applications.values()), None))
        if (ended := cluster.events.latest(CommandExited)) is not None:
            context.changed.disconnect(follow)
            show(involved_application(cluster) if ended.status else None)
            remark = tr("The cluster keeps running until you close this window.") if ended.status else ""
            ending, page = Diagnosis(words_of(ended, WindowVoice(cluster.node_name)).headline, remark, tone=Tone.MUTED), selected
            if page is not None and context.stage.current == CLIENT and context.selection.link == page:
                # Share the page's banner with the application's problems, which may explain the failure.
                context.page_notes[page] = Note(ended.at_ms, ending)
                context.stage.refresh_requested.emit()
            else:
                context.tell(f"{ending.headline} {remark}".strip(), error=bool(ended.status))

    context.changed.connect(follow)
