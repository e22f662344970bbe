"""The forms of the agenda editor that add texts to vote on under an item, and fill in their blanks."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.forms import BoundField
from django.utils.text import capfirst

from association.governance.models import Resolution
from association.governance.votes.rules.model_resolutions import PLACEHOLDER_PATTERN, fill_blanks


class ItemTextsForm(forms.Form):
    """A field for each model text, or one empty field. It cleans to the `texts` that were not emptied."""

    def __init__(self, *args, models: list[str], **kwargs) -> None:
        super().__init__(*args, **kwargs)
        self.models = models
        for number, text in enumerate(models or [""]):
            self.fields[f"text_{number}"] = forms.CharField(
                label="Texte mis aux voix",
                max_length=4000,
                required=False,
                initial=text,
                widget=forms.Textarea(attrs={"rows": 2 + len(text) // 100}),
            )

    def clean(self) -> dict[str, list[str]]:
        texts = {name: text.replace("\r\n", "\n") for name, text in self.cleaned_data.items() if text}
        for name, text in texts.items():
            if self.models and (match := PLACEHOLDER_PATTERN.search(text)):
                self.add_error(name, f"Remplacez « {match[0]} », ou effacez ce texte.")
        return {"texts": list(texts.values())}


class BlanksForm(forms.Form):
    """A field for each blank of some texts, and a checkbox to withdraw each text instead."""

    prefix = "blanks"

    def __init__(self, *args: Any, texts: Sequence[Resolution], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.texts = texts
        for text in texts:
            for name, blank in self._get_blank_names(text).items():
                self.fields[name] = forms.CharField(label=capfirst(blank), max_length=1000, required=False)
            self.fields[f"withdraw_{text.pk}"] = forms.BooleanField(
                label="Ne pas mettre ce texte aux voix", required=False
            )

    @staticmethod
    def _get_blank_names(text: Resolution) -> dict[str, str]:
        """Map field names to blanks. A name changes when another blank of its text is filled in."""
        blanks = text.blanks
        return {f"text_{text.pk}_{rank}_of_{len(blanks)}": blank for rank, blank in enumerate(blanks)}

    @property
    def rows(self) -> list[tuple[Resolution, list[BoundField], BoundField]]:
        """Return each text with the fields of its blanks and its checkbox."""
        return [
            (text, [self[name] for name in self._get_blank_names(text)], self[f"withdraw_{text.pk}"])
            for text in self.texts
        ]

    def get_wordings(self) -> dict[Resolution, str | None]:
        """Return the new wording of each text that changes, or None for one that is withdrawn."""
        wordings: dict[Resolution, str | None] = {}
        for text in self.texts:
            values = [self.cleaned_data[name] for name in self._get_blank_names(text)]
            if self.cleaned_data[f"withdraw_{text.pk}"]:
                wordings[text] = None
            elif any(values):
                wordings[text] = fill_blanks(text.text, values)
        return wordings
