"""The model for the holder and the deputies who represent a member organisation."""

from typing import ClassVar

from django.db import models
from django.db.models import Q

from association.membership.representatives.querysets import RepresentativeQuerySet
from association.organisations.models.organisations import Organisation
from association.people.models import Person
from association.records.terms import Term
from cms.core.dated import Dated, end_after_start_constraint


class Representative(Dated):
    """A term during which a person represents an organisation, from `start_on` to `end_on` (exclusive).

    On any day, an organisation has at most one holder and a person represents it at most once. services.py
    checks this under a lock, and PostgreSQL constraints enforce it.
    """

    class Kind(models.TextChoices):
        HOLDER = "holder", "Titulaire"
        DEPUTY = "deputy", "Suppléant"

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="representatives", verbose_name="organisation"
    )
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="representations", verbose_name="personne"
    )
    kind = models.CharField("qualité", max_length=10, choices=Kind, default=Kind.HOLDER)
    decision = models.CharField(
        "désigné par", max_length=200, blank=True, help_text="La lettre ou la décision, et sa date."
    )

    updated_at = models.DateTimeField("modifié le", auto_now=True)

    # Annotations of services.get_unexpired_terms().
    is_authorised: bool
    was_member: bool

    objects: ClassVar = RepresentativeQuerySet.as_manager()

    class Meta:
        verbose_name = "représentant"
        verbose_name_plural = "représentants"
        ordering = ["kind", "-start_on", "id"]
        constraints = [
            end_after_start_constraint("representative_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["organisation"],
                condition=Q(kind="holder", end_on__isnull=True),
                name="representative_one_open_holder",
                violation_error_message="Cette organisation a déjà un représentant titulaire.",
            ),
            models.UniqueConstraint(
                fields=["organisation", "person"],
                condition=Q(end_on__isnull=True),
                name="representative_open_once",
                violation_error_message="Cette personne représente déjà cette organisation.",
            ),
        ]
        indexes = [models.Index(fields=["person", "end_on"])]

    def __str__(self) -> str:
        return f"{self.person}, {self.get_kind_display().lower()} pour {self.organisation}"

    @property
    def term(self) -> Term:
        """This row as a Term, for the rules of association.records.terms."""
        return Term(self.person_id, self.kind, self.start_on, self.end_on, self.pk)

    def get_backoffice_url(self) -> str:
        return f"{self.organisation.get_backoffice_url()}#onglet-en-cours"
