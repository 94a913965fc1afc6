"""``kafkalab audit``: runs an application under each standard fault, and checks that it recovers without losing records. Start at
auditor.py.
"""
