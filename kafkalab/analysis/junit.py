"""Writes JUnit XML, for the reports of audits and exercises."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal
from xml.etree import ElementTree

from kafkalab.common.texts import one_line

Outcome = Literal["passed", "failure", "error", "skipped"]


@dataclass(frozen=True, slots=True, kw_only=True)
class JUnitCase:
    name: str
    outcome: Outcome
    message: str = ""
    duration_s: float = 0.0
    properties: Mapping[str, object] = field(default_factory=dict)
    details: str = ""
    output: str = ""


def junit_xml(suite_name: str, class_name: str, cases: Sequence[JUnitCase]) -> str:
    outcomes = [case.outcome for case in cases]
    attributes = {
        "name": one_line(suite_name),
        "tests": str(len(cases)),
        "failures": str(outcomes.count("failure")),
        "errors": str(outcomes.count("error")),
        "skipped": str(outcomes.count("skipped")),
        "time": f"{sum(case.duration_s for case in cases):.3f}",
    }
    root = ElementTree.Element("testsuites")
    suite = ElementTree.SubElement(root, "testsuite", attributes)
    for case in cases:
        test = ElementTree.SubElement(suite, "testcase", classname=one_line(class_name), name=case.name, time=f"{case.duration_s:.3f}")
        if case.properties:
            properties = ElementTree.SubElement(test, "properties")
            for name, value in case.properties.items():
                ElementTree.SubElement(properties, "property", name=name, value=str(value))
        if case.outcome != "passed":
            ElementTree.SubElement(test, case.outcome, message=one_line(case.message))
        for tag, text in (("system-out", case.details), ("system-err", case.output)):
            if text:
                ElementTree.SubElement(test, tag).text = "\n".join(printable_lines(text))
    ElementTree.indent(root)
    return f'<?xml version="1.0" encoding="utf-8"?>\n{ElementTree.tostring(root, encoding="unicode")}\n'


def printable_lines(output: str) -> list[str]:
    """Split output into lines and escape control characters, which are invalid in XML and would be interpreted by a terminal."""
    return [one_line(line.expandtabs()) for line in output.splitlines()]
