"""A pytest plugin that lists the tests that fail because of Wine 8, each with its reason.

Only ``make windows-tests`` loads it, so these tests must pass on Windows. Under Wine they still run, and it is an error if one passes.
"""

from typing import Final

import pytest

NO_LINKS: Final = "CreateSymbolicLinkW reports success, but creates nothing"
NO_SOCKET_OWNERS: Final = "the connection table has the process ID 0 for every connection"
CMD_EXPANDS_VALUES: Final = "cmd.exe expands variables in a variable's value, so no quoting can keep a percent sign"

_UNTIL_FAILURE: Final = "tests/conformance/stepping/test_until_failure.py"
FAILURES: Final = {
    f"{_UNTIL_FAILURE}::test_an_error_line_stops_it_and_a_slower_pass_finds_it_again": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_a_slower_pass_rebuilds_the_state_of_the_program": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_its_own_messages_in_a_redirected_file_are_not_the_programs": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_the_summary_repeats_what_stepping_has_found": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_each_failure_is_printed_with_the_hint": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_without_a_failure_it_returns_after_the_last_record": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_an_early_exit_with_status_0_gets_a_command_that_finds_the_record": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_a_hang_is_named_in_the_terminal": NO_SOCKET_OWNERS,
    f"{_UNTIL_FAILURE}::test_exec_names_the_step_and_lets_the_program_finish": NO_SOCKET_OWNERS,
    "tests/unit/cli/test_up.py::test_two_services_of_one_program_have_their_own_names": NO_SOCKET_OWNERS,
    "tests/unit/engine/server/applications/test_identification.py::test_the_owner_of_a_socket_is_found": NO_SOCKET_OWNERS,
    "tests/unit/cluster/containers/test_compose_security.py::test_files_outside_the_project_are_read_only_if_allowed[./files]": NO_LINKS,
    "tests/unit/cluster/containers/test_compose_security.py::test_files_outside_the_project_are_read_only_if_allowed[./linked]": NO_LINKS,
    "tests/unit/common/processes/test_shell.py::test_percent_signs_in_values_are_not_expanded": CMD_EXPANDS_VALUES,
    "tests/unit/runner/test_every_system.py::test_percent_signs_pass_through_a_launcher": CMD_EXPANDS_VALUES,
}
"""The reason for each test. An ID without parameters stands for all cases of the test."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        reason = FAILURES.get(item.nodeid) or FAILURES.get(item.nodeid.partition("[")[0])
        if reason is not None:
            item.add_marker(pytest.mark.xfail(reason=f"Wine: {reason}", strict=True))
