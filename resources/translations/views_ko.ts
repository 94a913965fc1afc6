<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/failover/failover_view.py</name>
    <message>
      <source>Failover</source>
      <translation>장애 조치</translation>
    </message>
    <message>
      <source>Leaders and leaderless gaps appear here once there is a topic.</source>
      <translation>토픽이 생기면 리더와 리더 공백이 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Partition leadership, last {span}</source>
      <translation>파티션 리더십, 최근 {span}</translation>
    </message>
    <message>
      <source>Partition leadership, {span} until {time}</source>
      <translation>파티션 리더십, {time}까지 {span}</translation>
    </message>
    <message>
      <source>Latest trouble</source>
      <translation>최근 장애</translation>
    </message>
    <message>
      <source>All partitions</source>
      <translation>모든 파티션</translation>
    </message>
    <message>
      <source>Affected first</source>
      <translation>영향받은 순</translation>
    </message>
    <message>
      <source>Now</source>
      <translation>지금</translation>
    </message>
    <message>
      <source>Earlier</source>
      <translation>이전</translation>
    </message>
    <message>
      <source>Zoom out</source>
      <translation>축소</translation>
    </message>
    <message>
      <source>Zoom in</source>
      <translation>확대</translation>
    </message>
    <message>
      <source>longest leaderless gap {span}</source>
      <translation>최장 리더 공백 {span}</translation>
    </message>
    <message>
      <source>no active controller for {span}</source>
      <translation>{span} 동안 활성 컨트롤러 없음</translation>
    </message>
    <message>
      <source>acks=all waited {span}</source>
      <translation>acks=all {span} 대기</translation>
    </message>
    <message>
      <source>no leaderless gap</source>
      <translation>리더 공백 없음</translation>
    </message>
    <message>
      <source>quorum</source>
      <translation>쿼럼</translation>
    </message>
    <message>
      <source>{first} – {last} of {total}</source>
      <translation>{first} – {last} / {total}</translation>
    </message>
    <message>
      <source>Scroll, or press Page Down, for more.</source>
      <translation>더 보려면 스크롤하거나 Page Down을 누르세요.</translation>
    </message>
    <message>
      <source>{count} others</source>
      <translation>그 외 {count}개</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>♛ {leader} · epoch {epoch}</source>
      <translation>♛ {leader} · 에포크 {epoch}</translation>
    </message>
    <message>
      <source>{tp}: acks=all waits</source>
      <translation>{tp}: acks=all 대기</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions led by broker {id} throughout</source>
      <translation>
        <numerusform>브로커 {id}이(가) 계속 리더였던 파티션 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>acks=all waited on {n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개에서 acks=all 대기</numerusform>
      </translation>
    </message>
    <message>
      <source>Click to give each its own row.</source>
      <translation>파티션별로 보려면 클릭하세요.</translation>
    </message>
    <message>
      <source>★ broker {id}</source>
      <translation>★ 브로커 {id}</translation>
    </message>
    <message>
      <source>the quorum</source>
      <translation>쿼럼</translation>
    </message>
    <message>
      <source>Controller {id}</source>
      <translation>컨트롤러 {id}</translation>
    </message>
    <message>
      <source>Broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>{what}: no leader</source>
      <translation>{what}: 리더 없음</translation>
    </message>
    <message>
      <source>{what}: {leader} leads</source>
      <translation>{what}: 리더는 {leader}</translation>
    </message>
    <message>
      <source>No leader for {what} from {start} until {end}</source>
      <translation>{start}부터 {end}까지 {what}에 리더 없음</translation>
    </message>
    <message>
      <source>{leader} led {what} from {start} until {end}</source>
      <translation>{start}부터 {end}까지 {what}의 리더는 {leader}</translation>
    </message>
    <message>
      <source>epoch {epoch}</source>
      <translation>에포크 {epoch}</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>acks=all waits for {ids}</source>
      <translation>acks=all이 {ids} 대기</translation>
    </message>
    <message>
      <source>row</source>
      <translation>행</translation>
    </message>
    <message>
      <source>leader</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>epoch</source>
      <translation>에포크</translation>
    </message>
    <message>
      <source>from</source>
      <comment>time</comment>
      <translation>시작</translation>
    </message>
    <message>
      <source>to</source>
      <comment>time</comment>
      <translation>끝</translation>
    </message>
    <message>
      <source>length</source>
      <translation>길이</translation>
    </message>
    <message>
      <source>followers</source>
      <translation>팔로워</translation>
    </message>
    <message>
      <source>now</source>
      <translation>지금</translation>
    </message>
    <message>
      <source>acks=all waited on {name} from {time} until {end}</source>
      <translation>{time}부터 {end}까지 {name}에서 acks=all 대기</translation>
    </message>
    <message>
      <source>in the ISR but not fetching: broker {ids}</source>
      <translation>ISR에 있지만 페치하지 않음: 브로커 {ids}</translation>
    </message>
    <message>
      <source>its followers did not keep up</source>
      <translation>팔로워가 따라가지 못함</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/leadership_bands.py</name>
    <message>
      <source>acks=all waited on {count} {seconds} s</source>
      <translation>{count}개에서 acks=all {seconds}초 대기</translation>
    </message>
    <message>
      <source>acks=all waits on {count} {seconds} s</source>
      <translation>{count}개에서 acks=all {seconds}초째 대기</translation>
    </message>
    <message>
      <source>acks=all waited {seconds} s</source>
      <translation>acks=all {seconds}초 대기</translation>
    </message>
    <message>
      <source>acks=all waits {seconds} s</source>
      <translation>acks=all {seconds}초째 대기</translation>
    </message>
    <message>
      <source>waited {seconds} s</source>
      <translation>{seconds}초 대기</translation>
    </message>
    <message>
      <source>waits {seconds} s</source>
      <translation>{seconds}초째 대기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/client_cards.py</name>
    <message>
      <source>connected</source>
      <translation>연결됨</translation>
    </message>
    <message>
      <source>✕ not connected</source>
      <translation>✕ 연결 안 됨</translation>
    </message>
    <message>
      <source>▲ throttled</source>
      <translation>▲ 속도 제한 중</translation>
    </message>
    <message numerus="yes">
      <source>and {n} more clients</source>
      <translation>
        <numerusform>외 클라이언트 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Click to see all connections.</source>
      <translation>모든 연결을 보려면 클릭하세요.</translation>
    </message>
    <message>
      <source>Clients appear here when they connect.</source>
      <translation>클라이언트가 연결되면 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Start sample traffic</source>
      <translation>샘플 트래픽 시작</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/cluster_facts.py</name>
    <message numerus="yes">
      <source>{n} brokers</source>
      <translation>
        <numerusform>브로커 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} controllers</source>
      <translation>
        <numerusform>컨트롤러 {n}개</numerusform>
      </translation>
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
    <message>
      <source>cut</source>
      <translation>차단됨</translation>
    </message>
    <message>
      <source>impaired</source>
      <translation>불안정</translation>
    </message>
    <message>
      <source>thing</source>
      <translation>항목</translation>
    </message>
    <message>
      <source>state</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>where</source>
      <translation>위치</translation>
    </message>
    <message>
      <source>more</source>
      <translation>기타</translation>
    </message>
    <message>
      <source>leads {leads} of {hosts}</source>
      <translation>{hosts}개 중 리더 {leads}개</translation>
    </message>
    <message>
      <source>{state}, epoch {epoch}, high watermark {high_watermark}</source>
      <translation>{state}, 에포크 {epoch}, 하이 워터마크 {high_watermark}</translation>
    </message>
    <message>
      <source>{topic}-{partition} on broker {id}</source>
      <translation>브로커 {id}의 {topic}-{partition}</translation>
    </message>
    <message>
      <source>log end {log_end_offset}</source>
      <translation>로그 끝 {log_end_offset}</translation>
    </message>
    <message>
      <source>behind by {count}</source>
      <translation>{count} 뒤처짐</translation>
    </message>
    <message>
      <source>broker {id} (broken)</source>
      <translation>브로커 {id}(끊김)</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/cluster_regions.py</name>
    <message>
      <source>{node}, {state}, leads {leads} of {hosts}</source>
      <translation>{node}, {state}, {hosts}개 중 리더 {leads}개</translation>
    </message>
    <message>
      <source>topic {topic}</source>
      <translation>토픽 {topic}</translation>
    </message>
    <message>
      <source>{topic}-{partition} on {node}, {role}</source>
      <translation>{node}의 {topic}-{partition}, {role}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/cluster_view.py</name>
    <message>
      <source>Cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>Controllers, brokers and clients appear here when they start.</source>
      <translation>컨트롤러, 브로커, 클라이언트가 시작되면 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Brokers do not tell a client about other clients.</source>
      <translation>브로커는 다른 클라이언트의 정보를 알려 주지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/controller_hexagons.py</name>
    <message>
      <source>leader ♛ epoch {epoch}</source>
      <translation>리더 ♛ 에포크 {epoch}</translation>
    </message>
    <message>
      <source>{words} · ▲ clock</source>
      <translation>{words} · ▲ 시계</translation>
    </message>
    <message>
      <source>▲ {state} in epoch {epoch}</source>
      <translation>▲ 에포크 {epoch}의 {state}</translation>
    </message>
    <message>
      <source>{state}, epoch {epoch}</source>
      <translation>{state}, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>{state}, {count} behind</source>
      <translation>{state}, {count} 뒤처짐</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/fault_lines.py</name>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>differs</source>
      <translation>서로 다름</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/tips.py</name>
    <message>
      <source>controller {id} · {state}</source>
      <translation>컨트롤러 {id} · {state}</translation>
    </message>
    <message>
      <source>{state} in epoch {epoch}</source>
      <translation>에포크 {epoch}의 {state}</translation>
    </message>
    <message>
      <source>{count} behind</source>
      <translation>{count} 뒤처짐</translation>
    </message>
    <message>
      <source>log end {log_end_offset}{behind} · high watermark {high_watermark}</source>
      <translation>로그 끝 {log_end_offset}{behind} · 하이 워터마크 {high_watermark}</translation>
    </message>
    <message>
      <source>newest snapshot ends at {snapshot_end_offset}, epoch {snapshot_epoch}</source>
      <translation>최신 스냅샷 끝 {snapshot_end_offset}, 에포크 {snapshot_epoch}</translation>
    </message>
    <message>
      <source>because {cause}</source>
      <translation>원인: {cause}</translation>
    </message>
    <message numerus="yes">
      <source>leads {count}, in the ISR of {total} of {n} replicas</source>
      <translation>
        <numerusform>복제본 {n}개 중 리더 {count}개, ISR {total}개</numerusform>
      </translation>
    </message>
    <message>
      <source>in {produced} · out {fetched}</source>
      <translation>수신 {produced} · 송신 {fetched}</translation>
    </message>
    <message>
      <source>link to {node}: {fault}</source>
      <translation>{node} 링크: {fault}</translation>
    </message>
    <message>
      <source>its clock is {offset}</source>
      <translation>시계가 {offset}</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>leader {serving_leader}</source>
      <translation>리더 {serving_leader}</translation>
    </message>
    <message>
      <source>no leader</source>
      <translation>리더 없음</translation>
    </message>
    <message>
      <source>{topic}-{partition} · {leader} · epoch {leader_epoch}</source>
      <translation>{topic}-{partition} · {leader} · 에포크 {leader_epoch}</translation>
    </message>
    <message numerus="yes">
      <source>T {n} records above the last stable offset wait for an open transaction</source>
      <translation>
        <numerusform>T 마지막 안정 오프셋 이후 레코드 {n}개가 진행 중인 트랜잭션을 기다림</numerusform>
      </translation>
    </message>
    <message>
      <source>eligible to lead (ELR)</source>
      <translation>리더 자격(ELR)</translation>
    </message>
    <message>
      <source>adding</source>
      <translation>추가 중</translation>
    </message>
    <message>
      <source>removing</source>
      <translation>제거 중</translation>
    </message>
    <message>
      <source>{state}, but in the ISR</source>
      <translation>{state}, ISR에는 포함</translation>
    </message>
    <message>
      <source>{glyph} broker {id} {role}</source>
      <translation>{glyph} 브로커 {id} {role}</translation>
    </message>
    <message>
      <source>high watermark {high_watermark}</source>
      <translation>하이 워터마크 {high_watermark}</translation>
    </message>
    <message>
      <source>lag {count}</source>
      <translation>랙 {count}</translation>
    </message>
    <message>
      <source>throttling</source>
      <translation>속도 제한</translation>
    </message>
    <message numerus="yes">
      <source>{n} connections · client id {ids}</source>
      <translation>
        <numerusform>연결 {n}개 · 클라이언트 ID {ids}</numerusform>
      </translation>
    </message>
    <message>
      <source>produces {produce_rate} · fetches {fetch_rate}</source>
      <translation>전송 {produce_rate} · 페치 {fetch_rate}</translation>
    </message>
    <message>
      <source>last error: {last_error}</source>
      <translation>마지막 오류: {last_error}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/transactions/view.py</name>
    <message>
      <source>Transactional id</source>
      <translation>트랜잭션 ID</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Open for</source>
      <translation>경과 시간</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Holds back</source>
      <translation>보류 중</translation>
    </message>
    <message numerus="yes">
      <source>{n} records</source>
      <translation>
        <numerusform>레코드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Records that READ_COMMITTED consumers get only when the transaction ends</source>
      <translation>트랜잭션이 끝나야 READ_COMMITTED 컨슈머가 받는 레코드</translation>
    </message>
    <message>
      <source>Producer id</source>
      <translation>프로듀서 ID</translation>
    </message>
    <message>
      <source>Epoch</source>
      <translation>에포크</translation>
    </message>
    <message>
      <source>Timeout</source>
      <translation>제한 시간</translation>
    </message>
    <message>
      <source>Coordinator</source>
      <translation>코디네이터</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>Last change</source>
      <translation>마지막 변경</translation>
    </message>
    <message>
      <source>Transactions</source>
      <translation>트랜잭션</translation>
    </message>
    <message>
      <source>Only open ones</source>
      <translation>진행 중인 것만</translation>
    </message>
    <message>
      <source>Transactions appear here with their state and partitions. There are none yet: connect a producer with a transactional.id.</source>
      <translation>트랜잭션의 상태와 파티션이 여기에 표시됩니다. 아직 없습니다. transactional.id가 있는 프로듀서를 연결하세요.</translation>
    </message>
    <message numerus="yes">
      <source>{n} transactional ids · {count} open</source>
      <translation>
        <numerusform>트랜잭션 ID {n}개 · {count}개 진행 중</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/facts.py</name>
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
      <source>Size bytes</source>
      <translation>크기(바이트)</translation>
    </message>
    <message>
      <source>Segments</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>Member</source>
      <translation>멤버</translation>
    </message>
    <message>
      <source>Committed offset</source>
      <translation>커밋된 오프셋</translation>
    </message>
    <message>
      <source>Committed at</source>
      <translation>커밋 시각</translation>
    </message>
    <message>
      <source>Lag records</source>
      <translation>랙(레코드)</translation>
    </message>
    <message>
      <source>Lag ms</source>
      <translation>랙(ms)</translation>
    </message>
    <message>
      <source>Row</source>
      <translation>행</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>Epoch</source>
      <translation>에포크</translation>
    </message>
    <message>
      <source>From</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>To</source>
      <translation>끝</translation>
    </message>
    <message>
      <source>Length ms</source>
      <translation>길이(ms)</translation>
    </message>
    <message>
      <source>quorum</source>
      <translation>쿼럼</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/inspected_faults.py</name>
    <message>
      <source>link to {node}</source>
      <translation>{node} 링크</translation>
    </message>
    <message>
      <source>Heal</source>
      <translation>복구</translation>
    </message>
    <message>
      <source>clock</source>
      <translation>시계</translation>
    </message>
    <message>
      <source>● no fault</source>
      <translation>● 장애 없음</translation>
    </message>
    <message>
      <source>✕ cut</source>
      <translation>✕ 차단됨</translation>
    </message>
    <message>
      <source>▲ impaired</source>
      <translation>▲ 불안정</translation>
    </message>
    <message>
      <source>normal</source>
      <translation>정상</translation>
    </message>
    <message>
      <source>ends</source>
      <translation>양 끝</translation>
    </message>
    <message>
      <source>Cut one way…</source>
      <translation>한 방향 차단…</translation>
    </message>
    <message>
      <source>Delay…</source>
      <translation>지연…</translation>
    </message>
    <message>
      <source>Slow…</source>
      <translation>속도 제한…</translation>
    </message>
    <message>
      <source>Lose…</source>
      <translation>유실…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/inspected_transactions.py</name>
    <message>
      <source>state</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>since</source>
      <translation>시작 시각</translation>
    </message>
    <message>
      <source>open for</source>
      <translation>경과 시간</translation>
    </message>
    <message>
      <source>aborted after</source>
      <translation>중단 기한</translation>
    </message>
    <message>
      <source>transaction.timeout.ms of its producer</source>
      <translation>프로듀서의 transaction.timeout.ms</translation>
    </message>
    <message>
      <source>producer id</source>
      <translation>프로듀서 ID</translation>
    </message>
    <message>
      <source>producer epoch</source>
      <translation>프로듀서 에포크</translation>
    </message>
    <message>
      <source>Producers with an earlier epoch are fenced</source>
      <translation>이전 에포크의 프로듀서는 펜싱됩니다</translation>
    </message>
    <message>
      <source>coordinator</source>
      <translation>코디네이터</translation>
    </message>
    <message>
      <source>broker {id}, away</source>
      <translation>브로커 {id}, 응답 없음</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>Partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>nothing waits</source>
      <translation>대기 없음</translation>
    </message>
    <message>
      <source>and {count} more</source>
      <translation>외 {count}개</translation>
    </message>
    <message>
      <source>Open</source>
      <translation>열기</translation>
    </message>
    <message>
      <source>last stable offset</source>
      <translation>마지막 안정 오프셋</translation>
    </message>
    <message>
      <source>READ_COMMITTED consumers read up to it</source>
      <translation>READ_COMMITTED 컨슈머는 여기까지 읽습니다</translation>
    </message>
    <message>
      <source>No coordinator knows its transaction. kafka-transactions find-hanging and abort end it.</source>
      <translation>이 트랜잭션을 아는 코디네이터가 없습니다. kafka-transactions의 find-hanging과 abort로 끝낼 수 있습니다.</translation>
    </message>
    <message>
      <source>held back by</source>
      <translation>보류 원인</translation>
    </message>
    <message>
      <source>producer {open_producer_id} for {span}</source>
      <translation>프로듀서 {open_producer_id}, {span}째</translation>
    </message>
    <message>
      <source>{transactional_id} for {span}</source>
      <translation>{transactional_id}, {span}째</translation>
    </message>
    <message>
      <source>Its coordinator has ended the transaction, but this partition has no marker. kafka-transactions abort writes one.</source>
      <translation>코디네이터는 트랜잭션을 끝냈지만 이 파티션에는 마커가 없습니다. kafka-transactions abort로 마커를 쓸 수 있습니다.</translation>
    </message>
    <message>
      <source>{transactional_id}, hanging for {span}</source>
      <translation>{transactional_id}, {span}째 멈춤</translation>
    </message>
    <message numerus="yes">
      <source>{n} records wait</source>
      <translation>
        <numerusform>레코드 {n}개 대기</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/closing.py</name>
    <message>
      <source>Stopping the cluster</source>
      <translation>클러스터 중지 중</translation>
    </message>
    <message>
      <source>Quit now</source>
      <translation>지금 종료</translation>
    </message>
    <message>
      <source>Kills the nodes that are still running. No acknowledged record is lost, but the next start takes longer.</source>
      <translation>아직 실행 중인 노드를 강제 종료합니다. 확인된 레코드는 유실되지 않지만 다음 시작이 더 오래 걸립니다.</translation>
    </message>
    <message>
      <source>Still running: {left}.</source>
      <translation>아직 실행 중: {left}</translation>
    </message>
    <message>
      <source>All nodes have stopped. Closing files.</source>
      <translation>모든 노드가 중지되었습니다. 파일을 닫는 중입니다.</translation>
    </message>
    <message>
      <source>Killing the remaining nodes</source>
      <translation>남은 노드 강제 종료 중</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/command_dialogs.py</name>
    <message>
      <source>full: writes fail</source>
      <translation>가득 참: 쓰기 실패</translation>
    </message>
    <message>
      <source>broken: reads and writes fail</source>
      <translation>고장: 읽기와 쓰기 실패</translation>
    </message>
    <message>
      <source>read-only</source>
      <translation>읽기 전용</translation>
    </message>
    <message>
      <source>missing</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>Isolate</source>
      <translation>격리</translation>
    </message>
    <message>
      <source>Cut one direction</source>
      <translation>한 방향 차단</translation>
    </message>
    <message>
      <source>Delay a link</source>
      <translation>링크 지연</translation>
    </message>
    <message>
      <source>Lose packets on a link</source>
      <translation>링크 패킷 유실</translation>
    </message>
    <message>
      <source>Slow down a link</source>
      <translation>링크 속도 제한</translation>
    </message>
    <message>
      <source>Isolate</source>
      <comment>a fault of a link</comment>
      <translation>격리</translation>
    </message>
    <message>
      <source>Cut</source>
      <comment>a fault of a link</comment>
      <translation>차단</translation>
    </message>
    <message>
      <source>Delay</source>
      <comment>a fault of a link</comment>
      <translation>지연</translation>
    </message>
    <message>
      <source>Lose packets</source>
      <comment>a fault of a link</comment>
      <translation>패킷 유실</translation>
    </message>
    <message>
      <source>Slow down</source>
      <comment>a fault of a link</comment>
      <translation>속도 제한</translation>
    </message>
    <message>
      <source>Connections stay open, but nothing arrives, not even the closing of a connection. Both ends notice only by timeouts.</source>
      <translation>연결은 유지되지만 연결 종료를 포함해 아무것도 전달되지 않습니다. 양쪽 모두 시간 초과로만 알 수 있습니다.</translation>
    </message>
    <message>
      <source>Nothing arrives in this direction; the other still works. No request is answered, so both ends notice by timeouts.</source>
      <translation>이 방향으로는 아무것도 전달되지 않고 반대 방향만 동작합니다. 요청에 응답이 없으므로 양쪽 모두 시간 초과로 알게 됩니다.</translation>
    </message>
    <message>
      <source>All data arrives later by the delay ± jitter, in the order in which it was sent.</source>
      <translation>모든 데이터가 보낸 순서대로 지연 ± 지터만큼 늦게 도착합니다.</translation>
    </message>
    <message>
      <source>As in TCP, a lost packet is sent again after 200 ms, then after 400 ms more, and so on. Later data on its connection waits.</source>
      <translation>TCP처럼 유실된 패킷은 200 ms 뒤, 다시 400 ms 뒤와 같이 재전송됩니다. 같은 연결의 이후 데이터는 대기합니다.</translation>
    </message>
    <message>
      <source>Limits the bytes per second of each connection.</source>
      <translation>각 연결의 초당 바이트 수를 제한합니다.</translation>
    </message>
    <message>
      <source>The same in Python</source>
      <translation>같은 동작의 Python 코드</translation>
    </message>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>From</source>
      <comment>sender</comment>
      <translation>보내는 쪽</translation>
    </message>
    <message>
      <source>Between</source>
      <translation>한쪽</translation>
    </message>
    <message>
      <source>To</source>
      <comment>receiver</comment>
      <translation>받는 쪽</translation>
    </message>
    <message>
      <source>And</source>
      <translation>다른 쪽</translation>
    </message>
    <message>
      <source>&amp;From</source>
      <comment>sender</comment>
      <translation>보내는 쪽(&amp;F)</translation>
    </message>
    <message>
      <source>&amp;Isolate</source>
      <translation>격리 대상(&amp;I)</translation>
    </message>
    <message>
      <source>&amp;Between</source>
      <translation>한쪽(&amp;B)</translation>
    </message>
    <message>
      <source>&amp;To</source>
      <comment>receiver</comment>
      <translation>받는 쪽(&amp;T)</translation>
    </message>
    <message>
      <source>&amp;from</source>
      <translation>차단할 상대(&amp;F)</translation>
    </message>
    <message>
      <source>&amp;and</source>
      <translation>다른 쪽(&amp;A)</translation>
    </message>
    <message>
      <source>&amp;Delay</source>
      <translation>지연(&amp;D)</translation>
    </message>
    <message>
      <source>&amp;Jitter</source>
      <translation>지터(&amp;J)</translation>
    </message>
    <message>
      <source>&amp;Probability</source>
      <translation>확률(&amp;P)</translation>
    </message>
    <message>
      <source>&amp;Limit</source>
      <translation>제한(&amp;L)</translation>
    </message>
    <message>
      <source> bytes/s</source>
      <translation> 바이트/초</translation>
    </message>
    <message>
      <source>Only data from the first to the second</source>
      <translation>첫 번째에서 두 번째로 가는 데이터만</translation>
    </message>
    <message>
      <source>There is no other node.</source>
      <translation>다른 노드가 없습니다.</translation>
    </message>
    <message>
      <source>all other nodes</source>
      <translation>다른 모든 노드</translation>
    </message>
    <message>
      <source>Only the wall clock jumps. Timers, sessions and timeouts are not affected.</source>
      <translation>시스템 시각만 바뀝니다. 타이머, 세션, 제한 시간에는 영향이 없습니다.</translation>
    </message>
    <message>
      <source>Set the clock of {name}</source>
      <translation>{name}의 시계 변경</translation>
    </message>
    <message>
      <source>Set the clock</source>
      <translation>시계 변경</translation>
    </message>
    <message>
      <source>Seconds forward; negative sets the clock back</source>
      <translation>앞으로 돌릴 시간(초), 음수이면 뒤로 돌림</translation>
    </message>
    <message>
      <source> s</source>
      <translation>초</translation>
    </message>
    <message>
      <source>&amp;Forward by</source>
      <translation>앞으로 돌리기(&amp;F)</translation>
    </message>
    <message>
      <source>Enter a number other than 0.</source>
      <translation>0이 아닌 수를 입력하세요.</translation>
    </message>
    <message>
      <source>A log directory goes offline when a write to it fails. The node stops when none is left. After healing the disk, restart the node to use the directory again.</source>
      <translation>쓰기에 실패한 로그 디렉터리는 오프라인이 됩니다. 남은 디렉터리가 없으면 노드가 중지됩니다. 다시 사용하려면 디스크를 복구한 뒤 노드를 재시작하세요.</translation>
    </message>
    <message>
      <source>Break the disk of {name}</source>
      <translation>{name}의 디스크 고장 내기</translation>
    </message>
    <message>
      <source>Break</source>
      <translation>고장 내기</translation>
    </message>
    <message>
      <source>Fault</source>
      <translation>장애</translation>
    </message>
    <message>
      <source>Log directory</source>
      <translation>로그 디렉터리</translation>
    </message>
    <message>
      <source>all</source>
      <translation>전체</translation>
    </message>
    <message>
      <source>&amp;Fault</source>
      <translation>장애(&amp;F)</translation>
    </message>
    <message>
      <source>Log &amp;directory</source>
      <translation>로그 디렉터리(&amp;D)</translation>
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
      <source>Move</source>
      <translation>이동</translation>
    </message>
    <message>
      <source>Replicas, the preferred leader first</source>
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
      <source>A broker can hold only one replica.</source>
      <translation>브로커 하나에는 복제본을 하나만 둘 수 있습니다.</translation>
    </message>
    <message>
      <source>The replicas are already there.</source>
      <translation>복제본이 이미 그 위치에 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/copy_box.py</name>
    <message>
      <source>✓ copied</source>
      <translation>✓ 복사됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/pictures.py</name>
    <message>
      <source>{path} could not be written as an image</source>
      <translation>이미지로 저장할 수 없습니다: {path}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/state_diagram.py</name>
    <message>
      <source>State diagram: now {state}</source>
      <translation>상태 다이어그램: 현재 {state}</translation>
    </message>
    <message>
      <source>State diagram</source>
      <translation>상태 다이어그램</translation>
    </message>
  </context>
</TS>
