"""Copies topics, records, group offsets and ACLs from one Kafka cluster to another, connecting to both as a regular client. Start at
running.py.
"""

from kafkalab.copy.plan import CopyOptions, CopyPlan, CopyProgress
from kafkalab.copy.planning import plan_copy
from kafkalab.copy.running import CopyReport, run_copy
from kafkalab.copy.sides import CopyError, CopySide

__all__ = ["CopyError", "CopyOptions", "CopyPlan", "CopyProgress", "CopyReport", "CopySide", "plan_copy", "run_copy"]
