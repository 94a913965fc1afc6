<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/simulator/scenarios/client.py</name>
    <message>
      <source>all {count} acknowledged records in {partition} still have their original offsets</source>
      <translation>{partition}의 확인 응답된 레코드 {count}개가 모두 원래 오프셋에 남아 있습니다</translation>
    </message>
    <message>
      <source>brokers {brokers} have identical records and leader epochs for {partition} up to offset {end}</source>
      <translation>브로커 {brokers}에 있는 {partition}의 로그가 오프셋 {end}까지 에포크를 포함해 같습니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/coordination.py</name>
    <message>
      <source>broker {first} is the group coordinator, and the committed offset is 10</source>
      <translation>브로커 {first}이(가) 그룹의 코디네이터이고, 그룹은 오프셋 10을 커밋했습니다</translation>
    </message>
    <message>
      <source>broker {first} is isolated from all other nodes, so it cannot replicate the commit for offset 20</source>
      <translation>브로커 {first}이(가) 다른 모든 노드에서 격리됩니다. 오프셋 20의 커밋은 이 브로커의 로그에만 있습니다</translation>
    </message>
    <message>
      <source>broker {second} becomes the coordinator and commits offsets 11 to 13, so its log is now longer than the log on broker {first}</source>
      <translation>브로커 {second}이(가) 코디네이터가 되고 그룹은 11, 12, 13을 커밋합니다. 이제 이 로그가 브로커 {first}의 로그보다 깁니다</translation>
    </message>
    <message>
      <source>broker {first} reconnects and truncates its log, and the request to commit offset 20 returns {answer}</source>
      <translation>브로커 {first}이(가) 돌아와 로그를 잘라냈습니다. 20의 커밋이 받은 응답: {answer}</translation>
    </message>
    <message>
      <source>broker {third} becomes the coordinator, and the committed offset is still 13</source>
      <translation>이제 브로커 {third}이(가) 코디네이터이고, 역시 13을 반환합니다</translation>
    </message>
    <message>
      <source>A group coordinator is isolated during an offset commit, and the commit is later truncated</source>
      <translation>오프셋 커밋 중에 그룹 코디네이터가 격리되고, 그 레코드가 나중에 잘려 나감</translation>
    </message>
    <message>
      <source>The offset commit that was truncated is never acknowledged, even after new records take its place in the log. No acknowledged commit is lost when the coordinator changes.</source>
      <translation>로그가 다시 그 오프셋을 넘어 자라도 그 커밋은 확인 응답되지 않습니다. 이후의 코디네이터는 확인 응답된 오프셋을 모두 알고 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/disks.py</name>
    <message>
      <source>broker 1 leads four partitions and stores {partitions} in its second log directory</source>
      <translation>브로커 1이 파티션 4개의 리더입니다. 두 번째 로그 디렉터리에 있는 파티션: {partitions}</translation>
    </message>
    <message>
      <source>the second log directory fills up, so a write fails with KAFKA_STORAGE_ERROR (56) and broker 2 takes over the affected partitions</source>
      <translation>그 디렉터리가 가득 찹니다. 레코드는 KAFKA_STORAGE_ERROR (56)를 받고, 그곳의 파티션은 브로커 2가 리더가 됩니다</translation>
    </message>
    <message>
      <source>broker 1 keeps running and still leads the partitions in its first log directory</source>
      <translation>브로커 1은 계속 실행되고, 첫 번째 디렉터리에 있는 파티션의 리더로 남습니다</translation>
    </message>
    <message>
      <source>broker 1 stops because all its disks are read-only, and broker 2 takes over all partitions</source>
      <translation>모든 디스크가 읽기 전용이 됩니다. 브로커 1은 중지되고, 브로커 2가 모든 파티션의 리더가 됩니다</translation>
    </message>
    <message>
      <source>broker 1 writes offsets 0 to 2 in leader epoch {first}, restarts, and writes offsets 3 to 5 in leader epoch {second}</source>
      <translation>브로커 1에는 에포크 {first}의 레코드 0~2와, 재시작 후 에포크 {second}의 레코드 3~5가 있습니다</translation>
    </message>
    <message>
      <source>incomplete</source>
      <comment>a batch</comment>
      <translation>일부만 기록됨</translation>
    </message>
    <message>
      <source>corrupt</source>
      <comment>a batch</comment>
      <translation>손상됨</translation>
    </message>
    <message>
      <source>the broker recovers its leader epochs and producer state: it still detects duplicate and out-of-order batches, and it appends the next batch at offset 4</source>
      <translation>브로커는 에포크의 끝과 프로듀서 상태를 알고 있습니다. 시퀀스 3은 중복이고, 6은 빈틈을 남기며, 4는 오프셋 4에 받아들여집니다</translation>
    </message>
    <message>
      <source>broker 1 is killed and its last batch is {what}, so recovery removes {cut_bytes} bytes and the log ends at offset {end}</source>
      <translation>브로커 1이 강제 종료됩니다(마지막 배치: {what}). {cut_bytes}바이트를 잘라내고, 로그는 {end}에서 끝납니다</translation>
    </message>
    <message>
      <source>One log directory fills up, and then all log directories become read-only</source>
      <translation>로그 디렉터리 하나가 가득 차고, 이어서 모두 읽기 전용이 됨</translation>
    </message>
    <message>
      <source>Writes fail with KAFKA_STORAGE_ERROR (56), and leadership moves. The broker keeps running until its last log directory fails.</source>
      <translation>KAFKA_STORAGE_ERROR (56)가 반환되고 리더가 옮겨집니다. 브로커는 다른 디렉터리로 계속 동작하고, 남은 디렉터리가 없으면 중지됩니다.</translation>
    </message>
    <message>
      <source>The last batch in a log is incomplete or corrupt after a crash</source>
      <translation>비정상 종료 후 로그의 마지막 배치가 불완전하거나 손상됨</translation>
    </message>
    <message>
      <source>The log is truncated after its last complete batch, and its leader epochs and producer state match the remaining records.</source>
      <translation>로그는 마지막 온전한 배치 뒤에서 잘리고, 리더 에포크와 프로듀서 상태는 남은 레코드와 일치합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/elections.py</name>
    <message>
      <source>broker 1 is stopped, while brokers 2 and 3 keep running</source>
      <translation>브로커 1이 중지됩니다. 브로커 2와 3은 계속 동작합니다</translation>
    </message>
    <message>
      <source>broker 2 stops and becomes an eligible leader replica (ELR); the ISR is now smaller than min.insync.replicas, but broker 3 still accepts an acks=1 write</source>
      <translation>브로커 2가 중지되어 ELR에 들어갑니다. min.insync.replicas 미만으로 혼자 남은 브로커 3이 acks=1로 레코드 1개를 받습니다</translation>
    </message>
    <message>
      <source>broker 3 loses all unflushed records in a power failure, and the partition has no leader</source>
      <translation>브로커 3의 전원이 꺼지면서 플러시되지 않은 레코드가 모두 사라집니다. 파티션에 리더가 없습니다</translation>
    </message>
    <message>
      <source>broker 3 restarts first but is not elected leader</source>
      <translation>브로커 3이 먼저 돌아오지만 리더가 되지 않습니다</translation>
    </message>
    <message>
      <source>broker 2 restarts and is elected leader from the ELR</source>
      <translation>브로커 2가 돌아와 ELR에서 선출됩니다</translation>
    </message>
    <message>
      <source>{safe} uses Kafka's defaults, while {unsafe} uses min.insync.replicas=1 and unclean.leader.election.enable=true</source>
      <translation>{safe}에는 Kafka의 기본 설정이 적용되고, {unsafe}에서는 어느 복제본이든 리더가 될 수 있습니다(min.insync.replicas=1, unclean.leader.election.enable=true)</translation>
    </message>
    <message>
      <source>broker 1, which leads both partitions, is isolated from the other brokers but can still reach the controllers</source>
      <translation>두 파티션의 리더인 브로커 1이 다른 브로커들과 차단됩니다. 컨트롤러는 모든 브로커와 통신할 수 있습니다</translation>
    </message>
    <message>
      <source>broker 1 is the only in-sync replica and acknowledges five more records for each partition</source>
      <translation>브로커 1만 동기화된 상태이고, 파티션마다 레코드 5개를 더 확인 응답했습니다</translation>
    </message>
    <message>
      <source>after broker 1 is killed, {safe} has no leader, but an unclean election makes broker {new} the leader of {unsafe}</source>
      <translation>브로커 1이 강제 종료됩니다. {safe}에는 리더가 없고, {unsafe}에서는 언클린 선출로 브로커 {new}이(가) 리더가 됩니다</translation>
    </message>
    <message>
      <source>{unsafe} loses {count} acknowledged records, which is expected with this configuration</source>
      <translation>{unsafe}에서 확인 응답된 레코드 {count}개가 유실되었습니다. 설정이 허용한 결과입니다</translation>
    </message>
    <message>
      <source>broker 2 is isolated from broker 1 and leaves the ISR, so it misses three records from an idempotent producer</source>
      <translation>브로커 1과 2가 서로 차단됩니다. 브로커 1만 동기화된 상태이고, 멱등 프로듀서의 레코드 3개를 더 가지고 있습니다</translation>
    </message>
    <message>
      <source>broker 1 is killed and broker 2 wins an unclean election; a consumer at offset 6 then either receives OFFSET_OUT_OF_RANGE (1) or detects that the log was truncated to offset 3</source>
      <translation>브로커 1이 강제 종료되고 브로커 2가 언클린 선출로 리더가 됩니다. 오프셋 6의 컨슈머는 OFFSET_OUT_OF_RANGE (1) 또는 자기 에포크의 끝인 3을 받습니다</translation>
    </message>
    <message>
      <source>broker 2 never received the last batches, so it returns OUT_OF_ORDER_SEQUENCE_NUMBER (45) until the producer resumes from sequence number 3</source>
      <translation>브로커 2에는 앞선 시퀀스가 없으므로 프로듀서의 다음 시퀀스는 거부됩니다(45). 시퀀스 3은 오프셋 3에 받아들여집니다</translation>
    </message>
    <message>
      <source>broker 1 truncates its log and rolls back its producer state; it now expects sequence number 5 and still detects duplicates and gaps</source>
      <translation>브로커 1이 로그와 함께 프로듀서 상태도 잘라냈습니다. 시퀀스 3과 4는 중복이고, 6은 거부되며, 5는 받아들여집니다</translation>
    </message>
    <message>
      <source>after broker 1 stops, broker 2 recognizes duplicate batches and returns their original offsets; it rejects a batch that skips sequence numbers with OUT_OF_ORDER_SEQUENCE_NUMBER (45)</source>
      <translation>브로커 1이 중지됩니다. 브로커 2는 중복에는 원래 오프셋으로, 빈틈에는 OUT_OF_ORDER_SEQUENCE_NUMBER (45)로 응답합니다</translation>
    </message>
    <message>
      <source>broker 1 restarts without its producer snapshots and takes over when broker 2 is killed; it gives the producer the same responses as before</source>
      <translation>브로커 1이 프로듀서 스냅샷 없이 돌아오고 브로커 2가 강제 종료됩니다. 리더가 된 브로커 1도 같은 응답을 합니다</translation>
    </message>
    <message>
      <source>the leader, broker 1, is paused, and a producer sends it a record with acks=all</source>
      <translation>리더인 브로커 1이 일시 정지됩니다. 이 브로커에 acks=all로 레코드를 전송합니다</translation>
    </message>
    <message>
      <source>broker 1 is fenced, and broker {new} becomes the leader and acknowledges four records</source>
      <translation>브로커 1이 펜싱됩니다. 브로커 {new}이(가) 리더가 되어 레코드 4개를 확인 응답했습니다</translation>
    </message>
    <message>
      <source>missing</source>
      <comment>a response</comment>
      <translation>응답 없음</translation>
    </message>
    <message>
      <source>broker 1 resumes as a follower and rejects new requests with NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74) (response to the pending write: {answer})</source>
      <translation>브로커 1이 재개되어 팔로워가 됩니다. 그 레코드에 대한 응답: {answer}. 다른 요청에는 NOT_LEADER_OR_FOLLOWER (6)와 FENCED_LEADER_EPOCH (74)로 응답합니다</translation>
    </message>
    <message>
      <source>The last in-sync replica loses records in a power failure</source>
      <translation>마지막으로 남은 복제본이 정전으로 레코드를 잃음</translation>
    </message>
    <message>
      <source>The replica that lost records is not elected. An eligible leader replica (ELR) takes over instead, so no acknowledged records are lost.</source>
      <translation>ELR의 복제본이 리더가 되고, 레코드를 잃은 복제본은 리더가 되지 않으며, 확인 응답된 레코드는 유실되지 않습니다.</translation>
    </message>
    <message>
      <source>Jepsen's “Call me maybe”: an isolated leader keeps accepting writes, and is then killed</source>
      <translation>Call me maybe: 리더가 다른 브로커들과 차단된 채 계속 동작하다가 강제 종료됨</translation>
    </message>
    <message>
      <source>With Kafka's defaults, no records are lost. With unclean elections and min.insync.replicas=1, records are lost and the loss is reported.</source>
      <translation>Kafka의 기본값에서는 아무것도 유실되지 않습니다. 언클린 선출과 min.insync.replicas=1에서는 레코드가 유실되고, 그 사실이 보고됩니다.</translation>
    </message>
    <message>
      <source>An unclean election</source>
      <translation>언클린 선출</translation>
    </message>
    <message>
      <source>All replicas truncate the divergent records and end up with the same producer state. Consumers can detect the truncation.</source>
      <translation>어긋난 레코드는 모든 곳에서 잘리고, 컨슈머에게 알려지며, 모든 복제본의 프로듀서 상태가 같아집니다.</translation>
    </message>
    <message>
      <source>An idempotent producer retries after a failover, after a restart, and after producer snapshots are lost</source>
      <translation>장애 조치, 재시작, 프로듀서 스냅샷 유실 후에 멱등 프로듀서가 재시도함</translation>
    </message>
    <message>
      <source>The broker responds to retried batches with their original offsets, so no record is duplicated. A batch that skips sequence numbers fails with OUT_OF_ORDER_SEQUENCE_NUMBER (45).</source>
      <translation>중복에는 원래 오프셋으로, 빈틈에는 OUT_OF_ORDER_SEQUENCE_NUMBER (45)로 응답하며, 어떤 레코드도 중복되지 않습니다.</translation>
    </message>
    <message>
      <source>The leader is paused for longer than its session timeout, then resumes</source>
      <translation>리더가 세션보다 오래 일시 정지되었다가 재개됨</translation>
    </message>
    <message>
      <source>The old leader does not acknowledge any writes. It reports that it is no longer the leader and becomes a follower. No offset is used twice.</source>
      <translation>이전 리더는 아무것도 확인 응답하지 않고, 더 이상 리더가 아니라고 응답하며, 팔로워가 됩니다. 한 오프셋에 레코드가 둘인 경우는 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/groups.py</name>
    <message>
      <source>both partitions are assigned to a static member with the instance ID reader-1</source>
      <translation>인스턴스 ID가 reader-1인 멤버가 두 파티션을 모두 가지고 있습니다</translation>
    </message>
    <message>
      <source>a second member joins and is assigned a partition only after the first member has revoked it</source>
      <translation>두 번째 멤버가 참여합니다. 첫 번째 멤버가 내놓은 뒤에야 파티션을 받습니다</translation>
    </message>
    <message>
      <source>the coordinator rejects a second member that uses the instance ID reader-1, and also rejects a heartbeat that has a stale epoch</source>
      <translation>인스턴스 ID가 reader-1인 다른 멤버는 거부되고, 이전 에포크의 하트비트도 거부됩니다</translation>
    </message>
    <message>
      <source>the first member stops sending heartbeats, and after {seconds:.1f} s both partitions are assigned to the second member</source>
      <translation>첫 번째 멤버의 하트비트가 끊깁니다. {seconds:.1f}초 뒤에 두 번째 멤버가 두 파티션을 모두 가집니다</translation>
    </message>
    <message>
      <source>the first member resumes, but must rejoin because its commit and heartbeat fail with UNKNOWN_MEMBER_ID</source>
      <translation>첫 번째 멤버가 돌아옵니다. 커밋과 하트비트가 UNKNOWN_MEMBER_ID를 받으므로 다시 참여해야 합니다</translation>
    </message>
    <message>
      <source>a member that uses the classic protocol joins the consumer group, and is assigned a partition after the second member releases it</source>
      <translation>classic 프로토콜의 멤버가 consumer 그룹에 참여하고, 두 번째 멤버가 내놓은 파티션을 받습니다</translation>
    </message>
    <message>
      <source>the second member leaves, so the group switches to the classic protocol and the remaining member owns both partitions</source>
      <translation>두 번째 멤버가 나갑니다. 그룹은 classic 그룹이 되고, 하나 남은 멤버가 두 파티션을 모두 가집니다</translation>
    </message>
    <message>
      <source>a new classic member joins with the same instance ID, and the old member receives FENCED_INSTANCE_ID</source>
      <translation>인스턴스 ID가 같은 다른 classic 멤버가 그 자리를 차지합니다. 교체된 멤버는 FENCED_INSTANCE_ID를 받습니다</translation>
    </message>
    <message>
      <source>a member joins with the consumer protocol, so the group switches back to that protocol and each member owns one partition</source>
      <translation>consumer 프로토콜의 멤버가 참여합니다. 그룹은 다시 consumer 그룹이 되고, 멤버마다 파티션을 하나씩 가집니다</translation>
    </message>
    <message>
      <source>A consumer reconnects after its session expires, and the group switches protocols twice</source>
      <translation>컨슈머 그룹의 멤버가 세션이 끝난 뒤 돌아오고, 그룹의 프로토콜이 두 번 바뀜</translation>
    </message>
    <message>
      <source>Each partition has one owner at a time. A removed member cannot commit until it rejoins.</source>
      <translation>각 파티션의 소유자는 한 번에 하나입니다. 제거된 멤버는 다시 참여하기 전에는 아무것도 커밋할 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/quorum.py</name>
    <message>
      <source>controllers {old} and {ally} are isolated from the majority; controller {old}, which is still active, receives a request to create topic {topic}</source>
      <translation>활성 컨트롤러 {old}과(와) 컨트롤러 {ally}은(는) 서로하고만 통신할 수 있습니다. {old}이(가) {topic} 토픽의 생성 요청을 받습니다</translation>
    </message>
    <message>
      <source>controller {new} becomes the active controller and creates topic {topic}</source>
      <translation>컨트롤러 {new}이(가) 활성이 되어 {topic} 토픽을 생성합니다</translation>
    </message>
    <message>
      <source>controller {old} reconnects; topic {topic} does not exist (CreateTopics result: {answer})</source>
      <translation>컨트롤러 {old}이(가) 돌아옵니다. {topic} 토픽은 존재하지 않습니다. 그 요청이 받은 응답: {answer}</translation>
    </message>
    <message>
      <source>all controllers are killed, while the brokers keep running</source>
      <translation>모든 컨트롤러가 강제 종료됩니다. 브로커는 계속 동작합니다</translation>
    </message>
    <message>
      <source>all controllers restart, controller {active} becomes active, and all topics still exist</source>
      <translation>모든 컨트롤러가 돌아오고 {active}이(가) 활성이 됩니다. 모든 토픽이 남아 있습니다</translation>
    </message>
    <message>
      <source>controller {behind} is killed when its log end offset is {end}, and then {count} topics are created</source>
      <translation>로그가 오프셋 {end}까지인 컨트롤러 {behind}이(가) 강제 종료됩니다. 토픽 {count}개가 생성됩니다</translation>
    </message>
    <message>
      <source>the metadata logs of the other controllers now start at offsets {offsets}</source>
      <translation>다른 컨트롤러들의 로그는 이제 {offsets}에서 시작합니다</translation>
    </message>
    <message>
      <source>controller {behind} catches up from a snapshot, so the quorum can still create a topic after controllers {first} and {second} are killed</source>
      <translation>{behind}이(가) 스냅샷을 페치했습니다. {first}과(와) {second}이(가) 강제 종료되고, {behind}이(가) 새 토픽에 필요한 과반수를 채웁니다</translation>
    </message>
    <message>
      <source>controller {active} is also killed and controller {new} takes over; all {count} topics still exist</source>
      <translation>컨트롤러 {active}도 강제 종료됩니다. {new}이(가) 활성이 되고, 토픽 {count}개를 모두 가지고 있습니다</translation>
    </message>
    <message>
      <source>A minority of the controllers is isolated, all controllers restart, and one controller falls far behind</source>
      <translation>쿼럼의 소수파, 모든 컨트롤러의 재시작, 너무 오래 다운되었던 컨트롤러</translation>
    </message>
    <message>
      <source>A minority cannot commit changes, committed metadata survives a crash of all controllers, and a lagging controller catches up from a snapshot.</source>
      <translation>소수파는 아무것도 커밋하지 못하고, 커밋된 메타데이터는 모든 컨트롤러가 강제 종료되어도 남으며, 많이 뒤처진 컨트롤러는 스냅샷을 페치합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/replication.py</name>
    <message>
      <source>{topic}-0 has replicas on brokers {brokers}, and broker {leader} is the leader</source>
      <translation>{topic}-0의 복제본은 브로커 {brokers}에 있고, 리더는 브로커 {leader}입니다</translation>
    </message>
    <message>
      <source>traffic from broker 1 to broker 2 is delayed by 600 ms, so broker 2 learns the new high watermark long after the write is acknowledged</source>
      <translation>브로커 1에서 브로커 2로 가는 데이터가 600 ms 걸리므로, 브로커 2는 프로듀서보다 훨씬 늦게 하이 워터마크를 알게 됩니다</translation>
    </message>
    <message>
      <source>offset 3 is acknowledged, and broker 2 is killed with a log end offset of 4 and a stale high watermark of 3</source>
      <translation>레코드 3이 확인 응답됩니다. 브로커 2가 로그 끝 오프셋 4, 하이 워터마크 3인 상태에서 강제 종료됩니다</translation>
    </message>
    <message>
      <source>broker 2 restarts and still has all 4 records, although it cannot fetch from broker 1</source>
      <translation>브로커 2가 돌아옵니다. 브로커 1에게서 아무것도 받지 못하지만 레코드 4개를 모두 가지고 있습니다</translation>
    </message>
    <message>
      <source>broker 1 is killed just after broker 2 joins the ISR</source>
      <translation>브로커 2가 방금 ISR에 들어왔습니다. 브로커 1이 강제 종료됩니다</translation>
    </message>
    <message>
      <source>broker 2 loses power after flushing all its records, which leaves broker 1 as the only in-sync replica</source>
      <translation>브로커 2의 전원이 꺼지지만 레코드는 모두 디스크에 기록되어 있었습니다. 브로커 1만 동기화된 상태입니다</translation>
    </message>
    <message>
      <source>broker 1 loses power before it has flushed any records, so all of its records are lost</source>
      <translation>브로커 1의 전원이 꺼집니다. 플러시된 레코드가 없어서 모두 사라집니다</translation>
    </message>
    <message>
      <source>broker 2 restarts first with five records, but is not elected because broker 1 was the last in-sync replica</source>
      <translation>브로커 2가 레코드 5개를 가지고 먼저 돌아오지만 리더가 되지 않습니다. 마지막으로 남았던 것은 브로커 1입니다</translation>
    </message>
    <message>
      <source>broker 1 restarts with an empty log, becomes the leader, and appends seven new records before broker 2 can reach it</source>
      <translation>브로커 1이 빈 로그로 돌아와 리더가 되고, 브로커 2와 연결되기 전에 새 레코드 7개를 받습니다</translation>
    </message>
    <message>
      <source>broker 2 is killed, and broker 1 appends three records as the only in-sync replica</source>
      <translation>브로커 2가 강제 종료됩니다. 브로커 1은 혼자서 레코드 3개를 더 받습니다</translation>
    </message>
    <message>
      <source>broker {leaves} is killed, and broker {comes} restarts and becomes the leader in epoch {epoch} (records appended: {count})</source>
      <translation>브로커 {leaves}이(가) 강제 종료됩니다. 브로커 {comes}이(가) 돌아와 에포크 {epoch}의 리더가 되고 {count}개를 더 씁니다</translation>
    </message>
    <message>
      <source>broker 1 rejoins the ISR as a follower</source>
      <translation>브로커 1이 돌아와 팔로워가 되고 동기화됩니다</translation>
    </message>
    <message>
      <source>broker 1 is stopped, and broker {leader} takes over and writes offsets 3 and 4 in leader epoch {epoch}</source>
      <translation>브로커 1이 중지됩니다. 브로커 {leader}이(가) 에포크 {epoch}의 리더가 되고, 레코드 3과 4는 이 에포크에 속합니다</translation>
    </message>
    <message>
      <source>Fetch, ListOffsets and OffsetForLeaderEpoch requests with leader epoch {told} fail with {error} ({code})</source>
      <translation>에포크 {told}은(는) Fetch, ListOffsets, OffsetForLeaderEpoch에서 {error} ({code}) 응답을 받습니다</translation>
    </message>
    <message>
      <source>a consumer that has read up to offset 5 in leader epoch {before} learns that the epoch ended at offset 3</source>
      <translation>에포크 {before}에서 오프셋 5까지 읽은 컨슈머는 이 에포크가 3에서 끝났다는 것을 알게 됩니다</translation>
    </message>
    <message>
      <source>broker 2 takes over while broker 1 restarts, then broker 1 becomes the leader again in epoch {epoch}; no records are written during this time</source>
      <translation>브로커 1이 중지되어 2가 리더가 되었다가, 1이 돌아와 에포크 {epoch}에서 다시 리더가 됩니다. 그동안 쓰기는 없습니다</translation>
    </message>
    <message>
      <source>broker 1 is stopped again, and broker {leader} becomes the leader in epoch {last}</source>
      <translation>브로커 1이 한 번 더 중지됩니다. 브로커 {leader}이(가) 에포크 {last}의 리더가 됩니다</translation>
    </message>
    <message>
      <source>end offset lookups for leader epochs that contain no records return epoch {first} and offset 2, even after broker {leader} appends new records</source>
      <translation>그 사이의 에포크를 물으면, 브로커 {leader}이(가) 쓰기 전에도 후에도 에포크 {first}이(가) 2에서 끝났다고 응답합니다</translation>
    </message>
    <message>
      <source>broker 2 is the leader and writes offsets 2 to 4 in epoch {epoch}, with broker 1 as its follower</source>
      <translation>브로커 2가 에포크 {epoch}의 리더이고, 레코드 2~4는 이 에포크에 속합니다. 브로커 1은 팔로워입니다</translation>
    </message>
    <message>
      <source>broker 2 accepts two more records while broker 1 is paused but still in the ISR</source>
      <translation>브로커 1이 일시 정지되지만 아직 ISR에 있습니다. 브로커 2는 브로커 1에 없는 레코드 2개를 받습니다</translation>
    </message>
    <message>
      <source>broker 1's fetch (offset 7, epoch {before}) shows that its log has diverged, so the leader tells it to truncate to offset 2; the high watermark stays at 5</source>
      <translation>브로커 1의 이름으로 에포크 {before}의 오프셋 7을 페치하면 2까지 잘라내라는 응답을 받습니다. 하이 워터마크는 5에 머뭅니다</translation>
    </message>
    <message>
      <source>a producer sends one record with acks=all while brokers 1 and 2 are isolated from each other</source>
      <translation>브로커 1과 2가 서로 차단됩니다. acks=all로 레코드 1개를 전송하고, 그 뒤로는 아무것도 보내지 않습니다</translation>
    </message>
    <message>
      <source>broker 2 leaves the ISR, so the record is committed {seconds:.2f} s after it was sent</source>
      <translation>브로커 2가 ISR에서 빠진 것만으로 레코드가 커밋됩니다. 전송한 지 {seconds:.2f}초 뒤입니다</translation>
    </message>
    <message>
      <source>after broker 2 is killed, broker 1 accepts {count} records with acks=1, but its high watermark stays at 1</source>
      <translation>브로커 2가 강제 종료됩니다. 브로커 1은 acks=1로 레코드 {count}개를 받지만, 하이 워터마크는 1에 머뭅니다</translation>
    </message>
    <message>
      <source>broker 2 restarts with a log that ends at the old high watermark, and fetches one record every 200 ms</source>
      <translation>브로커 2가 이전 하이 워터마크 위치로 돌아와 200 ms마다 레코드를 1개씩 받습니다</translation>
    </message>
    <message>
      <source>broker 2 rejoins the ISR only after fetching all {count} records, and the high watermark advances to {count}</source>
      <translation>브로커 2는 레코드 {count}개를 모두 가진 뒤 한 번만 ISR에 들어왔습니다. 하이 워터마크는 {count}입니다</translation>
    </message>
    <message>
      <source>broker 3 is killed and fenced, so a request from broker 1 to add it to the ISR fails with INELIGIBLE_REPLICA (107)</source>
      <translation>브로커 3이 강제 종료되고 펜싱됩니다. 이를 ISR에 추가하려는 브로커 1의 요청은 INELIGIBLE_REPLICA (107)를 받습니다</translation>
    </message>
    <message>
      <source>broker 3 restarts with broker epoch {epoch}, so a request to add it to the ISR with stale epoch {stale} fails with INELIGIBLE_REPLICA (107)</source>
      <translation>브로커 3이 에포크 {epoch}(으)로 돌아옵니다. 에포크 {stale}(으)로 추가하려는 요청은 INELIGIBLE_REPLICA (107)를 받습니다</translation>
    </message>
    <message>
      <source>once its network link is healed, broker 3 joins the ISR with its current broker epoch</source>
      <translation>링크가 복구되면 브로커 3은 현재 에포크로 ISR에 들어옵니다</translation>
    </message>
    <message>
      <source>A follower restarts with a stale high watermark, and then the leader fails</source>
      <translation>팔로워가 오래된 하이 워터마크로 재시작하고, 리더가 다운됨</translation>
    </message>
    <message>
      <source>The follower does not truncate its log to its high watermark, and the acknowledged record survives.</source>
      <translation>팔로워는 로그를 자신의 하이 워터마크까지 잘라내지 않으며, 확인 응답된 레코드는 살아남습니다.</translation>
    </message>
    <message>
      <source>Both replicas lose unflushed records, and the follower restarts before the leader</source>
      <translation>두 복제본이 플러시되지 않은 레코드를 잃고, 팔로워가 리더보다 먼저 재시작함</translation>
    </message>
    <message>
      <source>Unflushed records are lost, but the logs do not diverge: both replicas have the same records, epochs and offsets.</source>
      <translation>유실된 레코드는 돌아오지 않지만 로그가 어긋나지는 않습니다. 같은 오프셋에는 같은 에포크의 같은 레코드가 있습니다.</translation>
    </message>
    <message>
      <source>Three unclean elections in quick succession</source>
      <translation>빠르게 이어지는 세 번의 언클린 선출</translation>
    </message>
    <message>
      <source>The follower truncates its log one leader epoch at a time until it matches the leader's log.</source>
      <translation>팔로워는 리더의 로그와 일치할 때까지 에포크 단위로 로그를 잘라내고, 두 로그는 같아집니다.</translation>
    </message>
    <message>
      <source>Requests with stale and future leader epochs</source>
      <translation>지난 리더 에포크와 미래의 리더 에포크를 담은 요청</translation>
    </message>
    <message>
      <source>The requests fail with FENCED_LEADER_EPOCH (74) or UNKNOWN_LEADER_EPOCH (75). Consumers can look up the end offset of their last known leader epoch.</source>
      <translation>어디서나 FENCED_LEADER_EPOCH (74)와 UNKNOWN_LEADER_EPOCH (75)가 반환되고, 컨슈머는 자기 에포크가 끝난 위치를 알게 됩니다.</translation>
    </message>
    <message>
      <source>Multiple elections with no writes in between</source>
      <translation>쓰기 없이 이어지는 여러 번의 선출</translation>
    </message>
    <message>
      <source>Followers keep replicating even if some leader epochs contain no records. All replicas end up with identical logs.</source>
      <translation>레코드가 없는 에포크는 해가 되지 않습니다. 팔로워는 멈추지 않고, 모든 로그가 같아집니다.</translation>
    </message>
    <message>
      <source>A follower fetches after its log has diverged from the leader's</source>
      <translation>로그가 리더와 어긋난 뒤에 팔로워가 페치함</translation>
    </message>
    <message>
      <source>The leader tells the follower where to truncate, without updating the follower's state or the high watermark.</source>
      <translation>팔로워는 잘라낼 위치를 응답받고, 리더에서는 그 팔로워의 상태도 하이 워터마크도 바뀌지 않습니다.</translation>
    </message>
    <message>
      <source>A follower stops fetching while a single acks=all write is pending</source>
      <translation>acks=all 쓰기 하나가 대기 중일 때 팔로워가 페치를 멈춤</translation>
    </message>
    <message>
      <source>Once the controller accepts the smaller ISR, the high watermark advances and the producer receives a response.</source>
      <translation>컨트롤러가 줄어든 ISR을 받아들이면 하이 워터마크가 전진하고 프로듀서가 응답을 받습니다.</translation>
    </message>
    <message>
      <source>A lagging follower restarts while the ISR is below min.insync.replicas</source>
      <translation>ISR이 min.insync.replicas 미만일 때 팔로워가 오래된 하이 워터마크 위치로 돌아옴</translation>
    </message>
    <message>
      <source>The follower joins the ISR only after it has replicated all of the leader's records. It then stays in the ISR.</source>
      <translation>팔로워는 리더의 레코드를 모두 가졌을 때 한 번만 ISR에 들어오고, 다시 빠지지 않습니다.</translation>
    </message>
    <message>
      <source>A leader tries to add a broker to the ISR, but the broker is fenced or has a stale epoch</source>
      <translation>리더가 펜싱되었거나 브로커 에포크가 지난 브로커를 ISR에 제안함</translation>
    </message>
    <message>
      <source>The controller returns INELIGIBLE_REPLICA (107), and the ISR does not change.</source>
      <translation>컨트롤러는 INELIGIBLE_REPLICA (107)로 응답하고, ISR은 바뀌지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/stage.py</name>
    <message>
      <source>no response</source>
      <translation>응답 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/simulator/scenarios/transactions.py</name>
    <message>
      <source>a producer with epoch {epoch} writes a record in a transaction, then stalls</source>
      <translation>에포크 {epoch}의 프로듀서가 트랜잭션 안에서 레코드를 쓴 뒤 아무것도 보내지 않습니다</translation>
    </message>
    <message>
      <source>a second producer starts with the same transactional.id and is assigned epoch {epoch}, so the coordinator aborts the open transaction</source>
      <translation>다른 프로듀서가 같은 transactional.id로 시작해 에포크 {epoch}을(를) 받습니다. 열려 있던 트랜잭션은 중단됩니다</translation>
    </message>
    <message>
      <source>the first producer resumes, but its write fails with INVALID_PRODUCER_EPOCH and its commit fails with PRODUCER_FENCED</source>
      <translation>첫 번째 프로듀서가 돌아옵니다. 배치는 INVALID_PRODUCER_EPOCH를, 커밋은 PRODUCER_FENCED를 받습니다</translation>
    </message>
    <message>
      <source>consumers receive only the records that the second producer committed</source>
      <translation>컨슈머는 두 번째 프로듀서가 커밋한 것만 받습니다</translation>
    </message>
    <message>
      <source>a producer that uses the old transaction protocol writes a record and aborts the transaction</source>
      <translation>이전 프로토콜의 프로듀서가 레코드를 쓰고 트랜잭션을 중단했습니다</translation>
    </message>
    <message>
      <source>a delayed batch from the aborted transaction arrives after the abort marker and is rejected with TRANSACTION_ABORTABLE</source>
      <translation>그 트랜잭션의 다른 배치가 마커 뒤에 도착해 TRANSACTION_ABORTABLE을 받습니다</translation>
    </message>
    <message>
      <source>the last stable offset advances, so consumers can read the next record</source>
      <translation>마지막 안정 오프셋이 전진합니다. 컨슈머는 다음 레코드를 받습니다</translation>
    </message>
    <message>
      <source>a producer commits a transaction in epoch {epoch} and begins a second transaction in epoch {next_epoch}</source>
      <translation>프로듀서가 에포크 {epoch}(으)로 트랜잭션을 커밋하고, 에포크 {next_epoch}(으)로 다음 트랜잭션을 시작했습니다</translation>
    </message>
    <message>
      <source>a delayed EndTxn request from the first transaction is rejected with PRODUCER_FENCED and has no effect</source>
      <translation>첫 번째 트랜잭션의 EndTxn이 이제야 도착합니다. PRODUCER_FENCED를 받고 아무것도 끝내지 못합니다</translation>
    </message>
    <message>
      <source>all records in the second transaction are committed</source>
      <translation>두 번째 트랜잭션이 온전히 커밋됩니다</translation>
    </message>
    <message>
      <source>a producer commits a transaction, which raises its epoch to {next_epoch}, and then begins a second transaction</source>
      <translation>프로듀서가 마커의 에포크가 {next_epoch}인 트랜잭션을 커밋하고, 그 에포크로 다음 트랜잭션을 시작했습니다</translation>
    </message>
    <message>
      <source>a delayed duplicate of the commit marker is rejected with INVALID_PRODUCER_EPOCH, so the second transaction stays open</source>
      <translation>중복된 마커가 늦게 도착해 INVALID_PRODUCER_EPOCH를 받습니다. 두 번째 트랜잭션은 열린 채로 남습니다</translation>
    </message>
    <message>
      <source>the second transaction is aborted, and consumers receive none of its records</source>
      <translation>두 번째 트랜잭션이 중단되고, 컨슈머는 그 레코드를 하나도 받지 않습니다</translation>
    </message>
    <message>
      <source>a transaction writes to {partition}, and then its coordinator, broker {first}, loses contact with the partition leader</source>
      <translation>브로커 {first}은(는) {partition}에 쓴 트랜잭션의 코디네이터이며, 더 이상 리더와 통신할 수 없습니다</translation>
    </message>
    <message>
      <source>broker {first} acknowledges the commit, but is killed before it can write the commit marker</source>
      <translation>브로커 {first}이(가) 커밋을 확정했지만, 마커를 쓰기 전에 강제 종료됩니다</translation>
    </message>
    <message>
      <source>broker {broker} becomes the transaction coordinator and writes the commit marker, so consumers can read the records</source>
      <translation>브로커 {broker}이(가) 다음 코디네이터가 되어 마커를 씁니다. 컨슈머는 레코드를 받습니다</translation>
    </message>
    <message>
      <source>the producer commits a second transaction, and the log has exactly one commit marker for each transaction</source>
      <translation>프로듀서가 트랜잭션을 하나 더 커밋합니다. 두 트랜잭션에는 마커가 하나씩 있습니다</translation>
    </message>
    <message>
      <source>A producer resumes after another producer has started with the same transactional.id</source>
      <translation>다른 프로듀서가 같은 transactional.id로 시작한 뒤에 프로듀서가 돌아옴</translation>
    </message>
    <message>
      <source>The old producer is fenced: its writes and commits are rejected.</source>
      <translation>돌아온 프로듀서는 펜싱됩니다. 이 프로듀서가 보내는 것은 추가되지도 커밋되지도 않습니다.</translation>
    </message>
    <message>
      <source>A transactional batch arrives after its transaction was aborted</source>
      <translation>트랜잭션의 배치가 중단 마커보다 늦게 도착함</translation>
    </message>
    <message>
      <source>The batch is rejected, so no transaction is left open and consumers are not blocked.</source>
      <translation>그 배치는 거부됩니다. 따라서 열린 채 남는 트랜잭션이 없고, 컨슈머도 막히지 않습니다.</translation>
    </message>
    <message>
      <source>An EndTxn request arrives during the producer's next transaction</source>
      <translation>프로듀서의 다음 트랜잭션 도중에 EndTxn 요청이 도착함</translation>
    </message>
    <message>
      <source>The request is rejected, and the next transaction is committed in full.</source>
      <translation>그 요청은 거부되고, 다음 트랜잭션은 온전히 커밋됩니다.</translation>
    </message>
    <message>
      <source>A duplicate commit marker arrives during the producer's next transaction</source>
      <translation>마커가 두 번 도착하고, 두 번째는 프로듀서의 다음 트랜잭션 도중에 도착함</translation>
    </message>
    <message>
      <source>The duplicate marker is rejected and does not end the next transaction.</source>
      <translation>두 번째 마커는 거부되며 다음 트랜잭션을 끝내지 않습니다.</translation>
    </message>
    <message>
      <source>The transaction coordinator is killed after deciding to commit</source>
      <translation>커밋을 결정한 트랜잭션 코디네이터가 강제 종료됨</translation>
    </message>
    <message>
      <source>The new coordinator completes the commit, and each partition ends up with one commit marker.</source>
      <translation>다음 코디네이터가 커밋을 완료하고, 파티션마다 마커가 하나씩 기록됩니다.</translation>
    </message>
  </context>
</TS>
