"""Models of tumour boards, their official codes, their sessions and their yearly reviews."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.core.validators import MaxValueValidator
from django.db import models
from django.utils import timezone

from association.organisations.models import Organisation, TumourSite
from association.people.models import Person
from association.reference.models import ReferenceEntry
from care.boards.querysets import BoardQuerySet, SessionQuerySet
from care.boards.rules import quorum
from care.boards.rules.schedule import TEXT_SCHEDULE_SUFFIX, clean_schedule
from care.boards.rules.sites import Dedication
from care.entries.models.entries import Entry, optional_date_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import ExclusiveEndMixin, today
from cms.core.fields import CleanedField
from cms.core.french import french_date


class BoardCode(ReferenceEntry):
    """The code of a type of tumour board in the national care register (ROR; ANS table TRE_R211)."""

    required = CleanedField(
        "spécialités exigées",
        cleaner=quorum.clean_specialties,
        max_length=200,
        blank=True,
        help_text="Présentes à toute RCP standard ou de recours, parmi : "
        f"{' '.join(quorum.Specialty.values)}.",
    )
    ended_on = optional_date_field("retiré de la table le")
    successor = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="remplacé par"
    )

    class Meta(ReferenceEntry.Meta):
        verbose_name = "code de RCP"
        verbose_name_plural = "codes de RCP"

    def __str__(self) -> str:
        return f"{self.label} ({self.code})"

    @property
    def retirement_error(self) -> str:
        """The French error message if the code has been retired, otherwise an empty string."""
        if not self.ended_on or self.ended_on > today():
            return ""
        suggestion = f" : choisissez « {self.successor} »" if self.successor else ""
        return f"Le code {self.code} n’existe plus depuis le {french_date(self.ended_on)}{suggestion}."


class TumorBoard(Entry):
    """A tumour board (réunion de concertation pluridisciplinaire, RCP), organised by its `organisation`."""

    class Kind(models.TextChoices):
        STANDARD = "standard", "Standard"
        RECOURSE = "recours", "Recours"
        RARE = "rares", "Cancers rares"
        PAEDIATRIC = "pediatrique", "Pédiatrique"

    PAGE_MODEL = "care.BoardsPage"
    SUPPLY_FIELDS = (
        "code", "sites", "kind", "dedicated_to", "recourse_until", "co_organisers", *Entry.SUPPLY_FIELDS,
    )  # fmt: skip
    PRACTICAL_FIELDS = (
        *Entry.PRACTICAL_FIELDS, "centre", "schedule", "cutoff_hours", "required_documents", "quorum",
        "coordinator", "secretariat", "charter_version", "charter_signed_on", "uses_dcc", "video_url",
    )  # fmt: skip
    PROFESSIONAL_FIELDS = (*Entry.PROFESSIONAL_FIELDS, "coordinator", "video_url")
    CRITICAL_FIELDS = (*Entry.CRITICAL_FIELDS, "kind", "sites", "dedicated_to", "schedule", "cutoff_hours")
    CHANGE_ADVICE = "appelez le secrétariat avant d’inscrire un dossier"

    code = models.ForeignKey(
        BoardCode, models.PROTECT, null=True, blank=True, related_name="boards", verbose_name="code officiel"
    )
    sites = models.ManyToManyField(TumourSite, related_name="boards", verbose_name="localisations")
    kind = models.CharField("type", max_length=12, choices=Kind, default=Kind.STANDARD)
    dedicated_to = models.CharField("réservée aux", max_length=16, choices=Dedication, blank=True)
    recourse_until = optional_date_field("statut de recours à revoir le")
    centre = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="centre_boards", verbose_name="3C"
    )
    co_organisers = models.ManyToManyField(
        Organisation, blank=True, related_name="shared_boards", verbose_name="établissements co-organisateurs"
    )
    schedule = CleanedField(
        "rythme",
        cleaner=clean_schedule,
        max_length=300,
        help_text="« Tous les jeudis, 17 h 30 », « 1er et 3e mardi, de 8 h à 9 h 30, sauf en "
        "août », « un lundi sur deux, 18 h, à partir du 04/01/2027 ».",
    )
    video_url = models.URLField(
        "lien de la visioconférence",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Affiché uniquement aux professionnels connus du réseau.",
    )
    #: One address per line. The list is never published, so it is saved without review.
    participant_emails = models.TextField("adresses e-mail des participants", blank=True, editable=False)
    #: The people who have the board's sessions in « Mon agenda ». Following gives no other access.
    followers = models.ManyToManyField(
        Person, blank=True, editable=False, related_name="followed_boards", verbose_name="suivie par"
    )
    cutoff_hours = models.PositiveSmallIntegerField(
        "clôture des inscriptions, en heures avant la séance", default=48, validators=[MaxValueValidator(720)]
    )
    required_documents = models.TextField("pièces à joindre", max_length=1000, blank=True)
    quorum = models.JSONField("quorum", default=list, blank=True)
    coordinator = models.ForeignKey(
        Person,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="coordinated_boards",
        verbose_name="médecin coordonnateur",
        help_text="Son nom est affiché uniquement si sa fiche publique indique ses lieux d’exercice.",
    )
    secretariat = models.CharField(
        "secrétariat",
        max_length=120,
        blank=True,
        help_text="Nom et horaires du service, sans nom de personne.",
    )
    charter_version = models.CharField("version de la charte", max_length=40, blank=True)
    charter_signed_on = optional_date_field("charte signée le")
    uses_dcc = models.BooleanField("tenue dans le dossier communicant de cancérologie (DCC)", default=False)

    #: Annotated by BoardQuerySet.with_is_general().
    is_general: bool

    objects: ClassVar = BoardQuerySet.as_manager()

    class Meta:
        verbose_name = "RCP"
        verbose_name_plural = "RCP"
        ordering = ["title", "pk"]

    @property
    def reference(self) -> str:
        """The stable reference, such as R00012, that identifies the board in imports and exports."""
        return f"R{self.pk:05d}"

    @property
    def managing_organisation_ids(self) -> set[int]:
        ids = super().managing_organisation_ids
        return ids if self.centre_id is None else ids | {self.centre_id}

    @property
    def is_remote(self) -> bool:
        """Whether somebody may attend from elsewhere."""
        return self.modality in (self.Modality.REMOTE, self.Modality.BOTH)

    @property
    def is_for_children(self) -> bool:
        """Whether it discusses only children. FOR_CHILDREN, in querysets.py, is the same rule in SQL."""
        return self.kind == self.Kind.PAEDIATRIC or self.dedicated_to == Dedication.CHILDREN

    @property
    def dedication_tag(self) -> str:
        """The patients for whom it is reserved, in French, unless its kind already says so."""
        implied = {Dedication.CHILDREN.value: self.Kind.PAEDIATRIC, Dedication.RARE.value: self.Kind.RARE}
        return "" if implied.get(self.dedicated_to) == self.kind else self.get_dedicated_to_display()

    def is_reported_closed_on(self, day: date) -> bool:
        """Return whether it is closed on a day, even if its closure still awaits the authority."""
        return (self.expected_closing_date or date.max) <= day

    @property
    def has_text_schedule(self) -> bool:
        return self.schedule.endswith(TEXT_SCHEDULE_SUFFIX)

    @property
    def quorum_display(self) -> str:
        return quorum.format_quorum(self.quorum)

    @property
    def public_coordinator(self) -> Person | None:
        """The coordinator, if their public profile shows their workplaces and they may still be named."""
        coordinator = self.coordinator
        if coordinator is None:
            return None
        profile = getattr(coordinator, "public_profile", None)
        if not (profile and profile.published and profile.show_affiliations):
            return None
        if coordinator.needs_staff_confirmation or coordinator.departed_on:
            return None
        return coordinator

    @classmethod
    def get_submission_errors(cls, values: dict[str, Any]) -> dict[str, str]:
        return cls.get_publication_errors(values, BoardCode.objects.filter(pk=values["code"]).first())

    @classmethod
    def get_publication_errors(cls, values: Mapping[str, Any], code: BoardCode | None) -> dict[str, str]:
        """Return what prevents publication as {field: French message}, given an already loaded code.

        Args:
            values: The board's "kind", "sites" and "quorum".
        """
        required_specialties = []
        if code and values["kind"] in (cls.Kind.STANDARD, cls.Kind.RECOURSE):
            required_specialties = code.required.split()
        errors = {
            "code": code.retirement_error if code else "Le code officiel est obligatoire.",
            "sites": "" if values["sites"] else "La localisation est obligatoire.",
            "quorum": quorum.get_quorum_error(values["quorum"], required_specialties),
        }
        return {name: message for name, message in errors.items() if message}


class FormerValue(ExclusiveEndMixin, models.Model):
    """What a board was before a change. Its activity before `end_on` is classified by it.

    A suspension starts on `start_on`. The other values hold since the previous one of the same field.
    """

    class Field(models.TextChoices):
        SITES = "sites", "Localisations"
        ORGANISATION = "organisation", "Établissement"
        CENTRE = "centre", "3C"
        SUSPENSION = "suspension", "Suspension"

    board = models.ForeignKey(TumorBoard, models.CASCADE, related_name="former_values", verbose_name="RCP")
    field = models.CharField("objet", max_length=12, choices=Field)
    sites = models.ManyToManyField(TumourSite, related_name="+", verbose_name="localisations")
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, related_name="+", verbose_name="établissement ou 3C"
    )
    start_on = models.DateField("début", null=True)
    end_on = models.DateField("fin")

    class Meta:
        verbose_name = "ancienne valeur d’une RCP"
        verbose_name_plural = "anciennes valeurs des RCP"
        ordering = ["end_on", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.get_field_display()} : {self.value_display}, jusqu’au {french_date(self.last_day)}"

    @property
    def value_display(self) -> str:
        if self.start_on:
            return f"depuis le {french_date(self.start_on)}"
        return str(self.organisation or ", ".join(site.label for site in self.sites.all()))


class BoardSession(models.Model):
    """One meeting of a tumour board. Future sessions come from its schedule; manual changes are kept."""

    class State(models.TextChoices):
        PLANNED = "planned", "Prévue"
        HOLIDAY = "holiday", "Jour férié, pas de séance"
        CANCELLED = "cancelled", "Annulée"

    board = models.ForeignKey(TumorBoard, models.CASCADE, related_name="sessions", verbose_name="RCP")
    #: The date that the schedule gave the session. None for a session added manually.
    planned_on = models.DateField("prévue le", null=True)
    starts_at = models.DateTimeField("début")
    ends_at = models.DateTimeField("fin")
    closes_at = models.DateTimeField("inscriptions jusqu’au")
    state = models.CharField("statut", max_length=10, choices=State, default=State.PLANNED)
    #: True if the board is suspended or closed on that day.
    is_suspended = models.BooleanField("suspendue", default=False)
    is_manual = models.BooleanField("modifiée manuellement", default=False)
    substitute_board = models.ForeignKey(
        TumorBoard,
        models.SET_NULL,
        null=True,
        related_name="substituted_sessions",
        verbose_name="RCP de remplacement",
    )
    updated_at = models.DateTimeField(default=timezone.now)

    objects = SessionQuerySet.as_manager()

    class Meta:
        verbose_name = "séance de RCP"
        verbose_name_plural = "séances de RCP"
        ordering = ["starts_at", "pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["board", "planned_on"], name="session_one_per_day_of_the_rhythm"),
            models.CheckConstraint(
                condition=models.Q(substitute_board__isnull=True) | models.Q(state="cancelled"),
                name="session_handed_over_is_cancelled",
            ),
        ]
        indexes = [models.Index(fields=["board", "starts_at"])]

    def __str__(self) -> str:
        return french_date(self.starts_at, "l j F Y à H:i")

    @property
    def day(self) -> date:
        return timezone.localdate(self.starts_at)

    @property
    def is_held(self) -> bool:
        return self.state == self.State.PLANNED and not self.is_suspended

    @property
    def substitute_session(self) -> TumorBoard | None:
        """The board that takes over the session's cases, unless it is suspended or closed on that day."""
        board = self.substitute_board
        if board is None or board.is_paused(self.day) or board.is_reported_closed_on(self.day):
            return None
        return board

    @property
    def status_note(self) -> str:
        """A French note on how the session differs from the schedule, or an empty string."""
        if not self.is_held:
            return "Suspendue" if self.state == self.State.PLANNED else self.get_state_display()
        if self.planned_on is None:
            return "Séance ajoutée"
        if self.planned_on != self.day:
            return f"Remplace celle du {french_date(self.planned_on, 'j F')}"
        return "Horaire exceptionnel" if self.is_manual else ""


class YearlyReview(models.Model):
    """A report on how a board worked during one year (circular DHOS/CNAMTS/INCA/2007/357).

    It is created empty when the network requests it, and answered in the yearly form of the board's 3C.
    """

    class Frequency(models.TextChoices):
        ALWAYS = "always", "Toujours"
        MOSTLY = "mostly", "Le plus souvent"
        SELDOM = "seldom", "Moins d’une fois sur deux"

    HEADINGS = ("Quorum atteint", "Séances tenues", "Référentiels suivis", "Difficultés")

    board = models.ForeignKey(TumorBoard, models.CASCADE, related_name="reviews", verbose_name="RCP")
    year = models.PositiveSmallIntegerField("année")
    quorum_met = models.CharField("le quorum a été atteint", max_length=10, choices=Frequency)
    schedule_followed = models.CharField("les séances prévues ont eu lieu", max_length=10, choices=Frequency)
    guidelines = models.CharField("référentiels suivis", max_length=300)
    difficulties = models.TextField("difficultés", max_length=2000, blank=True)
    requested_on = models.DateField("demandé le", default=today)
    answered_on = models.DateField("répondu le", null=True)

    class Meta:
        verbose_name = "bilan annuel de RCP"
        verbose_name_plural = "bilans annuels des RCP"
        ordering = ["-year", "pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["board", "year"], name="review_one_per_board_and_year")
        ]

    def __str__(self) -> str:
        return f"{self.board}, {self.year}"

    @property
    def answers(self) -> list[str]:
        """The answers to display under HEADINGS."""
        quorum_met = self.get_quorum_met_display() or "Sans réponse"
        return [quorum_met, self.get_schedule_followed_display(), self.guidelines, self.difficulties]
