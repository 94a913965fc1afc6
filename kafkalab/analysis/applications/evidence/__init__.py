"""Relates what comes from inside an application to the model: its runs, exceptions and stack samples. Text explains, and never decides.
Start at linker.py.
"""
