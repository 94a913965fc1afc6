<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/traffic/controls.py</name>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>rate</source>
      <translation>속도</translation>
    </message>
    <message>
      <source>Runs a producer and two consumer groups on a demo topic. They are real clients that send and receive keyed records over TCP.</source>
      <translation>데모 토픽에서 실제 클라이언트를 TCP로 실행합니다. 키가 있는 레코드를 쓰는 프로듀서 하나와 컨슈머 그룹 두 개입니다.</translation>
    </message>
    <message>
      <source>{done} acknowledged · {failed} failed · {read} read</source>
      <translation>확인됨 {done} · 실패 {failed} · 읽음 {read}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/traffic/feature.py</name>
    <message>
      <source>Start demo traffic</source>
      <translation>데모 트래픽 시작</translation>
    </message>
    <message>
      <source>Writes keyed records to a demo topic with one producer and reads them with two consumer groups.</source>
      <translation>데모 토픽에서 키가 있는 레코드를 쓰는 프로듀서 하나와 컨슈머 그룹 두 개를 실행합니다.</translation>
    </message>
    <message>
      <source>Stop demo traffic</source>
      <translation>데모 트래픽 중지</translation>
    </message>
    <message>
      <source>Demo traffic…</source>
      <translation>데모 트래픽…</translation>
    </message>
    <message>
      <source>Sets the producer's send rate and acks setting</source>
      <translation>프로듀서의 속도와 acks를 설정합니다</translation>
    </message>
    <message>
      <source>The demo traffic is starting or stopping.</source>
      <translation>데모 트래픽을 시작하거나 중지하는 중입니다.</translation>
    </message>
    <message>
      <source>The cluster is still starting.</source>
      <translation>클러스터가 아직 시작 중입니다.</translation>
    </message>
    <message>
      <source>The demo traffic is already running.</source>
      <translation>데모 트래픽이 이미 실행 중입니다.</translation>
    </message>
    <message>
      <source>Demo traffic</source>
      <translation>데모 트래픽</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/traffic/reset.py</name>
    <message>
      <source>Reset demo</source>
      <translation>데모 재설정</translation>
    </message>
    <message>
      <source>Restarts nodes, heals links, and recreates the demo topic and its clients. Your own topics and groups stay.</source>
      <translation>노드를 재시작하고 링크를 복구한 뒤 데모 토픽과 클라이언트를 다시 만듭니다. 직접 만든 토픽과 그룹은 유지됩니다.</translation>
    </message>
    <message>
      <source>Resetting…</source>
      <translation>재설정 중…</translation>
    </message>
    <message>
      <source>The demo is being reset.</source>
      <translation>데모를 재설정하는 중입니다.</translation>
    </message>
    <message>
      <source>Reset the demo and delete {topic}?</source>
      <translation>데모를 재설정하고 {topic} 토픽을 삭제할까요?</translation>
    </message>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
    <message>
      <source>This deletes the records that {names} wrote to it.</source>
      <translation>{names}에서 이 토픽에 쓴 레코드가 삭제됩니다.</translation>
    </message>
    <message>
      <source>It has records from before the cluster was started, which may include yours. They will be deleted.</source>
      <translation>클러스터를 시작하기 전에 쓴 레코드가 있으며, 직접 쓴 레코드가 포함되어 있을 수 있습니다. 이 레코드는 삭제됩니다.</translation>
    </message>
    <message>
      <source>This deletes the offsets that {groups} committed for it.</source>
      <translation>{groups}에서 이 토픽에 커밋한 오프셋이 삭제됩니다.</translation>
    </message>
    <message>
      <source>Reset the demo</source>
      <translation>데모 재설정</translation>
    </message>
  </context>
</TS>
