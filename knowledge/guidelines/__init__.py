"""Clinical guidelines (référentiels): their text, reviews, versions, publication and revision.

A guideline is a `GuidelinePage` with a `GuidelineLifecycle`, a status record that drafts do not affect. Its
state only changes through the transitions in `rules.py`, and Wagtail's own publish buttons are disabled. Each
publication is stored as a `GuidelineVersion`. The public status (in force, under revision, overdue,
withdrawn) is computed from the state and the date.

Withdrawal appends « (texte retiré) » to the title of the live page and of its PDF documents, so no list needs
code to say it. Revisions keep the authors' title.
"""
