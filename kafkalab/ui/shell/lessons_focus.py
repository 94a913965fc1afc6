"""What other features may ask of the lessons, without loading their page."""

from __future__ import annotations

from typing import Final

from kafkalab.ui.bridge.course import LessonCourse
from kafkalab.ui.shell.context import WindowContext

LEARN: Final = "Learn"
"""The key of the place. Settings files contain it."""
LESSONS: Final = "lessons"
MYSTERIES: Final = "mysteries"
FOLDER: Final = "folder"
"""These three are the keys of its tabs."""


def lessons_of(context: WindowContext) -> LessonCourse:
    """The lessons that a window offers. That of a recording offers none."""
    return context.findChild(LessonCourse) or LessonCourse(context.settings, context, is_offered=context.has_cluster)
