<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/copy/batches.py</name>
    <message>
      <source>The partition leader cannot tell yet whether the transaction at offset {offset} was committed or aborted.</source>
      <translation>리더가 오프셋 {offset}의 트랜잭션 결과를 아직 알지 못합니다.</translation>
    </message>
    <message>
      <source>The log was truncated and now ends before offset {offset}.</source>
      <translation>로그의 레코드가 유실되어 더 이상 오프셋 {offset}에 이르지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/client.py</name>
    <message>
      <source>{seconds} s for the target's partition quota (controller_mutation_rate)</source>
      <translation>대상의 파티션 쿼터(controller_mutation_rate)로 {seconds}초</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/comparison.py</name>
    <message>
      <source>{partition}: the target has duplicate records starting at offset {offset}.</source>
      <translation>{partition}: 대상의 오프셋 {offset}부터 레코드가 중복되어 있습니다.</translation>
    </message>
    <message>
      <source>{partition}: the source record at offset {offset} is missing from the target.</source>
      <translation>{partition}: 원본의 오프셋 {offset}에 있는 레코드가 대상에 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/differences.py</name>
    <message>
      <source>{partition}: records were deleted from the target ({count:,} in total) but still exist on the source. Check the target's retention settings, then delete the target topic and copy it again.</source>
      <translation>{partition}: 원본에 남아 있는 레코드 {count:,}개가 대상에서 삭제되었습니다. 대상의 보존 설정을 확인하고, 대상 토픽을 삭제한 뒤 다시 복사하세요.</translation>
    </message>
    <message>
      <source>{partition}: the target still has records that were deleted from the source (count: {count:,}).</source>
      <translation>{partition}: 원본에서 삭제된 레코드 {count:,}개가 대상에 남아 있습니다.</translation>
    </message>
    <message>
      <source>{partition}: the target replaced the timestamps (LogAppendTime).</source>
      <translation>{partition}: 대상이 타임스탬프를 덮어썼습니다(LogAppendTime).</translation>
    </message>
    <message>
      <source>{partition}: the target also has records that were not written by this copy operation (up to {count:,}).</source>
      <translation>{partition}: 이 복사가 쓰지 않은 레코드가 대상에 있습니다(최대 {count:,}개).</translation>
    </message>
    <message>
      <source>{partition}: the source has up to {count:,} newer records. Run the copy again to add them to the target.</source>
      <translation>{partition}: 원본에 새 레코드가 있습니다(최대 {count:,}개). 추가하려면 복사를 다시 실행하세요.</translation>
    </message>
    <message>
      <source>{partition}: keys such as {key} were deleted from the source ({count:,} in total) but still exist on the target. To remove them, write tombstones to the target, or delete the target topic and copy it again.</source>
      <translation>{partition}: 원본에서 삭제된 키 {count:,}개가 대상에 남아 있습니다(예: {key}). 제거하려면 대상에 툼스톤을 쓰거나, 대상 토픽을 삭제한 뒤 다시 복사하세요.</translation>
    </message>
    <message>
      <source>{partition}: keys such as {key} were deleted from the target ({count:,} in total) but still exist on the source. Check the target's retention settings, then delete the target topic and copy it again.</source>
      <translation>{partition}: 원본에 남아 있는 키 {count:,}개가 대상에서 삭제되었습니다(예: {key}). 대상의 보존 설정을 확인하고, 대상 토픽을 삭제한 뒤 다시 복사하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/plan.py</name>
    <message>
      <source>Choose either the last N records or a start time, not both.</source>
      <translation>마지막 N개 레코드와 시작 시각 중 하나만 선택하세요.</translation>
    </message>
    <message>
      <source>Group offsets can only be copied together with records. Add --records, --last or --since.</source>
      <translation>그룹 오프셋은 레코드와 함께만 복사할 수 있습니다. --records, --last 또는 --since를 추가하세요.</translation>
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
      <source>{topic}: create the topic (partitions: {partitions}, replicas: {replicas})</source>
      <translation>{topic}: 생성; 파티션 {partitions}개; 복제본 {replicas}개</translation>
    </message>
    <message>
      <source>{topic}: resume the previous copy</source>
      <translation>{topic}: 이전 복사 재개</translation>
    </message>
    <message>
      <source>{topic}: append to the existing topic</source>
      <translation>{topic}: 이미 있음; 뒤에 추가</translation>
    </message>
    <message>
      <source>{topic}: leave the existing topic unchanged</source>
      <translation>{topic}: 이미 있음; 변경하지 않음</translation>
    </message>
    <message>
      <source>records: up to {count:,}</source>
      <translation>레코드 최대 {count:,}개</translation>
    </message>
    <message>
      <source>Group {group}: translate committed offsets (partitions: {count})</source>
      <translation>그룹 {group}: 오프셋 변환; 파티션 {count}개</translation>
    </message>
    <message>
      <source>Schema {id}: import as version {version} of {subject}</source>
      <translation>스키마 {id}: {subject}의 {version}번 버전으로 가져오기</translation>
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
      <source>Checking topics</source>
      <translation>토픽 확인 중</translation>
    </message>
    <message>
      <source>Source and target are the same cluster, {id}. Nothing was copied.</source>
      <translation>원본과 대상이 같은 클러스터({id})입니다. 아무것도 복사하지 않았습니다.</translation>
    </message>
    <message>
      <source>Records from aborted transactions are skipped, and offsets may differ on the target.</source>
      <translation>중단된 트랜잭션의 레코드는 제외되며, 대상에서는 오프셋이 다를 수 있습니다.</translation>
    </message>
    <message>
      <source>Progress is saved on the target in group {group}.</source>
      <translation>진행 상황은 대상의 {group} 그룹에 저장됩니다.</translation>
    </message>
    <message>
      <source>Passwords, SCRAM credentials and tokens cannot be read from a cluster, and are not copied.</source>
      <translation>비밀번호, SCRAM 자격 증명, 토큰은 클러스터에서 읽을 수 없으므로 복사되지 않습니다.</translation>
    </message>
    <message>
      <source>No source topic matches {name}. The search excludes internal topics and any topics that this user is not authorized to describe.</source>
      <translation>{name}에 해당하는 원본 토픽이 없습니다. 내부 토픽과 이 사용자가 조회할 수 없는 토픽은 제외됩니다.</translation>
    </message>
    <message>
      <source>These topics are skipped because they store data for other services (as _schemas does): {topics}. To copy them, specify their exact names.</source>
      <translation>서비스 토픽(예: _schemas)은 이름을 정확히 지정하지 않으면 제외됩니다: {topics}</translation>
    </message>
    <message>
      <source>{topic}: the target defaults to {key}={default}, which would delete copied records. Use --config {key}={value} to keep the records, or --drop-config {key} to accept the default.</source>
      <translation>{topic}: 대상의 기본값 {key}={default} 때문에 복사한 레코드가 삭제됩니다. --config {key}={value} 옵션으로 보존하거나 --drop-config {key} 옵션으로 기본값을 사용하세요.</translation>
    </message>
    <message>
      <source>{topic}: cannot resume the copy because a newer version of KafkaLab saved its progress (group {group}, format {version}). Update KafkaLab.</source>
      <translation>{topic}: 더 새로운 KafkaLab이 {group} 그룹에 진행 상황을 저장했습니다(형식 {version}). 재개하려면 업그레이드하세요.</translation>
    </message>
    <message>
      <source>{topic} has {count} partitions on the source but only {found} on the target. Add partitions to the target.</source>
      <translation>{topic} 토픽의 파티션이 원본에는 {count}개, 대상에는 {found}개뿐입니다. 대상에 파티션을 추가하세요.</translation>
    </message>
    <message>
      <source>{topic} already has up to {count:,} records on the target, and there is no earlier copy to resume. Some of the selected records are already on the target, so copying them would create duplicates. Delete the target topic, or use --since to copy only newer records.</source>
      <translation>대상의 {topic} 토픽에 이번에 복사할 레코드를 포함한 레코드가 이미 있지만(최대 {count:,}개) 저장된 진행 상황이 없습니다. 추가하면 중복됩니다. 대상 토픽을 삭제하거나 --since로 새 레코드만 선택하세요.</translation>
    </message>
    <message>
      <source>{topic} already has up to {count:,} records on the target, and there is no earlier copy to resume. --into-existing appends all selected records, so records that were already copied will appear twice.</source>
      <translation>대상의 {topic} 토픽에 레코드가 이미 있지만(최대 {count:,}개) 저장된 진행 상황이 없습니다. --into-existing을 사용하면 선택한 레코드가 모두 추가되며, 이전에 복사한 레코드는 중복됩니다.</translation>
    </message>
    <message>
      <source>{topic} already exists on the target. Exclude it, or use --into-existing to copy into it.</source>
      <translation>{topic} 토픽이 대상에 이미 있습니다. 제외하거나 --into-existing으로 기존 토픽에 복사하세요.</translation>
    </message>
    <message>
      <source>{partition}: copying stops at offset {offset} because an open transaction starts there.</source>
      <translation>{partition}: 열린 트랜잭션이 시작되는 오프셋 {offset}에서 복사가 끝납니다.</translation>
    </message>
    <message>
      <source>{partition}: an earlier run started copying at offset {offset}, so older records can no longer be added to the target.</source>
      <translation>{partition}: 이전 복사가 오프셋 {offset}에서 시작했습니다. 더 오래된 레코드는 추가할 수 없습니다.</translation>
    </message>
    <message>
      <source>{partition}: the source has lost records. Its log now ends at offset {end}, but an earlier run copied up to offset {offset}. Exclude the topic, or delete it on the target.</source>
      <translation>{partition}: 원본은 오프셋 {end}에서 끝나지만 {offset}까지 복사되었으므로 원본의 레코드가 유실되었습니다. 이 토픽을 제외하거나 대상에서 삭제하세요.</translation>
    </message>
    <message>
      <source>No source group matches {name}, or this user is not authorized to describe the group.</source>
      <translation>{name}에 해당하는 원본 그룹이 없거나 이 사용자가 조회할 수 없습니다.</translation>
    </message>
    <message>
      <source>{group} is a share group. Share group state is not copied.</source>
      <translation>{group} 그룹은 공유 그룹이므로 상태가 복사되지 않습니다.</translation>
    </message>
    <message>
      <source>Group {group} has no offsets in these topics.</source>
      <translation>{group} 그룹에는 이 토픽들의 오프셋이 없습니다.</translation>
    </message>
    <message>
      <source>{side}: no authorizer is configured, so ACLs are not copied.</source>
      <translation>{side}: 권한 검사기가 설정되지 않아 ACL을 복사하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/registries.py</name>
    <message>
      <source>The target registry does not support IMPORT mode, which is needed to keep schema IDs.</source>
      <translation>대상 레지스트리가 스키마 ID 유지에 필요한 IMPORT 모드를 지원하지 않습니다.</translation>
    </message>
    <message>
      <source>The registry did not preserve the schema ID {id} for {subject}.</source>
      <translation>레지스트리가 {subject}의 스키마 ID({id})를 유지하지 않았습니다.</translation>
    </message>
    <message>
      <source>The schema registry returned an unexpected response for {path}. Check its URL.</source>
      <translation>스키마 레지스트리가 {path}에 예상치 못한 응답을 반환했습니다. URL을 확인하세요.</translation>
    </message>
    <message>
      <source>The subject {subject} may have been left in IMPORT mode on the target. To reset it, send DELETE {path}.</source>
      <translation>대상의 {subject} 서브젝트가 IMPORT 모드로 남아 있을 수 있습니다. 되돌리려면 DELETE {path} 요청을 보내세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/running.py</name>
    <message>
      <source>Importing schemas</source>
      <translation>스키마 가져오는 중</translation>
    </message>
    <message>
      <source>Preparing topics</source>
      <translation>토픽 준비 중</translation>
    </message>
    <message>
      <source>Copying records</source>
      <translation>레코드 복사 중</translation>
    </message>
    <message>
      <source>Comparing source and target</source>
      <translation>양쪽 비교 중</translation>
    </message>
    <message>
      <source>records copied: {count:,}</source>
      <translation>복사한 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>records verified: {count:,}</source>
      <translation>비교 결과 일치 {count:,}개</translation>
    </message>
    <message>
      <source>created</source>
      <translation>생성됨</translation>
    </message>
    <message>
      <source>Group {group}: offsets translated</source>
      <translation>그룹 {group}: 오프셋 변환됨</translation>
    </message>
    <message>
      <source>Schemas imported: {count}</source>
      <translation>가져온 스키마: {count}</translation>
    </message>
    <message>
      <source>ACLs created: {count}</source>
      <translation>생성한 ACL {count}개</translation>
    </message>
    <message>
      <source>The copy is incomplete because the target topic rejected some records. Change the topic's configs with kafka-configs.sh and copy again. Alternatively, delete the topic and copy again with --config, which applies only to new topics.</source>
      <translation>대상 토픽이 일부 레코드를 거부하여 복사가 완료되지 않았습니다. kafka-configs.sh로 토픽 설정을 바꾸고 다시 복사하거나, 토픽을 삭제하고 --config를 지정해 다시 복사하세요. 이 옵션은 새 토픽에만 적용됩니다.</translation>
    </message>
    <message>
      <source>The copy is incomplete. Run it again to resume without gaps or duplicates.</source>
      <translation>복사가 끝나지 않았습니다. 다시 실행하면 누락이나 중복 없이 재개합니다.</translation>
    </message>
    <message>
      <source>The copy finished with problems.</source>
      <translation>복사가 끝났지만 문제가 있습니다.</translation>
    </message>
    <message>
      <source>The copy finished, but source and target differ. See the notes.</source>
      <translation>복사가 끝났지만 원본과 대상이 다릅니다. 참고 항목을 확인하세요.</translation>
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
      <source>{partition}: the target did not acknowledge some of the records sent to it. Unacknowledged records: {count:,}</source>
      <translation>{partition}: 전송했지만 대상의 확인 응답을 받지 못한 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>{partition}: records were deleted from the source before they could be copied. Offsets skipped: {count:,}</source>
      <translation>{partition}: 복사하기 전에 원본이 레코드를 삭제했습니다. 놓친 오프셋: {count:,}개</translation>
    </message>
    <message>
      <source>The progress saved on the target was deleted after this copy was planned.</source>
      <translation>계획을 만든 뒤 저장된 진행 상황이 삭제되었습니다.</translation>
    </message>
    <message>
      <source>{topic}: the original timestamps cannot be preserved ({error}). To copy the records with new timestamps, use --drop-config {key}.</source>
      <translation>{topic}: 타임스탬프를 유지할 수 없습니다({error}). 새 타임스탬프를 허용하려면 --drop-config {key} 옵션을 사용하세요.</translation>
    </message>
    <message>
      <source>{topic}: {key} could not be changed on the target ({error}), so the copied records are subject to the existing limit.</source>
      <translation>{topic}: 대상이 {key} 변경을 허용하지 않아({error}) 이 제한이 복사에 적용됩니다.</translation>
    </message>
    <message>
      <source>{topic}: temporary configs may still be set: {configs} ({error}). Run the copy again to restore the original values.</source>
      <translation>{topic}: 임시 설정이 남아 있을 수 있습니다: {configs} ({error}). 복원하려면 복사를 다시 실행하세요.</translation>
    </message>
    <message>
      <source>{topic}: some records ({count:,}) could not be verified because they were deleted or compacted after copying.</source>
      <translation>{topic}: 복사한 뒤 한쪽에서 삭제되거나 컴팩션되어 비교하지 못한 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>{topic}: records skipped because their transactions were aborted: {count:,}</source>
      <translation>{topic}: 중단된 트랜잭션에서 제외한 레코드 {count:,}개</translation>
    </message>
    <message>
      <source>Group {group} keeps its existing offset {offset} for {partition} on the target.</source>
      <translation>{group} 그룹은 대상에서 {partition}의 기존 오프셋({offset})을 유지합니다.</translation>
    </message>
    <message>
      <source>The brokers have not applied the change yet.</source>
      <translation>브로커가 변경 사항을 적용하지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/schemas.py</name>
    <message>
      <source>Finding schemas</source>
      <translation>스키마 찾는 중</translation>
    </message>
    <message>
      <source>Any subjects of these topics are left behind. {reason}</source>
      <translation>이 토픽에 서브젝트가 있더라도 복사되지 않습니다. {reason}</translation>
    </message>
    <message>
      <source>To copy the records without their schemas, use --no-schemas.</source>
      <translation>스키마 없이 레코드만 복사하려면 --no-schemas를 사용하세요.</translation>
    </message>
    <message>
      <source>Some records use the schema GUID {guid}, but that schema has a different GUID in the target registry.</source>
      <translation>일부 레코드가 스키마 GUID({guid})를 사용하지만 대상 레지스트리는 그 스키마에 다른 GUID를 할당했습니다.</translation>
    </message>
    <message>
      <source>Records in {topics} appear to use schemas. To copy the schemas, KafkaLab needs the URLs of both registries. Set {flags}.</source>
      <translation>{topics}의 레코드가 스키마를 사용하는 것으로 보입니다. 스키마를 복사하려면 양쪽 레지스트리가 필요합니다. {flags} 옵션을 지정하세요.</translation>
    </message>
    <message>
      <source>Set {flag}.</source>
      <translation>{flag} 옵션을 지정하세요.</translation>
    </message>
    <message>
      <source>{subject}: some records appear to use schema IDs (such as {id}) that are not in the source registry.</source>
      <translation>{subject}: 일부 레코드가 원본 레지스트리에 없는 스키마 ID를 사용하는 것으로 보입니다(예: {id}).</translation>
    </message>
    <message>
      <source>{subject}: the search for schemas was stopped because {count} schema IDs were missing from the source registry.</source>
      <translation>{subject}: 원본 레지스트리에 없는 ID가 {count}개 발견되어 스키마 검색을 중단했습니다.</translation>
    </message>
    <message>
      <source>Version {version} of {subject} is required, but the source registry does not have it.</source>
      <translation>{subject}의 버전 {version}이(가) 필요하지만 원본 레지스트리에 없습니다.</translation>
    </message>
    <message>
      <source>The schemas cannot be copied because they have circular references or exceed the limit of {count:,} schemas.</source>
      <translation>스키마에 순환 참조가 있거나 스키마가 {count:,}개를 넘습니다.</translation>
    </message>
    <message>
      <source>They are not named after a topic, and no copied record or schema uses them.</source>
      <translation>토픽 이름을 따르지 않으며, 복사되는 레코드나 스키마에서도 사용하지 않습니다.</translation>
    </message>
    <message>
      <source>{subject}: the target registry already uses the ID {id} for another schema, so consumers would misread the records. Copy to a cluster with an empty registry.</source>
      <translation>{subject}: 대상 레지스트리가 이 ID({id})를 다른 스키마에 사용하고 있어 컨슈머가 레코드를 잘못 읽게 됩니다. 레지스트리가 비어 있는 클러스터로 복사하세요.</translation>
    </message>
    <message>
      <source>{subject}: the schema or ID for version {version} differs between the source and the target.</source>
      <translation>{subject}: 대상의 {version}번 버전은 스키마 또는 ID가 원본과 다릅니다.</translation>
    </message>
    <message>
      <source>{subject}: the target registry is in read-only mode.</source>
      <translation>{subject}: 대상 레지스트리가 읽기 전용 모드입니다.</translation>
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
    <name>kafkalab/copy/subjects.py</name>
    <message>
      <source>The source registry does not list all of its subjects. A subject named after a topic and a record type may be left behind, unless a copied record uses it.</source>
      <translation>원본 레지스트리가 서브젝트를 모두 나열하지 않습니다. 토픽과 레코드 타입의 이름을 딴 서브젝트는 복사되는 레코드가 사용하지 않으면 복사되지 않을 수 있습니다.</translation>
    </message>
    <message>
      <source>Subjects left behind ({count:,}): {subjects}. {reason}</source>
      <translation>복사되지 않는 서브젝트({count:,}개): {subjects}. {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/topic_configs.py</name>
    <message>
      <source>The target rejected topic {topic} ({error}). Adjust the topic's settings with --config, --drop-config or --replication-factor.</source>
      <translation>대상이 {topic} 토픽을 거부합니다({error}). --config, --drop-config 또는 --replication-factor로 조정하세요.</translation>
    </message>
    <message>
      <source>{topic} keeps its existing configs on the target: {configs}</source>
      <translation>{topic} 토픽은 대상의 기존 설정을 유지합니다: {configs}</translation>
    </message>
    <message>
      <source>{topic}: the target does not report its defaults. Assuming a default replication factor of {count}.</source>
      <translation>{topic}: 대상의 기본값을 조회할 수 없습니다. 기본 복제 계수를 {count}(으)로 가정합니다.</translation>
    </message>
    <message>
      <source>{topic}: the source does not report its replicas, so the replication factor is {new}.</source>
      <translation>{topic}: 원본 클러스터가 복제본을 보고하지 않으므로 복제 계수는 {new}입니다.</translation>
    </message>
    <message>
      <source>{topic}: the replication factor is lowered from {old} to {new} because the target has too few brokers.</source>
      <translation>{topic}: 대상의 브로커가 부족하여 복제 계수를 {old}에서 {new}(으)로 낮춥니다.</translation>
    </message>
    <message>
      <source>{topic}: the replication factor is raised from {old} to {new} to match the target's defaults.</source>
      <translation>{topic}: 대상의 기본값에 맞춰 복제 계수를 {old}에서 {new}(으)로 높입니다.</translation>
    </message>
    <message>
      <source>{topic}: {key}={value} does not apply to the target and is skipped.</source>
      <translation>{topic}: {key}={value} 설정은 대상에 적용되지 않아 제외합니다.</translation>
    </message>
    <message>
      <source>{topic}: {key}={value} is skipped because the target's default provides stronger durability. To set it anyway, use --config.</source>
      <translation>{topic}: {key}={value} 설정은 대상의 기본값보다 내구성이 낮아 제외합니다. 적용하려면 --config를 사용하세요.</translation>
    </message>
    <message>
      <source>{topic}: min.insync.replicas is lowered to {count}.</source>
      <translation>{topic}: min.insync.replicas를 {count}(으)로 낮춥니다.</translation>
    </message>
    <message>
      <source>{topic}: {key} changes from {value} to {default}, which is the target's default. Use --config to set a different value.</source>
      <translation>{topic}: {value} 대신 대상의 기본값 {key}={default} 설정이 적용됩니다. 바꾸려면 --config를 사용하세요.</translation>
    </message>
    <message>
      <source>{topic}: the inherited config {key}={value} is skipped because the target rejects it ({error}).</source>
      <translation>{topic}: 상속된 {key}={value} 설정은 대상이 거부하여 제외합니다({error}).</translation>
    </message>
    <message>
      <source>{topic}: {key}={value} comes from the source's broker config. Use --drop-config to skip it.</source>
      <translation>{topic}: {key}={value} 설정은 원본의 브로커 설정에서 가져옵니다. 제외하려면 --drop-config를 사용하세요.</translation>
    </message>
    <message>
      <source>{topic}: to preserve timestamps, these configs are overridden until the copy finishes: {configs}</source>
      <translation>{topic}: 타임스탬프를 유지하기 위해 레코드를 복사하는 동안에만 다음 설정을 적용합니다: {configs}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/copy/transfer.py</name>
    <message>
      <source>The target log does not match the saved progress. Either another copy operation is writing to the log, or the log has lost records.</source>
      <translation>로그가 저장된 진행 상황과 맞지 않습니다. 다른 복사가 쓰고 있거나 레코드가 유실되었습니다.</translation>
    </message>
  </context>
</TS>
