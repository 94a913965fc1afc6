<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/lab/control/client.py</name>
    <message>
      <source>The records may have been written.</source>
      <translation>레코드가 기록되었을 수 있습니다.</translation>
    </message>
    <message>
      <source>The cluster at {url} did not respond ({reason}). Check that it is still running.</source>
      <translation>{url}의 클러스터가 응답하지 않습니다({reason}). 아직 실행 중인지 확인하세요.</translation>
    </message>
    <message>
      <source>The cluster at {url} did not finish the operation within {seconds:g} s. Check its log.</source>
      <translation>{url}의 클러스터가 {seconds:g}초 안에 작업을 마치지 못했습니다. 클러스터의 로그를 확인하세요.</translation>
    </message>
    <message>
      <source>{url} (process {pid})</source>
      <translation>{url}(프로세스 {pid})</translation>
    </message>
    <message>
      <source>The cluster at {name} does not respond. Check whether it is suspended or paused in a debugger. The operation may still run when it resumes.</source>
      <translation>{name}의 클러스터가 응답하지 않습니다. 일시 중지되었거나 디버거에서 멈춰 있는지 확인하세요. 클러스터가 재개되면 작업이 실행될 수 있습니다.</translation>
    </message>
    <message>
      <source>The control API URL {url} or its token is malformed. Use the format http://HOST:PORT.</source>
      <translation>제어 API URL {url} 또는 토큰의 형식이 잘못되었습니다. http://HOST:PORT 형식을 사용하세요.</translation>
    </message>
    <message>
      <source>{url} returned HTTP status {status}.</source>
      <translation>{url}이(가) HTTP 상태 {status}(으)로 응답했습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/control/contract.py</name>
    <message>
      <source>The cluster {name} runs KafkaLab {theirs} and cannot be controlled from KafkaLab {ours}. Use the same version for both.</source>
      <translation>클러스터 {name}의 버전은 KafkaLab {theirs}이므로 KafkaLab {ours}에서 제어할 수 없습니다. 양쪽에서 같은 버전을 사용하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/control/mirror.py</name>
    <message>
      <source>The window is closing.</source>
      <translation>창을 닫는 중입니다.</translation>
    </message>
    <message>
      <source>The cluster {name} has not responded yet. Check whether its process is suspended.</source>
      <translation>클러스터 {name}이(가) 아직 응답하지 않습니다. 프로세스가 일시 중지되었는지 확인하세요.</translation>
    </message>
    <message>
      <source>The cluster {name} has stopped sending updates. Check whether its process is suspended.</source>
      <translation>클러스터 {name}에서 업데이트가 오지 않습니다. 프로세스가 일시 중지되었는지 확인하세요.</translation>
    </message>
    <message>
      <source>The cluster {name} has exited. You can still rewind to see what happened.</source>
      <translation>클러스터 {name}이(가) 종료되었습니다. 되감기로 지난 상황을 계속 볼 수 있습니다.</translation>
    </message>
    <message>
      <source>The cluster {name} sent data that this app cannot process: {reason}</source>
      <translation>클러스터 {name}이(가) 이 앱에서 사용할 수 없는 데이터를 보냈습니다: {reason}</translation>
    </message>
    <message>
      <source>the connection to the cluster was closed</source>
      <translation>클러스터와의 연결이 끊어짐</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/control/queries.py</name>
    <message>
      <source>The cluster is not ready after {seconds:g} s. Check its log.</source>
      <translation>{seconds:g}초가 지나도 클러스터가 준비되지 않았습니다. 로그를 확인하세요.</translation>
    </message>
    <message>
      <source>Topic {topic!r} does not exist.</source>
      <translation>{topic} 토픽이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/control/service.py</name>
    <message>
      <source>The control API cannot listen on {host}, port {port}: {error}. Change --control-port or --control-host.</source>
      <translation>제어 API가 {host}의 포트 {port}에서 수신 대기할 수 없습니다: {error}. --control-port 또는 --control-host를 변경하세요.</translation>
    </message>
    <message>
      <source>Only temporary clusters can be reset, because a reset deletes all records. Run kafkalab serve or exec without --data-dir.</source>
      <translation>초기화는 모든 레코드를 삭제하므로 임시 클러스터에서만 가능합니다. --data-dir 없이 kafkalab serve 또는 exec를 실행하세요.</translation>
    </message>
    <message>
      <source>A cluster that started in ZooKeeper mode cannot be reset. Start a new cluster.</source>
      <translation>ZooKeeper 모드로 시작한 클러스터는 초기화할 수 없습니다. 새 클러스터를 시작하세요.</translation>
    </message>
    <message>
      <source>The cluster cannot be reset while Java processes are running. Stop them first.</source>
      <translation>Java 프로세스가 실행 중이면 클러스터를 초기화할 수 없습니다. 먼저 프로세스를 중지하세요.</translation>
    </message>
    <message>
      <source>The cluster cannot be reset because it has not finished starting.</source>
      <translation>클러스터가 아직 시작 중이므로 초기화할 수 없습니다.</translation>
    </message>
  </context>
</TS>
