"""The interface that other features use to access lessons without importing the lessons page."""

from typing import Final

from kafkalab.ui.bridge.course import LessonCourse
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import LinkLabel

LEARN: Final = "Learn"
"""The page's identifier, which is stored in settings files."""
LESSONS: Final = "lessons"
MYSTERIES: Final = "mysteries"
EXERCISES: Final = "exercises"
PUZZLES: Final = "puzzles"
FOLDER: Final = "folder"
"""The five constants above identify the tabs on the Learn page."""


def lessons_of(context: WindowContext) -> LessonCourse:
    """Return the lessons available in a window. No lessons are available while the window shows a recording."""
    return context.findChild(LessonCourse) or LessonCourse(context.settings, context, is_offered=context.has_cluster)


def lesson_links(context: WindowContext, lesson_id: str) -> list[LinkLabel]:
    """Return a link that opens a lesson, or none if the lesson is unavailable or already open."""
    course = lessons_of(context)
    if not course.leads_to(lesson_id):
        return []
    link = LinkLabel(tr("Open the lesson"))
    link.setToolTip(visible_lines(course.title_of(lesson_id)))
    link.clicked.connect(lambda: course.open(lesson_id))
    return [link]
