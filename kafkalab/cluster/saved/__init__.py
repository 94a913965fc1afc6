"""The app's saved clusters. A saved cluster is either a local data directory with its options, or the address of an external cluster. Start
at library.py.
"""
