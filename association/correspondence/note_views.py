"""The box that takes a note or a letter at the top of a record's thread, and the screens that change one."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from django.core.exceptions import PermissionDenied
from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.text import Truncator
from wagtail.admin import messages

from association.correspondence import notes
from association.correspondence.access import OPENING_PERMISSIONS
from association.correspondence.models import Correspondence
from association.correspondence.note_forms import MAX_NOTE_LENGTH, CorrectionForm, NoteForm
from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.involvements.backoffice import StoryMixin as _View
    from association.organisations.models import Organisation
    from association.people.models import Person
else:
    _View = object

#: The number of characters of a note that the page of its deletion recalls.
RECALLED_LENGTH = 200


class AddNoteView(TransitionView):
    """Where the box posts. After an error, it shows the same form as a page, with the text and the file."""

    label = "Écrire une note"
    button_label = "Enregistrer"
    icon = "comment"
    permission_required = "view"
    form_class = NoteForm
    guard = staticmethod(notes.check_accepts_notes)

    def user_has_permission(self, permission: str) -> bool:
        """Let whoever opens the record write on it."""
        return self.user_has_any_permission(READ_PERMISSIONS)

    def perform(self, data: dict[str, Any]) -> Model:
        note = notes.add_note(record=self.object, user=self.request.user, **data)
        day = french_date(note.dated_on)
        if note.kind == Correspondence.Kind.NOTE:
            self.success_message = "la note est enregistrée."
        elif note.received_text:
            self.success_message = f"l’e-mail est classé à la date du {day}."
        else:
            self.success_message = f"le courrier est classé à la date du {day}."
        return self.object


#: The `extra_views` of a viewset whose records hold notes.
NOTE_VIEWS = (("note/<int:pk>/", AddNoteView, "note"),)


@dataclass
class NoteBox:
    url: str
    form: NoteForm
    template_name = "association/correspondence/backoffice/note_box.html"


class NoteBoxMixin(_View):
    """Puts the box on the page of a record. List it before the view that has `StoryMixin`."""

    def get_note_box(self) -> NoteBox | None:
        if not AddNoteView.is_possible(self.object):
            return None
        return NoteBox(reverse(self.viewset.get_url_name("note"), args=[self.object.pk]), NoteForm())


class NoteActionView(ActionView):
    """The base view of an action on a note or a letter, which returns to its record."""

    kinds: tuple[str, ...] = Correspondence.FILED_KINDS

    @cached_property
    def note(self) -> Correspondence:
        readable = Correspondence.objects.filter(kind__in=self.kinds).visible_to(self.request.user)
        note = readable.filter(pk=self.kwargs["pk"]).first()
        if note is None:
            raise Http404
        return note

    @cached_property
    def record(self) -> Person | Organisation:
        record = self.note.get_record()
        if record is None:
            raise Http404
        return record

    @property
    def is_letter(self) -> bool:
        return self.note.kind == Correspondence.Kind.RECEIVED

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if not any(self.request.user.has_perm(permission) for permission in OPENING_PERMISSIONS):
            raise PermissionDenied
        if not Correspondence.objects.filter(pk=kwargs["pk"]).exists():
            return self.report_missing_note()
        if not self.note.is_editable_by(self.request.user):
            raise PermissionDenied
        self.back_url = self.record.get_backoffice_url()
        return super().dispatch(request, *args, **kwargs)

    def report_missing_note(self) -> HttpResponseBase:
        """Answer a second click, or a page left open. What was typed is given back."""
        message = "Cette note ou ce courrier n’existe plus."
        if text := self.request.POST.get("text"):
            message += f" Votre texte était : {text[:MAX_NOTE_LENGTH]}"
        messages.warning(self.request, message)
        return redirect("wagtailadmin_home")

    def get_back_url(self) -> str:
        return self.back_url

    def get_page_subtitle(self) -> str:
        return str(self.record)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        record = {"url": self.get_back_url(), "label": str(self.record)}
        return [*self.breadcrumbs_items, record, {"url": "", "label": self.label}]


class CorrectNoteView(NoteActionView):
    label = "Corriger"
    button_label = "Enregistrer"
    icon = "edit"
    form_class = CorrectionForm
    edits_record = True
    success_message = "la correction est enregistrée."

    def get_initial(self) -> dict[str, Any]:
        return {
            "subject": self.note.subject,
            "text": self.note.note,
            "dated_on": self.note.dated_on,
            "is_confidential": self.note.is_confidential,
        }

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"has_subject": self.is_letter}

    def perform(self, data: dict[str, Any]) -> None:
        notes.correct_note(note=self.note, user=self.request.user, **data)


class DeleteNoteView(NoteActionView):
    label = "Supprimer"
    icon = "bin"
    is_destructive = True
    success_message = "la suppression est enregistrée."
    kinds = (*Correspondence.FILED_KINDS, Correspondence.Kind.PRINTED)

    def get_consequences(self) -> list[str]:
        if self.note.is_printed:
            return [f"Le courrier « {self.note} » est effacé des fiches de tous ses destinataires."]
        if self.is_letter:
            return [f"Le courrier « {self.note} », son fichier et sa note sont effacés définitivement."]
        text = Truncator(self.note.note).chars(RECALLED_LENGTH)
        return [f"La note du {french_date(self.note.dated_on)} est effacée définitivement : « {text} »"]

    def perform(self, data: dict[str, Any]) -> None:
        notes.delete_note(note=self.note, user=self.request.user)
