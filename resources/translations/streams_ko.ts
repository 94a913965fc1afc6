<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/streams/feature.py</name>
    <message>
      <source>Topology</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/streams/graph_picture.py</name>
    <message>
      <source>Topology</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Click for the records of {topic}</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/streams/tab.py</name>
    <message>
      <source>Sub-topology</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Leads to</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Written</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Read</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/streams/tasks_picture.py</name>
    <message>
      <source>active: {tasks}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>standby: {tasks}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>No instance</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>These tasks wait for one.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The application is not running.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Instance {name}</source>
      <translation type="unfinished" />
    </message>
    <message numerus="yes">
      <source>{n} threads</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message>
      <source>✕ not connected; its session has not ended</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{count} standby</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>no tasks</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>took {tasks} from {instance}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Tasks by instance</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/streams/words.py</name>
    <message>
      <source>Global stores</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Sub-topology not known</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Sub-topology {id}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The classic protocol reveals no processors. With group.protocol=streams, clients of Kafka 4.4 and later send them.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The topology has more than {count} processors, so they are not drawn.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The coordinator does not have the processors. Clients of Kafka 4.4 and later send them.</source>
      <translation type="unfinished" />
    </message>
    <message numerus="yes">
      <source>{n} tasks</source>
      <translation>
        <numerusform>태스크 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>one of the sub-topologies</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>not created yet</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>does not exist</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>changelog</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>repartition</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>topic</source>
      <translation>토픽</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>restoring in {n} tasks · {share}</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message>
      <source>store</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>store without a changelog</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>sink that chooses a topic for each record</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>source</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>sink</source>
      <translation>싱크</translation>
    </message>
    <message>
      <source>processor</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>processors not shown</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{task} restores · {share} % · {left} to go</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>lag {lag}</source>
      <translation>랙 {lag}</translation>
    </message>
  </context>
</TS>
