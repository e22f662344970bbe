"""« Mon agenda »: one person's dates, as a page and as a calendar feed that need no account.

Each app that has dates registers them in its `calendar_source.py` (see `sources.py`).

A source builds its events with the function that invitations use, so that their UIDs are the same. The feed
is computed at each request, from a year back, and leaves out cancelled events. To offer the page in an
e-mail, include `templates/association/people/personal_calendar/emails/offer.html`.
"""
