"""The dated roles of people in working groups."""

from typing import ClassVar, Self

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.groups.models.groups import WorkingGroup
from association.groups.querysets import GroupRoleQuerySet
from association.organisations.models import Organisation
from association.people.models import Person
from association.records.terms import Term
from cms.core.dated import Dated, end_after_start_constraint
from cms.core.french import elide


class GroupRole(Dated):
    """A person's role in a group, between two dates.

    A PostgreSQL constraint (migration 0002) forbids overlapping rows for the same group, person and role. A
    person may hold two different roles at once (lead and expert), and is counted once in all statistics.
    """

    #: The `source` of a role that its holder asked for.
    FROM_REQUEST = "Demande sur le site"
    #: The `source` of a role that a lead gave.
    FROM_LEAD = "Animateur du groupe"

    class Role(models.TextChoices):
        LEAD = "lead", "Animateur"
        MEMBER = "member", "Membre"
        EXPERT = "expert", "Expert"
        PATIENT_REPRESENTATIVE = "patient", "Représentant des patients"
        GUEST = "guest", "Invité"

        @classmethod
        def member_roles(cls) -> frozenset[Self]:
            """Return the roles that make a person a member of the group: all but guest."""
            return frozenset({cls.LEAD, cls.MEMBER, cls.EXPERT, cls.PATIENT_REPRESENTATIVE})

    group = models.ForeignKey(WorkingGroup, models.PROTECT, related_name="roles", verbose_name="groupe")
    person = models.ForeignKey(Person, models.PROTECT, related_name="group_roles", verbose_name="personne")
    role = models.CharField("rôle", max_length=10, choices=Role, default=Role.MEMBER)
    organisation = models.ForeignKey(
        Organisation,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="group_roles",
        verbose_name="organisation",
        help_text="Organisation que la personne représente. Par défaut, celle de son poste principal.",
    )
    decision = models.CharField("désigné par", max_length=200, blank=True)
    source = models.CharField("source", max_length=200, blank=True, editable=False)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    objects: ClassVar = GroupRoleQuerySet.as_manager()

    class Meta:
        verbose_name = "rôle dans un groupe"
        verbose_name_plural = "rôles dans un groupe"
        ordering = ["group", "person__search_text", "start_on", "id"]
        constraints = [
            end_after_start_constraint("group_role_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["group", "person", "role"],
                condition=Q(end_on__isnull=True),
                name="group_role_open_once",
                violation_error_message="Cette personne a déjà ce rôle dans ce groupe.",
            ),
        ]
        indexes = [models.Index(fields=["person", "end_on"]), models.Index(fields=["group", "end_on"])]

    def __str__(self) -> str:
        return f"{self.person}, {self.get_role_display().lower()} {elide('de', self.group)}"

    @property
    def term(self) -> Term:
        """The role as the plain value that the overlap rules compare."""
        return Term(self.person_id, self.role, self.start_on, self.end_on, self.pk)

    @property
    def is_requested(self) -> bool:
        return self.source == self.FROM_REQUEST

    @property
    def espace_url(self) -> str:
        """The absolute URL of the page of Mon espace that this role opens."""
        url_name = "espace_group_lead" if self.role == self.Role.LEAD else "espace_group"
        return settings.SITE_URL + reverse(url_name, args=[self.group.slug])

    def get_backoffice_url(self) -> str:
        return reverse("grouprole:inspect", args=[self.pk])
