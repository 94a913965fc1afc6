"""Runs the scenarios from ``kafkalab scenario`` in the simulator, and replays their recordings step by step. Start at feature.py."""
