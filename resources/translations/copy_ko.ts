<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/copy/batches.py</name>
    <message>
      <source>The leader does not know yet how the transaction at offset {offset} has ended.</source>
      <translation>오프셋 {offset}의 트랜잭션이 어떻게 끝났는지 리더가 아직 알지 못합니다.</translation>
    </message>
    <message>
      <source>The log has lost records, and no longer reaches offset {offset}.</source>
      <translation>로그의 레코드가 유실되어 더 이상 오프셋 {offset}에 이르지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/comparison.py</name>
    <message>
      <source>{partition}: the target has records twice, from its offset {offset} on.</source>
      <translation>{partition}: 대상의 오프셋 {offset}부터 레코드가 중복되어 있습니다.</translation>
    </message>
    <message>
      <source>{partition}: the target does not have the source's record at offset {offset}.</source>
      <translation>{partition}: 원본의 오프셋 {offset}에 있는 레코드가 대상에 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/plan.py</name>
    <message>
      <source>Choose the last records or those since a time, not both.</source>
      <translation>마지막 레코드와 특정 시각 이후의 레코드 중 하나만 선택하세요.</translation>
    </message>
    <message>
      <source>The offsets of groups can only be copied with records.</source>
      <translation>그룹의 오프셋은 레코드와 함께만 복사할 수 있습니다.</translation>
    </message>
    <message>
      <source>{topic}: create; partitions: {partitions}; replicas: {replicas}</source>
      <translation>{topic}: 생성; 파티션 {partitions}개; 복제본 {replicas}개</translation>
    </message>
    <message>
      <source>{topic}: continue an earlier copy</source>
      <translation>{topic}: 이전 복사를 이어서 진행</translation>
    </message>
    <message>
      <source>{topic}: exists; append to it</source>
      <translation>{topic}: 이미 있음; 뒤에 추가</translation>
    </message>
    <message>
      <source>{topic}: exists; leave it as it is</source>
      <translation>{topic}: 이미 있음; 그대로 둠</translation>
    </message>
    <message>
      <source>records: up to {count:,}</source>
      <translation>레코드 최대 {count:,}개</translation>
    </message>
    <message>
      <source>Group {group}: translate its offsets; partitions: {count}</source>
      <translation>그룹 {group}: 오프셋 변환; 파티션 {count}개</translation>
    </message>
    <message>
      <source>From {source} to {target}</source>
      <translation>원본 {source}, 대상 {target}</translation>
    </message>
    <message>
      <source>Note: {text}</source>
      <translation>참고: {text}</translation>
    </message>
    <message>
      <source>Problem: {text}</source>
      <translation>문제: {text}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/planning.py</name>
    <message>
      <source>Source and target are the same cluster, {id}. Nothing was copied.</source>
      <translation>원본과 대상이 같은 클러스터({id})입니다. 아무것도 복사하지 않았습니다.</translation>
    </message>
    <message>
      <source>The source has no topic {name}, or it is internal, or this user may not see it.</source>
      <translation>원본에 {name} 토픽이 없거나, 내부 토픽이거나, 이 사용자가 볼 수 없습니다.</translation>
    </message>
    <message>
      <source>Records of aborted transactions are left out, and offsets may differ at the target.</source>
      <translation>중단된 트랜잭션의 레코드는 제외되며, 대상에서는 오프셋이 다를 수 있습니다.</translation>
    </message>
    <message>
      <source>The target remembers the progress in the group {group}.</source>
      <translation>대상은 진행 상황을 {group} 그룹에 기억합니다.</translation>
    </message>
    <message>
      <source>Passwords, SCRAM credentials and tokens cannot be read from a cluster, and are not copied.</source>
      <translation>비밀번호, SCRAM 자격 증명, 토큰은 클러스터에서 읽을 수 없으므로 복사되지 않습니다.</translation>
    </message>
    <message>
      <source>{topic} has {count} replicas, but the target has brokers for only {brokers}.</source>
      <translation>{topic} 토픽의 복제본은 {count}개이지만 대상의 브로커는 {brokers}개뿐입니다.</translation>
    </message>
    <message>
      <source>{topic}: {key}={value} does not apply at the target.</source>
      <translation>{topic}: {key}={value} 설정은 대상에 적용되지 않습니다.</translation>
    </message>
    <message>
      <source>{topic}: min.insync.replicas is lowered to {count}.</source>
      <translation>{topic}: min.insync.replicas를 {count}(으)로 낮춥니다.</translation>
    </message>
    <message>
      <source>{topic} keeps its other settings at the target: {settings}</source>
      <translation>{topic} 토픽은 대상에서 다른 설정을 유지합니다: {settings}</translation>
    </message>
    <message>
      <source>{topic} exists at the target. Leave it out, or allow appending to existing topics (--into-existing).</source>
      <translation>{topic} 토픽이 대상에 이미 있습니다. 제외하거나 기존 토픽에 추가하도록 허용하세요(--into-existing).</translation>
    </message>
    <message>
      <source>{topic} has {count} partitions, and fewer at the target. Add partitions there.</source>
      <translation>{topic} 토픽의 파티션은 {count}개인데 대상에는 더 적습니다. 대상에 파티션을 추가하세요.</translation>
    </message>
    <message>
      <source>{partition}: the copy ends at offset {offset}, where an open transaction begins.</source>
      <translation>{partition}: 열린 트랜잭션이 시작되는 오프셋 {offset}에서 복사가 끝납니다.</translation>
    </message>
    <message>
      <source>{partition}: the earlier copy began at offset {offset}. Older records cannot be added.</source>
      <translation>{partition}: 이전 복사가 오프셋 {offset}에서 시작했습니다. 더 오래된 레코드는 추가할 수 없습니다.</translation>
    </message>
    <message>
      <source>{partition}: the source ends at offset {end}, but was copied up to {offset}, so it has lost records. Leave the topic out, or delete it at the target.</source>
      <translation>{partition}: 원본은 오프셋 {end}에서 끝나지만 {offset}까지 복사되었으므로, 원본이 레코드를 잃었습니다. 이 토픽을 빼거나 대상에서 삭제하세요.</translation>
    </message>
    <message>
      <source>The source has no group {name}, or this user may not see it.</source>
      <translation>원본에 {name} 그룹이 없거나 이 사용자가 볼 수 없습니다.</translation>
    </message>
    <message>
      <source>{group} is a share group, whose state is not copied.</source>
      <translation>{group} 그룹은 공유 그룹이므로 상태가 복사되지 않습니다.</translation>
    </message>
    <message>
      <source>Group {group} has no offsets in these topics.</source>
      <translation>{group} 그룹에는 이 토픽들의 오프셋이 없습니다.</translation>
    </message>
    <message>
      <source>{side}: it has no authorizer, so no ACL is copied.</source>
      <translation>{side}: 권한 검사기가 없으므로 ACL을 복사하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/running.py</name>
    <message>
      <source>Preparing topics</source>
      <translation>토픽 준비 중</translation>
    </message>
    <message>
      <source>Copying records</source>
      <translation>레코드 복사 중</translation>
    </message>
    <message>
      <source>Comparing both sides</source>
      <translation>양쪽 비교 중</translation>
    </message>
    <message>
      <source>{stage}: {done:,} of {total:,}</source>
      <translation>{stage}: {total:,} 중 {done:,}</translation>
    </message>
    <message>
      <source>waiting: {reason}</source>
      <translation>대기 중: {reason}</translation>
    </message>
    <message>
      <source>records arrived: {count:,}</source>
      <translation>도착한 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>compared and equal: {count:,}</source>
      <translation>비교 결과 일치 {count:,}개</translation>
    </message>
    <message>
      <source>created</source>
      <translation>생성됨</translation>
    </message>
    <message>
      <source>Group {group}: offsets are translated</source>
      <translation>그룹 {group}: 오프셋 변환됨</translation>
    </message>
    <message>
      <source>ACLs created: {count}</source>
      <translation>생성한 ACL {count}개</translation>
    </message>
    <message>
      <source>The copy is not complete. Run it again to continue, without gaps or duplicates.</source>
      <translation>복사가 끝나지 않았습니다. 다시 실행하면 누락이나 중복 없이 이어서 진행합니다.</translation>
    </message>
    <message>
      <source>The copy has ended with problems.</source>
      <translation>복사가 끝났지만 문제가 있습니다.</translation>
    </message>
    <message>
      <source>The copy is complete.</source>
      <translation>복사가 완료되었습니다.</translation>
    </message>
    <message>
      <source>Stopped.</source>
      <translation>중지했습니다.</translation>
    </message>
    <message>
      <source>{partition}: further records that the target has not confirmed: {count:,}</source>
      <translation>{partition}: 대상이 확인하지 않은 레코드 {count:,}개가 더 있습니다.</translation>
    </message>
    <message>
      <source>{partition}: the source deleted records before they were copied. Offsets missed: {count:,}</source>
      <translation>{partition}: 복사하기 전에 원본이 레코드를 삭제했습니다. 놓친 오프셋: {count:,}개</translation>
    </message>
    <message>
      <source>The brokers do not show the change.</source>
      <translation>브로커에 변경 사항이 보이지 않습니다.</translation>
    </message>
    <message>
      <source>{topic}: copied records that one side has deleted or compacted since, and so not compared: {count:,}</source>
      <translation>{topic}: 복사한 뒤 한쪽에서 삭제되거나 컴팩션되어 비교하지 못한 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>{topic}: records of aborted transactions that were left out: {count:,}</source>
      <translation>{topic}: 제외한 중단된 트랜잭션의 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>Group {group} keeps the offset {offset} that it has for {partition} at the target.</source>
      <translation>{group} 그룹은 대상에서 {partition}의 기존 오프셋 {offset}을(를) 유지합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/sides.py</name>
    <message>
      <source>Source</source>
      <comment>of a copy</comment>
      <translation>원본</translation>
    </message>
    <message>
      <source>Target</source>
      <comment>of a copy</comment>
      <translation>대상</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/transfer.py</name>
    <message>
      <source>The log does not fit the bookmark. Another copy is writing to it, or it has lost records.</source>
      <translation>로그가 기록된 진행 상황과 맞지 않습니다. 다른 복사가 쓰고 있거나 레코드가 유실되었습니다.</translation>
    </message>
  </context>
</TS>
