"""The dated notes on the detail page of an organisation, and the actions that add and delete them."""

from django import forms
from django.urls import reverse
from django.utils.html import format_html

from association.organisations.models import Organisation
from association.organisations.services import notes
from cms.backoffice.display import display_value
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import SUMMARY_TAB, TableSection
from cms.core.dated import today
from cms.core.french import french_date


class NoteForm(forms.Form):
    on = DatePickerField("Date", initial=today)
    text = forms.CharField(
        label="Note",
        max_length=5000,
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text="Un appel, une visite, un accord. Une personne citée peut demander à lire la note. "
        "N’indiquez aucune donnée de santé.",
    )


class AddNoteView(TransitionView):
    slug = "note"
    label = "Ajouter une note"
    icon = "comment"
    form_class = NoteForm
    service = staticmethod(notes.add_note)
    service_argument = "organisation"
    success_message = "la note est ajoutée."


class DeleteNoteView(TransitionView):
    """The deletion of the note that the `note` URL parameter names, among those of the organisation."""

    label = "Supprimer la note"
    is_destructive = True
    success_message = "la note est supprimée."

    def setup(self, request, *args, **kwargs):
        super().setup(request, *args, **kwargs)
        self.note = self.object.dated_notes.filter(pk=kwargs["note"]).first()

    def is_possible(self, record):
        return self.note is not None

    def get_unavailable_message(self):
        return "Cette note est déjà supprimée."

    def get_consequences(self):
        return [f"La note du {french_date(self.note.on)} est effacée définitivement : « {self.note.text} »"]

    def perform(self, data):
        notes.delete_note(note=self.note, user=self.request.user)
        return self.object


def build_notes_section(organisation: Organisation) -> TableSection:
    """Build the section of dated notes, latest first, for a user who may change the organisation."""
    rows = [
        [
            french_date(note.on),
            display_value(note.text),
            str(note.author or ""),
            format_html(
                '<a href="{}" aria-label="Supprimer la note du {}">Supprimer</a>',
                reverse("organisation:delete_note", args=[organisation.pk, note.pk]),
                french_date(note.on),
            ),
        ]
        for note in organisation.dated_notes.select_related("author")
    ]
    add_link = (AddNoteView.label, reverse("organisation:note", args=[organisation.pk]))
    headings = ["Date", "Note", "Écrite par", "Action"]
    return TableSection("Notes", headings, rows, "Aucune note.", tab=SUMMARY_TAB, add_link=add_link)
