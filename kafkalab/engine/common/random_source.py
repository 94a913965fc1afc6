"""The type of random number generator that engine components receive. Tests and the simulator pass in a seeded generator."""

from random import Random

__all__ = ["Random"]
