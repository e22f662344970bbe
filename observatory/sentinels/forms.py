"""Forms for sentinels: answering a survey, and handing over the role."""

from django import forms

from observatory.models import Difficulty
from observatory.sentinels.services import get_unresolved_difficulties
from observatory.texts import make_patient_free_text_field

Severity = Difficulty.Severity
NOTHING_TO_REPORT = "rien"


class SurveyAnswerForm(forms.Form):
    """The survey form: unresolved difficulties from the last answer first, then the other themes, collapsed.

    If the data contains the key NOTHING_TO_REPORT, every other value is ignored.
    """

    def __init__(self, data=None, *, cycle, organisation, **options):
        self.has_nothing_to_report = data is not None and NOTHING_TO_REPORT in data
        super().__init__({} if self.has_nothing_to_report else data, **options)
        self.before = get_unresolved_difficulties(cycle, organisation)
        reported = Difficulty.objects.filter(answer__cycle=cycle, answer__organisation=organisation)
        reported = {difficulty.theme: difficulty for difficulty in reported}
        for theme in Difficulty.Theme.values:
            earlier = self.before.get(theme)
            current = reported.get(theme)
            choices = Severity.choices if earlier else [*Severity.choices[1:], ("", "Aucune difficulté")]
            initial = None
            if current and (earlier or current.severity != Severity.SOLVED):
                initial = current.severity
            self.fields[theme] = forms.TypedChoiceField(
                label="Toujours d’actualité ?" if earlier else "Gravité",
                choices=choices,
                coerce=int,
                empty_value=None,
                initial=initial,
                required=bool(earlier) and not self.has_nothing_to_report,
                error_messages={"required": "Indiquez si cette difficulté est résolue ou toujours présente."},
                widget=forms.RadioSelect,
            )
            last = current or earlier
            self.fields[f"{theme}_text"] = make_patient_free_text_field(
                "Précisions", 500, rows=3, required=False, initial=last.text if last else "",
                help_text="N’indiquez aucune information sur un patient : ni nom, ni âge, ni date de "
                "naissance.",
            )  # fmt: skip

    def _get_theme_context(self, theme: Difficulty.Theme) -> dict:
        severity = self[theme.value]
        text = self[f"{theme.value}_text"]
        is_open = severity.value() not in (None, "") or bool(severity.errors or text.errors)
        return {"label": theme.label, "severity": severity, "text": text, "open": is_open}

    @property
    def earlier(self) -> list[dict]:
        """The themes that were unresolved in the previous answer."""
        return [self._get_theme_context(theme) for theme in Difficulty.Theme if theme in self.before]

    @property
    def others(self) -> list[dict]:
        return [self._get_theme_context(theme) for theme in Difficulty.Theme if theme not in self.before]

    def clean(self):
        data = self.cleaned_data
        for theme in Difficulty.Theme.values:
            if data.get(f"{theme}_text") and theme in data and data[theme] is None:
                self.add_error(theme, "Choisissez une gravité, ou effacez le texte.")
        if not (self.errors or self.has_nothing_to_report or self.get_difficulties()):
            self.add_error(
                None, "Ouvrez un thème et choisissez une gravité, ou répondez « Rien à signaler »."
            )

    def get_difficulties(self) -> dict[str, tuple[int, str]]:
        """Return (severity, text) by theme, as record_answer() expects."""
        data = self.cleaned_data
        return {
            theme: (data[theme], data[f"{theme}_text"])
            for theme in Difficulty.Theme.values
            if data[theme] is not None
        }


class HandOverForm(forms.Form):
    name = forms.CharField(
        label="Personne qui vous remplace", max_length=160, required=False, help_text="Prénom et nom."
    )
    email = forms.EmailField(label="Son adresse e-mail professionnelle", max_length=254, required=False)

    def clean(self):
        if self.cleaned_data.get("email") and not self.cleaned_data.get("name"):
            self.add_error("name", "Indiquez aussi son nom.")
