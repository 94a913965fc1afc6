<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/failover/controller_steps.py</name>
    <message>
      <source>{node} won the election against {ids}</source>
      <translation>{node} 승리, 상대 {ids}</translation>
    </message>
    <message>
      <source>{node} won</source>
      <translation>{node} 승리</translation>
    </message>
    <message>
      <source>Session closed</source>
      <translation>세션 닫힘</translation>
    </message>
    <message>
      <source>Session expired</source>
      <translation>세션 만료</translation>
    </message>
    <message>
      <source>for {node}</source>
      <translation>{node}의 세션</translation>
    </message>
    <message>
      <source>/controller deleted</source>
      <translation>/controller 삭제</translation>
    </message>
    <message>
      <source>brokers notified</source>
      <translation>워치 발동</translation>
    </message>
    <message>
      <source>New election</source>
      <translation>경쟁</translation>
    </message>
    <message>
      <source>Metadata loaded</source>
      <translation>상태 읽기</translation>
    </message>
    <message numerus="yes">
      <source>{n} znodes</source>
      <translation>
        <numerusform>znode {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Brokers updated</source>
      <translation>상태 전달</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>not needed</source>
      <translation>필요 없음</translation>
    </message>
    <message>
      <source>waiting</source>
      <translation>대기 중</translation>
    </message>
    <message>
      <source>Controller failover at {time}</source>
      <translation>{time}의 컨트롤러 장애 조치</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/facts.py</name>
    <message>
      <source>Row</source>
      <translation>행</translation>
    </message>
    <message>
      <source>Leader</source>
      <translation>리더</translation>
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
      <source>Duration (ms)</source>
      <translation>지속 시간(ms)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/failover_view.py</name>
    <message>
      <source>Failover</source>
      <translation>장애 조치</translation>
    </message>
    <message>
      <source>Once you create a topic, this view shows which broker led each partition over time, including any periods without a leader.</source>
      <translation>토픽이 생기면 리더와 리더 공백이 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Partition leadership, last {span}</source>
      <translation>파티션 리더십, 최근 {span}</translation>
    </message>
    <message>
      <source>Partition leadership in the {span} before {time}</source>
      <translation>파티션 리더십, {time}까지 {span}</translation>
    </message>
    <message>
      <source>Latest incident</source>
      <translation>최근 장애</translation>
    </message>
    <message>
      <source>All partitions</source>
      <translation>모든 파티션</translation>
    </message>
    <message>
      <source>Show affected first</source>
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
      <source>longest time without a leader: {span}</source>
      <translation>최장 리더 공백 {span}</translation>
    </message>
    <message>
      <source>no active controller for {span}</source>
      <translation>{span} 동안 활성 컨트롤러 없음</translation>
    </message>
    <message>
      <source>longest replication stall: {span}</source>
      <translation>최장 복제 정체 {span}</translation>
    </message>
    <message>
      <source>no leaderless periods</source>
      <translation>리더 공백 없음</translation>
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
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
    <message>
      <source>{id} · epoch {epoch}</source>
      <translation>{id} · 에포크 {epoch}</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>{tp}: replication stalled</source>
      <translation>{tp}: 복제 정체</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions with no leader change (broker {id})</source>
      <translation>
        <numerusform>브로커 {id}이(가) 계속 리더였던 파티션 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>replication stalled on {n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개에서 복제 정체</numerusform>
      </translation>
    </message>
    <message>
      <source>Click to show each partition in its own row.</source>
      <translation>파티션별로 보려면 클릭하세요.</translation>
    </message>
    <message>
      <source>{what}: no leader</source>
      <translation>{what}: 리더 없음</translation>
    </message>
    <message>
      <source>{what}: {leader} is the leader</source>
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
      <source>replication is waiting for {ids}</source>
      <translation>복제 대기: {ids}</translation>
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
      <source>duration</source>
      <translation>지속 시간</translation>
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
      <source>Replication stalled on {name} from {time} until {end}</source>
      <translation>{time}부터 {end}까지 {name} 복제 정체</translation>
    </message>
    <message>
      <source>in the ISR but not fetching: broker {ids}</source>
      <translation>ISR에 있지만 페치하지 않음: 브로커 {ids}</translation>
    </message>
    <message>
      <source>the followers could not keep up</source>
      <translation>팔로워가 따라가지 못함</translation>
    </message>
    <message>
      <source>A stall delays consumers and acks=all writes. Writes with acks=1 are still acknowledged.</source>
      <translation>복제가 정체되면 컨슈머와 acks=all 쓰기가 지연됩니다. acks=1 쓰기는 계속 확인 응답을 받습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/feature.py</name>
    <message>
      <source>Failover</source>
      <translation>장애 조치</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/leadership_bands.py</name>
    <message>
      <source>{count} stalled for {seconds} s</source>
      <translation>{count}개 정체 {seconds}초</translation>
    </message>
    <message>
      <source>replication stalled for {seconds} s</source>
      <translation>복제 정체 {seconds}초</translation>
    </message>
    <message>
      <source>stalled for {seconds} s</source>
      <translation>정체 {seconds}초</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/step_boxes.py</name>
    <message>
      <source>The failover steps appear here when the controller changes.</source>
      <translation>컨트롤러가 바뀌면 장애 조치의 단계가 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
  </context>
</TS>
