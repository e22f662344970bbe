"""The forms of the actions on a funding charter."""

from collections.abc import Iterable
from decimal import Decimal

from django import forms

from cms.backoffice.fields import DatePickerField
from cms.core.french import elide, euros
from training.charter.backoffice.content_approval import ContentApprovalForm
from training.charter.backoffice.funders import funder_chooser
from training.charter.models import FundingLine, ProgrammeInterest

Relevance = ProgrammeInterest.Relevance
Mitigation = ProgrammeInterest.Mitigation


class BudgetForm(forms.Form):
    budget = forms.DecimalField(
        label="Budget de la formation, en euros",
        min_value=Decimal(0),
        max_digits=10,
        decimal_places=2,
        localize=True,
        required=False,
        help_text=(
            "Coût total sur l’année, dons en nature compris. Il sert à calculer la part des entreprises."
        ),
    )
    reason = forms.CharField(
        label="Motif de la modification du budget",
        max_length=300,
        required=False,
        help_text="Publié avec le dossier. Exemple : « Salle plus grande, 40 participants de plus ».",
    )
    nothing_received = forms.BooleanField(
        label="Aucun financement industriel",
        required=False,
        help_text=(
            "Le réseau déclare et signe qu’aucune entreprise de produits de santé ne finance cette formation."
        ),
    )
    commitments = forms.MultipleChoiceField(
        label="Engagements", required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args, sentences: Iterable[str], declared: Decimal | None, **kwargs) -> None:
        """Set the commitment choices, and ask for a reason only if a budget was already declared.

        Args:
            sentences: The commitments of the charter text in force.
            declared: The current budget, or None.
        """
        super().__init__(*args, **kwargs)
        self.fields["commitments"].choices = [(sentence, sentence) for sentence in sentences]
        if declared is None:
            del self.fields["reason"]


class FundingLineForm(forms.ModelForm):
    given_on = DatePickerField(
        "Accordé le", required=False, help_text="Par défaut : date de la prochaine session."
    )
    agreed_on = DatePickerField("Convention signée le", required=False)
    ends_on = DatePickerField("Convention valable jusqu’au", required=False)
    filed_on = DatePickerField(
        "Déclaré ou demandé le", required=False, help_text="Par l’entreprise, auprès de l’ordre ou de l’ARS."
    )

    class Meta:
        model = FundingLine
        fields = [
            "funder", "category", "in_kind", "amount", "purpose", "given_on", "agreement", "agreed_on",
            "ends_on", "status", "filed_on", "filing",
        ]  # fmt: skip
        widgets = {"funder": funder_chooser.widget_class}
        localized_fields = ["amount"]


class ExamineInterestsForm(forms.Form):
    seen = forms.IntegerField(widget=forms.HiddenInput, required=False)
    relevance = forms.ChoiceField(
        label="Rapport avec le sujet de la formation", choices=Relevance, widget=forms.RadioSelect
    )
    mitigation = forms.ChoiceField(
        label="Mesure prise",
        choices=[("", "Aucune mesure"), *Mitigation.choices],
        required=False,
        help_text=(
            "Obligatoire si un lien est en rapport avec le sujet. Affichée sur la page de la formation."
        ),
    )
    note = forms.CharField(
        label="Précision", max_length=200, required=False, help_text="Visible uniquement par l’équipe."
    )


class ReviewCharterForm(ContentApprovalForm):
    agrees = forms.ChoiceField(
        label="Décision",
        choices=[
            ("yes", "Tout est exact : le dossier peut être signé"),
            ("no", "Des corrections sont nécessaires"),
        ],
        widget=forms.RadioSelect,
    )
    note = forms.CharField(
        label="Remarques", max_length=1000, required=False, widget=forms.Textarea(attrs={"rows": 4})
    )

    def clean(self):
        data = super().clean()
        if data.get("agrees") == "no" and not data.get("note", "").strip():
            self.add_error("note", "Indiquez les corrections à apporter.")
        return data


class SignCharterForm(ContentApprovalForm):
    signatory = forms.ChoiceField(
        label="Au nom de",
        widget=forms.RadioSelect,
        help_text="Personnes exerçant actuellement une fonction au conseil ou au bureau.",
    )
    confirm = forms.BooleanField(label="Cette personne a décidé de signer ce dossier")

    def __init__(self, *args, signatories, **kwargs):
        """Set the signatory choices from `signatories`, which is {person id: Signatory}."""
        super().__init__(*args, **kwargs)
        self.fields["signatory"].choices = [(key, str(signatory)) for key, signatory in signatories.items()]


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

    def __init__(self, *args, lines, **kwargs):
        """Add an amount field for each RegisterLine in `lines`."""
        super().__init__(*args, **kwargs)
        for line in lines:
            withdrawn = ", financement retiré" if line.withdrawn else ""
            self.fields[line.reference] = forms.DecimalField(
                label=f"Reçu {elide('de', line.payer)} ({line.category.lower()})",
                min_value=Decimal(0),
                max_digits=10,
                decimal_places=2,
                localize=True,
                required=False,
                help_text=(
                    f"Montant signé : {euros(line.amount)}{withdrawn}. Laissez vide si le montant reçu "
                    "n’est pas encore connu."
                ),
            )


class ReviewReceivedForm(ContentApprovalForm):
    agrees = forms.ChoiceField(
        label="Décision",
        choices=[("yes", "Ces montants sont exacts"), ("no", "Ces montants sont à corriger")],
        widget=forms.RadioSelect,
    )


class RenewCharterForm(forms.Form):
    year = forms.IntegerField(label="Année", min_value=2000, max_value=2100)
