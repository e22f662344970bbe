"""The recording of what a publication changed."""

from dataclasses import asdict

from django.dispatch import Signal
from wagtail.models import Page

from cms.core.dated import today
from knowledge.changes.comparison import Comparison
from knowledge.changes.models import ChangeNote
from knowledge.changes.summaries import is_public

#: Sent with `page` once a new version of a guideline or a drug sheet is online, by the class of the page and
#: within the transaction that publishes it. It is not sent for a first version, a minor correction or a
#: restricted page, so `get_latest_changes(page)` describes this version.
version_published = Signal()


def build_note(
    *, comparison: Comparison, version: str, sentence: str = "", is_minor: bool = False
) -> ChangeNote:
    """Return the note that a publication would record today, without saving it."""
    return ChangeNote(
        version=version,
        published_on=today(),
        is_minor=is_minor,
        sentence=" ".join(sentence.split()),
        passages=[asdict(passage) for passage in comparison.passages],
        moved_anchors=comparison.moved_anchors,
    )


def record_note(*, page: Page, note: ChangeNote) -> None:
    """Save the note of a page that was just published, and announce it unless it is a minor correction."""
    earlier = ChangeNote.objects.filter(page=page.pk).values_list("moved_anchors", flat=True).first() or {}
    moved = note.moved_anchors
    note.moved_anchors = {old: moved.get(anchor, anchor) for old, anchor in earlier.items()} | moved
    note.page_id = page.pk
    note.save()
    if not note.is_minor and is_public(page):
        version_published.send(sender=type(page), page=page)
