"""Delivers an application's records step by step. The brokers' part is :mod:`kafkalab.engine.broker.step_gates`. Start at stepper.py."""
