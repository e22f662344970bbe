"""Opens a workbook first in a process of its own, with little memory and time.

The reader may place a cell elsewhere than workbook_size.py measured it, or believe a count that the file
claims: what it would cost is therefore tried where it can only stop that process.
"""

import json
import resource
import subprocess
import sys
from contextlib import suppress
from io import BytesIO

#: Bytes of memory, and seconds of processor. The largest workbook that is allowed needs half of each.
MOST_MEMORY, MOST_SECONDS = 600 * 1024 * 1024, 30


def farthest_cell(workbook):
    """(rows, columns) that the sheets of a workbook (bytes) reach, as the reader places their cells.

    Raises ValueError where it cannot be read within these bounds. Nothing is written to the disk.
    """
    # -I: neither this folder nor the environment decides what is imported.
    command = [sys.executable, "-I", __file__]
    tried = subprocess.run(command, input=workbook, capture_output=True, env={}, check=False)  # noqa: S603
    if tried.returncode:
        raise ValueError("a workbook that the reader cannot open")
    return tuple(json.loads(tried.stdout))


def _try():
    from python_calamine import CalamineWorkbook, SheetTypeEnum

    limits = {resource.RLIMIT_CORE: 0, resource.RLIMIT_CPU: MOST_SECONDS, resource.RLIMIT_AS: MOST_MEMORY}
    for what, most in limits.items():
        with suppress(ValueError):  # macOS bounds no memory
            resource.setrlimit(what, (most, most))
    workbook, rows, columns = CalamineWorkbook.from_filelike(BytesIO(sys.stdin.buffer.read())), 0, 0
    for rank, about in enumerate(workbook.sheets_metadata):
        if about.typ == SheetTypeEnum.WorkSheet and (end := workbook.get_sheet_by_index(rank).end):
            rows, columns = max(rows, end[0] + 1), max(columns, end[1] + 1)
    json.dump([rows, columns], sys.stdout)


if __name__ == "__main__":
    _try()
