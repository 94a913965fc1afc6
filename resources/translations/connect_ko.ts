<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/connect/masking.py</name>
    <message>
      <source>It is not clear which password {mask} stands for. Type the password again.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/connect/replay.py</name>
    <message>
      <source>number of tasks</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>target state</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>restart requested</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>deleted</source>
      <comment>a connector</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>created</source>
      <comment>a connector</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>settings changed</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>topic used</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>offset reset</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>offset committed</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/connect/rest.py</name>
    <message>
      <source>{name} has not stopped yet, so its offsets were not reset. Try again.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The workers are still rebalancing. Try again when their group is stable.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} does not answer as a Connect worker does.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} is not the address of a worker.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} cannot be reached ({reason}). Check the worker's listeners and rest.advertised settings.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} did not answer. Look at the worker's log.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The answer of {url} is too large.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} asks for a login, which KafkaLab cannot give.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} answered with HTTP status {status}.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/connect/watcher.py</name>
    <message>
      <source>No worker can be called. The Workers tab says why.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{url} is not the address of a worker.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The worker at {url} belongs to another Kafka cluster.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/actions.py</name>
    <message>
      <source>New connector…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Edit connector…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The tasks stay, and move no records</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The tasks end; the settings and offsets stay</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Pause connector</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Resume connector</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Stop connector</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Restart connector</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Reset the connector's offsets…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Delete connector…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Select a connector first.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Not in the connector's present state.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>No Connect worker is running.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>No worker can be called. The Workers tab says why.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Asking the worker…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{name} forgets its position, and reads its topics again from the start. Its target may get every record twice.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{name} forgets its position, and reads its source again from the start. Its topics may get every record twice.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>It is stopped for this, and then goes on as before.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Reset offsets</source>
      <translation>오프셋 재설정</translation>
    </message>
    <message>
      <source>{name} and its settings are deleted. Its topics and offsets stay: a new connector of this name goes on from there.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Delete connector</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/connectors_tab.py</name>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>task {number}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Worker</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Kind</source>
      <translation>종류</translation>
    </message>
    <message>
      <source>sink</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>source</source>
      <comment>a connector</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Plug-in</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Connectors</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Setting</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Offset</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Topics used</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Kafka Connect copies records between topics and files, databases and other systems. Its workers appear here.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The workers have no connector yet.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Waiting for the worker…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Edit…</source>
      <translation>편집…</translation>
    </message>
    <message>
      <source>Pause</source>
      <translation>일시 정지</translation>
    </message>
    <message>
      <source>Resume</source>
      <translation>재개</translation>
    </message>
    <message>
      <source>Stop</source>
      <translation>중지</translation>
    </message>
    <message>
      <source>Restart</source>
      <translation>재시작</translation>
    </message>
    <message>
      <source>Trace</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Settings</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>{offset} · lag {lag}</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/feature.py</name>
    <message>
      <source>Group of workers</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Connect</source>
      <comment>Kafka Connect</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Connectors</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Workers</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>History</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/form.py</name>
    <message>
      <source>Asking the worker…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>New connector</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Edit {name}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Create</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Save</source>
      <translation>저장</translation>
    </message>
    <message>
      <source>Plug-in</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Find a setting, or type the name of another one</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Find a setting</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Add setting</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>All settings</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>source</source>
      <comment>a connector</comment>
      <translation type="unfinished" />
    </message>
    <message>
      <source>sink</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The worker has no plug-in for connectors. Add one to its plugin.path, and restart it.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Choose a name without %, / and \: a worker could not change or delete this connector.</source>
      <translation type="unfinished" />
    </message>
    <message numerus="yes">
      <source>{n} settings need your attention.</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message>
      <source>Invalid value.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/lists.py</name>
    <message>
      <source>Address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>Version</source>
      <translation>버전</translation>
    </message>
    <message>
      <source>REST API</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Runs</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>No Connect worker is running.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Workers</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Call this address</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{name} task {number}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>on another machine, not called</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>answers</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Connector</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Task</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Change</source>
      <translation>변경</translation>
    </message>
    <message>
      <source>Record</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Details</source>
      <translation>세부 정보</translation>
    </message>
    <message>
      <source>What workers write to their internal topics appears here, once there is a connector and the topics are found.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>History</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>from {topics}</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/setting_field.py</name>
    <message>
      <source>default: {value}</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Replace the whole password of {name}.</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/words.py</name>
    <message>
      <source>running</source>
      <translation>실행 중</translation>
    </message>
    <message>
      <source>paused</source>
      <translation>일시 정지됨</translation>
    </message>
    <message>
      <source>stopped</source>
      <translation>중지됨</translation>
    </message>
    <message>
      <source>failed</source>
      <translation>실패</translation>
    </message>
    <message>
      <source>unassigned</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>restarting</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>its worker is gone</source>
      <translation type="unfinished" />
    </message>
    <message numerus="yes">
      <source>{n} tasks failed</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message>
      <source>Kafka Connect</source>
      <translation type="unfinished" />
    </message>
    <message numerus="yes">
      <source>{n} workers</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} connectors</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} tasks</source>
      <translation type="unfinished">
        <numerusform />
      </translation>
    </message>
    <message>
      <source>The connector {name} has failed.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Task {number} of {name} has failed.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Restart what has failed</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The other workers take over after scheduled.rebalance.max.delay.ms, by default 5 minutes, unless it comes back.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>A worker of {name} has left the group.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{group} has no worker, so no connector runs.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The connectors cannot be read at the moment.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>KafkaLab calls it only when you say so. Until then nothing can be changed, and passwords are told by their names only.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Call this address</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The worker at {url} is on another machine.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>No worker answers, so nothing can be changed.</source>
      <translation type="unfinished" />
    </message>
  </context>
</TS>
