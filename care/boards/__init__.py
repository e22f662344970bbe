"""Tumour boards (réunions de concertation pluridisciplinaire, RCP) and their sessions.

A `TumorBoard` is a directory entry whose schedule (`schedule`) is French text. `rules/` parses that text, and
`services/sessions.py` generates a year of `BoardSession` rows from it. Secretaries manage their boards in
`espace.py` and staff in `backoffice.py`; `public/` holds the directory page, the finder and the calendars. A
board usually belongs to a 3C (centre de coordination en cancérologie). A schedule that is not understood
may be kept as text, and then gives no sessions.

An ambiguous schedule, such as « bimensuel », is refused. A future change is part of the schedule
(« jusqu’au… ; à partir du… »), so no job has to run that day. Manual edits of sessions are never overwritten.

Who a board is for has its own field, `dedicated_to`, because neither its official code nor its kind says it.
In the finder, only children's care excludes the ordinary boards of the organ.
"""
