"""Models for projects, their child rows, and calls for projects."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING, ClassVar, Self, TypedDict, cast

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Count, OuterRef, Subquery

from association.governance.models import Body
from association.groups.models import WorkingGroup
from association.organisations.models import Organisation
from association.people.models import Person
from association.records.follow_up_tasks import FollowUpTask, FollowUpTaskQuerySet
from care.entries.models.entries import optional_date_field
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from cms.core.querysets import BaseQuerySet
from observatory.texts import validate_no_patient_data
from steering.fields import amount_field, long_text_field, optional_foreign_key

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from steering.agreements.models import Agreement


@dataclass(frozen=True)
class Funding:
    """An amount, in euros, that an agreement or a call brings to a project."""

    source: Agreement | Call
    funder: Organisation | str
    amount: Decimal


class Progress(TypedDict):
    phase: str | None
    to_do: int
    done: int


class ProjectQuerySet(BaseQuerySet):
    def with_progress(self) -> ProjectQuerySet[WithAnnotations[Project, Progress]]:
        """Annotate `phase` (the latest reached), `to_do` (the number of steps) and `done` (those done)."""
        reached = Phase.objects.filter(project=OuterRef("pk"), on__lte=today()).order_by("-on", "-pk")
        return self.annotate(
            phase=Subquery(reached.values("name")[:1]), to_do=Count("steps"), done=Count("steps__done_on")
        )


class Project(DetailPageMixin, models.Model):
    class Kind(models.TextChoices):
        PROJECT = "projet", "Projet"
        PLAN = "plan", "Plan d’actions commun"
        STUDY = "etude", "Étude"
        EVALUATION = "evaluation", "Évaluation externe"
        REVIEW = "relecture", "Relecture nationale"
        FOLLOW_UP = "suivi", "Suivi partagé avec la ville"

    KIND_DESCRIPTIONS = {
        Kind.PROJECT: "Phases, pilotage, partenaires, financement et livrables.",
        Kind.PLAN: "Moyens mis en commun par des membres : apports et rôle de chacun.",
        Kind.STUDY: "Une étude du réseau : sa méthode, son cadre, ses résultats.",
        Kind.EVALUATION: "L’évaluateur, son rapport, ses recommandations et leur suivi.",
        Kind.REVIEW: "Un texte national à relire : les correspondants de la région, et leurs retours.",
        Kind.FOLLOW_UP: "Partenaires et fiches de suivi vierges, sans donnée de patient.",
    }
    #: For each kind, the heading of its steps and the name of a single step.
    STEP_HEADINGS: dict[str, tuple[str, str]] = {
        Kind.PROJECT: ("Livrables", "un livrable"),
        Kind.PLAN: ("Actions", "une action"),
        Kind.STUDY: ("Livrables et publications", "un livrable"),
        Kind.EVALUATION: ("Recommandations et suivi", "une recommandation"),
        Kind.REVIEW: ("Relectures des correspondants", "un correspondant"),
        Kind.FOLLOW_UP: ("Actions", "une action"),
    }

    kind = models.CharField("nature", max_length=12, choices=Kind, editable=False)
    title = models.CharField("intitulé", max_length=160)
    summary = long_text_field("objet", blank=False)
    method = long_text_field("méthode")
    evaluator = models.CharField("évaluateur", max_length=200, blank=True)
    legal_frame = models.CharField(
        "cadre",
        max_length=200,
        blank=True,
        help_text="Méthodologie de référence de la CNIL, avis d’un comité.",
    )
    results = long_text_field("résultats")
    body = optional_foreign_key(Body, "instance de validation")
    group = optional_foreign_key(WorkingGroup, "groupe de pilotage")
    lead = optional_foreign_key(Person, "responsable")
    public = models.BooleanField(
        "sur le site", default=False,
        help_text="Tout est publié, y compris les financeurs et les montants, sauf les personnes, les "
        "échéances et les documents non cochés.",
    )  # fmt: skip

    # These three are annotated by `with_progress()`.
    phase: str | None
    to_do: int
    done: int

    objects = ProjectQuerySet.as_manager()

    class Meta:
        verbose_name = "projet"
        verbose_name_plural = "projets, plans et études"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def phase_name(self) -> str:
        return Phase.Name(self.phase).label if self.phase else ""

    @property
    def progress(self) -> str:
        return f"{self.done} / {self.to_do}" if self.to_do else ""

    @property
    def steps_heading(self) -> str:
        heading, _ = self.STEP_HEADINGS[self.kind]
        return heading

    @property
    def has_public_steering(self) -> bool:
        """Whether its public page can name an evaluator, a governing body or a working group."""
        has_public_body = self.body is not None and self.body.published
        has_public_group = self.group is not None and self.group.is_published
        return bool(self.evaluator) or has_public_body or has_public_group

    def funding(self) -> list[Funding]:
        """Return the funding that the project obtained, that of agreements first.

        A call that resulted in an agreement is counted once.
        """
        paid = self.agreements.filter(kind__in=("subvention", "label"), amount__gt=0).select_related(
            "organisation"
        )
        won = self.calls.filter(granted_amount__gt=0).exclude(agreement__in=paid)
        by_agreement = [
            Funding(
                agreement, agreement.organisation or agreement.other_parties, cast(Decimal, agreement.amount)
            )
            for agreement in paid
        ]
        by_call = [Funding(call, call.funder, cast(Decimal, call.granted_amount)) for call in won]
        return by_agreement + by_call


def project_foreign_key(related_name: str) -> models.ForeignKey[Project, Project]:
    return models.ForeignKey(Project, models.CASCADE, related_name=related_name, verbose_name="projet")


class Phase(models.Model):
    class Name(models.TextChoices):
        REFLECTION = "reflexion", "Réflexion"
        DESIGN = "projet", "Projet"
        NOTIFICATION = "notification", "Notification"
        LAUNCH = "lancement", "Lancement"
        REVIEW = "bilan", "Bilan"
        ENDED = "termine", "Terminé"
        DROPPED = "abandonne", "Abandonné"

    FINAL_PHASES = (Name.ENDED, Name.DROPPED)
    UNIQUE_FIELDS = ("name", "on")

    project = project_foreign_key("phases")
    name = models.CharField("phase", max_length=12, choices=Name)
    on = models.DateField(
        "à partir du",
        validators=[validate_plausible_date],
        help_text="Avec une date future, la phase est affichée comme prévue.",
    )

    class Meta:
        verbose_name = "phase"
        ordering = ["on", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.get_name_display()

    @property
    def is_planned(self) -> bool:
        return self.on > today()


class Partner(models.Model):
    UNIQUE_FIELDS = ("organisation",)

    project = project_foreign_key("partners")
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="+", verbose_name="organisation"
    )
    contribution = models.CharField("rôle et moyens", max_length=250, blank=True)

    class Meta:
        verbose_name = "partenaire"
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.organisation)


class StepQuerySet(FollowUpTaskQuerySet):
    def open(self) -> Self:
        """Return the steps that are not done, except those of a project that is over."""
        over = Project.objects.with_progress().filter(phase__in=Phase.FINAL_PHASES).values("pk")
        return super().open().exclude(project__in=over)


class Step(FollowUpTask):
    """A task of a project: a deliverable, an action, a recommendation or a correspondent's review."""

    UNIQUE_FIELDS = ("title", "responsible")
    email_template = "steering/projects/emails/step.html"

    project = project_foreign_key("steps")
    title = models.CharField("intitulé", max_length=250, validators=[validate_no_patient_data])
    responsible = optional_foreign_key(Person, "responsable", models.SET_NULL)
    outcome = long_text_field("résultat")

    objects: ClassVar = StepQuerySet.as_manager()

    class Meta:
        verbose_name = "étape"
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.title

    def clean(self) -> None:
        if self.done_on and self.done_on > today():
            raise ValidationError({"done_on": "La date ne peut pas être dans le futur."})

    @property
    def reply_to(self) -> str:
        """The e-mail address of the project's lead, who receives the replies to messages about the step."""
        lead = self.project.lead
        if lead is None or lead == self.responsible or lead.departed_on:
            return ""
        return lead.preferred_email or ""


class CallQuerySet(models.QuerySet):
    def to_answer(self) -> Self:
        """Filter to the open calls that the network has neither applied to nor dropped."""
        return self.filter(submitted_on=None, is_dropped=False, closes_on__gte=today())


class Call(DetailPageMixin, models.Model):
    """A funder's call for projects, and the network's application. Its status is derived from its dates."""

    title = models.CharField("appel", max_length=200)
    funder = models.CharField("financeur", max_length=160)
    url = models.URLField("adresse de l’appel", max_length=MAX_URL_LENGTH, blank=True)
    closes_on = models.DateField(
        "date limite",
        validators=[validate_plausible_date],
        help_text="Un rappel est envoyé trois semaines, puis trois jours avant.",
    )
    project = optional_foreign_key(Project, "projet présenté", related_name="calls")
    owner = account_field("suivi par", editable=True)
    is_dropped = models.BooleanField("le réseau n’y répond pas", default=False)
    submitted_on = optional_date_field("dossier déposé le")
    requested_amount = amount_field("montant demandé, en euros")
    decided_on = optional_date_field("réponse reçue le")
    granted_amount = amount_field("montant accordé, en euros", help_text="0 pour un refus.")
    agreement: models.ForeignKey[Agreement | None, Agreement | None] = optional_foreign_key(
        "steering.Agreement",
        "convention qui en résulte",
        models.SET_NULL,
        limit_choices_to={"kind": "subvention"},
    )

    objects = CallQuerySet.as_manager()

    class Meta:
        verbose_name = "appel à projets"
        verbose_name_plural = "appels à projets"
        ordering = ["-closes_on", "-pk"]

    def __str__(self) -> str:
        return self.title

    def clean(self) -> None:
        if self.is_dropped and self.submitted_on:
            raise ValidationError(
                {"is_dropped": "Un dossier a été déposé : décochez cette case ou effacez la date de dépôt."}
            )
        if (self.decided_on is None) != (self.granted_amount is None):
            raise ValidationError(
                {"granted_amount": "Indiquez la date de la réponse et le montant accordé (0 pour un refus)."}
            )
        if self.decided_on and not (self.submitted_on and self.submitted_on <= self.decided_on):
            raise ValidationError(
                {"submitted_on": "La date de dépôt du dossier doit précéder celle de la réponse."}
            )

    @property
    def status_display(self) -> str:
        """The status label, in French."""
        if self.decided_on:
            return "Retenu" if self.granted_amount else "Refusé"
        if self.submitted_on:
            return "Déposé"
        if self.is_dropped:
            return "Sans suite"
        return "Date passée" if self.closes_on < today() else "À déposer"
