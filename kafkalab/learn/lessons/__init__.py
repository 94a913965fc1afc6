"""Interactive lessons that run on a real cluster. A lesson guides the learner and checks the cluster's state. This package does not depend
on Qt. Start at lesson.py.
"""
