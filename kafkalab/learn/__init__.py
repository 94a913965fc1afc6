"""The course: ``lessons`` on a real cluster, ``puzzles`` in the simulator, and ``exercises`` with their ``grading``. It needs no Qt.

Start at lessons/lesson.py, which says what a lesson consists of.

README.md has the details.
"""
