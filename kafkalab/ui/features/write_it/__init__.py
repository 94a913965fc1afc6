"""The panel of a programming exercise, and the replay of a failed check. :mod:`kafkalab.ui.app.open_exercise` adds them to windows. Start
at panel.py.
"""
