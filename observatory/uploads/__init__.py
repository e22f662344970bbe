"""Upload of tumour board counts: the preview and the import.

The user's file is read in the browser (`static/observatory/uploads/counter/`) and never sent. The server
receives board ids, dates and numbers (`rules/rows.py`), which become an `Extract` with its `MeetingCount` and
`FortnightTotal` rows (`services.py`). Between the preview and its confirmation, they are held in a hidden
form field.
"""
