"""Spreadsheet imports: a file is validated, analysed, previewed row by row, confirmed, and can be undone.

This package is generic. An app declares what it imports by registering an ImportFormat in its
`import_formats.py` (see formats.py), which is loaded when a format is first needed. All the screens
(cms.backoffice.imports) are built from that declaration.

The models are ImportBatch (one file), ImportRow (one staged line, shown in the preview), ImportEffect (the
data needed to undo a row) and ImportAnswer (an answer reused for later files). The entry points, in order,
are uploads.receive_file(), analysis.analyse(), confirmation.confirm() and tasks.start_undo().

django-import-export's dry run is not used: the comparison writes nothing to the records, and is stored for
the preview. An unreadable cell is a warning, unless its column is `required` or `essential`.
"""
