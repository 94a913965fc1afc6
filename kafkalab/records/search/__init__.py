"""Compiles a search filter to a predicate that tests records. This package also builds quick checks that inspect the raw bytes, so that
non-matching records can be skipped without being parsed. Start at filters.py.
"""
