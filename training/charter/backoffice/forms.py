"""The forms of the actions on a funding charter."""

from decimal import Decimal

from django import forms

from cms.backoffice.fields import DatePickerField
from cms.core.french import elide, euros
from training.charter.backoffice.content_approval import ContentApprovalForm
from training.charter.models import FundingLine


class FollowLineForm(forms.ModelForm):
    """The details of a funding line that are not signed, and so need no amendment."""

    given_on = DatePickerField(
        "Accordé le", required=False, help_text="Par défaut : date de la prochaine session."
    )
    filed_on = DatePickerField(
        "Déclaré ou demandé le", required=False, help_text="Par l’entreprise, auprès de l’ordre ou de l’ARS."
    )

    class Meta:
        model = FundingLine
        fields = ["status", "given_on", "filed_on", "filing"]


class CloseCharterForm(forms.Form):
    note = forms.CharField(
        label="Bilan ou motif", max_length=300, required=False, widget=forms.Textarea(attrs={"rows": 3})
    )


class ReceivedAmountsForm(forms.Form):
    source = forms.CharField(
        label="Justificatif des montants",
        max_length=300,
        help_text="Exemple : « Relevé bancaire du 31 mars ».",
    )

    def __init__(self, *args, lines, signer: str = "", **kwargs):
        """Add an amount field for each RegisterLine in `lines`, and a box to ask the `signer`, if named."""
        super().__init__(*args, **kwargs)
        for line in lines:
            withdrawn = ", financement retiré" if line.withdrawn else ""
            advice = "Laissez vide si le montant reçu n’est pas encore connu."
            if line.ledger and line.ledger.invoiced:
                advice = (
                    f"Les paiements des {euros(line.ledger.invoiced)} facturés sont déjà comptés. Si une "
                    "autre somme est reçue sans facture, saisissez le total, facture comprise."
                )
            self.fields[line.reference] = forms.DecimalField(
                label=f"Reçu {elide('de', line.payer)} ({line.category.lower()})",
                min_value=Decimal(0),
                max_digits=10,
                decimal_places=2,
                localize=True,
                required=False,
                help_text=f"Montant signé : {euros(line.amount)}{withdrawn}. {advice}",
            )
        if signer and lines:
            self.fields["ask_signer"] = forms.BooleanField(
                label=f"Demander par e-mail à {signer} de confirmer ces montants",
                required=False,
                initial=True,
            )


class ReviewReceivedForm(ContentApprovalForm):
    agrees = forms.ChoiceField(
        label="Décision",
        choices=[("yes", "Ces montants sont exacts"), ("no", "Ces montants sont à corriger")],
        widget=forms.RadioSelect,
    )


class RenewCharterForm(forms.Form):
    year = forms.IntegerField(label="Année", min_value=2000, max_value=2100)
