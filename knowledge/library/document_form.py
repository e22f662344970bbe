"""The back-office form for Wagtail documents, which archives the old file when a new one is uploaded."""

from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils.html import format_html
from wagtail.documents.forms import BaseDocumentForm

from cms.core.locks import lock_record_or_none
from cms.patches.django_internals import FileErrorsMixin
from cms.site.pages.rules import is_file_name
from cms.site.search.document_texts import get_current_texts
from knowledge.library.services import archive_current_file, delete_file_on_commit, get_replacement_file_name
from knowledge.library.upload_validation import check_document_file, get_upload_help_text
from knowledge.validated_files import ValidatedFileFormMixin

REPLACEMENT_NOTE_HELP = "À remplir si vous remplacez le fichier. L’adresse du document ne change pas."


class DocumentForm(FileErrorsMixin, ValidatedFileFormMixin, BaseDocumentForm):
    """The WAGTAILDOCS_DOCUMENT_FORM_BASE form, which archives a replaced file that Wagtail would delete."""

    replacement_note = forms.CharField(
        label="Motif du remplacement", max_length=200, required=False, help_text=REPLACEMENT_NOTE_HELP
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if "file" in self.fields:
            self.fields["file"].help_text = get_upload_help_text()
            if text := get_current_texts().filter(pk=self.instance.pk).exclude(problem="").first():
                self.fields["file"].help_text = format_html("<strong>{}</strong>", text.problem)
        if "collection" in self.fields:
            self.fields["collection"].help_text = (
                "« Public » : le document devient public quand un contenu publié l’utilise. "
                "« Réservé à l’équipe » : il faut être connecté et avoir un rôle dans l’administration."
            )
        if not self.instance.pk or "file" not in self.fields:
            del self.fields["replacement_note"]
        elif self.instance.versions.exists():
            url = reverse("document_versions:index", query={"document": self.instance.pk})
            link = format_html('<a href="{}">Voir les versions remplacées</a>', url)
            self.fields["replacement_note"].help_text = format_html("{} {}", REPLACEMENT_NOTE_HELP, link)

    def clean_title(self):
        title = self.cleaned_data["title"]
        if is_file_name(title):
            raise ValidationError(
                f"« {title} » est le nom d’un fichier. Saisissez un titre compréhensible par les lecteurs."
            )
        return title

    def clean_file(self):
        return check_document_file(self.cleaned_data["file"])

    @transaction.atomic
    def save(self, commit=True):
        if commit and self.instance.pk:
            self._lock_and_reload_file()
        if commit and self.instance.pk and self.original_file and "file" in self.changed_data:
            stored = type(self.instance)(pk=self.instance.pk, file=self.original_file.name)
            name = get_replacement_file_name(stored, self.instance.file.name)
            note = self.cleaned_data.get("replacement_note", "")
            archive_current_file(document=stored, user=self.staff, note=note)
            delete_file_on_commit(self.original_file)
            self.original_file = (
                None  # Otherwise Wagtail would delete the old file before the new one is saved.
            )
            self.instance.file.name = name
        document = super().save(commit=commit)
        if commit:
            document.file.close()  # Wagtail leaves it open after a multiple upload.
        return document

    def _lock_and_reload_file(self) -> None:
        """Reload the document's stored file and lock its row until the transaction ends.

        Another user may have replaced the file since the form was opened. Saving a new title must not undo
        that, and uploading another file must archive theirs.
        """
        current = lock_record_or_none(self.instance)
        if current is None:
            return
        if "file" in self.changed_data:
            self.original_file = current.file
        else:
            self.instance.file = current.file
            self.original_file = current.file
            self.instance.file_size = current.file_size
            self.instance.file_hash = current.file_hash
