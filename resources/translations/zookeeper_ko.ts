<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/zookeeper/tree.py</name>
    <message>
      <source>Znode</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Owner</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>An ephemeral znode is deleted when the session of its owner ends.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Version</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Watches</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Znodes</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/zookeeper/view.py</name>
    <message>
      <source>Shows the znodes whose path or value has all these words.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Servers</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Sessions</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Znode</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Znodes</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Server</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Role</source>
      <translation>역할</translation>
    </message>
    <message>
      <source>Last zxid</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Owner</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>Session id</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Time left</source>
      <translation type="unfinished" />
    </message>
    <message numerus="yes">
      <source>{n} watches</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} znodes</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message>
      <source>Select a znode to see its value and who watches it.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>no data</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>version {version}</source>
      <translation>버전 {version}</translation>
    </message>
    <message>
      <source>written at {time}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>ephemeral: it ends with the session of {owner}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>watched by {names}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>its children are watched by {names}</source>
      <translation type="unfinished" />
    </message>
  </context>
</TS>
