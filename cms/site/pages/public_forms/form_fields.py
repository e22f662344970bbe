"""Building blocks of public forms: accessible, length-limited fields, and spam protection."""

from __future__ import annotations

import re
import secrets
from collections.abc import Sequence
from enum import Enum
from pathlib import PurePath
from typing import Any, NamedTuple, Self

from django import forms
from django.core import signing
from django.core.cache import cache
from django.core.files.uploadedfile import UploadedFile
from django.utils.html import format_html
from wagtail.contrib.forms.forms import FormBuilder, WagtailAdminFormPageForm
from wagtail.contrib.forms.models import AbstractFormField

from cms.backoffice.fields import DateTimeField
from cms.backoffice.uploaded_documents import CONTENT_TYPES, clean_uploaded_document
from cms.core.upload_fields import UploadField
from cms.core.upload_limits import MAX_PUBLIC_FORM_BYTES
from cms.site.pages.editing.forms import PageForm
from cms.site.pages.public_forms.conditions import NO, YES, ConditionalForm, check_conditions, get_conditions

MAX_MULTILINE_LENGTH = 4000
MAX_FILE_NAME_LENGTH = 200
MAX_NUMBER_DIGITS = 30
RATINGS = [("1", "1 (le moins)"), ("2", "2"), ("3", "3"), ("4", "4"), ("5", "5 (le plus)")]
ALL_FORMATS_TEXT = "PDF, image, Word, PowerPoint ou Excel"
#: Maps a field name to the value of its HTML autocomplete attribute.
AUTOCOMPLETE_BY_FIELD_NAME = {"email": "email", "nom": "name", "prenom": "given-name", "telephone": "tel"}


class ScaleField(forms.ChoiceField):
    """A rating out of five."""

    widget = forms.RadioSelect

    def __init__(self, **options):
        super().__init__(choices=RATINGS, **options)


class SentFile(NamedTuple):
    """A visitor's file, renamed at random for the storage, and the name to show to staff."""

    name: str
    upload: UploadedFile


def parse_formats(text: str) -> list[str]:
    """Return the extensions that staff listed: « PDF, .docx » gives "pdf" and "docx"."""
    return re.findall(r"\w+", text.lower())


class AttachmentField(UploadField):
    """A visitor's document or picture. It cleans to a SentFile, or to None.

    Attributes:
        formats: The accepted extensions, among CONTENT_TYPES. If it is empty, they all are.
    """

    max_total_size = MAX_PUBLIC_FORM_BYTES

    def __init__(self, *, formats: Sequence[str], help_text: str, **options: Any) -> None:
        self.formats = formats
        self.formats_text = " ou ".join(formats).upper() or ALL_FORMATS_TEXT
        help_text = format_html("{} {}, sans aucune donnée de patient.", help_text, self.formats_text)
        super().__init__(help_text=help_text, **options)

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:
        extensions = list(self.formats or CONTENT_TYPES)
        if "jpg" in extensions:
            extensions += ["jpeg", "heic"]
        return {"accept": ",".join(f".{extension}" for extension in extensions)}

    def clean(self, data: Any, initial: Any = None) -> SentFile | None:
        upload = super().clean(data, initial)
        if not upload:
            return None
        stem = PurePath(upload.name).stem[:MAX_FILE_NAME_LENGTH]
        upload = clean_uploaded_document(upload)
        real_extension = PurePath(upload.name or "").suffix
        if self.formats and real_extension.removeprefix(".") not in self.formats:
            raise forms.ValidationError(f"Envoyez un fichier au format {self.formats_text}.")
        return SentFile(stem + real_extension, upload)


def split_choices(text: str) -> list[str]:
    """Return one choice for each line that is not blank. Wagtail would split a single line at its commas."""
    choices = (line.strip().rstrip(",").strip() for line in text.splitlines())
    return [choice for choice in choices if choice]


class AccessibleFormBuilder(FormBuilder):
    """Wagtail's form builder, with native date pickers, length limits, autocompletion and conditions."""

    def get_form_class(self) -> type[ConditionalForm]:
        fields = self.formfields
        conditions = get_conditions(self.fields)
        for name, condition in conditions.items():
            field = fields[name]
            field.help_text = format_html("{} {}", str(condition), field.help_text)
            field.widget.attrs["data-condition-field"] = condition.question.name
            field.widget.attrs["data-condition-answer"] = condition.answer
        form_class: Any = type("WagtailForm", (ConditionalForm,), fields)
        form_class.conditions = conditions  # A field may have the same name.
        return form_class

    def get_formatted_field_choices(self, field: AbstractFormField) -> list[tuple[str, str]]:
        return [(choice, choice) for choice in split_choices(field.choices)]

    def get_formatted_field_initial(self, field: AbstractFormField) -> list[str]:
        return split_choices(field.default_value)

    def create_singleline_field(self, field, options):
        form_field = super().create_singleline_field(field, options)
        if autocomplete := AUTOCOMPLETE_BY_FIELD_NAME.get(field.clean_name or field.get_field_clean_name()):
            form_field.widget.attrs["autocomplete"] = autocomplete
        return form_field

    def create_email_field(self, field, options):
        form_field = super().create_email_field(field, options)
        form_field.widget.attrs["autocomplete"] = "email"
        return form_field

    def create_multiline_field(self, field, options):
        options["max_length"] = MAX_MULTILINE_LENGTH
        options["widget"] = forms.Textarea(attrs={"rows": 7})
        return super().create_multiline_field(field, options)

    def create_number_field(self, field, options):
        widget = forms.TextInput({"inputmode": "decimal"})
        return forms.DecimalField(localize=True, max_digits=MAX_NUMBER_DIGITS, widget=widget, **options)

    def create_yesno_field(self, field: AbstractFormField, options: dict[str, Any]) -> forms.ChoiceField:
        return forms.ChoiceField(choices=[(YES, YES), (NO, NO)], widget=forms.RadioSelect, **options)

    def create_file_field(self, field: AbstractFormField, options: dict[str, Any]) -> AttachmentField:
        options["initial"] = None
        formats = [name for name in parse_formats(field.choices) if name in CONTENT_TYPES]
        return AttachmentField(formats=formats, **options)

    def create_scale_field(self, field, options):
        return ScaleField(**options)

    def create_url_field(self, field, options):
        return forms.URLField(assume_scheme="https", **options)

    def create_date_field(self, field, options):
        return forms.DateField(widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"), **options)

    def create_datetime_field(self, field, options):
        widget = forms.DateTimeInput(attrs={"type": "datetime-local"}, format="%Y-%m-%dT%H:%M")
        return DateTimeField(widget=widget, **options)

    def create_multiselect_field(self, field: AbstractFormField, options: dict[str, Any]) -> forms.Field:
        options["initial"] = self.get_formatted_field_initial(field)
        return super().create_multiselect_field(field, options)

    def create_dropdown_field(self, field, options):
        form_field = super().create_dropdown_field(field, options)
        form_field.choices = [("", "Choisissez"), *form_field.choices]
        return form_field


class FormPageForm(PageForm, WagtailAdminFormPageForm):
    """The back-office form of a FormPage, which also checks the names and the conditions of its fields."""

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        if "form_fields" in self.formsets:
            check_conditions(self.formsets["form_fields"])
        return cleaned


# Spam protection for public forms, without a captcha. A hidden honeypot field must stay empty. The form also
# carries a signed timestamp, and is rejected if it comes back faster than a person could read it, or more
# than a day later. Each submission is accepted only once.

#: No person fills in and submits a form faster than this.
MIN_FILL_SECONDS = 3
DAY_SECONDS = 24 * 3600
HONEYPOT_FIELD = "site_web"
TIMESTAMP_FIELD = "passage"


class SpamVerdict(Enum):
    PASSED = "passed"
    #: The honeypot field was filled in.
    BOT = "bot"
    #: The form came back too early, too late or with an invalid timestamp. The visitor must resubmit it.
    RESUBMIT = "resubmit"


class HoneypotForm(forms.Form):
    """A form with a hidden honeypot field that only bots fill in."""

    site_web = forms.CharField(
        label="Laissez ce champ vide",
        required=False,
        widget=forms.TextInput(attrs={"tabindex": "-1", "autocomplete": "off"}),
    )

    @property
    def is_honeypot_filled(self) -> bool:
        """Whether the honeypot was filled in. The caller then discards the data and shows no error."""
        return bool(self.data.get(HONEYPOT_FIELD))


class SpamGuardForm(HoneypotForm):
    """The honeypot and the signed timestamp, rendered alongside another form."""

    passage = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args, page_key, **kwargs):
        self.signer = signing.TimestampSigner(salt=f"cms.pages.form.{page_key}")
        kwargs.setdefault("initial", {TIMESTAMP_FIELD: self.make_timestamp()})
        super().__init__(*args, **kwargs)

    def make_timestamp(self) -> str:
        return self.signer.sign(secrets.token_urlsafe(12))

    def with_new_timestamp(self) -> Self:
        """Return an unbound form with a new timestamp, for displaying the page again."""
        return type(self)(page_key=self.signer.salt.rpartition(".")[2])

    def verdict(self) -> SpamVerdict:
        """Decide whether the submission is accepted, comes from a bot, or must be sent again."""
        if self.is_honeypot_filled:
            return SpamVerdict.BOT
        timestamp = self.data.get(TIMESTAMP_FIELD, "")
        try:
            self.signer.unsign(timestamp, max_age=DAY_SECONDS)
        except signing.BadSignature:
            return SpamVerdict.RESUBMIT
        try:
            self.signer.unsign(timestamp, max_age=MIN_FILL_SECONDS)
        except signing.SignatureExpired:
            return SpamVerdict.PASSED
        return SpamVerdict.RESUBMIT

    @property
    def key(self) -> str:
        """The cache key of this submission.

        It depends on the submitted data, so the same page can be submitted again with different answers.
        """
        submitted = sorted(
            (name, self.data.getlist(name)) for name in self.data if name != "csrfmiddlewaretoken"
        )
        file_sizes = sorted((name, upload.size) for name in self.files for upload in self.files.getlist(name))
        return "form:" + signing.Signer(salt="cms.pages.copy").signature(repr([submitted, file_sizes]))

    def mark_processed(self) -> bool:
        """Mark this submission as processed. Return False if it already was, as after a double click."""
        return cache.add(self.key, True, timeout=2 * DAY_SECONDS)

    def give_back(self) -> None:
        """Clear the processed mark, so that a submission that could not be saved can be sent again."""
        cache.delete(self.key)
