<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/engine/telemetry/wording/clients.py</name>
    <message>
      <source>plaintext to a TLS port</source>
      <translation>TLS 포트에 평문 연결</translation>
    </message>
    <message>
      <source>TLS to a plaintext port</source>
      <translation>평문 포트에 TLS 연결</translation>
    </message>
    <message>
      <source>unknown authority</source>
      <translation>알 수 없는 인증 기관</translation>
    </message>
    <message>
      <source>wrong host name</source>
      <translation>호스트 이름 불일치</translation>
    </message>
    <message>
      <source>certificate expired</source>
      <translation>인증서 만료</translation>
    </message>
    <message>
      <source>certificate not valid yet</source>
      <translation>아직 유효하지 않은 인증서</translation>
    </message>
    <message>
      <source>no client certificate</source>
      <translation>클라이언트 인증서 없음</translation>
    </message>
    <message>
      <source>certificate refused</source>
      <translation>인증서 거부됨</translation>
    </message>
    <message>
      <source>no rule for its certificate</source>
      <translation>인증서에 맞는 규칙 없음</translation>
    </message>
    <message>
      <source>TLS handshake failed</source>
      <translation>TLS 핸드셰이크 실패</translation>
    </message>
    <message>
      <source>request without a login</source>
      <translation>로그인 없이 요청</translation>
    </message>
    <message>
      <source>login at a port without SASL</source>
      <translation>SASL이 없는 포트에 로그인</translation>
    </message>
    <message>
      <source>wrong SASL mechanism</source>
      <translation>잘못된 SASL 메커니즘</translation>
    </message>
    <message>
      <source>unknown user</source>
      <translation>알 수 없는 사용자</translation>
    </message>
    <message>
      <source>wrong password</source>
      <translation>잘못된 비밀번호</translation>
    </message>
    <message>
      <source>token refused</source>
      <translation>토큰 거부됨</translation>
    </message>
    <message>
      <source>login expired</source>
      <translation>로그인 만료</translation>
    </message>
    <message>
      <source>login failed</source>
      <translation>로그인 실패</translation>
    </message>
    <message>
      <source>handshake not completed</source>
      <translation>핸드셰이크 미완료</translation>
    </message>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message numerus="yes">
      <source>{n} attempts</source>
      <translation>
        <numerusform>{n}회 시도</numerusform>
      </translation>
    </message>
    <message>
      <source>{name} refused {peer}: {words}</source>
      <translation>{name}이(가) {peer} 거부: {words}</translation>
    </message>
    <message>
      <source>{name} failed to handle {api}: UNKNOWN_SERVER_ERROR (-1)</source>
      <translation>{name}의 {api} 처리 실패: UNKNOWN_SERVER_ERROR (-1)</translation>
    </message>
    <message>
      <source>{client} cannot join {group_id} with group.protocol=consumer</source>
      <translation>{client}이(가) group.protocol=consumer로 {group_id}에 참여할 수 없음</translation>
    </message>
    <message>
      <source>a client</source>
      <translation>클라이언트</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/contact.py</name>
    <message>
      <source>in service</source>
      <translation>서비스 중</translation>
    </message>
    <message>
      <source>fenced</source>
      <translation>펜싱됨</translation>
    </message>
    <message>
      <source>not reached</source>
      <translation>응답 없음</translation>
    </message>
    <message>
      <source>cluster id {id}</source>
      <translation>클러스터 ID {id}</translation>
    </message>
    <message>
      <source>connected to {address}</source>
      <translation>{address}에 연결됨</translation>
    </message>
    <message>
      <source>what {api} tells stays unknown</source>
      <translation>{api} 정보를 알 수 없음</translation>
    </message>
    <message>
      <source>no connection to {address}</source>
      <translation>{address} 연결 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/faults.py</name>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>{source} and {target} are cut off from each other</source>
      <translation>{source}과(와) {target} 사이 차단됨</translation>
    </message>
    <message>
      <source>{target} receives nothing from {source}</source>
      <translation>{target}이(가) {source}(으)로부터 수신하지 못함</translation>
    </message>
    <message>
      <source>link between {source} and {target}: {fault}</source>
      <translation>{source} – {target} 링크: {fault}</translation>
    </message>
    <message>
      <source>link from {source} to {target}: {fault}</source>
      <translation>{source} → {target} 링크: {fault}</translation>
    </message>
    <message>
      <source>link between {source} and {target} healed</source>
      <translation>{source} – {target} 링크 복구됨</translation>
    </message>
    <message>
      <source>now {offset}</source>
      <translation>현재 {offset}</translation>
    </message>
    <message>
      <source>now correct</source>
      <translation>현재 정확함</translation>
    </message>
    <message>
      <source>clock of {name} jumped by {seconds:+g} s</source>
      <translation>{name}의 시계 {seconds:+g}초 변경됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/groups.py</name>
    <message numerus="yes">
      <source>{n} members</source>
      <translation>
        <numerusform>멤버 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>epoch {number}</source>
      <translation>에포크 {number}</translation>
    </message>
    <message>
      <source>generation {number}</source>
      <translation>세대 {number}</translation>
    </message>
    <message>
      <source>offsets of group {group_id} deleted</source>
      <translation>그룹 {group_id}의 오프셋 삭제됨</translation>
    </message>
    <message>
      <source>offsets of group {group_id} set</source>
      <translation>그룹 {group_id}의 오프셋 설정됨</translation>
    </message>
    <message>
      <source>offsets of group {group_id} reset</source>
      <translation>그룹 {group_id}의 오프셋 재설정됨</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message numerus="yes">
      <source>{n} more partitions</source>
      <translation>
        <numerusform>그 외 파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>by a client that is not a member</source>
      <translation>멤버가 아닌 클라이언트가 변경</translation>
    </message>
    <message>
      <source>{groups}, {offsets} loaded in {span}</source>
      <translation>{groups}, {offsets} 로드에 {span} 소요</translation>
    </message>
    <message numerus="yes">
      <source>{n} groups</source>
      <translation>
        <numerusform>그룹 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} offsets</source>
      <translation>
        <numerusform>오프셋 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{name} is the coordinator for __consumer_offsets-{partition}</source>
      <translation>{name}이(가) __consumer_offsets-{partition}의 코디네이터가 됨</translation>
    </message>
    <message>
      <source>{name} only answers reads as the coordinator for {topic}-{partition}</source>
      <translation>{name}이(가) {topic}-{partition}의 코디네이터로서 읽기 요청에만 응답함</translation>
    </message>
    <message>
      <source>the partition is below min.insync.replicas: its last records cannot be committed</source>
      <translation>파티션이 min.insync.replicas 미만이어서 마지막 레코드를 커밋할 수 없음</translation>
    </message>
    <message>
      <source>transaction of {transactional_id} timed out: aborted</source>
      <translation>{transactional_id}의 트랜잭션 시간 초과: 중단됨</translation>
    </message>
    <message>
      <source>open for {span}</source>
      <translation>{span} 동안 열림</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/logs.py</name>
    <message>
      <source>{name} on {node}: log truncated to offset {to_offset}</source>
      <translation>{node}의 {name}: 로그를 오프셋 {to_offset}까지 잘라냄</translation>
    </message>
    <message numerus="yes">
      <source>{n} records removed</source>
      <translation>
        <numerusform>레코드 {n}개 제거됨</numerusform>
      </translation>
    </message>
    <message>
      <source>{name} recovered the log of {topic}-{partition}</source>
      <translation>{name}이(가) {topic}-{partition} 로그를 복구함</translation>
    </message>
    <message>
      <source>{size} of incomplete records removed</source>
      <translation>불완전한 레코드 {size} 제거됨</translation>
    </message>
    <message>
      <source>no incomplete records</source>
      <translation>불완전한 레코드 없음</translation>
    </message>
    <message numerus="yes">
      <source>{node} lost a log directory with {n} replicas</source>
      <translation>
        <numerusform>{node}이(가) 복제본 {n}개가 있는 로그 디렉터리를 잃음</numerusform>
      </translation>
    </message>
    <message>
      <source>{node} cannot use its log files of {topic}-{partition}</source>
      <translation>{node}이(가) {topic}-{partition} 로그 파일을 사용할 수 없음</translation>
    </message>
    <message>
      <source>{name} on {node} compacted</source>
      <translation>{node}의 {name} 컴팩션 완료</translation>
    </message>
    <message>
      <source>{count} records removed</source>
      <translation>레코드 {count}개 제거됨</translation>
    </message>
    <message>
      <source>{name} on {node} is no longer compacted</source>
      <translation>{node}의 {name} 컴팩션 중단됨</translation>
    </message>
    <message numerus="yes">
      <source>{name} on {node}: {n} old segments deleted, log start {log_start_offset}</source>
      <translation>
        <numerusform>{node}의 {name}: 오래된 세그먼트 {n}개 삭제됨, 로그 시작 {log_start_offset}</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/nodes.py</name>
    <message>
      <source>process {pid}</source>
      <translation>프로세스 {pid}</translation>
    </message>
    <message>
      <source>{name} started</source>
      <translation>{name} 시작됨</translation>
    </message>
    <message>
      <source>broker {names} is not started</source>
      <translation>브로커 {names} 시작되지 않음</translation>
    </message>
    <message>
      <source>brokers {names} are not started</source>
      <translation>브로커 {names} 시작되지 않음</translation>
    </message>
    <message>
      <source>{name} stopped</source>
      <translation>{name} 중지됨</translation>
    </message>
    <message>
      <source>controlled shutdown</source>
      <translation>정상 종료</translation>
    </message>
    <message>
      <source>node {id} removed from the cluster</source>
      <translation>노드 {id}이(가) 클러스터에서 제거됨</translation>
    </message>
    <message>
      <source>{node} killed</source>
      <translation>{node} 강제 종료됨</translation>
    </message>
    <message>
      <source>{node} crashed</source>
      <translation>{node} 비정상 종료됨</translation>
    </message>
    <message>
      <source>{name} paused</source>
      <translation>{name} 일시 정지됨</translation>
    </message>
    <message>
      <source>{name} resumed</source>
      <translation>{name} 재개됨</translation>
    </message>
    <message>
      <source>broker epoch {count}</source>
      <translation>브로커 에포크 {count}</translation>
    </message>
    <message>
      <source>{name} registered</source>
      <translation>{name} 등록됨</translation>
    </message>
    <message>
      <source>{name} fenced</source>
      <translation>{name} 펜싱됨</translation>
    </message>
    <message>
      <source>unfenced by {node}</source>
      <translation>{node}이(가) 펜싱 해제</translation>
    </message>
    <message>
      <source>unfenced</source>
      <translation>펜싱 해제됨</translation>
    </message>
    <message>
      <source>{name} in service</source>
      <translation>{name} 서비스 중</translation>
    </message>
    <message>
      <source>{name} {states}, epoch {epoch}</source>
      <translation>{name} {states}, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>{voters} refused {candidate}, epoch {epoch}</source>
      <translation>{voters}이(가) {candidate}을(를) 거부함, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>{voters} would vote for {candidate}, epoch {epoch}</source>
      <translation>{voters}이(가) {candidate}에 사전 투표함, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>{voters} voted for {candidate}, epoch {epoch}</source>
      <translation>{voters}이(가) {candidate}에 투표함, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>pre-vote</source>
      <translation>사전 투표</translation>
    </message>
    <message>
      <source>vote</source>
      <translation>투표</translation>
    </message>
    <message>
      <source>votes from {votes}</source>
      <translation>찬성: {votes}</translation>
    </message>
    <message>
      <source>{node} leads the quorum, epoch {epoch}</source>
      <translation>{node}이(가) 쿼럼 리더가 됨, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>the nodes waited up to {wait} for a processor: timeouts, elections and fenced brokers from here on may have no other cause</source>
      <translation>노드가 프로세서를 최대 {wait} 기다렸습니다. 이후의 시간 초과, 선출, 브로커 펜싱은 이 때문일 수 있습니다</translation>
    </message>
    <message>
      <source>this machine is too busy</source>
      <translation>이 컴퓨터의 부하가 너무 높음</translation>
    </message>
    <message>
      <source>the longest wait for a processor was {wait}</source>
      <translation>프로세서를 가장 오래 기다린 시간: {wait}</translation>
    </message>
    <message>
      <source>this machine has room again</source>
      <translation>이 컴퓨터에 다시 여유가 생김</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/partitions.py</name>
    <message>
      <source>elected from the ISR</source>
      <translation>ISR에서 선출됨</translation>
    </message>
    <message>
      <source>elected from the ELR: no committed record lost</source>
      <translation>ELR에서 선출됨: 커밋된 레코드 유실 없음</translation>
    </message>
    <message>
      <source>last known leader, no other replica is known to have more records: {loss}</source>
      <translation>마지막으로 알려진 리더, 레코드가 더 많다고 알려진 복제본 없음: {loss}</translation>
    </message>
    <message>
      <source>unclean: {loss}</source>
      <translation>언클린: {loss}</translation>
    </message>
    <message>
      <source>preferred replica</source>
      <translation>선호 복제본</translation>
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
      <source>topic {topic} created</source>
      <translation>{topic} 토픽 생성됨</translation>
    </message>
    <message>
      <source>topic {topic}, requested by a client, cannot be created</source>
      <translation>클라이언트가 요청한 {topic} 토픽을 생성할 수 없음</translation>
    </message>
    <message>
      <source>topic {topic} deleted</source>
      <translation>{topic} 토픽 삭제됨</translation>
    </message>
    <message numerus="yes">
      <source>topic {topic}: {count} → {n} partitions</source>
      <translation>
        <numerusform>{topic} 토픽: 파티션 {count} → {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{partition} is moving to {new}, away from {old}</source>
      <translation>{partition}: {old}에서 {new}(으)로 이동 중</translation>
    </message>
    <message>
      <source>{partition} is moving to {new}</source>
      <translation>{partition}: {new}(으)로 이동 중</translation>
    </message>
    <message>
      <source>{partition} is moving away from {old}</source>
      <translation>{partition}: {old}에서 제거 중</translation>
    </message>
    <message>
      <source>reassignment of {name} cancelled</source>
      <translation>{name} 재할당 취소됨</translation>
    </message>
    <message>
      <source>{name} has moved</source>
      <translation>{name} 이동 완료</translation>
    </message>
    <message>
      <source>{headline}: replicas {ids}</source>
      <translation>{headline}: 복제본 {ids}</translation>
    </message>
    <message>
      <source>still eligible to lead: {ids}</source>
      <translation>리더 자격 유지: {ids}</translation>
    </message>
    <message>
      <source>epoch {old_leader_epoch} → {new_leader_epoch}</source>
      <translation>에포크 {old_leader_epoch} → {new_leader_epoch}</translation>
    </message>
    <message>
      <source>{name} has no leader, {epochs}{isr}</source>
      <translation>{name} 리더 없음, {epochs}{isr}</translation>
    </message>
    <message>
      <source>{name} leader {old_leader} → {new_leader}, {epochs}{isr}</source>
      <translation>{name} 리더 {old_leader} → {new_leader}, {epochs}{isr}</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>records may be lost</source>
      <translation>레코드 유실 가능</translation>
    </message>
    <message>
      <source>{client}: first write acknowledged</source>
      <translation>{client}: 첫 쓰기 확인됨</translation>
    </message>
    <message>
      <source>a client</source>
      <translation>클라이언트</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/settings.py</name>
    <message>
      <source>settings of topic {name} changed</source>
      <translation>토픽 {name}의 설정 변경됨</translation>
    </message>
    <message>
      <source>settings of broker {name} changed</source>
      <translation>브로커 {name}의 설정 변경됨</translation>
    </message>
    <message>
      <source>settings of group {name} changed</source>
      <translation>그룹 {name}의 설정 변경됨</translation>
    </message>
    <message>
      <source>settings of metrics subscription {name} changed</source>
      <translation>메트릭 구독 {name}의 설정 변경됨</translation>
    </message>
    <message>
      <source>default settings of all brokers changed</source>
      <translation>모든 브로커의 기본 설정 변경됨</translation>
    </message>
    <message>
      <source>{setting} back to its default</source>
      <translation>{setting} 기본값으로 되돌림</translation>
    </message>
    <message>
      <source>{setting} set (the value is hidden)</source>
      <translation>{setting} 설정됨(값은 숨김)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/telemetry/wording/voice.py</name>
    <message>
      <source>by {cause}</source>
      <translation>{cause}에 의해</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/connecting.py</name>
    <message>
      <source>▲ Any machine that can reach this one can connect, without authentication or encryption.</source>
      <translation>▲ 이 컴퓨터에 접근할 수 있는 모든 컴퓨터가 인증과 암호화 없이 연결할 수 있습니다.</translation>
    </message>
    <message>
      <source>Clients also need security.protocol={protocol}, with your certificates and credentials.</source>
      <translation>클라이언트에는 security.protocol={protocol} 설정과 인증서, 자격 증명도 필요합니다.</translation>
    </message>
    <message>
      <source>This machine</source>
      <translation>이 컴퓨터</translation>
    </message>
    <message>
      <source>Any client, in any language.</source>
      <translation>어떤 언어의 클라이언트든 연결할 수 있습니다.</translation>
    </message>
    <message>
      <source>A container on this machine</source>
      <translation>이 컴퓨터의 컨테이너</translation>
    </message>
    <message>
      <source>On Linux a container knows that name if it is started with:</source>
      <translation>Linux에서는 컨테이너를 다음 옵션으로 시작해야 이 이름을 인식합니다:</translation>
    </message>
    <message>
      <source>Containers know this machine by that name.</source>
      <translation>컨테이너는 이 이름으로 이 컴퓨터를 찾습니다.</translation>
    </message>
    <message>
      <source>Brokers advertise {host}, but only accept connections from this machine.</source>
      <translation>브로커가 {host} 주소를 알리지만 이 컴퓨터의 연결만 받습니다.</translation>
    </message>
    <message>
      <source>Containers reach this machine as other machines do, unless a firewall blocks them.</source>
      <translation>방화벽이 막지 않으면 컨테이너도 다른 컴퓨터와 같은 방법으로 연결합니다.</translation>
    </message>
    <message>
      <source>Brokers advertise {host}, which inside a container is the container itself.</source>
      <translation>브로커가 알리는 {host} 주소는 컨테이너 안에서 컨테이너 자신을 가리킵니다.</translation>
    </message>
    <message>
      <source>Another machine, a virtual machine or WSL</source>
      <translation>다른 컴퓨터, 가상 머신 또는 WSL</translation>
    </message>
    <message>
      <source>A firewall on this machine may have to allow it.</source>
      <translation>이 컴퓨터의 방화벽에서 허용해야 할 수 있습니다.</translation>
    </message>
    <message>
      <source>Brokers only accept connections from this machine.</source>
      <translation>브로커가 이 컴퓨터의 연결만 받습니다.</translation>
    </message>
    <message>
      <source>They reach the brokers, which then advertise {host}.</source>
      <translation>브로커에는 닿지만 브로커가 알리는 주소({host})로는 연결할 수 없습니다.</translation>
    </message>
    <message>
      <source>no address</source>
      <translation>주소 없음</translation>
    </message>
    <message>
      <source>{note} This machine is not on a network.</source>
      <translation>{note} 이 컴퓨터는 네트워크에 연결되어 있지 않습니다.</translation>
    </message>
    <message>
      <source>{note} Start with:</source>
      <translation>{note} 다음 명령으로 시작하세요:</translation>
    </message>
    <message>
      <source>{note} Add a listener for them to listeners and advertised.listeners.</source>
      <translation>{note} listeners와 advertised.listeners에 리스너를 추가하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/elections.py</name>
    <message>
      <source>in sync</source>
      <translation>동기화됨</translation>
    </message>
    <message>
      <source>preferred</source>
      <translation>선호</translation>
    </message>
    <message>
      <source>eligible (ELR)</source>
      <translation>리더 자격(ELR)</translation>
    </message>
    <message>
      <source>last known leader</source>
      <translation>마지막으로 알려진 리더</translation>
    </message>
    <message>
      <source>unclean</source>
      <translation>언클린</translation>
    </message>
    <message>
      <source>no eligible replica</source>
      <translation>자격 있는 복제본 없음</translation>
    </message>
    <message>
      <source>unattached</source>
      <translation>미소속</translation>
    </message>
    <message>
      <source>prospective</source>
      <translation>예비 후보</translation>
    </message>
    <message>
      <source>candidate</source>
      <translation>후보</translation>
    </message>
    <message>
      <source>leader</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>follower</source>
      <translation>팔로워</translation>
    </message>
    <message>
      <source>resigned</source>
      <translation>사임</translation>
    </message>
    <message>
      <source>observer</source>
      <translation>옵저버</translation>
    </message>
    <message>
      <source>voted</source>
      <translation>투표함</translation>
    </message>
    <message>
      <source>elected</source>
      <translation>선출됨</translation>
    </message>
    <message>
      <source>records may be lost</source>
      <translation>레코드 유실 가능</translation>
    </message>
    <message numerus="yes">
      <source>{n} committed records lost</source>
      <translation>
        <numerusform>커밋된 레코드 {n}개 유실</numerusform>
      </translation>
    </message>
    <message>
      <source>no committed record lost</source>
      <translation>커밋된 레코드 유실 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/failover.py</name>
    <message numerus="yes">
      <source>{n} elections</source>
      <translation>
        <numerusform>선출 {n}회</numerusform>
      </translation>
    </message>
    <message>
      <source>writes again +{first} to +{last}</source>
      <translation>쓰기 재개 +{first} ~ +{last}</translation>
    </message>
    <message>
      <source>writes again +{first}</source>
      <translation>쓰기 재개 +{first}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/faults.py</name>
    <message>
      <source>cut</source>
      <translation>차단됨</translation>
    </message>
    <message>
      <source>{delay} late</source>
      <translation>{delay} 지연</translation>
    </message>
    <message>
      <source>{loss:g} % lost</source>
      <translation>{loss:g} % 유실</translation>
    </message>
    <message>
      <source>{seconds} s</source>
      <translation>{seconds}초</translation>
    </message>
    <message>
      <source>{span} ahead</source>
      <translation>{span} 빠름</translation>
    </message>
    <message>
      <source>{span} behind</source>
      <translation>{span} 느림</translation>
    </message>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>controller {id}</source>
      <translation>컨트롤러 {id}</translation>
    </message>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message>
      <source>brokers {ids}</source>
      <translation>브로커 {ids}</translation>
    </message>
    <message>
      <source>controllers {ids}</source>
      <translation>컨트롤러 {ids}</translation>
    </message>
    <message>
      <source>nodes {ids}</source>
      <translation>노드 {ids}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/health.py</name>
    <message>
      <source>Starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>Not started</source>
      <translation>시작되지 않음</translation>
    </message>
    <message>
      <source>No quorum</source>
      <translation>쿼럼 없음</translation>
    </message>
    <message numerus="yes">
      <source>Degraded · {n} partitions wait for their leaders</source>
      <translation>
        <numerusform>저하됨 · 파티션 {n}개가 리더를 기다림</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Offline · {n} partitions have no leader</source>
      <translation>
        <numerusform>오프라인 · 파티션 {n}개에 리더 없음</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Degraded · acks=all waits, {n} links cut</source>
      <translation>
        <numerusform>저하됨 · acks=all 대기, 링크 {n}개 차단</numerusform>
      </translation>
    </message>
    <message>
      <source>Degraded · {count} under-replicated</source>
      <translation>저하됨 · 복제 부족 {count}개</translation>
    </message>
    <message>
      <source>down</source>
      <translation>다운</translation>
    </message>
    <message>
      <source>Degraded · {node} {state}</source>
      <translation>저하됨 · {node} {state}</translation>
    </message>
    <message>
      <source>Degraded · {count} nodes out of service</source>
      <translation>저하됨 · 노드 {count}개 서비스 중단</translation>
    </message>
    <message numerus="yes">
      <source>Degraded · {n} links cut</source>
      <translation>
        <numerusform>저하됨 · 링크 {n}개 차단</numerusform>
      </translation>
    </message>
    <message>
      <source>Healthy</source>
      <translation>정상</translation>
    </message>
    <message>
      <source>{state} · this machine is too busy</source>
      <translation>{state} · 이 컴퓨터가 너무 바쁨</translation>
    </message>
    <message>
      <source>Starting · {progress}</source>
      <translation>시작 중 · {progress}</translation>
    </message>
    <message numerus="yes">
      <source>Starting · {served} of {n} brokers in service</source>
      <translation>
        <numerusform>시작 중 · 브로커 {n}개 중 {served}개 서비스 중</numerusform>
      </translation>
    </message>
    <message>
      <source>Degraded · acks=all waits</source>
      <translation>저하됨 · acks=all 대기</translation>
    </message>
    <message>
      <source>Degraded · acks=all waits for broker {id}</source>
      <translation>저하됨 · acks=all이 브로커 {id} 대기</translation>
    </message>
    <message>
      <source>Degraded · acks=all waits for {count} brokers</source>
      <translation>저하됨 · acks=all이 브로커 {count}개 대기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/notice.py</name>
    <message>
      <source>{names} cannot finish starting without an active controller.</source>
      <translation>{names}: 활성 컨트롤러가 없어 시작을 마칠 수 없습니다.</translation>
    </message>
    <message numerus="yes">
      <source>{count} of {n} controllers still form a quorum.</source>
      <translation>
        <numerusform>컨트롤러 {n}개 중 {count}개가 쿼럼을 유지합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Show it</source>
      <translation>보기</translation>
    </message>
    <message>
      <source>Show the failover</source>
      <translation>장애 조치 보기</translation>
    </message>
    <message>
      <source>The controllers miss each other's answers and have no leader.</source>
      <translation>컨트롤러들이 서로의 응답을 제때 받지 못해 리더가 없습니다.</translation>
    </message>
    <message>
      <source>Requests are slow, and healthy nodes may time out.</source>
      <translation>요청이 느리고, 정상인 노드도 타임아웃될 수 있습니다.</translation>
    </message>
    <message>
      <source>Healthy nodes time out.</source>
      <translation>정상인 노드가 타임아웃됩니다.</translation>
    </message>
    <message>
      <source>This machine is too busy: the nodes wait for a processor.</source>
      <translation>이 컴퓨터가 너무 바쁩니다: 노드가 프로세서를 기다립니다.</translation>
    </message>
    <message>
      <source>{name} is starting: {progress}.</source>
      <translation>{name}이(가) 시작 중입니다({progress}).</translation>
    </message>
    <message>
      <source>{name} is starting.</source>
      <translation>{name}이(가) 시작 중입니다.</translation>
    </message>
    <message>
      <source>{state} No broker is in service: nothing can be read or written.</source>
      <translation>{state} 서비스 중인 브로커가 없어 읽거나 쓸 수 없습니다.</translation>
    </message>
    <message numerus="yes">
      <source>Brokers {ids} were elected, but do not lead yet: writes to their partitions wait.</source>
      <translation>
        <numerusform>브로커 {ids}이(가) 선출되었지만 아직 리더 역할을 하지 않습니다: 해당 파티션에 대한 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have no leader: writes to them wait, and so do acks=all writes elsewhere until the ISR shrinks.</source>
      <translation>
        <numerusform>파티션 {n}개에 리더가 없어 쓰기가 대기합니다. 다른 파티션의 acks=all 쓰기도 ISR이 줄어들 때까지 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have no leader: writes to them wait.</source>
      <translation>
        <numerusform>파티션 {n}개에 리더가 없어 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>No client can reach the leader of {n} partitions: reads and writes there time out.</source>
      <translation>
        <numerusform>클라이언트가 파티션 {n}개의 리더에 연결할 수 없어 읽기와 쓰기가 시간 초과됩니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have fewer in-sync replicas than min.insync.replicas: acks=all writes fail.</source>
      <translation>
        <numerusform>파티션 {n}개의 동기화된 복제본이 min.insync.replicas보다 적어 acks=all 쓰기가 실패합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>acks=all writes to {n} partitions wait: the followers cannot keep up with the leader.</source>
      <translation>
        <numerusform>팔로워가 리더를 따라가지 못해 파티션 {n}개의 acks=all 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>acks=all writes to {n} partitions wait until broker {id} answers or leaves the ISR.</source>
      <translation>
        <numerusform>브로커 {id}이(가) 응답하거나 ISR에서 빠질 때까지 파티션 {n}개의 acks=all 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>acks=all writes to {n} partitions wait until brokers {ids} answer or leave the ISR.</source>
      <translation>
        <numerusform>브로커 {ids}이(가) 응답하거나 ISR에서 빠질 때까지 파티션 {n}개의 acks=all 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions are under-replicated: reads and writes continue.</source>
      <translation>
        <numerusform>파티션 {n}개가 복제 부족 상태이지만 읽기와 쓰기는 계속됩니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>{node} leads the quorum, epoch {epoch}; every partition has a leader and all its replicas in sync.</source>
      <translation>{node}이(가) 쿼럼 리더입니다(에포크 {epoch}). 모든 파티션에 리더가 있고 복제본도 모두 동기화되어 있습니다.</translation>
    </message>
    <message>
      <source>Every partition has a leader and all its replicas in sync.</source>
      <translation>모든 파티션에 리더가 있고 복제본도 모두 동기화되어 있습니다.</translation>
    </message>
    <message>
      <source>Every partition has a leader: writes continue.</source>
      <translation>모든 파티션에 리더가 있어 쓰기는 계속됩니다.</translation>
    </message>
    <message>
      <source>New leaders were elected after {span}: writes can continue.</source>
      <translation>{span} 만에 새 리더가 선출되어 계속 쓸 수 있습니다.</translation>
    </message>
    <message>
      <source>New leaders were elected after {span}; writes resumed after {last}.</source>
      <translation>{span} 만에 새 리더가 선출되고 {last} 만에 쓰기가 재개되었습니다.</translation>
    </message>
    <message>
      <source>New leaders were elected after {span}; {first_client} wrote again after {first}, to the last of its partitions after {last}.</source>
      <translation>{span} 만에 새 리더가 선출되었습니다. {first_client}의 쓰기는 {first}, 마지막 파티션에서는 {last} 만에 재개되었습니다.</translation>
    </message>
    <message>
      <source>a client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>New leaders were elected after {span}; the first client wrote again after {first}, the last ({last_client}) after {last}.</source>
      <translation>{span} 만에 새 리더가 선출되었습니다. 첫 클라이언트는 {first}, 마지막({last_client})은 {last} 만에 쓰기를 재개했습니다.</translation>
    </message>
    <message>
      <source>unnamed</source>
      <translation>이름 없음</translation>
    </message>
    <message numerus="yes">
      <source>Their partitions have new leaders. {nodes} do not know and still serve clients with old metadata: their writes without acks=all will be lost.</source>
      <translation>
        <numerusform>파티션의 리더가 바뀌었습니다. {nodes}은(는) 이를 모른 채 이전 메타데이터를 가진 클라이언트에 응답하며, acks=all이 아닌 쓰기는 유실됩니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have no leader.</source>
      <translation>
        <numerusform>파티션 {n}개에 리더가 없습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{nodes} do not know and still serve clients with old metadata.</source>
      <translation>
        <numerusform>{nodes}은(는) 이를 모른 채 이전 메타데이터를 가진 클라이언트에 응답합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>No controller leads the quorum.</source>
      <translation>쿼럼에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>No controller leads the quorum and no broker is up: nothing can be read or written.</source>
      <translation>쿼럼에 리더가 없고 실행 중인 브로커도 없어 읽거나 쓸 수 없습니다.</translation>
    </message>
    <message>
      <source>acks=all writes to the others wait</source>
      <translation>나머지 파티션의 acks=all 쓰기는 대기합니다</translation>
    </message>
    <message>
      <source>the others are not affected</source>
      <translation>나머지 파티션은 영향이 없습니다</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions have no leader, and none can be elected; {others}.</source>
      <translation>
        <numerusform>파티션 {n}개에 리더가 없고 선출할 수도 없습니다. {others}.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>acks=all writes to {n} partitions wait: replicas that do not answer stay in the ISR until there is an active controller.</source>
      <translation>
        <numerusform>파티션 {n}개의 acks=all 쓰기가 대기합니다. 응답 없는 복제본은 활성 컨트롤러가 생길 때까지 ISR에 남습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Reads and writes continue, but no leader can be elected and no topic created.</source>
      <translation>읽기와 쓰기는 계속되지만 리더 선출과 토픽 생성은 할 수 없습니다.</translation>
    </message>
    <message>
      <source>Brokers {ids}</source>
      <translation>브로커 {ids}</translation>
    </message>
    <message>
      <source>Controllers {ids}</source>
      <translation>컨트롤러 {ids}</translation>
    </message>
    <message>
      <source>Nodes {ids}</source>
      <translation>노드 {ids}</translation>
    </message>
    <message numerus="yes">
      <source>{nodes} are cut off and paused.</source>
      <translation>
        <numerusform>{nodes}이(가) 차단되고 일시 정지되었습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{nodes} are paused.</source>
      <translation>
        <numerusform>{nodes}이(가) 일시 정지되었습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{nodes} are stopped.</source>
      <translation>
        <numerusform>{nodes}이(가) 중지되었습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{nodes} are down.</source>
      <translation>
        <numerusform>{nodes}이(가) 다운되었습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{nodes} are cut off and out of service.</source>
      <translation>
        <numerusform>{nodes}이(가) 차단되어 서비스에서 빠졌습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{nodes} are out of service.</source>
      <translation>
        <numerusform>{nodes}이(가) 서비스에서 빠졌습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} links are cut.</source>
      <translation>
        <numerusform>링크 {n}개가 차단되었습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>{count} others</source>
      <comment>nodes</comment>
      <translation>다른 {count}곳</translation>
    </message>
    <message>
      <source>{target} receives nothing from {source}.</source>
      <translation>{target}은(는) {source}(으)로부터 아무것도 받지 못합니다.</translation>
    </message>
    <message>
      <source>{target} receive nothing from {source}.</source>
      <translation>{target}은(는) {source}(으)로부터 아무것도 받지 못합니다.</translation>
    </message>
    <message>
      <source>{name} is cut off from {names}.</source>
      <translation>{name}과(와) {names} 사이가 차단되었습니다.</translation>
    </message>
    <message>
      <source>Heal all links</source>
      <translation>모든 링크 복구</translation>
    </message>
    <message>
      <source>Resume {node}</source>
      <translation>{node} 재개</translation>
    </message>
    <message>
      <source>Restart {node}</source>
      <translation>{node} 재시작</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/outlook.py</name>
    <message numerus="yes">
      <source>Brokers {ids} still act as the leader: clients with old metadata write to them, and those records will be truncated.</source>
      <translation>
        <numerusform>브로커 {ids}이(가) 아직 리더처럼 동작합니다. 이전 메타데이터를 가진 클라이언트가 여기에 쓴 레코드는 잘려 나갑니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Brokers {ids} still act as the leader: clients with old metadata write to them.</source>
      <translation>
        <numerusform>브로커 {ids}이(가) 아직 리더처럼 동작하여 이전 메타데이터를 가진 클라이언트가 여기에 씁니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>no leader</source>
      <translation>리더 없음</translation>
    </message>
    <message>
      <source>no: clients cannot reach {leader}</source>
      <translation>불가: {leader}에 연결할 수 없음</translation>
    </message>
    <message>
      <source>Clients are cut off from broker {id}, which still leads. They time out and retry until the link is healed.</source>
      <translation>아직 리더인 브로커 {id}과(와) 클라이언트 사이가 차단되었습니다. 링크가 복구될 때까지 시간 초과와 재시도가 반복됩니다.</translation>
    </message>
    <message>
      <source>yes, unconfirmed</source>
      <translation>가능, 확인 없음</translation>
    </message>
    <message>
      <source>yes</source>
      <comment>a write succeeds</comment>
      <translation>가능</translation>
    </message>
    <message>
      <source>yes, unreadable past {frozen}</source>
      <translation>가능, {frozen} 이후 읽기 불가</translation>
    </message>
    <message>
      <source>no: {in_sync} in sync &lt; {needed}</source>
      <translation>불가: 동기화 {in_sync} &lt; {needed}</translation>
    </message>
    <message numerus="yes">
      <source>acks=all fails with NOT_ENOUGH_REPLICAS (19) until {n} replicas are in sync. Until then the high watermark stays at {frozen}, and consumers see nothing newer.</source>
      <translation>
        <numerusform>복제본 {n}개가 동기화될 때까지 acks=all은 NOT_ENOUGH_REPLICAS (19)로 실패합니다. 그동안 하이 워터마크는 {frozen}에 머물고 컨슈머는 새 레코드를 볼 수 없습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>waits for {ids}</source>
      <translation>{ids} 대기</translation>
    </message>
    <message numerus="yes">
      <source>Brokers {ids} are in the ISR and do not answer: acks=all writes wait until they come back or leave the ISR.</source>
      <translation>
        <numerusform>ISR에 있는 브로커 {ids}이(가) 응답하지 않습니다. 복귀하거나 ISR에서 빠질 때까지 acks=all 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>waits for {ids}, cut off</source>
      <translation>차단된 {ids} 대기</translation>
    </message>
    <message>
      <source>Broker {id} is cut off from the controllers too: it cannot shrink the ISR and will soon be fenced.</source>
      <translation>브로커 {id}은(는) 컨트롤러와도 차단되어 ISR을 줄일 수 없으며 곧 펜싱됩니다.</translation>
    </message>
    <message numerus="yes">
      <source>acks=all writes wait until brokers {ids} leave the ISR (replica.lag.time.max.ms) or the links are healed.</source>
      <translation>
        <numerusform>브로커 {ids}이(가) ISR에서 빠지거나(replica.lag.time.max.ms) 링크가 복구될 때까지 acks=all 쓰기가 대기합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>waits, {count} uncommitted</source>
      <translation>대기, 미커밋 {count}개</translation>
    </message>
    <message>
      <source>The followers cannot keep up with the leader: acks=all writes wait until they catch up or leave the ISR.</source>
      <translation>팔로워가 리더를 따라가지 못합니다. 따라잡거나 ISR에서 빠질 때까지 acks=all 쓰기가 대기합니다.</translation>
    </message>
    <message>
      <source>yes: {in_sync} in sync ≥ {needed}</source>
      <translation>가능: 동기화 {in_sync} ≥ {needed}</translation>
    </message>
    <message>
      <source>yes, after {span}</source>
      <translation>가능, {span} 소요</translation>
    </message>
    <message>
      <source>One more loss and the partition has no leader.</source>
      <translation>하나만 더 잃으면 파티션에 리더가 없어집니다.</translation>
    </message>
    <message>
      <source>One more loss and acks=all fails with NOT_ENOUGH_REPLICAS (19).</source>
      <translation>하나만 더 잃으면 acks=all이 NOT_ENOUGH_REPLICAS (19)로 실패합니다.</translation>
    </message>
    <message numerus="yes">
      <source>Losing {n} more replicas would not affect producers.</source>
      <translation>
        <numerusform>복제본을 {n}개 더 잃어도 프로듀서에는 영향이 없습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>yes, at {leader}, which is cut off</source>
      <translation>차단된 {leader}에서 가능</translation>
    </message>
    <message>
      <source>no: {count} in sync &lt; {needed}</source>
      <translation>불가: 동기화 {count} &lt; {needed}</translation>
    </message>
    <message>
      <source>waits at {leader}, which is cut off</source>
      <translation>차단된 {leader}에서 대기</translation>
    </message>
    <message>
      <source>The controller has elected broker {id}, which does not lead yet. Clients retry until it does.</source>
      <translation>컨트롤러가 브로커 {id}을(를) 선출했지만 아직 리더 역할을 하지 않습니다. 클라이언트는 그때까지 재시도합니다.</translation>
    </message>
    <message>
      <source>Broker {id} does not answer. Clients retry until the controller fences it and elects another leader.</source>
      <translation>브로커 {id}이(가) 응답하지 않습니다. 컨트롤러가 펜싱하고 새 리더를 선출할 때까지 클라이언트는 재시도합니다.</translation>
    </message>
    <message>
      <source>Clients get LEADER_NOT_AVAILABLE (5) and retry until {broker} of the ISR is back in service.</source>
      <translation>ISR의 {broker}이(가) 복귀할 때까지 클라이언트는 LEADER_NOT_AVAILABLE (5)을 받고 재시도합니다.</translation>
    </message>
    <message>
      <source>Clients get LEADER_NOT_AVAILABLE (5) and retry until {broker} of the ELR, which has every committed record, is back in service.</source>
      <translation>커밋된 레코드를 모두 가진 ELR의 {broker}이(가) 복귀할 때까지 클라이언트는 LEADER_NOT_AVAILABLE (5)을 받고 재시도합니다.</translation>
    </message>
    <message>
      <source>Clients get LEADER_NOT_AVAILABLE (5) and retry until {broker}, the last leader, is back in service or there is an unclean election.</source>
      <translation>마지막 리더인 {broker}이(가) 복귀하거나 언클린 선출이 있을 때까지 클라이언트는 LEADER_NOT_AVAILABLE (5)을 받고 재시도합니다.</translation>
    </message>
    <message>
      <source>Clients get LEADER_NOT_AVAILABLE (5) and retry until a replica of the ISR is back in service.</source>
      <translation>ISR의 복제본이 복귀할 때까지 클라이언트는 LEADER_NOT_AVAILABLE (5)을 받고 재시도합니다.</translation>
    </message>
    <message>
      <source>broker {first} or {last}</source>
      <translation>브로커 {first} 또는 {last}</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/progress.py</name>
    <message numerus="yes">
      <source>{done} of {n} logs opened</source>
      <translation>
        <numerusform>로그 {n}개 중 {done}개 열림</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{done} of {n} logs recovered</source>
      <translation>
        <numerusform>로그 {n}개 중 {done}개 복구됨</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{done} of {n} logs closed</source>
      <translation>
        <numerusform>로그 {n}개 중 {done}개 닫힘</numerusform>
      </translation>
    </message>
    <message>
      <source>waits for a quorum</source>
      <translation>쿼럼을 기다리는 중</translation>
    </message>
    <message>
      <source>cannot reach the controller</source>
      <translation>컨트롤러에 연결할 수 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/timeline/faults.py</name>
    <message>
      <source>{source} {sign} {target} cut</source>
      <translation>{source} {sign} {target} 차단됨</translation>
    </message>
    <message>
      <source>{source} is cut off from {others}</source>
      <translation>{source}과(와) {others} 사이 차단됨</translation>
    </message>
    <message>
      <source>{others} receive nothing from {source}</source>
      <translation>{others}이(가) {source}(으)로부터 수신하지 못함</translation>
    </message>
    <message>
      <source>{source} cut off</source>
      <translation>{source} 차단됨</translation>
    </message>
    <message>
      <source>{source} cannot send</source>
      <translation>{source} 송신 불가</translation>
    </message>
    <message>
      <source>{source} – {target} healed</source>
      <translation>{source} – {target} 복구됨</translation>
    </message>
    <message>
      <source>{node} is connected to {others} again</source>
      <translation>{node}이(가) {others}과(와) 다시 연결됨</translation>
    </message>
    <message>
      <source>{node} healed</source>
      <translation>{node} 복구됨</translation>
    </message>
    <message>
      <source>{count} links healed</source>
      <translation>링크 {count}개 복구됨</translation>
    </message>
    <message>
      <source>clock of {name} {seconds:+g} s</source>
      <translation>{name} 시계 {seconds:+g}초</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/timeline/groups.py</name>
    <message>
      <source>rebalance took {span}</source>
      <translation>리밸런스 {span} 소요</translation>
    </message>
    <message>
      <source>{name} sees {group_id} as {new_state}, generation {generation}, but is no longer its coordinator</source>
      <translation>{name}은(는) 더 이상 코디네이터가 아니지만 {group_id} 그룹을 {new_state}, 세대 {generation}(으)로 인식함</translation>
    </message>
    <message numerus="yes">
      <source>{n} members</source>
      <translation>
        <numerusform>멤버 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{group_id} rebalancing, {epoch}</source>
      <translation>{group_id} 리밸런스 중, {epoch}</translation>
    </message>
    <message>
      <source>{name} is the coordinator for {count} partitions of __consumer_offsets</source>
      <translation>{name}이(가) __consumer_offsets 파티션 {count}개의 코디네이터가 됨</translation>
    </message>
    <message numerus="yes">
      <source>{n} groups</source>
      <translation>
        <numerusform>그룹 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{name} only answers reads as the coordinator for {count} partitions of {topic}</source>
      <translation>{name}이(가) {topic} 파티션 {count}개의 코디네이터로서 읽기 요청에만 응답함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/timeline/logs.py</name>
    <message numerus="yes">
      <source>{name} recovered {n} logs</source>
      <translation>
        <numerusform>{name}이(가) 로그 {n}개를 복구함</numerusform>
      </translation>
    </message>
    <message>
      <source>{node} compacted {names}</source>
      <translation>{node}의 {names} 컴팩션 완료</translation>
    </message>
    <message>
      <source>{size} saved</source>
      <translation>{size} 절약</translation>
    </message>
    <message>
      <source>{node} deleted old segments of {names}</source>
      <translation>{node}이(가) {names}의 오래된 세그먼트를 삭제함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/timeline/nodes.py</name>
    <message numerus="yes">
      <source>{n} replicas offline</source>
      <translation>
        <numerusform>복제본 {n}개 오프라인</numerusform>
      </translation>
    </message>
    <message>
      <source>fenced</source>
      <translation>펜싱됨</translation>
    </message>
    <message>
      <source>no leader for {span}</source>
      <translation>{span} 동안 리더 없음</translation>
    </message>
    <message>
      <source>{name} refused bad input {total} times: {words}</source>
      <translation>{name}이(가) 잘못된 입력 {total}회 거부: {words}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/timeline/partitions.py</name>
    <message>
      <source>topics {names}, requested by clients, cannot be created</source>
      <translation>클라이언트가 요청한 {names} 토픽을 생성할 수 없음</translation>
    </message>
    <message>
      <source>leaderless for {span}</source>
      <translation>{span} 동안 리더 없음</translation>
    </message>
    <message>
      <source>{names}: no leader</source>
      <translation>{names}: 리더 없음</translation>
    </message>
    <message numerus="yes">
      <source>{names}: new leaders {ids}</source>
      <translation>
        <numerusform>{names}: 새 리더 {ids}</numerusform>
      </translation>
    </message>
    <message>
      <source>{names}: new leaders</source>
      <translation>{names}: 새 리더</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} elections</source>
      <translation>
        <numerusform>선출 {n}회</numerusform>
      </translation>
    </message>
    <message>
      <source>same cause · {count}</source>
      <translation>같은 원인 · {count}</translation>
    </message>
    <message>
      <source>{came} joined the ISR</source>
      <translation>{came}이(가) ISR에 합류</translation>
    </message>
    <message>
      <source>{left} left the ISR</source>
      <translation>{left}이(가) ISR에서 빠짐</translation>
    </message>
    <message>
      <source>a client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>{span} after the election</source>
      <translation>선출 {span} 후</translation>
    </message>
    <message numerus="yes">
      <source>{client}: first writes to {n} partitions acknowledged</source>
      <translation>
        <numerusform>{client}: 파티션 {n}개의 첫 쓰기 확인됨</numerusform>
      </translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/timeline/rows.py</name>
    <message numerus="yes">
      <source>{n} partitions of {topic}</source>
      <translation>
        <numerusform>{topic}의 파티션 {n}개</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/theme/formats.py</name>
    <message>
      <source>{seconds} s</source>
      <translation>{seconds}초</translation>
    </message>
    <message>
      <source>{minutes} min {seconds:02d} s</source>
      <translation>{minutes}분 {seconds:02d}초</translation>
    </message>
    <message>
      <source>{hours} h {minutes:02d} min</source>
      <translation>{hours}시간 {minutes:02d}분</translation>
    </message>
    <message>
      <source>{days} d {hours} h</source>
      <translation>{days}일 {hours}시간</translation>
    </message>
    <message>
      <source>{span} ago</source>
      <translation>{span} 전</translation>
    </message>
    <message>
      <source>{names} and {count} more</source>
      <translation>{names} 외 {count}개</translation>
    </message>
    <message>
      <source>{first} and {last}</source>
      <translation>{first}, {last}</translation>
    </message>
  </context>
</TS>
