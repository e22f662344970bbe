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


def farthest_cell(workbook, memory, seconds):
    """(rows, columns) that the sheets of a workbook (bytes) reach, as the reader places their cells.

    Raises ValueError where all their values cannot be read in so many bytes of memory, and seconds of
    processor. Nothing is written to the disk.
    """
    # -I: neither this folder nor the environment decides what is imported.
    command = [sys.executable, "-I", __file__, str(memory), str(seconds)]
    tried = subprocess.run(command, input=workbook, capture_output=True, env={}, check=False)  # noqa: S603
    if tried.returncode:
        raise ValueError("a workbook that the reader cannot open")
    return tuple(json.loads(tried.stdout))


def _try(memory, seconds):
    from python_calamine import CalamineWorkbook, SheetTypeEnum

    limits = {resource.RLIMIT_CORE: 0, resource.RLIMIT_CPU: seconds, resource.RLIMIT_DATA: memory}
    for what, most in limits.items():
        with suppress(ValueError):  # macOS bounds no memory
            resource.setrlimit(what, (most, most))
    workbook = CalamineWorkbook.from_filelike(BytesIO(sys.stdin.buffer.read()))
    values, rows, columns = [], 0, 0
    for rank, about in enumerate(workbook.sheets_metadata):
        if about.typ == SheetTypeEnum.WorkSheet and (sheet := workbook.get_sheet_by_index(rank)).end:
            # Held as the site will hold them: a text written once is copied for each cell.
            values.append(sheet.to_python(skip_empty_area=False))
            rows, columns = max(rows, sheet.end[0] + 1), max(columns, sheet.end[1] + 1)
    json.dump([rows, columns], sys.stdout)


if __name__ == "__main__":
    _try(*map(int, sys.argv[1:]))
