"""The president's approval of an agenda, and the chair's electronic signature of the minutes."""

from django.db import models

from association.governance.meetings.models.meetings import Meeting
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.french import add_article, french_date, french_time


class Approval(models.Model):
    """A request to approve the agenda of a meeting or to sign its minutes, with the answer.

    The signature is a simple electronic signature (eIDAS regulation, article 3): the signer is identified by
    a personal link.
    """

    class Subject(models.TextChoices):
        AGENDA = "agenda", "Ordre du jour"
        MINUTES = "minutes", "Procès-verbal"

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="approvals", verbose_name="séance")
    subject = models.CharField("objet", max_length=7, choices=Subject)
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="governance_approvals", verbose_name="personne"
    )
    requested_by = account_field(verbose_name=None)
    requested_at = models.DateTimeField("demandé le")
    approved_at = models.DateTimeField("validé ou signé le", null=True, blank=True)
    #: The person's name when they approved, which later changes to their record do not alter.
    name = models.CharField("nom", max_length=150, blank=True)
    #: The hash of what the person approved.
    content_hash = models.CharField(max_length=64, blank=True)
    comment = models.TextField("modification demandée", max_length=2000, blank=True)

    class Meta:
        verbose_name = "validation par la présidence"
        verbose_name_plural = "validations par la présidence"
        ordering = ["requested_at", "id"]
        constraints = [models.UniqueConstraint(fields=["meeting", "subject"], name="approval_once_a_subject")]

    def __str__(self):
        return f"{self.get_subject_display()} à {'signer' if self.is_signature else 'valider'}"

    @property
    def is_signature(self) -> bool:
        return self.subject == self.Subject.MINUTES

    @property
    def statement(self) -> str:
        """Return « Signé électroniquement par Anne Martin le 3 mai 2027 à 9 h », or "" until approved."""
        if self.approved_at is None:
            return ""
        verb = "Signé électroniquement" if self.is_signature else "Validé"
        when = f"le {french_date(self.approved_at)} à {french_time(self.approved_at)}"
        return f"{verb} par {add_article(self.name)} {when}"
