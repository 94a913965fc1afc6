"""Helper functions for generated tests. The app's *Copy as a test* action generates tests that import this module."""

from kafkalab.records.seeding import SeededRecord, seed, uncommitted, unfetched

__all__ = ["SeededRecord", "seed", "uncommitted", "unfetched"]
