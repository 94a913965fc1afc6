"""The events and gauges that no node reports: what KafkaLab has found out about applications, and about what runs beside the nodes.

They travel through the same hub as the nodes' telemetry. Start at findings.py and applications.py. Recordings store the names of these
classes and their fields.
"""
