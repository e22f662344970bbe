"""« Ce qui a changé »: what readers are told about each new version of a guideline or a drug sheet.

`texts` cuts a page into sections and lines, `comparison` compares two such texts, and `services` stores the
result as a `ChangeNote` when a version goes online. Other code needs only the names below.
"""

from knowledge.changes.passages import ChangedPassage, Segment
from knowledge.changes.services import version_published
from knowledge.changes.summaries import ChangeSummary, get_latest_changes

__all__ = ["ChangeSummary", "ChangedPassage", "Segment", "get_latest_changes", "version_published"]
