<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/records/files/entries.py</name>
    <message>
      <source>Line {line}: {reason}</source>
      <translation>{line}번째 줄: {reason}</translation>
    </message>
    <message>
      <source>There is no file {path}.</source>
      <translation>{path} 파일이 없습니다.</translation>
    </message>
    <message>
      <source>{name} is not a text file. Unpack it, or save it as CSV or JSON Lines.</source>
      <translation>{name} 파일은 텍스트 파일이 아닙니다. 압축을 풀거나 CSV 또는 JSON Lines로 저장하세요.</translation>
    </message>
    <message>
      <source>{name} is not text in {encoding}. Choose the encoding in which it was saved.</source>
      <translation>{name} 파일은 {encoding} 텍스트가 아닙니다. 저장할 때 사용한 인코딩을 선택하세요.</translation>
    </message>
    <message>
      <source>So large a file must have one JSON document in each line. jq -c converts it.</source>
      <translation>이렇게 큰 파일은 한 줄에 JSON 문서가 하나씩 있어야 합니다. jq -c로 변환할 수 있습니다.</translation>
    </message>
    <message>
      <source>The array is not closed. The file may be cut off.</source>
      <translation>배열이 닫히지 않았습니다. 파일이 잘렸을 수 있습니다.</translation>
    </message>
    <message>
      <source>Not JSON at line {line}, column {column}: {reason}</source>
      <translation>{line}번째 줄 {column}열의 JSON 오류: {reason}</translation>
    </message>
    <message>
      <source>Two columns have the same name. The first row must name the columns.</source>
      <translation>이름이 같은 열이 두 개 있습니다. 첫 행에는 열 이름이 있어야 합니다.</translation>
    </message>
    <message>
      <source>The row has {found} cells, the header {expected}. Check its quotes, and that the file is complete.</source>
      <translation>이 행의 셀은 {found}개이고 머리글은 {expected}개입니다. 따옴표가 맞는지, 파일이 완전한지 확인하세요.</translation>
    </message>
    <message>
      <source>The quotes of this row do not match ({reason}).</source>
      <translation>이 행의 따옴표 짝이 맞지 않습니다({reason}).</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/exporting.py</name>
    <message>
      <source>{path} is not a file. Choose another name.</source>
      <translation>{path} 경로는 파일이 아닙니다. 다른 이름을 선택하세요.</translation>
    </message>
    <message>
      <source>{path} cannot be written ({reason}). Choose another place, or close the program that has it open.</source>
      <translation>{path} 파일을 쓸 수 없습니다({reason}). 다른 위치를 선택하거나 파일을 연 프로그램을 닫으세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/fields.py</name>
    <message>
      <source>“{text}” is not base64.</source>
      <translation>“{text}” 값은 base64가 아닙니다.</translation>
    </message>
    <message>
      <source>The encoding “{text}” is unknown. Write text, base64, hex or null.</source>
      <translation>“{text}” 인코딩을 알 수 없습니다. text, base64, hex, null 중 하나를 입력하세요.</translation>
    </message>
    <message>
      <source>Write the headers as JSON, like {example}.</source>
      <translation>헤더는 {example} 같은 JSON으로 입력하세요.</translation>
    </message>
    <message>
      <source>“{text}” is not the number of a partition.</source>
      <translation>“{text}” 값은 파티션 번호가 아닙니다.</translation>
    </message>
    <message>
      <source>“{text}” is not a timestamp. Write milliseconds or 2026-03-01T13:50:07Z, or do not keep the timestamps.</source>
      <translation>“{text}” 값은 타임스탬프가 아닙니다. 밀리초나 2026-03-01T13:50:07Z 형태로 입력하거나 타임스탬프 유지를 끄세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/importing.py</name>
    <message>
      <source>{name} has no records.</source>
      <translation>{name} 파일에 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>{name} is an unfinished file. Export or download it again.</source>
      <translation>{name} 파일은 완성되지 않았습니다. 다시 내보내거나 내려받으세요.</translation>
    </message>
    <message>
      <source>{name} cannot be read: {reason}</source>
      <translation>{name} 파일을 읽을 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>{name} has changed since it was checked. Read it again.</source>
      <translation>{name} 파일이 검사 후에 바뀌었습니다. 다시 읽으세요.</translation>
    </message>
    <message>
      <source>The record has no field “value”. Add it, or import the content as values.</source>
      <translation>레코드에 “value” 필드가 없습니다. 필드를 추가하거나 내용을 값으로 가져오세요.</translation>
    </message>
    <message>
      <source>There is no field “{name}” to take the key from.</source>
      <translation>키로 사용할 “{name}” 필드가 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/avro.py</name>
    <message>
      <source>The attribute {name} is missing.</source>
      <translation>{name} 속성이 없습니다.</translation>
    </message>
    <message>
      <source>The bytes do not fit the schema {name}.</source>
      <translation>바이트가 {name} 스키마와 맞지 않습니다.</translation>
    </message>
    <message>
      <source>The type {name} is not defined.</source>
      <translation>{name} 타입이 정의되지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/avro_types.py</name>
    <message>
      <source>{field} must be {expected}, not {found}.</source>
      <translation>{field} 필드는 {expected} 타입이어야 합니다. 입력된 값: {found}</translation>
    </message>
    <message>
      <source>The schema has no field {field}. It has: {names}</source>
      <translation>스키마에 {field} 필드가 없습니다. 사용할 수 있는 필드: {names}</translation>
    </message>
    <message>
      <source>{field} is missing, and has no default.</source>
      <translation>{field} 필드가 빠졌고 기본값도 없습니다.</translation>
    </message>
    <message>
      <source>Arrays whose items take no bytes are not supported.</source>
      <translation>항목 크기가 0바이트인 배열은 지원하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/json_schema.py</name>
    <message>
      <source>The reference {name} cannot be resolved. Nothing is downloaded: put that schema beside this one.</source>
      <translation>{name} 참조를 찾을 수 없습니다. 자동으로 내려받지 않으므로 해당 스키마를 같은 폴더에 두세요.</translation>
    </message>
    <message>
      <source>The data cannot be checked, because the schema's pattern {pattern} takes too long. Simplify it.</source>
      <translation>스키마의 패턴({pattern})을 검사하는 데 너무 오래 걸려 데이터를 확인할 수 없습니다. 패턴을 단순하게 바꾸세요.</translation>
    </message>
    <message>
      <source>{field} violates the schema: {reason}</source>
      <translation>{field} 필드가 스키마를 위반합니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/languages.py</name>
    <message>
      <source>{name} is JSON, but neither an Avro schema nor a JSON Schema.</source>
      <translation>{name} 파일은 JSON이지만 Avro 스키마도 JSON Schema도 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/opening.py</name>
    <message>
      <source>Choose the subject to write with under Schema registry.</source>
      <translation>스키마 레지스트리에서 쓰기에 사용할 서브젝트를 선택하세요.</translation>
    </message>
    <message>
      <source>The bytes do not begin with a zero and a schema id, as a registry's serializers write them.</source>
      <translation>바이트가 레지스트리 직렬화 형식(0과 스키마 ID)으로 시작하지 않습니다.</translation>
    </message>
    <message>
      <source>This looks like data of a schema registry. Choose Schema registry or a schema file as the format.</source>
      <translation>스키마 레지스트리를 쓰는 데이터로 보입니다. 형식에서 스키마 레지스트리나 스키마 파일을 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/plain.py</name>
    <message>
      <source>Not JSON at line {line}, column {column}: {reason}</source>
      <translation>{line}번째 줄 {column}열의 JSON 오류: {reason}</translation>
    </message>
    <message>
      <source>The JSON is nested too deeply, or has a number with thousands of digits.</source>
      <translation>JSON이 너무 깊게 중첩되었거나 수천 자리의 숫자가 있습니다.</translation>
    </message>
    <message>
      <source>JSON has no {name}. Put it in quotes, or write null.</source>
      <translation>JSON에는 {name} 값이 없습니다. 따옴표로 감싸거나 null을 입력하세요.</translation>
    </message>
    <message>
      <source>Not UTF-8 text at byte {position}.</source>
      <translation>바이트 위치 {position}에서 UTF-8 텍스트가 아닙니다.</translation>
    </message>
    <message>
      <source>Character {position} is half of a surrogate pair, which UTF-8 cannot hold.</source>
      <translation>{position}번째 문자는 짝이 없는 서로게이트여서 UTF-8로 저장할 수 없습니다.</translation>
    </message>
    <message>
      <source>An {kind} has {expected} bytes, not {found}.</source>
      <translation>{kind} 값은 {found}바이트가 아니라 {expected}바이트여야 합니다.</translation>
    </message>
    <message>
      <source>Write a whole number from {low} to {high}.</source>
      <translation>{low}부터 {high}까지의 정수를 입력하세요.</translation>
    </message>
    <message>
      <source>Write two hexadecimal digits for each byte, like 00 ff 1a.</source>
      <translation>00 ff 1a처럼 바이트마다 16진수 두 자리를 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/proto_source.py</name>
    <message>
      <source>{name}, line {line}: {reason}</source>
      <translation>{name}, {line}번째 줄: {reason}</translation>
    </message>
    <message>
      <source>The type {name} is not defined, and these imports were not found: {files}</source>
      <translation>{name} 타입이 정의되지 않았고 다음 import 파일을 찾지 못했습니다: {files}</translation>
    </message>
    <message>
      <source>The type {name} is not defined.</source>
      <translation>{name} 타입이 정의되지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/protobuf.py</name>
    <message>
      <source>The schema declares no message.</source>
      <translation>스키마에 선언된 메시지가 없습니다.</translation>
    </message>
    <message>
      <source>The bytes do not fit the schema {name}.</source>
      <translation>바이트가 {name} 스키마와 맞지 않습니다.</translation>
    </message>
    <message>
      <source>The record has fields that the schema lacks. They are not shown, and are lost if it is edited.</source>
      <translation>레코드에 스키마에 없는 필드가 있습니다. 이 필드는 표시되지 않으며 편집하면 사라집니다.</translation>
    </message>
    <message>
      <source>Write a JSON object with the fields of {name}.</source>
      <translation>{name}의 필드를 담은 JSON 객체를 입력하세요.</translation>
    </message>
    <message>
      <source>The schema has no message {name}. Choose the schema again.</source>
      <translation>스키마에 {name} 메시지가 없습니다. 스키마를 다시 선택하세요.</translation>
    </message>
    <message>
      <source>The files import each other: {files}</source>
      <translation>파일이 서로를 import합니다: {files}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/registry.py</name>
    <message>
      <source>Write the registry's address like http://host:8081.</source>
      <translation>레지스트리 주소를 http://host:8081 형태로 입력하세요.</translation>
    </message>
    <message>
      <source>The registry knows none of many schema ids. Choose another format for these records.</source>
      <translation>레지스트리에 없는 스키마 ID가 너무 많습니다. 이 레코드에는 다른 형식을 선택하세요.</translation>
    </message>
    <message>
      <source>The registry has no schema with id {id}.</source>
      <translation>레지스트리에 ID가 {id}인 스키마가 없습니다.</translation>
    </message>
    <message>
      <source>The registry has no subject {subject} (version {version}).</source>
      <translation>레지스트리에 {subject} 서브젝트(버전 {version})가 없습니다.</translation>
    </message>
    <message>
      <source>The certificate of {url} is not trusted ({reason}). Check the address, or add its authority to the system's certificates.</source>
      <translation>{url}의 인증서를 신뢰할 수 없습니다({reason}). 주소를 확인하거나 해당 인증 기관을 시스템 인증서에 추가하세요.</translation>
    </message>
    <message>
      <source>The registry at {url} does not answer ({reason}). Check its address, and that it runs.</source>
      <translation>{url} 레지스트리가 응답하지 않습니다({reason}). 주소와 실행 여부를 확인하세요.</translation>
    </message>
    <message>
      <source>The registry at {url} refuses access. Enter user and password under Schema registry.</source>
      <translation>{url} 레지스트리가 접근을 거부합니다. 스키마 레지스트리에서 사용자와 비밀번호를 입력하세요.</translation>
    </message>
    <message>
      <source>The registry at {url} answers with HTTP status {status}. Check its address.</source>
      <translation>{url} 레지스트리가 HTTP {status} 상태로 응답합니다. 주소를 확인하세요.</translation>
    </message>
    <message>
      <source>{url} does not answer like a schema registry. Check the address.</source>
      <translation>{url}의 응답이 스키마 레지스트리의 응답이 아닙니다. 주소를 확인하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/schema.py</name>
    <message>
      <source>The schema is not valid {language}: {reason}</source>
      <translation>올바른 {language} 스키마가 아닙니다: {reason}</translation>
    </message>
    <message>
      <source>There is no file {path}. Choose the schema again.</source>
      <translation>{path} 파일이 없습니다. 스키마를 다시 선택하세요.</translation>
    </message>
    <message>
      <source>{name} is too large to be a schema.</source>
      <translation>{name} 파일은 스키마로 쓰기에 너무 큽니다.</translation>
    </message>
    <message>
      <source>{name} cannot be read: {reason}</source>
      <translation>{name} 파일을 읽을 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>{name} is not UTF-8 text. Save the schema as UTF-8.</source>
      <translation>{name} 파일은 UTF-8 텍스트가 아닙니다. 스키마를 UTF-8로 저장하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/writing/drafts.py</name>
    <message>
      <source>Key: {reason}</source>
      <translation>키: {reason}</translation>
    </message>
    <message>
      <source>Value: {reason}</source>
      <translation>값: {reason}</translation>
    </message>
    <message>
      <source>Header {name}: {reason}</source>
      <translation>헤더 {name}: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/writing/templates.py</name>
    <message>
      <source>Counts up from a number</source>
      <translation>지정한 수부터 차례로 증가</translation>
    </message>
    <message>
      <source>A random whole number</source>
      <translation>임의의 정수</translation>
    </message>
    <message>
      <source>A random number with decimal places</source>
      <translation>소수점이 있는 임의의 수</translation>
    </message>
    <message>
      <source>One of the words, at random</source>
      <translation>단어 중 임의의 하나</translation>
    </message>
    <message>
      <source>The words in turn</source>
      <translation>단어를 차례대로</translation>
    </message>
    <message>
      <source>Random letters</source>
      <translation>임의의 영문자</translation>
    </message>
    <message>
      <source>A random UUID</source>
      <translation>임의의 UUID</translation>
    </message>
    <message>
      <source>The time in ISO 8601</source>
      <translation>현재 시각(ISO 8601)</translation>
    </message>
    <message>
      <source>Milliseconds since 1970</source>
      <translation>1970년 이후의 밀리초</translation>
    </message>
    <message>
      <source>The key of the same record</source>
      <translation>같은 레코드의 키</translation>
    </message>
    <message>
      <source>There is no generator {name}. There are: {names}</source>
      <translation>{name} 생성기가 없습니다. 사용할 수 있는 생성기: {names}</translation>
    </message>
    <message>
      <source>Write the generator {name} like {example}.</source>
      <translation>{name} 생성기는 {example} 형태로 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/content_editor.py</name>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>No key</source>
      <translation>키 없음</translation>
    </message>
    <message>
      <source>A tombstone: compaction deletes the key.</source>
      <translation>툼스톤: 컴팩션이 이 키를 삭제합니다.</translation>
    </message>
    <message>
      <source>Insert example</source>
      <translation>예시 삽입</translation>
    </message>
    <message>
      <source>Too large to edit here. It is sent unchanged, unless you type a replacement.</source>
      <translation>너무 커서 여기서 편집할 수 없습니다. 새 내용을 입력하지 않으면 그대로 전송됩니다.</translation>
    </message>
    <message>
      <source>{size}, unchanged</source>
      <translation>{size}, 변경 없음</translation>
    </message>
    <message>
      <source>Empty, which is not null</source>
      <translation>비어 있음(null 아님)</translation>
    </message>
    <message>
      <source>The text is too large to paste. Save it as a file, and import that.</source>
      <translation>텍스트가 너무 커서 붙여넣을 수 없습니다. 파일로 저장한 뒤 가져오세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/export_dialog.py</name>
    <message>
      <source>Export records</source>
      <translation>레코드 내보내기</translation>
    </message>
    <message>
      <source>Export</source>
      <translation>내보내기</translation>
    </message>
    <message>
      <source>Records to export</source>
      <translation>내보낼 레코드</translation>
    </message>
    <message>
      <source>Format</source>
      <translation>형식</translation>
    </message>
    <message>
      <source>File to write</source>
      <translation>저장할 파일</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>File</source>
      <translation>파일</translation>
    </message>
    <message>
      <source>Enter the name of the file.</source>
      <translation>파일 이름을 입력하세요.</translation>
    </message>
    <message>
      <source>Exporting {topic}…</source>
      <translation>{topic} 내보내는 중…</translation>
    </message>
    <message numerus="yes">
      <source>Exported {n} records to {path}.</source>
      <translation>
        <numerusform>레코드 {n}개를 {path} 파일로 내보냈습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>No file was written.</source>
      <translation>파일을 만들지 않았습니다.</translation>
    </message>
    <message>
      <source>Replace</source>
      <translation>바꾸기</translation>
    </message>
    <message>
      <source>The file has all that a record has, and can be imported again.</source>
      <translation>파일에는 레코드의 모든 정보가 담기며 다시 가져올 수 있습니다.</translation>
    </message>
    <message>
      <source>{name} exists. It is replaced once the export is complete.</source>
      <translation>{name} 파일이 이미 있습니다. 내보내기가 끝나면 새 파일로 바뀝니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/feature.py</name>
    <message>
      <source>Create a topic first.</source>
      <translation>먼저 토픽을 생성하세요.</translation>
    </message>
    <message>
      <source>Select a record in the Records view first.</source>
      <translation>먼저 레코드 보기에서 레코드를 선택하세요.</translation>
    </message>
    <message>
      <source>Only records that a producer wrote can be sent again.</source>
      <translation>프로듀서가 쓴 레코드만 재전송할 수 있습니다.</translation>
    </message>
    <message>
      <source>There is no topic yet.</source>
      <translation>아직 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>Write record…</source>
      <translation>레코드 쓰기…</translation>
    </message>
    <message>
      <source>Edit and resend…</source>
      <translation>편집 후 재전송…</translation>
    </message>
    <message>
      <source>Generate records…</source>
      <translation>레코드 생성…</translation>
    </message>
    <message>
      <source>Import records…</source>
      <translation>레코드 가져오기…</translation>
    </message>
    <message>
      <source>Export records…</source>
      <translation>레코드 내보내기…</translation>
    </message>
    <message>
      <source>Import records</source>
      <translation>레코드 가져오기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/generate_dialog.py</name>
    <message>
      <source>Generate records</source>
      <translation>레코드 생성</translation>
    </message>
    <message>
      <source>Send</source>
      <translation>전송</translation>
    </message>
    <message>
      <source>Number of records</source>
      <translation>레코드 수</translation>
    </message>
    <message>
      <source>Insert generator</source>
      <translation>생성기 삽입</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>Preview</source>
      <translation>미리 보기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/headers_editor.py</name>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>Name of the header</source>
      <translation>헤더 이름</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Value of the header</source>
      <translation>헤더 값</translation>
    </message>
    <message>
      <source>Format of the header</source>
      <translation>헤더 형식</translation>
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
      <source>Remove the header</source>
      <translation>헤더 제거</translation>
    </message>
    <message>
      <source>Too large to edit here; sent unchanged</source>
      <translation>너무 커서 편집할 수 없음, 그대로 전송</translation>
    </message>
    <message>
      <source>Add header</source>
      <translation>헤더 추가</translation>
    </message>
    <message>
      <source>Headers</source>
      <translation>헤더</translation>
    </message>
    <message numerus="yes">
      <source>{n} more are sent unchanged</source>
      <translation>
        <numerusform>나머지 {n}개는 그대로 전송</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/import_dialog.py</name>
    <message>
      <source>Automatic</source>
      <translation>자동</translation>
    </message>
    <message>
      <source>Records with key and value</source>
      <translation>키와 값이 있는 레코드</translation>
    </message>
    <message>
      <source>Each object or row is a value</source>
      <translation>객체나 행 하나가 값 하나</translation>
    </message>
    <message>
      <source>Each line is a value</source>
      <translation>한 줄이 값 하나</translation>
    </message>
    <message>
      <source>Import records</source>
      <translation>레코드 가져오기</translation>
    </message>
    <message>
      <source>Import</source>
      <translation>가져오기</translation>
    </message>
    <message>
      <source>File to import</source>
      <translation>가져올 파일</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Read again</source>
      <translation>다시 읽기</translation>
    </message>
    <message>
      <source>Content</source>
      <translation>내용</translation>
    </message>
    <message>
      <source>Encoding</source>
      <translation>인코딩</translation>
    </message>
    <message>
      <source>Keep partitions</source>
      <translation>파티션 유지</translation>
    </message>
    <message>
      <source>Keep timestamps</source>
      <translation>타임스탬프 유지</translation>
    </message>
    <message>
      <source>No key</source>
      <translation>키 없음</translation>
    </message>
    <message>
      <source>Key from field</source>
      <translation>키로 쓸 필드</translation>
    </message>
    <message>
      <source>Names with commas, or * for all</source>
      <translation>쉼표로 구분한 이름, 전체는 *</translation>
    </message>
    <message>
      <source>Text columns</source>
      <translation>텍스트 열</translation>
    </message>
    <message>
      <source>File</source>
      <translation>파일</translation>
    </message>
    <message>
      <source>Keys as</source>
      <translation>키 형식</translation>
    </message>
    <message>
      <source>Values as</source>
      <translation>값 형식</translation>
    </message>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>Choose a file of JSON Lines, JSON, CSV or text. You can also drop one on the main window.</source>
      <translation>JSON Lines, JSON, CSV 또는 텍스트 파일을 선택하세요. 기본 창에 끌어다 놓아도 됩니다.</translation>
    </message>
    <message>
      <source>Checking the file: {count} records so far…</source>
      <translation>파일 검사 중: 현재까지 레코드 {count}개…</translation>
    </message>
    <message>
      <source>The file names partition {partition}, which {topic} does not have. Turn off Keep partitions, or add partitions.</source>
      <translation>파일에 지정된 {partition}번 파티션이 {topic} 토픽에 없습니다. 파티션 유지를 끄거나 파티션을 추가하세요.</translation>
    </message>
    <message numerus="yes">
      <source>{n} records are ready to import.</source>
      <translation>
        <numerusform>레코드 {n}개를 가져올 수 있습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} lines above the header are skipped.</source>
      <translation>
        <numerusform>머리글 위의 {n}줄은 건너뜁니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>These fields are left out: {names}.</source>
      <translation>다음 필드는 제외됩니다: {names}.</translation>
    </message>
    <message>
      <source>These columns mix numbers and text, or group digits: {names}. Write numbers like 1234.5, or name them as text columns.</source>
      <translation>다음 열에는 숫자와 텍스트가 섞여 있거나 자릿수 구분 기호가 있습니다: {names}. 숫자를 1234.5처럼 쓰거나 텍스트 열로 지정하세요.</translation>
    </message>
    <message>
      <source>Retention counts from the timestamps, and the oldest is {time}.</source>
      <translation>보존 기간은 타임스탬프부터 계산되며 가장 오래된 것은 {time}입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/job_dialog.py</name>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>Progress</source>
      <translation>진행률</translation>
    </message>
    <message>
      <source>Stop</source>
      <translation>중지</translation>
    </message>
    <message>
      <source>Run in background</source>
      <translation>백그라운드에서 실행</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/preview.py</name>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Timestamp</source>
      <translation>타임스탬프</translation>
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
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Preview</source>
      <translation>미리 보기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/record_form.py</name>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>By key: the partition that Java's producer chooses. Without a key, any partition.</source>
      <translation>키 기준: Java 프로듀서가 선택하는 파티션입니다. 키가 없으면 임의의 파티션입니다.</translation>
    </message>
    <message>
      <source>Now, or like -2h, 13:50</source>
      <translation>지금, 또는 -2h, 13:50 등</translation>
    </message>
    <message>
      <source>Timestamp</source>
      <translation>타임스탬프</translation>
    </message>
    <message>
      <source>By key</source>
      <translation>키 기준</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/sending_dialog.py</name>
    <message>
      <source>Fewer replicas are in sync than min.insync.replicas. Start the missing brokers, or lower that setting.</source>
      <translation>동기화된 복제본이 min.insync.replicas보다 적습니다. 중지된 브로커를 시작하거나 이 설정을 낮추세요.</translation>
    </message>
    <message>
      <source>A record is larger than the topic's max.message.bytes. Raise that setting, or compress.</source>
      <translation>레코드가 토픽의 max.message.bytes보다 큽니다. 이 설정을 높이거나 압축하세요.</translation>
    </message>
    <message>
      <source>The topic's message.timestamp.before.max.ms or after.max.ms does not allow this timestamp.</source>
      <translation>토픽의 message.timestamp.before.max.ms 또는 after.max.ms 설정이 이 타임스탬프를 허용하지 않습니다.</translation>
    </message>
    <message>
      <source>Start a broker that has a replica of the partition.</source>
      <translation>이 파티션의 복제본이 있는 브로커를 시작하세요.</translation>
    </message>
    <message>
      <source>Stopped.</source>
      <translation>중지했습니다.</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Choose a topic</source>
      <translation>토픽을 선택하세요</translation>
    </message>
    <message>
      <source>Compression</source>
      <translation>압축</translation>
    </message>
    <message>
      <source>Writing to {topic}…</source>
      <translation>{topic}에 쓰는 중…</translation>
    </message>
    <message>
      <source>Trying again: {reason}</source>
      <translation>재시도 중: {reason}</translation>
    </message>
    <message>
      <source>No limit</source>
      <translation>제한 없음</translation>
    </message>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>0 sends as fast as the cluster allows.</source>
      <translation>0이면 클러스터가 허용하는 최대 속도로 전송합니다.</translation>
    </message>
    <message>
      <source>Start over</source>
      <translation>처음부터 다시</translation>
    </message>
    <message>
      <source>The records that are written stay in the topic.</source>
      <translation>이미 쓴 레코드는 토픽에 남습니다.</translation>
    </message>
    <message numerus="yes">
      <source>Wrote {n} records to {topic}.</source>
      <translation>
        <numerusform>{topic} 토픽에 레코드 {n}개를 썼습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>{count} more may be stored.</source>
      <translation>{count}개가 더 저장되었을 수 있습니다.</translation>
    </message>
    <message>
      <source>Continue sends the rest, and none twice.</source>
      <translation>계속을 누르면 나머지를 중복 없이 전송합니다.</translation>
    </message>
    <message>
      <source>Continue</source>
      <translation>계속</translation>
    </message>
    <message>
      <source>{done} of {total} records are written.</source>
      <translation>레코드 {total}개 중 {done}개를 썼습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/write_dialog.py</name>
    <message>
      <source>Write record</source>
      <translation>레코드 쓰기</translation>
    </message>
    <message>
      <source>Send</source>
      <translation>전송</translation>
    </message>
    <message>
      <source>Written to {topic}, partition {partition}, at offset {offset}.</source>
      <translation>{topic} 토픽의 파티션 {partition}, 오프셋 {offset}에 썼습니다.</translation>
    </message>
    <message>
      <source>The record may be stored. If you send it again unchanged, it is stored only once.</source>
      <translation>레코드가 저장되었을 수 있습니다. 바꾸지 않고 다시 전송하면 한 번만 저장됩니다.</translation>
    </message>
    <message>
      <source>Nothing was written.</source>
      <translation>아무것도 쓰지 않았습니다.</translation>
    </message>
    <message>
      <source>Edit and resend</source>
      <translation>편집 후 재전송</translation>
    </message>
    <message>
      <source>A copy of {topic}, partition {partition}, offset {offset}. The original stays in the log.</source>
      <translation>{topic} 토픽, 파티션 {partition}, 오프셋 {offset}의 사본입니다. 원본은 로그에 남습니다.</translation>
    </message>
    <message>
      <source>Keep the original</source>
      <translation>원본 유지</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/panels/leaving.py</name>
    <message>
      <source>This work is not finished:</source>
      <translation>끝나지 않은 작업이 있습니다:</translation>
    </message>
    <message>
      <source>If you leave now, the remaining records are not sent, and an export writes no file.</source>
      <translation>지금 나가면 남은 레코드는 전송되지 않고, 내보내기 파일도 만들어지지 않습니다.</translation>
    </message>
    <message>
      <source>Stop and leave</source>
      <translation>중지하고 나가기</translation>
    </message>
    <message>
      <source>Keep working</source>
      <translation>계속 작업</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/file_field.py</name>
    <message>
      <source>All files</source>
      <translation>모든 파일</translation>
    </message>
    <message>
      <source>Browse…</source>
      <translation>찾아보기…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/format_chooser.py</name>
    <message>
      <source>Automatic</source>
      <translation>자동</translation>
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
      <source>Format of keys</source>
      <translation>키 형식</translation>
    </message>
    <message>
      <source>Format of values</source>
      <translation>값 형식</translation>
    </message>
    <message>
      <source>Schema file…</source>
      <translation>스키마 파일…</translation>
    </message>
    <message>
      <source>Schema registry…</source>
      <translation>스키마 레지스트리…</translation>
    </message>
    <message>
      <source>Schema #{id}</source>
      <translation>스키마 #{id}</translation>
    </message>
    <message>
      <source>Registry</source>
      <translation>레지스트리</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/schema_dialogs.py</name>
    <message>
      <source>Use</source>
      <comment>a schema</comment>
      <translation>사용</translation>
    </message>
    <message>
      <source>Message type</source>
      <translation>메시지 타입</translation>
    </message>
    <message>
      <source>An example of the schema's records appears here.</source>
      <translation>스키마에 맞는 레코드 예시가 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Preview</source>
      <translation>미리 보기</translation>
    </message>
    <message>
      <source>The schema is valid {language}.</source>
      <translation>올바른 {language} 스키마입니다.</translation>
    </message>
    <message>
      <source>Schema file</source>
      <translation>스키마 파일</translation>
    </message>
    <message>
      <source>Schemas</source>
      <translation>스키마</translation>
    </message>
    <message>
      <source>File</source>
      <translation>파일</translation>
    </message>
    <message>
      <source>Read again</source>
      <translation>다시 읽기</translation>
    </message>
    <message>
      <source>Avro (.avsc), Protobuf (.proto or a descriptor set), or JSON Schema (.json).</source>
      <translation>Avro(.avsc), Protobuf(.proto 또는 디스크립터 세트), JSON Schema(.json)를 사용할 수 있습니다.</translation>
    </message>
    <message>
      <source>Reading…</source>
      <translation>읽는 중…</translation>
    </message>
    <message>
      <source>Schema registry</source>
      <translation>스키마 레지스트리</translation>
    </message>
    <message>
      <source>For basic authentication</source>
      <translation>기본 인증용</translation>
    </message>
    <message>
      <source>Kept until the window closes</source>
      <translation>창을 닫을 때까지만 보관</translation>
    </message>
    <message>
      <source>For writing; its latest version is used</source>
      <translation>쓰기용, 최신 버전 사용</translation>
    </message>
    <message>
      <source>Address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>User</source>
      <translation>사용자</translation>
    </message>
    <message>
      <source>Password</source>
      <translation>비밀번호</translation>
    </message>
    <message>
      <source>Subject</source>
      <comment>of a registry</comment>
      <translation>서브젝트</translation>
    </message>
    <message>
      <source>Connect</source>
      <translation>연결</translation>
    </message>
    <message>
      <source>Forget registry</source>
      <translation>레지스트리 제거</translation>
    </message>
    <message>
      <source>The registry serves all topics of this cluster. KafkaLab only reads from it.</source>
      <translation>이 클러스터의 모든 토픽에 사용됩니다. KafkaLab은 레지스트리를 읽기만 합니다.</translation>
    </message>
    <message>
      <source>Connecting…</source>
      <translation>연결 중…</translation>
    </message>
    <message>
      <source>Connected. Type the subject to write with.</source>
      <translation>연결되었습니다. 쓰기에 사용할 서브젝트를 입력하세요.</translation>
    </message>
    <message numerus="yes">
      <source>Connected: {n} subjects.</source>
      <translation>
        <numerusform>연결됨: 서브젝트 {n}개.</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/work_dialog.py</name>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
  </context>
</TS>
