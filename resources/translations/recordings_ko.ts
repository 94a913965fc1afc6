<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/recordings/compare_dialog.py</name>
    <message>
      <source>Applies to</source>
      <translation>대상</translation>
    </message>
    <message>
      <source>Property</source>
      <translation>속성</translation>
    </message>
    <message>
      <source>First point in time</source>
      <translation>첫 번째 시점</translation>
    </message>
    <message>
      <source>Second point in time</source>
      <translation>두 번째 시점</translation>
    </message>
    <message>
      <source>Difference</source>
      <translation>차이</translation>
    </message>
    <message>
      <source>Compare points in time</source>
      <translation>시점 비교</translation>
    </message>
    <message>
      <source>Differences</source>
      <translation>차이점</translation>
    </message>
    <message>
      <source>the time you are viewing</source>
      <translation>표시 중인 시점</translation>
    </message>
    <message>
      <source>the start of the recording</source>
      <translation>녹화의 시작</translation>
    </message>
    <message>
      <source>now</source>
      <translation>지금</translation>
    </message>
    <message>
      <source>the end of the recording</source>
      <translation>녹화의 끝</translation>
    </message>
    <message>
      <source>{time} is outside the recording's time range.</source>
      <translation>{time} 시점은 녹화에 없습니다.</translation>
    </message>
    <message>
      <source>Leaders, ISRs, assignments, offsets and configs are the same at both points in time.</source>
      <translation>두 시점의 리더, ISR, 할당, 오프셋, 설정이 같습니다.</translation>
    </message>
    <message numerus="yes">
      <source>{n} differences</source>
      <translation>
        <numerusform>차이 {n}개</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/recordings/differences.py</name>
    <message>
      <source>state</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>leader</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>default</source>
      <translation>기본값</translation>
    </message>
    <message>
      <source>hidden</source>
      <translation>숨김</translation>
    </message>
    <message>
      <source>replicas</source>
      <translation>복제본</translation>
    </message>
    <message>
      <source>log start offset</source>
      <translation>로그 시작 오프셋</translation>
    </message>
    <message>
      <source>high watermark</source>
      <translation>하이 워터마크</translation>
    </message>
    <message>
      <source>log end offset</source>
      <translation>로그 끝 오프셋</translation>
    </message>
    <message>
      <source>assignment</source>
      <translation>할당</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>assigned to</source>
      <translation>할당 대상</translation>
    </message>
    <message>
      <source>committed offset</source>
      <translation>커밋된 오프셋</translation>
    </message>
    <message>
      <source>{node_id} in epoch {epoch}</source>
      <translation>{node_id} (에포크 {epoch})</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/recordings/feature.py</name>
    <message>
      <source>Nothing has been recorded yet.</source>
      <translation>아직 녹화된 내용이 없습니다.</translation>
    </message>
    <message>
      <source>Save recording…</source>
      <translation>녹화 저장…</translation>
    </message>
    <message>
      <source>Saves the recording to a file that you can open without a running cluster</source>
      <translation>녹화된 구간을 클러스터 없이 열 수 있는 파일로 저장합니다</translation>
    </message>
    <message>
      <source>Compare points in time…</source>
      <translation>시점 비교…</translation>
    </message>
    <message>
      <source>Shows changes in leaders, ISRs, assignments, offsets and configs</source>
      <translation>서로 다른 리더, ISR, 할당, 오프셋, 설정을 나열합니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/recordings/save_dialog.py</name>
    <message>
      <source>The file always includes names, addresses and changed configs. It omits login credentials and sensitive configs.</source>
      <translation>파일에는 이름, 주소, 변경된 설정이 항상 포함됩니다. 로그인 자격 증명과 민감한 설정은 제외됩니다.</translation>
    </message>
    <message>
      <source>Save recording</source>
      <translation>녹화 저장</translation>
    </message>
    <message>
      <source>Save…</source>
      <translation>저장…</translation>
    </message>
    <message>
      <source>The recording covers {span}, from {start} to {end}.</source>
      <translation>녹화 길이는 {span}이며, {start}부터 {end}까지입니다.</translation>
    </message>
    <message>
      <source>Include the keys, values, headers and schemas of captured records</source>
      <translation>캡처된 레코드의 키, 값, 헤더, 스키마 포함</translation>
    </message>
    <message>
      <source>This option also saves the contents of any znodes that you created.</source>
      <translation>직접 만든 znode의 데이터에도 이 옵션이 적용됩니다.</translation>
    </message>
    <message>
      <source>Include the output and source lines of programs</source>
      <translation>프로그램의 출력과 소스 코드 줄 포함</translation>
    </message>
    <message>
      <source>Output can quote records, so it is saved only together with them.</source>
      <translation>출력에 레코드 내용이 들어 있을 수 있으므로 레코드와 함께 저장할 때만 포함됩니다.</translation>
    </message>
    <message>
      <source>Recognized passwords and tokens are masked in output and source lines, but others may remain. Records are not masked.</source>
      <translation>출력과 소스 코드 줄에서 인식된 비밀번호와 토큰은 가려지지만, 인식되지 않은 것은 남을 수 있습니다. 레코드는 가려지지 않습니다.</translation>
    </message>
    <message>
      <source>Recordings</source>
      <translation>녹화</translation>
    </message>
    <message>
      <source>Saved to {path} without schemas, so some records stay undecoded. {reason}</source>
      <translation>{path}에 스키마 없이 저장했으므로 일부 레코드는 디코딩되지 않습니다. {reason}</translation>
    </message>
    <message>
      <source>Saved to {path}</source>
      <translation>{path}에 저장했습니다</translation>
    </message>
    <message>
      <source>Saving {path}</source>
      <translation>{path} 저장 중</translation>
    </message>
  </context>
</TS>
