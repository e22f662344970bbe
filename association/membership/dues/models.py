"""Models for membership dues: rates, dues and the rule on arrears."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from association.custom_fields import uses
from association.custom_fields.models import CustomField
from association.finance.models import Invoice, euro_field
from association.membership.dues.querysets import DueQuerySet
from association.membership.dues.rules import ArrearsRule, Price, find_bracket, format_number, parse_brackets
from association.membership.models.colleges import College
from association.membership.models.memberships import Membership
from association.organisations.models import Organisation
from cms.core.french import ZERO_EUROS, euros, round_to_cents

# The French law on associations dates from 1901.
FIRST_YEAR = 1901
LAST_YEAR = 2200


class DuesRate(models.Model):
    """The yearly amount that each member of a college pays, as decided by the general assembly."""

    college = models.ForeignKey(College, models.PROTECT, related_name="rates", verbose_name="collège")
    year = models.PositiveSmallIntegerField("année")
    amount = euro_field(
        "montant",
        help_text="En euros. 0 si ce collège ne paie rien. Avec des tranches, celui de la plus basse.",
    )
    bracket_field = models.ForeignKey(
        CustomField,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        limit_choices_to={"target": CustomField.Target.ORGANISATION, "kind": CustomField.Kind.NUMBER},
        verbose_name="tranches selon",
        help_text="Facultatif. Un champ personnalisé des organisations, de type « Nombre » : lits, séjours…",
    )
    #: The text that rules.parse_brackets() reads.
    brackets = models.TextField(
        "tranches suivantes",
        blank=True,
        max_length=1000,
        help_text="Une par ligne, seuil puis montant. « 400 : 1200 » signifie 1200 € à partir de 400.",
    )
    decision = models.CharField(
        "décision", max_length=200, help_text="Assemblée générale, date et numéro de la résolution."
    )
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "montant de cotisation"
        verbose_name_plural = "montants des cotisations"
        ordering = ["-year", "college__order", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["college", "year"],
                name="dues_rate_one_per_college_and_year",
                violation_error_message="Ce collège a déjà un montant pour cette année.",
            ),
            models.CheckConstraint(
                condition=Q(amount__gte=0),
                name="dues_rate_not_negative",
                violation_error_message="Le montant ne peut pas être négatif.",
            ),
            models.CheckConstraint(
                condition=Q(year__range=(FIRST_YEAR, LAST_YEAR)),
                name="dues_rate_year_in_range",
                violation_error_message="L’année doit comporter quatre chiffres.",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.college}, {self.year}"

    def clean(self) -> None:
        try:
            has_brackets = len(parse_brackets(ZERO_EUROS, self.brackets)) > 1
        except ValueError as error:
            raise ValidationError({"brackets": str(error)}) from None
        if has_brackets != bool(self.bracket_field_id):
            raise ValidationError(
                {"brackets": "Remplissez à la fois « Tranches selon » et les tranches, ou aucun des deux."}
            )

    def get_price(self, organisation: Organisation) -> Price:
        """Return the euros that an organisation owes, and a French sentence about its bracket, if it has one.

        The amount is None if the rate has brackets and the organisation's number is unknown.
        """
        field = self.bracket_field
        if not field:
            return Price(self.amount)
        stored = organisation.custom_values.get(field.key)
        if not stored:
            return Price(amount=None)
        number = Decimal(stored)
        bracket = find_bracket(parse_brackets(self.amount, self.brackets), number)
        return Price(bracket.amount, f"{field} : {format_number(number)} (tranche : {bracket})")

    def describe_amounts(self) -> str:
        """Return the amount in French, or that of each bracket."""
        if not self.bracket_field:
            return euros(self.amount)
        amounts = (
            f"{euros(bracket.amount)} ({bracket})" for bracket in parse_brackets(self.amount, self.brackets)
        )
        return f"selon « {self.bracket_field} » : {', '.join(amounts)}"


@uses.register
def find_rates(field: CustomField) -> Iterator[uses.FieldUse]:
    """Yield the rates whose brackets depend on a custom field."""
    for rate in DuesRate.objects.filter(bracket_field=field).select_related("college"):
        yield uses.FieldUse(f"le tarif de cotisation « {rate} »")


class Due(models.Model):
    """The amount that one membership owes for one year. Once it is called, its invoice gives its state."""

    membership = models.ForeignKey(Membership, models.PROTECT, related_name="dues", verbose_name="adhésion")
    year = models.PositiveSmallIntegerField("année")
    #: The college on the day the due was prepared. Its rate applies even if the member changes college later.
    college = models.ForeignKey(College, models.PROTECT, related_name="dues", verbose_name="collège")
    amount = euro_field("montant")
    #: The number and the bracket that gave the amount, as printed on the call. Empty for a single rate.
    bracket = models.CharField("tranche", max_length=200, blank=True)
    #: What was deducted before the call. A later reduction is a credit note on the invoice.
    reduction = euro_field("réduction", default=ZERO_EUROS)
    reduction_reason = models.CharField("motif de la réduction", max_length=300, blank=True)
    invoice = models.OneToOneField(
        Invoice, models.CASCADE, null=True, blank=True, related_name="due", verbose_name="appel"
    )
    #: Whether its call was imported without a deadline, so that the member never saw the one on record.
    has_assumed_deadline = models.BooleanField("échéance supposée", default=False, editable=False)
    created_at = models.DateTimeField("préparée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    # Annotations of DueQuerySet.with_balance().
    paid_sum: Decimal
    credited_sum: Decimal
    written_off_sum: Decimal
    outstanding_sum: Decimal
    called_on: date | None
    due_on: date | None
    deadline: date | None
    state: str

    objects = DueQuerySet.as_manager()

    class Meta:
        verbose_name = "cotisation"
        verbose_name_plural = "cotisations"
        ordering = ["-year", "membership__organisation__search_text", "id"]
        default_permissions = ("view",)
        permissions = [("manage_due", "Gérer cotisation")]
        constraints = [
            models.UniqueConstraint(fields=["membership", "year"], name="due_one_per_membership_and_year"),
            models.CheckConstraint(
                condition=Q(reduction__gte=0, amount__gte=F("reduction")), name="due_not_negative"
            ),
            models.CheckConstraint(
                condition=Q(reduction=0) | ~Q(reduction_reason=""), name="due_reduced_for_a_reason"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.membership}, cotisation {self.year}"

    @property
    def paid(self) -> Decimal:
        """The total paid, in euros. The due must be loaded through with_balance()."""
        return round_to_cents(self.paid_sum)

    @property
    def net_amount(self) -> Decimal:
        """The amount after all reductions. The due must be loaded through with_balance()."""
        return self.paid + round_to_cents(self.written_off_sum) + self.outstanding

    @property
    def outstanding(self) -> Decimal:
        """What is left to pay, called or not. The due must be loaded through with_balance()."""
        return round_to_cents(self.outstanding_sum)

    @property
    def awaits_order_number(self) -> bool:
        """Whether the member requires an order number, or gave one before, and has none for this year."""
        organisation = self.membership.organisation
        uses_one = organisation.requires_order_number or bool(organisation.order_number)
        return uses_one and not organisation.get_order_number(self.year)

    @property
    def transferred_to(self) -> Organisation | None:
        """The organisation that was invoiced for the balance when it absorbed the member, if any."""
        if self.invoice and self.invoice.organisation_id != self.membership.organisation_id:
            return self.invoice.organisation
        return None

    @property
    def debtor(self) -> Organisation:
        """Who owes it: the customer of its invoice or, until it is called, the member."""
        return self.transferred_to or self.membership.organisation

    def get_backoffice_url(self) -> str:
        return reverse("due:inspect", args=[self.pk])


@register_setting(icon="clipboard-list")
class DuesSettings(BaseGenericSetting):
    """The statutes' rule on arrears."""

    arrears_suspend_vote = models.BooleanField(
        "un retard de cotisation suspend le droit de vote",
        default=False,
        help_text="Selon vos statuts. Le statut de l’adhésion n’est pas modifié.",
    )
    article = models.TextField(
        "article des statuts", blank=True, help_text="Cité tel quel dans l’explication donnée à l’adhérent."
    )
    grace_days = models.PositiveSmallIntegerField(
        "délai de grâce, en jours", default=0, help_text="À compter de l’échéance."
    )

    panels = [FieldPanel("arrears_suspend_vote"), FieldPanel("article"), FieldPanel("grace_days")]

    class Meta:
        verbose_name = "cotisations et droit de vote"

    @classmethod
    def current(cls) -> Self:
        """Return the saved settings, or unsaved defaults. Unlike load(), this never writes."""
        return cls.objects.first() or cls()

    def clean(self) -> None:
        super().clean()
        if self.arrears_suspend_vote and not self.article.strip():
            raise ValidationError({"article": "Indiquez l’article des statuts qui suspend le droit de vote."})

    @property
    def arrears_rule(self) -> ArrearsRule:
        return ArrearsRule(self.arrears_suspend_vote, self.grace_days, " ".join(self.article.split()))
