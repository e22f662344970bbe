"""« Mon agenda »: one person's dates, as a page and as a calendar feed that need no account.

Each app that has dates registers them in its `calendar_source.py` (see `sources.py`).
"""
