"""Puzzles in which the learner is the network. They run the real engine in the simulator. Start at puzzle.py."""
