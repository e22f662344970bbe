"""Import files are parsed in a forked process with resource limits."""

import os
import signal
import socket
import time

import pytest

from cms.core.errors import BusinessRuleError
from cms.imports import bounded_reading
from cms.imports.bounded_reading import (
    MEGABYTE,
    PUBLIC_UPLOAD_LIMITS,
    READER_SEMAPHORE,
    ResourceLimits,
    read_with_limits,
)
from cms.imports.reading import read_table
from tests.cms.imports.test_checking import FIRST, TEXTS, WORKSHEET, build_workbook

ROOM = ResourceLimits(unzipped=0, memory=50 * MEGABYTE, seconds=1)


def test_child_process_returns_result_or_error_with_traceback():
    assert read_with_limits(ROOM, lambda: ["a" * MEGABYTE]) == ["a" * MEGABYTE]
    with pytest.raises(KeyError) as raised:
        read_with_limits(ROOM, lambda: {}["a"])
    assert "test_bounded_reading.py" in raised.value.__notes__[0]


@pytest.mark.parametrize(
    "read",
    [
        lambda: len(b"a" * 500 * MEGABYTE),
        lambda: sum(range(10**12)),
        lambda: time.sleep(60),
        lambda: os.kill(os.getpid(), signal.SIGKILL),
    ],
    ids=["memory", "processor", "waiting", "killed"],
)
@pytest.mark.slow
def test_file_exceeding_resource_limits_is_rejected(monkeypatch, read):
    monkeypatch.setattr(bounded_reading, "WALL_CLOCK_FACTOR", 1)
    with pytest.raises(BusinessRuleError, match="trop volumineux"):
        read_with_limits(ROOM, read)


def test_child_process_inherits_no_sockets():
    with socket.socket() as connection, pytest.raises(OSError, match="Bad file descriptor"):
        read_with_limits(ROOM, connection.getsockname)


def test_third_concurrent_file_is_asked_to_retry(monkeypatch):
    monkeypatch.setattr(bounded_reading, "SEMAPHORE_TIMEOUT_SECONDS", 0)
    with READER_SEMAPHORE, READER_SEMAPHORE, pytest.raises(BusinessRuleError, match="dans un instant"):
        read_with_limits(ROOM, int)


@pytest.mark.parametrize(
    "parts",
    [
        {FIRST: WORKSHEET % b'<row><c r="A1"><v>1</v></c><c r="CA1000000"><v>1</v></c></row>'},
        {
            TEXTS: f"<sst><si><t>{'a' * 32_000}😀</t></si></sst>".encode(),
            FIRST: WORKSHEET % ((b"<row>" + b'<c t="s"><v>0</v></c>' * 100 + b"</row>") * 100),
        },
    ],
    ids=["a distant cell", "a text in every cell"],
)
def test_small_workbook_needing_too_much_memory_is_rejected(parts):
    with pytest.raises(
        BusinessRuleError, match="trop volumineux|textes trop longs"
    ):  # Either limit may be reached first.
        read_table("xlsx", build_workbook(parts), limits=PUBLIC_UPLOAD_LIMITS)
