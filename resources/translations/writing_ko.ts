<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/writing/content_editor.py</name>
    <message>
      <source>The keys in {topic} have a schema. Its consumers may fail to deserialize a key in this format.</source>
      <translation>{topic}의 키에는 스키마가 있습니다. 컨슈머가 이 형식의 키를 역직렬화하지 못할 수 있습니다.</translation>
    </message>
    <message>
      <source>The values in {topic} have a schema. Its consumers may fail to deserialize a value in this format.</source>
      <translation>{topic}의 값에는 스키마가 있습니다. 컨슈머가 이 형식의 값을 역직렬화하지 못할 수 있습니다.</translation>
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
      <source>No key</source>
      <translation>키 없음</translation>
    </message>
    <message>
      <source>A null value is a tombstone. Compaction deletes the records with this key.</source>
      <translation>툼스톤: 컴팩션이 이 키를 삭제합니다.</translation>
    </message>
    <message>
      <source>Insert example</source>
      <translation>예시 삽입</translation>
    </message>
    <message>
      <source>The content is too large to edit here. It is sent unchanged unless you type a replacement.</source>
      <translation>너무 커서 여기서 편집할 수 없습니다. 새 내용을 입력하지 않으면 그대로 전송됩니다.</translation>
    </message>
    <message>
      <source>{size}, unchanged</source>
      <translation>{size}, 변경 없음</translation>
    </message>
    <message>
      <source>Empty (not null)</source>
      <translation>비어 있음(null 아님)</translation>
    </message>
    <message>
      <source>The text is too large to paste. Save it to a file and import the file.</source>
      <translation>텍스트가 너무 커서 붙여넣을 수 없습니다. 파일로 저장한 뒤 가져오세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/dead_letter_dialog.py</name>
    <message>
      <source>Resend records</source>
      <translation>레코드 재전송</translation>
    </message>
    <message>
      <source>Resend</source>
      <translation>재전송</translation>
    </message>
    <message>
      <source>Send to</source>
      <translation>보낼 곳</translation>
    </message>
    <message>
      <source>Choose a topic</source>
      <translation>토픽을 선택하세요</translation>
    </message>
    <message>
      <source>Record</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Partition and offset</source>
      <translation>파티션과 오프셋</translation>
    </message>
    <message>
      <source>Status</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>What is sent</source>
      <translation>보낼 내용</translation>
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
      <source>Error</source>
      <translation>오류</translation>
    </message>
    <message>
      <source>Preview</source>
      <translation>미리 보기</translation>
    </message>
    <message>
      <source>Resending…</source>
      <translation>재전송 중…</translation>
    </message>
    <message>
      <source>Try again</source>
      <translation>다시 시도</translation>
    </message>
    <message>
      <source>Checking the records…</source>
      <translation>레코드 확인 중…</translation>
    </message>
    <message>
      <source>Retrying: {reason}</source>
      <translation>재시도 중: {reason}</translation>
    </message>
    <message>
      <source>Each record's original topic</source>
      <translation>각 레코드의 원본 토픽</translation>
    </message>
    <message numerus="yes">
      <source>Send {n} records that may overwrite newer data</source>
      <translation>
        <numerusform>최신 데이터를 덮어쓸 수 있는 레코드 {n}개 전송</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Send the originals instead of their wrappers ({n} records)</source>
      <translation>
        <numerusform>래퍼 대신 원본 전송(레코드 {n}개)</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>Resend {n} records</source>
      <translation>
        <numerusform>레코드 {n}개 재전송</numerusform>
      </translation>
    </message>
    <message>
      <source>Every group that reads these partitions receives the records again: {groups}.</source>
      <translation>이 파티션을 읽는 모든 그룹이 레코드를 다시 받습니다: {groups}.</translation>
    </message>
    <message>
      <source>No consumer group reads these partitions.</source>
      <translation>이 파티션을 읽는 컨슈머 그룹이 없습니다.</translation>
    </message>
    <message numerus="yes">
      <source>Resent {n} records.</source>
      <translation>
        <numerusform>레코드 {n}개를 다시 보냈습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records were left out.</source>
      <translation>
        <numerusform>레코드 {n}개를 제외했습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>{done} of {total} records written.</source>
      <translation>레코드 {total}개 중 {done}개를 썼습니다.</translation>
    </message>
    <message>
      <source>Additional records that may have been written: {count}.</source>
      <translation>{count}개가 더 저장되었을 수 있습니다.</translation>
    </message>
    <message>
      <source>Click Continue to send the remaining records without duplicates.</source>
      <translation>계속을 누르면 나머지를 중복 없이 전송합니다.</translation>
    </message>
    <message>
      <source>Continue</source>
      <translation>계속</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/delete_key_dialog.py</name>
    <message>
      <source>Delete key</source>
      <translation>키 삭제</translation>
    </message>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>This writes a tombstone to partition {partition} of {topic}. Consumers will see the key as deleted, and compaction will remove its values from that partition. This cannot be undone.</source>
      <translation>{topic}의 파티션 {partition}에 툼스톤을 씁니다. 컨슈머는 이 키를 삭제된 것으로 보며, 컴팩션이 해당 파티션에서 키의 값을 제거합니다. 이 작업은 실행 취소할 수 없습니다.</translation>
    </message>
    <message>
      <source>The key keeps its value in {partitions}.</source>
      <translation>{partitions}에 있는 이 키의 값은 유지됩니다.</translation>
    </message>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
    <message>
      <source>The topic {topic} does not exist, or was deleted.</source>
      <translation>{topic} 토픽이 없거나 삭제되었습니다.</translation>
    </message>
    <message>
      <source>The record may have been written.</source>
      <translation>레코드가 기록되었을 수 있습니다.</translation>
    </message>
    <message>
      <source>Nothing was written.</source>
      <translation>아무것도 쓰지 않았습니다.</translation>
    </message>
    <message>
      <source>Wrote a tombstone to {topic}, partition {partition}, at offset {offset}.</source>
      <translation>{topic}의 파티션 {partition}, 오프셋 {offset}에 툼스톤을 썼습니다.</translation>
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
      <source>CSV with the shown columns</source>
      <translation>표시된 열만 담은 CSV</translation>
    </message>
    <message>
      <source>Output file</source>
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
      <source>Enter a file name.</source>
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
      <source>The file is for a spreadsheet. It has only the columns of the table, so it cannot restore the records.</source>
      <translation>스프레드시트용 파일입니다. 표의 열만 담으므로 이 파일로는 레코드를 복원할 수 없습니다.</translation>
    </message>
    <message>
      <source>The file will contain complete records, so you can import it later.</source>
      <translation>파일에는 레코드의 모든 정보가 담기며 다시 가져올 수 있습니다.</translation>
    </message>
    <message>
      <source>{name} already exists and will be replaced when the export completes.</source>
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
      <source>Only records written by a producer can be resent.</source>
      <translation>프로듀서가 쓴 레코드만 재전송할 수 있습니다.</translation>
    </message>
    <message>
      <source>Select a record in a topic's Records tab first.</source>
      <translation>먼저 토픽의 레코드 탭에서 레코드를 선택하세요.</translation>
    </message>
    <message>
      <source>Keys can be deleted only from a compacted topic.</source>
      <translation>키는 컴팩션 토픽에서만 삭제할 수 있습니다.</translation>
    </message>
    <message>
      <source>{topic} is an internal topic.</source>
      <translation>{topic} 토픽은 내부 토픽입니다.</translation>
    </message>
    <message>
      <source>The record has no key.</source>
      <translation>이 레코드에는 키가 없습니다.</translation>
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
      <source>Resend records…</source>
      <translation>레코드 재전송…</translation>
    </message>
    <message>
      <source>Send the selected records to any topic, or dead letters back to their original topic</source>
      <translation>선택한 레코드를 원하는 토픽으로 보내거나, 데드 레터를 원본 토픽으로 다시 보냅니다</translation>
    </message>
    <message>
      <source>Delete key…</source>
      <translation>키 삭제…</translation>
    </message>
    <message>
      <source>Write a tombstone for the selected record's key</source>
      <translation>선택한 레코드의 키에 대한 툼스톤을 씁니다</translation>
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
      <source>Header name</source>
      <translation>헤더 이름</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Header value</source>
      <translation>헤더 값</translation>
    </message>
    <message>
      <source>Header format</source>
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
      <source>{n} more headers are sent unchanged</source>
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
      <source>One value per object or row</source>
      <translation>객체나 행 하나가 값 하나</translation>
    </message>
    <message>
      <source>One value per line</source>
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
      <source>Pipe (|)</source>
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
      <source>Check the Content option.</source>
      <translation>내용 옵션을 확인하세요.</translation>
    </message>
    <message>
      <source>Check the Delimiter option.</source>
      <translation>구분자 옵션을 확인하세요.</translation>
    </message>
    <message>
      <source>Check the Header row option.</source>
      <translation>머리글 행 옵션을 확인하세요.</translation>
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
      <source>Reload</source>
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
      <source>Comma-separated names, or * for all</source>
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
      <source>e.g. key, value</source>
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
      <source>Key format</source>
      <translation>키 형식</translation>
    </message>
    <message>
      <source>Value format</source>
      <translation>값 형식</translation>
    </message>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>Choose a JSON Lines, JSON, CSV or text file, or drop one on the main window.</source>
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
  </context>
  <context>
    <name>kafkalab/ui/features/writing/original_choice.py</name>
    <message>
      <source>time</source>
      <translation>시각</translation>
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
      <source>Send neither</source>
      <translation>둘 다 보내지 않음</translation>
    </message>
    <message>
      <source>Possible original</source>
      <translation>원본 후보</translation>
    </message>
    <message>
      <source>Dead letter</source>
      <translation>데드 레터</translation>
    </message>
    <message>
      <source>{position} may not be the record that failed.</source>
      <translation>{position}은(는) 실패한 레코드가 아닐 수 있습니다.</translation>
    </message>
    <message>
      <source>Send the record at {position}</source>
      <translation>{position}의 레코드 전송</translation>
    </message>
    <message>
      <source>Send the dead letter</source>
      <translation>데드 레터 전송</translation>
    </message>
    <message>
      <source>Send the unwrapped original</source>
      <translation>래퍼 안의 원본 전송</translation>
    </message>
    <message numerus="yes">
      <source>Apply to all {n} uncertain records</source>
      <translation>
        <numerusform>불확실한 레코드 {n}개에 모두 적용</numerusform>
      </translation>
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
      <source>“By key” selects the same partition as the topic's producers. Records without a key can go to any partition.</source>
      <translation>키 기준: 토픽의 프로듀서가 선택하는 파티션입니다. 키가 없으면 임의의 파티션입니다.</translation>
    </message>
    <message>
      <source>The keys in this topic follow no known partitioner. Choose the partition if the key must stay in order.</source>
      <translation>이 토픽의 키는 알려진 파티셔너를 따르지 않습니다. 키의 순서를 지켜야 한다면 파티션을 선택하세요.</translation>
    </message>
    <message>
      <source>Now (or e.g. -2h, 13:50)</source>
      <translation>지금, 또는 -2h, 13:50 등</translation>
    </message>
    <message>
      <source>Timestamp</source>
      <translation>타임스탬프</translation>
    </message>
    <message>
      <source>{topic} has a schema. Check the formats, and send again.</source>
      <translation>{topic}에는 스키마가 있습니다. 형식을 확인한 후 다시 보내세요.</translation>
    </message>
    <message>
      <source>By key ({hash})</source>
      <translation>키 기준({hash})</translation>
    </message>
    <message>
      <source>By key</source>
      <translation>키 기준</translation>
    </message>
    <message>
      <source>Hash with {hash}</source>
      <translation>{hash} 해시 사용</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/records_dialog.py</name>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/resend_rows.py</name>
    <message>
      <source>? choose what to send</source>
      <translation>? 보낼 레코드 선택 필요</translation>
    </message>
    <message>
      <source>to be sent</source>
      <translation>보낼 예정</translation>
    </message>
    <message>
      <source>▲ may have been sent</source>
      <translation>▲ 보냈을 수 있음</translation>
    </message>
    <message>
      <source>✓ sent</source>
      <translation>✓ 보냄</translation>
    </message>
    <message>
      <source>different format</source>
      <translation>형식이 다름</translation>
    </message>
    <message>
      <source>different schema</source>
      <translation>다른 스키마</translation>
    </message>
    <message>
      <source>different fields</source>
      <translation>다른 필드</translation>
    </message>
    <message>
      <source>unwrapped original</source>
      <translation>래퍼 안의 원본</translation>
    </message>
    <message>
      <source>dead letter</source>
      <translation>데드 레터</translation>
    </message>
    <message>
      <source>original (differs)</source>
      <translation>원본(내용 다름)</translation>
    </message>
    <message>
      <source>original</source>
      <translation>원본</translation>
    </message>
    <message>
      <source>The contents come from the original at {position}.</source>
      <translation>{position}에 있는 원본의 내용을 보냅니다.</translation>
    </message>
    <message>
      <source>The contents come from the dead letter.</source>
      <translation>데드 레터의 내용을 보냅니다.</translation>
    </message>
    <message>
      <source>The contents come from the dead letter's field {name}.</source>
      <translation>데드 레터의 {name} 필드에서 가져온 내용입니다.</translation>
    </message>
    <message>
      <source>{position} is not its original.</source>
      <translation>{position}은(는) 원본이 아닙니다.</translation>
    </message>
    <message>
      <source>needs a topic</source>
      <translation>토픽 선택 필요</translation>
    </message>
    <message>
      <source>▲ Left out. {reason}</source>
      <translation>▲ 제외됨. {reason}</translation>
    </message>
    <message>
      <source>copy at offset {offset}</source>
      <translation>오프셋 {offset}에 사본 있음</translation>
    </message>
    <message>
      <source>A record keeps its partition if it returns to its topic, and is otherwise partitioned by key. Nothing is deleted.</source>
      <translation>원래 토픽으로 돌아가는 레코드는 파티션을 유지하고, 나머지는 키로 파티션을 정합니다. 아무것도 삭제되지 않습니다.</translation>
    </message>
    <message numerus="yes">
      <source>{n} dead letters are sent without their error headers, because their originals were not found.</source>
      <translation>
        <numerusform>데드 레터 {n}개는 원본을 찾지 못해 오류 헤더를 빼고 전송합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>A wrapper does not state its original's key, so check the Key column.</source>
      <translation>래퍼에 원본의 키가 없으므로 키 열을 확인하세요.</translation>
    </message>
    <message numerus="yes">
      <source>For {n} dead letters, the originals are sent, which have a different key or value.</source>
      <translation>
        <numerusform>데드 레터 {n}개는 키 또는 값이 다른 원본을 대신 보냅니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>The original topic {topic} is a guess from the source header.</source>
      <translation>원본 토픽({topic})은 source 헤더에서 추정한 것입니다.</translation>
    </message>
    <message>
      <source>No header names the original topic, so {topic} is a guess from the name {name}.</source>
      <translation>원래 토픽을 알려 주는 헤더가 없어 {name} 이름에서 {topic} 토픽을 추정했습니다.</translation>
    </message>
    <message>
      <source>Removed headers: {names}.</source>
      <translation>제거되는 헤더: {names}.</translation>
    </message>
    <message>
      <source>Use “Edit and resend…” with the topic's format or schema instead, or reset the group's offset to replay the original.</source>
      <translation>대신 “편집 후 재전송…”에서 토픽의 형식이나 스키마를 선택하거나, 그룹의 오프셋을 재설정해 원본을 다시 처리하세요.</translation>
    </message>
    <message numerus="yes">
      <source>No original topic was recognized for {n} records. Choose a topic to send them.</source>
      <translation>
        <numerusform>레코드 {n}개의 원본 토픽을 인식하지 못했습니다. 보낼 토픽을 선택하세요.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records cannot be resent.</source>
      <translation>
        <numerusform>레코드 {n}개는 다시 보낼 수 없습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records are left out until you choose what to send.</source>
      <translation>
        <numerusform>보낼 내용을 선택할 때까지 레코드 {n}개가 제외됩니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} records already have a later copy in their partition. Resending them creates duplicates.</source>
      <translation>
        <numerusform>레코드 {n}개는 파티션에 이미 이후의 사본이 있습니다. 재전송하면 중복됩니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>In a compacted topic, a resent record replaces the latest value of its key, or restores a deleted key.</source>
      <translation>컴팩션 토픽에서는 재전송한 레코드가 키의 최신 값을 대체하거나 삭제된 키를 되살립니다.</translation>
    </message>
    <message>
      <source>The keys in {topic} follow no known partitioner. Check the partitions.</source>
      <translation>{topic}의 키가 알려진 파티셔너를 따르지 않습니다. 파티션을 확인하세요.</translation>
    </message>
    <message>
      <source>{group} (when it restarts)</source>
      <translation>{group}(다시 시작할 때)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/writing/sending_dialog.py</name>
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
      <source>Retrying: {reason}</source>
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
      <source>Enter 0 to send as fast as the cluster allows.</source>
      <translation>0이면 클러스터가 허용하는 최대 속도로 전송합니다.</translation>
    </message>
    <message>
      <source>Start over</source>
      <translation>처음부터 다시</translation>
    </message>
    <message>
      <source>Records that were already written remain in the topic.</source>
      <translation>이미 쓴 레코드는 토픽에 남습니다.</translation>
    </message>
    <message numerus="yes">
      <source>Wrote {n} records to {topic}.</source>
      <translation>
        <numerusform>{topic} 토픽에 레코드 {n}개를 썼습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Additional records that may have been written: {count}.</source>
      <translation>{count}개가 더 저장되었을 수 있습니다.</translation>
    </message>
    <message>
      <source>Click Continue to send the remaining records without duplicates.</source>
      <translation>계속을 누르면 나머지를 중복 없이 전송합니다.</translation>
    </message>
    <message>
      <source>Continue</source>
      <translation>계속</translation>
    </message>
    <message>
      <source>{done} of {total} records written.</source>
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
      <source>The record may already have been written. Resending it unchanged will not create a duplicate.</source>
      <translation>레코드가 저장되었을 수 있습니다. 바꾸지 않고 다시 전송하면 한 번만 저장됩니다.</translation>
    </message>
    <message>
      <source>Nothing was written.</source>
      <translation>아무것도 쓰지 않았습니다.</translation>
    </message>
    <message>
      <source>This is a copy of the record at offset {offset} in partition {partition} of {topic}. The original stays in the log.</source>
      <translation>{topic} 토픽, 파티션 {partition}, 오프셋 {offset}의 사본입니다. 원본은 로그에 남습니다.</translation>
    </message>
    <message>
      <source>This is a copy of the dead letter at offset {offset} in partition {partition} of {topic}, without error headers.</source>
      <translation>{topic} 토픽, 파티션 {partition}, 오프셋 {offset}에 있는 데드 레터에서 오류 헤더를 뺀 사본입니다.</translation>
    </message>
    <message>
      <source>Edit and resend</source>
      <translation>편집 후 재전송</translation>
    </message>
    <message>
      <source>This dead letter has no key or value.</source>
      <translation>이 데드 레터에는 키와 값이 없습니다.</translation>
    </message>
    <message>
      <source>Keep the original</source>
      <translation>원본 유지</translation>
    </message>
    <message>
      <source>Load the original</source>
      <translation>원본 불러오기</translation>
    </message>
    <message>
      <source>Choose the topic's format or schema next to the value.</source>
      <translation>값 옆에서 토픽의 형식이나 스키마를 선택하세요.</translation>
    </message>
    <message>
      <source>In a compacted topic, this record becomes the key's latest value.</source>
      <translation>컴팩션 토픽에서는 이 레코드가 키의 최신 값이 됩니다.</translation>
    </message>
    <message>
      <source>Send anyway</source>
      <translation>그래도 전송</translation>
    </message>
    <message>
      <source>The original could not be read: {reason}</source>
      <translation>원본을 읽을 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>This value is a wrapper. The record that failed is in its field {name}.</source>
      <translation>이 값은 래퍼입니다. 실패한 레코드는 {name} 필드에 있습니다.</translation>
    </message>
    <message>
      <source>The dead letter differs from its original at {position}, so it may have lost data.</source>
      <translation>데드 레터가 {position}의 원본과 달라 일부 데이터가 빠졌을 수 있습니다.</translation>
    </message>
    <message>
      <source>The dead letter differs from the record at {position}, which may be its original. {reason}</source>
      <translation>데드 레터가 원본일 수 있는 {position}의 레코드와 다릅니다. {reason}</translation>
    </message>
  </context>
</TS>
