<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/copy/batches.py</name>
    <message>
      <source>The leader does not know yet how the transaction at offset {offset} has ended.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The log has lost records, and no longer reaches offset {offset}.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/copy/comparison.py</name>
    <message>
      <source>{partition}: the target has records twice, from its offset {offset} on.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{partition}: the target does not have the source's record at offset {offset}.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/copy/plan.py</name>
    <message>
      <source>Choose the last records or those since a time, not both.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The offsets of groups can only be copied with records.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: create; partitions: {partitions}; replicas: {replicas}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: continue an earlier copy</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: exists; append to it</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: exists; leave it as it is</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>records: up to {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Group {group}: translate its offsets; partitions: {count}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>From {source} to {target}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Note: {text}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Problem: {text}</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/copy/planning.py</name>
    <message>
      <source>Source and target are the same cluster, {id}. Nothing was copied.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The source has no topic {name}, or it is internal, or this user may not see it.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Records of aborted transactions are left out, and offsets may differ at the target.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The target remembers the progress in the group {group}.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Passwords, SCRAM credentials and tokens cannot be read from a cluster, and are not copied.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic} has {count} replicas, but the target has brokers for only {brokers}.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: {key}={value} does not apply at the target.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: min.insync.replicas is lowered to {count}.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic} keeps its other settings at the target: {settings}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic} exists at the target. Leave it out, or allow appending to existing topics (--into-existing).</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic} has {count} partitions, and fewer at the target. Add partitions there.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{partition}: the copy ends at offset {offset}, where an open transaction begins.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{partition}: the earlier copy began at offset {offset}. Older records cannot be added.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The source has no group {name}, or this user may not see it.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{group} is a share group, whose state is not copied.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Group {group} has no offsets in these topics.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{side}: it has no authorizer, so no ACL is copied.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/copy/running.py</name>
    <message>
      <source>Preparing topics</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Copying records</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Comparing both sides</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{stage}: {done:,} of {total:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>waiting: {reason}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>records arrived: {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>compared and equal: {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>created</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Group {group}: offsets are translated</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>ACLs created: {count}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The copy is not complete. Run it again to continue, without gaps or duplicates.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The copy has ended with problems.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The copy is complete.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Stopped.</source>
      <translation>중지했습니다.</translation>
    </message>
    <message>
      <source>{partition}: further records that the target has not confirmed: {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{partition}: the source deleted records before they were copied. Offsets missed: {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The brokers do not show the change.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: copied records that one side has deleted or compacted since, and so not compared: {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{topic}: records of aborted transactions that were left out: {count:,}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Group {group} keeps the offset {offset} that it has for {partition} at the target.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/copy/sides.py</name>
    <message>
      <source>Source</source>
      <comment>of a copy</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Target</source>
      <comment>of a copy</comment>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/copy/transfer.py</name>
    <message>
      <source>The log does not fit the bookmark. Another copy is writing to it, or it has lost records.</source>
      <translation type="unfinished" />
    </message>
  </context>
</TS>
