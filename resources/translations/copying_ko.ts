<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/copying/dialog.py</name>
    <message>
      <source>Copy to another cluster</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copy from another cluster</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Show the plan</source>
      <translation type="unfinished" />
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
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>all, or names like orders, shop.*</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>No records</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>All records</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The last of each partition</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Those since a time</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>How many</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Since</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>Offsets of groups</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>none; * for all, or names</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Replicas</source>
      <translation>복제본</translation>
    </message>
    <message>
      <source>As at the source</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copy ACLs</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Append to topics that the target already has</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Nothing is changed before you have seen the plan.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Plan and report</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>{name} is saved as read-only. To allow changes, edit it on the page of clusters.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Reading both clusters…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copying…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Start the copy</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/copying/feature.py</name>
    <message>
      <source>Copy to…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copies topics, records, offsets and ACLs to another cluster</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copy from…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copies topics, records, offsets and ACLs from another cluster into this one</source>
      <translation type="unfinished" />
    </message>
  </context>
</TS>
