<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/engine/client/client.py</name>
    <message>
      <source>No success within {seconds} s: {reason}</source>
      <translation>{seconds}초 안에 성공하지 못했습니다: {reason}</translation>
    </message>
    <message>
      <source>Broker {broker} is not in service.</source>
      <translation>브로커 {broker}이(가) 서비스 중이 아닙니다.</translation>
    </message>
    <message>
      <source>No broker is running.</source>
      <translation>실행 중인 브로커가 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/connection.py</name>
    <message>
      <source>Nothing listens at {address}. Check the port, and that the broker runs.</source>
      <translation>{address}에서 수신 중인 프로그램이 없습니다. 포트와 브로커 실행 여부를 확인하세요.</translation>
    </message>
    <message>
      <source>The host of {address} was not found. Check its spelling.</source>
      <translation>{address}의 호스트를 찾을 수 없습니다. 철자를 확인하세요.</translation>
    </message>
    <message>
      <source>{address} did not respond in time.</source>
      <translation>{address}에서 제시간에 응답하지 않았습니다.</translation>
    </message>
    <message>
      <source>{address} closed the connection.</source>
      <translation>{address}에서 연결을 닫았습니다.</translation>
    </message>
    <message>
      <source>The connection to {address} failed: {reason}</source>
      <translation>{address} 연결에 실패했습니다: {reason}</translation>
    </message>
    <message>
      <source>The broker at {address} does not support {api}, or only in versions that KafkaLab does not.</source>
      <translation>{address}의 브로커가 {api} 요청을 지원하지 않거나, KafkaLab이 지원하지 않는 버전만 지원합니다.</translation>
    </message>
    <message>
      <source>A number or a text does not fit into a {api} request.</source>
      <translation>숫자나 텍스트가 {api} 요청의 허용 범위를 벗어납니다.</translation>
    </message>
    <message>
      <source>{address} closed the connection. If it needs SASL, set security.protocol and sasl.mechanism.</source>
      <translation>{address}에서 연결을 닫았습니다. SASL이 필요하다면 security.protocol과 sasl.mechanism을 설정하세요.</translation>
    </message>
    <message>
      <source>{address} hung up during the TLS handshake. If it does not use TLS, change security.protocol.</source>
      <translation>{address}에서 TLS 핸드셰이크 중에 연결을 끊었습니다. TLS를 사용하지 않는다면 security.protocol을 바꾸세요.</translation>
    </message>
    <message>
      <source>The program at {address} is not a Kafka broker. Check the port.</source>
      <translation>{address}의 프로그램은 Kafka 브로커가 아닙니다. 포트를 확인하세요.</translation>
    </message>
    <message>
      <source>{address} expects TLS. Set security.protocol to SSL or SASL_SSL.</source>
      <translation>{address}에는 TLS가 필요합니다. security.protocol을 SSL 또는 SASL_SSL로 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/groups.py</name>
    <message>
      <source>Group {group} has no member {member}.</source>
      <translation>{group} 그룹에 {member} 멤버가 없습니다.</translation>
    </message>
    <message>
      <source>Group {group} has members ({error}). Stop its consumers first.</source>
      <translation>{group} 그룹에 멤버가 있습니다({error}). 먼저 컨슈머를 중지하세요.</translation>
    </message>
    <message>
      <source>There is no group {group} ({error}).</source>
      <translation>{group} 그룹이 없습니다({error}).</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/metadata.py</name>
    <message>
      <source>{text} is not an address. Write host:port, such as localhost:9092.</source>
      <translation>주소가 아닙니다: {text}. localhost:9092처럼 호스트:포트 형식으로 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/offset_lists.py</name>
    <message>
      <source>Line {line} is not topic,partition,offset, such as orders,0,500.</source>
      <translation>{line}번째 줄이 orders,0,500과 같은 토픽,파티션,오프셋 형식이 아닙니다.</translation>
    </message>
    <message>
      <source>Line {line} gives a second offset for {partition}.</source>
      <translation>{line}번째 줄에 {partition}의 오프셋이 중복됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/placement.py</name>
    <message>
      <source>{replicas} replicas cannot be placed on {brokers} brokers. Change one of the two numbers.</source>
      <translation>복제본 {replicas}개를 브로커 {brokers}개에 배치할 수 없습니다. 둘 중 하나를 바꾸세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/reassignments.py</name>
    <message>
      <source>{partition} needs at least one broker, and each only once.</source>
      <translation>{partition}에는 브로커가 하나 이상 필요하며 중복될 수 없습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} is not in service.</source>
      <translation>브로커 {broker}이(가) 서비스 중이 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/resets.py</name>
    <message>
      <source>Group {group} has no committed offsets. Name a topic.</source>
      <translation>{group} 그룹에 커밋된 오프셋이 없습니다. 토픽을 지정하세요.</translation>
    </message>
    <message>
      <source>{partition} has no committed offset to shift.</source>
      <translation>{partition}에는 이동할 커밋된 오프셋이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/topics.py</name>
    <message>
      <source>The broker repeats a page of DescribeTopicPartitions.</source>
      <translation>브로커가 DescribeTopicPartitions의 같은 페이지를 되풀이합니다.</translation>
    </message>
    <message>
      <source>{topic} has {count} partitions, and Kafka can only add more.</source>
      <translation>{topic} 토픽의 파티션은 {count}개이며, Kafka에서는 늘릴 수만 있습니다.</translation>
    </message>
    <message>
      <source>The offset for {partition} must be from 0 to {end}, its high watermark.</source>
      <translation>{partition}의 오프셋은 0부터 하이 워터마크인 {end}까지여야 합니다.</translation>
    </message>
    <message>
      <source>Records of {topic} can only be deleted while its cleanup.policy includes delete.</source>
      <translation>{topic} 토픽의 레코드는 cleanup.policy에 delete가 있을 때만 삭제할 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/transport.py</name>
    <message>
      <source>The request was cancelled.</source>
      <translation>요청이 취소되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/moves.py</name>
    <message>
      <source>The replicas are still moving after {seconds} s. The move goes on; cancel-moves ends it.</source>
      <translation>{seconds}초가 지났지만 복제본이 아직 이동 중입니다. 이동은 계속되며 cancel-moves로 취소할 수 있습니다.</translation>
    </message>
    <message>
      <source>No replicas are moving.</source>
      <translation>이동 중인 복제본이 없습니다.</translation>
    </message>
    <message>
      <source>A throttle must be at least 1 byte per second.</source>
      <translation>속도 제한은 초당 1바이트 이상이어야 합니다.</translation>
    </message>
    <message>
      <source>Broker {broker} hides the rate of its throttle, so it could not be restored. Move without a throttle.</source>
      <translation>브로커 {broker}에서 속도 제한 값을 알려 주지 않아 나중에 복원할 수 없습니다. 속도 제한 없이 이동하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/wire_commands.py</name>
    <message>
      <source>Add partitions to {topic}</source>
      <translation>{topic}에 파티션 추가</translation>
    </message>
    <message>
      <source>Keys then map to other partitions. Partitions cannot be removed again.</source>
      <translation>키가 다른 파티션에 배정됩니다. 추가한 파티션은 제거할 수 없습니다.</translation>
    </message>
    <message>
      <source>Delete records</source>
      <translation>레코드 삭제</translation>
    </message>
    <message>
      <source>Deletes the records before an offset for good.</source>
      <translation>오프셋 이전의 레코드를 영구히 삭제합니다.</translation>
    </message>
    <message>
      <source>Empty topic {topic}</source>
      <translation>{topic} 토픽 비우기</translation>
    </message>
    <message>
      <source>Deletes all its records for good. Settings and committed offsets stay.</source>
      <translation>모든 레코드를 영구히 삭제합니다. 설정과 커밋된 오프셋은 유지됩니다.</translation>
    </message>
    <message>
      <source>Move replicas</source>
      <translation>복제본 이동</translation>
    </message>
    <message>
      <source>Moves several partitions, with a throttle that is removed at the end.</source>
      <translation>여러 파티션을 이동합니다. 속도 제한은 끝나면 해제됩니다.</translation>
    </message>
    <message>
      <source>Propose a plan</source>
      <translation>계획 제안</translation>
    </message>
    <message>
      <source>Spreads replicas and preferred leaders evenly over brokers and racks.</source>
      <translation>복제본과 선호 리더를 브로커와 랙에 고르게 분산합니다.</translation>
    </message>
    <message>
      <source>Throttle moves</source>
      <translation>이동 속도 제한</translation>
    </message>
    <message>
      <source>Changes the rate of the moves in progress, or removes all throttles.</source>
      <translation>진행 중인 이동의 속도를 바꾸거나 모든 속도 제한을 해제합니다.</translation>
    </message>
    <message>
      <source>Cancel moves</source>
      <translation>이동 취소</translation>
    </message>
    <message>
      <source>The partitions keep the replicas that they had.</source>
      <translation>파티션이 원래 복제본을 유지합니다.</translation>
    </message>
    <message>
      <source>Reset offsets of {group}</source>
      <translation>{group} 오프셋 재설정</translation>
    </message>
    <message>
      <source>Makes a group without members read records again, or skip them.</source>
      <translation>멤버가 없는 그룹이 레코드를 다시 읽거나 건너뛰게 합니다.</translation>
    </message>
    <message>
      <source>Set offsets of {group}</source>
      <translation>{group} 오프셋 지정</translation>
    </message>
    <message>
      <source>Commits or deletes single offsets of a group without members.</source>
      <translation>멤버가 없는 그룹의 개별 오프셋을 커밋하거나 삭제합니다.</translation>
    </message>
    <message>
      <source>Remove members of {group}</source>
      <translation>{group} 멤버 제거</translation>
    </message>
    <message>
      <source>Their partitions go to the others at once. A running consumer joins again.</source>
      <translation>파티션이 즉시 다른 멤버에게 넘어갑니다. 실행 중인 컨슈머는 다시 참여합니다.</translation>
    </message>
    <message>
      <source>Delete group {group}</source>
      <translation>{group} 그룹 삭제</translation>
    </message>
    <message>
      <source>Deletes a group without members, with its committed offsets.</source>
      <translation>멤버가 없는 그룹을 커밋된 오프셋과 함께 삭제합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/assignment_matrix.py</name>
    <message>
      <source>Members by partitions</source>
      <translation>멤버별 파티션</translation>
    </message>
    <message>
      <source>{state}, no partition assigned</source>
      <translation>{state}, 할당된 파티션 없음</translation>
    </message>
    <message>
      <source>gives up {partitions}</source>
      <translation>{partitions} 반납</translation>
    </message>
    <message>
      <source>waits for {partitions}</source>
      <translation>{partitions} 대기</translation>
    </message>
    <message>
      <source>assigned to {member}</source>
      <translation>{member}에 할당됨</translation>
    </message>
    <message>
      <source>not assigned</source>
      <translation>할당되지 않음</translation>
    </message>
    <message>
      <source>then to {member}</source>
      <translation>이후 {member}에 할당</translation>
    </message>
    <message>
      <source>lag {lag}</source>
      <translation>랙 {lag}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/dialogs.py</name>
    <message>
      <source>The group rebalances without waiting for the session timeout. A consumer that still runs joins again.</source>
      <translation>세션 시간 초과를 기다리지 않고 리밸런스합니다. 아직 실행 중인 컨슈머는 다시 참여합니다.</translation>
    </message>
    <message>
      <source>Remove members of {group}</source>
      <translation>{group} 멤버 제거</translation>
    </message>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Member</source>
      <translation>멤버</translation>
    </message>
    <message>
      <source>All members</source>
      <translation>모든 멤버</translation>
    </message>
    <message>
      <source>This frees {partitions}.</source>
      <translation>{partitions} 파티션의 할당이 해제됩니다.</translation>
    </message>
    <message>
      <source>Its consumers then begin where auto.offset.reset says. No records are deleted, and Undo restores the offsets.</source>
      <translation>이후 컨슈머는 auto.offset.reset에 따라 시작합니다. 레코드는 삭제되지 않으며, 실행 취소로 오프셋을 복원할 수 있습니다.</translation>
    </message>
    <message numerus="yes">
      <source>Deletes {group} with {n} committed offsets.</source>
      <translation>
        <numerusform>{group} 그룹과 커밋된 오프셋 {n}개를 삭제합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Delete group</source>
      <translation>그룹 삭제</translation>
    </message>
    <message>
      <source>Saved to {path}</source>
      <translation>{path}에 저장했습니다</translation>
    </message>
    <message>
      <source>{path} cannot be written: {reason}</source>
      <translation>{path} 파일에 쓸 수 없습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/feature.py</name>
    <message>
      <source>Groups</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Members</source>
      <translation>멤버</translation>
    </message>
    <message>
      <source>Position</source>
      <comment>of a group</comment>
      <translation>위치</translation>
    </message>
    <message>
      <source>Rebalances</source>
      <translation>리밸런스</translation>
    </message>
    <message>
      <source>Reset offsets…</source>
      <translation>오프셋 재설정…</translation>
    </message>
    <message>
      <source>Saves the committed offsets as a CSV file, to which the group can be reset later.</source>
      <translation>커밋된 오프셋을 CSV 파일로 저장합니다. 나중에 이 파일로 그룹을 재설정할 수 있습니다.</translation>
    </message>
    <message>
      <source>Export offsets…</source>
      <translation>오프셋 내보내기…</translation>
    </message>
    <message>
      <source>Remove members…</source>
      <translation>멤버 제거…</translation>
    </message>
    <message>
      <source>Delete group…</source>
      <translation>그룹 삭제…</translation>
    </message>
    <message>
      <source>Select a group first.</source>
      <translation>먼저 그룹을 선택하세요.</translation>
    </message>
    <message>
      <source>The group has no members.</source>
      <translation>그룹에 멤버가 없습니다.</translation>
    </message>
    <message>
      <source>A group can be deleted once it has no members.</source>
      <translation>멤버가 없는 그룹만 삭제할 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/heading.py</name>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
    <message>
      <source>{group} has no coordinator: it cannot commit or rebalance.</source>
      <translation>{group} 그룹에 코디네이터가 없어 커밋과 리밸런스를 할 수 없습니다.</translation>
    </message>
    <message>
      <source>{group} has been rebalancing for {span}.</source>
      <translation>{group} 그룹이 {span}째 리밸런스 중입니다.</translation>
    </message>
    <message numerus="yes">
      <source>{group} has no members, and {n} records wait.</source>
      <translation>
        <numerusform>{group} 그룹에 멤버가 없고, 레코드 {n}개가 대기 중입니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>{group} cannot read {partitions}: there is no leader.</source>
      <translation>{group} 그룹이 {partitions} 파티션을 읽을 수 없습니다. 리더가 없습니다.</translation>
    </message>
    <message>
      <source>{transaction} has held {partition} at offset {offset} since {time}; read_committed consumers stop there.</source>
      <translation>{transaction} 때문에 {partition} 파티션이 {time}부터 오프셋 {offset}에 묶여 있습니다. read_committed 컨슈머는 여기서 멈춥니다.</translation>
    </message>
    <message>
      <source>A transaction</source>
      <translation>트랜잭션</translation>
    </message>
    <message>
      <source>Show transaction</source>
      <translation>트랜잭션 보기</translation>
    </message>
    <message>
      <source>{group} waits for a transaction.</source>
      <translation>{group} 그룹이 트랜잭션을 기다리고 있습니다.</translation>
    </message>
    <message>
      <source>coordinator: broker {id}, down</source>
      <translation>코디네이터: 브로커 {id}, 다운</translation>
    </message>
    <message>
      <source>coordinator: broker {id}</source>
      <translation>코디네이터: 브로커 {id}</translation>
    </message>
    <message numerus="yes">
      <source>{n} members</source>
      <translation>
        <numerusform>멤버 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>consumer protocol, {assignor}</source>
      <translation>consumer 프로토콜, {assignor}</translation>
    </message>
    <message>
      <source>rebalancing for {span}</source>
      <translation>{span} 동안 리밸런스 중</translation>
    </message>
    <message>
      <source>last rebalance took {span}</source>
      <translation>마지막 리밸런스 {span} 소요</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/lag_plot.py</name>
    <message>
      <source>Lag over the last two minutes</source>
      <translation>최근 2분의 랙</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/lanes.py</name>
    <message>
      <source>no partitions</source>
      <translation>파티션 없음</translation>
    </message>
    <message>
      <source>no heartbeat, but still a member</source>
      <translation>하트비트 없음, 멤버 자격은 유지</translation>
    </message>
    <message>
      <source>waits for the first assignment (group.initial.rebalance.delay.ms)</source>
      <translation>첫 할당 대기(group.initial.rebalance.delay.ms)</translation>
    </message>
    <message>
      <source>waits for the assignment</source>
      <translation>할당 대기</translation>
    </message>
    <message>
      <source>waits for its next heartbeat</source>
      <translation>다음 하트비트 대기</translation>
    </message>
    <message>
      <source>waits for {members}</source>
      <translation>{members} 대기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/lanes_plot.py</name>
    <message>
      <source>no owner</source>
      <translation>소유자 없음</translation>
    </message>
    <message>
      <source>Lanes of the rebalance</source>
      <translation>리밸런스의 멤버별 진행</translation>
    </message>
    <message>
      <source>began at {time}</source>
      <translation>{time} 시작</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/members_tab.py</name>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Change</source>
      <translation>변경</translation>
    </message>
    <message>
      <source>Why</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>Members by partitions</source>
      <translation>멤버별 파티션</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Seconds</source>
      <translation>초</translation>
    </message>
    <message>
      <source>Lag, last two minutes</source>
      <translation>최근 2분의 랙</translation>
    </message>
    <message>
      <source>Rebalances of this group</source>
      <translation>이 그룹의 리밸런스</translation>
    </message>
    <message>
      <source>State changes</source>
      <translation>상태 변경</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Consumer groups appear here with their state, assignment and lag. There are none yet: connect a consumer, or start the sample traffic.</source>
      <translation>컨슈머 그룹의 상태, 할당, 랙이 여기에 표시됩니다. 아직 그룹이 없습니다. 컨슈머를 연결하거나 샘플 트래픽을 시작하세요.</translation>
    </message>
    <message>
      <source>Lag, last two minutes · now {lag} records · {span}</source>
      <translation>최근 2분의 랙 · 현재 레코드 {lag}개 · {span}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/offset_files.py</name>
    <message>
      <source>The file has no offsets for group {group}.</source>
      <translation>파일에 {group} 그룹의 오프셋이 없습니다.</translation>
    </message>
    <message>
      <source>There is no file {path}.</source>
      <translation>{path} 파일이 없습니다.</translation>
    </message>
    <message>
      <source>The file is too large for a list of offsets.</source>
      <translation>오프셋 목록으로 보기에는 파일이 너무 큽니다.</translation>
    </message>
    <message>
      <source>The file is not text in UTF-8 or UTF-16. Save it as CSV in UTF-8.</source>
      <translation>UTF-8 또는 UTF-16 텍스트 파일이 아닙니다. UTF-8 CSV로 저장하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/offsets_tab.py</name>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Committed</source>
      <translation>커밋됨</translation>
    </message>
    <message>
      <source>Reset to</source>
      <translation>재설정 위치</translation>
    </message>
    <message>
      <source>Shift</source>
      <translation>이동량</translation>
    </message>
    <message>
      <source>Lag</source>
      <translation>랙</translation>
    </message>
    <message>
      <source>In a preview: after the reset</source>
      <translation>미리 보기에서는 재설정 후의 값</translation>
    </message>
    <message>
      <source>Log start</source>
      <translation>로그 시작</translation>
    </message>
    <message>
      <source>High watermark</source>
      <translation>하이 워터마크</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Stop waiting</source>
      <translation>대기 취소</translation>
    </message>
    <message>
      <source>Reset once it is empty</source>
      <translation>그룹이 비면 재설정</translation>
    </message>
    <message>
      <source>Reset offsets</source>
      <translation>오프셋 재설정</translation>
    </message>
    <message>
      <source>Kafka resets only a group without members.</source>
      <translation>Kafka는 멤버가 없는 그룹만 재설정합니다.</translation>
    </message>
    <message numerus="yes">
      <source>Waiting for {n} members to leave. Stop the consumers.</source>
      <translation>
        <numerusform>멤버 {n}개가 나가기를 기다립니다. 컨슈머를 중지하세요.</numerusform>
      </translation>
    </message>
    <message>
      <source>Asking the cluster…</source>
      <translation>클러스터에 조회 중…</translation>
    </message>
    <message>
      <source>Choose new offsets for {group}. A preview comes first.</source>
      <translation>{group} 그룹의 새 오프셋을 선택하세요. 먼저 미리 보기가 표시됩니다.</translation>
    </message>
    <message>
      <source>Select a group first.</source>
      <translation>먼저 그룹을 선택하세요.</translation>
    </message>
    <message>
      <source>Show records from here</source>
      <translation>여기부터 레코드 보기</translation>
    </message>
    <message>
      <source>Delete this offset</source>
      <translation>이 오프셋 삭제</translation>
    </message>
    <message>
      <source>{group} was reset</source>
      <translation>{group} 재설정됨</translation>
    </message>
    <message>
      <source>The offsets were not reset: {reason}</source>
      <translation>오프셋을 재설정하지 못했습니다: {reason}</translation>
    </message>
    <message numerus="yes">
      <source>{n} records are read again</source>
      <translation>
        <numerusform>레코드 {n}개 다시 읽음</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records are skipped</source>
      <translation>
        <numerusform>레코드 {n}개 건너뜀</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} offsets are limited to their logs</source>
      <translation>
        <numerusform>오프셋 {n}개를 로그 범위로 조정</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/overview.py</name>
    <message>
      <source>Groups</source>
      <translation>그룹</translation>
    </message>
    <message numerus="yes">
      <source>{n} groups</source>
      <translation>
        <numerusform>그룹 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} members</source>
      <translation>
        <numerusform>멤버 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records behind</source>
      <translation>
        <numerusform>레코드 {n}개 뒤처짐</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/position.py</name>
    <message>
      <source>high watermark {offset}</source>
      <translation>하이 워터마크 {offset}</translation>
    </message>
    <message>
      <source>reads next: {offset}</source>
      <translation>다음에 읽을 위치: {offset}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/questions.py</name>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Delete group</source>
      <translation>그룹 삭제</translation>
    </message>
    <message numerus="yes">
      <source>Replaces {n} committed offsets. Undo restores them.</source>
      <translation>
        <numerusform>커밋된 오프셋 {n}개를 바꿉니다. 실행 취소로 복원할 수 있습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/rebalances_tab.py</name>
    <message>
      <source>Earlier</source>
      <translation>이전</translation>
    </message>
    <message>
      <source>Later</source>
      <translation>다음</translation>
    </message>
    <message>
      <source>Rebalances</source>
      <translation>리밸런스</translation>
    </message>
    <message>
      <source>Rebalances appear here when a consumer joins or leaves while the window is open.</source>
      <translation>창이 열려 있는 동안 컨슈머가 참여하거나 나가면 여기에 리밸런스가 표시됩니다.</translation>
    </message>
    <message>
      <source>An attached cluster does not tell clients the steps of a rebalance.</source>
      <translation>외부 클러스터는 리밸런스 단계를 클라이언트에 알리지 않습니다.</translation>
    </message>
    <message>
      <source>Cause: {cause}</source>
      <translation>원인: {cause}</translation>
    </message>
    <message>
      <source>Member</source>
      <translation>멤버</translation>
    </message>
    <message>
      <source>Since</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>Until</source>
      <translation>끝</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>epoch {old} → {new}</source>
      <translation>에포크 {old} → {new}</translation>
    </message>
    <message>
      <source>generation {old} → {new}</source>
      <translation>세대 {old} → {new}</translation>
    </message>
    <message>
      <source>under way</source>
      <translation>진행 중</translation>
    </message>
    <message>
      <source>its end was not seen</source>
      <translation>종료가 관찰되지 않음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/reset_form.py</name>
    <message>
      <source>Earliest</source>
      <translation>처음</translation>
    </message>
    <message>
      <source>Latest</source>
      <translation>최신</translation>
    </message>
    <message>
      <source>At a time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>2 h ago, or 13:50</source>
      <translation>2시간 전 또는 13:50</translation>
    </message>
    <message>
      <source>Offset</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Shift</source>
      <translation>이동량</translation>
    </message>
    <message>
      <source>From file</source>
      <translation>파일에서</translation>
    </message>
    <message>
      <source>Reset to</source>
      <translation>재설정 위치</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Choose…</source>
      <translation>선택…</translation>
    </message>
    <message>
      <source>All its topics</source>
      <translation>그룹의 모든 토픽</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/groups/rows.py</name>
    <message>
      <source>steady</source>
      <translation>일정함</translation>
    </message>
    <message>
      <source>{records}/min</source>
      <translation>{records}/분</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Members</source>
      <translation>멤버</translation>
    </message>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Protocol</source>
      <translation>프로토콜</translation>
    </message>
    <message>
      <source>Lag</source>
      <translation>랙</translation>
    </message>
    <message>
      <source>Records from the committed offsets to the high watermarks</source>
      <translation>커밋된 오프셋부터 하이 워터마크까지의 레코드</translation>
    </message>
    <message>
      <source>Behind</source>
      <translation>뒤처진 시간</translation>
    </message>
    <message>
      <source>How long the oldest record after a committed offset has waited</source>
      <translation>커밋된 오프셋 이후 가장 오래된 레코드가 기다린 시간</translation>
    </message>
    <message>
      <source>Last 2 min</source>
      <translation>최근 2분</translation>
    </message>
    <message>
      <source>Trend</source>
      <translation>추세</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/feature.py</name>
    <message>
      <source>Settings</source>
      <translation>설정</translation>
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
      <source>Log</source>
      <comment>of a topic</comment>
      <translation>로그</translation>
    </message>
    <message>
      <source>Replicas</source>
      <translation>복제본</translation>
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
      <source>Topic settings</source>
      <translation>토픽 설정</translation>
    </message>
    <message>
      <source>Shows and changes settings, with the segments that retention deletes next.</source>
      <translation>설정을 보고 변경하며, 보존 정책으로 다음에 삭제될 세그먼트를 표시합니다.</translation>
    </message>
    <message>
      <source>Elect the topic's preferred leaders</source>
      <translation>토픽의 선호 리더 선출</translation>
    </message>
    <message>
      <source>Makes the first replica of each partition of the topic its leader.</source>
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
      <source>Throttle moves…</source>
      <translation>이동 속도 제한…</translation>
    </message>
    <message>
      <source>Cancel moves</source>
      <translation>이동 취소</translation>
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
      <source>Coordinators depend on the partitions and records of an internal topic.</source>
      <translation>코디네이터가 내부 토픽의 파티션과 레코드에 의존합니다.</translation>
    </message>
    <message>
      <source>{topic} is an internal topic.</source>
      <translation>{topic} 토픽은 내부 토픽입니다.</translation>
    </message>
    <message>
      <source>Each partition is led by its preferred leader.</source>
      <translation>모든 파티션의 리더가 선호 리더입니다.</translation>
    </message>
    <message>
      <source>No replicas of this topic are moving.</source>
      <translation>이 토픽에는 이동 중인 복제본이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/forecast.py</name>
    <message numerus="yes">
      <source>{n} records ({size}) expire within five minutes.</source>
      <translation>
        <numerusform>레코드 {n}개({size})가 5분 안에 만료됩니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Deletes {n} records ({size}) at the next check.</source>
      <translation>
        <numerusform>다음 검사 때 레코드 {n}개({size})를 삭제합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Compaction deletes all but the latest record of each key.</source>
      <translation>컴팩션은 키마다 최신 레코드만 남기고 삭제합니다.</translation>
    </message>
    <message>
      <source>Records beyond the new limit are deleted at the next check.</source>
      <translation>새 한도를 넘는 레코드는 다음 검사 때 삭제됩니다.</translation>
    </message>
    <message numerus="yes">
      <source>Deletes at most {n} records.</source>
      <translation>
        <numerusform>레코드를 최대 {n}개 삭제합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Deletes {n} records.</source>
      <translation>
        <numerusform>레코드 {n}개를 삭제합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Not yet read by {groups}.</source>
      <translation>{groups} 그룹이 아직 읽지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/heading.py</name>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>the metadata log of the controllers</source>
      <translation>컨트롤러의 메타데이터 로그</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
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
    <message numerus="yes">
      <source>{n} records</source>
      <translation>
        <numerusform>레코드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>records</source>
      <translation>레코드</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have no leader: writes to them wait.</source>
      <translation>
        <numerusform>파티션 {n}개에 리더가 없어 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have fewer in-sync replicas than min.insync.replicas: acks=all writes fail.</source>
      <translation>
        <numerusform>파티션 {n}개의 동기화된 복제본이 min.insync.replicas보다 적어 acks=all 쓰기가 실패합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>acks=all writes to {n} partitions wait.</source>
      <translation>
        <numerusform>파티션 {n}개에 대한 acks=all 쓰기가 대기 중입니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions are under-replicated: reads and writes continue.</source>
      <translation>
        <numerusform>파티션 {n}개가 복제 부족 상태이지만 읽기와 쓰기는 계속됩니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Affected: {partitions}.</source>
      <translation>영향받는 파티션: {partitions}.</translation>
    </message>
    <message>
      <source>Show it</source>
      <translation>보기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/log_tab.py</name>
    <message>
      <source>Tail</source>
      <translation>끝부분</translation>
    </message>
    <message>
      <source>Records behind the leader's log end</source>
      <translation>리더의 로그 끝보다 뒤처진 레코드</translation>
    </message>
    <message>
      <source>Whole log</source>
      <translation>전체 로그</translation>
    </message>
    <message>
      <source>Offsets from the beginning of the log</source>
      <translation>로그 처음부터의 오프셋</translation>
    </message>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>filled: leader · outlined: follower · dashed: offline · line across: high watermark · E: eligible to lead · + −: being added or removed</source>
      <translation>채움: 리더 · 윤곽선: 팔로워 · 점선: 오프라인 · 세로선: 하이 워터마크 · E: 리더 자격 있음 · + −: 추가 또는 제거 중</translation>
    </message>
    <message>
      <source>T: held back by a transaction</source>
      <translation>T: 트랜잭션으로 보류됨</translation>
    </message>
    <message>
      <source>Partitions appear here with their leader, in-sync replicas and offsets.</source>
      <translation>파티션의 리더, 동기화된 복제본, 오프셋이 여기에 표시됩니다.</translation>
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
      <source>To copy</source>
      <translation>복사할 양</translation>
    </message>
    <message>
      <source>Throttle</source>
      <translation>속도 제한</translation>
    </message>
    <message>
      <source>none, or such as 10 MB/s</source>
      <translation>없음 (예: 10 MB/s)</translation>
    </message>
    <message>
      <source>A throttle must be at least 1 byte per second.</source>
      <translation>속도 제한은 초당 1바이트 이상이어야 합니다.</translation>
    </message>
    <message>
      <source>New replicas copy the log, then the old ones are removed. The throttle holds for each broker, and is removed at the end.</source>
      <translation>새 복제본이 로그를 복사한 뒤 이전 복제본이 제거됩니다. 속도 제한은 브로커별로 적용되며 끝나면 해제됩니다.</translation>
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
      <source>{n} partitions change; {size} to copy.</source>
      <translation>
        <numerusform>파티션 {n}개가 바뀌며, 복사할 양은 {size}입니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Producers write {rate}: with this throttle the move never ends.</source>
      <translation>프로듀서의 쓰기 속도가 {rate}이므로 이 제한으로는 이동이 끝나지 않습니다.</translation>
    </message>
    <message>
      <source>That takes about {span}.</source>
      <translation>약 {span} 걸립니다.</translation>
    </message>
    <message>
      <source>Fewer replicas remain than min.insync.replicas.</source>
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
      <source>all in service, or such as 1, 3</source>
      <translation>서비스 중인 전체 (예: 1, 3)</translation>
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
      <source>The replicas are spread evenly. Nothing has to move.</source>
      <translation>복제본이 고르게 분산되어 있어 이동할 필요가 없습니다.</translation>
    </message>
    <message>
      <source>The rate holds for each broker, and for all moves in progress. An empty field removes all replication throttles.</source>
      <translation>속도는 브로커별로, 진행 중인 모든 이동에 적용됩니다. 비워 두면 모든 복제 속도 제한을 해제합니다.</translation>
    </message>
    <message>
      <source>Throttle moves</source>
      <translation>이동 속도 제한</translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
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
    <name>kafkalab/ui/features/topics/partition_dialogs.py</name>
    <message>
      <source>Records stay where they are, so the order of a key that changes partition is lost. Partitions cannot be removed.</source>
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
      <source>Partitions in all</source>
      <translation>전체 파티션 수</translation>
    </message>
    <message>
      <source>{topic} has {count} partitions, and Kafka can only add more.</source>
      <translation>{topic} 토픽의 파티션은 {count}개이며, Kafka에서는 늘릴 수만 있습니다.</translation>
    </message>
    <message>
      <source>{old} → {new} partitions. About {percent} % of the keys go to another partition from now on.</source>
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
      <source>Delete records of {topic}</source>
      <translation>{topic} 레코드 삭제</translation>
    </message>
    <message>
      <source>This cannot be undone. Settings and committed offsets stay, and offsets go on counting.</source>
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
      <source>The offset must be from 0 to {end}.</source>
      <translation>오프셋은 0부터 {end}까지여야 합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/questions.py</name>
    <message>
      <source>This may delete records. The present settings are unknown: {reason}</source>
      <translation>레코드가 삭제될 수 있습니다. 현재 설정을 알 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>Undo restores the setting, but not the records.</source>
      <translation>실행 취소는 설정만 복원하며 레코드는 복원하지 않습니다.</translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
    </message>
    <message>
      <source>Delete records</source>
      <translation>레코드 삭제</translation>
    </message>
    <message>
      <source>Elect unclean</source>
      <translation>언클린 선출</translation>
    </message>
    <message>
      <source>Makes any live replica the leader. Records that it lacks are lost.</source>
      <translation>살아 있는 임의의 복제본을 리더로 만듭니다. 그 복제본에 없는 레코드는 유실됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/replica_bars.py</name>
    <message>
      <source>Log ends and high watermark of each replica</source>
      <translation>복제본별 로그 끝과 하이 워터마크</translation>
    </message>
    <message>
      <source>log end</source>
      <translation>로그 끝</translation>
    </message>
    <message>
      <source>no leader</source>
      <translation>리더 없음</translation>
    </message>
    <message>
      <source>★ broker {id} · epoch {epoch}</source>
      <translation>★ 브로커 {id} · 에포크 {epoch}</translation>
    </message>
    <message>
      <source>records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>{count} seg · {size}</source>
      <translation>세그먼트 {count} · {size}</translation>
    </message>
    <message>
      <source>✕ in ISR, no answer: {ids}</source>
      <translation>✕ ISR 내 응답 없음: {ids}</translation>
    </message>
    <message>
      <source>E eligible: {ids}</source>
      <translation>E 리더 자격: {ids}</translation>
    </message>
    <message>
      <source>L last leader: {ids}</source>
      <translation>L 마지막 리더: {ids}</translation>
    </message>
    <message>
      <source>moving: {ids}</source>
      <translation>이동 중: {ids}</translation>
    </message>
    <message>
      <source>broker {id} {role} at {offset}</source>
      <translation>브로커 {id} {role}, 위치 {offset}</translation>
    </message>
    <message>
      <source>led by broker {id}</source>
      <translation>리더는 브로커 {id}</translation>
    </message>
    <message>
      <source>high watermark</source>
      <translation>하이 워터마크</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/replica_grid.py</name>
    <message>
      <source>leaving</source>
      <translation>제거 예정</translation>
    </message>
    <message>
      <source>{broker}, not leading</source>
      <translation>{broker}, 현재 리더 아님</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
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
      <source>Make it the preferred leader…</source>
      <translation>선호 리더로 지정…</translation>
    </message>
    <message>
      <source>Remove this replica…</source>
      <translation>이 복제본 제거…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/replicas_tab.py</name>
    <message>
      <source>Elect preferred</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>throttled</source>
      <translation>속도 제한됨</translation>
    </message>
    <message>
      <source>Nothing is moving, but replicas of this topic are still throttled.</source>
      <translation>이동 중인 복제본은 없지만 이 토픽에 속도 제한이 남아 있습니다.</translation>
    </message>
    <message>
      <source>Drag a replica to another broker, or open its context menu.</source>
      <translation>복제본을 다른 브로커로 끌거나 컨텍스트 메뉴를 여세요.</translation>
    </message>
    <message>
      <source>Select a topic first.</source>
      <translation>먼저 토픽을 선택하세요.</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions are moving: {done} of {total} copied</source>
      <translation>
        <numerusform>파티션 {n}개 이동 중: {total} 중 {done} 복사됨</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/rows.py</name>
    <message>
      <source>compacted</source>
      <translation>컴팩션됨</translation>
    </message>
    <message>
      <source>no limit</source>
      <translation>제한 없음</translation>
    </message>
    <message>
      <source>{span} ago</source>
      <translation>{span} 전</translation>
    </message>
    <message>
      <source>now</source>
      <translation>지금</translation>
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
      <source>Committed records, including markers of transactions. ≤: compaction may have removed some of them.</source>
      <translation>커밋된 레코드 수이며 트랜잭션 마커를 포함합니다. ≤: 컴팩션이 일부를 제거했을 수 있습니다.</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Of one replica of each partition</source>
      <translation>파티션별 복제본 하나 기준</translation>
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
      <source>By the timestamp of the newest record</source>
      <translation>최신 레코드의 타임스탬프 기준</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segment_lane.py</name>
    <message>
      <source>Segments of each replica</source>
      <translation>복제본별 세그먼트</translation>
    </message>
    <message>
      <source>broker {id}: offsets {first} to {end}, {size}</source>
      <translation>브로커 {id}: 오프셋 {first}~{end}, {size}</translation>
    </message>
    <message>
      <source>broker {id}: the active segment, offsets {first} to {end}, {size}</source>
      <translation>브로커 {id}: 활성 세그먼트, 오프셋 {first}~{end}, {size}</translation>
    </message>
    <message numerus="yes">
      <source>broker {id}: {n} segments, {size}</source>
      <translation>
        <numerusform>브로커 {id}: 세그먼트 {n}개, {size}</numerusform>
      </translation>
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
      <source>partly compacted</source>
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
    <message>
      <source>Base offset</source>
      <translation>기준 오프셋</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Age</source>
      <translation>경과 시간</translation>
    </message>
    <message>
      <source>Of its newest record</source>
      <translation>최신 레코드 기준</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Deleted</source>
      <translation>삭제 시점</translation>
    </message>
    <message>
      <source>When retention deletes the segment and by which setting, or why it is kept</source>
      <translation>세그먼트가 언제 어떤 설정으로 삭제되는지, 또는 보존되는 이유</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>How many offsets the segment covers; after compaction it holds fewer records</source>
      <translation>세그먼트가 포함하는 오프셋 수. 컴팩션 후에는 레코드가 더 적음</translation>
    </message>
    <message>
      <source>Newest record</source>
      <translation>최신 레코드</translation>
    </message>
    <message>
      <source>Retention by time counts from here</source>
      <translation>보존 기간 계산의 기준 시각</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/segments.py</name>
    <message>
      <source>Segments of the leader</source>
      <translation>리더의 세그먼트</translation>
    </message>
    <message>
      <source>width: offsets · height: bytes per offset · outlined: active · pale: compacted · hatched: before the log start</source>
      <translation>너비: 오프셋 · 높이: 오프셋당 바이트 · 윤곽선: 활성 · 옅은 색: 컴팩션됨 · 빗금: 로그 시작 이전</translation>
    </message>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Segments of {partition}</source>
      <translation>{partition}의 세그먼트</translation>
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
      <source>the newest {count} shown</source>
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
    <name>kafkalab/ui/features/topics/setting_values.py</name>
    <message>
      <source>no limit</source>
      <translation>제한 없음</translation>
    </message>
    <message>
      <source>Allowed: {values}</source>
      <translation>허용되는 값: {values}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/settings_tab.py</name>
    <message>
      <source>this topic</source>
      <translation>이 토픽</translation>
    </message>
    <message>
      <source>one broker</source>
      <translation>개별 브로커</translation>
    </message>
    <message>
      <source>all brokers</source>
      <translation>모든 브로커</translation>
    </message>
    <message>
      <source>broker's file</source>
      <translation>브로커 파일</translation>
    </message>
    <message>
      <source>Kafka's default</source>
      <translation>Kafka 기본값</translation>
    </message>
    <message>
      <source>Setting</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Default</source>
      <translation>기본값</translation>
    </message>
    <message>
      <source>Comes from</source>
      <translation>출처</translation>
    </message>
    <message>
      <source>What it does</source>
      <translation>설명</translation>
    </message>
    <message>
      <source>Segment</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Its partition and base offset</source>
      <translation>파티션과 기준 오프셋</translation>
    </message>
    <message>
      <source>Deleted</source>
      <translation>삭제 시점</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Newest record</source>
      <translation>최신 레코드</translation>
    </message>
    <message>
      <source>Without the change</source>
      <translation>변경하지 않을 때</translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
    </message>
    <message>
      <source>Use default</source>
      <translation>기본값 사용</translation>
    </message>
    <message>
      <source>Settings</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Segments, the next to be deleted first</source>
      <translation>세그먼트(삭제될 순서)</translation>
    </message>
    <message>
      <source>Asking the cluster…</source>
      <translation>클러스터에 조회 중…</translation>
    </message>
    <message>
      <source>Select a topic first.</source>
      <translation>먼저 토픽을 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/topics/topic_dialogs.py</name>
    <message>
      <source>Topic {name} already exists.</source>
      <translation>{name} 토픽이 이미 있습니다.</translation>
    </message>
    <message>
      <source>Collides with {collision}: Kafka’s metrics do not distinguish “.” from “_”, so it refuses the second name.</source>
      <translation>{collision} 토픽과 충돌합니다. Kafka의 메트릭은 “.”과 “_”을 구분하지 않으므로 이 이름은 거부됩니다.</translation>
    </message>
    <message>
      <source>Line {number} is not key=value: {line}</source>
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
      <source>Survives the loss of {survives}.</source>
      <translation>{survives}개를 잃어도 유지됩니다.</translation>
    </message>
    <message>
      <source>With a single replica, losing its broker loses the data.</source>
      <translation>복제본이 하나이면 그 브로커를 잃을 때 데이터도 잃습니다.</translation>
    </message>
    <message numerus="yes">
      <source>{n} brokers available.</source>
      <translation>
        <numerusform>브로커 {n}개를 사용할 수 있습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>There is no topic {topic}.</source>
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
      <source>{n} records, {size} on disk</source>
      <translation>
        <numerusform>레코드 {n}개, 디스크 {size}</numerusform>
      </translation>
    </message>
    <message>
      <source>committed offsets of the groups that read it: {groups}</source>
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
  <context>
    <name>kafkalab/ui/itemmodels/inspected_partitions.py</name>
    <message>
      <source>{count} leaderless</source>
      <translation>리더 없음 {count}개</translation>
    </message>
    <message>
      <source>{count} under-replicated</source>
      <translation>복제 부족 {count}개</translation>
    </message>
    <message>
      <source>acks=all waits</source>
      <translation>acks=all 대기</translation>
    </message>
    <message>
      <source>in sync</source>
      <translation>동기화됨</translation>
    </message>
    <message>
      <source>partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>replication factor</source>
      <translation>복제 계수</translation>
    </message>
    <message>
      <source>topic id</source>
      <translation>토픽 ID</translation>
    </message>
    <message>
      <source>offsets</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>written</source>
      <translation>쓰기</translation>
    </message>
    <message>
      <source>records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>internal</source>
      <translation>내부</translation>
    </message>
    <message>
      <source>yes</source>
      <translation>예</translation>
    </message>
    <message>
      <source>Leaders</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>partition {number}</source>
      <translation>파티션 {number}</translation>
    </message>
    <message>
      <source>and {count} more</source>
      <translation>외 {count}개</translation>
    </message>
    <message>
      <source>Show all</source>
      <translation>모두 보기</translation>
    </message>
    <message>
      <source>Open</source>
      <translation>열기</translation>
    </message>
    <message>
      <source>Delete…</source>
      <translation>삭제…</translation>
    </message>
    <message>
      <source>leader {id}</source>
      <translation>리더 {id}</translation>
    </message>
    <message>
      <source>leader epoch</source>
      <translation>리더 에포크</translation>
    </message>
    <message>
      <source>leaderless for</source>
      <translation>리더 없는 시간</translation>
    </message>
    <message>
      <source>replicas</source>
      <translation>복제본</translation>
    </message>
    <message>
      <source>log start</source>
      <translation>로그 시작</translation>
    </message>
    <message>
      <source>high watermark</source>
      <translation>하이 워터마크</translation>
    </message>
    <message>
      <source>log end of {id}</source>
      <translation>{id}의 로그 끝</translation>
    </message>
    <message>
      <source>starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>offline at {offset}</source>
      <translation>{offset}에서 오프라인</translation>
    </message>
    <message>
      <source>offline</source>
      <translation>오프라인</translation>
    </message>
    <message>
      <source>segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Read by</source>
      <translation>읽는 그룹</translation>
    </message>
    <message>
      <source>at {offset} · lag {lag}</source>
      <translation>위치 {offset} · 랙 {lag}</translation>
    </message>
    <message>
      <source>Kill {node}</source>
      <translation>{node} 강제 종료</translation>
    </message>
    <message>
      <source>Kill leader</source>
      <translation>리더 강제 종료</translation>
    </message>
    <message>
      <source>Isolate…</source>
      <translation>격리…</translation>
    </message>
    <message>
      <source>Move…</source>
      <translation>이동…</translation>
    </message>
    <message>
      <source>Heal</source>
      <translation>복구</translation>
    </message>
    <message>
      <source>Take back</source>
      <translation>되돌리기</translation>
    </message>
    <message>
      <source>Elect preferred</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Elect unclean</source>
      <translation>언클린 선출</translation>
    </message>
    <message>
      <source>leader {leader} · in sync {ids}</source>
      <translation>리더 {leader} · 동기화됨 {ids}</translation>
    </message>
    <message>
      <source>waits for {ids}</source>
      <translation>{ids} 대기</translation>
    </message>
    <message>
      <source>{count} behind</source>
      <translation>{count} 뒤처짐</translation>
    </message>
    <message>
      <source>{count} ahead</source>
      <translation>{count} 앞섬</translation>
    </message>
    <message>
      <source>lost its leader</source>
      <translation>리더 상실</translation>
    </message>
    <message>
      <source>elected</source>
      <translation>선출됨</translation>
    </message>
    <message>
      <source>elected as</source>
      <translation>선출 방식</translation>
    </message>
    <message>
      <source>loss</source>
      <translation>유실</translation>
    </message>
    <message>
      <source>because</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>recovery</source>
      <translation>복구</translation>
    </message>
    <message>
      <source>the leader has not recovered yet</source>
      <translation>리더가 아직 복구되지 않음</translation>
    </message>
    <message>
      <source>eligible (ELR)</source>
      <translation>리더 자격(ELR)</translation>
    </message>
    <message>
      <source>not in sync, but with every committed record: they may lead if the ISR is empty</source>
      <translation>동기화되지 않았지만 커밋된 레코드를 모두 보유: ISR이 비면 리더가 될 수 있음</translation>
    </message>
    <message>
      <source>last known leader</source>
      <translation>마지막으로 알려진 리더</translation>
    </message>
    <message>
      <source>no other replica is known to have as many records</source>
      <translation>이만큼의 레코드를 가진 것으로 알려진 다른 복제본이 없음</translation>
    </message>
    <message>
      <source>adding</source>
      <translation>추가 중</translation>
    </message>
    <message>
      <source>they are copying the log</source>
      <translation>로그 복사 중</translation>
    </message>
    <message>
      <source>removing</source>
      <translation>제거 중</translation>
    </message>
    <message>
      <source>they are removed when the new replicas are in sync</source>
      <translation>새 복제본이 동기화되면 제거됨</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>for {span}</source>
      <translation>{span} 동안</translation>
    </message>
    <message>
      <source>acks=all waits until each of them answers or is removed from the ISR</source>
      <translation>acks=all은 각 복제본이 응답하거나 ISR에서 제거될 때까지 대기</translation>
    </message>
    <message>
      <source>no answer from</source>
      <translation>응답 없음</translation>
    </message>
    <message>
      <source>left the ISR</source>
      <translation>ISR 이탈</translation>
    </message>
    <message>
      <source>{span} ago</source>
      <translation>{span} 전</translation>
    </message>
    <message>
      <source>{seconds} s</source>
      <translation>{seconds}초</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/groups.py</name>
    <message>
      <source>{name} assignor</source>
      <translation>{name} 할당 전략</translation>
    </message>
    <message>
      <source>lag {lag}</source>
      <translation>랙 {lag}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/retention.py</name>
    <message>
      <source>kept</source>
      <translation>보존</translation>
    </message>
    <message>
      <source>at the next check</source>
      <translation>다음 검사 때</translation>
    </message>
    <message>
      <source>Brokers check every log.retention.check.interval.ms.</source>
      <translation>브로커는 log.retention.check.interval.ms마다 검사합니다.</translation>
    </message>
    <message>
      <source>empty</source>
      <translation>비어 있음</translation>
    </message>
    <message>
      <source>The next record is appended here.</source>
      <translation>다음 레코드가 여기에 추가됩니다.</translation>
    </message>
    <message>
      <source>log start offset</source>
      <translation>로그 시작 오프셋</translation>
    </message>
    <message>
      <source>All its records are before the log start offset.</source>
      <translation>모든 레코드가 로그 시작 오프셋 이전에 있습니다.</translation>
    </message>
    <message>
      <source>Compaction keeps the latest record of each key, however old it is.</source>
      <translation>컴팩션은 아무리 오래되어도 키마다 최신 레코드를 보존합니다.</translation>
    </message>
    <message>
      <source>not committed</source>
      <translation>커밋되지 않음</translation>
    </message>
    <message>
      <source>Records above the high watermark are never deleted: a replica in the ISR may lack them.</source>
      <translation>하이 워터마크 이후의 레코드는 삭제되지 않습니다. ISR의 복제본에 아직 없을 수 있기 때문입니다.</translation>
    </message>
    <message>
      <source>after {size} more</source>
      <translation>{size} 더 쓴 후</translation>
    </message>
    <message>
      <source>retention.bytes={limit}: deleted when newer segments hold {size}.</source>
      <translation>retention.bytes={limit}: 이후 세그먼트가 {size}에 이르면 삭제됩니다.</translation>
    </message>
    <message>
      <source>in {span}</source>
      <translation>{span} 후</translation>
    </message>
    <message>
      <source>retention.ms={limit}: deleted {span} after its newest record ({time}).</source>
      <translation>retention.ms={limit}: 최신 레코드({time})로부터 {span} 후 삭제됩니다.</translation>
    </message>
    <message>
      <source>retention.ms=-1 and retention.bytes=-1: nothing is deleted by age or size.</source>
      <translation>retention.ms=-1, retention.bytes=-1: 기간이나 크기로 삭제되지 않습니다.</translation>
    </message>
    <message>
      <source>Or {fate}: {why}</source>
      <translation>또는 {fate}: {why}</translation>
    </message>
    <message>
      <source>kept by key (cleanup.policy=compact)</source>
      <translation>키별 보존(cleanup.policy=compact)</translation>
    </message>
    <message>
      <source>kept forever (retention.ms=-1)</source>
      <translation>영구 보존(retention.ms=-1)</translation>
    </message>
    <message>
      <source>kept for {span} (retention.ms)</source>
      <translation>{span} 동안 보존(retention.ms)</translation>
    </message>
    <message>
      <source>kept up to {size} (retention.bytes)</source>
      <translation>{size}까지 보존(retention.bytes)</translation>
    </message>
    <message>
      <source>kept for {span} (retention.ms) and up to {size} (retention.bytes)</source>
      <translation>{span} 동안(retention.ms), {size}까지(retention.bytes) 보존</translation>
    </message>
    <message>
      <source>Receives new records. Rolled at {size} (segment.bytes) or {span} after its first record (segment.ms).</source>
      <translation>새 레코드를 받습니다. {size}에 이르거나(segment.bytes) 첫 레코드로부터 {span} 후에(segment.ms) 교체됩니다.</translation>
    </message>
    <message>
      <source>{count} d</source>
      <translation>{count}일</translation>
    </message>
    <message>
      <source>{count} h</source>
      <translation>{count}시간</translation>
    </message>
    <message>
      <source>{count} min</source>
      <translation>{count}분</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/changes/amounts.py</name>
    <message>
      <source>“{text}” is not a whole number.</source>
      <translation>“{text}” 값은 정수가 아닙니다.</translation>
    </message>
    <message>
      <source>“{text}” is not a size. Write it like 500 kB, 10 MB or 1 GiB.</source>
      <translation>“{text}” 값은 크기가 아닙니다. 500 kB, 10 MB, 1 GiB처럼 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/changes/change_dialog.py</name>
    <message>
      <source>Type {name} to confirm</source>
      <translation>확인하려면 {name} 입력</translation>
    </message>
    <message>
      <source>Some input is missing.</source>
      <translation>입력하지 않은 항목이 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/changes/parts.py</name>
    <message>
      <source>The same with Kafka's tools</source>
      <translation>같은 작업을 하는 Kafka 도구 명령</translation>
    </message>
  </context>
</TS>
