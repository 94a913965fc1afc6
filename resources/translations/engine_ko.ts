<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/engine/broker/apis/consumer_group_heartbeat.py</name>
    <message>
      <source>The broker's group.coordinator.rebalance.protocols lacks consumer. Add it, and restart the broker.</source>
      <translation>브로커의 group.coordinator.rebalance.protocols에 consumer가 없습니다. 추가한 뒤 브로커를 다시 시작하세요.</translation>
    </message>
    <message>
      <source>This cluster's folder has group.version=0. To enable the consumer protocol, run: {command}</source>
      <translation>이 클러스터의 폴더는 group.version=0입니다. 컨슈머 프로토콜을 켜려면 다음 명령을 실행하세요: {command}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/throttles.py</name>
    <message>
      <source>A quota holds this client back: {address} takes its next request only in {seconds} s.</source>
      <translation>쿼터 때문에 이 클라이언트가 제한됩니다. {address}에서 {seconds}초 뒤에야 다음 요청을 받습니다.</translation>
    </message>
    <message>
      <source>A quota slows this client: it waits {seconds} s for {address}.</source>
      <translation>쿼터 때문에 이 클라이언트가 느려집니다. {address}에 보내기 전에 {seconds}초 기다립니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/commands.py</name>
    <message>
      <source>Create topic {name}</source>
      <translation>{name} 토픽 생성</translation>
    </message>
    <message>
      <source>Empty fields mean the broker's defaults.</source>
      <translation>비워 둔 항목에는 브로커의 기본값을 사용합니다.</translation>
    </message>
    <message>
      <source>Change settings of topic {name}</source>
      <translation>{name} 토픽 설정 변경</translation>
    </message>
    <message>
      <source>Takes effect while the topic is in use.</source>
      <translation>토픽을 사용하는 중에도 적용됩니다.</translation>
    </message>
    <message>
      <source>Delete topic {name}</source>
      <translation>{name} 토픽 삭제</translation>
    </message>
    <message>
      <source>Also deletes its records and the offsets that groups committed.</source>
      <translation>레코드와 그룹이 커밋한 오프셋도 삭제합니다.</translation>
    </message>
    <message>
      <source>Makes the first replica the leader, if it is in sync; unclean: any live replica.</source>
      <translation>첫 번째 복제본이 동기화되어 있으면 리더로 만듭니다. 언클린 선출은 살아 있는 아무 복제본이나 선택합니다.</translation>
    </message>
    <message>
      <source>New replicas copy the log, then the old ones are removed.</source>
      <translation>새 복제본이 로그를 복사한 뒤 이전 복제본이 제거됩니다.</translation>
    </message>
    <message>
      <source>Kill {node_id}</source>
      <translation>{node_id} 강제 종료</translation>
    </message>
    <message>
      <source>Ends it like SIGKILL: nothing is flushed, sockets are reset. Restart brings it back.</source>
      <translation>SIGKILL처럼 종료합니다. 아무것도 플러시하지 않고 소켓은 리셋됩니다. 재시작하면 복귀합니다.</translation>
    </message>
    <message>
      <source>Stop {node_id}</source>
      <translation>{node_id} 중지</translation>
    </message>
    <message>
      <source>Controlled shutdown: leadership moves to other brokers first.</source>
      <translation>정상 종료: 먼저 리더를 다른 브로커로 넘깁니다.</translation>
    </message>
    <message>
      <source>Restart {node_id}</source>
      <translation>{node_id} 재시작</translation>
    </message>
    <message>
      <source>Starts it with the same address and files, after a controlled shutdown if it is running.</source>
      <translation>같은 주소와 파일로 시작합니다. 실행 중이면 먼저 정상 종료합니다.</translation>
    </message>
    <message>
      <source>Pause {node_id}</source>
      <translation>{node_id} 일시 정지</translation>
    </message>
    <message>
      <source>Stops it from answering. Its sockets stay open.</source>
      <translation>응답을 멈춥니다. 소켓은 열려 있습니다.</translation>
    </message>
    <message>
      <source>Resume {node_id}</source>
      <translation>{node_id} 재개</translation>
    </message>
    <message>
      <source>Lets a paused node answer again.</source>
      <translation>일시 정지된 노드가 다시 응답합니다.</translation>
    </message>
    <message>
      <source>Power loss of {node_id}</source>
      <translation>{node_id} 전원 차단</translation>
    </message>
    <message>
      <source>Kills the node and discards all data that was not synced to disk.</source>
      <translation>노드를 강제 종료하고 디스크에 동기화되지 않은 데이터를 모두 버립니다.</translation>
    </message>
    <message>
      <source>Kafka spreads the replicas of new topics over racks. A running broker is restarted.</source>
      <translation>Kafka는 새 토픽의 복제본을 여러 랙(rack)에 분산합니다. 실행 중인 브로커는 재시작됩니다.</translation>
    </message>
    <message>
      <source>Add a broker</source>
      <translation>브로커 추가</translation>
    </message>
    <message>
      <source>It starts empty, as in Kafka, and gets replicas of new topics and those that are moved to it.</source>
      <translation>Kafka에서처럼 빈 상태로 시작하며, 새 토픽의 복제본과 옮겨 온 복제본을 받습니다.</translation>
    </message>
    <message>
      <source>Remove {node_id}</source>
      <translation>{node_id} 제거</translation>
    </message>
    <message>
      <source>Moves its replicas to other brokers, then stops and unregisters it, and deletes its files.</source>
      <translation>복제본을 다른 브로커로 옮긴 뒤 중지하고, 등록을 해제하고, 파일을 삭제합니다.</translation>
    </message>
    <message>
      <source>Makes writes fail.</source>
      <translation>쓰기가 실패하게 합니다.</translation>
    </message>
    <message>
      <source>Makes it broken, read-only or missing.</source>
      <translation>고장, 읽기 전용 또는 사라진 상태로 만듭니다.</translation>
    </message>
    <message>
      <source>Heal the disk of {node_id}</source>
      <translation>{node_id}의 디스크 복구</translation>
    </message>
    <message>
      <source>Log directories that went offline are used again after a restart.</source>
      <translation>오프라인이 된 로그 디렉터리는 재시작 후 다시 사용됩니다.</translation>
    </message>
    <message>
      <source>Nothing gets through in either direction. Both ends notice only by timeouts.</source>
      <translation>양방향 모두 차단됩니다. 양쪽 모두 시간 초과로만 알 수 있습니다.</translation>
    </message>
    <message>
      <source>Nothing gets through in one direction.</source>
      <translation>한 방향이 차단됩니다.</translation>
    </message>
    <message>
      <source>Data arrives later.</source>
      <translation>데이터가 늦게 도착합니다.</translation>
    </message>
    <message>
      <source>Lost packets are sent again, as in TCP.</source>
      <translation>유실된 패킷은 TCP처럼 재전송됩니다.</translation>
    </message>
    <message>
      <source>Limits the bytes per second of each connection.</source>
      <translation>각 연결의 초당 바이트 수를 제한합니다.</translation>
    </message>
    <message>
      <source>Delivers the data that was held back.</source>
      <translation>보류된 데이터를 전달합니다.</translation>
    </message>
    <message>
      <source>Only the wall clock jumps, not the timers.</source>
      <translation>시스템 시각만 바뀌고 타이머는 그대로입니다.</translation>
    </message>
    <message>
      <source>Add a controller</source>
      <translation>컨트롤러 추가</translation>
    </message>
    <message>
      <source>It becomes a voter once it has caught up. A static quorum becomes a dynamic one (KIP-853).</source>
      <translation>로그를 따라잡으면 투표자가 됩니다. 정적 쿼럼은 동적 쿼럼으로 바뀝니다(KIP-853).</translation>
    </message>
    <message>
      <source>Removes it from the voters and stops it for good.</source>
      <translation>투표자에서 제거하고 영구히 중지합니다.</translation>
    </message>
    <message>
      <source>KafkaLab is only a client of this cluster. Nodes, links and disks can be changed in its own clusters.</source>
      <translation>KafkaLab은 이 클러스터의 클라이언트일 뿐입니다. 노드, 링크, 디스크는 자체 클러스터에서만 변경할 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>resources/translations/engine_messages.txt</name>
    <message>
      <source>you</source>
      <translation>사용자</translation>
    </message>
    <message>
      <source>a power cut</source>
      <translation>전원 차단</translation>
    </message>
    <message>
      <source>signal {number}</source>
      <translation>시그널 {number}</translation>
    </message>
    <message>
      <source>it ended by itself</source>
      <translation>스스로 종료됨</translation>
    </message>
    <message>
      <source>no heartbeat for {ms} ms (broker.session.timeout.ms)</source>
      <translation>{ms} ms 동안 하트비트 없음(broker.session.timeout.ms)</translation>
    </message>
    <message>
      <source>broker {node_id} requested it</source>
      <translation>브로커 {node_id}의 요청</translation>
    </message>
    <message>
      <source>it registered again</source>
      <translation>다시 등록됨</translation>
    </message>
    <message>
      <source>{delay} ms late</source>
      <translation>{delay} ms 지연</translation>
    </message>
    <message>
      <source>{percent} % lost</source>
      <translation>{percent} % 유실</translation>
    </message>
    <message>
      <source>{rate} bytes/s</source>
      <translation>{rate} 바이트/초</translation>
    </message>
    <message>
      <source>nothing is wrong</source>
      <translation>이상 없음</translation>
    </message>
    <message>
      <source>1 partition is only there</source>
      <translation>파티션 1개가 그곳에만 있음</translation>
    </message>
    <message>
      <source>{count} partitions are only there</source>
      <translation>파티션 {count}개가 그곳에만 있음</translation>
    </message>
    <message>
      <source>1 partition has no other replica that may lead</source>
      <translation>파티션 1개에 리더 자격이 있는 다른 복제본 없음</translation>
    </message>
    <message>
      <source>{count} partitions have no other replica that may lead</source>
      <translation>파티션 {count}개에 리더 자격이 있는 다른 복제본 없음</translation>
    </message>
    <message>
      <source>log directory {directory} failed and the node cannot do without it: {reason}</source>
      <translation>노드에 꼭 필요한 로그 디렉터리 {directory} 고장: {reason}</translation>
    </message>
    <message>
      <source>replica {node_id} caught up</source>
      <translation>복제본 {node_id}이(가) 따라잡음</translation>
    </message>
    <message>
      <source>replicas {first} and {last} caught up</source>
      <translation>복제본 {first}, {last}이(가) 따라잡음</translation>
    </message>
    <message>
      <source>replica {node_id} fell behind for {ms} ms</source>
      <translation>복제본 {node_id}이(가) {ms} ms 동안 뒤처짐</translation>
    </message>
    <message>
      <source>replicas {first} and {last} fell behind for {ms} ms</source>
      <translation>복제본 {first}, {last}이(가) {ms} ms 동안 뒤처짐</translation>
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
      <source>its replicas were reassigned</source>
      <translation>복제본 재할당됨</translation>
    </message>
    <message>
      <source>broker {node_id} reported the directories of its replicas</source>
      <translation>브로커 {node_id}이(가) 복제본의 디렉터리를 보고함</translation>
    </message>
    <message>
      <source>broker {node_id} lost a log directory</source>
      <translation>브로커 {node_id}이(가) 로그 디렉터리를 잃음</translation>
    </message>
    <message>
      <source>broker {node_id} lost {count} log directories</source>
      <translation>브로커 {node_id}이(가) 로그 디렉터리 {count}개를 잃음</translation>
    </message>
    <message>
      <source>broker {node_id} was fenced</source>
      <translation>브로커 {node_id} 펜싱됨</translation>
    </message>
    <message>
      <source>broker {node_id} was unfenced</source>
      <translation>브로커 {node_id} 펜싱 해제됨</translation>
    </message>
    <message>
      <source>broker {node_id} is shutting down</source>
      <translation>브로커 {node_id} 종료 중</translation>
    </message>
    <message>
      <source>broker {node_id} shut down</source>
      <translation>브로커 {node_id} 종료됨</translation>
    </message>
    <message>
      <source>broker {node_id} registered again</source>
      <translation>브로커 {node_id} 다시 등록됨</translation>
    </message>
    <message>
      <source>broker {node_id} was unregistered</source>
      <translation>브로커 {node_id} 등록 해제됨</translation>
    </message>
    <message>
      <source>a preferred election was requested</source>
      <translation>선호 리더 선출 요청됨</translation>
    </message>
    <message>
      <source>an unclean election was requested</source>
      <translation>언클린 선출 요청됨</translation>
    </message>
    <message>
      <source>an unclean election became allowed</source>
      <translation>언클린 선출 허용됨</translation>
    </message>
    <message>
      <source>leadership went back to the preferred replica</source>
      <translation>선호 복제본이 다시 리더가 됨</translation>
    </message>
    <message>
      <source>the topic allows unclean leader election</source>
      <translation>토픽이 언클린 리더 선출을 허용함</translation>
    </message>
    <message>
      <source>log start offset</source>
      <translation>로그 시작 오프셋</translation>
    </message>
    <message>
      <source>broker {node_id}, the leader, ended leader epoch {epoch} at offset {offset}</source>
      <translation>리더인 브로커 {node_id}의 리더 에포크 {epoch}이(가) 오프셋 {offset}에서 끝남</translation>
    </message>
    <message>
      <source>the log of broker {node_id}, the leader, ends at {offset}</source>
      <translation>리더인 브로커 {node_id}의 로그가 {offset}에서 끝남</translation>
    </message>
    <message>
      <source>the log of broker {node_id}, the leader, starts at {offset}</source>
      <translation>리더인 브로커 {node_id}의 로그가 {offset}에서 시작함</translation>
    </message>
    <message>
      <source>member {member} joined</source>
      <translation>멤버 {member} 참여</translation>
    </message>
    <message>
      <source>member {member} joined again</source>
      <translation>멤버 {member} 재참여</translation>
    </message>
    <message>
      <source>member {member} left</source>
      <translation>멤버 {member} 탈퇴</translation>
    </message>
    <message>
      <source>member {member} left ({note})</source>
      <translation>멤버 {member} 탈퇴({note})</translation>
    </message>
    <message>
      <source>member {member} changed its subscription</source>
      <translation>멤버 {member}의 구독 변경</translation>
    </message>
    <message>
      <source>member {member} came back with the classic protocol</source>
      <translation>멤버 {member} 복귀(classic 프로토콜)</translation>
    </message>
    <message>
      <source>member {member}: no heartbeat for {span}</source>
      <translation>멤버 {member}: {span} 동안 하트비트 없음</translation>
    </message>
    <message>
      <source>member {member}: sent no SyncGroup for {span}</source>
      <translation>멤버 {member}: {span} 동안 SyncGroup 없음</translation>
    </message>
    <message>
      <source>member {member}: did not join again within {span}</source>
      <translation>멤버 {member}: {span} 안에 재참여하지 않음</translation>
    </message>
    <message>
      <source>member {member}: did not give up its partitions within {span}</source>
      <translation>멤버 {member}: {span} 안에 파티션을 반납하지 않음</translation>
    </message>
    <message>
      <source>static member {member} came back</source>
      <translation>정적 멤버 {member} 복귀</translation>
    </message>
    <message>
      <source>static member {member} came back with another protocol</source>
      <translation>정적 멤버 {member} 복귀(다른 프로토콜)</translation>
    </message>
    <message>
      <source>leader {member} assigned the partitions</source>
      <translation>리더 {member}의 파티션 할당 완료</translation>
    </message>
    <message>
      <source>leader {member} requested a rebalance</source>
      <translation>리더 {member}의 리밸런스 요청</translation>
    </message>
    <message>
      <source>{members} did not join in time</source>
      <translation>{members}: 제때 참여하지 않음</translation>
    </message>
    <message>
      <source>{members} sent no SyncGroup for {span}</source>
      <translation>{members}: {span} 동안 SyncGroup 없음</translation>
    </message>
    <message>
      <source>every member joined</source>
      <translation>모든 멤버 참여</translation>
    </message>
    <message>
      <source>every member has its partitions</source>
      <translation>모든 멤버가 파티션을 받음</translation>
    </message>
    <message>
      <source>the last member is gone</source>
      <translation>마지막 멤버가 떠남</translation>
    </message>
    <message>
      <source>the group is larger than group.max.size</source>
      <translation>그룹이 group.max.size보다 큼</translation>
    </message>
    <message>
      <source>the assignment could not be stored ({error})</source>
      <translation>할당을 저장하지 못함({error})</translation>
    </message>
    <message>
      <source>the target assignment of epoch {epoch} was computed</source>
      <translation>에포크 {epoch}의 목표 할당 계산됨</translation>
    </message>
    <message>
      <source>the subscribed topics changed</source>
      <translation>구독 토픽 변경됨</translation>
    </message>
    <message>
      <source>the topics that match a regular expression changed</source>
      <translation>정규식과 일치하는 토픽 변경됨</translation>
    </message>
    <message>
      <source>replaced by a classic group</source>
      <translation>classic 그룹으로 대체됨</translation>
    </message>
    <message>
      <source>its offsets expired</source>
      <translation>오프셋 만료됨</translation>
    </message>
    <message>
      <source>it has neither members nor committed offsets</source>
      <translation>멤버도 커밋된 오프셋도 없음</translation>
    </message>
    <message>
      <source>controller {node_id} started an election</source>
      <translation>컨트롤러 {node_id}이(가) 선출을 시작함</translation>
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
    <message>
      <source>controller {node_id} answered no fetch for {ms} ms</source>
      <translation>컨트롤러 {node_id}이(가) {ms} ms 동안 페치에 응답하지 않음</translation>
    </message>
    <message>
      <source>controllers {ids} voted for it</source>
      <translation>컨트롤러 {ids} 찬성</translation>
    </message>
    <message>
      <source>controllers {ids} would vote for it</source>
      <translation>사전 투표에서 컨트롤러 {ids} 찬성</translation>
    </message>
    <message>
      <source>it votes for controller {node_id}</source>
      <translation>컨트롤러 {node_id}에 투표함</translation>
    </message>
    <message>
      <source>no leader is known</source>
      <translation>알려진 리더 없음</translation>
    </message>
    <message>
      <source>it resigned in the previous epoch</source>
      <translation>이전 에포크에서 사임함</translation>
    </message>
    <message>
      <source>its leader is silent</source>
      <translation>리더 응답 없음</translation>
    </message>
    <message>
      <source>its leader is alive</source>
      <translation>리더가 살아 있음</translation>
    </message>
    <message>
      <source>its candidacy got no majority</source>
      <translation>과반 득표 실패</translation>
    </message>
    <message>
      <source>its pre-vote got no majority</source>
      <translation>사전 투표에서 과반 득표 실패</translation>
    </message>
    <message>
      <source>its pre-vote got no majority in time</source>
      <translation>사전 투표에서 시간 안에 과반 득표 실패</translation>
    </message>
    <message>
      <source>its pre-vote was rejected</source>
      <translation>사전 투표 거부됨</translation>
    </message>
    <message>
      <source>a voter does not support pre-votes</source>
      <translation>사전 투표를 지원하지 않는 투표자가 있음</translation>
    </message>
    <message>
      <source>learned from the vote response of controller {node_id}</source>
      <translation>컨트롤러 {node_id}의 투표 응답으로 확인</translation>
    </message>
    <message>
      <source>learned from controller {node_id}</source>
      <translation>컨트롤러 {node_id}을(를) 통해 확인</translation>
    </message>
    <message>
      <source>learned from a fetch response</source>
      <translation>페치 응답으로 확인</translation>
    </message>
    <message>
      <source>learned from a snapshot response</source>
      <translation>스냅샷 응답으로 확인</translation>
    </message>
    <message>
      <source>learned from the leader's response</source>
      <translation>리더의 응답으로 확인</translation>
    </message>
    <message>
      <source>no majority of the controllers fetched for {ms} ms</source>
      <translation>{ms} ms 동안 페치한 컨트롤러가 과반에 못 미침</translation>
    </message>
    <message>
      <source>it is the only voter</source>
      <translation>유일한 투표자</translation>
    </message>
    <message>
      <source>it shuts down</source>
      <translation>종료 중</translation>
    </message>
    <message>
      <source>it was removed from the voters</source>
      <translation>투표자에서 제거됨</translation>
    </message>
    <message>
      <source>it was not committed, and the log of leader {node_id} differs</source>
      <translation>커밋되지 않았고 리더 {node_id}의 로그와 다름</translation>
    </message>
    <message>
      <source>from {party} to {other_party}</source>
      <translation>{party} → {other_party}</translation>
    </message>
    <message>
      <source>between {party} and {other_party}</source>
      <translation>{party} – {other_party}</translation>
    </message>
    <message>
      <source>Isolate {party} from {other_party}</source>
      <translation>{party}을(를) {other_party}(으)로부터 격리</translation>
    </message>
    <message>
      <source>Cut what {party} sends to {other_party}</source>
      <translation>{party} → {other_party} 차단</translation>
    </message>
    <message>
      <source>Cut what {party} send to {other_party}</source>
      <translation>{party} → {other_party} 차단</translation>
    </message>
    <message>
      <source>Delay {link} by {ms} ms</source>
      <translation>{link} {ms} ms 지연</translation>
    </message>
    <message>
      <source>Lose {percent} % {link}</source>
      <translation>{link} {percent} % 유실</translation>
    </message>
    <message>
      <source>Slow {link} down to {rate} bytes/s</source>
      <translation>{link} 속도를 {rate} 바이트/초로 제한</translation>
    </message>
    <message>
      <source>Heal the links of {party}</source>
      <translation>{party}의 링크 복구</translation>
    </message>
    <message>
      <source>Heal the link between {party} and {other_party}</source>
      <translation>{party} – {other_party} 링크 복구</translation>
    </message>
    <message>
      <source>Set the clock of {node_id} forward by {seconds} s</source>
      <translation>{node_id}의 시계를 {seconds}초 앞으로</translation>
    </message>
    <message>
      <source>Set the clock of {node_id} back by {seconds} s</source>
      <translation>{node_id}의 시계를 {seconds}초 뒤로</translation>
    </message>
    <message>
      <source>Take {node_id} out of its rack</source>
      <translation>{node_id}의 랙(rack) 지정 해제</translation>
    </message>
    <message>
      <source>Put {node_id} into rack {rack}</source>
      <translation>{node_id}의 랙(rack) 지정: {rack}</translation>
    </message>
    <message>
      <source>Fill the disk of {node_id}</source>
      <translation>{node_id}의 디스크 채우기</translation>
    </message>
    <message>
      <source>Fill log directory {number} of {node_id}</source>
      <translation>{node_id}의 로그 디렉터리 {number} 채우기</translation>
    </message>
    <message>
      <source>Break the disk of {node_id}</source>
      <translation>{node_id}의 디스크 고장 내기</translation>
    </message>
    <message>
      <source>Break log directory {number} of {node_id}</source>
      <translation>{node_id}의 로그 디렉터리 {number} 고장 내기</translation>
    </message>
    <message>
      <source>Elect any leaders</source>
      <translation>언클린 리더 선출</translation>
    </message>
    <message>
      <source>Elect any leaders of {topic}</source>
      <translation>{topic}의 언클린 리더 선출</translation>
    </message>
    <message>
      <source>Elect any leader of {partition}</source>
      <translation>{partition}의 언클린 리더 선출</translation>
    </message>
    <message>
      <source>Elect preferred leaders</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Elect preferred leaders of {topic}</source>
      <translation>{topic}의 선호 리더 선출</translation>
    </message>
    <message>
      <source>Elect the preferred leader of {partition}</source>
      <translation>{partition}의 선호 리더 선출</translation>
    </message>
    <message>
      <source>Cancel the move of {partition}</source>
      <translation>{partition} 이동 취소</translation>
    </message>
    <message>
      <source>Move {topic}-{partition} to {brokers}</source>
      <translation>{topic}-{partition}을(를) {brokers}(으)로 이동</translation>
    </message>
    <message>
      <source>Resume</source>
      <translation>재개</translation>
    </message>
    <message>
      <source>Power loss</source>
      <translation>전원 차단</translation>
    </message>
    <message>
      <source>Set rack</source>
      <translation>랙(rack) 지정</translation>
    </message>
    <message>
      <source>Fill disk</source>
      <translation>디스크 채우기</translation>
    </message>
    <message>
      <source>Break disk</source>
      <translation>디스크 고장 내기</translation>
    </message>
    <message>
      <source>Heal the disk</source>
      <translation>디스크 복구</translation>
    </message>
    <message>
      <source>Cut</source>
      <translation>차단</translation>
    </message>
    <message>
      <source>Delay</source>
      <translation>지연</translation>
    </message>
    <message>
      <source>Lose</source>
      <translation>유실</translation>
    </message>
    <message>
      <source>Slow</source>
      <translation>속도 제한</translation>
    </message>
    <message>
      <source>Jump clock</source>
      <translation>시계 변경</translation>
    </message>
    <message>
      <source>Change settings of topic</source>
      <translation>토픽 설정 변경</translation>
    </message>
    <message>
      <source>Elect leaders</source>
      <translation>리더 선출</translation>
    </message>
    <message>
      <source>Reassign</source>
      <translation>재할당</translation>
    </message>
    <message>
      <source>Add partitions</source>
      <translation>파티션 추가</translation>
    </message>
    <message>
      <source>Delete records</source>
      <translation>레코드 삭제</translation>
    </message>
    <message>
      <source>Empty topic</source>
      <translation>토픽 비우기</translation>
    </message>
    <message>
      <source>Move replicas</source>
      <translation>복제본 이동</translation>
    </message>
    <message>
      <source>Propose a plan</source>
      <translation>계획 제안</translation>
    </message>
    <message>
      <source>Throttle moves</source>
      <translation>이동 속도 제한</translation>
    </message>
    <message>
      <source>Cancel moves</source>
      <translation>이동 취소</translation>
    </message>
    <message>
      <source>Reset offsets</source>
      <translation>오프셋 재설정</translation>
    </message>
    <message>
      <source>Set offsets</source>
      <translation>오프셋 지정</translation>
    </message>
    <message>
      <source>Remove members</source>
      <translation>멤버 제거</translation>
    </message>
    <message>
      <source>Delete group</source>
      <translation>그룹 삭제</translation>
    </message>
    <message>
      <source>Remove an ACL</source>
      <translation>ACL 제거</translation>
    </message>
    <message>
      <source>not started</source>
      <translation>시작되지 않음</translation>
    </message>
    <message>
      <source>The cluster was not started.</source>
      <translation>클러스터가 시작되지 않았습니다.</translation>
    </message>
    <message>
      <source>The cluster was closed.</source>
      <translation>클러스터가 닫혔습니다.</translation>
    </message>
    <message>
      <source>The process of the cluster ended ({reason}).</source>
      <translation>클러스터 프로세스가 종료되었습니다({reason}).</translation>
    </message>
    <message>
      <source>The cluster cannot become ready: {reason}.</source>
      <translation>클러스터를 준비할 수 없습니다: {reason}.</translation>
    </message>
    <message>
      <source>After {seconds} s the cluster is not well: {reason}.</source>
      <translation>{seconds}초가 지나도 클러스터가 정상이 아닙니다: {reason}.</translation>
    </message>
    <message>
      <source>Port {port} on {host} is in use by another program. {reason}</source>
      <translation>다른 프로그램이 {host}의 포트 {port}을(를) 사용 중입니다. {reason}</translation>
    </message>
    <message>
      <source>Port {port} on {host}, meant for listener {listener}, is in use by another program. {reason}</source>
      <translation>다른 프로그램이 {listener} 리스너용인 {host}의 포트 {port}을(를) 사용 중입니다. {reason}</translation>
    </message>
    <message>
      <source>No run of free ports was found near it.</source>
      <translation>근처에서 연속된 빈 포트를 찾지 못했습니다.</translation>
    </message>
    <message>
      <source>Port {port} is free: start with port {port}.</source>
      <translation>비어 있는 포트 {port}(으)로 시작하세요.</translation>
    </message>
    <message>
      <source>Port {port} is free: give it port {port}.</source>
      <translation>비어 있는 포트 {port}을(를) 지정하세요.</translation>
    </message>
    <message>
      <source>Ports {port} to {last} are free: start with port {port}.</source>
      <translation>포트 {port}~{last}이(가) 비어 있습니다. 포트 {port}(으)로 시작하세요.</translation>
    </message>
    <message>
      <source>Ports {port} to {last} are free: give it port {port}.</source>
      <translation>포트 {port}~{last}이(가) 비어 있습니다. 포트 {port}을(를) 지정하세요.</translation>
    </message>
    <message>
      <source>No port from {first} to {last} on {host} is free.</source>
      <translation>{host}의 포트 {first}~{last} 중 빈 포트가 없습니다.</translation>
    </message>
    <message>
      <source>The data folder {path} is in use by process {pid}. Stop that process or choose another folder.</source>
      <translation>프로세스 {pid}이(가) {path} 데이터 폴더를 사용 중입니다. 그 프로세스를 중지하거나 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>The data folder {path} cannot be used: {error}. Change its permissions or choose another folder.</source>
      <translation>{path} 데이터 폴더를 사용할 수 없습니다: {error}. 권한을 바꾸거나 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>The disk of the data folder {path} is full ({size} kB free). Free some space or choose another folder.</source>
      <translation>{path} 데이터 폴더의 디스크가 가득 찼습니다({size} kB 남음). 공간을 확보하거나 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>The cluster in this folder is of a newer KafkaLab: its format is {found}, and this version knows {known}. Update KafkaLab or choose another folder.</source>
      <translation>더 새로운 KafkaLab에서 만든 클러스터입니다(형식 {found}, 이 버전은 {known}). KafkaLab을 업데이트하거나 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>{path} is not what KafkaLab wrote there ({error}). Mend it or choose another folder.</source>
      <translation>{path} 파일이 KafkaLab이 저장한 내용과 다릅니다({error}). 파일을 고치거나 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>The folder is one node's of Apache Kafka, and has no place for another node's files.</source>
      <translation>Apache Kafka 노드 하나의 폴더이므로 다른 노드의 파일을 둘 수 없습니다.</translation>
    </message>
    <message>
      <source>There are no more than {count} brokers, those that have left among them.</source>
      <translation>브로커는 제거된 것을 포함해 최대 {count}개입니다.</translation>
    </message>
    <message>
      <source>There are no more than {count} controllers, those that have left among them.</source>
      <translation>컨트롤러는 제거된 것을 포함해 최대 {count}개입니다.</translation>
    </message>
    <message>
      <source>There is no node {node_id}; there are {ids}.</source>
      <translation>노드 {node_id}이(가) 없습니다. 있는 노드: {ids}.</translation>
    </message>
    <message>
      <source>There is no topic '{topic}'.</source>
      <translation>{topic} 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>Node {node_id} cannot be started: it is {reason}.</source>
      <translation>노드 {node_id}을(를) 시작할 수 없습니다. 현재 상태: {reason}.</translation>
    </message>
    <message>
      <source>Node {node_id} cannot be killed: it is {reason}.</source>
      <translation>노드 {node_id}을(를) 강제 종료할 수 없습니다. 현재 상태: {reason}.</translation>
    </message>
    <message>
      <source>Node {node_id} cannot be stopped: it is {reason}.</source>
      <translation>노드 {node_id}을(를) 중지할 수 없습니다. 현재 상태: {reason}.</translation>
    </message>
    <message>
      <source>Node {node_id} cannot be paused: it is {reason}.</source>
      <translation>노드 {node_id}을(를) 일시 정지할 수 없습니다. 현재 상태: {reason}.</translation>
    </message>
    <message>
      <source>Node {node_id} cannot be resumed: it is {reason}.</source>
      <translation>노드 {node_id}을(를) 재개할 수 없습니다. 현재 상태: {reason}.</translation>
    </message>
    <message>
      <source>Node {node_id} is a {party}; only brokers stand in racks.</source>
      <translation>노드 {node_id}은(는) {party}입니다. 랙(rack)은 브로커에만 지정할 수 있습니다.</translation>
    </message>
    <message>
      <source>Node {node_id} is a {party}; only a node that is nothing but a controller can leave the quorum.</source>
      <translation>노드 {node_id}은(는) {party}입니다. 컨트롤러 전용 노드만 쿼럼에서 제거할 수 있습니다.</translation>
    </message>
    <message>
      <source>Controller {node_id} did not catch up with the quorum within {seconds} s.</source>
      <translation>컨트롤러 {node_id}이(가) {seconds}초 안에 쿼럼을 따라잡지 못했습니다.</translation>
    </message>
    <message>
      <source>Topic '{topic}' was created, but within {seconds} s not all of its partitions were led.</source>
      <translation>{topic} 토픽은 생성되었지만 {seconds}초가 지나도 리더가 없는 파티션이 있습니다.</translation>
    </message>
    <message>
      <source>Deleting topic '{topic}' was accepted, but it was still there after {seconds} s.</source>
      <translation>{topic} 토픽 삭제가 접수되었지만 {seconds}초가 지나도 남아 있습니다.</translation>
    </message>
    <message>
      <source>Moving {partition} was accepted, but it was not done after {seconds} s.</source>
      <translation>{partition} 이동이 접수되었지만 {seconds}초 안에 끝나지 않았습니다.</translation>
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
</TS>
