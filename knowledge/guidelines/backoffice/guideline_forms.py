"""Forms for the back-office actions on a guideline."""

from django import forms

from association.people.models import Person
from cms.backoffice.fields import DatePickerField
from cms.core.dated import today
from knowledge.changes.models import MAX_SUMMARY_LENGTH
from knowledge.guidelines.backoffice.choosers import author_chooser
from knowledge.guidelines.models.reviews import Stage
from knowledge.guidelines.services.reviews import get_default_deadline
from knowledge.models import GuidelineRevision

SENTENCE_REQUIRED = "Dites aux lecteurs, en une phrase, ce qui change."


def make_sentence_field(
    *,
    required: bool = True,
    help_text: str = "Une phrase pour les lecteurs, affichée sur le site et dans les e-mails.",
) -> forms.CharField:
    """Return the field of the public sentence that sums up a new version."""
    return forms.CharField(
        label="Ce qui change",
        max_length=MAX_SUMMARY_LENGTH,
        required=required,
        help_text=help_text,
        error_messages={"required": SENTENCE_REQUIRED},
        widget=forms.Textarea(attrs={"rows": 2}),
    )


class CorrectionForm(forms.Form):
    wrong = forms.CharField(
        label="Texte à corriger",
        max_length=300,
        help_text="Le mot fautif, ou quelques mots copiés sur la page.",
    )
    right = forms.CharField(label="Texte corrigé", max_length=300)
    everywhere = forms.BooleanField(
        label="Corriger partout", required=False, help_text="Si la même faute revient plusieurs fois."
    )


class ReasonForm(forms.Form):
    reason = forms.CharField(label="Motif", widget=forms.Textarea(attrs={"rows": 3}))


class WithdrawGuidelineForm(forms.Form):
    reason = forms.CharField(
        label="Motif (affiché sur le site)", max_length=300, widget=forms.Textarea(attrs={"rows": 3})
    )


class ValidateGuidelineForm(forms.Form):
    body = forms.CharField(
        label="Instance de validation",
        max_length=200,
        help_text="« Conseil scientifique du 12 mars 2026 ».",
    )
    on = DatePickerField("Validé le", initial=today)
    review_due = DatePickerField(
        "À réviser avant le",
        required=False,
        help_text="Au plus tard 24 mois après la validation (délai par défaut).",
    )


class ReviseGuidelineForm(forms.Form):
    trigger = forms.ChoiceField(label="Cause de la révision", choices=GuidelineRevision.Trigger.choices)
    sentence = make_sentence_field(
        required=False,
        help_text="Une phrase pour les lecteurs, affichée avec la prochaine version. Vous pourrez l’écrire "
        "ou la modifier au moment de publier.",
    )
    transmitted_to = forms.CharField(
        label="Transmis à", max_length=120, required=False, help_text="L’INCa, une société savante…"
    )
    transmitted_on = DatePickerField("Transmis le", required=False)


class RequestReviewForm(forms.Form):
    stage = forms.ChoiceField(label="Relecture", choices=Stage.choices)
    person = forms.ModelChoiceField(
        Person.objects.all(), label="Relecteur", widget=author_chooser.widget_class
    )
    on = DatePickerField("Demandée le", initial=today)
    due_on = DatePickerField(
        "Date limite",
        initial=get_default_deadline,
        help_text="Si cette relecture s’ouvre plus tard, la date est repoussée pour laisser deux semaines.",
    )
    is_requested_by_email = forms.BooleanField(
        label="Lui envoyer un e-mail",
        required=False,
        initial=True,
        help_text="L’e-mail est envoyé au début de cette relecture, avec un lien pour lire le texte et "
        "répondre.",
    )


class FeedbackOutcomeForm(forms.Form):
    outcome = forms.CharField(
        label="Suite donnée", required=False, max_length=2000, widget=forms.Textarea(attrs={"rows": 3})
    )
