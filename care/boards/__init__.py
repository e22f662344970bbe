"""Tumour boards (réunions de concertation pluridisciplinaire, RCP) and their sessions.

A `TumorBoard` is a directory entry whose schedule (`schedule`) is French text. `rules/` parses that text, and
`services/sessions.py` generates a year of `BoardSession` rows from it. Secretaries manage their boards in
`espace.py` and staff in `backoffice.py`; `public/` holds the directory page, the finder and the calendars. A
board usually belongs to a 3C (centre de coordination en cancérologie). A schedule that is not understood
may be kept as text, and then gives no sessions.
"""
