"""The two forms of « Appeler les cotisations »: the grid of a year's rates, then the members to call."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Q

from association.custom_fields.models import CustomField
from association.finance.backoffice.actions import amount_field
from association.finance.backoffice.seller import SellerDetailsForm
from association.membership.dues.backoffice.dues_actions import DeadlineForm
from association.membership.dues.services import dues
from association.membership.models import College, Due, DuesRate
from association.membership.year_statement.services import get_year_sent_with_call
from cms.mail.openings import validate_opening
from cms.site.pages.models import NetworkSettings

#: The fields of a college's row. Their names end with its primary key.
RATE_FIELDS = ("amount", "bracket_field", "brackets")


@dataclass(frozen=True)
class RateRow:
    """The row of one college in the grid. It has no bracket fields if no number could give a bracket."""

    college: College
    previous: DuesRate | None
    amount: forms.BoundField
    bracket_fields: list[forms.BoundField]

    @property
    def shows_brackets(self) -> bool:
        return any(field.value() or field.errors for field in self.bracket_fields)


class RatesForm(SellerDetailsForm):
    """The rates of a year, which start from those of the year before. It cleans them into `rates`."""

    decision = forms.CharField(
        label="Décision qui fixe ces tarifs",
        max_length=200,
        help_text="Imprimée sur les appels. Exemple : « Assemblée générale du 12 juin, résolution n° 4 ».",
    )

    def __init__(self, *args: Any, year: int, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.year = year
        self.rates = dues.get_rates(year)
        self.previous_rates = dues.get_rates(year - 1)
        colleges = College.objects.with_member_count(dues.get_reference_day(year))
        self.colleges = list(
            colleges.filter(Q(in_use=True) | Q(member_count__gt=0)).order_by("order", "name")
        )
        numbers = CustomField.objects.complex_filter(DuesRate.bracket_field.field.get_limit_choices_to())
        self.number_choices = [(field.pk, str(field)) for field in numbers]
        self.initial["decision"] = next((rate.decision for rate in self.rates.values()), "")
        for college in self.colleges:
            self.add_rate_fields(college)
        is_partial = Q(active_from__gt=date(year, 1, 1)) | Q(ended_on__year=year)
        if dues.get_members_without_due(year).filter(is_partial).exists():
            self.fields["pro_rata"] = forms.BooleanField(
                label="Réduire au prorata pour les adhérents arrivés ou partis en cours d’année",
                required=False,
            )

    def add_rate_fields(self, college: College) -> None:
        is_needed = self.will_invoice and college.member_count > 0  # type: ignore[attr-defined]
        self.fields[f"amount_{college.pk}"] = amount_field(
            f"Montant pour « {college} »",
            min_value=0,
            required=is_needed or college.pk in self.rates,
            error_messages={"required": "Indiquez un montant, ou 0."},
        )
        if self.number_choices:
            self.fields[f"bracket_field_{college.pk}"] = forms.TypedChoiceField(
                label="Tranches selon",
                choices=[("", "Pas de tranches"), *self.number_choices],
                coerce=int,
                empty_value=None,
                required=False,
            )
            self.fields[f"brackets_{college.pk}"] = forms.CharField(
                label="Tranches suivantes",
                max_length=1000,
                required=False,
                widget=forms.Textarea(attrs={"rows": 2}),
                help_text="Le montant ci-dessus est celui de la plus basse. Puis une par ligne : "
                "« 400 : 1200 » signifie 1200 € à partir de 400.",
            )
        if rate := self.rates.get(college.pk) or self.previous_rates.get(college.pk):
            for name in RATE_FIELDS:
                self.initial[f"{name}_{college.pk}"] = rate.serializable_value(name)

    @property
    def rows(self) -> list[RateRow]:
        rows = []
        for college in self.colleges:
            names = [f"{name}_{college.pk}" for name in RATE_FIELDS]
            amount, *bracket_fields = (self[name] for name in names if name in self.fields)
            rows.append(RateRow(college, self.previous_rates.get(college.pk), amount, bracket_fields))
        return rows

    def clean(self) -> None:
        rates = (self.build_rate(college) for college in self.colleges)
        self.cleaned_data["rates"] = [rate for rate in rates if rate]

    def build_rate(self, college: College) -> DuesRate | None:
        """Return the unsaved rate of a college's row, or None if it is blank, invalid or as stored."""
        data = self.cleaned_data
        edited = {"decision", *(f"{name}_{college.pk}" for name in RATE_FIELDS)}.intersection(
            self.changed_data
        )
        if data.get(f"amount_{college.pk}") is None or (college.pk in self.rates and not edited):
            return None
        rate = DuesRate(
            college=college,
            year=self.year,
            amount=data[f"amount_{college.pk}"],
            bracket_field_id=data.get(f"bracket_field_{college.pk}"),
            brackets=data.get(f"brackets_{college.pk}", ""),
            decision=data.get("decision", ""),
        )
        try:
            rate.clean()
        except ValidationError as error:
            self.add_error(f"brackets_{college.pk}", error.messages)
            return None
        return rate


class CallForm(DeadlineForm):
    """The dues to call, their deadline, and the network's own words."""

    dues = forms.TypedMultipleChoiceField(
        label="Adhérents à appeler",
        coerce=int,
        widget=forms.CheckboxSelectMultiple,
        error_messages={
            "required": "Cochez au moins un adhérent.",
            "invalid_choice": "Une cotisation cochée n’est plus à appeler.",
        },
    )
    opening = forms.CharField(
        label="Votre message",
        required=False,
        max_length=NetworkSettings.dues_call_opening.field.max_length,
        validators=[validate_opening],
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Facultatif. Dans l’e-mail, il suit « Bonjour… ». Il resservira aux prochains appels.",
    )

    with_statements = forms.BooleanField(
        required=False,
        help_text="Chaque adhérent appelé reçoit son relevé en PDF, dans un e-mail à part, adressé à son "
        "représentant et à ses correspondants. Un contact de facturation ne le reçoit pas.",
    )

    def __init__(self, *args: Any, year: int, waiting: list[Due], ready: list[Due], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        label = f"Envoyer aussi « Votre année avec le réseau » de {get_year_sent_with_call(year)}"
        self.fields["with_statements"].label = label
        self.fields["dues"].choices = [(due.pk, str(due.membership)) for due in waiting]  # type: ignore[attr-defined]
        # A callable is not compared with what was displayed: the hash of the preview does that.
        self.fields["dues"].initial = lambda: [due.pk for due in ready]
        self.initial["opening"] = NetworkSettings.current().dues_call_opening
