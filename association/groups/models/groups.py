"""Working groups, and the periods when they were active or suspended."""

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.groups.querysets import WorkingGroupQuerySet
from association.groups.rules import periods
from association.meetings.models import DatePollOwner
from association.organisations.models import TumourSite
from association.reference.models import ShippedDataModel
from cms.core.dated import Dated, end_after_start_constraint
from cms.core.slugs import GeneratedSlugModel


class WorkingGroup(ShippedDataModel, DatePollOwner, GeneratedSlugModel):
    """A group of professionals who work on one subject.

    Only the default groups shipped with the product have a code. The status (active, suspended or closed) is
    derived from the group's status periods.
    """

    class Kind(models.TextChoices):
        SPECIALTY = "specialty", "Groupe de spécialité"
        TRANSVERSAL = "transversal", "Groupe transversal"
        PROJECT = "project", "Groupe projet"
        UNIT = "unit", "Unité hébergée ou sous-réseau"

    code = models.SlugField("code", max_length=40, unique=True, null=True, blank=True, editable=False)
    name = models.CharField("nom", max_length=120, unique=True)
    slug = models.SlugField("adresse", max_length=60, unique=True)
    kind = models.CharField("nature", max_length=12, choices=Kind)
    tumour_site = models.ForeignKey(
        TumourSite,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="groups",
        verbose_name="localisation",
        help_text="Pour un groupe de spécialité.",
    )
    mission = models.TextField("mission", blank=True, help_text="Présentation du groupe sur le site public.")
    referral_guidance = models.TextField(
        "orientation vers les RCP",
        max_length=600,
        blank=True,
        help_text="Texte validé par le groupe. Tant que le groupe n’est pas clos, il est affiché en tête de "
        "« Quelle RCP pour ce dossier ? » pour sa localisation.",
    )
    is_published = models.BooleanField(
        "page publique", default=True, help_text="Décochez pour masquer la page du groupe sur le site."
    )
    order = models.PositiveSmallIntegerField("ordre", default=0)
    source = models.CharField("source", max_length=200, blank=True)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    objects = WorkingGroupQuerySet.as_manager()
    poll_permission = "groups.change_workinggroup"
    poll_url_name = "group:sondage"

    class Meta:
        verbose_name = "groupe de travail"
        verbose_name_plural = "groupes de travail"
        ordering = ["kind", "order", "name"]
        permissions = [
            ("decide_workinggroup", "Suspendre, rouvrir ou clore groupe de travail"),
            ("report_workinggroup", "Consulter la participation aux groupes de travail"),
        ]

    def __str__(self) -> str:
        return self.name

    def get_backoffice_url(self) -> str:
        return reverse("group:inspect", args=[self.pk])

    def clean(self) -> None:
        if self.referral_guidance and not self.tumour_site_id:
            raise ValidationError(
                {"tumour_site": "Choisissez la localisation pour laquelle l’orientation sera affichée."}
            )

    def get_polled_members(self) -> models.QuerySet:
        return self.roles.active().excluding_guests()

    @staticmethod
    def get_polled_terms(poll: models.OuterRef) -> models.QuerySet:
        return apps.get_model("groups.GroupRole").objects.filter(group__date_poll=poll)


class StatusPeriod(Dated):
    """A period during which a group is active or suspended. On a day that no period covers, it is closed."""

    Status = periods.GroupStatus

    group = models.ForeignKey(WorkingGroup, models.CASCADE, related_name="periods", verbose_name="groupe")
    status = models.CharField("statut", max_length=10, choices=Status, default=Status.ACTIVE)
    decision = models.CharField("décision", max_length=200, blank=True, help_text="Instance, date et numéro.")
    reason = models.TextField("motif", blank=True)

    class Meta:
        verbose_name = "période d’un groupe"
        verbose_name_plural = "périodes d’un groupe"
        ordering = ["start_on", "id"]
        constraints = [
            end_after_start_constraint("group_period_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["group"], condition=Q(end_on__isnull=True), name="group_period_one_open"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.get_status_display()} depuis le {self.start_on:%d/%m/%Y}"

    @property
    def as_period(self) -> periods.Period:
        """The period as the plain value that the functions of `rules.periods` take."""
        return periods.Period(self.status, self.start_on, self.end_on)
