"""What the acts on the dues ask for."""

from datetime import timedelta

from django import forms
from django.utils import timezone

from association.membership.models import DuesSettings, Payment
from cms.backoffice.days import DayField
from cms.bank_accounts import refuse_iban


class PaymentForm(forms.Form):
    amount = forms.DecimalField(
        label="Montant reçu",
        max_digits=9,
        decimal_places=2,
        localize=True,
        help_text="En euros. Une partie seulement\u00a0? Notez ce qui est reçu\u00a0: le reste demeure dû.",
    )
    received_on = DayField("Reçu le", initial=timezone.localdate)
    means = forms.ChoiceField(label="Moyen", choices=Payment.Means)
    reference = forms.CharField(
        label="Référence",
        max_length=100,
        required=False,
        help_text="Du virement, ou numéro du chèque.",
        validators=[refuse_iban],
    )
    #: What was left to pay when the form was opened.
    owed = forms.DecimalField(widget=forms.HiddenInput, required=False)


class WhyForm(forms.Form):
    reason = forms.CharField(label="Motif", max_length=300)


def last_day():
    return timezone.localdate() + timedelta(days=DuesSettings.current().payment_days)


class CallForm(forms.Form):
    due_on = DayField("À payer au plus tard le", initial=last_day)


class DecisionForm(forms.Form):
    decision = forms.CharField(
        label="Décision",
        max_length=200,
        validators=[refuse_iban],
        help_text="«\u00a0Assemblée générale du 12 juin 2026, résolution n°\u00a04\u00a0».",
    )
