"""The notes of a page, in the form that pages and e-mails show."""

from dataclasses import dataclass, replace
from datetime import date

from wagtail.models import Page

from cms.core.french import french_date
from cms.site.pages.layout.navigation import filter_public_pages
from knowledge.changes.models import ChangeNote
from knowledge.changes.passages import ChangedPassage, shorten

#: The address of the public list, below that of its page.
CHANGES_PATH = "ce-qui-a-change/"


@dataclass(frozen=True)
class ChangeSummary:
    """A new version or a minor correction, as readers see it.

    Attributes:
        version_label: « Version 2 », or « Mise à jour » for a drug sheet that has no version number.
        sentence: The editor's sentence. It may be empty.
        url: The address of the public list.
        passages: The changed passages in reading order. A text that is only a PDF has none.
    """

    version_label: str
    date: date
    sentence: str
    url: str
    passages: tuple[ChangedPassage, ...]
    is_minor: bool = False

    @property
    def heading(self) -> str:
        label = "Correction d’une coquille" if self.is_minor else self.version_label
        return f"{label}, le {french_date(self.date)}"


def summarize(note: ChangeNote, page_url: str) -> ChangeSummary:
    """Return the summary of a note, whose links start with the address of its page."""
    passages = tuple(
        replace(
            passage,
            section_url=f"{page_url}{passage.section_url}",
            before=shorten(passage.before),
            after=shorten(passage.after),
        )
        for passage in map(ChangedPassage.from_json, note.passages)
    )
    return ChangeSummary(
        version_label=f"Version {note.version}" if note.version else "Mise à jour",
        date=note.published_on,
        sentence=note.sentence,
        url=f"{page_url}{CHANGES_PATH}",
        passages=passages,
        is_minor=note.is_minor,
    )


def is_public(page: Page) -> bool:
    """Return whether anybody may read a page."""
    return filter_public_pages(Page.objects.filter(pk=page.pk)).exists()


def get_latest_changes(page: Page) -> ChangeSummary | None:
    """Return what the latest version of a guideline or a drug sheet changed, with absolute URLs for e-mails.

    Minor corrections are ignored. The result is None for a first version, and for a page that is offline or
    restricted, whose text must not leave the site.
    """
    note = ChangeNote.objects.filter(page=page.pk, is_minor=False).first()
    if note is None or not is_public(page):
        return None
    return summarize(note, page.full_url)
