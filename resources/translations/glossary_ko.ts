<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/glossary/feature.py</name>
    <message>
      <source>Glossary</source>
      <translation>용어집</translation>
    </message>
    <message>
      <source>Read more in the manual</source>
      <translation>설명서에서 더 보기</translation>
    </message>
    <message>
      <source>Lesson: {title}</source>
      <translation>레슨: {title}</translation>
    </message>
    <message>
      <source>concept</source>
      <translation>개념</translation>
    </message>
  </context>
</TS>
