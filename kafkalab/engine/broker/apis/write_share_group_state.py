"""WriteShareGroupState, versions 0 and 1: a leader stores what a share group has done with records (KIP-932).

v1 adds how many records after the start offset are done with, for the lag (KIP-1226).
"""

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.share_states import error_response as error_response
from kafkalab.engine.broker.share_states import handle as handle
from kafkalab.engine.common.acls import AclOperation

authorize = on_cluster(AclOperation.CLUSTER_ACTION)
