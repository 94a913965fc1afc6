<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/why/feature.py</name>
    <message>
      <source>Select a partition, a group or the quorum.</source>
      <translation>파티션, 그룹 또는 쿼럼을 선택하세요.</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
    <message>
      <source>The recorded facts that led to the last election or rebalance</source>
      <translation>마지막 선출이나 리밸런스로 이어진 기록된 사실</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/why/panel.py</name>
    <message>
      <source>Show the request</source>
      <translation>요청 보기</translation>
    </message>
    <message>
      <source>Copy</source>
      <translation>복사</translation>
    </message>
    <message>
      <source>Show in the timeline</source>
      <translation>타임라인에서 보기</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
    <message>
      <source>No cause was recorded since the window opened.</source>
      <translation>창을 연 뒤로 기록된 원인이 없습니다.</translation>
    </message>
  </context>
</TS>
