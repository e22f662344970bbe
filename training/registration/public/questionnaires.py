"""The base form of the feedback questionnaires of a session."""

from django import forms

from cms.core.cleaners import normalize_multiline

RATING_CHOICES = [("1", "1 : pas du tout"), ("2", "2"), ("3", "3"), ("4", "4"), ("5", "5 : tout à fait")]


class QuestionnaireForm(forms.Form):
    """Statements to rate from 1 to 5, followed by the fields of the subclass, which include a `comment`.

    Args:
        statements: The wording of each statement, by field name.
    """

    def __init__(self, *args, statements: dict[str, str], **kwargs):
        super().__init__(*args, **kwargs)
        widget = forms.RadioSelect(attrs={"class": "marks"})
        self.fields = {
            name: forms.TypedChoiceField(label=label, choices=RATING_CHOICES, widget=widget, coerce=int)
            for name, label in statements.items()
        } | self.fields

    def clean_comment(self):
        return normalize_multiline(self.cleaned_data["comment"])
