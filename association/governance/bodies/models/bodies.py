"""Governing bodies, their seats, and the mandates of those who hold them."""

from __future__ import annotations

import re
from datetime import date
from typing import ClassVar

from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.governance.bodies.rules.seats import TermEnd
from association.governance.querysets import BodyQuerySet, MandateQuerySet, SeatQuerySet
from association.meetings.models import DatePollOwner
from association.membership.models import College
from association.organisations.models import Organisation
from association.people.models import Person
from association.records.terms import Term
from cms.core.dated import Dated, end_after_start_constraint
from cms.core.french import french_date
from cms.core.slugs import GeneratedSlugModel

NUMBERED_LABEL_PATTERN = re.compile(r"Siège (\d+)")


class Body(DatePollOwner, GeneratedSlugModel):
    """A governing body: the general assembly of the members, or a body made of seats (board, committee)."""

    class Kind(models.TextChoices):
        ASSEMBLY = "assembly", "Assemblée générale"
        BOARD = "board", "Conseil d’administration"
        EXECUTIVE_BOARD = "executive", "Bureau"
        SCIENTIFIC_COUNCIL = "scientific", "Conseil scientifique"
        PATIENTS_COMMITTEE = "patients", "Comité de patients"
        COMMITTEE = "committee", "Autre comité"

    class Role(models.TextChoices):
        """The role of a body: it decides, executes, operates or advises."""

        DECIDES = "decides", "Instance délibérative"
        EXECUTES = "executes", "Instance exécutive"
        OPERATES = "operates", "Instance opérationnelle"
        ADVISES = "advises", "Instance consultative"

    name = models.CharField("nom", max_length=120, unique=True)
    short_name = models.CharField("nom court", max_length=40, unique=True, help_text="Exemple : « CA ».")
    slug = models.SlugField("adresse", max_length=60, unique=True)
    kind = models.CharField("nature", max_length=12, choices=Kind)
    role = models.CharField("rôle", max_length=10, choices=Role, default=Role.DECIDES)
    mission = models.TextField(
        "mission", blank=True, help_text="Présentation de l’instance sur le site public."
    )
    term_years = models.PositiveSmallIntegerField(
        "durée d’un mandat, en années", default=3, help_text="Sert à proposer la date de fin des mandats."
    )
    requires_board_seat = models.BooleanField(
        "fonctions réservées aux membres du conseil",
        default=True,
        help_text="Pour un bureau : qui quitte le conseil d’administration quitte aussi le bureau. Décochez "
        "si vos statuts ne l’exigent pas.",
    )
    published = models.BooleanField(
        "visible sur le site", default=True, help_text="Décochez pour masquer l’instance sur le site."
    )
    publishes_decisions = models.BooleanField(
        "registre des décisions public",
        default=False,
        help_text="Les décisions des points publics sont affichées sur le site après l’approbation du "
        "procès-verbal.",
    )
    order = models.PositiveSmallIntegerField("ordre", default=0)
    in_use = models.BooleanField("en vigueur", default=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    objects = BodyQuerySet.as_manager()
    poll_permission = "governance.change_body"
    poll_url_name = "body:sondage"

    class Meta:
        verbose_name = "instance"
        verbose_name_plural = "instances"
        ordering = ["order", "name"]

    def __str__(self) -> str:
        return self.name

    @property
    def is_assembly(self) -> bool:
        """Return whether this is an assembly, which has no seats: every member organisation attends."""
        return self.kind == self.Kind.ASSEMBLY

    @property
    def is_executive(self) -> bool:
        return self.kind == self.Kind.EXECUTIVE_BOARD

    def get_renewal_year(self, start_on: date) -> int | None:
        """Return the year in which a full term is renewed, or None if the body's terms have no limit."""
        return start_on.year + self.term_years if self.term_years else None

    def get_backoffice_url(self) -> str:
        return reverse("body:inspect", args=[self.pk])

    def get_polled_members(self) -> models.QuerySet:
        return Mandate.objects.active().filter(seat__body=self, kind=Mandate.Kind.HOLDER)

    @staticmethod
    def get_polled_terms(poll: models.OuterRef) -> models.QuerySet:
        return Mandate.objects.filter(seat__body__date_poll=poll)


class Seat(Dated):
    """A seat in a body, from start_on to end_on. It belongs to a college, or to none if it is ex officio."""

    class Office(models.TextChoices):
        PRESIDENT = "president", "Présidence"
        VICE_PRESIDENT = "vice_president", "Vice-présidence"
        SECRETARY = "secretary", "Secrétariat"
        TREASURER = "treasurer", "Trésorerie"

    body = models.ForeignKey(Body, models.PROTECT, related_name="seats", verbose_name="instance")
    college = models.ForeignKey(
        College,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="seats",
        verbose_name="collège",
        help_text="Laissez vide pour un siège de droit ou une personnalité qualifiée.",
    )
    label = models.CharField(
        "intitulé", max_length=120, help_text="Exemples : « Siège 3 », « Présidence de la CRSA »."
    )
    office = models.CharField("fonction", max_length=15, choices=Office, blank=True)
    #: Another office for the holder is a change to declare to the préfecture.
    office_changed_on = models.DateField("fonction modifiée le", null=True, blank=True, editable=False)
    has_vote = models.BooleanField(
        "voix délibérative", default=True, help_text="Décochez pour une voix consultative."
    )
    for_general_practitioner = models.BooleanField(
        "réservé à un médecin généraliste",
        default=False,
        help_text="Concerne le titulaire et le suppléant, d’après la spécialité indiquée sur leur fiche.",
    )
    order = models.PositiveSmallIntegerField("ordre", default=0)

    #: Prefetched by `with_people()`.
    active_mandates: list[Mandate]
    #: Prefetched by `with_history()`.
    history: list[Mandate]

    objects: ClassVar = SeatQuerySet.as_manager()

    class Meta:
        verbose_name = "siège"
        verbose_name_plural = "sièges"
        ordering = ["body", "order", "id"]
        constraints = [
            end_after_start_constraint("seat_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["body", "label"],
                condition=Q(end_on__isnull=True),
                name="seat_label_once_per_body",
                violation_error_message="Un siège de cette instance a déjà cet intitulé.",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.label} – {self.body.short_name}"

    @property
    def is_officer_seat(self) -> bool:
        return bool(self.office) or self.body.kind == Body.Kind.EXECUTIVE_BOARD

    @property
    def full_name(self) -> str:
        return f"{self.body}, {self.add_office(self.label)}"

    @property
    def unnumbered_name(self) -> str:
        """Name the seat without its number: « Bureau, Trésorerie », « Conseil, collège A »."""
        if not NUMBERED_LABEL_PATTERN.fullmatch(self.label):
            detail = self.label_with_office
        elif self.office:
            detail = self.get_office_display()
        else:
            detail = f"collège « {self.college} »" if self.college else ""
        return f"{self.body}, {detail}" if detail else str(self.body)

    @property
    def label_without_number(self) -> str:
        """Return the label or, if it is a mere number, the office, which may be empty."""
        return self.get_office_display() if NUMBERED_LABEL_PATTERN.fullmatch(self.label) else self.label

    @property
    def label_with_office(self) -> str:
        return self.add_office(self.label)

    def add_office(self, label: str) -> str:
        """Append the seat's office to a label that does not already include it: « Siège 2 (trésorerie) »."""
        office = self.get_office_display().lower()
        return label if office in label.lower() else f"{label} ({office})"

    def get_backoffice_url(self) -> str:
        return reverse("seat:inspect", args=[self.pk])


class Mandate(Dated):
    """A person's term on a seat, on behalf of an organisation, from start_on to end_on (exclusive).

    By default a term has no end date: it lasts until the election of its `renewal_year` is proclaimed,
    however late that is.

    On any day, a seat has at most one holder and one deputy, who are different people. services/mandates.py
    checks this under a lock, and PostgreSQL constraints enforce it (migration 0002).
    """

    class Kind(models.TextChoices):
        HOLDER = "holder", "Titulaire"
        DEPUTY = "deputy", "Suppléant"

    class Origin(models.TextChoices):
        ELECTION = "election", "Élection"
        DESIGNATION = "designation", "Désignation"
        CO_OPTION = "co_option", "Cooptation"
        EX_OFFICIO = "ex_officio", "De droit"

    class EndReason(models.TextChoices):
        TERM = "term", "Fin du mandat"
        RESIGNATION = "resignation", "Démission"
        LEFT = "left", "Départ de l’organisation"
        REPLACED = "replaced", "Remplacement"
        ELECTION = "election", "Nouvelle élection"
        SEAT = "seat", "Suppression du siège"
        #: The same term goes on in the next row of the seat, for another organisation.
        MOVED = "moved", "Poursuivi pour une autre organisation"
        BOARD = "board", "Fin du mandat au conseil"
        OTHER = "other", "Autre motif"

    seat = models.ForeignKey(Seat, models.PROTECT, related_name="mandates", verbose_name="siège")
    kind = models.CharField("qualité", max_length=10, choices=Kind, default=Kind.HOLDER)
    person = models.ForeignKey(Person, models.PROTECT, related_name="mandates", verbose_name="personne")
    #: Read `represented`: an officer who sits on the board has no organisation of their own.
    organisation = models.ForeignKey(
        Organisation,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="mandates",
        verbose_name="organisation",
        help_text="Laissez vide pour une personnalité qualifiée.",
    )
    origin = models.CharField("origine", max_length=12, choices=Origin, default=Origin.ELECTION)
    decision = models.CharField(
        "décision",
        max_length=200,
        blank=True,
        help_text="Instance, date et numéro, ou référence du courrier.",
    )
    #: It is kept when the mandate ends early, so that a successor finishes the term.
    renewal_year = models.PositiveSmallIntegerField("année du renouvellement", null=True, blank=True)
    end_reason = models.CharField("motif de fin", max_length=12, choices=EndReason, blank=True)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    #: Annotated by `with_organisation_link()`.
    is_affiliated: bool
    #: Annotated by `with_board_departure()`.
    has_left_board: bool
    #: Annotated by `with_represented_id()`.
    represented_id: int | None

    objects: ClassVar = MandateQuerySet.as_manager()

    class Meta:
        verbose_name = "mandat"
        verbose_name_plural = "mandats"
        ordering = ["seat__body", "seat__order", "kind", "-start_on", "id"]
        constraints = [
            end_after_start_constraint("mandate_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["seat", "kind"],
                condition=Q(end_on__isnull=True),
                name="mandate_one_open_per_seat_and_kind",
                violation_error_message="Ce siège est déjà occupé.",
            ),
        ]
        indexes = [models.Index(fields=["person", "end_on"]), models.Index(fields=["seat", "kind", "end_on"])]

    def __str__(self) -> str:
        return f"{self.person}, {self.get_kind_display().lower()}, {self.seat}"

    @property
    def represented(self) -> Organisation | None:
        """The organisation that the person sits for. For an officer, lists need `with_represented()`."""
        if not hasattr(self, "represented_id"):
            if self.pk is None or not self.seat.body.is_executive:
                return self.organisation
            return Mandate.objects.with_represented().get(pk=self.pk).represented
        if self.represented_id == self.organisation_id:
            return self.organisation
        return self.board_mandate.organisation  # type: ignore[attr-defined]

    @property
    def last_day(self) -> date | None:
        """The last day in office. A mandate ended by an election lasts until it is proclaimed."""
        return self.end_on if self.end_reason == self.EndReason.ELECTION else super().last_day

    @property
    def end_display(self) -> str:
        """Say when it ends: « jusqu’à l’assemblée générale de 2030 » or « jusqu’au 20 janvier 2030 »."""
        if self.end_on:
            return f"jusqu’au {french_date(self.last_day)}"
        return str(TermEnd(None, self.renewal_year, self.seat.body.is_executive))

    @property
    def last_day_display(self) -> str:
        """Say when it ends under the heading « Jusqu’au »: a date, the renewing election, or ""."""
        if self.end_on or not self.renewal_year:
            return french_date(self.last_day)
        return (
            "Prochain bureau" if self.seat.body.is_executive else f"Assemblée générale de {self.renewal_year}"
        )

    def is_due(self, on: date) -> bool:
        """Return whether it lasts until an election, and the year of that election has come."""
        return self.end_on is None and self.renewal_year is not None and self.renewal_year <= on.year

    @property
    def term(self) -> Term:
        """Return this mandate as a Term, the value object that the rules work on."""
        ended_early = self.end_reason not in ("", self.EndReason.TERM)
        return Term(self.person_id, self.kind, self.start_on, self.end_on, self.pk, ended_early)

    @property
    def has_specific_end_reason(self) -> bool:
        """Whether the mandate ended early, for a named reason other than an election."""
        unspecific = (self.EndReason.OTHER, self.EndReason.ELECTION)
        return self.term.ended_early and self.end_reason not in unspecific

    def get_backoffice_url(self) -> str:
        return reverse("mandate:inspect", args=[self.pk])
