"""The ``kafkalab`` command, and Kafka's own tools in ``tools``. Start at main.py, which declares every command.

This file imports nothing, because Typer takes longer to load than most of the tools take to run.

README.md has the details.
"""
