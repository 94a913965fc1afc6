"""Copies topics, records, the offsets of groups and ACLs from one Kafka cluster to another, as a client of both."""

from __future__ import annotations

from kafkalab.copy.plan import CopyPlan, CopyWish
from kafkalab.copy.planning import plan_copy
from kafkalab.copy.running import CopyProgress, CopyReport, run_copy
from kafkalab.copy.sides import CopyError, CopySide

__all__ = ["CopyError", "CopyPlan", "CopyProgress", "CopyReport", "CopySide", "CopyWish", "plan_copy", "run_copy"]
