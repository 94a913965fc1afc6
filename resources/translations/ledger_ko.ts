<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/ledger/feature.py</name>
    <message>
      <source>Ledger</source>
      <translation>원장</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/ledger/lost_records.py</name>
    <message>
      <source>Offset</source>
      <translation>오프셋</translation>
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
      <source>Lost records</source>
      <translation>유실된 레코드</translation>
    </message>
    <message>
      <source>Searching the captured requests…</source>
      <translation>캡처된 요청에서 찾는 중…</translation>
    </message>
    <message>
      <source>These records were not found in the captured requests. Either request capture was off, the requests were evicted from the buffer, or only their headers were captured.</source>
      <translation>캡처된 요청에 이 레코드가 없습니다. 캡처가 꺼져 있었거나, 이미 버렸거나, 헤더만 보관했습니다.</translation>
    </message>
    <message>
      <source>{shown} of {total} lost records, recovered from captured requests</source>
      <translation>캡처된 요청에서 찾은 유실 레코드 {total}개 중 {shown}개</translation>
    </message>
    <message numerus="yes">
      <source>{n} lost records, recovered from captured requests</source>
      <translation>
        <numerusform>캡처된 요청에서 찾은 유실 레코드 {n}개</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/ledger/tab.py</name>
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
      <source>Offsets</source>
      <translation>오프셋</translation>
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
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Cause</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>Ledger</source>
      <translation>원장</translation>
    </message>
    <message>
      <source>Log</source>
      <comment>of a topic</comment>
      <translation>로그</translation>
    </message>
    <message>
      <source>Requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
    <message>
      <source>No records in the “{count}” category.</source>
      <translation>{count} 항목으로 집계된 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>No lost, duplicated or reordered records were found.</source>
      <translation>유실, 중복, 순서 바뀜이 발견된 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>No lost, duplicated, reordered or skipped records were found.</source>
      <translation>유실, 중복, 순서 바뀜, 건너뜀이 발견된 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>No records were lost, duplicated, reordered or skipped. If that happens, this tab lists the affected records and the cause.</source>
      <translation>유실되거나 중복되거나 순서가 바뀌거나 건너뛴 레코드가 없습니다. 생기면 원인과 함께 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>The requests that wrote {partition} @ {offsets}</source>
      <translation>{partition} @ {offsets}을(를) 쓴 요청</translation>
    </message>
  </context>
</TS>
