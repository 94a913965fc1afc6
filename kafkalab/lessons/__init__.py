"""Lessons: texts that lead a learner through a real cluster, and check its state. Nothing here knows Qt."""
