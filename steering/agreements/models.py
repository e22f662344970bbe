"""The model for the network's agreements.

Source: circular DHOS/CNAMTS/INCA/2007/357, « les différentes conventions de fonctionnement ».
"""

from datetime import date
from typing import TYPE_CHECKING, Self

from dateutil.relativedelta import relativedelta
from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q

from association.governance.models import Resolution
from association.organisations.models import Organisation
from association.people.models import Person
from care.entries.models.entries import optional_date_field
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from cms.reminders import get_due_reminder
from steering import agreement_terms
from steering.fields import amount_field, format_amount, long_text_field, optional_foreign_key

if TYPE_CHECKING:
    from steering.projects.models import Project

LAST_ALERT_LEVEL = 2


class AgreementQuerySet(models.QuerySet["Agreement"]):
    def in_force(self) -> Self:
        on = today()
        return self.filter(Q(last_on=None) | Q(last_on__gte=on) | Q(renews_tacitly=True), start_on__lte=on)

    def to_renew(self) -> list[Agreement]:
        """Return the agreements whose end is near or past, with no decision yet about renewal."""
        undecided = self.filter(last_on__isnull=False, not_renewed=False, renewal=None).order_by("last_on")
        return [agreement for agreement in undecided if agreement.renewal_alert_level]


class Agreement(DetailPageMixin, models.Model):
    class Kind(models.TextChoices):
        PARTNERSHIP = "partenariat", "Partenariat"
        NETWORK = "reseau", "Réseau lié"
        UNIT = "unite", "Unité hébergée"
        GRANT = "subvention", "Subvention"
        LABEL = "label", "Label de l’INCa"
        SERVICE = "hebergement", "Hébergement ou prestation"
        DATA = "donnees", "Échange de données"
        APPOINTMENT = "nomination", "Nomination"

    KIND_DESCRIPTIONS = {
        Kind.PARTNERSHIP: "Avec une institution, une association, un cancéropôle.",
        Kind.NETWORK: "Gériatrie, douleur, soins palliatifs : qui appeler, comment travailler ensemble.",
        Kind.UNIT: "Oncogériatrie, réseau pédiatrique, pathologistes : chaque unité a son coordonnateur.",
        Kind.GRANT: "Son montant, le projet qu’elle finance, ses fiches de suivi.",
        Kind.LABEL: "La convention avec l’INCa et l’ARS, et sa fiche de suivi de chaque année.",
        Kind.SERVICE: "Locaux, serveurs, logiciels.",
        Kind.DATA: "Avec un registre, un observatoire, une équipe de recherche : les données, leur finalité.",
        Kind.APPOINTMENT: "Le coordonnateur du réseau, et la décision qui le nomme.",
    }
    #: The kinds that the page of the projects may show, and those that the page of the funders may show.
    PUBLIC_KINDS = (Kind.UNIT, Kind.NETWORK)
    FUNDING_KINDS = (Kind.GRANT, Kind.LABEL, Kind.PARTNERSHIP)

    kind = models.CharField("nature", max_length=12, choices=Kind, editable=False)
    title = models.CharField("intitulé", max_length=160)
    organisation = optional_foreign_key(Organisation, "avec")
    other_parties = models.CharField("autres signataires", max_length=250, blank=True)
    person = optional_foreign_key(Person, "contact")
    purpose = long_text_field("objet")
    procedure = long_text_field("en pratique", help_text="Contacts, horaires et modalités.")
    amount = amount_field("montant, en euros")
    project: models.ForeignKey[Project | None, Project | None] = optional_foreign_key(
        "steering.Project", "projet", related_name="agreements"
    )
    decision = optional_foreign_key(Resolution, "décision", help_text="Une résolution adoptée en séance.")
    decided_by = models.CharField(
        "autre décision",
        max_length=200,
        blank=True,
        help_text="« Le président, le 3 mars 2026 ».",
    )
    signed_on = optional_date_field("signature le")
    start_on = models.DateField("à partir du", validators=[validate_plausible_date])
    last_on = optional_date_field(
        "jusqu’au", help_text="Date incluse. Laissez vide pour une durée indéterminée."
    )
    renews_tacitly = models.BooleanField("reconduction tacite, d’année en année", default=False)
    notice_months = models.PositiveSmallIntegerField(
        "rappel, en mois avant la fin", default=4, validators=[MinValueValidator(1), MaxValueValidator(24)],
        help_text="Prévoyez le préavis et le temps de réunir l’instance. Un second e-mail est envoyé "
        "trente jours avant la fin.",
    )  # fmt: skip
    owner = account_field("suivi par", editable=True)
    public = models.BooleanField(
        "sur le site", default=False,
        help_text="L’intitulé, l’objet et le champ « En pratique » sont affichés sur la page « Projets » "
        "pendant la période de validité.",
    )  # fmt: skip
    renews = models.OneToOneField(
        "self",
        models.SET_NULL,
        null=True,
        editable=False,
        related_name="renewal",
        verbose_name="fait suite à",
    )
    not_renewed = models.BooleanField("sans renouvellement", default=False, editable=False)

    objects = AgreementQuerySet.as_manager()

    class Meta:
        verbose_name = "convention"
        ordering = ["-start_on", "-pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(last_on=None) | Q(last_on__gte=F("start_on")),
                name="agreement_ends_after_it_starts",
                violation_error_message="La date de fin doit être postérieure à la date de début.",
            )
        ]

    def __str__(self) -> str:
        return self.title

    def clean(self) -> None:
        if self.kind == self.Kind.APPOINTMENT:
            if not (self.decision_id or self.decided_by):
                raise ValidationError({"decision": "Indiquez la décision de nomination."})
        elif not (self.organisation_id or self.other_parties):
            raise ValidationError(
                {"organisation": "Choisissez une organisation, ou remplissez « Autres signataires »."}
            )
        if self.kind == self.Kind.GRANT and self.amount is None:
            raise ValidationError({"amount": "Indiquez le montant de la subvention."})
        same = {name: getattr(self, name) for name in ("kind", "title", "start_on", "organisation_id")}
        if self.start_on and Agreement.objects.filter(**same).exclude(pk=self.pk).exists():
            raise ValidationError(
                {"title": "Une fiche existe déjà avec cet intitulé et cette date de début."}
            )
        if self.renews_tacitly and not self.last_on:
            raise ValidationError({"last_on": "Indiquez la date de fin de la première période."})
        if self.renews_tacitly and (self.not_renewed or hasattr(self, "renewal")):
            raise ValidationError(
                {
                    "renews_tacitly": "La fin de cette convention est décidée : la reconduction tacite "
                    "n’est plus possible."
                }
            )

    @property
    def parties(self) -> str:
        named = self.person if self.kind == self.Kind.APPOINTMENT else self.organisation
        return ", ".join(str(party) for party in (named, self.other_parties) if party)

    @property
    def amount_display(self) -> str:
        return format_amount(self.amount)

    @property
    def ends_on(self) -> date | None:
        """The last day of the current term, allowing for tacit renewal. None if open-ended."""
        return agreement_terms.get_term_end(self.last_on, self.renews_tacitly, today())

    @property
    def renewal_alert_level(self) -> int | None:
        """The current alert: 1 from the start of the notice period, 2 from 30 days before the end."""
        alerts = {1: relativedelta(months=-self.notice_months), LAST_ALERT_LEVEL: relativedelta(days=-30)}
        return get_due_reminder(alerts, self.ends_on, today()) if self.ends_on else None

    @property
    def is_settled(self) -> bool:
        """Whether it has been renewed, or marked as ending without renewal."""
        return self.not_renewed or hasattr(self, "renewal")

    @property
    def status_display(self) -> str:
        """The status label, in French."""
        if self.ends_on and self.ends_on < today():
            if hasattr(self, "renewal"):
                return "Renouvelée"
            return "Terminée" if self.not_renewed else "Échue"
        if self.start_on > today():
            return "À venir"
        return "À renouveler" if self.renewal_alert_level and not self.is_settled else "En vigueur"
