"""Lets type checkers follow this released import path. At run time, :mod:`kafkalab.compat.moved` resolves it."""

from kafkalab.host.cluster import READY_TIMEOUT_S as READY_TIMEOUT_S
from kafkalab.host.cluster import ClusterHost as ClusterHost
from kafkalab.host.cluster import LocalCluster as LocalCluster
