<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/app/command_follower.py</name>
    <message>
      <source>The cluster keeps running until you close this window.</source>
      <translation>이 창을 닫을 때까지 클러스터는 계속 실행됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/compose_containers.py</name>
    <message>
      <source>Run it again</source>
      <translation>다시 실행</translation>
    </message>
    <message>
      <source>docker compose up has ended.</source>
      <translation>docker compose up이 종료되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/hosts.py</name>
    <message>
      <source>The window is closing.</source>
      <translation>창을 닫는 중입니다.</translation>
    </message>
    <message>
      <source>The cluster is already running.</source>
      <translation>클러스터가 이미 실행 중입니다.</translation>
    </message>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>The cluster is not attached.</source>
      <translation>클러스터에 연결되어 있지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/lab_session.py</name>
    <message>
      <source>Demo traffic is not available in this window.</source>
      <translation>이 창에는 데모 트래픽이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/last_cluster.py</name>
    <message>
      <source>Could not reopen {name}. {reason}</source>
      <translation>{name} 클러스터를 다시 열 수 없습니다. {reason}</translation>
    </message>
    <message>
      <source>No cluster was found in {folder}.</source>
      <translation>{folder}에서 클러스터를 찾을 수 없습니다.</translation>
    </message>
    <message>
      <source>Another process is using it.</source>
      <translation>다른 프로세스가 사용 중입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/lesson_window.py</name>
    <message>
      <source>Demo traffic is not available in lessons.</source>
      <translation>레슨에서는 데모 트래픽을 사용할 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/own_session.py</name>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>Start the cluster</source>
      <translation>클러스터 시작</translation>
    </message>
    <message>
      <source>Start the demo traffic</source>
      <translation>데모 트래픽 시작</translation>
    </message>
    <message>
      <source>Start ZooKeeper on other ports</source>
      <translation>다른 포트에서 주키퍼 시작</translation>
    </message>
    <message>
      <source>Start on port {port}</source>
      <translation>포트 {port}에서 시작</translation>
    </message>
    <message>
      <source>Try again</source>
      <translation>다시 시도</translation>
    </message>
    <message>
      <source>Start again</source>
      <translation>다시 시작</translation>
    </message>
    <message>
      <source>Another KafkaLab is running on port {port}: {name} (pid {pid}).</source>
      <translation>포트 {port}에서 다른 KafkaLab이 실행 중입니다: {name}(pid {pid}).</translation>
    </message>
    <message>
      <source>Open that cluster</source>
      <translation>그 클러스터 열기</translation>
    </message>
    <message>
      <source>Running a program needs the control API, which is off. Start KafkaLab without --no-control.</source>
      <translation>프로그램을 실행하려면 제어 API가 필요하지만 꺼져 있습니다. --no-control 없이 KafkaLab을 시작하세요.</translation>
    </message>
    <message>
      <source>Programs cannot be run, because the cluster could not be registered. Set {variable} to a writable directory.</source>
      <translation>클러스터를 등록하지 못해 프로그램을 실행할 수 없습니다. {variable}을(를) 쓰기 가능한 디렉터리로 설정하세요.</translation>
    </message>
    <message>
      <source>{reason} The cluster's nodes have also stopped.</source>
      <translation>{reason} 노드도 함께 종료되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/recording_window.py</name>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>without keys and values</source>
      <translation>키와 값 제외</translation>
    </message>
    <message>
      <source>reading… {percent}%</source>
      <translation>읽는 중… {percent} %</translation>
    </message>
    <message>
      <source>the view will jump to {time} after the recording has loaded</source>
      <translation>읽기가 끝나면 {time} 시점으로 이동</translation>
    </message>
    <message>
      <source>The recording is corrupt and can only be shown up to {time}.</source>
      <translation>녹화가 손상되어 {time}까지만 표시합니다.</translation>
    </message>
    <message>
      <source>The recording is corrupt and cannot be shown.</source>
      <translation>녹화가 손상되어 아무것도 표시할 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/recordings.py</name>
    <message>
      <source>Open as a recording</source>
      <translation>녹화로 열기</translation>
    </message>
    <message>
      <source>Open recording…</source>
      <translation>녹화 열기…</translation>
    </message>
    <message>
      <source>Opens a saved recording in a separate window</source>
      <translation>저장된 녹화를 별도의 창에 표시합니다</translation>
    </message>
    <message>
      <source>Opening {path}</source>
      <translation>{path} 여는 중</translation>
    </message>
    <message>
      <source>Recordings</source>
      <translation>녹화</translation>
    </message>
    <message>
      <source>All files</source>
      <translation>모든 파일</translation>
    </message>
    <message>
      <source>Open recording</source>
      <translation>녹화 열기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/saved_incidents.py</name>
    <message>
      <source>This cluster's past problems are not remembered. {reason}</source>
      <translation>이 클러스터의 지난 문제를 기억할 수 없습니다. {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/saved_output.py</name>
    <message>
      <source>The output of programs is not saved. {reason}</source>
      <translation>프로그램의 출력이 저장되지 않습니다. {reason}</translation>
    </message>
    <message>
      <source>Some saved output could not be deleted. {reason}</source>
      <translation>저장된 출력 일부를 삭제하지 못했습니다. {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/saved_project.py</name>
    <message>
      <source>This cluster's applications are not remembered. {reason}</source>
      <translation>이 클러스터의 애플리케이션을 기억할 수 없습니다. {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/second_start.py</name>
    <message>
      <source>Choose a directory for the new cluster</source>
      <translation>새 클러스터의 디렉터리 선택</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/app/session.py</name>
    <message>
      <source>Copying {name}…</source>
      <translation>{name} 복사 중…</translation>
    </message>
    <message>
      <source>Could not copy the cluster: {reason}</source>
      <translation>클러스터를 복사하지 못했습니다: {reason}</translation>
    </message>
  </context>
</TS>
