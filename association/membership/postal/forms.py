"""The forms of printed letters and of address labels."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from association.membership.postal.rules import LABEL_SHEETS, LabelSheet

MAX_BODY_LENGTH = 20_000
MAX_BODY_LINES = 400


class LetterForm(forms.Form):
    """The fields of a `Letter`."""

    subject = forms.CharField(label="Objet", max_length=200)
    body = forms.CharField(
        label="Texte",
        max_length=MAX_BODY_LENGTH,
        widget=forms.Textarea(attrs={"rows": 12}),
        help_text="Laissez une ligne vide entre deux paragraphes. « Madame, », « Monsieur, » ou « Docteur, » "
        "est ajouté selon la civilité, sauf si votre texte commence par une salutation.",
    )
    has_closing = forms.BooleanField(
        label="Terminer par « Je vous prie d’agréer… »", required=False, initial=True
    )
    signer_name = forms.CharField(label="Signataire", max_length=120)
    signer_office = forms.CharField(label="Fonction du signataire", max_length=120, required=False)
    is_two_sided = forms.BooleanField(
        label="Impression en recto verso",
        required=False,
        help_text="Ajoute au besoin une page blanche, pour que chaque courrier ait ses propres feuilles.",
    )

    def clean_body(self) -> str:
        body: str = self.cleaned_data["body"]
        if len(body.splitlines()) > MAX_BODY_LINES:
            raise ValidationError(f"Le texte est limité à {MAX_BODY_LINES} lignes.")
        return body


def describe_sheet(reference: str, sheet: LabelSheet) -> str:
    size = f"{sheet.width} × {sheet.height} mm".replace(".", ",")
    return f"{sheet.count} étiquettes de {size} (Avery {reference} ou équivalent)"


class LabelsForm(forms.Form):
    sheet = forms.ChoiceField(
        label="Planche A4",
        choices=[(reference, describe_sheet(reference, sheet)) for reference, sheet in LABEL_SHEETS.items()],
        initial=next(iter(LABEL_SHEETS)),
        widget=forms.RadioSelect,
    )
    first_position = forms.IntegerField(
        label="Première étiquette libre",
        min_value=1,
        initial=1,
        help_text="Pour finir une planche entamée. Comptez de gauche à droite, ligne par ligne.",
    )

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        sheet = LABEL_SHEETS.get(data.get("sheet", ""))
        if sheet and data.get("first_position", 1) > sheet.count:
            self.add_error("first_position", f"Cette planche n’a que {sheet.count} étiquettes.")
        return data
