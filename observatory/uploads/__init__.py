"""Upload of tumour board counts: the patient-data filter, the preview and the import.

An accepted file becomes an `Extract`, with its `MeetingCount` and `FortnightTotal` rows (see `services.py`).
Nothing from a file is stored before the filter (`patient_data_filter.py`, `rules/`) accepts it, and then only
numbers, dates and boards of the directory. `cms.imports` is not used for the import, because it stores a file
before reading it. Between upload and confirmation, the parsed data is held in a signed form field
(`drafts.py`).
"""
