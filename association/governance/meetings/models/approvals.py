"""The president's approval of an agenda, the signatures of the minutes, and their replaced versions."""

from django.db import models

from association.governance.meetings.models.meetings import Meeting
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.french import add_article, french_date, french_time
from cms.requests.models import DatedRequest


class Approval(DatedRequest):
    """A request to approve the agenda of a meeting or to sign its minutes, with the answer.

    The signature is a simple electronic signature (eIDAS regulation, article 3): the signer is identified by
    a personal link or, for a secretary who is an employee, by their account.
    """

    class Subject(models.TextChoices):
        AGENDA = "agenda", "Ordre du jour"
        MINUTES = "minutes", "Procès-verbal"
        SECRETARY = "secretary", "Procès-verbal"

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="approvals", verbose_name="séance")
    subject = models.CharField("objet", max_length=9, choices=Subject)
    #: None for an employee who signed as secretary, from the back office.
    person = models.ForeignKey(
        Person,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="governance_approvals",
        verbose_name="personne",
    )
    requested_by = account_field(verbose_name=None)
    #: The time that the minutes and the register print. `answered_at` is also set by a request for changes,
    #: and the services of `cms.requests` may clear it.
    approved_at = models.DateTimeField("validé ou signé le", null=True, blank=True)
    #: The person's name when they approved, which later changes to their record do not alter.
    name = models.CharField("nom", max_length=150, blank=True)
    #: The hash of what the person was sent, then of what they approved.
    content_hash = models.CharField(max_length=64, blank=True)
    comment = models.TextField("modification demandée", max_length=2000, blank=True)

    class Meta:
        verbose_name = "validation par la présidence"
        verbose_name_plural = "validations par la présidence"
        ordering = ["asked_on", "id"]
        constraints = [models.UniqueConstraint(fields=["meeting", "subject"], name="approval_once_a_subject")]

    def __str__(self) -> str:
        return f"{self.get_subject_display()} à {'signer' if self.is_signature else 'valider'}"

    @property
    def is_signature(self) -> bool:
        return self.subject != self.Subject.AGENDA

    @property
    def outcome(self) -> str:
        if self.approved_at:
            return "Signé" if self.is_signature else "Validé"
        if self.comment:
            return "Modification demandée"
        return "À signer" if self.is_signature else "À valider"

    @property
    def statement(self) -> str:
        """Return « Signé électroniquement par Anne Martin le 3 mai 2027 à 9 h », or "" until approved."""
        if self.approved_at is None:
            return ""
        verb = "Signé électroniquement" if self.is_signature else "Validé"
        when = f"le {french_date(self.approved_at)} à {french_time(self.approved_at)}"
        return f"{verb} par {add_article(self.name)} {when}"


class ReplacedMinutes(models.Model):
    """When and why a signed version of the minutes was corrected. Its file is an issued document."""

    meeting = models.ForeignKey(
        Meeting, models.CASCADE, related_name="replaced_minutes", verbose_name="séance"
    )
    version = models.PositiveSmallIntegerField("version")
    reason = models.TextField("motif")
    replaced_at = models.DateTimeField("remplacé le", auto_now_add=True)

    class Meta:
        verbose_name = "procès-verbal remplacé"
        verbose_name_plural = "procès-verbaux remplacés"
        ordering = ["meeting", "id"]

    def __str__(self) -> str:
        return f"Version {self.version}"

    @property
    def statement(self) -> str:
        """Return the sentences that tell the holders of this version that it was corrected."""
        return (
            f"La version {self.version}, signée, a été rectifiée le {french_date(self.replaced_at)} "
            f"({self.reason}). Ses copies et ses extraits ne font plus foi."
        )
