"""Tests for distinguishing disk failures from single-file and transient errors."""

import errno

import pytest

from kafkalab.engine.log.disk.disk_errors import is_disk_failure, is_out_of_descriptors, is_temporary


def there() -> None:
    """The log directory can be read."""


def gone() -> None:
    raise FileNotFoundError(errno.ENOENT, "No such file or directory")


def unreadable() -> None:
    raise OSError(errno.EIO, "Input/output error")


def unreadable_now() -> None:
    raise OSError(errno.EMFILE, "Too many open files")


def on_windows(number: int, winerror: int) -> OSError:
    error = OSError(number, "as Windows says it")
    error.winerror = winerror  # type: ignore[attr-defined,unused-ignore]
    return error


@pytest.mark.parametrize("number", [errno.EIO, errno.ENOSPC, errno.EROFS, errno.ENODEV, errno.ESTALE])
def test_io_errors_mark_the_disk_as_failed_regardless_of_directory_state(number: int) -> None:
    assert is_disk_failure(OSError(number, "no"), there)
    assert not is_temporary(OSError(number, "no"))


@pytest.mark.parametrize("number", [errno.EMFILE, errno.ENFILE, errno.EBUSY, errno.ENAMETOOLONG, errno.EINVAL, errno.EEXIST, errno.EISDIR])
def test_invalid_names_and_resource_exhaustion_are_not_disk_failures(number: int) -> None:
    assert not is_disk_failure(OSError(number, "no"), gone)


@pytest.mark.parametrize("number", [errno.ENOENT, errno.EACCES, errno.EPERM, errno.ENOTDIR])
def test_not_found_and_permission_errors_are_classified_by_log_directory_state(number: int) -> None:
    error = OSError(number, "no")
    assert not is_disk_failure(error, there)
    assert is_disk_failure(error, gone)
    assert is_disk_failure(error, unreadable)
    assert not is_disk_failure(error, unreadable_now)


def test_file_descriptor_exhaustion_is_temporary() -> None:
    assert is_out_of_descriptors(OSError(errno.EMFILE, "no")) and is_temporary(OSError(errno.EMFILE, "no"))
    assert not is_out_of_descriptors(OSError(errno.EBUSY, "no")) and is_temporary(OSError(errno.EBUSY, "no"))


def test_windows_error_codes_take_precedence_over_errno() -> None:
    sharing_violation, write_protected = on_windows(errno.EACCES, 32), on_windows(errno.EACCES, 19)
    assert is_temporary(sharing_violation) and not is_disk_failure(sharing_violation, there)
    assert is_disk_failure(write_protected, there) and not is_temporary(write_protected)
    assert not is_disk_failure(on_windows(errno.EINVAL, 123), there), "a name that cannot be"
