<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/records/decoding.py</name>
    <message>
      <source>Not a record that Kafka 4.3 knows: {reason}</source>
      <translation>Kafka 4.3에 정의되지 않은 레코드입니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/exact_json.py</name>
    <message>
      <source>a name in double quotes is expected</source>
      <translation>큰따옴표로 묶은 이름이 와야 합니다</translation>
    </message>
    <message>
      <source>a colon is expected</source>
      <translation>콜론이 와야 합니다</translation>
    </message>
    <message>
      <source>a comma or a closing bracket is expected</source>
      <translation>쉼표나 닫는 괄호가 와야 합니다</translation>
    </message>
    <message>
      <source>this text has no closing quote</source>
      <translation>이 텍스트에 닫는 따옴표가 없습니다</translation>
    </message>
    <message>
      <source>a line break or a tab inside quotes must be written as \n or \t</source>
      <translation>따옴표 안의 줄 바꿈과 탭은 
, \t로 써야 합니다</translation>
    </message>
    <message>
      <source>this backslash begins no escape; write \\ for a backslash</source>
      <translation>이 백슬래시로 시작하는 이스케이프가 없습니다. 백슬래시는 \\로 쓰세요</translation>
    </message>
    <message>
      <source>more follows after the end of the JSON</source>
      <translation>JSON이 끝난 뒤에 내용이 더 있습니다</translation>
    </message>
    <message>
      <source>Not JSON at line {line}, column {column}: {reason}</source>
      <translation>{line}번째 줄 {column}열의 JSON 오류: {reason}</translation>
    </message>
    <message>
      <source>JSON has no {name}. Put it in quotes, or write null.</source>
      <translation>JSON에는 {name}이(가) 없습니다. 따옴표로 감싸거나 null을 쓰세요.</translation>
    </message>
    <message>
      <source>it is nested too deeply</source>
      <translation>너무 깊게 중첩되어 있습니다</translation>
    </message>
    <message>
      <source>it has a number with thousands of digits</source>
      <translation>수천 자리의 숫자가 있습니다</translation>
    </message>
    <message>
      <source>a value is expected</source>
      <translation>값이 와야 합니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/avro_parsing.py</name>
    <message>
      <source>it is nested too deeply</source>
      <translation>너무 깊게 중첩되어 있습니다</translation>
    </message>
    <message>
      <source>{found} is not a type.</source>
      <translation>타입이 아닙니다: {found}</translation>
    </message>
    <message>
      <source>The type {name} is not defined.</source>
      <translation>타입 {name}이(가) 정의되어 있지 않습니다.</translation>
    </message>
    <message>
      <source>The type {name} is not defined. {reason}</source>
      <translation>{name} 타입이 정의되지 않았습니다. {reason}</translation>
    </message>
    <message>
      <source>{name} is defined twice.</source>
      <translation>두 번 정의되었습니다: {name}</translation>
    </message>
    <message>
      <source>The attribute '{name}' is missing in {found}</source>
      <translation>'{name}' 속성이 없습니다: {found}</translation>
    </message>
    <message>
      <source>The attribute '{name}' cannot be {found}.</source>
      <translation>'{name}' 속성에 쓸 수 없는 값입니다: {found}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/container.py</name>
    <message>
      <source>The bytes do not begin with Obj and a one, as an Avro container does.</source>
      <translation>바이트가 Avro 컨테이너처럼 Obj와 1로 시작하지 않습니다.</translation>
    </message>
    <message>
      <source>The Avro container is damaged or cut short.</source>
      <translation>Avro 컨테이너가 손상되었거나 잘렸습니다.</translation>
    </message>
    <message>
      <source>The Avro container has more than {count} blocks.</source>
      <translation>Avro 컨테이너의 블록이 {count}개를 넘습니다.</translation>
    </message>
    <message>
      <source>The Avro container is compressed with {codec}, which is not supported.</source>
      <translation>Avro 컨테이너가 지원하지 않는 {codec} 방식으로 압축되어 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/frames.py</name>
    <message>
      <source>The compressed data in this record is damaged.</source>
      <translation>이 레코드의 압축 데이터가 손상되었습니다.</translation>
    </message>
    <message>
      <source>The compressed data in this record is not shown, because it has more than {megabytes} MB.</source>
      <translation>이 레코드의 압축 데이터는 {megabytes} MB를 넘어 표시하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/json_checks.py</name>
    <message>
      <source>the field {name} is required</source>
      <translation>{name} 필드가 필요합니다</translation>
    </message>
    <message>
      <source>{found} does not match the pattern {pattern}</source>
      <translation>{found} 값이 {pattern} 패턴과 맞지 않습니다</translation>
    </message>
    <message>
      <source>{found} fits more than one of the schemas under oneOf</source>
      <translation>{found} 값이 oneOf의 스키마 중 둘 이상에 맞습니다</translation>
    </message>
    <message>
      <source>{found} is not allowed here</source>
      <translation>여기에는 허용되지 않습니다: {found}</translation>
    </message>
    <message>
      <source>{found} does not meet {rule}</source>
      <translation>{found} 값이 {rule} 조건을 충족하지 않습니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/json_patterns.py</name>
    <message>
      <source>The pattern {pattern} is no regular expression.</source>
      <translation>{pattern} 패턴은 정규 표현식이 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/message_pack.py</name>
    <message>
      <source>MessagePack cannot hold {number} without changing it. Put it in quotes.</source>
      <translation>MessagePack은 {number} 값을 그대로 담을 수 없습니다. 따옴표로 묶으세요.</translation>
    </message>
    <message>
      <source>The JSON is nested too deeply, or has half of a surrogate pair.</source>
      <translation>JSON이 너무 깊이 중첩되었거나 서로게이트 쌍의 절반만 들어 있습니다.</translation>
    </message>
    <message>
      <source>Only up to {megabytes} MB are read in this format.</source>
      <translation>이 형식은 {megabytes} MB까지만 읽습니다.</translation>
    </message>
    <message>
      <source>The bytes are not MessagePack.</source>
      <translation>바이트가 MessagePack이 아닙니다.</translation>
    </message>
    <message>
      <source>The record is nested more than {depth} levels deep.</source>
      <translation>레코드가 {depth}단계보다 깊이 중첩되어 있습니다.</translation>
    </message>
    <message>
      <source>A string of this record is not UTF-8. Its wrong bytes are shown as �.</source>
      <translation>이 레코드에 UTF-8이 아닌 문자열이 있습니다. 잘못된 바이트는 �로 표시됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/proto_compiler.py</name>
    <message>
      <source>The type {name} is not defined.</source>
      <translation>타입 {name}이(가) 정의되어 있지 않습니다.</translation>
    </message>
    <message>
      <source>The type {name} is not defined, and these imports were not found: {files}</source>
      <translation>타입 {name}이(가) 정의되어 있지 않고, 다음 import를 찾지 못했습니다: {files}</translation>
    </message>
    <message>
      <source>The files import each other: {files}</source>
      <translation>파일이 서로를 import합니다: {files}</translation>
    </message>
    <message>
      <source>{name}, line {line}: {reason}</source>
      <translation>{name}, {line}번째 줄: {reason}</translation>
    </message>
    <message>
      <source>The schema is too large: with its imports it may have {files} files and {megabytes} MB, {depth} imports deep.</source>
      <translation>스키마가 너무 큽니다. import한 파일을 포함해 파일 {files}개, {megabytes} MB, import 깊이 {depth}단계까지 가능합니다.</translation>
    </message>
    <message>
      <source>The Protobuf compiler failed on this schema. Choose a descriptor set from protoc in its place.</source>
      <translation>Protobuf 컴파일러가 이 스키마를 처리하지 못했습니다. 대신 protoc로 만든 디스크립터 세트를 선택하세요.</translation>
    </message>
    <message>
      <source>The schema was not compiled within {seconds} s. Choose it again, or a descriptor set from protoc.</source>
      <translation>스키마가 {seconds}초 안에 컴파일되지 않았습니다. 다시 선택하거나 protoc로 만든 디스크립터 세트를 선택하세요.</translation>
    </message>
    <message>
      <source>The Protobuf compiler cannot be run: {reason}</source>
      <translation>Protobuf 컴파일러를 실행할 수 없습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/proto_fields.py</name>
    <message>
      <source>Only up to {megabytes} MB are read in this format.</source>
      <translation>이 형식은 {megabytes} MB까지만 읽습니다.</translation>
    </message>
    <message>
      <source>The bytes are not a Protobuf message.</source>
      <translation>바이트가 Protobuf 메시지가 아닙니다.</translation>
    </message>
    <message>
      <source>The record has more than {count} fields.</source>
      <translation>레코드의 필드가 {count}개를 넘습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/proto_json.py</name>
    <message>
      <source>The record has more than {values} values, or is nested more than {depth} levels deep.</source>
      <translation>레코드의 값이 {values}개를 넘거나 {depth}단계보다 깊이 중첩되어 있습니다.</translation>
    </message>
    <message>
      <source>{field} is not UTF-8. Its wrong bytes are shown as �, and editing loses them.</source>
      <translation>{field} 필드가 UTF-8이 아닙니다. 잘못된 바이트는 �로 표시되며, 편집하면 사라집니다.</translation>
    </message>
    <message>
      <source>The required field {field} is missing.</source>
      <translation>필수 필드 {field}이(가) 없습니다.</translation>
    </message>
    <message>
      <source>The record has fields that the schema lacks. They are not shown, and are lost if it is edited.</source>
      <translation>레코드에 스키마에 없는 필드가 있습니다. 이 필드는 표시되지 않으며, 레코드를 편집하면 사라집니다.</translation>
    </message>
    <message>
      <source>{field} is a number that JSON lacks. It is shown as text, and becomes text if it is edited.</source>
      <translation>{field} 필드는 JSON에 없는 숫자입니다. 텍스트로 표시되며, 편집하면 텍스트가 됩니다.</translation>
    </message>
    <message>
      <source>{field} is no valid {type}, and is shown as it is stored.</source>
      <translation>{field} 필드는 올바른 {type} 값이 아니어서 저장된 그대로 표시합니다.</translation>
    </message>
    <message>
      <source>{field} holds a {type}, which the schema lacks. It is shown as bytes.</source>
      <translation>{field} 필드에 스키마에 없는 {type} 타입이 들어 있어 바이트로 표시합니다.</translation>
    </message>
    <message>
      <source>a JSON object with the fields of {name}</source>
      <translation>{name}의 필드를 가진 JSON 객체</translation>
    </message>
    <message>
      <source>a JSON object</source>
      <translation>JSON 객체</translation>
    </message>
    <message>
      <source>a JSON array</source>
      <translation>JSON 배열</translation>
    </message>
    <message>
      <source>The type {name} is not defined.</source>
      <translation>타입 {name}이(가) 정의되어 있지 않습니다.</translation>
    </message>
    <message>
      <source>The field {field} takes {reason}.</source>
      <translation>{field} 필드에 필요한 값: {reason}</translation>
    </message>
    <message>
      <source>{field} can have only one of {first} and {second}.</source>
      <translation>{field}에는 {first}, {second} 중 하나만 쓸 수 있습니다.</translation>
    </message>
    <message>
      <source>{type} has no field named "{name}". It has: {fields}</source>
      <translation>{type}에는 "{name}" 필드가 없습니다. 있는 필드: {fields}</translation>
    </message>
    <message>
      <source>{field} is stored as a double, which would change it. Put it in quotes.</source>
      <translation>{field} 필드는 double로 저장되어 값이 바뀝니다. 따옴표로 묶으세요.</translation>
    </message>
    <message>
      <source>a text like "{example}"</source>
      <translation>"{example}" 같은 텍스트</translation>
    </message>
    <message>
      <source>true or false</source>
      <translation>true 또는 false</translation>
    </message>
    <message>
      <source>a text in quotes, of whole characters</source>
      <translation>온전한 문자로 된, 따옴표로 묶은 텍스트</translation>
    </message>
    <message>
      <source>a whole number from {low} to {high}</source>
      <translation>{low}부터 {high}까지의 정수</translation>
    </message>
    <message>
      <source>a number within the range of a {type}</source>
      <translation>{type} 범위 안의 숫자</translation>
    </message>
    <message>
      <source>bytes in base64, like "aGk="</source>
      <translation>"aGk=" 같은 base64 바이트</translation>
    </message>
    <message>
      <source>one of {names}</source>
      <translation>{names} 중 하나</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/recognising.py</name>
    <message>
      <source>This format only shows records. To write one, choose a schema file or Hex.</source>
      <translation>이 형식은 레코드를 표시만 합니다. 쓰려면 스키마 파일이나 16진수를 선택하세요.</translation>
    </message>
    <message>
      <source>This looks like data of a schema registry. Choose Schema registry or a schema file as the format.</source>
      <translation>스키마 레지스트리를 쓰는 데이터로 보입니다. 형식에서 스키마 레지스트리나 스키마 파일을 선택하세요.</translation>
    </message>
    <message>
      <source>This looks like the format {framing}, with the schema {id}. Choose that schema's file as the format.</source>
      <translation>스키마가 {id}인 {framing} 형식으로 보입니다. 그 스키마의 파일을 형식으로 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/reader_process.py</name>
    <message>
      <source>The list of records has changed. Select the records again.</source>
      <translation>레코드 목록이 바뀌었습니다. 레코드를 다시 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/reading/listing.py</name>
    <message>
      <source>The list cannot be kept in the temporary folder: {reason}</source>
      <translation>임시 폴더에 목록을 저장할 수 없습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/reading/logs.py</name>
    <message>
      <source>It has no leader. Start one of its brokers.</source>
      <translation>리더가 없습니다. 이 파티션의 브로커 중 하나를 시작하세요.</translation>
    </message>
    <message>
      <source>The next batch does not fit into this client's quota (consumer_byte_rate).</source>
      <translation>다음 배치가 이 클라이언트의 쿼터(consumer_byte_rate)를 넘습니다.</translation>
    </message>
    <message>
      <source>At offset {offset} its log is damaged, or has a format from before Kafka 0.11.</source>
      <translation>오프셋 {offset}의 로그가 손상되었거나 Kafka 0.11 이전 형식입니다.</translation>
    </message>
    <message>
      <source>The topic {topic} has no partition {partition}. Its last one is {last}.</source>
      <translation>{topic} 토픽에는 {partition}번 파티션이 없습니다. 마지막 파티션은 {last}번입니다.</translation>
    </message>
    <message>
      <source>The topic {topic} was deleted and created again.</source>
      <translation>{topic} 토픽이 삭제된 후 다시 생성되었습니다.</translation>
    </message>
    <message>
      <source>The leader of {partition} does not answer.</source>
      <translation>{partition}의 리더가 응답하지 않습니다.</translation>
    </message>
    <message>
      <source>The topic {topic} does not exist, or was deleted.</source>
      <translation>{topic} 토픽이 없거나 삭제되었습니다.</translation>
    </message>
    <message>
      <source>The metadata log cannot be read: {reason}</source>
      <translation>메타데이터 로그를 읽을 수 없습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/search/comparing.py</name>
    <message>
      <source>“{text}” is neither a number nor a time. Write it like 1000.5, -2h or 2026-03-01T13:50, or in quotes to compare texts.</source>
      <translation>“{text}” 값은 숫자도 시각도 아닙니다. 1000.5, -2h, 2026-03-01T13:50처럼 쓰거나, 텍스트로 비교하려면 따옴표로 묶으세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/search/expressions.py</name>
    <message>
      <source>It could take too long. Build no lists or objects, and call at most four functions.</source>
      <translation>너무 오래 걸릴 수 있습니다. 목록이나 객체를 만들지 말고 함수는 4개까지만 호출하세요.</translation>
    </message>
    <message>
      <source>The filter is nested too deeply.</source>
      <translation>필터의 중첩이 너무 깊습니다.</translation>
    </message>
    <message>
      <source>The JMESPath expression “{field}” cannot be used: {reason}</source>
      <translation>JMESPath 식 “{field}”을(를) 사용할 수 없습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/search/filters.py</name>
    <message>
      <source>A record's transaction is committed, aborted, undecided, control or null.</source>
      <translation>transaction의 값은 committed, aborted, undecided, control, null 중 하나입니다.</translation>
    </message>
    <message>
      <source>Compare {field} with a number, not with “{text}”.</source>
      <translation>{field} 필드는 “{text}” 대신 숫자와 비교하세요.</translation>
    </message>
    <message>
      <source>Not a regular expression: {reason}. The syntax is RE2's, without look-around and back-references.</source>
      <translation>올바른 정규식이 아닙니다: {reason}. RE2 문법을 따르며 전후방 탐색과 역참조는 쓸 수 없습니다.</translation>
    </message>
    <message>
      <source>This regular expression would take too long. Use fewer or smaller repetitions.</source>
      <translation>이 정규식은 너무 오래 걸립니다. 반복의 개수나 횟수를 줄이세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/search/syntax.py</name>
    <message>
      <source>The filter is too long: at most {count} characters are allowed.</source>
      <translation>필터가 너무 깁니다. {count}자까지 쓸 수 있습니다.</translation>
    </message>
    <message>
      <source>The filter is not complete: a value, a condition or a closing bracket is missing at its end.</source>
      <translation>필터가 완성되지 않았습니다. 끝에 값, 조건 또는 닫는 괄호가 빠졌습니다.</translation>
    </message>
    <message>
      <source>The filter is not understood from “{rest}” on. Write conditions like value.amount &gt; 100 and key = "a b", or put a text in quotes.</source>
      <translation>“{rest}”부터 필터를 해석할 수 없습니다. value.amount &gt; 100 and key = "a b"처럼 조건을 쓰거나 텍스트를 따옴표로 묶으세요.</translation>
    </message>
    <message>
      <source>The filter is nested too deeply.</source>
      <translation>필터의 중첩이 너무 깊습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/sources.py</name>
    <message>
      <source>Partition {partition} was not read to its end: {reason}</source>
      <translation>파티션 {partition}을(를) 끝까지 읽지 못했습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/times.py</name>
    <message>
      <source>“{text}” is not a duration. Write it like 90 s, 2 h or 1 d 12 h.</source>
      <translation>“{text}”은(는) 기간이 아닙니다. 90초, 2시간, 1일 12시간처럼 입력하세요.</translation>
    </message>
    <message>
      <source>“{text}” is not a time. Write it like 13:50, -2h, yesterday 9:00 or 2026-03-01 13:50:07.</source>
      <translation>“{text}”은(는) 시각이 아닙니다. 13:50, 2시간 전, 어제 9:00, 2026-03-01 13:50:07처럼 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/bridge/record_reader.py</name>
    <message>
      <source>The process that reads records has ended ({how}).</source>
      <translation>레코드를 읽는 프로세스가 종료되었습니다({how}).</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/detail.py</name>
    <message>
      <source>key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>Headers</source>
      <translation>헤더</translation>
    </message>
    <message>
      <source>Batch</source>
      <translation>배치</translation>
    </message>
    <message>
      <source>Tree</source>
      <translation>트리</translation>
    </message>
    <message>
      <source>Pretty</source>
      <translation>들여쓰기</translation>
    </message>
    <message>
      <source>Text</source>
      <translation>텍스트</translation>
    </message>
    <message>
      <source>Hex</source>
      <translation>16진수</translation>
    </message>
    <message>
      <source>key {key} + value {value} + headers {headers} bytes</source>
      <translation>키 {key} + 값 {value} + 헤더 {headers}바이트</translation>
    </message>
    <message>
      <source>The value is null. In a compacted topic this is a tombstone, which deletes its key.</source>
      <translation>값이 null입니다. 컴팩션 토픽에서는 해당 키를 삭제하는 툼스톤입니다.</translation>
    </message>
    <message>
      <source>The record has no key.</source>
      <translation>이 레코드에는 키가 없습니다.</translation>
    </message>
    <message>
      <source>The record has no headers.</source>
      <translation>이 레코드에는 헤더가 없습니다.</translation>
    </message>
    <message>
      <source>These are the first {count} characters. Hex shows everything; so does copying or saving the value.</source>
      <translation>처음 {count}자만 표시합니다. 전체를 보려면 16진수를 선택하거나 값을 복사 또는 저장하세요.</translation>
    </message>
    <message>
      <source>first offset</source>
      <translation>첫 오프셋</translation>
    </message>
    <message>
      <source>last offset</source>
      <translation>마지막 오프셋</translation>
    </message>
    <message>
      <source>records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>size in the log</source>
      <translation>로그에서의 크기</translation>
    </message>
    <message>
      <source>compression</source>
      <translation>압축</translation>
    </message>
    <message>
      <source>timestamp type</source>
      <translation>타임스탬프 유형</translation>
    </message>
    <message>
      <source>leader epoch</source>
      <translation>리더 에포크</translation>
    </message>
    <message>
      <source>producer id</source>
      <translation>프로듀서 ID</translation>
    </message>
    <message>
      <source>producer epoch</source>
      <translation>프로듀서 에포크</translation>
    </message>
    <message>
      <source>sequence</source>
      <translation>시퀀스</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/feature.py</name>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Find records</source>
      <translation>레코드 찾기</translation>
    </message>
    <message>
      <source>Browse and search the records of the topic</source>
      <translation>토픽의 레코드를 살펴보고 검색합니다</translation>
    </message>
    <message>
      <source>There is no topic yet.</source>
      <translation>아직 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>Read records again</source>
      <translation>레코드 다시 읽기</translation>
    </message>
    <message>
      <source>Open the records of a topic first.</source>
      <translation>먼저 토픽의 레코드를 여세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/field_tree.py</name>
    <message>
      <source>Fields</source>
      <translation>필드</translation>
    </message>
    <message>
      <source>Show only records with this value</source>
      <translation>이 값을 가진 레코드만 표시</translation>
    </message>
    <message>
      <source>Hide records with this value</source>
      <translation>이 값을 가진 레코드 숨기기</translation>
    </message>
    <message>
      <source>Copy path</source>
      <translation>경로 복사</translation>
    </message>
    <message>
      <source>Copy value</source>
      <translation>값 복사</translation>
    </message>
    <message numerus="yes">
      <source>{n} fields</source>
      <translation>
        <numerusform>필드 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} entries</source>
      <translation>
        <numerusform>항목 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{count} more</source>
      <translation>외 {count}개</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/hex_view.py</name>
    <message>
      <source>Bytes</source>
      <translation>바이트</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/model.py</name>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Offset</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Headers</source>
      <translation>헤더</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/query_bar.py</name>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Where to start</source>
      <translation>시작 위치</translation>
    </message>
    <message>
      <source>Newest first</source>
      <translation>최신순</translation>
    </message>
    <message>
      <source>Oldest first</source>
      <translation>오래된 순</translation>
    </message>
    <message>
      <source>From offset</source>
      <translation>오프셋 지정</translation>
    </message>
    <message>
      <source>From time</source>
      <translation>시각 지정</translation>
    </message>
    <message>
      <source>Offset or time to start from</source>
      <translation>시작할 오프셋 또는 시각</translation>
    </message>
    <message>
      <source>offset, 13:50, -2h</source>
      <translation>오프셋, 13:50, 2시간 전</translation>
    </message>
    <message>
      <source>An offset, -100 for the last 100 of each partition, or a time: 13:50, -2h, yesterday 9:00</source>
      <translation>오프셋, -100(파티션마다 마지막 100개) 또는 시각: 13:50, 2시간 전, 어제 9:00</translation>
    </message>
    <message>
      <source>Live tail</source>
      <translation>실시간 보기</translation>
    </message>
    <message>
      <source>Add new records at the top as they are written</source>
      <translation>새 레코드가 기록되는 대로 맨 위에 추가합니다</translation>
    </message>
    <message>
      <source>Search records</source>
      <translation>레코드 검색</translation>
    </message>
    <message>
      <source>Search: text, /regex/, key = x, value.amount &gt; 100</source>
      <translation>검색: 텍스트, /정규식/, key = x, value.amount &gt; 100</translation>
    </message>
    <message>
      <source>key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>All partitions</source>
      <translation>모든 파티션</translation>
    </message>
    <message>
      <source>Partition {number}</source>
      <translation>파티션 {number}</translation>
    </message>
    <message>
      <source>“{text}” is not an offset. Write a whole number, or choose From time.</source>
      <translation>“{text}”은(는) 오프셋이 아닙니다. 정수를 입력하거나 시각 지정을 선택하세요.</translation>
    </message>
    <message>
      <source>More</source>
      <translation>더 보기</translation>
    </message>
    <message>
      <source>Export…</source>
      <translation>내보내기…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/saved_filters.py</name>
    <message>
      <source>Filters</source>
      <translation>필터</translation>
    </message>
    <message>
      <source>Saved filters and examples</source>
      <translation>저장된 필터와 예시</translation>
    </message>
    <message>
      <source>Save this filter…</source>
      <translation>이 필터 저장…</translation>
    </message>
    <message>
      <source>Delete a saved filter</source>
      <translation>저장된 필터 삭제</translation>
    </message>
    <message>
      <source>Delete the filter {name}</source>
      <translation>{name} 필터 삭제</translation>
    </message>
    <message>
      <source>Examples</source>
      <translation>예시</translation>
    </message>
    <message>
      <source>How to search</source>
      <translation>검색 방법</translation>
    </message>
    <message>
      <source>Save filter</source>
      <translation>필터 저장</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>Save the filter {name}</source>
      <translation>{name} 필터 저장</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/selected.py</name>
    <message>
      <source>More</source>
      <translation>더 보기</translation>
    </message>
    <message>
      <source>Open in a window</source>
      <translation>새 창에서 열기</translation>
    </message>
    <message>
      <source>Show only records with this key</source>
      <translation>이 키를 가진 레코드만 표시</translation>
    </message>
    <message>
      <source>Show its partition from here on</source>
      <translation>이 파티션을 여기부터 표시</translation>
    </message>
    <message>
      <source>Copy key</source>
      <translation>키 복사</translation>
    </message>
    <message>
      <source>Copy value</source>
      <translation>값 복사</translation>
    </message>
    <message>
      <source>Copy value as hex</source>
      <translation>값을 16진수로 복사</translation>
    </message>
    <message>
      <source>Copy records as JSON</source>
      <translation>레코드를 JSON으로 복사</translation>
    </message>
    <message>
      <source>Save value to a file…</source>
      <translation>값을 파일로 저장…</translation>
    </message>
    <message numerus="yes">
      <source>Only {n} records were copied. Export takes them all.</source>
      <translation>
        <numerusform>레코드 {n}개만 복사했습니다. 모두 필요하면 내보내기를 사용하세요.</numerusform>
      </translation>
    </message>
    <message>
      <source>Saving {path}</source>
      <translation>{path} 저장 중</translation>
    </message>
    <message>
      <source>Saved to {path}</source>
      <translation>{path}에 저장했습니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/table.py</name>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Columns</source>
      <translation>열</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/view.py</name>
    <message>
      <source>Progress</source>
      <translation>진행률</translation>
    </message>
    <message>
      <source>Stop</source>
      <translation>중지</translation>
    </message>
    <message>
      <source>Read all</source>
      <translation>모두 읽기</translation>
    </message>
    <message>
      <source>Read again</source>
      <translation>다시 읽기</translation>
    </message>
    <message>
      <source>All records of {name}</source>
      <translation>{name}의 모든 레코드</translation>
    </message>
    <message>
      <source>All matches of the search</source>
      <translation>모든 검색 결과</translation>
    </message>
    <message>
      <source>All records from the chosen offset or time</source>
      <translation>지정한 오프셋 또는 시각 이후의 모든 레코드</translation>
    </message>
    <message numerus="yes">
      <source>{n} selected records</source>
      <translation>
        <numerusform>선택한 레코드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Search the rest</source>
      <translation>나머지 검색</translation>
    </message>
    <message numerus="yes">
      <source>Read again ({n} newer)</source>
      <translation>
        <numerusform>다시 읽기(새 항목 {n}개)</numerusform>
      </translation>
    </message>
    <message>
      <source>Searching…</source>
      <translation>검색 중…</translation>
    </message>
    <message>
      <source>Reading…</source>
      <translation>읽는 중…</translation>
    </message>
    <message>
      <source>The topic {topic} does not exist, or was deleted.</source>
      <translation>{topic} 토픽이 없거나 삭제되었습니다.</translation>
    </message>
    <message>
      <source>The records of a topic appear here. Create a topic, or start the sample traffic.</source>
      <translation>토픽의 레코드가 여기에 표시됩니다. 토픽을 생성하거나 샘플 트래픽을 시작하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/records/wording.py</name>
    <message>
      <source>Its transaction was committed.</source>
      <translation>트랜잭션이 커밋되었습니다.</translation>
    </message>
    <message>
      <source>aborted</source>
      <translation>중단됨</translation>
    </message>
    <message>
      <source>Its transaction was aborted. Consumers with read_committed skip it.</source>
      <translation>트랜잭션이 중단되었습니다. read_committed 컨슈머는 이 레코드를 건너뜁니다.</translation>
    </message>
    <message>
      <source>undecided</source>
      <translation>미확정</translation>
    </message>
    <message>
      <source>When it was read, its transaction or an earlier one was still open. Read again to see the outcome.</source>
      <translation>읽을 당시 이 트랜잭션이나 앞선 트랜잭션이 진행 중이었습니다. 결과를 보려면 다시 읽으세요.</translation>
    </message>
    <message>
      <source>control record</source>
      <translation>제어 레코드</translation>
    </message>
    <message>
      <source>Kafka wrote this control record. Consumers do not receive it.</source>
      <translation>Kafka가 기록한 제어 레코드입니다. 컨슈머에는 전달되지 않습니다.</translation>
    </message>
    <message>
      <source>damaged batch</source>
      <translation>손상된 배치</translation>
    </message>
    <message>
      <source>The batch is damaged, and its records cannot be read.</source>
      <translation>배치가 손상되어 레코드를 읽을 수 없습니다.</translation>
    </message>
    <message>
      <source>all {total} offsets searched</source>
      <translation>오프셋 {total}개 모두 검색함</translation>
    </message>
    <message>
      <source>{passed} of {total} offsets searched</source>
      <translation>오프셋 {total}개 중 {passed}개 검색함</translation>
    </message>
    <message numerus="yes">
      <source>{n} matches</source>
      <translation>
        <numerusform>{n}개 일치</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records</source>
      <translation>
        <numerusform>레코드 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} more offsets not read yet</source>
      <translation>
        <numerusform>아직 읽지 않은 오프셋 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>from {time}</source>
      <translation>{time}부터</translation>
    </message>
    <message>
      <source>ordered by offset in each partition, not by time</source>
      <translation>시간순이 아닌 파티션별 오프셋순</translation>
    </message>
    <message numerus="yes">
      <source>{n} offsets emptied by compaction</source>
      <translation>
        <numerusform>컴팩션으로 비워진 오프셋 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} offsets no longer in the log</source>
      <translation>
        <numerusform>로그에서 사라진 오프셋 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Waiting for the cluster: {reason}</source>
      <translation>클러스터를 기다리는 중: {reason}</translation>
    </message>
    <message>
      <source>Records of {partitions} are missing here: {reason}</source>
      <translation>{partitions}의 레코드가 빠져 있습니다: {reason}</translation>
    </message>
    <message>
      <source>The list is full. Narrow the search, start at another offset or time, or export the records.</source>
      <translation>목록이 가득 찼습니다. 검색 범위를 좁히거나, 다른 오프셋이나 시각에서 시작하거나, 레코드를 내보내세요.</translation>
    </message>
    <message numerus="yes">
      <source>The live tail left out {n} records to keep up. Reading again lists them.</source>
      <translation>
        <numerusform>실시간 보기가 속도를 맞추려고 레코드 {n}개를 생략했습니다. 다시 읽으면 표시됩니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Reading was stopped before a record was found.</source>
      <translation>레코드를 찾기 전에 읽기를 중지했습니다.</translation>
    </message>
    <message>
      <source>No match in the part that was searched.</source>
      <translation>검색한 범위에는 일치하는 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>No record matches. Type a text, a /regular expression/, or a condition like value.amount &gt; 100.</source>
      <translation>일치하는 레코드가 없습니다. 텍스트, /정규식/ 또는 value.amount &gt; 100 같은 조건을 입력하세요.</translation>
    </message>
    <message>
      <source>There is no record from there on. Choose an earlier offset or time.</source>
      <translation>그 이후에는 레코드가 없습니다. 더 이른 오프셋이나 시각을 지정하세요.</translation>
    </message>
    <message>
      <source>There are no records here yet. Write one, or start a producer.</source>
      <translation>아직 레코드가 없습니다. 레코드를 쓰거나 프로듀서를 시작하세요.</translation>
    </message>
  </context>
</TS>
