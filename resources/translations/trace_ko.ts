<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/trace/axis.py</name>
    <message>
      <source>{count} s</source>
      <translation>{count}초</translation>
    </message>
    <message>
      <source>{count} min</source>
      <translation>{count}분</translation>
    </message>
    <message>
      <source>{count} h</source>
      <translation>{count}시간</translation>
    </message>
    <message>
      <source>{count} d</source>
      <translation>{count}일</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/feature.py</name>
    <message>
      <source>Trace</source>
      <translation>추적</translation>
    </message>
    <message>
      <source>Trace a record…</source>
      <translation>레코드 추적…</translation>
    </message>
    <message>
      <source>Find a value in all topics, with each record's writer and readers</source>
      <translation>모든 토픽에서 값을 찾고, 각 레코드를 쓴 쪽과 읽은 쪽을 보여 줍니다</translation>
    </message>
    <message>
      <source>Trace by</source>
      <translation>다른 값으로 추적</translation>
    </message>
    <message>
      <source>Show in Flow</source>
      <translation>흐름에서 보기</translation>
    </message>
    <message>
      <source>Close trace</source>
      <translation>추적 닫기</translation>
    </message>
    <message>
      <source>Enter a value of 1 to {most:,} characters to trace.</source>
      <translation>추적할 값을 1~{most:,}자로 입력하세요.</translation>
    </message>
    <message>
      <source>The trace has no records.</source>
      <translation>추적된 레코드가 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/ledger_rows.py</name>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Kind</source>
      <translation>종류</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Application</source>
      <translation>애플리케이션</translation>
    </message>
    <message>
      <source>{count} {outcome}</source>
      <translation>{outcome} {count}</translation>
    </message>
    <message>
      <source>key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Cause</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>These records were not found in the captured requests. Either request capture was off, the requests were evicted from the buffer, or only their headers were captured.</source>
      <translation>캡처된 요청에 이 레코드가 없습니다. 캡처가 꺼져 있었거나, 이미 버렸거나, 헤더만 보관했습니다.</translation>
    </message>
    <message>
      <source>{shown} of {total} lost records, recovered from captured requests</source>
      <translation>캡처된 요청에서 찾은 유실 레코드 {total}개 중 {shown}개</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/pane.py</name>
    <message>
      <source>key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Show in Records</source>
      <translation>레코드 탭에서 보기</translation>
    </message>
    <message>
      <source>Reading…</source>
      <translation>읽는 중…</translation>
    </message>
    <message>
      <source>The requests that wrote {partition} @ {offsets}</source>
      <translation>{partition} @ {offsets}을(를) 쓴 요청</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/picture.py</name>
    <message>
      <source>Traced records</source>
      <translation>추적된 레코드</translation>
    </message>
    <message>
      <source>written</source>
      <comment>a legend</comment>
      <translation>기록함</translation>
    </message>
    <message>
      <source>fetched</source>
      <comment>a legend</comment>
      <translation>페치함</translation>
    </message>
    <message>
      <source>committed</source>
      <comment>a legend</comment>
      <translation>커밋함</translation>
    </message>
    <message>
      <source>offset</source>
      <translation>오프셋</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/rows.py</name>
    <message>
      <source>partition {partition}, offsets {offset}</source>
      <translation>파티션 {partition}, 오프셋 {offset}</translation>
    </message>
    <message>
      <source>partition {partition}, offset {offset}</source>
      <translation>파티션 {partition}, 오프셋 {offset}</translation>
    </message>
    <message>
      <source>by {name}</source>
      <translation>{name}에서</translation>
    </message>
    <message>
      <source>Found in {fields}</source>
      <translation>일치한 위치: {fields}</translation>
    </message>
    <message>
      <source>Linked by dead-letter headers</source>
      <translation>데드 레터 헤더로 연결됨</translation>
    </message>
    <message>
      <source>dead letter</source>
      <translation>데드 레터</translation>
    </message>
    <message>
      <source>null value (tombstone)</source>
      <translation>null 값(툼스톤)</translation>
    </message>
    <message>
      <source>binary, {size}</source>
      <translation>바이너리, {size}</translation>
    </message>
    <message numerus="yes">
      <source>{n} records</source>
      <translation>
        <numerusform>레코드 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} topics</source>
      <translation>
        <numerusform>토픽 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{name} sent a record to the dead-letter topic: {position}</source>
      <translation>{name}에서 레코드를 데드 레터 토픽으로 보냈습니다: {position}</translation>
    </message>
    <message>
      <source>A record was dead-lettered: {position}</source>
      <translation>레코드가 데드 레터 토픽으로 보내졌습니다: {position}</translation>
    </message>
    <message>
      <source>Resend…</source>
      <translation>재전송…</translation>
    </message>
    <message>
      <source>A later copy is at {position}.</source>
      <translation>이후의 사본이 {position}에 있습니다.</translation>
    </message>
    <message>
      <source>A later record with the same key is at {position}.</source>
      <translation>키가 같은 이후의 레코드가 {position}에 있습니다.</translation>
    </message>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Offset</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>Producer</source>
      <translation>프로듀서</translation>
    </message>
    <message>
      <source>Content</source>
      <translation>내용</translation>
    </message>
    <message>
      <source>Problem</source>
      <translation>문제</translation>
    </message>
    <message>
      <source>Consumer</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Fetched</source>
      <translation>페치</translation>
    </message>
    <message>
      <source>Offset committed</source>
      <translation>오프셋 커밋</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/scope_link.py</name>
    <message>
      <source>Last hour</source>
      <translation>최근 1시간</translation>
    </message>
    <message>
      <source>Last 24 hours</source>
      <translation>최근 24시간</translation>
    </message>
    <message>
      <source>Last 7 days</source>
      <translation>최근 7일</translation>
    </message>
    <message>
      <source>Any time</source>
      <translation>전체 기간</translation>
    </message>
    <message>
      <source>The search stopped after {size}. Offsets not searched in this time range: {count}. Raise the limit above to search them.</source>
      <translation>{size}를 읽은 뒤 검색을 중단했습니다. 이 기간에서 검색하지 않은 오프셋: {count}개. 검색하려면 위에서 크기 제한을 늘리세요.</translation>
    </message>
    <message>
      <source>Older offsets not searched: {count}. Widen the time range above to search them.</source>
      <translation>검색하지 않은 이전 오프셋: {count}개. 검색하려면 위에서 기간을 넓히세요.</translation>
    </message>
    <message>
      <source>No size limit</source>
      <translation>크기 제한 없음</translation>
    </message>
    <message>
      <source>Up to {size}</source>
      <translation>최대 {size}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/topic_counts.py</name>
    <message>
      <source>Selects the next record of this topic</source>
      <translation>이 토픽의 다음 레코드를 선택합니다</translation>
    </message>
    <message numerus="yes">
      <source>{n} records in {topic}</source>
      <translation>
        <numerusform>{topic}의 레코드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>and {count} more</source>
      <translation>외 {count}개</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/trace/view.py</name>
    <message>
      <source>Key, ID or header value</source>
      <translation>키, ID 또는 헤더 값</translation>
    </message>
    <message>
      <source>Value to trace</source>
      <translation>추적할 값</translation>
    </message>
    <message>
      <source>Show in Records</source>
      <translation>레코드 탭에서 보기</translation>
    </message>
    <message>
      <source>Show in the log</source>
      <translation>로그에서 보기</translation>
    </message>
    <message>
      <source>Show requests</source>
      <translation>요청 보기</translation>
    </message>
    <message>
      <source>Progress</source>
      <translation>진행률</translation>
    </message>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
    <message>
      <source>Search again</source>
      <translation>다시 검색</translation>
    </message>
    <message>
      <source>An attached cluster reports only committed offsets, not writers or fetches.</source>
      <translation>외부 클러스터에서는 커밋된 오프셋만 알 수 있고, 쓴 쪽과 페치는 알 수 없습니다.</translation>
    </message>
    <message>
      <source>Trace: {value}</source>
      <translation>추적: {value}</translation>
    </message>
    <message>
      <source>Trace</source>
      <translation>추적</translation>
    </message>
    <message>
      <source>records {state}</source>
      <translation>레코드 {state}</translation>
    </message>
    <message>
      <source>all affected records</source>
      <translation>영향을 받은 모든 레코드</translation>
    </message>
    <message numerus="yes">
      <source>{n} selected records</source>
      <translation>
        <numerusform>선택한 레코드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>in {field}</source>
      <translation>{field} 필드에서</translation>
    </message>
    <message>
      <source>in any field</source>
      <translation>모든 필드에서</translation>
    </message>
    <message>
      <source>Sort: {column}</source>
      <translation>정렬: {column}</translation>
    </message>
    <message>
      <source>Searching the captured requests…</source>
      <translation>캡처된 요청에서 찾는 중…</translation>
    </message>
    <message>
      <source>The search was canceled, so records may be missing.</source>
      <translation>검색을 취소해서 레코드가 빠졌을 수 있습니다.</translation>
    </message>
    <message>
      <source>Searching…</source>
      <translation>검색 중…</translation>
    </message>
    <message numerus="yes">
      <source>Searched {n} topics in the whole recording. The states are those at its end, {time}.</source>
      <translation>
        <numerusform>녹화 전체에서 토픽 {n}개를 검색했습니다. 상태는 녹화가 끝난 {time} 기준입니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Searched {n} topics. New matches appear as they are written.</source>
      <translation>
        <numerusform>토픽 {n}개를 검색했습니다. 일치하는 새 레코드는 쓰이는 대로 나타납니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Searched {n} topics. New records are searched every {seconds} s.</source>
      <translation>
        <numerusform>토픽 {n}개를 검색했습니다. 새 레코드는 {seconds}초마다 검색합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Other partitions were not searched completely either.</source>
      <translation>끝까지 검색하지 못한 파티션이 더 있습니다.</translation>
    </message>
    <message>
      <source>Writers and readers are not available: {reason}</source>
      <translation>쓴 쪽과 읽은 쪽을 알 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>No broker is running.</source>
      <translation>실행 중인 브로커가 없습니다.</translation>
    </message>
    <message>
      <source>The recording's requests cannot be read: {reason}</source>
      <translation>녹화의 요청을 읽을 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>This recording has no schemas. To decode Avro or Protobuf, choose a schema file in the topic's Records tab.</source>
      <translation>이 녹화에는 스키마가 없습니다. Avro나 Protobuf를 디코딩하려면 토픽의 레코드 탭에서 스키마 파일을 선택하세요.</translation>
    </message>
    <message>
      <source>No records in the “{count}” category.</source>
      <translation>{count} 항목으로 집계된 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>Records that the ledger counts as lost, duplicated, reordered or skipped appear here with the cause.</source>
      <translation>원장에 유실, 중복, 순서 바뀜, 건너뜀으로 집계된 레코드가 원인과 함께 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Enter a key, an ID or a header value to list the records that contain it in all topics, with their writers and readers.</source>
      <translation>키, ID 또는 헤더 값을 입력하면 모든 토픽에서 그 값이 든 레코드를 쓴 쪽, 읽은 쪽과 함께 보여 줍니다.</translation>
    </message>
    <message>
      <source>Reading the recording…</source>
      <translation>녹화를 읽는 중…</translation>
    </message>
    <message>
      <source>No match was found, but the search is incomplete.</source>
      <translation>일치하는 레코드를 찾지 못했지만, 검색이 끝나지 않았습니다.</translation>
    </message>
    <message>
      <source>No readable record was found at {position}.</source>
      <translation>{position}에서 읽을 수 있는 레코드를 찾지 못했습니다.</translation>
    </message>
    <message>
      <source>No record has “{value}” as a whole value. Case matters, and parts do not match: 7 is not found in 17 or in ORD-7.</source>
      <translation>값 전체가 “{value}”인 레코드가 없습니다. 대소문자를 구분하고 일부만 같은 값은 찾지 않습니다. 7은 17이나 ORD-7과 일치하지 않습니다.</translation>
    </message>
    <message>
      <source>Internal topics are not searched.</source>
      <translation>내부 토픽은 검색하지 않습니다.</translation>
    </message>
    <message>
      <source>Any field</source>
      <translation>모든 필드</translation>
    </message>
    <message>
      <source>Go to {thing}</source>
      <translation>이동: {thing}</translation>
    </message>
  </context>
</TS>
