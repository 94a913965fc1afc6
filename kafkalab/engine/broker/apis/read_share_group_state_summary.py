"""ReadShareGroupStateSummary, versions 0 and 1: lets a group coordinator read a share group's start offsets (KIP-932).

v1 adds the number of completed records after the start offset, which is used to compute the lag (KIP-1226).
"""

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.share_states import error_response as error_response
from kafkalab.engine.broker.share_states import handle as handle
from kafkalab.engine.common.acls import AclOperation

authorize = on_cluster(AclOperation.CLUSTER_ACTION)
