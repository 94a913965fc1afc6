<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/theme/formats.py</name>
    <message>
      <source>{seconds} s</source>
      <translation>{seconds}초</translation>
    </message>
    <message>
      <source>{minutes} min {seconds:02d} s</source>
      <translation>{minutes}분 {seconds:02d}초</translation>
    </message>
    <message>
      <source>{hours} h {minutes:02d} min</source>
      <translation>{hours}시간 {minutes:02d}분</translation>
    </message>
    <message>
      <source>{days} d {hours} h</source>
      <translation>{days}일 {hours}시간</translation>
    </message>
    <message>
      <source>{span} ago</source>
      <translation>{span} 전</translation>
    </message>
    <message>
      <source>{names} and {count} more</source>
      <translation>{names} 외 {count}개</translation>
    </message>
    <message>
      <source>{first} and {last}</source>
      <translation>{first}, {last}</translation>
    </message>
  </context>
</TS>
