<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/migration/feature.py</name>
    <message>
      <source>At the end the controllers stop writing to ZooKeeper, and ZooKeeper is stopped. That cannot be rolled back.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Migrate</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>This cluster does not run on ZooKeeper.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Next step of the migration</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Migrate to KRaft…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Roll the migration back</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Migration</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/migration/panel.py</name>
    <message>
      <source>source of truth</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>copy</source>
      <comment>of the metadata</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The cluster is starting.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>ZooKeeper</source>
      <translation>주키퍼</translation>
    </message>
    <message>
      <source>Next step</source>
      <translation>다음 단계</translation>
    </message>
    <message>
      <source>All steps…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Roll back</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>done</source>
      <translation>완료</translation>
    </message>
    <message>
      <source>next</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>later</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/migration/stages.py</name>
    <message>
      <source>The migration is complete.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The migration is final: ZooKeeper no longer gets the changes of the metadata.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The migration has not begun.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>A step is in progress.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Now: {step}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>waiting, because {reason}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Stopped: {reason}. Any of the buttons continues.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Next: restart the controllers without the migration flag, and stop ZooKeeper</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Next: {step}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The metadata lives in KRaft</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The metadata lives in KRaft, and ZooKeeper has a copy</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The metadata lives in ZooKeeper</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>No longer written to.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Stopped. Its files are still in the cluster's folder.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Holds the metadata. A broker is the controller.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Has a copy, which may lack the latest changes.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Has the changes up to offset {offset} of {latest}.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Holds the metadata in __cluster_metadata.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The quorum has no leader.</source>
      <translation>쿼럼에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>No controllers yet.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Brokers in this mode: {ids}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{done} of {count}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Controllers join</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>KRaft controllers start with the migration flag and an empty log. They change nothing yet.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Brokers register</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Each broker restarts with the flag. It stays in ZooKeeper mode, and also sends heartbeats to the controllers.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The metadata is copied</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The active controller takes /controller for good, and writes the znodes to its log in one transaction.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Both stores are written</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Each change is committed in KRaft, then written to ZooKeeper and pushed to brokers in ZooKeeper mode.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Brokers restart on KRaft</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>One at a time, with their logs, once all partitions are in sync. A rollback is still possible.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>ZooKeeper is let go</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The controllers restart without the flag, and ZooKeeper stops. There is no way back from here.</source>
      <translation type="unfinished" />
    </message>
  </context>
</TS>
