"""Upload of tumour board counts: the preview and the import.

The user's file is read in the browser (`static/observatory/uploads/counter/`) and never sent. The server
receives board ids, dates and numbers (`rules/rows.py`), which become an `Extract` with its `MeetingCount` and
`FortnightTotal` rows (`services.py`). Between the preview and its confirmation, they are held in a hidden
form field.

A server that inspected workbooks for patients would have to refuse every title, logo or comment that it
cannot vouch for. The reader asks instead of guessing, and sends nothing until the grid of meetings is
complete, so a new shape of workbook needs no code. No real export of a DCC was available to test it.

Counts are apart from the directory's sessions, which are planned and regenerated. They never change: a later
extract adds a row and marks the old one, so that an upload can be undone and its lateness measured.

The regional export of the DCC prevails over a 3C's own counts, so that the total does not depend on which
came first. A 3C's row gives way if an export covers its dates and has a meeting of its board within seven
days, because two files often date a meeting differently. A total cannot be split: if it exceeds the export's
dates, what was stored first stays. The differences are kept as a task for staff.
"""
