<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/learn/lessons/catalogue.py</name>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Producers</source>
      <translation>프로듀서</translation>
    </message>
    <message>
      <source>Consumers</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>Storage</source>
      <translation>스토리지</translation>
    </message>
    <message>
      <source>Failure</source>
      <comment>part of the course</comment>
      <translation>장애</translation>
    </message>
    <message>
      <source>Applications</source>
      <translation>애플리케이션</translation>
    </message>
    <message>
      <source>Controllers</source>
      <translation>컨트롤러</translation>
    </message>
    <message>
      <source>Streams and Connect</source>
      <translation>Streams와 Connect</translation>
    </message>
    <message>
      <source>ZooKeeper (optional)</source>
      <translation>ZooKeeper (선택)</translation>
    </message>
    <message>
      <source>Mysteries</source>
      <translation>미스터리</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/conditions.py</name>
    <message>
      <source>Write a condition as QUANTITY OPERATOR VALUE, with spaces around the operator. Valid operators: {signs}</source>
      <translation>조건은 QUANTITY OPERATOR VALUE 형식으로 쓰고, 연산자 앞뒤에 공백을 넣으세요. 사용할 수 있는 연산자: {signs}</translation>
    </message>
    <message>
      <source>To use a value that was saved with 'remember', put its name in braces: {name}</source>
      <translation>'remember'로 저장한 값은 중괄호 안에 쓰세요: {name}</translation>
    </message>
    <message>
      <source>'{word}' is not a number.</source>
      <translation>숫자가 아닙니다: '{word}'</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/detours.py</name>
    <message>
      <source>This step is not about {name}, which is no longer running.</source>
      <translation>{name}이(가) 더 이상 실행되고 있지 않습니다. 이 단계에서 다루는 대상이 아닙니다.</translation>
    </message>
    <message>
      <source>The lesson still needs the network fault that was cleared.</source>
      <translation>방금 해제한 네트워크 장애는 레슨에 아직 필요합니다.</translation>
    </message>
    <message>
      <source>This step does not need a disk fault on {name}.</source>
      <translation>이 단계에는 {name}의 디스크 장애가 필요하지 않습니다.</translation>
    </message>
    <message>
      <source>This step does not need a clock jump on {name}.</source>
      <translation>이 단계에서는 {name}의 시계를 바꿀 필요가 없습니다.</translation>
    </message>
    <message>
      <source>This step does not need a change to {setting}.</source>
      <translation>이 단계에는 {setting} 변경이 필요하지 않습니다.</translation>
    </message>
    <message>
      <source>This step does not need “{action}”. You can go on, or restart the step.</source>
      <translation>이 단계에는 “{action}” 작업이 필요하지 않습니다. 그대로 진행하거나 단계를 다시 시작하세요.</translation>
    </message>
    <message>
      <source>This step does not need a network fault.</source>
      <translation>이 단계에는 네트워크 장애가 필요하지 않습니다.</translation>
    </message>
    <message>
      <source>This step does not need another fault rule.</source>
      <translation>이 단계에는 다른 장애 규칙이 필요하지 않습니다.</translation>
    </message>
    <message>
      <source>The topic {topic} was deleted, and the lesson may need it.</source>
      <translation>{topic} 토픽이 삭제되었습니다. 레슨에 필요할 수 있습니다.</translation>
    </message>
    <message>
      <source>This step does not need the client {name}.</source>
      <translation>이 단계에는 {name} 클라이언트가 필요하지 않습니다.</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message>
      <source>It is too early to start {name}.</source>
      <translation>{name} 시작은 아직 이릅니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/errors.py</name>
    <message>
      <source>'{word}' is not valid here. Did you mean '{nearest}'?</source>
      <translation>여기서는 쓸 수 없는 단어입니다: '{word}'. 혹시 '{nearest}'인가요?</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/java_orders.py</name>
    <message>
      <source>Expected syntax: {usage}</source>
      <translation>다음 형식으로 쓰세요: {usage}</translation>
    </message>
    <message>
      <source>A lesson cannot set {setting}, because it could give access to resources outside the lesson's cluster.</source>
      <translation>레슨에서는 {setting} 설정을 바꿀 수 없습니다. 레슨의 클러스터 밖에 영향을 줄 수 있기 때문입니다.</translation>
    </message>
    <message>
      <source>No Connect worker is running. Start one first.</source>
      <translation>실행 중인 Connect 워커가 없습니다. 먼저 하나를 시작하세요.</translation>
    </message>
    <message>
      <source>Append lines to {file}</source>
      <translation>{file}에 줄 덧붙이기</translation>
    </message>
    <message>
      <source>Append lines</source>
      <translation>줄 덧붙이기</translation>
    </message>
    <message>
      <source>Appends numbered lines to a file.</source>
      <translation>번호가 붙은 줄을 파일에 추가합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/manual_orders.py</name>
    <message>
      <source>Poll with {name}</source>
      <translation>{name} 폴링</translation>
    </message>
    <message>
      <source>Poll</source>
      <translation>폴링</translation>
    </message>
    <message>
      <source>Receives the next records.</source>
      <translation>다음 레코드를 받습니다.</translation>
    </message>
    <message>
      <source>Commit with {name}</source>
      <translation>{name} 커밋</translation>
    </message>
    <message>
      <source>Commit</source>
      <translation>커밋</translation>
    </message>
    <message>
      <source>Saves the group's progress.</source>
      <translation>그룹의 진행 위치를 저장합니다.</translation>
    </message>
    <message>
      <source>Seek with {name}</source>
      <translation>{name} 위치 이동</translation>
    </message>
    <message>
      <source>Seek</source>
      <translation>이동</translation>
    </message>
    <message>
      <source>Sets the offset that is read next.</source>
      <translation>다음에 읽을 오프셋을 정합니다.</translation>
    </message>
    <message>
      <source>There is no consumer named {name} with polling=manual.</source>
      <translation>이름이 {name}이고 polling=manual인 컨슈머가 없습니다.</translation>
    </message>
    <message>
      <source>The client {name} is not responding.</source>
      <translation>{name} 클라이언트가 응답하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/orders.py</name>
    <message>
      <source>Expected syntax: {usage}</source>
      <translation>다음 형식으로 쓰세요: {usage}</translation>
    </message>
    <message>
      <source>'{name}' is a reserved word. Choose another name.</source>
      <translation>'{name}' 이름은 예약어입니다. 다른 이름을 선택하세요.</translation>
    </message>
    <message>
      <source>Invalid duration '{word}'. Use a number of seconds up to {most}.</source>
      <translation>'{word}' 값은 {most} 이하의 초 단위 숫자가 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/outline.py</name>
    <message>
      <source>A lesson must have a single title (# Title), followed by a heading (## Step) for each step.</source>
      <translation>레슨에는 # 제목이 하나 있고, 그 뒤에 단계마다 ## 제목이 옵니다.</translation>
    </message>
    <message>
      <source>This line closes a code block that was never opened. Start a block with ```lesson, ```sh or ```python.</source>
      <translation>블록은 ```lesson, ```sh 또는 ```python으로 시작합니다. 이 줄이 닫을 블록은 없습니다.</translation>
    </message>
    <message>
      <source>This code block is not closed. Add a closing ``` line.</source>
      <translation>이 블록을 닫는 ``` 줄이 없습니다.</translation>
    </message>
    <message>
      <source>A lesson must start with a title: # Title</source>
      <translation>레슨은 제목으로 시작합니다: # 제목</translation>
    </message>
    <message>
      <source>The file does not exist.</source>
      <translation>그런 파일이 없습니다.</translation>
    </message>
    <message>
      <source>The file cannot be read: {reason}.</source>
      <translation>파일을 읽을 수 없습니다: {reason}.</translation>
    </message>
    <message>
      <source>A lesson file must not exceed {size} KiB.</source>
      <translation>레슨의 크기는 최대 {size} KiB입니다.</translation>
    </message>
    <message>
      <source>This line is neither UTF-8 nor UTF-16. Save the file as UTF-8.</source>
      <translation>이 줄은 UTF-8도 UTF-16도 아닙니다. 파일을 UTF-8로 저장하세요.</translation>
    </message>
    <message>
      <source>A line can have at most {count} characters.</source>
      <translation>한 줄은 최대 {count}자입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/play.py</name>
    <message>
      <source>This condition was not met within {seconds:g} s: {condition}</source>
      <translation>{seconds:g}초 안에 조건이 충족되지 않았습니다: {condition}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/quantities/schemas.py</name>
    <message>
      <source>(cannot be read)</source>
      <translation>(읽을 수 없음)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/quantities/table.py</name>
    <message>
      <source>Expected syntax: {usage}</source>
      <translation>다음 형식으로 쓰세요: {usage}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/reader.py</name>
    <message>
      <source>A lesson must have at least one step. Start each step with a heading such as '## Title'.</source>
      <translation>레슨에는 단계가 있어야 합니다: ## 제목</translation>
    </message>
    <message>
      <source>Another step has the id '{id}'. Give each step a unique id.</source>
      <translation>다른 단계가 '{id}' ID를 쓰고 있습니다.</translation>
    </message>
    <message>
      <source>A translation must have the same steps as the lesson, in the same order: {ids}</source>
      <translation>번역에는 레슨의 단계가 같은 순서로 있어야 합니다: {ids}</translation>
    </message>
    <message>
      <source>A translation must contain only text, without code blocks.</source>
      <translation>번역에는 글만 쓰고, 블록은 넣지 않습니다.</translation>
    </message>
    <message>
      <source>The translation must have the same number of '{what}' entries as the original lesson (expected {wanted}, found {found}).</source>
      <translation>여기에 '{what}' 항목이 레슨에는 {wanted}개, 번역에는 {found}개 있습니다.</translation>
    </message>
    <message>
      <source>The translation and the original lesson mark different answers as correct.</source>
      <translation>레슨에는 다른 보기가 정답으로 표시되어 있습니다.</translation>
    </message>
    <message>
      <source>'{key}:' must be inside a ```lesson block.</source>
      <translation>'{key}:'은(는) ```lesson 줄과 ``` 줄 사이에 써야 합니다.</translation>
    </message>
    <message>
      <source>Enter a whole number from {low} to {high}.</source>
      <translation>{low}부터 {high}까지의 정수를 입력하세요.</translation>
    </message>
    <message>
      <source>Expected syntax: {usage}</source>
      <translation>다음 형식으로 쓰세요: {usage}</translation>
    </message>
    <message>
      <source>The key '{key}:' appears twice. Remove one of the lines.</source>
      <translation>'{key}:' 항목이 두 번 있습니다.</translation>
    </message>
    <message>
      <source>'{key}:' requires '{other}:' in the same step. Add the missing line.</source>
      <translation>'{key}:' 항목에는 '{other}:' 항목도 필요합니다.</translation>
    </message>
    <message>
      <source>'{key}:' cannot be combined with '{other}:'.</source>
      <translation>'{key}:' 항목은 '{other}:' 항목과 함께 쓸 수 없습니다.</translation>
    </message>
    <message>
      <source>Write 'Question:', followed by two or more choices that start with '- [ ]'. Mark the correct choice with '- [x]'.</source>
      <translation>'Question:' 다음에 '- [ ]' 보기를 둘 이상 쓰고, 정답은 '- [x]'로 표시하세요.</translation>
    </message>
    <message>
      <source>Each 'unexpected:' condition needs one paragraph that explains it. Start the paragraph with 'Unexpected:'.</source>
      <translation>'unexpected:' 항목마다 'Unexpected:'로 시작하는 문단이 하나씩 필요합니다.</translation>
    </message>
    <message>
      <source>Wrong number of 'Failed:' paragraphs. Each 'failed:' or 'test:' line needs one paragraph that explains the failure.</source>
      <translation>'failed:'마다 'Failed:' 문단을 하나씩 쓰고, 단계에 'test:'가 있으면 하나를 더 쓰세요.</translation>
    </message>
    <message>
      <source>The key '{key}:' must be inside a step. Move it below a step heading.</source>
      <translation>'{key}:' 항목은 단계 안에 써야 합니다.</translation>
    </message>
    <message>
      <source>The key '{key}:' applies to the whole lesson. Move it before the first step.</source>
      <translation>'{key}:' 항목은 첫 단계 앞에 써야 합니다.</translation>
    </message>
    <message>
      <source>Put 'undo:' directly after the 'wrong:' line that it reverts.</source>
      <translation>'undo:'는 되돌릴 'wrong:' 바로 다음에 쓰세요.</translation>
    </message>
    <message>
      <source>A heading cannot be empty. It also cannot contain live values, because it is shown before its step runs.</source>
      <translation>제목에는 글이 있어야 하며, 측정값은 넣을 수 없습니다. 제목은 단계가 시작되기 전에 표시됩니다.</translation>
    </message>
    <message>
      <source>A link must point to term:ID or lesson:ID. Write other URLs as plain text.</source>
      <translation>링크는 term:ID 또는 lesson:ID로 연결됩니다. 다른 주소는 글로 쓰세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/readings.py</name>
    <message>
      <source>A closing quotation mark is missing.</source>
      <translation>닫는 따옴표가 없습니다.</translation>
    </message>
    <message>
      <source>The condition must specify a value to check, for example: leader orders-0</source>
      <translation>측정 항목이 없습니다. 예: leader orders-0</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/remarks.py</name>
    <message>
      <source>The cluster did not reach the state that this step needs.</source>
      <translation>클러스터가 이 단계에 필요한 상태가 되지 않았습니다.</translation>
    </message>
    <message>
      <source>This step should be complete by now. An earlier change may be in the way: restart the step.</source>
      <translation>이 단계는 이미 끝났어야 합니다. 앞서 바꾼 내용이 방해하고 있을 수 있으니 단계를 다시 시작하세요.</translation>
    </message>
    <message>
      <source>These values cannot be used. Check them and try again.</source>
      <translation>이 값은 사용할 수 없습니다. 확인한 뒤 다시 시도하세요.</translation>
    </message>
    <message>
      <source>“{action}” did not complete: {reason}</source>
      <translation>“{action}” 작업이 완료되지 않았습니다: {reason}</translation>
    </message>
    <message>
      <source>“{action}” had no effect. It may have been done already.</source>
      <translation>“{action}” 작업이 적용되지 않았습니다. 이미 실행되었을 수 있습니다.</translation>
    </message>
    <message>
      <source>Kafka rejected these values with {error}.</source>
      <translation>Kafka가 {error} 오류로 이 값을 거부했습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/run.py</name>
    <message>
      <source>An internal error occurred in this lesson. See the KafkaLab log for details.</source>
      <translation>이 레슨에서 KafkaLab에 오류가 생겼습니다. 자세한 내용은 로그에 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/schema_orders.py</name>
    <message>
      <source>The schema registry is not running.</source>
      <translation>스키마 레지스트리가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>Subject {subject} has no versions.</source>
      <translation>{subject} 서브젝트에 버전이 없습니다.</translation>
    </message>
    <message>
      <source>In this lesson, the default must have the first of the field's types, which is {type}.</source>
      <translation>이 레슨에서 기본값은 필드의 첫 번째 타입인 {type}이어야 합니다.</translation>
    </message>
    <message>
      <source>The registry rejected the schema. {reason}</source>
      <translation>레지스트리가 스키마를 거부했습니다. {reason}</translation>
    </message>
    <message>
      <source>Register the schema</source>
      <translation>스키마 등록</translation>
    </message>
    <message>
      <source>Adds a version to a subject, if it is compatible.</source>
      <translation>호환되면 서브젝트에 버전을 추가합니다.</translation>
    </message>
    <message>
      <source>The schema of {subject} is not an Avro record.</source>
      <translation>{subject}의 스키마는 Avro 레코드가 아닙니다.</translation>
    </message>
    <message>
      <source>Could not write to {topic}: {reason}</source>
      <translation>{topic} 토픽에 쓰지 못했습니다: {reason}</translation>
    </message>
    <message>
      <source>Write to {topic}</source>
      <translation>{topic} 토픽에 쓰기</translation>
    </message>
    <message>
      <source>Write records</source>
      <translation>레코드 쓰기</translation>
    </message>
    <message>
      <source>Uses the topic's latest schema.</source>
      <translation>토픽의 최신 스키마를 사용합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/settings.py</name>
    <message>
      <source>A lesson cannot set {setting}, because it could give access to resources outside the lesson's cluster.</source>
      <translation>레슨에서는 {setting} 설정을 바꿀 수 없습니다. 레슨의 클러스터 밖에 영향을 줄 수 있기 때문입니다.</translation>
    </message>
    <message>
      <source>Lesson configs cannot contain variables.</source>
      <translation>레슨의 설정에는 변수를 쓸 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/sights.py</name>
    <message>
      <source>Unknown control '{name}'. Did you mean {nearest}?</source>
      <translation>'{name}' 컨트롤은 없습니다. 혹시 {nearest}인가요?</translation>
    </message>
    <message>
      <source>Unknown page '{name}'. Did you mean {nearest}?</source>
      <translation>'{name}' 페이지는 없습니다. 혹시 {nearest}인가요?</translation>
    </message>
    <message>
      <source>'{text}' is not valid. Expected syntax: {usage}</source>
      <translation>'{text}' 항목은 다음 형식으로 쓰세요: {usage}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/text.py</name>
    <message>
      <source>Lessons cannot contain images.</source>
      <translation>레슨에는 이미지를 넣을 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/lessons/typography.py</name>
    <message>
      <source>Replace the typographic character {character} with {typed}.</source>
      <translation>인쇄용 문자 {character} 대신 {typed} 문자를 사용하세요.</translation>
    </message>
  </context>
</TS>
