"""Models for sentinels, the surveys (cycles) sent to them, and their answers."""

from datetime import date
from typing import ClassVar, Self

from django.db import models
from django.db.models import Exists, OuterRef, Q

from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.dated import Dated, DatedQuerySet, today
from cms.core.detail_pages import DetailPageMixin
from cms.core.french import french_date
from cms.requests.models import Campaign, Request
from observatory.forwarding.models import Forwarding
from observatory.sentinels import rules


class SentinelQuerySet(DatedQuerySet):
    def in_office(self, on: date | None = None) -> Self:
        """Filter to the sentinels to survey: in office, not departed, and of an open organisation."""
        day = on or today()
        still_open = Q(organisation__closed_on=None) | Q(organisation__closed_on__gt=day)
        return self.active(day).filter(still_open, person__departed_on=None)


class Sentinel(DetailPageMixin, Dated):
    """A person appointed to answer surveys for an organisation, as its correspondent or deputy."""

    class Role(models.TextChoices):
        CORRESPONDENT = "holder", "Correspondant"
        DEPUTY = "deputy", "Suppléant"

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="sentinels", verbose_name="structure"
    )
    person = models.ForeignKey(Person, models.PROTECT, related_name="+", verbose_name="personne")
    role = models.CharField("rôle", max_length=10, choices=Role, default=Role.CORRESPONDENT)
    #: The successor proposed by a departing sentinel, kept until staff appoint or decline that person.
    successor_name = models.CharField("remplaçant proposé", max_length=160, blank=True, editable=False)
    successor_email = models.EmailField("son adresse e-mail", blank=True, editable=False)

    objects: ClassVar = SentinelQuerySet.as_manager()

    class Meta:
        verbose_name = "sentinelle"
        verbose_name_plural = "sentinelles"
        ordering = ["-role", "pk"]
        constraints = [
            models.CheckConstraint(
                # The dates may be equal, so that an appointment made by mistake can end on the same day.
                condition=Q(end_on=None) | Q(end_on__gte=models.F("start_on")),
                name="sentinel_ends_after_it_starts",
            ),
            models.UniqueConstraint(
                fields=["organisation", "role"], condition=Q(end_on=None), name="sentinel_one_per_role"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.person}, pour {self.organisation}"


class CycleQuerySet(models.QuerySet["Cycle"]):
    def published(self) -> Self:
        return self.exclude(published_on=None)

    def current(self) -> Cycle | None:
        """Return the cycle that accepts answers. Its synthesis closes it, and so does the next cycle."""
        return self.filter(closed_on=None).first()

    def awaiting_synthesis(self) -> Cycle | None:
        """Return the latest cycle, until its synthesis is first published."""
        latest = self.first()
        return latest if latest and not latest.figures else None


class Cycle(DetailPageMixin, Campaign):
    """One survey of the sentinels, with its public synthesis."""

    opened_on = models.DateField("ouverte le", default=today, unique=True)
    text = models.TextField("synthèse", max_length=4000, blank=True)
    #: The result of services.get_cycle_figures(), frozen at the first publication.
    figures = models.JSONField("chiffres", default=dict)
    published_on = models.DateField("publiée le", null=True)
    published_by = account_field("publiée par")

    #: It is annotated by `RequestKind.add_counts()`.
    answered_count: int

    objects = CycleQuerySet.as_manager()

    class Meta:
        verbose_name = "enquête sentinelles"
        verbose_name_plural = "enquêtes sentinelles"
        ordering = ["-opened_on"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return f"Enquête du {french_date(self.opened_on)}"

    @property
    def calls_start_on(self) -> date:
        return self.due_on - rules.CALLS_NOTICE

    @property
    def participation(self) -> str:
        return rules.describe_participation(self.figures)

    def count_silent(self) -> int:
        return self.answers.filter(answered_at=None, withdrawn_on=None).count()


class Answer(Request):
    """An organisation's answer to a survey. `answered_at` is None until it answers."""

    cycle = models.ForeignKey(Cycle, models.CASCADE, related_name="answers", verbose_name="point")
    organisation = models.ForeignKey(Organisation, models.PROTECT, related_name="+", verbose_name="structure")
    sentinel = models.ForeignKey(Sentinel, models.SET_NULL, null=True, related_name="+", verbose_name="par")
    called_on = models.DateField("appelé sans réponse le", null=True)

    class Meta:
        verbose_name = "réponse de sentinelle"
        verbose_name_plural = "réponses des sentinelles"
        default_permissions = ("change",)
        constraints = [models.UniqueConstraint(fields=["cycle", "organisation"], name="answer_one_per_cycle")]

    def __str__(self) -> str:
        return f"{self.organisation}, {str(self.cycle).lower()}"


class Difficulty(DetailPageMixin, models.Model):
    class Theme(models.TextChoices):
        DIAGNOSIS = "diagnostic", "Dépistage et diagnostic"
        BOARDS = "rcp", "Tenue des RCP"
        SURGERY = "chirurgie", "Chirurgie"
        DRUGS = "medicaments", "Traitements médicamenteux"
        RADIOTHERAPY = "radiotherapie", "Radiothérapie"
        SUPPORT = "support", "Soins de support ou palliatifs"
        HOME = "domicile", "Domicile et transports"
        STAFF = "personnel", "Personnel, lits, matériel"
        PATIENTS = "patients", "Information des patients, renoncement aux soins"
        OTHER = "autre", "Autre difficulté"

    class Severity(models.IntegerChoices):
        SOLVED = 0, "Résolue"
        MILD = 1, "Gênante, sans retard de soins"
        SERIOUS = 2, "Des soins sont retardés"
        SEVERE = 3, "Grave : des soins sont interrompus"

    answer = models.ForeignKey(Answer, models.CASCADE, related_name="difficulties", verbose_name="réponse")
    theme = models.CharField("thème", max_length=15, choices=Theme)
    severity = models.PositiveSmallIntegerField("gravité", choices=Severity)
    is_ongoing = models.BooleanField("déjà signalée", default=False)
    was_severe = models.BooleanField("signalée comme grave", default=False)
    text = models.TextField("précisions", max_length=500, blank=True)

    class Meta:
        verbose_name = "difficulté signalée"
        verbose_name_plural = "difficultés signalées"
        ordering = ["-severity", "pk"]
        default_permissions = ("change", "view")
        constraints = [models.UniqueConstraint(fields=["answer", "theme"], name="difficulty_one_per_theme")]

    def __str__(self) -> str:
        return f"{self.get_theme_display()}, {self.answer.organisation}"

    @property
    def severity_display(self) -> str:
        label = self.get_severity_display()
        if self.was_severe and self.severity != self.Severity.SEVERE:
            return f"{label} (initialement signalée comme grave)"
        return f"{label} (déjà signalée)" if self.is_ongoing and self.severity else label


def build_is_urgent() -> Q:
    """Return the condition that a difficulty of the latest survey is severe, and not yet forwarded."""
    return Q(
        ~Exists(Forwarding.objects.filter(difficulty=OuterRef("pk"))),
        answer__cycle=Cycle.objects.values("pk")[:1],
        severity=Difficulty.Severity.SEVERE,
    )
