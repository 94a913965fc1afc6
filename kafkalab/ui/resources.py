"""The window's way to the folder ``resources``."""

from kafkalab.engine.common.resources import resources_dir

__all__ = ["resources_dir"]
