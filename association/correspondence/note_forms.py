"""The forms that add and correct a note or a letter."""

from pathlib import PurePath
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from wagtail.admin.widgets import AdminAutoHeightTextInput

from association.correspondence.forms import MAX_FILE_STEM_LENGTH, read_attachment
from association.correspondence.notes import MAX_SUBJECT_LENGTH, Letter
from association.correspondence.received_emails import READERS, read_email
from cms.backoffice import file_types
from cms.backoffice.fields import DateField
from cms.core.errors import BusinessRuleError
from cms.core.upload_fields import UploadField
from cms.mail.rules import clean_header_text
from cms.mail.services import AttachmentFile

MAX_NOTE_LENGTH = 5000
#: The formats that can be filed although they cannot be sent, with the check of their content.
CHECKS_BY_EXTENSION = {
    ".doc": file_types.is_legacy_word_document,
    ".tif": file_types.is_tiff,
    ".tiff": file_types.is_tiff,
}
FORMATS = "un e-mail (.eml, .msg), un PDF, un document Word sans macro ou un scan (JPEG, PNG, TIFF)"
CONFIDENTIAL_READERS = "Lue seulement par son auteur et par les personnes qui peuvent modifier cette fiche."


class BaseNoteForm(forms.Form):
    text = forms.CharField(
        label="Note",
        max_length=MAX_NOTE_LENGTH,
        required=False,
        widget=AdminAutoHeightTextInput,
        help_text="N’indiquez aucune donnée de santé. Une personne citée peut demander à lire la note.",
    )
    # The browser's own calendar needs no script, which the page of a record would have to load.
    dated_on = DateField(label="Date", widget=forms.DateInput({"type": "date"}, format="%Y-%m-%d"))
    is_confidential = forms.BooleanField(
        label="Confidentielle", required=False, help_text=CONFIDENTIAL_READERS
    )


class NoteForm(BaseNoteForm):
    """A new note. Its `letter` cleans to a Letter, or to None."""

    letter = UploadField(
        label="E-mail ou courrier reçu",
        required=False,
        help_text=f"Choisissez {FORMATS}, qui ne concerne aucun patient. Il est conservé trois ans avec sa "
        "note, sauf si le réseau a fixé une autre durée : archivez ailleurs un contrat.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["text"].widget.attrs["placeholder"] = "Écrire une note…"
        self.fields["dated_on"].required = False
        self.fields["dated_on"].help_text = "Par défaut, aujourd’hui ou la date de l’e-mail."

    def clean_letter(self) -> Letter | None:
        upload = self.cleaned_data["letter"]
        return read_letter(upload) if upload else None


class CorrectionForm(BaseNoteForm):
    subject = forms.CharField(label="Objet", max_length=MAX_SUBJECT_LENGTH)

    field_order = ["subject"]

    def __init__(self, *args: Any, has_subject: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not has_subject:
            del self.fields["subject"]


def read_letter(upload: UploadedFile) -> Letter:
    """Validate an upload, and read it if it is an e-mail.

    Raises:
        ValidationError: The file is of a refused type, or is a damaged e-mail.
    """
    path = PurePath(clean_header_text(upload.name or ""))
    extension = path.suffix.lower()
    check = CHECKS_BY_EXTENSION.get(extension)
    if extension not in READERS and not (check and check(upload)):
        try:
            return Letter(read_attachment(upload))
        except ValidationError:
            raise ValidationError(f"Ce fichier n’est pas reconnu. Choisissez {FORMATS}.") from None
    name = f"{path.stem[:MAX_FILE_STEM_LENGTH]}{extension}"
    file = AttachmentFile(name, "application/octet-stream", upload.read())
    if extension not in READERS:
        return Letter(file)
    try:
        return Letter(file, read_email(file.content, extension))
    except BusinessRuleError as error:
        raise ValidationError(str(error)) from None
