<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/copying/dialog.py</name>
    <message>
      <source>Copy to another cluster</source>
      <translation>다른 클러스터로 복사</translation>
    </message>
    <message>
      <source>Copy from another cluster</source>
      <translation>다른 클러스터에서 복사</translation>
    </message>
    <message>
      <source>Show plan</source>
      <translation>계획 보기</translation>
    </message>
    <message>
      <source>Bootstrap servers</source>
      <translation>부트스트랩 서버</translation>
    </message>
    <message>
      <source>Client properties</source>
      <translation>클라이언트 설정 파일</translation>
    </message>
    <message>
      <source>only for TLS or SASL</source>
      <translation>TLS 또는 SASL에만 필요</translation>
    </message>
    <message>
      <source>Schema registry</source>
      <translation>스키마 레지스트리</translation>
    </message>
    <message>
      <source>optional: the other cluster's registry URL</source>
      <translation>선택 사항: 상대 클러스터의 레지스트리 URL</translation>
    </message>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>e.g. orders, shop.* (default: all)</source>
      <translation>전체, 또는 orders, shop.* 같은 이름</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>No records</source>
      <translation>레코드 없음</translation>
    </message>
    <message>
      <source>All records</source>
      <translation>모든 레코드</translation>
    </message>
    <message>
      <source>Last N per partition</source>
      <translation>파티션별 마지막 N개</translation>
    </message>
    <message>
      <source>Since a given time</source>
      <translation>특정 시각 이후</translation>
    </message>
    <message>
      <source>Records per partition</source>
      <translation>파티션당 레코드 수</translation>
    </message>
    <message>
      <source>Since</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>Group offsets</source>
      <translation>그룹 오프셋</translation>
    </message>
    <message>
      <source>optional: group names, or * for all</source>
      <translation>없음; 전체는 *, 또는 이름</translation>
    </message>
    <message>
      <source>Replication factor</source>
      <translation>복제 계수</translation>
    </message>
    <message>
      <source>Source value or target default, whichever is higher</source>
      <translation>원본과 동일, 대상의 기본값 이상</translation>
    </message>
    <message>
      <source>Set configs</source>
      <translation>적용할 설정</translation>
    </message>
    <message>
      <source>Drop configs</source>
      <translation>제외할 설정</translation>
    </message>
    <message>
      <source>Copy ACLs</source>
      <translation>ACL 복사</translation>
    </message>
    <message>
      <source>Append to existing topics</source>
      <translation>기존 토픽에 추가</translation>
    </message>
    <message>
      <source>Nothing changes until you review the plan and start the copy.</source>
      <translation>계획을 확인하고 복사를 시작하기 전에는 아무것도 변경되지 않습니다.</translation>
    </message>
    <message>
      <source>Plan and report</source>
      <translation>계획과 결과</translation>
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>The saved cluster {name} is marked read-only. Edit it to allow changes.</source>
      <translation>{name} 클러스터는 읽기 전용으로 저장되어 있습니다. 변경을 허용하려면 저장된 클러스터를 편집하세요.</translation>
    </message>
    <message>
      <source>Reading both clusters…</source>
      <translation>두 클러스터를 읽는 중…</translation>
    </message>
    <message>
      <source>Copying…</source>
      <translation>복사 중…</translation>
    </message>
    <message>
      <source>Start copy</source>
      <translation>복사 시작</translation>
    </message>
    <message>
      <source>Enter configs as key=value, separated by commas.</source>
      <translation>설정을 key=value 형식으로 입력하고 쉼표로 구분하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/copying/feature.py</name>
    <message>
      <source>Copy to…</source>
      <translation>다른 클러스터로 복사…</translation>
    </message>
    <message>
      <source>Copies topics, records, offsets and ACLs to another cluster</source>
      <translation>토픽, 레코드, 오프셋, ACL을 다른 클러스터로 복사합니다</translation>
    </message>
    <message>
      <source>Copy from…</source>
      <translation>다른 클러스터에서 복사…</translation>
    </message>
    <message>
      <source>Copies topics, records, offsets and ACLs from another cluster into this one</source>
      <translation>토픽, 레코드, 오프셋, ACL을 다른 클러스터에서 이 클러스터로 복사합니다</translation>
    </message>
  </context>
</TS>
