<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/engine/broker/apis/alter_partition.py</name>
    <message>
      <source>{replicas} caught up</source>
      <translation>{replicas}이(가) 따라잡음</translation>
    </message>
    <message>
      <source>{replicas} lagged behind for {ms} ms</source>
      <translation>{replicas}이(가) {ms} ms 동안 뒤처짐</translation>
    </message>
    <message>
      <source>the reassignment is complete</source>
      <translation>재할당 완료</translation>
    </message>
    <message>
      <source>the leader has recovered</source>
      <translation>리더 복구 완료</translation>
    </message>
    <message>
      <source>replicas {others} and {last}</source>
      <translation>복제본 {others}, {last}</translation>
    </message>
    <message>
      <source>replica {last}</source>
      <translation>복제본 {last}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/apis/alter_partition_reassignments.py</name>
    <message>
      <source>the partition's replicas were reassigned</source>
      <translation>복제본 재할당됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/apis/assign_replicas_to_dirs.py</name>
    <message>
      <source>broker {broker_id} reported which log directories hold its replicas</source>
      <translation>브로커 {broker_id}이(가) 복제본의 디렉터리를 보고함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/apis/broker_heartbeat.py</name>
    <message>
      <source>broker {broker_id} lost a log directory</source>
      <translation>브로커 {broker_id}이(가) 로그 디렉터리를 잃음</translation>
    </message>
    <message>
      <source>broker {broker_id} lost {count} log directories</source>
      <translation>브로커 {broker_id}이(가) 로그 디렉터리 {count}개를 잃음</translation>
    </message>
    <message>
      <source>requested by broker {broker_id}</source>
      <translation>브로커 {broker_id}의 요청</translation>
    </message>
    <message>
      <source>broker {broker_id} shut down</source>
      <translation>브로커 {broker_id} 종료됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/apis/broker_registration.py</name>
    <message>
      <source>broker {broker_id} registered again</source>
      <translation>브로커 {broker_id} 다시 등록됨</translation>
    </message>
    <message>
      <source>the broker registered again</source>
      <translation>다시 등록됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/apis/elect_leaders.py</name>
    <message>
      <source>a preferred leader election was requested</source>
      <translation>선호 리더 선출 요청됨</translation>
    </message>
    <message>
      <source>an unclean leader election was requested</source>
      <translation>언클린 선출 요청됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/apis/unregister_broker.py</name>
    <message>
      <source>broker {broker_id} was unregistered</source>
      <translation>브로커 {broker_id} 등록 해제됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/error_recorder.py</name>
    <message>
      <source>injected by rule {rule}</source>
      <translation>규칙 {rule}이(가) 주입함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/group_protocols.py</name>
    <message>
      <source>The broker's group.coordinator.rebalance.protocols does not include {protocol}. Add it, and restart the broker.</source>
      <translation>브로커의 group.coordinator.rebalance.protocols에 {protocol} 값이 없습니다. 값을 추가하고 브로커를 다시 시작하세요.</translation>
    </message>
    <message>
      <source>The {protocol} protocol needs KRaft. Complete the migration from ZooKeeper first.</source>
      <translation>{protocol} 프로토콜에는 KRaft가 필요합니다. 먼저 ZooKeeper 마이그레이션을 완료하세요.</translation>
    </message>
    <message>
      <source>This cluster has {feature}=0. To enable the {protocol} protocol, run: {command}</source>
      <translation>이 클러스터는 {feature}=0입니다. {protocol} 프로토콜을 켜려면 다음을 실행하세요: {command}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/lifecycle.py</name>
    <message>
      <source>Failed to connect to controller quorum: no controller is responding</source>
      <translation>컨트롤러 쿼럼에 연결하지 못했습니다: 응답하는 컨트롤러가 없습니다</translation>
    </message>
    <message>
      <source>the controller rejected the registration of broker {broker_id}: {error}</source>
      <translation>컨트롤러가 브로커 {broker_id}의 등록을 거부했습니다: {error}</translation>
    </message>
    <message>
      <source>this broker's previous registration has not expired yet</source>
      <translation>이 브로커의 이전 프로세스 등록이 아직 만료되지 않았습니다</translation>
    </message>
    <message>
      <source>registration with the controller failed with {error}</source>
      <translation>컨트롤러가 등록 요청에 {error} 오류로 응답했습니다</translation>
    </message>
    <message>
      <source>Start the controllers first: a broker needs a quorum with an elected leader.</source>
      <translation>컨트롤러를 먼저 시작하세요. 브로커에는 리더가 선출된 쿼럼이 필요합니다.</translation>
    </message>
    <message>
      <source>Find the denied principal in the controller's log and add it to super.users.</source>
      <translation>컨트롤러 로그에 나온 주체를 super.users에 추가하세요.</translation>
    </message>
    <message>
      <source>{reason}. Broker {broker_id} gave up after {ms} ms (initial.broker.registration.timeout.ms). {remedy}</source>
      <translation>{reason}. 브로커 {broker_id}이(가) {ms} ms 후에 포기했습니다(initial.broker.registration.timeout.ms). {remedy}</translation>
    </message>
    <message>
      <source>the broker could not notify the controllers within {ms} ms (log.dir.failure.timeout.ms) that log directory {names} had failed</source>
      <translation>로그 디렉터리 {names}의 장애를 {ms} ms 안에 컨트롤러에 알리지 못했습니다(log.dir.failure.timeout.ms)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/broker/topic_creation.py</name>
    <message>
      <source>{setting} is {factor}, but the cluster has only 1 broker</source>
      <translation>{setting}은(는) {factor}인데 클러스터의 브로커는 1개</translation>
    </message>
    <message>
      <source>{setting} is {factor}, but the cluster has only {count} brokers</source>
      <translation>{setting}은(는) {factor}인데 클러스터의 브로커는 {count}개</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/capture/zookeeper.py</name>
    <message>
      <source>session {id}</source>
      <translation>세션 {id}</translation>
    </message>
    <message>
      <source>a new session</source>
      <translation>새 세션</translation>
    </message>
    <message numerus="yes">
      <source>{n} children</source>
      <translation>
        <numerusform>자식 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>version {version}</source>
      <translation>버전 {version}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/common/config/broker_docs.py</name>
    <message>
      <source>The largest record batch that is accepted, in bytes, after compression. Topics can override it with max.message.bytes.</source>
      <translation>허용되는 레코드 배치의 최대 크기(압축 후 바이트)입니다. 토픽별로는 max.message.bytes로 설정합니다.</translation>
    </message>
    <message>
      <source>The default compression codec for topics; 'producer' keeps the codec used by the producer.</source>
      <translation>토픽의 기본 압축 코덱입니다. 'producer'는 프로듀서의 코덱을 유지합니다.</translation>
    </message>
    <message>
      <source>The maximum size of the records in a fetch response, in bytes. The first batch is returned even if it is larger.</source>
      <translation>페치 응답에 담는 레코드의 최대 바이트 수입니다. 첫 배치는 더 커도 반환됩니다.</translation>
    </message>
    <message>
      <source>The node's roles: broker, controller, or both.</source>
      <translation>노드의 역할입니다. broker, controller 또는 둘 다 지정합니다.</translation>
    </message>
    <message>
      <source>How long a broker tries to register with the controllers before it gives up and shuts down.</source>
      <translation>브로커가 컨트롤러에 등록을 시도하는 시간입니다. 이 시간이 지나면 브로커가 종료됩니다.</translation>
    </message>
    <message>
      <source>If a broker sends no heartbeat for this long, the active controller fences it and elects new leaders for its partitions.</source>
      <translation>브로커가 이 시간 동안 하트비트를 보내지 않으면 활성 컨트롤러가 브로커를 펜싱하고 해당 파티션의 새 리더를 선출합니다.</translation>
    </message>
    <message>
      <source>How often an idle active controller writes a no-op record, so that the high watermark advances; 0 turns it off.</source>
      <translation>유휴 상태의 활성 컨트롤러가 하이 워터마크를 올리기 위해 no-op 레코드를 쓰는 주기입니다. 0이면 쓰지 않습니다.</translation>
    </message>
    <message>
      <source>How long a follower can go without catching up to the leader's log end offset before it is removed from the ISR.</source>
      <translation>이 시간 동안 리더의 로그 끝 오프셋을 따라잡지 못한 팔로워는 ISR에서 제외됩니다.</translation>
    </message>
    <message>
      <source>Whether to periodically move leadership back to the preferred replica of each partition.</source>
      <translation>주기적으로 각 파티션의 리더를 선호 복제본으로 되돌립니다.</translation>
    </message>
    <message>
      <source>Whether a replica outside the ISR can be elected leader as a last resort. This restores availability but can lose records.</source>
      <translation>다른 복제본이 없을 때 ISR 밖의 복제본을 리더로 선출할지 여부입니다. 파티션은 복구되지만 메시지가 유실됩니다.</translation>
    </message>
    <message>
      <source>The replication factor of __consumer_offsets.</source>
      <translation>__consumer_offsets의 복제 계수입니다.</translation>
    </message>
    <message>
      <source>How often members of consumer groups send heartbeats.</source>
      <translation>컨슈머 그룹 멤버의 하트비트 간격입니다.</translation>
    </message>
    <message>
      <source>The minimum heartbeat interval for consumer groups.</source>
      <translation>컨슈머 그룹의 최소 하트비트 간격입니다.</translation>
    </message>
    <message>
      <source>A share group member is removed if it sends no heartbeat for this long.</source>
      <translation>이 시간 동안 하트비트를 보내지 않은 공유 그룹 멤버는 제거됩니다.</translation>
    </message>
    <message>
      <source>The minimum session timeout for share groups.</source>
      <translation>공유 그룹의 세션 시간 초과 최솟값입니다.</translation>
    </message>
    <message>
      <source>How often members of share groups send heartbeats.</source>
      <translation>공유 그룹 멤버의 하트비트 간격입니다.</translation>
    </message>
    <message>
      <source>The minimum heartbeat interval for share groups.</source>
      <translation>공유 그룹의 최소 하트비트 간격입니다.</translation>
    </message>
    <message>
      <source>The time after which a streams group member is removed if it has not sent a heartbeat.</source>
      <translation>이 시간 동안 하트비트를 보내지 않은 Streams 그룹 멤버는 제거됩니다.</translation>
    </message>
    <message>
      <source>The minimum session timeout for streams groups.</source>
      <translation>Streams 그룹의 세션 시간 초과 최솟값입니다.</translation>
    </message>
    <message>
      <source>How often members of streams groups send heartbeats.</source>
      <translation>Streams 그룹 멤버의 하트비트 간격입니다.</translation>
    </message>
    <message>
      <source>The minimum heartbeat interval for streams groups.</source>
      <translation>Streams 그룹의 최소 하트비트 간격입니다.</translation>
    </message>
    <message>
      <source>How long an empty streams group waits for more members to join before its first rebalance.</source>
      <translation>비어 있던 Streams 그룹이 첫 리밸런스 전에 다른 멤버를 기다리는 시간입니다.</translation>
    </message>
    <message>
      <source>How long cleaner threads sleep when there is nothing to do.</source>
      <translation>정리할 로그가 없을 때 클리너 스레드가 대기하는 시간입니다.</translation>
    </message>
    <message>
      <source>The age after which segments are deleted; -1 keeps them forever. log.retention.minutes and log.retention.hours are used when this is not set.</source>
      <translation>이 기간이 지난 세그먼트를 삭제합니다. -1이면 영구 보존합니다. 설정하지 않으면 log.retention.minutes와 log.retention.hours를 사용합니다.</translation>
    </message>
    <message>
      <source>The age in hours after which segments are deleted. Used if neither log.retention.ms nor log.retention.minutes is set.</source>
      <translation>세그먼트의 보존 기간(시간)입니다. log.retention.ms와 log.retention.minutes가 모두 없을 때 사용됩니다.</translation>
    </message>
    <message>
      <source>The maximum size of a partition before its oldest segments are deleted; -1 means no limit.</source>
      <translation>파티션이 이 크기를 넘으면 가장 오래된 세그먼트부터 삭제합니다. -1은 제한 없음입니다.</translation>
    </message>
    <message>
      <source>How often the broker looks for segments to delete.</source>
      <translation>브로커가 삭제할 세그먼트를 검사하는 주기입니다.</translation>
    </message>
    <message>
      <source>What happens to old segments: delete them, compact them, or both.</source>
      <translation>오래된 세그먼트의 처리 방식입니다. 삭제, 컴팩션 또는 둘 다 지정합니다.</translation>
    </message>
    <message>
      <source>The minimum number of in-sync replicas required for an acks=all write to succeed. While the ISR is below this minimum, consumers cannot read new records.</source>
      <translation>acks=all 쓰기에 필요한 ISR의 최소 복제본 수입니다. 부족하면 쓰기가 실패합니다. 새 레코드는 ISR이 이 수 이상일 때만 읽을 수 있게 됩니다.</translation>
    </message>
    <message>
      <source>How long a record stays locked after a share consumer acquires it.</source>
      <translation>공유 그룹에서 컨슈머가 획득한 레코드의 잠금이 유지되는 시간입니다.</translation>
    </message>
    <message>
      <source>The minimum record lock duration for share groups.</source>
      <translation>공유 그룹의 최소 레코드 잠금 시간입니다.</translation>
    </message>
    <message>
      <source>How long the sequence numbers of an idle producer are kept.</source>
      <translation>유휴 프로듀서의 시퀀스 번호를 보관하는 기간입니다.</translation>
    </message>
    <message>
      <source>The maximum transaction timeout that a producer can request.</source>
      <translation>프로듀서가 요청할 수 있는 트랜잭션 제한 시간의 최댓값입니다.</translation>
    </message>
    <message>
      <source>How long a controller waits for a leader or for votes before it starts an election. Random jitter of up to 100% is added.</source>
      <translation>컨트롤러가 선출을 시작하기 전에 리더나 투표를 기다리는 시간입니다. 최대 같은 길이의 무작위 시간이 더해집니다.</translation>
    </message>
    <message>
      <source>How long a follower waits for a successful fetch before it becomes a candidate. The leader resigns if it does not receive fetch requests from a majority of voters within 1.5 times this timeout.</source>
      <translation>팔로워가 후보가 되기 전에 페치 성공을 기다리는 시간입니다. 과반수가 이 시간의 1.5배 동안 페치하지 않으면 리더가 사임합니다.</translation>
    </message>
    <message>
      <source>How long a controller waits for the response to a request.</source>
      <translation>컨트롤러가 요청의 응답을 기다리는 시간입니다.</translation>
    </message>
    <message>
      <source>The ZooKeeper servers to connect to, as a comma-separated list of host:port.</source>
      <translation>연결할 주키퍼 서버입니다. 호스트:포트를 쉼표로 구분해 나열합니다.</translation>
    </message>
    <message>
      <source>A broker's session expires if ZooKeeper receives no heartbeat for this long.</source>
      <translation>주키퍼가 이 시간 동안 하트비트를 받지 못하면 브로커의 세션이 만료됩니다.</translation>
    </message>
    <message>
      <source>Enables the migration of metadata from ZooKeeper to KRaft.</source>
      <translation>주키퍼에서 KRaft로의 메타데이터 마이그레이션을 켭니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/common/config/topic_definitions.py</name>
    <message>
      <source>The cleanup policy for old segments: 'delete' removes them by age or size, and 'compact' keeps the latest record for each key. You can specify both. An empty list keeps all records.</source>
      <translation>오래된 세그먼트의 처리 방식입니다. 'delete'는 기간이나 크기에 따라 삭제하고, 'compact'는 키마다 마지막 레코드를 남깁니다. 둘 다 지정할 수 있으며, 둘 다 없으면 모두 보존합니다.</translation>
    </message>
    <message>
      <source>The compression codec for stored batches. 'producer' keeps the codec used by the producer.</source>
      <translation>로그에 저장되는 배치의 압축 코덱입니다. 'producer'는 프로듀서의 코덱을 유지합니다.</translation>
    </message>
    <message>
      <source>The compression level to use when compression.type is gzip; -1 is gzip's default.</source>
      <translation>compression.type이 gzip일 때의 압축 레벨입니다. -1은 gzip의 기본값입니다.</translation>
    </message>
    <message>
      <source>The compression level when compression.type is lz4.</source>
      <translation>compression.type이 lz4일 때의 압축 레벨입니다.</translation>
    </message>
    <message>
      <source>The compression level when compression.type is zstd.</source>
      <translation>compression.type이 zstd일 때의 압축 레벨입니다.</translation>
    </message>
    <message>
      <source>How long a compacted topic keeps tombstones. Consumers that read from the beginning need the tombstones to see which keys were deleted.</source>
      <translation>처음부터 읽는 컨슈머가 삭제를 알 수 있도록 컴팩션 토픽의 툼스톤을 보존하는 기간입니다.</translation>
    </message>
    <message>
      <source>Whether share groups can use this topic as a dead-letter queue.</source>
      <translation>공유 그룹이 이 토픽에 데드 레터를 쓸 수 있게 합니다.</translation>
    </message>
    <message>
      <source>How long a deleted segment's files stay on disk before they are removed.</source>
      <translation>삭제된 세그먼트의 파일을 디스크에서 제거하기까지의 대기 시간입니다.</translation>
    </message>
    <message>
      <source>The number of records after which the log is flushed to disk. By default, Kafka relies on replication rather than flushing for durability.</source>
      <translation>레코드가 이 개수만큼 쌓이면 로그를 디스크에 플러시합니다. 기본적으로 내구성은 복제로 확보합니다.</translation>
    </message>
    <message>
      <source>The maximum time between flushes of the log to disk. By default, flushing is left to the operating system.</source>
      <translation>로그를 디스크에 플러시하는 최대 간격입니다. 기본적으로 운영 체제가 결정합니다.</translation>
    </message>
    <message>
      <source>The replicas to throttle on the follower side during replication, as a list of partition:broker pairs, or * for all replicas.</source>
      <translation>복제 속도를 제한할 팔로워입니다. 파티션:브로커 목록이며, *는 모든 복제본입니다.</translation>
    </message>
    <message>
      <source>The number of log bytes between offset index entries. Smaller values make lookups faster but the index larger.</source>
      <translation>오프셋 인덱스 항목 사이의 로그 바이트 수입니다. 작을수록 조회가 빠르지만 인덱스가 커집니다.</translation>
    </message>
    <message>
      <source>The replicas to throttle on the leader side during replication, as a list of partition:broker pairs, or * for all replicas.</source>
      <translation>팔로워로의 복제 속도를 제한할 리더입니다. 파티션:브로커 목록이며, *는 모든 복제본입니다.</translation>
    </message>
    <message>
      <source>The maximum size of the local log when tiered storage is enabled. A value of -2 uses retention.bytes.</source>
      <translation>계층 스토리지: 브로커의 로컬 디스크에 보존할 바이트 수입니다. -2이면 retention.bytes를 따릅니다.</translation>
    </message>
    <message>
      <source>How long local segments are kept when tiered storage is enabled. A value of -2 uses retention.ms.</source>
      <translation>계층 스토리지: 브로커의 로컬 디스크에 세그먼트를 보존하는 기간입니다. -2이면 retention.ms를 따릅니다.</translation>
    </message>
    <message>
      <source>The maximum time that a record in a compacted topic can remain uncompacted.</source>
      <translation>컴팩션 토픽의 레코드가 컴팩션되지 않고 남을 수 있는 최대 시간입니다.</translation>
    </message>
    <message>
      <source>The maximum size of a single record in a compressed batch, in bytes.</source>
      <translation>압축된 배치에 담을 수 있는 레코드 하나의 최대 크기(바이트)입니다.</translation>
    </message>
    <message>
      <source>The largest record batch that is accepted, in bytes, after compression.</source>
      <translation>허용되는 레코드 배치의 최대 크기(압축 후 바이트)입니다.</translation>
    </message>
    <message>
      <source>How far a record's timestamp may be ahead of the broker's clock; records beyond that are rejected.</source>
      <translation>레코드의 타임스탬프가 브로커의 시계보다 미래일 수 있는 한도입니다. 이를 넘는 레코드는 거부됩니다.</translation>
    </message>
    <message>
      <source>How far a record's timestamp may be behind the broker's clock; older records are rejected.</source>
      <translation>레코드의 타임스탬프가 브로커의 시계보다 과거일 수 있는 한도입니다. 더 오래된 레코드는 거부됩니다.</translation>
    </message>
    <message>
      <source>Whether record timestamps are set by the producer (CreateTime) or by the leader on append (LogAppendTime).</source>
      <translation>타임스탬프를 프로듀서가 정할지(CreateTime), 리더가 로그에 추가할 때 정할지(LogAppendTime) 지정합니다.</translation>
    </message>
    <message>
      <source>A log is eligible for compaction once at least this fraction of its bytes is uncompacted.</source>
      <translation>전체 로그에서 컴팩션되지 않은 바이트가 이 비율에 이르면 컴팩션합니다.</translation>
    </message>
    <message>
      <source>The minimum time that a record in a compacted topic remains uncompacted.</source>
      <translation>컴팩션 토픽의 레코드가 컴팩션되지 않고 남는 최소 시간입니다.</translation>
    </message>
    <message>
      <source>The minimum number of in-sync replicas required for an acks=all write. While the ISR is below this minimum, such writes fail with NOT_ENOUGH_REPLICAS and consumers cannot read new records.</source>
      <translation>acks=all 쓰기에 필요한 ISR의 최소 복제본 수입니다. 부족하면 NOT_ENOUGH_REPLICAS로 실패합니다. 새 레코드는 ISR이 이 수 이상일 때만 읽을 수 있게 됩니다.</translation>
    </message>
    <message>
      <source>Allocate a segment's full size on disk when it is created.</source>
      <translation>세그먼트를 생성할 때 전체 크기를 디스크에 미리 할당합니다.</translation>
    </message>
    <message>
      <source>A segment is copied to remote storage once this many bytes of newer data have been written to the log.</source>
      <translation>계층 스토리지: 세그먼트 뒤에 이 바이트 수만큼 기록되면 세그먼트를 복사합니다.</translation>
    </message>
    <message>
      <source>The age at which a segment is copied to remote storage.</source>
      <translation>계층 스토리지: 이 시간이 지난 세그먼트를 복사합니다.</translation>
    </message>
    <message>
      <source>Whether to stop copying new segments to remote storage.</source>
      <translation>계층 스토리지: 새 세그먼트를 원격 저장소로 복사하지 않습니다.</translation>
    </message>
    <message>
      <source>Whether to delete the topic's remote segments when its tiered storage is disabled.</source>
      <translation>토픽의 계층 스토리지를 끌 때 원격 저장소의 세그먼트를 삭제합니다.</translation>
    </message>
    <message>
      <source>Whether to store the topic's old segments in remote storage (tiered storage).</source>
      <translation>토픽의 오래된 세그먼트를 원격 저장소에 보관합니다(계층 스토리지).</translation>
    </message>
    <message>
      <source>The maximum size of each partition before its oldest segments are deleted. A value of -1 means no limit.</source>
      <translation>파티션이 이 크기를 넘으면 가장 오래된 세그먼트부터 삭제합니다. -1은 제한 없음입니다. 파티션별로 적용됩니다.</translation>
    </message>
    <message>
      <source>The age after which segments are deleted; -1 keeps them forever.</source>
      <translation>이 기간이 지난 세그먼트를 삭제합니다. -1이면 영구 보존합니다.</translation>
    </message>
    <message>
      <source>The maximum size of a segment before a new one is rolled. Deletion and compaction apply to whole segments and skip the active segment.</source>
      <translation>이 크기에 이르면 새 세그먼트로 교체합니다. 삭제와 컴팩션은 세그먼트 단위로 동작하며 활성 세그먼트는 제외됩니다.</translation>
    </message>
    <message>
      <source>The maximum size of a segment's offset index. A new segment is rolled when the index is full.</source>
      <translation>세그먼트의 오프셋 인덱스 최대 크기입니다. 인덱스가 가득 차면 새 세그먼트로 교체합니다.</translation>
    </message>
    <message>
      <source>The maximum random jitter subtracted from segment.ms, so that segments do not all roll at the same time.</source>
      <translation>세그먼트가 한꺼번에 교체되지 않도록 segment.ms에서 빼는 무작위 지터의 최댓값입니다.</translation>
    </message>
    <message>
      <source>The time after which a new segment is rolled, even if the active segment is not full.</source>
      <translation>활성 세그먼트가 가득 차지 않아도 이 시간이 지나면 새 세그먼트로 교체합니다.</translation>
    </message>
    <message>
      <source>Whether a replica outside the ISR can be elected leader as a last resort, even though records may be lost.</source>
      <translation>다른 복제본이 없을 때 ISR 밖의 복제본을 리더로 선출할지 여부입니다. 파티션은 복구되지만 메시지가 유실됩니다.</translation>
    </message>
    <message>
      <source>For testing only. Same as segment.bytes, but allows sizes below the usual minimum.</source>
      <translation>하한이 없는 테스트용 segment.bytes입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/common/topic_names.py</name>
    <message>
      <source>Topic name is invalid: it has {length} characters, but the Windows path length limit allows only {limit} in this data directory. Enable long paths in Windows, or choose a directory with a shorter path</source>
      <translation>토픽 이름이 {length}자인데 이 데이터 디렉터리 아래의 Windows 경로에는 {limit}자까지만 쓸 수 있습니다. Windows에서 긴 경로를 허용하거나 경로가 더 짧은 디렉터리를 선택하세요</translation>
    </message>
    <message>
      <source>Topic name is invalid: '{name}' is a reserved device name on Windows</source>
      <translation>Windows는 '{name}'(으)로 시작하는 파일 이름을 장치용으로 예약하므로 토픽 이름으로 쓸 수 없습니다</translation>
    </message>
    <message>
      <source>Topic name is invalid: the empty string is not allowed</source>
      <translation>토픽 이름은 비워 둘 수 없습니다</translation>
    </message>
    <message>
      <source>Topic name is invalid: '{name}' is not allowed</source>
      <translation>토픽 이름으로 쓸 수 없습니다: {name}</translation>
    </message>
    <message>
      <source>Topic name is invalid: the length of '{name}' is longer than the max allowed length {limit}</source>
      <translation>토픽 이름은 최대 {limit}자입니다: {name}</translation>
    </message>
    <message>
      <source>Topic name is invalid: '{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'</source>
      <translation>토픽 이름에는 영문자, 숫자, '.', '_', '-'만 쓸 수 있습니다: {name}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/controller/brokers.py</name>
    <message>
      <source>controlled shutdown</source>
      <translation>정상 종료</translation>
    </message>
    <message>
      <source>broker {broker_id} was fenced</source>
      <translation>브로커 {broker_id} 펜싱됨</translation>
    </message>
    <message>
      <source>broker {broker_id} was unfenced</source>
      <translation>브로커 {broker_id} 펜싱 해제됨</translation>
    </message>
    <message>
      <source>broker {broker_id} is shutting down</source>
      <translation>브로커 {broker_id} 종료 중</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/controller/controller.py</name>
    <message>
      <source>unclean leader election was enabled</source>
      <translation>언클린 선출 허용됨</translation>
    </message>
    <message>
      <source>it is down, and fast mode does not wait for its session to expire</source>
      <translation>브로커가 중단되었고, 빠른 모드는 세션 만료를 기다리지 않음</translation>
    </message>
    <message>
      <source>no heartbeat for {ms} ms (broker.session.timeout.ms)</source>
      <translation>{ms} ms 동안 하트비트 없음(broker.session.timeout.ms)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/controller/periodic.py</name>
    <message>
      <source>leadership returned to the preferred replica</source>
      <translation>선호 복제본이 다시 리더가 됨</translation>
    </message>
    <message>
      <source>the topic allows unclean leader election</source>
      <translation>토픽이 언클린 리더 선출을 허용함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/all_groups.py</name>
    <message>
      <source>KafkaLab removed the member because its process had exited</source>
      <translation>프로세스가 종료되어 KafkaLab이 멤버를 제거함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/consumer/classic_members.py</name>
    <message>
      <source>member {member} rejoined with the classic protocol</source>
      <translation>멤버 {member} 복귀(classic 프로토콜)</translation>
    </message>
    <message>
      <source>did not send a SyncGroup request within {ms} ms</source>
      <translation>{ms} ms 동안 SyncGroup을 보내지 않음</translation>
    </message>
    <message>
      <source>member {member} joined</source>
      <translation>멤버 {member} 참여</translation>
    </message>
    <message>
      <source>member {member} left</source>
      <translation>멤버 {member} 탈퇴</translation>
    </message>
    <message>
      <source>did not rejoin within {ms} ms</source>
      <translation>{ms} ms 안에 다시 참여하지 않음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/consumer/groups.py</name>
    <message>
      <source>member {member} joined</source>
      <translation>멤버 {member} 참여</translation>
    </message>
    <message>
      <source>member {member} changed its subscription</source>
      <translation>멤버 {member}의 구독 변경</translation>
    </message>
    <message>
      <source>the subscribed topics changed</source>
      <translation>구독 토픽 변경됨</translation>
    </message>
    <message>
      <source>the regex subscription now matches different topics</source>
      <translation>정규식과 일치하는 토픽 변경됨</translation>
    </message>
    <message>
      <source>member {member} left</source>
      <translation>멤버 {member} 탈퇴</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/epochs/groups.py</name>
    <message>
      <source>replaced by a classic group</source>
      <translation>classic 그룹으로 대체됨</translation>
    </message>
    <message>
      <source>no heartbeat for {span}</source>
      <translation>{span} 동안 하트비트 없음</translation>
    </message>
    <message>
      <source>did not revoke its partitions within {span}</source>
      <translation>{span} 안에 파티션을 반납하지 않음</translation>
    </message>
    <message>
      <source>member {member}: {reason}</source>
      <translation>멤버 {member}: {reason}</translation>
    </message>
    <message>
      <source>a rule forced the session to expire</source>
      <translation>규칙이 세션을 만료시킴</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/epochs/telemetry.py</name>
    <message>
      <source>all members received their assignments</source>
      <translation>모든 멤버가 할당을 받음</translation>
    </message>
    <message>
      <source>the target assignment for epoch {epoch} was computed</source>
      <translation>에포크 {epoch}의 목표 할당 계산됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/rebalance.py</name>
    <message>
      <source>{cause} ({note})</source>
      <translation>{cause}({note})</translation>
    </message>
    <message>
      <source>leader {member} assigned the partitions</source>
      <translation>리더 {member}의 파티션 할당 완료</translation>
    </message>
    <message>
      <source>the group is larger than group.max.size</source>
      <translation>그룹이 group.max.size보다 큼</translation>
    </message>
    <message>
      <source>member {member} rejoined</source>
      <translation>멤버 {member} 재참여</translation>
    </message>
    <message>
      <source>leader {member} requested a rebalance</source>
      <translation>리더 {member}의 리밸런스 요청</translation>
    </message>
    <message>
      <source>member {member} changed its subscription</source>
      <translation>멤버 {member}의 구독 변경</translation>
    </message>
    <message>
      <source>member {member} joined</source>
      <translation>멤버 {member} 참여</translation>
    </message>
    <message>
      <source>another process joined with the instance id {instance_id}</source>
      <translation>다른 프로세스가 인스턴스 ID {instance_id}(으)로 참여</translation>
    </message>
    <message>
      <source>static member {member} rejoined with a different protocol</source>
      <translation>정적 멤버 {member} 복귀(다른 프로토콜)</translation>
    </message>
    <message>
      <source>static member {member} rejoined</source>
      <translation>정적 멤버 {member} 복귀</translation>
    </message>
    <message>
      <source>the member did not rejoin before the rebalance timeout</source>
      <translation>리밸런스 제한 시간 안에 다시 참여하지 않음</translation>
    </message>
    <message>
      <source>no members remain</source>
      <translation>마지막 멤버가 떠남</translation>
    </message>
    <message>
      <source>{members} did not join in time</source>
      <translation>{members}: 제때 참여하지 않음</translation>
    </message>
    <message>
      <source>all members joined</source>
      <translation>모든 멤버 참여</translation>
    </message>
    <message>
      <source>the assignment could not be stored ({error})</source>
      <translation>할당을 저장하지 못함({error})</translation>
    </message>
    <message>
      <source>did not send a SyncGroup request within {span}</source>
      <translation>{span} 동안 SyncGroup 없음</translation>
    </message>
    <message>
      <source>{members} did not send a SyncGroup request within {span}</source>
      <translation>{members}: {span} 동안 SyncGroup 없음</translation>
    </message>
    <message>
      <source>member {member} left</source>
      <translation>멤버 {member} 탈퇴</translation>
    </message>
    <message>
      <source>the member left the group</source>
      <translation>나감</translation>
    </message>
    <message>
      <source>member {member}: {reason}</source>
      <translation>멤버 {member}: {reason}</translation>
    </message>
    <message>
      <source>no heartbeat for {span}</source>
      <translation>{span} 동안 하트비트 없음</translation>
    </message>
    <message>
      <source>member {member}: no heartbeat for {span}</source>
      <translation>멤버 {member}: {span} 동안 하트비트 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/shard.py</name>
    <message>
      <source>the group's offsets expired</source>
      <translation>오프셋 만료됨</translation>
    </message>
    <message>
      <source>the group has no members and no committed offsets</source>
      <translation>멤버도 커밋된 오프셋도 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/share/groups.py</name>
    <message>
      <source>member {member} left</source>
      <translation>멤버 {member} 탈퇴</translation>
    </message>
    <message>
      <source>the subscribed topics changed</source>
      <translation>구독 토픽 변경됨</translation>
    </message>
    <message>
      <source>member {member} joined</source>
      <translation>멤버 {member} 참여</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/coordinator/group/streams/groups.py</name>
    <message>
      <source>member {member} joined</source>
      <translation>멤버 {member} 참여</translation>
    </message>
    <message>
      <source>the topology's topics or the group's configs changed</source>
      <translation>토폴로지의 토픽 또는 그룹 설정이 바뀜</translation>
    </message>
    <message>
      <source>member {member} left</source>
      <translation>멤버 {member} 탈퇴</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/faults/held_fields.py</name>
    <message>
      <source>The request has more than one field named {name}. Specify a path, such as {path}.</source>
      <translation>요청에 {name}이(가) 여러 번 있습니다. {path} 같은 경로를 지정하세요.</translation>
    </message>
    <message>
      <source>The request has no editable fields.</source>
      <translation>요청에 편집할 수 있는 필드가 없습니다.</translation>
    </message>
    <message>
      <source>The request has no editable field '{name}'. Did you mean {nearest}?</source>
      <translation>요청에 편집할 수 있는 '{name}' 필드가 없습니다. 혹시 {nearest}인가요?</translation>
    </message>
    <message>
      <source>{name} must be true or false, not {value}.</source>
      <translation>{name}은(는) true 또는 false여야 합니다. 입력한 값: {value}.</translation>
    </message>
    <message>
      <source>{name} must be a string, not {value}.</source>
      <translation>{name}은(는) 텍스트여야 합니다. 입력한 값: {value}.</translation>
    </message>
    <message>
      <source>{name} must not exceed {size} bytes.</source>
      <translation>{name}은(는) 최대 {size}바이트입니다.</translation>
    </message>
    <message>
      <source>You cannot change acks to or from 0, because the client expects a response only when acks is not 0. Use {nearest} instead.</source>
      <translation>acks는 클라이언트가 응답을 기다릴지를 정하므로 0으로 바꾸거나 0에서 바꿀 수 없습니다. 대신 {nearest}을(를) 사용하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/faults/rule_checks.py</name>
    <message>
      <source>A rule must specify exactly one of: error, delay_ms, throttle_ms, drop, close, corrupt, hold, expire, fence.</source>
      <translation>규칙에는 error, delay_ms, throttle_ms, drop, close, corrupt, hold, expire, fence 중 정확히 하나가 필요합니다.</translation>
    </message>
    <message>
      <source>after_work can only be used with error, delay_ms or close.</source>
      <translation>after_work는 error, delay_ms, close하고만 함께 쓸 수 있습니다.</translation>
    </message>
    <message>
      <source>Rules do not apply to KafkaLab's internal client {client}.</source>
      <translation>규칙은 KafkaLab 내부 클라이언트 {client}에 적용되지 않습니다.</translation>
    </message>
    <message>
      <source>No API supports this combination of effect and conditions.</source>
      <translation>이 효과와 조건을 모두 갖춘 API가 없습니다.</translation>
    </message>
    <message>
      <source>A rule cannot return {error}. Did you mean {nearest}?</source>
      <translation>규칙으로 {error}을(를) 반환할 수 없습니다. 혹시 {nearest}인가요?</translation>
    </message>
    <message>
      <source>{api} cannot return {error}. Did you mean {nearest}? Valid errors: {errors}.</source>
      <translation>{api}은(는) {error}을(를) 반환할 수 없습니다. 혹시 {nearest}인가요? 전체: {errors}.</translation>
    </message>
    <message>
      <source>{name} must be a whole number, not {value}.</source>
      <translation>{name}은(는) 정수여야 합니다. 입력한 값: {value}.</translation>
    </message>
    <message>
      <source>{name} must be a number, not {value}.</source>
      <translation>{name}은(는) 숫자여야 합니다. 입력한 값: {value}.</translation>
    </message>
    <message>
      <source>{name} must be between {low} and {high}, but got {value}. The closest valid value is {nearest}.</source>
      <translation>{name}은(는) {low}부터 {high}까지여야 합니다. 입력한 값: {value}. 가장 가까운 값은 {nearest}입니다.</translation>
    </message>
    <message>
      <source>{name} must be true or false, not {value}.</source>
      <translation>{name}은(는) true 또는 false여야 합니다. 입력한 값: {value}.</translation>
    </message>
    <message>
      <source>{name} must be a string, not {value}.</source>
      <translation>{name}은(는) 텍스트여야 합니다. 입력한 값: {value}.</translation>
    </message>
    <message>
      <source>drop must be 'request' or 'response', not '{value}'. Did you mean {nearest}?</source>
      <translation>drop은 'request' 또는 'response'여야 합니다. 입력한 값: '{value}'. 혹시 {nearest}인가요?</translation>
    </message>
    <message>
      <source>Rules do not apply to {api}. Inject a network fault on the link to the controller instead.</source>
      <translation>{api}에는 규칙이 적용되지 않습니다. 대신 컨트롤러와의 링크에 네트워크 장애를 주입하세요.</translation>
    </message>
    <message>
      <source>Rules do not apply to authentication requests.</source>
      <translation>규칙은 인증 요청에 적용되지 않습니다.</translation>
    </message>
    <message>
      <source>KafkaLab does not support {api}.</source>
      <translation>KafkaLab은 {api}을(를) 지원하지 않습니다.</translation>
    </message>
    <message>
      <source>Only cluster nodes send {api} requests. Set from_nodes to apply the rule to requests from nodes.</source>
      <translation>{api}은(는) 노드만 보냅니다. 노드의 요청에 적용하려면 from_nodes를 추가하세요.</translation>
    </message>
    <message>
      <source>{effect} only applies to {apis}, not to {api}.</source>
      <translation>{effect}은(는) {apis}에만 쓸 수 있고 {api}에는 쓸 수 없습니다.</translation>
    </message>
    <message>
      <source>{api} requests cannot be matched by {name}. Use one of: {choices}.</source>
      <translation>{api} 요청에는 {name}이(가) 없습니다. 쓸 수 있는 조건: {choices}.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/log/files/partition_metadata.py</name>
    <message>
      <source>{error}. This replica will remain offline. Copy the file from another replica or a backup, then restart the broker.</source>
      <translation>{error}. 이 복제본은 오프라인 상태로 유지됩니다. 다른 복제본이나 백업에서 파일을 복사한 뒤 재시작하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/log/manager/log_checkpoints.py</name>
    <message>
      <source>{error}. Delete this file and restart. The broker will rebuild it.</source>
      <translation>{error}. 이 파일을 삭제하고 재시작하세요. 브로커가 파일을 다시 만듭니다.</translation>
    </message>
    <message>
      <source>{error}. Restore or delete this file, then restart. If you delete the file, previously deleted records may become readable again.</source>
      <translation>{error}. 이 파일을 복원하거나 삭제하고 재시작하세요. 파일이 없으면 삭제된 레코드가 다시 읽힐 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/log/partition/log_files.py</name>
    <message>
      <source>{path}: {reason}. This replica will remain offline. Restore the replica's directory or move it out of the log directory, then restart the broker.</source>
      <translation>{path}: {reason}. 이 복제본은 오프라인 상태로 유지됩니다. 디렉터리를 복원하거나 로그 디렉터리 밖으로 옮긴 뒤 재시작하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/log/partition/message_formats.py</name>
    <message>
      <source>{path} contains records in message format {magic} at byte {position}. KafkaLab reads only format 2, so this replica will remain offline. The records have not been modified. Use Apache Kafka to read them or to copy them to a new topic.</source>
      <translation>{path}의 {position}바이트 위치에 메시지 형식 {magic}의 레코드가 있습니다. KafkaLab은 형식 2만 읽으므로 이 복제본은 오프라인 상태로 유지되며 레코드는 변경되지 않습니다. Apache Kafka로 읽거나 새 토픽으로 복사하세요.</translation>
    </message>
    <message>
      <source>{path} contains an unknown message format ({magic}) at byte {position}, so this replica will remain offline. Its records have not been modified. To read them, use the Kafka version that wrote them.</source>
      <translation>{path}의 {position}바이트 위치에 알 수 없는 메시지 형식 {magic}의 레코드가 있어 이 복제본은 오프라인 상태로 유지되며 레코드는 변경되지 않습니다. 이 레코드를 기록한 Kafka 버전을 사용하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/log/partition/retention.py</name>
    <message>
      <source>log start offset</source>
      <translation>로그 시작 오프셋</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/protocol/names.py</name>
    <message>
      <source>Unknown API '{name}'. Did you mean {nearest}?</source>
      <translation>'{name}' API는 없습니다. 혹시 {nearest}인가요?</translation>
    </message>
    <message>
      <source>Unknown error name '{name}'. Did you mean {nearest}?</source>
      <translation>'{name}' 오류는 없습니다. 혹시 {nearest}인가요?</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/protocol/releases.py</name>
    <message>
      <source>Unsupported Kafka version '{text}'. Did you mean {nearest}? Supported versions: {names}, 3.x and 4.x.</source>
      <translation>지원하지 않는 Kafka 버전입니다: '{text}'. {nearest} 버전을 찾으셨나요? 지원 버전: {names}, 3.x, 4.x.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/commits.py</name>
    <message>
      <source>the metadata log cannot be decoded after offset {offset}: {reason}</source>
      <translation>오프셋 {offset} 이후의 메타데이터 로그를 디코딩할 수 없습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/election_requests.py</name>
    <message>
      <source>controller {node_id} started an election</source>
      <translation>컨트롤러 {node_id}이(가) 선출을 시작함</translation>
    </message>
    <message>
      <source>this node voted for controller {node_id}</source>
      <translation>컨트롤러 {node_id}에 투표함</translation>
    </message>
    <message>
      <source>controller {node_id} was elected</source>
      <translation>컨트롤러 {node_id} 선출됨</translation>
    </message>
    <message>
      <source>controller {node_id} was the leader</source>
      <translation>컨트롤러 {node_id}이(가) 리더였음</translation>
    </message>
    <message>
      <source>controller {node_id} resigned</source>
      <translation>컨트롤러 {node_id} 사임</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/elections.py</name>
    <message>
      <source>no leader is known</source>
      <translation>알려진 리더 없음</translation>
    </message>
    <message>
      <source>this node resigned in the previous epoch</source>
      <translation>이전 에포크에서 사임함</translation>
    </message>
    <message>
      <source>no fetch response from controller {node_id} for {ms} ms</source>
      <translation>컨트롤러 {node_id}이(가) {ms} ms 동안 페치에 응답하지 않음</translation>
    </message>
    <message>
      <source>the leader is not responding</source>
      <translation>리더 응답 없음</translation>
    </message>
    <message>
      <source>controllers {ids} voted for this node</source>
      <translation>컨트롤러 {ids} 찬성</translation>
    </message>
    <message>
      <source>retry after a round of votes without a majority</source>
      <translation>과반수를 얻지 못한 투표 뒤의 재시도</translation>
    </message>
    <message>
      <source>this node did not win a majority of pre-votes</source>
      <translation>사전 투표에서 과반 득표 실패</translation>
    </message>
    <message>
      <source>retry after a round of pre-votes without a majority</source>
      <translation>과반수를 얻지 못한 사전 투표 뒤의 재시도</translation>
    </message>
    <message>
      <source>a voter does not support pre-votes</source>
      <translation>사전 투표를 지원하지 않는 투표자가 있음</translation>
    </message>
    <message>
      <source>reported in a vote response from controller {node_id}</source>
      <translation>컨트롤러 {node_id}의 투표 응답으로 확인</translation>
    </message>
    <message>
      <source>this node received pre-votes from controllers {ids}</source>
      <translation>사전 투표에서 컨트롤러 {ids} 찬성</translation>
    </message>
    <message>
      <source>this node's pre-vote request was rejected</source>
      <translation>사전 투표 거부됨</translation>
    </message>
    <message>
      <source>the current leader is still alive</source>
      <translation>리더가 살아 있음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/fetcher.py</name>
    <message>
      <source>reported in a fetch response</source>
      <translation>페치 응답으로 확인</translation>
    </message>
    <message>
      <source>controller {leader_id} (the leader in epoch {epoch}) told this node to truncate its metadata log to offset {offset}, which is below the high watermark {high_watermark}</source>
      <translation>에포크 {epoch}의 리더인 컨트롤러 {leader_id}이(가) 메타데이터 로그를 하이 워터마크 {high_watermark}보다 낮은 오프셋 {offset}까지 잘라내라고 요청합니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/leader_duties.py</name>
    <message>
      <source>reported by controller {node_id}</source>
      <translation>컨트롤러 {node_id}을(를) 통해 확인</translation>
    </message>
    <message>
      <source>no fetch requests from a majority of the controllers for {ms:.0f} ms</source>
      <translation>{ms:.0f} ms 동안 페치한 컨트롤러가 과반에 못 미침</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/membership.py</name>
    <message>
      <source>reported in the leader's response</source>
      <translation>리더의 응답으로 확인</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/node.py</name>
    <message>
      <source>this node is the only voter</source>
      <translation>유일한 투표자</translation>
    </message>
    <message>
      <source>this node is shutting down</source>
      <translation>종료 중</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/reporter.py</name>
    <message>
      <source>the uncommitted records diverged from the log of leader {node_id}</source>
      <translation>커밋되지 않았고 리더 {node_id}의 로그와 다름</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/snapshot_fetcher.py</name>
    <message>
      <source>the metadata log could not be replaced with the snapshot {path}: {reason}</source>
      <translation>{path} 파일로 메타데이터 로그를 대체할 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>reported in a snapshot response</source>
      <translation>스냅샷 응답으로 확인</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/raft/voter_changes.py</name>
    <message>
      <source>this node was removed from the voter set</source>
      <translation>투표자에서 제거됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/replica/fetcher.py</name>
    <message>
      <source>leader epoch {epoch} ends at offset {offset} on the leader (broker {node_id})</source>
      <translation>리더인 브로커 {node_id}의 리더 에포크 {epoch}이(가) 오프셋 {offset}에서 끝남</translation>
    </message>
    <message>
      <source>the log on the leader (broker {node_id}) ends at {offset}</source>
      <translation>리더인 브로커 {node_id}의 로그가 {offset}에서 끝남</translation>
    </message>
    <message>
      <source>the log on the leader (broker {node_id}) starts at {offset}</source>
      <translation>리더인 브로커 {node_id}의 로그가 {offset}에서 시작함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/replica/upkeep.py</name>
    <message>
      <source>The active segment is empty.</source>
      <translation>활성 세그먼트가 비어 있습니다.</translation>
    </message>
    <message>
      <source>The log changed during compaction. Try again.</source>
      <translation>컴팩션 도중 로그가 바뀌었습니다. 다시 시도하세요.</translation>
    </message>
    <message>
      <source>The topic is not compacted (cleanup.policy), and no segments are eligible for deletion.</source>
      <translation>컴팩션 대상 토픽이 아니며(cleanup.policy), 보존 정책으로 삭제할 세그먼트도 없습니다.</translation>
    </message>
    <message>
      <source>The log is empty.</source>
      <translation>로그가 비어 있습니다.</translation>
    </message>
    <message>
      <source>All records are in the active segment, which is never cleaned. Roll the log first.</source>
      <translation>모든 레코드가 활성 세그먼트에 있으며, 활성 세그먼트는 정리되지 않습니다. 먼저 세그먼트를 교체하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/server/broker_cores.py</name>
    <message>
      <source>required log directory {directory} failed: {reason}</source>
      <translation>노드에 꼭 필요한 로그 디렉터리 {directory} 고장: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/server/feature_guard.py</name>
    <message>
      <source>the cluster uses {name} {level}, but this version of KafkaLab supports {low} to {high}</source>
      <translation>클러스터의 {name} 수준은 {level}인데, 이 버전의 KafkaLab은 {low}부터 {high}까지 지원합니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/server/membership.py</name>
    <message>
      <source>the controller quorum does not belong to cluster {cluster_id} (INCONSISTENT_CLUSTER_ID). {reason}</source>
      <translation>컨트롤러 쿼럼은 클러스터 {cluster_id}의 쿼럼이 아닙니다(INCONSISTENT_CLUSTER_ID). {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/server/node.py</name>
    <message>
      <source>the metadata log in {path} cannot be used: {reason}</source>
      <translation>{path}의 메타데이터 로그를 사용할 수 없음: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/server/zookeeper/migration.py</name>
    <message>
      <source>a log directory failed, and brokers cannot report such failures to the controllers during a migration</source>
      <translation>로그 디렉터리에 장애가 났으며, 마이그레이션 중인 브로커는 이를 컨트롤러에 알릴 수 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/cleaner_wording.py</name>
    <message>
      <source>The broker's log cleaner is disabled (log.cleaner.enable, log.cleaner.threads).</source>
      <translation>브로커의 클리너가 꺼져 있습니다(log.cleaner.enable, log.cleaner.threads).</translation>
    </message>
    <message>
      <source>The log will not be compacted until the broker restarts: {cause}</source>
      <translation>브로커를 다시 시작할 때까지 이 로그는 컴팩션되지 않습니다: {cause}</translation>
    </message>
    <message>
      <source>Compaction is paused while the log is being moved to another directory.</source>
      <translation>다른 디렉터리로 옮기는 동안에는 로그가 컴팩션되지 않습니다.</translation>
    </message>
    <message>
      <source>An open transaction is blocking compaction at offset {offset}.</source>
      <translation>열린 트랜잭션 때문에 오프셋 {offset}부터는 컴팩션이 보류됩니다.</translation>
    </message>
    <message>
      <source>Compaction stops at offset {offset} because the segment there is not fully replicated.</source>
      <translation>오프셋 {offset}의 세그먼트는 복제가 끝나지 않아 컴팩션이 거기서 멈춥니다.</translation>
    </message>
    <message>
      <source>Records from offset {offset} onward cannot be compacted for another {span} (min.compaction.lag.ms).</source>
      <translation>오프셋 {offset}부터의 레코드는 {span} 더 지나야 컴팩션할 수 있습니다(min.compaction.lag.ms).</translation>
    </message>
    <message>
      <source>Records from offset {offset} onward have just become eligible for compaction (min.compaction.lag.ms).</source>
      <translation>오프셋 {offset}부터의 레코드는 방금 컴팩션할 수 있게 되었습니다(min.compaction.lag.ms).</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/rule_wording.py</name>
    <message>
      <source>Fail {requests} with {detail}</source>
      <translation>{requests}을(를) {detail}(으)로 실패 처리</translation>
    </message>
    <message>
      <source>Delay {requests} by {detail}</source>
      <translation>{requests} {detail} 지연</translation>
    </message>
    <message>
      <source>Throttle {requests} for {detail}</source>
      <translation>{requests} {detail} 동안 속도 제한</translation>
    </message>
    <message>
      <source>Drop {requests}</source>
      <translation>{requests} 버리기</translation>
    </message>
    <message>
      <source>Drop the response to {requests}</source>
      <translation>{requests}의 응답 버리기</translation>
    </message>
    <message>
      <source>Close the connection on {requests}</source>
      <translation>{requests}에서 연결 닫기</translation>
    </message>
    <message>
      <source>Corrupt a batch in the response to {requests}</source>
      <translation>{requests} 응답의 배치 손상</translation>
    </message>
    <message>
      <source>Hold {requests}</source>
      <translation>{requests} 보류</translation>
    </message>
    <message>
      <source>Expire the member's session on {requests}</source>
      <translation>{requests}에서 멤버 세션 만료</translation>
    </message>
    <message>
      <source>Fence the producer on {requests}</source>
      <translation>{requests}에서 프로듀서 펜싱</translation>
    </message>
    <message>
      <source>{detail} injected by rule {rule}</source>
      <translation>규칙 {rule}이(가) {detail} 주입</translation>
    </message>
    <message>
      <source>delayed for {detail} by rule {rule}</source>
      <translation>규칙 {rule}이(가) {detail} 지연</translation>
    </message>
    <message>
      <source>throttled for {detail} by rule {rule}</source>
      <translation>규칙 {rule}이(가) {detail} 속도 제한</translation>
    </message>
    <message>
      <source>request dropped by rule {rule}</source>
      <translation>규칙 {rule}이(가) 요청 버림</translation>
    </message>
    <message>
      <source>response dropped by rule {rule}</source>
      <translation>규칙 {rule}이(가) 응답 버림</translation>
    </message>
    <message>
      <source>connection closed by rule {rule}</source>
      <translation>규칙 {rule}이(가) 연결 닫음</translation>
    </message>
    <message>
      <source>batch corrupted by rule {rule}</source>
      <translation>규칙 {rule}이(가) 배치 손상</translation>
    </message>
    <message>
      <source>held by rule {rule}</source>
      <translation>규칙 {rule}이(가) 보류</translation>
    </message>
    <message>
      <source>rule {rule} forced the session to expire</source>
      <translation>규칙 {rule}이(가) 세션 만료</translation>
    </message>
    <message>
      <source>producer fenced by rule {rule}</source>
      <translation>규칙 {rule}이(가) 프로듀서 펜싱</translation>
    </message>
    <message>
      <source>application {name}</source>
      <translation>애플리케이션 {name}</translation>
    </message>
    <message>
      <source>client {name}</source>
      <translation>클라이언트 {name}</translation>
    </message>
    <message>
      <source>on node {name}</source>
      <translation>노드 {name}에서</translation>
    </message>
    <message>
      <source>topic {name}</source>
      <translation>토픽 {name}</translation>
    </message>
    <message>
      <source>partition {name}</source>
      <translation>파티션 {name}</translation>
    </message>
    <message>
      <source>group {name}</source>
      <translation>그룹 {name}</translation>
    </message>
    <message>
      <source>transactional id {name}</source>
      <translation>트랜잭션 ID {name}</translation>
    </message>
    <message>
      <source>rule {rule} added</source>
      <translation>규칙 {rule} 추가</translation>
    </message>
    <message>
      <source>rule {rule} removed</source>
      <translation>규칙 {rule} 제거</translation>
    </message>
    <message>
      <source>rule {rule} enabled</source>
      <translation>규칙 {rule} 켬</translation>
    </message>
    <message>
      <source>rule {rule} disabled</source>
      <translation>규칙 {rule} 끔</translation>
    </message>
    <message>
      <source>released the held {api} request from {client}</source>
      <translation>{client}의 보류된 {api} 해제</translation>
    </message>
    <message>
      <source>returned an error for the held {api} request from {client}</source>
      <translation>{client}의 보류된 {api}에 오류로 응답</translation>
    </message>
    <message>
      <source>{client} disconnected while its {api} request was held</source>
      <translation>{api} 보류 중 {client} 연결 끊김</translation>
    </message>
    <message>
      <source>any request</source>
      <translation>임의의 요청</translation>
    </message>
    <message>
      <source>once</source>
      <translation>한 번</translation>
    </message>
    <message>
      <source>{count} times</source>
      <translation>{count}번</translation>
    </message>
    <message>
      <source>after handling the request</source>
      <translation>처리 후</translation>
    </message>
    <message>
      <source>sent by cluster nodes</source>
      <translation>노드가 보낸 요청</translation>
    </message>
    <message>
      <source>after the first {count}</source>
      <translation>처음 {count}개 이후</translation>
    </message>
    <message>
      <source>with {percent:g}% probability</source>
      <translation>{percent:g}% 확률</translation>
    </message>
    <message>
      <source>{api} from {client}: {effect}</source>
      <translation>{client}의 {api}: {effect}</translation>
    </message>
    <message>
      <source>request {id}</source>
      <translation>요청 {id}</translation>
    </message>
    <message>
      <source>hit {number}</source>
      <translation>{number}번째 적용</translation>
    </message>
    <message>
      <source>held for {duration}</source>
      <translation>{duration} 동안 보류</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/voice.py</name>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>by {cause}</source>
      <translation>{cause}에 의해</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/tls/http_responses.py</name>
    <message>
      <source>the response was truncated after {count} bytes</source>
      <translation>응답이 {count}바이트에서 끊겼습니다</translation>
    </message>
    <message>
      <source>The request to {url} failed: {reason}. Try again.</source>
      <translation>{url} 요청이 실패했습니다: {reason}. 다시 시도하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/tls/system_trust.py</name>
    <message>
      <source>The certificate for {url} is not trusted ({reason}). Check the URL, or add the CA to the system trust store.</source>
      <translation>{url}의 인증서를 신뢰할 수 없습니다({reason}). 주소를 확인하거나 해당 CA를 시스템 인증서에 추가하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/broker/election.py</name>
    <message>
      <source>the /controller znode was deleted</source>
      <translation>/controller가 삭제됨</translation>
    </message>
    <message>
      <source>another node owns the /controller znode</source>
      <translation>다른 노드가 /controller를 가지고 있음</translation>
    </message>
    <message>
      <source>the /controller_epoch znode was changed</source>
      <translation>/controller_epoch가 변경됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/broker/liveness.py</name>
    <message>
      <source>the broker's ZooKeeper session has ended</source>
      <translation>주키퍼 세션이 끝남</translation>
    </message>
    <message>
      <source>broker {broker_id} registered again</source>
      <translation>브로커 {broker_id} 다시 등록됨</translation>
    </message>
    <message>
      <source>broker {broker_id} was fenced</source>
      <translation>브로커 {broker_id} 펜싱됨</translation>
    </message>
    <message>
      <source>a new controller took over</source>
      <translation>새 컨트롤러가 이어받음</translation>
    </message>
    <message>
      <source>broker {broker_id} lost a log directory</source>
      <translation>브로커 {broker_id}이(가) 로그 디렉터리를 잃음</translation>
    </message>
    <message>
      <source>a replica on broker {broker_id} is back online</source>
      <translation>브로커 {broker_id}의 복제본이 복구됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/broker/outside_changes.py</name>
    <message>
      <source>the partition's replicas were reassigned</source>
      <translation>복제본 재할당됨</translation>
    </message>
    <message>
      <source>a preferred leader election was requested</source>
      <translation>선호 리더 선출 요청됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/broker/registration.py</name>
    <message>
      <source>Timed out waiting for a connection to ZooKeeper at {address}. Start ZooKeeper, or check zookeeper.connect.</source>
      <translation>{address}의 주키퍼 연결을 기다리다 시간이 초과되었습니다. 주키퍼를 시작하거나 zookeeper.connect를 확인하세요.</translation>
    </message>
    <message>
      <source>Broker {broker_id} has logs from cluster {cluster_id}, but ZooKeeper has no data for that cluster. Restore ZooKeeper's data directory, or check zookeeper.connect.</source>
      <translation>브로커 {broker_id}에 클러스터 {cluster_id}의 로그가 있지만 주키퍼에는 이 클러스터의 데이터가 없습니다. 주키퍼의 데이터 디렉터리를 복원하거나 zookeeper.connect를 확인하세요.</translation>
    </message>
    <message>
      <source>The broker belongs to cluster {cluster_id}, but the cluster ID in ZooKeeper (/cluster/id) is {other}. Check zookeeper.connect.</source>
      <translation>브로커는 클러스터 {cluster_id}에 속하지만 주키퍼의 /cluster/id에는 {other}이(가) 있습니다. zookeeper.connect를 확인하세요.</translation>
    </message>
    <message>
      <source>{path} belongs to another session: either another broker has the same id, or this broker's previous session has not expired yet</source>
      <translation>{path}은(는) 다른 세션의 것입니다: 같은 ID의 브로커가 또 있거나 이전 프로세스의 세션이 아직 만료되지 않았습니다</translation>
    </message>
    <message>
      <source>ZooKeeper rejected the request to create {path} (error {code})</source>
      <translation>주키퍼가 {path} 생성을 거부합니다(오류 {code})</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/ensemble/zab/follower.py</name>
    <message>
      <source>leader {leader} did not respond in time</source>
      <translation>리더 {leader}이(가) 제때 응답하지 않음</translation>
    </message>
    <message>
      <source>the connection to leader {leader} was closed</source>
      <translation>리더 {leader}과(와)의 연결이 닫힘</translation>
    </message>
    <message>
      <source>server {leader} is not the leader</source>
      <translation>서버 {leader}은(는) 리더가 아님</translation>
    </message>
    <message>
      <source>this server's transaction history does not match the history of leader {leader}</source>
      <translation>트랜잭션 이력이 리더 {leader}의 이력과 맞지 않음</translation>
    </message>
    <message>
      <source>leader {leader} sent a corrupt proposal</source>
      <translation>리더 {leader}이(가) 손상된 제안을 보냄</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/ensemble/zab/leader.py</name>
    <message>
      <source>timed out waiting for a majority of servers to synchronize</source>
      <translation>과반수가 제때 동기화하지 않음</translation>
    </message>
    <message>
      <source>no response from a majority of servers within syncLimit</source>
      <translation>syncLimit 안에 과반수가 응답하지 않음</translation>
    </message>
    <message>
      <source>this server is no longer connected to a majority of servers</source>
      <translation>과반수와의 연결이 닫힘</translation>
    </message>
    <message>
      <source>server {server} has won another election</source>
      <translation>서버 {server}이(가) 다른 선출에서 이김</translation>
    </message>
    <message>
      <source>server {server} has accepted a higher epoch</source>
      <translation>서버 {server}이(가) 더 높은 에포크를 수락함</translation>
    </message>
    <message>
      <source>server {server} has a newer transaction history</source>
      <translation>서버 {server}의 트랜잭션 이력이 더 최신임</translation>
    </message>
    <message>
      <source>the leader ran out of zxids for the current epoch</source>
      <translation>현재 에포크의 zxid를 모두 사용함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/zookeeper/ensemble/zab/node.py</name>
    <message>
      <source>the server started</source>
      <translation>서버가 시작됨</translation>
    </message>
    <message>
      <source>the transaction log in {path} cannot be used: {reason}</source>
      <translation>{path}의 트랜잭션 로그를 사용할 수 없습니다: {reason}</translation>
    </message>
  </context>
</TS>
