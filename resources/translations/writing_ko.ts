<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/records/files/entries.py</name>
    <message>
      <source>There is no file {path}.</source>
      <translation>{path} 파일이 없습니다.</translation>
    </message>
    <message>
      <source>The file begins with a code fence of Markdown. Remove the lines with ```.</source>
      <translation>파일이 Markdown 코드 블록 표시로 시작합니다. ```가 있는 줄을 지우세요.</translation>
    </message>
    <message>
      <source>{name} is not a text file. Unpack it, or save it as CSV or JSON Lines.</source>
      <translation>{name} 파일은 텍스트 파일이 아닙니다. 압축을 풀거나 CSV 또는 JSON Lines로 저장하세요.</translation>
    </message>
    <message>
      <source>There is a zero byte, which a text file does not have. Remove it.</source>
      <translation>텍스트 파일에는 없어야 할 0 바이트가 있습니다. 지우세요.</translation>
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
  </context>
  <context>
    <name>kafkalab/records/files/exporting.py</name>
    <message>
      <source>{path} is not a file. Choose another name.</source>
      <translation>{path} 경로는 파일이 아닙니다. 다른 이름을 선택하세요.</translation>
    </message>
    <message>
      <source>{path} exists, and was not replaced.</source>
      <translation>{path} 파일이 이미 있어 바꾸지 않았습니다.</translation>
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
      <source>A spreadsheet seems to have changed cells, as it does with 1.77234E+12. Lines: {lines}.</source>
      <translation>스프레드시트가 셀을 1.77234E+12처럼 바꾼 것 같습니다. 줄: {lines}.</translation>
    </message>
    <message>
      <source>Timestamps without a time zone are taken as this computer's time. Lines: {lines}.</source>
      <translation>시간대가 없는 타임스탬프는 이 컴퓨터의 시간으로 읽습니다. 줄: {lines}.</translation>
    </message>
    <message>
      <source>An empty value is no tombstone, unless a column value_encoding says null. Lines: {lines}.</source>
      <translation>value_encoding 열이 null이 아니면 빈 값은 툼스톤이 아닙니다. 줄: {lines}.</translation>
    </message>
    <message>
      <source>The export has changed the spacing or the numbers of JSON; raw data would be exact. Lines: {lines}.</source>
      <translation>내보낼 때 JSON의 공백이나 숫자가 바뀌었습니다. 원본 데이터를 포함하면 정확합니다. 줄: {lines}.</translation>
    </message>
    <message>
      <source>Some records fit the topic's max.message.bytes only when compressed. Lines: {lines}.</source>
      <translation>일부 레코드는 압축해야만 토픽의 max.message.bytes에 맞습니다. 줄: {lines}.</translation>
    </message>
    <message>
      <source>Records without a value are tombstones. Lines: {lines}.</source>
      <translation>값이 없는 레코드는 툼스톤입니다. 줄: {lines}.</translation>
    </message>
    <message>
      <source>The records are written in the order of their offsets, not in that of the file.</source>
      <translation>레코드는 파일의 순서가 아니라 오프셋 순서로 씁니다.</translation>
    </message>
    <message>
      <source>{program} saves what it shows: data that it has decoded with a schema arrives as JSON, unless you choose a format.</source>
      <translation>{program}에서는 화면에 보이는 내용을 저장합니다. 형식을 고르지 않으면 스키마로 디코딩된 데이터는 JSON으로 들어갑니다.</translation>
    </message>
    <message>
      <source>{name} has no records.</source>
      <translation>{name} 파일에 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>The topic's settings cannot be read, so the sizes of the records are not checked.</source>
      <translation>토픽 설정을 읽을 수 없어 레코드 크기를 검사하지 않습니다.</translation>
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
      <source>A key can be taken from a field only if each object or row is a value.</source>
      <translation>각 객체나 행이 값일 때만 필드에서 키를 가져올 수 있습니다.</translation>
    </message>
    <message>
      <source>The record has no field “value”. Add it, or import the content as values.</source>
      <translation>레코드에 “value” 필드가 없습니다. 필드를 추가하거나 내용을 값으로 가져오세요.</translation>
    </message>
    <message>
      <source>There is no field “{name}” to take the key from.</source>
      <translation>키로 사용할 “{name}” 필드가 없습니다.</translation>
    </message>
    <message>
      <source>The schema needs text where the row has numbers or booleans. Make these text columns: {names}.</source>
      <translation>스키마는 텍스트를 요구하는데 행에는 숫자나 불리언이 있습니다. 다음 열을 텍스트 열로 지정하세요: {names}.</translation>
    </message>
    <message>
      <source>These fields are left out: {names}.</source>
      <translation>다음 필드는 제외됩니다: {names}.</translation>
    </message>
    <message>
      <source>The table does not have these text columns: {names}.</source>
      <translation>표에 다음 텍스트 열이 없습니다: {names}.</translation>
    </message>
    <message>
      <source>The column “{name}” mixes numbers and text, or has numbers in a local spelling: “{cell}” in line {line}. Write numbers like 1234.5, or make it a text column.</source>
      <translation>“{name}” 열에 숫자와 텍스트가 섞여 있거나 지역 표기의 숫자가 있습니다: {line}번째 줄의 “{cell}”. 숫자를 1234.5처럼 쓰거나 텍스트 열로 지정하세요.</translation>
    </message>
    <message>
      <source>Line {line} looks like a row of totals, and would become a record.</source>
      <translation>{line}번째 줄은 합계 행처럼 보이며, 그대로 레코드가 됩니다.</translation>
    </message>
    <message>
      <source>The file has records of several topics: {names}.</source>
      <translation>파일에 여러 토픽의 레코드가 있습니다: {names}.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/layouts.py</name>
    <message>
      <source>The fields are named like those of a record, but the key or the value is missing. Each entry is taken whole.</source>
      <translation>필드 이름은 레코드와 같지만 키나 값이 없습니다. 각 항목 전체를 값으로 가져옵니다.</translation>
    </message>
    <message>
      <source>The two columns are taken as key and value.</source>
      <translation>두 열을 키와 값으로 읽습니다.</translation>
    </message>
    <message>
      <source>Name the columns, like key, value, timestamp.</source>
      <translation>key, value, timestamp처럼 열 이름을 지정하세요.</translation>
    </message>
    <message>
      <source>The objects have only a field “value”, whose content is taken as the value.</source>
      <translation>객체에 “value” 필드만 있어 그 내용을 값으로 가져옵니다.</translation>
    </message>
    <message>
      <source>Line {line} looks like a record with key and value, but line {other} does not. Each entry is taken whole.</source>
      <translation>{line}번째 줄은 키와 값이 있는 레코드처럼 보이지만 {other}번째 줄은 그렇지 않습니다. 각 항목 전체를 값으로 가져옵니다.</translation>
    </message>
    <message>
      <source>Line {line} has a list of records inside, which is taken as one value.</source>
      <translation>{line}번째 줄 안에 레코드 목록이 있으며, 전체를 값 하나로 가져옵니다.</translation>
    </message>
    <message>
      <source>Line {line} looks like a record with key and value, but the file does not begin with JSON.</source>
      <translation>{line}번째 줄은 키와 값이 있는 레코드처럼 보이지만 파일이 JSON으로 시작하지 않습니다.</translation>
    </message>
    <message>
      <source>The lines could be the rows of a table.</source>
      <translation>각 줄이 표의 행일 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/limits.py</name>
    <message>
      <source>{topic} is an internal topic, to which only brokers write.</source>
      <translation>{topic} 토픽은 브로커만 쓰는 내부 토픽입니다.</translation>
    </message>
    <message>
      <source>The file names partition {partition}, which {topic} does not have. Turn off Keep partitions, or add partitions.</source>
      <translation>파일에 지정된 {partition}번 파티션이 {topic} 토픽에 없습니다. 파티션 유지를 끄거나 파티션을 추가하세요.</translation>
    </message>
    <message>
      <source>The record has no key, which the compacted topic {topic} needs.</source>
      <translation>컴팩션 토픽 {topic}에는 키가 필요한데 이 레코드에는 없습니다.</translation>
    </message>
    <message>
      <source>The topic's {setting} does not allow the timestamp {time}. Change it, or do not keep the timestamps.</source>
      <translation>토픽의 {setting} 설정이 타임스탬프 {time} 값을 허용하지 않습니다. 설정을 바꾸거나 타임스탬프를 유지하지 마세요.</translation>
    </message>
    <message>
      <source>The record takes {size} bytes, and the topic's max.message.bytes is {limit}. Raise it, or compress.</source>
      <translation>레코드는 {size}바이트이고 토픽의 max.message.bytes는 {limit}입니다. 설정을 높이거나 압축하세요.</translation>
    </message>
    <message>
      <source>The record takes {size} bytes, and max.message.bytes is {limit} unless the topic sets it.</source>
      <translation>레코드는 {size}바이트이고, 토픽에서 따로 정하지 않으면 max.message.bytes는 {limit}입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/options.py</name>
    <message>
      <source>Line {line}: {reason}</source>
      <translation>{line}번째 줄: {reason}</translation>
    </message>
    <message>
      <source>The file has the form of an export of {program}.</source>
      <translation>{program}에서 내보낸 파일의 형태입니다.</translation>
    </message>
    <message>
      <source>The delimiter is “{sign}”.</source>
      <translation>구분자는 “{sign}”입니다.</translation>
    </message>
    <message>
      <source>The header is in line {line}.</source>
      <translation>머리글은 {line}번째 줄에 있습니다.</translation>
    </message>
    <message>
      <source>There is no header.</source>
      <translation>머리글이 없습니다.</translation>
    </message>
    <message>
      <source>The file has records with key and value.</source>
      <translation>파일에 키와 값이 있는 레코드가 있습니다.</translation>
    </message>
    <message>
      <source>Each line is a value.</source>
      <translation>각 줄이 값입니다.</translation>
    </message>
    <message>
      <source>Each row becomes a JSON object, which is the value.</source>
      <translation>각 행은 JSON 객체가 되어 값으로 들어갑니다.</translation>
    </message>
    <message>
      <source>Each JSON document is a value.</source>
      <translation>각 JSON 문서가 값입니다.</translation>
    </message>
    <message>
      <source>The delimiter is a comma.</source>
      <translation>구분자는 쉼표입니다.</translation>
    </message>
    <message>
      <source>The delimiter is a semicolon.</source>
      <translation>구분자는 세미콜론입니다.</translation>
    </message>
    <message>
      <source>The delimiter is a tab.</source>
      <translation>구분자는 탭입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/origins.py</name>
    <message>
      <source>This is CSV of {program}, from which the records cannot be restored exactly. Export them as JSON.</source>
      <translation>{program}의 CSV이며, 여기서는 레코드를 정확히 복원할 수 없습니다. JSON으로 내보내세요.</translation>
    </message>
    <message>
      <source>Redpanda Console has not saved all bytes of this record. Save it with “Include raw data”.</source>
      <translation>Redpanda Console이 이 레코드의 바이트를 모두 저장하지 않았습니다. “Include raw data”를 켜고 저장하세요.</translation>
    </message>
    <message>
      <source>{program} has not saved all bytes of this record. Export the topic with kafkalab export.</source>
      <translation>{program}에서 이 레코드의 바이트를 모두 저장하지 않았습니다. kafkalab export로 토픽을 내보내세요.</translation>
    </message>
    <message>
      <source>{program} has decoded this record from {encoding}. Choose the format to write it in, or export its raw bytes.</source>
      <translation>{program}에서 이 레코드를 {encoding} 형식에서 디코딩했습니다. 쓸 형식을 고르거나 원본 바이트를 내보내세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/files/tables.py</name>
    <message>
      <source>Line {line} is no header: it is empty, or too far down.</source>
      <translation>{line}번째 줄은 머리글이 아닙니다. 비어 있거나 너무 아래에 있습니다.</translation>
    </message>
    <message>
      <source>The row has {found} cells, the table {expected}. Check the delimiter, the quotes, and that the file is complete.</source>
      <translation>이 행의 셀은 {found}개, 표의 열은 {expected}개입니다. 구분자와 따옴표, 파일이 완전한지 확인하세요.</translation>
    </message>
    <message>
      <source>The quotes of this row do not match. A quote inside quotes is written twice.</source>
      <translation>이 행의 따옴표가 맞지 않습니다. 따옴표 안의 따옴표는 두 번 씁니다.</translation>
    </message>
    <message>
      <source>Both “{sign}” and “{other}” could be the delimiter.</source>
      <translation>“{sign}”, “{other}” 모두 구분자일 수 있습니다.</translation>
    </message>
    <message>
      <source>No delimiter was found, so the table has one column.</source>
      <translation>구분자를 찾지 못해 열이 하나인 표로 읽습니다.</translation>
    </message>
    <message>
      <source>Line {line} is read as data, but looks like a header: “{cells}”.</source>
      <translation>{line}번째 줄을 데이터로 읽지만 머리글처럼 보입니다: “{cells}”.</translation>
    </message>
    <message>
      <source>Line {line} is taken as the header: “{cells}”. The lines above it are skipped.</source>
      <translation>{line}번째 줄을 머리글로 읽습니다: “{cells}”. 그 위의 줄은 건너뜁니다.</translation>
    </message>
    <message>
      <source>Line {line} looks like data, so the table is read without a header: “{cells}”.</source>
      <translation>{line}번째 줄이 데이터처럼 보여 머리글 없이 표를 읽습니다: “{cells}”.</translation>
    </message>
    <message>
      <source>Line {line} is taken as the header, but could be data: “{cells}”.</source>
      <translation>{line}번째 줄을 머리글로 읽지만 데이터일 수도 있습니다: “{cells}”.</translation>
    </message>
    <message>
      <source>Two columns have the name “{name}”. One row must name the columns, or the table has no header.</source>
      <translation>이름이 “{name}”인 열이 두 개입니다. 한 행에 열 이름이 있어야 하며, 없다면 머리글이 없는 표입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/avro.py</name>
    <message>
      <source>By the schema {name} these few bytes stand for more data than can be shown.</source>
      <translation>{name} 스키마에 따르면 이 적은 바이트가 표시할 수 없을 만큼 많은 데이터를 나타냅니다.</translation>
    </message>
    <message>
      <source>The bytes do not fit the schema {name}, or are nested too deeply.</source>
      <translation>바이트가 {name} 스키마에 맞지 않거나 너무 깊게 중첩되어 있습니다.</translation>
    </message>
    <message>
      <source>The bytes do not fit the schema {name}.</source>
      <translation>바이트가 {name} 스키마와 맞지 않습니다.</translation>
    </message>
    <message>
      <source>The schema's defaults make this record too large, or its unions too ambiguous. Write more of it out.</source>
      <translation>스키마의 기본값 때문에 레코드가 너무 커지거나 유니온이 너무 모호합니다. 레코드를 더 자세히 쓰세요.</translation>
    </message>
    <message>
      <source>The record, with the defaults of its schema, is nested too deeply.</source>
      <translation>스키마의 기본값을 채운 레코드가 너무 깊게 중첩되어 있습니다.</translation>
    </message>
    <message>
      <source>it is nested too deeply</source>
      <translation>너무 깊게 중첩되어 있습니다</translation>
    </message>
    <message>
      <source>It was looked for in the .avsc files of the schema's folder and of the folders below.</source>
      <translation>스키마가 있는 폴더와 그 하위 폴더의 .avsc 파일에서 찾아보았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/records/formats/avro_types.py</name>
    <message>
      <source>A string of this record is not UTF-8. Its wrong bytes are shown as �, and editing loses them.</source>
      <translation>이 레코드에 UTF-8이 아닌 문자열이 있습니다. 잘못된 바이트는 �로 표시되며, 편집하면 사라집니다.</translation>
    </message>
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
  </context>
  <context>
    <name>kafkalab/records/formats/json_schema.py</name>
    <message>
      <source>The record was not checked: with this schema, that takes too long.</source>
      <translation>레코드를 검사하지 않았습니다. 이 스키마로는 너무 오래 걸립니다.</translation>
    </message>
    <message>
      <source>{field} violates the schema: {reason}</source>
      <translation>{field} 필드가 스키마를 위반합니다: {reason}</translation>
    </message>
    <message>
      <source>The reference {name} cannot be resolved. Nothing is downloaded: put that schema beside this one.</source>
      <translation>{name} 참조를 찾을 수 없습니다. 자동으로 내려받지 않으므로 해당 스키마를 같은 폴더에 두세요.</translation>
    </message>
    <message>
      <source>The record was not checked: it is nested too deeply, or the schema refers to itself without end.</source>
      <translation>레코드를 검사하지 않았습니다. 너무 깊게 중첩되어 있거나 스키마가 자신을 끝없이 참조합니다.</translation>
    </message>
    <message>
      <source>a keyword in it, or in a schema that it refers to, has a wrong value</source>
      <translation>이 스키마나 참조된 스키마의 키워드에 잘못된 값이 있습니다</translation>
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
      <source>The record was written with another schema (fingerprint {id}), so what is shown may be wrong.</source>
      <translation>레코드가 다른 스키마(지문 {id})로 기록되어 표시된 내용이 틀릴 수 있습니다.</translation>
    </message>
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
      <source>The schema has no message {name}. Choose the schema again.</source>
      <translation>스키마에 {name} 메시지가 없습니다. 스키마를 다시 선택하세요.</translation>
    </message>
    <message>
      <source>The files import each other: {files}</source>
      <translation>파일이 서로를 import합니다: {files}</translation>
    </message>
    <message>
      <source>the name of a file is not UTF-8</source>
      <translation>파일 이름이 UTF-8이 아닙니다</translation>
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
      <source>The schema with id {id} is of the type {type}, which is not supported.</source>
      <translation>ID가 {id}인 스키마는 지원하지 않는 {type} 유형입니다.</translation>
    </message>
    <message>
      <source>The registry has no schema with id {id}.</source>
      <translation>레지스트리에 ID가 {id}인 스키마가 없습니다.</translation>
    </message>
    <message>
      <source>The schema's references are more than {count}, larger than {megabytes} MB, or take over {seconds} s.</source>
      <translation>스키마의 참조가 {count}개 또는 {megabytes} MB를 넘거나, 읽는 데 {seconds}초 넘게 걸립니다.</translation>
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
      <source>No TLS connection to {url} could be made ({reason}). Check whether the address begins with http://.</source>
      <translation>{url}에 TLS로 연결하지 못했습니다({reason}). 주소가 http://로 시작해야 하는지 확인하세요.</translation>
    </message>
    <message>
      <source>timed out</source>
      <translation>시간 초과</translation>
    </message>
    <message>
      <source>connection closed</source>
      <translation>연결 닫힘</translation>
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
      <source>No example of moderate size was found that passes this schema. Write the record by hand.</source>
      <translation>이 스키마를 통과하는 적당한 크기의 예시를 찾지 못했습니다. 레코드를 직접 작성하세요.</translation>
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
      <source>The generators of one record may give at most {count} characters.</source>
      <translation>레코드 하나의 생성기는 최대 {count}자까지 만들 수 있습니다.</translation>
    </message>
    <message>
      <source>There is no generator {name}. There are: {names}</source>
      <translation>{name} 생성기가 없습니다. 사용할 수 있는 생성기: {names}</translation>
    </message>
    <message>
      <source>The arguments of the generator {name} may have at most {count} characters.</source>
      <translation>{name} 생성기의 인수는 최대 {count}자까지 쓸 수 있습니다.</translation>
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
      <source>Select a record first.</source>
      <translation>먼저 레코드를 선택하세요.</translation>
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
      <source>Comma</source>
      <translation>쉼표</translation>
    </message>
    <message>
      <source>Semicolon</source>
      <translation>세미콜론</translation>
    </message>
    <message>
      <source>Tab character</source>
      <translation>탭 문자</translation>
    </message>
    <message>
      <source>Vertical bar</source>
      <translation>세로줄</translation>
    </message>
    <message>
      <source>Colon</source>
      <translation>콜론</translation>
    </message>
    <message>
      <source>Space character</source>
      <translation>공백 문자</translation>
    </message>
    <message>
      <source>Check the choice of Content.</source>
      <translation>내용 선택을 확인하세요.</translation>
    </message>
    <message>
      <source>Check the choice of Delimiter.</source>
      <translation>구분자 선택을 확인하세요.</translation>
    </message>
    <message>
      <source>Check the choice of Header row.</source>
      <translation>머리글 행 선택을 확인하세요.</translation>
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
      <source>Delimiter</source>
      <translation>구분자</translation>
    </message>
    <message>
      <source>Header row</source>
      <translation>머리글 행</translation>
    </message>
    <message>
      <source>No header</source>
      <translation>머리글 없음</translation>
    </message>
    <message>
      <source>Line {line}</source>
      <translation>{line}번째 줄</translation>
    </message>
    <message>
      <source>Like key, value</source>
      <translation>예: key, value</translation>
    </message>
    <message>
      <source>Column names</source>
      <translation>열 이름</translation>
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
    <message numerus="yes">
      <source>{n} records are ready to import.</source>
      <translation>
        <numerusform>레코드 {n}개를 가져올 수 있습니다.</numerusform>
      </translation>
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
    <name>kafkalab/ui/shell/leaving.py</name>
    <message>
      <source>This work is not finished:</source>
      <translation>끝나지 않은 작업이 있습니다:</translation>
    </message>
    <message>
      <source>If you leave now, the remaining records are not sent, and an export writes no file.</source>
      <translation>지금 나가면 남은 레코드는 전송되지 않고, 내보내기 파일도 만들어지지 않습니다.</translation>
    </message>
    <message>
      <source>These programs use the cluster: {programs}</source>
      <translation>다음 프로그램이 클러스터를 사용하고 있습니다: {programs}</translation>
    </message>
    <message>
      <source>Leaving stops the cluster, and the programs lose their connections. Its records are kept.</source>
      <translation>나가면 클러스터가 중지되고 프로그램의 연결이 끊어집니다. 레코드는 유지됩니다.</translation>
    </message>
    <message>
      <source>Leaving stops these programs. Their settings are kept.</source>
      <translation>나가면 이 프로그램들이 중지됩니다. 설정은 유지됩니다.</translation>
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
      <source>Protobuf without schema</source>
      <translation>스키마 없는 Protobuf</translation>
    </message>
    <message>
      <source>Avro container</source>
      <translation>Avro 컨테이너</translation>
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
