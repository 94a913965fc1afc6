<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/topics/cleaning.py</name>
    <message>
      <source>None of the brokers that host a replica is running.</source>
      <translation>복제본이 있는 브로커 중 실행 중인 것이 없습니다.</translation>
    </message>
    <message>
      <source>Roll now</source>
      <translation>지금 세그먼트 교체</translation>
    </message>
    <message>
      <source>Clean now</source>
      <translation>지금 정리</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/cleaning_reasons.py</name>
    <message>
      <source>Compaction is running.</source>
      <translation>컴팩션이 진행 중입니다.</translation>
    </message>
    <message>
      <source>Compaction starts when more than {limit:g}% of the log is dirty (min.cleanable.dirty.ratio). Currently {dirty} of {total} is dirty.</source>
      <translation>컴팩션은 더티 비율이 {limit:g}%를 넘을 때까지 기다립니다(min.cleanable.dirty.ratio). 지금은 {total} 중 {dirty}입니다.</translation>
    </message>
    <message>
      <source>Compaction is due because a record is older than max.compaction.lag.ms. The log cleaner checks every {span}.</source>
      <translation>max.compaction.lag.ms보다 오래된 레코드가 있어 컴팩션할 차례입니다. 클리너는 {span}마다 확인합니다.</translation>
    </message>
    <message>
      <source>Compaction is due: {dirty} of {total} is dirty. The log cleaner checks every {span} (log.cleaner.backoff.ms).</source>
      <translation>컴팩션할 차례입니다. {total} 중 {dirty}이(가) 더티 상태입니다. 클리너는 {span}마다 확인합니다(log.cleaner.backoff.ms).</translation>
    </message>
    <message>
      <source>The log is fully compacted.</source>
      <translation>모두 컴팩션되었습니다.</translation>
    </message>
    <message>
      <source>The log is empty.</source>
      <translation>로그가 비어 있습니다.</translation>
    </message>
    <message>
      <source>The active segment is never cleaned. This segment has reached its maximum age and will roll when the next record arrives.</source>
      <translation>활성 세그먼트는 정리되지 않습니다. 충분히 오래되었으므로 다음 레코드가 도착하면 교체됩니다.</translation>
    </message>
    <message>
      <source>The active segment is never cleaned; it rolls at {size} (segment.bytes).</source>
      <translation>활성 세그먼트는 정리되지 않습니다. {size}에 이르면 교체됩니다(segment.bytes).</translation>
    </message>
    <message>
      <source>The active segment is never cleaned. It will roll when it reaches {size}, or on the first write after it reaches its maximum age in {span}.</source>
      <translation>활성 세그먼트는 정리되지 않습니다. {span} 뒤 첫 레코드가 도착하거나 {size}에 이르면 교체됩니다.</translation>
    </message>
    <message>
      <source>The next compaction removes tombstones or markers whose delete.retention.ms has expired.</source>
      <translation>다음 컴팩션이 delete.retention.ms가 지난 툼스톤이나 마커를 제거합니다.</translation>
    </message>
    <message>
      <source>Tombstones and markers are kept for another {span} (delete.retention.ms).</source>
      <translation>툼스톤과 마커는 {span} 더 유지됩니다(delete.retention.ms).</translation>
    </message>
    <message>
      <source>Retention deletes whole segments, oldest first. The broker checks for expired segments every {span}.</source>
      <translation>보존 정책은 가장 오래된 것부터 세그먼트 단위로 삭제합니다. 브로커는 {span}마다 확인합니다.</translation>
    </message>
    <message>
      <source>The oldest segment has expired ({setting}). The broker checks for expired segments every {span} (log.retention.check.interval.ms).</source>
      <translation>가장 오래된 세그먼트가 만료되었습니다({setting}). 브로커는 {span}마다 확인합니다(log.retention.check.interval.ms).</translation>
    </message>
    <message>
      <source>Retention deletes whole segments. The oldest will be deleted {when} ({setting}).</source>
      <translation>보존 정책은 세그먼트 단위로 삭제합니다. 가장 오래된 세그먼트의 삭제 시점: {when}({setting}).</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/facts.py</name>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Broker</source>
      <translation>브로커</translation>
    </message>
    <message>
      <source>Role</source>
      <translation>역할</translation>
    </message>
    <message>
      <source>Leader</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>Leader epoch</source>
      <translation>리더 에포크</translation>
    </message>
    <message>
      <source>Elected</source>
      <translation>선출 방식</translation>
    </message>
    <message>
      <source>Log start offset</source>
      <translation>로그 시작 오프셋</translation>
    </message>
    <message>
      <source>Log end offset</source>
      <translation>로그 끝 오프셋</translation>
    </message>
    <message>
      <source>High watermark</source>
      <translation>하이 워터마크</translation>
    </message>
    <message>
      <source>Lag</source>
      <translation>랙</translation>
    </message>
    <message>
      <source>Size (bytes)</source>
      <translation>크기(바이트)</translation>
    </message>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/feature.py</name>
    <message>
      <source>Configs</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Delete all records and offsets…</source>
      <translation>모든 레코드와 오프셋 삭제…</translation>
    </message>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Create topic…</source>
      <translation>토픽 생성…</translation>
    </message>
    <message>
      <source>No broker is running.</source>
      <translation>실행 중인 브로커가 없습니다.</translation>
    </message>
    <message>
      <source>Delete topic…</source>
      <translation>토픽 삭제…</translation>
    </message>
    <message>
      <source>Delete topic {topic}…</source>
      <translation>{topic} 토픽 삭제…</translation>
    </message>
    <message>
      <source>Topic configs</source>
      <translation>토픽 설정</translation>
    </message>
    <message>
      <source>View and edit the topic's configs, and see which segments the retention policy will delete next.</source>
      <translation>설정을 보고 변경하며, 보존 정책으로 다음에 삭제될 세그먼트를 표시합니다.</translation>
    </message>
    <message>
      <source>Elect the topic's preferred leaders</source>
      <translation>토픽의 선호 리더 선출</translation>
    </message>
    <message>
      <source>Makes the first replica the leader for each partition in the topic.</source>
      <translation>토픽의 각 파티션에서 첫 복제본을 리더로 만듭니다.</translation>
    </message>
    <message>
      <source>Add partitions…</source>
      <translation>파티션 추가…</translation>
    </message>
    <message>
      <source>Balance replicas…</source>
      <translation>복제본 균형 조정…</translation>
    </message>
    <message>
      <source>Throttle reassignments…</source>
      <translation>재할당 속도 제한…</translation>
    </message>
    <message>
      <source>Cancel reassignments</source>
      <translation>재할당 취소</translation>
    </message>
    <message>
      <source>Delete records…</source>
      <translation>레코드 삭제…</translation>
    </message>
    <message>
      <source>Empty topic…</source>
      <translation>토픽 비우기…</translation>
    </message>
    <message>
      <source>Select a topic first.</source>
      <translation>먼저 토픽을 선택하세요.</translation>
    </message>
    <message>
      <source>Not available for internal topics. Coordinators depend on the partitions and records in these topics.</source>
      <translation>코디네이터가 파티션과 레코드에 의존하므로 내부 토픽에는 사용할 수 없습니다.</translation>
    </message>
    <message>
      <source>{topic} is an internal topic.</source>
      <translation>{topic} 토픽은 내부 토픽입니다.</translation>
    </message>
    <message>
      <source>All partitions are already led by their preferred replicas.</source>
      <translation>모든 파티션의 리더가 선호 리더입니다.</translation>
    </message>
    <message>
      <source>This topic has no reassignment in progress.</source>
      <translation>이 토픽에는 진행 중인 재할당이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/fresh_start.py</name>
    <message>
      <source>delete all</source>
      <translation>모두 삭제</translation>
    </message>
    <message>
      <source>Topics, configs, schemas, ACLs, users and quotas are kept. Offsets do not restart at 0. The ledger and the findings are cleared. This cannot be undone.</source>
      <translation>토픽, 설정, 스키마, ACL, 사용자, 할당량은 유지됩니다. 오프셋은 0부터 다시 시작하지 않습니다. 원장과 진단 결과는 지워집니다. 실행 취소할 수 없습니다.</translation>
    </message>
    <message>
      <source>Delete all records and offsets</source>
      <translation>모든 레코드와 오프셋 삭제</translation>
    </message>
    <message>
      <source>Delete all</source>
      <translation>모두 삭제</translation>
    </message>
    <message>
      <source>Waiting for the clients to stop…</source>
      <translation>클라이언트가 중지되기를 기다리는 중…</translation>
    </message>
    <message>
      <source>Deleting…</source>
      <translation>삭제하는 중…</translation>
    </message>
    <message>
      <source>The demo traffic will be stopped.</source>
      <translation>데모 트래픽이 중지됩니다.</translation>
    </message>
    <message>
      <source>The built-in clients will be stopped.</source>
      <translation>내장 클라이언트가 중지됩니다.</translation>
    </message>
    <message>
      <source>Connectors are kept, with the records in {topics}.</source>
      <translation>커넥터와 {topics}의 레코드는 유지됩니다.</translation>
    </message>
    <message>
      <source>All brokers must be online. Restart or resume {brokers} first.</source>
      <translation>모든 브로커가 온라인이어야 합니다. 먼저 재시작하거나 재개하세요: {brokers}.</translation>
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>All records and offsets were deleted.</source>
      <translation>모든 레코드와 오프셋을 삭제했습니다.</translation>
    </message>
    <message numerus="yes">
      <source>up to {n} records in {topics}</source>
      <translation>
        <numerusform>{topics}의 레코드 최대 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records in {topics}</source>
      <translation>
        <numerusform>{topics}의 레코드 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} groups and their offsets: {names}</source>
      <translation>
        <numerusform>그룹 {n}개와 오프셋: {names}</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} open transactions, whose producers must then be restarted: {names}</source>
      <translation>
        <numerusform>열린 트랜잭션 {n}개(해당 프로듀서는 재시작해야 함): {names}</numerusform>
      </translation>
    </message>
    <message>
      <source>The cluster has no records or offsets.</source>
      <translation>클러스터에 레코드나 오프셋이 없습니다.</translation>
    </message>
    <message>
      <source>This deletes:</source>
      <translation>삭제되는 항목:</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/heading.py</name>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message numerus="yes">
      <source>{n} records</source>
      <translation>
        <numerusform>레코드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>compacted, with retention</source>
      <translation>컴팩션 및 보존 적용</translation>
    </message>
    <message>
      <source>compacted</source>
      <translation>컴팩션됨</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} replicas</source>
      <translation>
        <numerusform>복제본 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>replicas not reported</source>
      <translation>복제본 보고되지 않음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/leaders.py</name>
    <message>
      <source>a partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Select a partition first.</source>
      <translation>먼저 파티션을 선택하세요.</translation>
    </message>
    <message>
      <source>Elect preferred leaders</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Elects the first replica of each partition as leader, if that replica is in sync.</source>
      <translation>각 파티션의 첫 번째 복제본이 동기화되어 있으면 리더로 만듭니다.</translation>
    </message>
    <message>
      <source>There are no partitions yet.</source>
      <translation>아직 파티션이 없습니다.</translation>
    </message>
    <message>
      <source>Elect preferred leader</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Elects the first replica as leader, if that replica is in sync.</source>
      <translation>첫 번째 복제본이 동기화되어 있으면 리더로 만듭니다.</translation>
    </message>
    <message>
      <source>Elect preferred leader for {partition}</source>
      <translation>{partition}의 선호 리더 선출</translation>
    </message>
    <message>
      <source>Run an unclean election</source>
      <translation>임의 리더 선출(언클린)</translation>
    </message>
    <message>
      <source>Elects any live replica as leader. Records missing from that replica are lost.</source>
      <translation>살아 있는 임의의 복제본을 리더로 만듭니다. 그 복제본에 없는 레코드는 유실됩니다.</translation>
    </message>
    <message>
      <source>Run an unclean election for {partition}</source>
      <translation>{partition}의 임의 리더 선출(언클린)</translation>
    </message>
    <message>
      <source>Move replicas…</source>
      <translation>복제본 이동…</translation>
    </message>
    <message>
      <source>Move replicas of {partition}…</source>
      <translation>{partition}의 복제본 이동…</translation>
    </message>
    <message>
      <source>Cancel reassignment</source>
      <translation>재할당 취소</translation>
    </message>
    <message>
      <source>Restores the original replica assignment and removes any replicas that were being added.</source>
      <translation>추가 중이던 복제본은 제거하고 제거 중이던 복제본은 유지합니다.</translation>
    </message>
    <message>
      <source>The preferred leader, broker {id}, is already the leader.</source>
      <translation>선호 리더인 브로커 {id}이(가) 이미 리더입니다.</translation>
    </message>
    <message>
      <source>Broker {id} is the leader. Unclean elections apply only to partitions without a leader.</source>
      <translation>브로커 {id}이(가) 리더입니다. 언클린 선출은 리더가 없는 파티션에만 사용합니다.</translation>
    </message>
    <message>
      <source>{partition} has no reassignment in progress.</source>
      <translation>{partition}에는 진행 중인 재할당이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/move_dialogs.py</name>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Brokers</source>
      <translation>브로커</translation>
    </message>
    <message>
      <source>Data to copy</source>
      <translation>복사할 양</translation>
    </message>
    <message>
      <source>Throttle</source>
      <translation>속도 제한</translation>
    </message>
    <message>
      <source>optional, e.g. 10 MB/s</source>
      <translation>선택 사항 (예: 10 MB/s)</translation>
    </message>
    <message>
      <source>A throttle must be at least 1 byte per second.</source>
      <translation>속도 제한은 초당 1바이트 이상이어야 합니다.</translation>
    </message>
    <message>
      <source>Old replicas are removed after the new replicas catch up. The throttle applies per broker and is removed when the reassignment completes.</source>
      <translation>새 복제본이 로그를 복사한 뒤, 대체되는 복제본이 있으면 제거됩니다. 속도 제한은 브로커별로 적용되며 끝나면 해제됩니다.</translation>
    </message>
    <message>
      <source>Move replicas</source>
      <translation>복제본 이동</translation>
    </message>
    <message>
      <source>Move</source>
      <translation>이동</translation>
    </message>
    <message>
      <source>Preview</source>
      <translation>미리 보기</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions will be reassigned, and {size} will be copied.</source>
      <translation>
        <numerusform>파티션 {n}개가 바뀌며, 복사할 양은 {size}입니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>The reassignment will never finish with this throttle because it cannot catch up with producers, which are writing at {rate}.</source>
      <translation>프로듀서의 쓰기 속도가 {rate}이므로 이 제한으로는 재할당이 끝나지 않습니다.</translation>
    </message>
    <message>
      <source>Estimated time: {span}.</source>
      <translation>약 {span} 걸립니다.</translation>
    </message>
    <message>
      <source>After this change, the number of replicas will be below min.insync.replicas.</source>
      <translation>남는 복제본이 min.insync.replicas보다 적습니다.</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>All topics</source>
      <translation>모든 토픽</translation>
    </message>
    <message>
      <source>e.g. 1, 3 (default: all online)</source>
      <translation>예: 1, 3 (기본값: 온라인 전체)</translation>
    </message>
    <message>
      <source>Replication factor</source>
      <translation>복제 계수</translation>
    </message>
    <message>
      <source>unchanged</source>
      <translation>변경 없음</translation>
    </message>
    <message>
      <source>The replicas are already balanced.</source>
      <translation>복제본이 고르게 분산되어 있어 이동할 필요가 없습니다.</translation>
    </message>
    <message>
      <source>This per-broker rate limit applies to all reassignments in progress. Leave the field empty to remove all replication throttles.</source>
      <translation>속도는 브로커별로, 진행 중인 모든 재할당에 적용됩니다. 비워 두면 모든 복제 속도 제한을 해제합니다.</translation>
    </message>
    <message>
      <source>Throttle reassignments</source>
      <translation>재할당 속도 제한</translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
    </message>
    <message>
      <source>Brokers: {brokers}. The first replica is the preferred leader. Old replicas are removed once the new ones are in sync.</source>
      <translation>브로커: {brokers}. 첫 번째 복제본이 선호 리더입니다. 새 복제본이 동기화되면 이전 복제본은 제거됩니다.</translation>
    </message>
    <message>
      <source>Move replicas of {topic}-{partition}</source>
      <translation>{topic}-{partition}의 복제본 이동</translation>
    </message>
    <message>
      <source>Replicas (preferred leader first)</source>
      <translation>복제본(선호 리더부터)</translation>
    </message>
    <message>
      <source>&amp;Replicas</source>
      <translation>복제본(&amp;R)</translation>
    </message>
    <message>
      <source>Enter at least one broker id.</source>
      <translation>브로커 ID를 하나 이상 입력하세요.</translation>
    </message>
    <message>
      <source>{wrong} is not a broker id.</source>
      <translation>브로커 ID가 아닙니다: {wrong}</translation>
    </message>
    <message>
      <source>There is no broker {id}.</source>
      <translation>브로커 {id}이(가) 없습니다.</translation>
    </message>
    <message>
      <source>A broker can host only one replica of a partition.</source>
      <translation>브로커 하나에는 복제본을 하나만 둘 수 있습니다.</translation>
    </message>
    <message>
      <source>The partition already has this replica assignment.</source>
      <translation>현재 복제본 할당과 같습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/overview.py</name>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Internal topics</source>
      <translation>내부 토픽</translation>
    </message>
    <message numerus="yes">
      <source>{n} topics</source>
      <translation>
        <numerusform>토픽 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/parties.py</name>
    <message>
      <source>Producers</source>
      <translation>프로듀서</translation>
    </message>
    <message>
      <source>Consumers</source>
      <translation>컨슈머</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/partition_dialogs.py</name>
    <message>
      <source>Existing records are not moved, so ordering is not preserved for keys that now map to a different partition. You cannot remove partitions later.</source>
      <translation>기존 레코드는 옮겨지지 않으므로 파티션이 바뀌는 키는 순서가 보장되지 않습니다. 파티션은 제거할 수 없습니다.</translation>
    </message>
    <message>
      <source>Add partitions to {topic}</source>
      <translation>{topic}에 파티션 추가</translation>
    </message>
    <message>
      <source>Add partitions</source>
      <translation>파티션 추가</translation>
    </message>
    <message>
      <source>Total partitions</source>
      <translation>전체 파티션 수</translation>
    </message>
    <message numerus="yes">
      <source>{topic} has {n} partitions. The partition count can only be increased.</source>
      <translation>
        <numerusform>{topic} 토픽의 파티션은 {n}개이며, Kafka에서는 늘릴 수만 있습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>{old} → {new} partitions. About {percent}% of keys will map to a different partition.</source>
      <translation>파티션 {old} → {new}개. 앞으로 키의 약 {percent}%가 다른 파티션으로 갑니다.</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Log start</source>
      <translation>로그 시작</translation>
    </message>
    <message>
      <source>To delete</source>
      <translation>삭제 대상</translation>
    </message>
    <message>
      <source>Remaining</source>
      <translation>남음</translation>
    </message>
    <message>
      <source>Empty topic {topic}</source>
      <translation>{topic} 토픽 비우기</translation>
    </message>
    <message>
      <source>Delete records from {topic}</source>
      <translation>{topic} 레코드 삭제</translation>
    </message>
    <message>
      <source>This cannot be undone. Configs and committed offsets are kept. Offsets for new records continue from the current end offset.</source>
      <translation>실행 취소할 수 없습니다. 설정과 커밋된 오프셋은 유지되며 오프셋 번호는 이어집니다.</translation>
    </message>
    <message>
      <source>Delete records</source>
      <translation>레코드 삭제</translation>
    </message>
    <message>
      <source>Delete before</source>
      <translation>이 위치 이전 삭제</translation>
    </message>
    <message>
      <source>an offset, or a time such as 2 h ago</source>
      <translation>오프셋 또는 시각 (예: 2시간 전)</translation>
    </message>
    <message>
      <source>All partitions</source>
      <translation>모든 파티션</translation>
    </message>
    <message>
      <source>Preview</source>
      <translation>미리 보기</translation>
    </message>
    <message>
      <source>The offset must be between 0 and {end}.</source>
      <translation>오프셋은 0부터 {end}까지여야 합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/partition_table.py</name>
    <message>
      <source>Elect preferred</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Throttle…</source>
      <translation>속도 제한…</translation>
    </message>
    <message numerus="yes">
      <source>{n} more partitions</source>
      <translation>
        <numerusform>그 외 파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Show the partition table</source>
      <translation>파티션 표 보기</translation>
    </message>
    <message>
      <source>Show the log</source>
      <translation>로그 보기</translation>
    </message>
    <message>
      <source>Drag or right-click a replica to move it.</source>
      <translation>복제본을 끌거나 오른쪽 클릭해 옮기세요.</translation>
    </message>
    <message>
      <source>throttled</source>
      <translation>속도 제한됨</translation>
    </message>
    <message>
      <source>No reassignment is in progress, but this topic's replicas are still throttled.</source>
      <translation>진행 중인 재할당은 없지만 이 토픽에 속도 제한이 남아 있습니다.</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions are moving: {done} of {total} copied</source>
      <translation>
        <numerusform>파티션 {n}개 이동 중: {total} 중 {done} 복사됨</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/partitions_tab.py</name>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Partitions appear here with their leader, in-sync replicas and offsets.</source>
      <translation>파티션의 리더, 동기화된 복제본, 오프셋이 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Partition {number}</source>
      <translation>파티션 {number}</translation>
    </message>
    <message>
      <source>All partitions</source>
      <translation>모든 파티션</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/questions.py</name>
    <message>
      <source>Delete records</source>
      <translation>레코드 삭제</translation>
    </message>
    <message>
      <source>Clean now</source>
      <translation>지금 정리</translation>
    </message>
    <message>
      <source>Run unclean election</source>
      <translation>언클린 선출</translation>
    </message>
    <message>
      <source>Elects any live replica as leader. Records missing from that replica are lost.</source>
      <translation>살아 있는 임의의 복제본을 리더로 만듭니다. 그 복제본에 없는 레코드는 유실됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/replica_grid.py</name>
    <message>
      <source>leaving</source>
      <translation>제거 예정</translation>
    </message>
    <message>
      <source>{broker} (not the leader)</source>
      <translation>{broker}, 현재 리더 아님</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>High watermark</source>
      <translation>하이 워터마크</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Preferred leader</source>
      <translation>선호 리더</translation>
    </message>
    <message>
      <source>Replicas</source>
      <translation>복제본</translation>
    </message>
    <message>
      <source>Add a replica here…</source>
      <translation>여기에 복제본 추가…</translation>
    </message>
    <message>
      <source>Move to broker {broker}…</source>
      <translation>브로커 {broker}(으)로 이동…</translation>
    </message>
    <message>
      <source>Set as preferred leader…</source>
      <translation>선호 리더로 지정…</translation>
    </message>
    <message>
      <source>Remove this replica…</source>
      <translation>이 복제본 제거…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/rows.py</name>
    <message>
      <source>dated {ago}</source>
      <translation>타임스탬프 {ago}</translation>
    </message>
    <message>
      <source>compacted</source>
      <translation>컴팩션됨</translation>
    </message>
    <message>
      <source>no limit</source>
      <translation>제한 없음</translation>
    </message>
    <message>
      <source>{count} leaderless</source>
      <translation>리더 없음 {count}개</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Replicas</source>
      <translation>복제본</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Number of records below the high watermark, including transaction markers. ≤ indicates an upper bound, because compaction may have removed some records.</source>
      <translation>트랜잭션 마커를 포함한, 하이 워터마크 이전의 레코드 수입니다. ≤는 컴팩션으로 일부가 제거되었을 수 있어 상한값이라는 뜻입니다.</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Total size, counting one replica per partition</source>
      <translation>전체 크기(파티션별 복제본 하나 기준)</translation>
    </message>
    <message>
      <source>Rate</source>
      <translation>속도</translation>
    </message>
    <message>
      <source>Retention</source>
      <translation>보존</translation>
    </message>
    <message>
      <source>Under-replicated</source>
      <translation>복제 부족</translation>
    </message>
    <message>
      <source>Last write</source>
      <translation>마지막 쓰기</translation>
    </message>
    <message>
      <source>When a broker last stored a record. If that is unknown, “dated” gives the newest record's timestamp.</source>
      <translation>브로커가 마지막으로 레코드를 저장한 시각입니다. 알 수 없으면 최신 레코드의 타임스탬프를 “타임스탬프”로 표시합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segment_drawing.py</name>
    <message>
      <source>no records</source>
      <translation>레코드 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segment_picture.py</name>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segment_rows.py</name>
    <message>
      <source>active</source>
      <translation>활성</translation>
    </message>
    <message>
      <source>compacted</source>
      <translation>컴팩션됨</translation>
    </message>
    <message>
      <source>partially compacted</source>
      <translation>일부 컴팩션됨</translation>
    </message>
    <message>
      <source>to be compacted</source>
      <translation>컴팩션 예정</translation>
    </message>
    <message>
      <source>closed</source>
      <translation>닫힘</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segment_scene.py</name>
    <message>
      <source>Zero copy: sendfile bypassed the broker's memory.</source>
      <translation>제로 카피: sendfile이 브로커의 메모리를 거치지 않고 보냈습니다.</translation>
    </message>
    <message>
      <source>Copied, because the broker must encrypt the records for TLS.</source>
      <translation>TLS로 암호화해야 하므로 브로커가 복사했습니다.</translation>
    </message>
    <message>
      <source>Below {size}, KafkaLab copies. Apache Kafka would use zero copy.</source>
      <translation>KafkaLab은 {size} 미만이면 복사합니다. Apache Kafka는 제로 카피를 씁니다.</translation>
    </message>
    <message>
      <source>Copied, because KafkaLab could not use sendfile for this response.</source>
      <translation>KafkaLab이 이 응답에 sendfile을 쓸 수 없어 복사했습니다.</translation>
    </message>
    <message>
      <source>offsets {range}</source>
      <translation>오프셋 {range}</translation>
    </message>
    <message>
      <source>no records</source>
      <translation>레코드 없음</translation>
    </message>
    <message>
      <source>{used} of {limit}</source>
      <translation>{limit} 중 {used}</translation>
    </message>
    <message>
      <source>expires {when}</source>
      <translation>{when} 만료</translation>
    </message>
    <message>
      <source>expired</source>
      <translation>만료됨</translation>
    </message>
    <message>
      <source>newest record: {time} ({ago})</source>
      <translation>최신 레코드: {time} ({ago})</translation>
    </message>
    <message>
      <source>deleted {ago}</source>
      <translation>{ago} 삭제됨</translation>
    </message>
    <message numerus="yes">
      <source>{n} files</source>
      <translation>
        <numerusform>파일 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>older</source>
      <translation>이전</translation>
    </message>
    <message>
      <source>newer</source>
      <translation>이후</translation>
    </message>
    <message>
      <source>Only in the page cache: survives a broker crash, but not a power loss</source>
      <translation>페이지 캐시에만 있음: 브로커가 강제 종료되어도 남지만 전원이 차단되면 사라짐</translation>
    </message>
    <message>
      <source>Only in the page cache: at risk in a power loss</source>
      <translation>페이지 캐시에만 있음: 전원 차단 시 위험</translation>
    </message>
    <message>
      <source>Only in the page cache</source>
      <translation>페이지 캐시에만 있음</translation>
    </message>
    <message>
      <source>On disk: survives a power loss</source>
      <translation>디스크에 있음: 전원이 차단되어도 남음</translation>
    </message>
    <message>
      <source>On disk</source>
      <translation>디스크에 있음</translation>
    </message>
    <message>
      <source>Recovered at startup: flush state unknown</source>
      <translation>시작할 때 복구됨: 플러시 여부 모름</translation>
    </message>
    <message>
      <source>Recovered</source>
      <translation>복구됨</translation>
    </message>
    <message>
      <source>Broker's memory</source>
      <translation>브로커 메모리</translation>
    </message>
    <message>
      <source>{client} fetched {size} from offset {offset}</source>
      <translation>{client}: 오프셋 {offset}부터 {size} 페치</translation>
    </message>
    <message>
      <source>A consumer</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>Page cache</source>
      <translation>페이지 캐시</translation>
    </message>
    <message>
      <source>Socket</source>
      <translation>소켓</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segments.py</name>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Shows the files of this log, and which records are on disk</source>
      <translation>이 로그의 파일과 디스크에 기록된 레코드를 보여 줍니다</translation>
    </message>
    <message>
      <source>Roll now</source>
      <translation>지금 세그먼트 교체</translation>
    </message>
    <message>
      <source>Clean now</source>
      <translation>지금 정리</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message numerus="yes">
      <source>{n} segments</source>
      <translation>
        <numerusform>세그먼트 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>showing the newest {count}</source>
      <translation>최신 {count}개 표시</translation>
    </message>
    <message>
      <source>the oldest will be deleted {when}</source>
      <translation>가장 오래된 세그먼트는 {when} 삭제</translation>
    </message>
    <message>
      <source>compacted up to {offset}</source>
      <translation>{offset}까지 컴팩션됨</translation>
    </message>
    <message>
      <source>log start {offset}</source>
      <translation>로그 시작 {offset}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/topic_dialogs.py</name>
    <message>
      <source>Topic {name} already exists.</source>
      <translation>{name} 토픽이 이미 있습니다.</translation>
    </message>
    <message>
      <source>This name collides with {collision}. Kafka rejects it because metric names do not distinguish “.” from “_”.</source>
      <translation>{collision} 토픽과 충돌합니다. Kafka의 메트릭은 “.”과 “_”을 구분하지 않으므로 이 이름은 거부됩니다.</translation>
    </message>
    <message>
      <source>Line {number} is not in key=value format: {line}</source>
      <translation>{number}번째 줄이 key=value 형식이 아닙니다: {line}</translation>
    </message>
    <message>
      <source>Create topic</source>
      <translation>토픽 생성</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Replication factor</source>
      <translation>복제 계수</translation>
    </message>
    <message>
      <source>Configs, one key=value per line</source>
      <translation>설정(한 줄에 key=value 하나)</translation>
    </message>
    <message>
      <source>&amp;Name</source>
      <translation>이름(&amp;N)</translation>
    </message>
    <message>
      <source>&amp;Partitions</source>
      <translation>파티션(&amp;P)</translation>
    </message>
    <message>
      <source>&amp;Replication factor</source>
      <translation>복제 계수(&amp;R)</translation>
    </message>
    <message>
      <source>&amp;Configs</source>
      <translation>설정(&amp;C)</translation>
    </message>
    <message>
      <source>Number of replicas that can fail without data loss: {survives}.</source>
      <translation>데이터 유실 없이 견딜 수 있는 복제본 장애 수: {survives}.</translation>
    </message>
    <message>
      <source>With a single replica, losing one broker means losing data.</source>
      <translation>복제본이 하나이면 그 브로커가 손실될 때 데이터가 유실됩니다.</translation>
    </message>
    <message numerus="yes">
      <source>{n} brokers available.</source>
      <translation>
        <numerusform>브로커 {n}개를 사용할 수 있습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Topic {topic} does not exist.</source>
      <translation>{topic} 토픽이 없습니다.</translation>
    </message>
    <message numerus="yes">
      <source>{n} replicas</source>
      <translation>
        <numerusform>복제본 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions with {replicas} each</source>
      <translation>
        <numerusform>파티션 {n}개, 각각 {replicas}</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records, {size} on disk</source>
      <translation>
        <numerusform>레코드 {n}개, 디스크 {size}</numerusform>
      </translation>
    </message>
    <message>
      <source>the topic's committed offsets for these groups: {groups}</source>
      <translation>이 토픽을 읽는 그룹의 커밋된 오프셋: {groups}</translation>
    </message>
    <message>
      <source>This deletes:</source>
      <translation>삭제되는 항목:</translation>
    </message>
    <message>
      <source>Delete topic</source>
      <translation>토픽 삭제</translation>
    </message>
    <message>
      <source>This cannot be undone.</source>
      <translation>이 작업은 되돌릴 수 없습니다.</translation>
    </message>
  </context>
</TS>
