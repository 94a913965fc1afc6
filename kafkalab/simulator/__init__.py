"""Simulates a whole cluster from a seed. The real node code runs on virtual time, with an in-memory network and disks. Start at run.py.

The simulator does not use the real clock, OS randomness or OS scheduling, so the result depends only on the seed.
"""
