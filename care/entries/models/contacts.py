"""The coordination centres (3C) and directory contacts that maintain the entries of a facility."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.dated import Dated, end_after_start_constraint, ends_after_q

#: The code of the organisation type of coordination centres (3C).
CENTRE_TYPE_CODE = "3c"


class CentreAttachment(Dated):
    """A period during which a facility belongs to a coordination centre (3C).

    A facility belongs to one centre at a time (INCa, organisation of the 3C). PostgreSQL also rejects
    overlapping periods, whatever code writes them.
    """

    facility = models.ForeignKey(
        Organisation, models.PROTECT, related_name="centre_attachments", verbose_name="établissement"
    )
    centre = models.ForeignKey(
        Organisation, models.PROTECT, related_name="attached_facilities", verbose_name="3C"
    )

    class Meta:
        verbose_name = "rattachement à un 3C"
        verbose_name_plural = "rattachements aux 3C"
        ordering = ["-start_on", "pk"]
        constraints = [
            end_after_start_constraint("centre_attachment_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["facility"],
                condition=Q(end_on__isnull=True),
                name="centre_attachment_one_open",
                violation_error_message="Un établissement ne peut être rattaché qu’à un seul 3C à la fois.",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.facility}, {self.centre}"

    def clean(self) -> None:
        if (
            self.centre_id
            and not Organisation.objects.filter(pk=self.centre_id, type__code=CENTRE_TYPE_CODE).exists()
        ):
            raise ValidationError({"centre": "Cette organisation n’a pas le type « 3C » sur sa fiche."})
        if not (self.facility_id and self.start_on):
            return
        others = CentreAttachment.objects.filter(facility=self.facility_id).exclude(pk=self.pk)
        not_ended = others.filter(ends_after_q(self.start_on))
        if other := not_ended.filter(start_on__lt=self.end_on or date.max).first():
            raise ValidationError(
                f"À ces dates, cet établissement est déjà rattaché à « {other.centre} » : "
                "mettez d’abord fin à ce rattachement."
            )


class DirectoryContact(Dated):
    """A directory contact, who maintains the entries of a 3C or a facility in Mon espace.

    The representatives of the organisation have the same access.
    """

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="directory_contacts", verbose_name="3C ou établissement"
    )
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="directory_contact_roles", verbose_name="personne"
    )

    class Meta:
        verbose_name = "secrétaire de RCP"
        verbose_name_plural = "secrétaires de RCP"
        ordering = ["-start_on", "pk"]
        constraints = [end_after_start_constraint("directory_contact_ends_after_it_starts")]

    def __str__(self) -> str:
        return f"{self.person}, pour {self.organisation}"

    def clean(self) -> None:
        super().clean()
        is_new = (
            self.person_id and not DirectoryContact.objects.filter(pk=self.pk, person=self.person_id).exists()
        )
        if is_new and self.person.may_be_impostor:
            raise ValidationError({"person": self.person.unverified_identity_message})
