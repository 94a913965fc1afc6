"""Programming exercises: their files, a learner's folder, and the results of a check. :mod:`kafkalab.learn.grading` runs the checks. Start
at exercise.py.
"""
