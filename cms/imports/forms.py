"""The upload form of an import."""

from django import forms


class ImportUploadForm(forms.Form):
    file = forms.FileField(
        label="Fichier",
        help_text="Fichier .xlsx, .ods ou .csv, 5 Mo maximum. Le séparateur et l’encodage sont détectés "
        "automatiquement.",
        error_messages={
            "required": "Choisissez un fichier.",
            "empty": "Ce fichier est vide.",
            "invalid": "Aucun fichier n’a été reçu.",
            "missing": "Choisissez un fichier.",
            "max_length": "Le nom de ce fichier est trop long.",
        },
        max_length=200,
        widget=forms.ClearableFileInput(attrs={"accept": ".csv,.txt,.tsv,.xlsx,.ods"}),
    )

    def options(self) -> dict:
        """Return the form's other choices as JSON values, to store in ImportBatch.options."""
        return {}
