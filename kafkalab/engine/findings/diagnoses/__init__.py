"""The diagnoses, by family. :mod:`kafkalab.engine.findings.kinds` lists them."""
