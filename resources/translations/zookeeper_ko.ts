<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/zookeeper/feature.py</name>
    <message>
      <source>ZooKeeper</source>
      <translation>주키퍼</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/zookeeper/tree.py</name>
    <message>
      <source>Znode</source>
      <translation>znode</translation>
    </message>
    <message>
      <source>Owner</source>
      <translation>소유자</translation>
    </message>
    <message>
      <source>An ephemeral znode is deleted when its owner's session ends.</source>
      <translation>임시 znode는 소유자의 세션이 끝나면 삭제됩니다.</translation>
    </message>
    <message>
      <source>Version</source>
      <translation>버전</translation>
    </message>
    <message>
      <source>Watches</source>
      <translation>워치</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Znodes</source>
      <translation>znode 트리</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/zookeeper/view.py</name>
    <message>
      <source>Shows only znodes whose path or value contains every word you enter.</source>
      <translation>경로나 값에 이 단어가 모두 들어 있는 znode를 표시합니다.</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Servers</source>
      <translation>서버</translation>
    </message>
    <message>
      <source>Sessions</source>
      <translation>세션</translation>
    </message>
    <message>
      <source>Znode</source>
      <translation>znode</translation>
    </message>
    <message>
      <source>Znodes</source>
      <translation>znode 트리</translation>
    </message>
    <message>
      <source>Server</source>
      <translation>서버</translation>
    </message>
    <message>
      <source>Role</source>
      <translation>역할</translation>
    </message>
    <message>
      <source>Last zxid</source>
      <translation>마지막 zxid</translation>
    </message>
    <message>
      <source>Owner</source>
      <translation>소유자</translation>
    </message>
    <message>
      <source>client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>Time left</source>
      <translation>남은 시간</translation>
    </message>
    <message>
      <source>Session id</source>
      <translation>세션 ID</translation>
    </message>
    <message numerus="yes">
      <source>{n} watches</source>
      <translation>
        <numerusform>워치 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} znodes</source>
      <translation>
        <numerusform>znode {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Select a znode to see its value and watchers.</source>
      <translation>znode를 선택하면 값과 워치를 건 클라이언트가 표시됩니다.</translation>
    </message>
    <message>
      <source>no data</source>
      <translation>데이터 없음</translation>
    </message>
    <message>
      <source>version {version}</source>
      <translation>버전 {version}</translation>
    </message>
    <message>
      <source>written at {time}</source>
      <translation>{time}에 기록됨</translation>
    </message>
    <message>
      <source>ephemeral: deleted when {owner}'s session ends</source>
      <translation>임시: {owner}의 세션과 함께 사라짐</translation>
    </message>
    <message>
      <source>watched by {names}</source>
      <translation>워치: {names}</translation>
    </message>
    <message>
      <source>its children are watched by {names}</source>
      <translation>자식에 대한 워치: {names}</translation>
    </message>
  </context>
</TS>
