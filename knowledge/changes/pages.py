"""The public list « Ce qui a changé » of a page, and its preview in the editor."""

from collections.abc import Sequence
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.utils.functional import cached_property
from wagtail.contrib.routable_page.models import RoutablePageMixin, path

from knowledge.changes.leftovers import Leftover, find_leftovers
from knowledge.changes.models import ChangeNote
from knowledge.changes.passages import ChangedPassage
from knowledge.changes.summaries import CHANGES_PATH, summarize
from knowledge.changes.texts import TextSection

CHANGES_TITLE = "Ce qui a changé"
CHANGES_PREVIEW_MODE = "changes"


class ChangesPageMixin(RoutablePageMixin):
    """A page that lists its changes below its own address, and so under its own view restrictions."""

    preview_modes = [("", "Page"), (CHANGES_PREVIEW_MODE, CHANGES_TITLE)]

    def allows_newsletter_in_footer(self) -> bool:
        """Offer one kind of e-mail on the page: that of its changes."""
        return False

    def build_draft_note(self) -> ChangeNote | None:
        """Return what readers would be told if this draft were published."""
        raise NotImplementedError

    def get_text_sections(self) -> list[TextSection]:
        """Return all that a reader reads of the page."""
        raise NotImplementedError

    def get_leftovers(self, note: ChangeNote | None) -> list[Leftover]:
        """Return the quantities that the note of this draft replaces, and that the draft has elsewhere."""
        if note is None:
            return []
        return find_leftovers(map(ChangedPassage.from_json, note.passages), self.get_text_sections())

    @cached_property
    def change_notes(self: Any) -> list[ChangeNote]:
        """The notes of the page, newest first and without their passages. A first version costs no query."""
        if not self.pk or self.first_published_at == self.last_published_at:
            return []
        return list(ChangeNote.objects.filter(page=self.pk).defer("passages"))

    @property
    def latest_version_note(self) -> ChangeNote | None:
        return next((note for note in self.change_notes if not note.is_minor), None)

    @property
    def latest_correction_note(self) -> ChangeNote | None:
        """The last minor correction of the version that is online."""
        return next((note for note in self.change_notes[:1] if note.is_minor), None)

    @path(CHANGES_PATH, name="changes")
    def serve_changes(self: Any, request: HttpRequest) -> HttpResponse:
        notes = list(ChangeNote.objects.filter(page=self.pk))
        if not notes:
            raise Http404
        return self._render_changes(request, notes)

    def serve_preview(self, request: HttpRequest, mode_name: str) -> HttpResponse:
        if mode_name != CHANGES_PREVIEW_MODE:
            return super().serve_preview(request, mode_name)
        note = self.build_draft_note()
        return self._render_changes(request, [note] if note else [], self.get_leftovers(note))

    def _render_changes(
        self: Any, request: HttpRequest, notes: list[ChangeNote], leftovers: Sequence[Leftover] = ()
    ) -> HttpResponse:
        """Render the latest version, then its corrections. What precedes that version is folded."""
        url = self.get_url(request) or ""
        summaries = [summarize(note, url) for note in notes]
        open_count = next((rank for rank, note in enumerate(notes, start=1) if not note.is_minor), len(notes))
        context = {
            "summaries": summaries[:open_count][::-1],
            "earlier_summaries": summaries[open_count:],
            "leftovers": leftovers,
            "breadcrumbs": [*self.breadcrumbs(request), (CHANGES_TITLE, f"{url}{CHANGES_PATH}")],
        }
        return self.render(request, template="knowledge/changes/changes.html", context_overrides=context)
