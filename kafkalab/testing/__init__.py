"""Clusters for the tests of other programs. pytest loads :mod:`kafkalab.testing.plugin` through an entry point."""
