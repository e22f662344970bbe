"""The abstract model of a meeting, and the polls that find its date."""

from datetime import date, datetime
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils import timezone

from association.meetings.schedule import Slot
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.requests.models import DatedRequest


class BaseMeeting(models.Model):
    """When and where a meeting is held, and what its invitees have been sent.

    A subclass has a `state` and its `State` choices, which include DRAFT and CANCELLED. For the calendar file
    it has `calendar_uid_prefix`, `calendar_summary` and `calendar_description`.
    """

    #: The feminine noun that messages use for this kind of meeting.
    noun: str
    #: Whether it is a written consultation, which has a last day instead of times and a place.
    is_consultation = False

    class Mode(models.TextChoices):
        ON_SITE = "on_site", "Sur place"
        REMOTE = "remote", "À distance"
        MIXED = "mixed", "Sur place et à distance"

    title = models.CharField("objet", max_length=150)
    starts_at = models.DateTimeField("début")
    ends_at = models.DateTimeField("fin")
    mode = models.CharField("modalité", max_length=8, choices=Mode, default=Mode.ON_SITE)
    place = models.CharField("lieu", max_length=200, blank=True)
    link = models.URLField("lien de visioconférence", max_length=MAX_URL_LENGTH, blank=True)
    cancellation_reason = models.CharField("motif d’annulation", max_length=300, blank=True, editable=False)
    #: The revision of the calendar file (RFC 5545 §3.8.7.4). It grows with each change that is announced.
    sequence = models.PositiveIntegerField(default=0, editable=False)
    convened_at = models.DateTimeField("convoquée le", null=True, blank=True, editable=False)
    reminded_on = models.DateField("relancée le", null=True, blank=True, editable=False)
    created_by = account_field(verbose_name=None)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        abstract = True

    @property
    def is_remote(self) -> bool:
        """Whether somebody may attend from elsewhere, at a set time."""
        return not self.is_consultation and (self.mode != self.Mode.ON_SITE or bool(self.link))

    @property
    def day(self) -> date:
        """The day on which the meeting starts, in the network's time zone."""
        return timezone.localdate(self.starts_at)


class DatePoll(models.Model):
    """The dates proposed for a meeting. A poll is deleted once a date is chosen or all have passed."""

    title = models.CharField("objet", max_length=150)
    owner_name = models.CharField("groupe ou instance", max_length=200)
    #: A list of [start, end] in ISO format, soonest first.
    dates = models.JSONField("dates proposées")
    expires_at = models.DateTimeField("dernière date proposée")

    class Meta:
        verbose_name = "sondage de dates"
        verbose_name_plural = "sondages de dates"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.title} – {self.owner_name}"

    @property
    def slots(self) -> list[Slot]:
        return [Slot(*map(datetime.fromisoformat, pair)) for pair in self.dates]

    @slots.setter
    def slots(self, slots: list[Slot]) -> None:
        self.dates = [[moment.isoformat() for moment in slot] for slot in sorted(slots)]
        self.expires_at = max(slots).starts_at

    @staticmethod
    def get_owner_fields() -> list[str]:
        return [str(model._meta.model_name) for model in DatePollOwner.__subclasses__()]

    @property
    def owner(self) -> Any:
        """The group or the body that asks, or None if it has been deleted."""
        return next(filter(None, (getattr(self, name, None) for name in self.get_owner_fields())), None)

    def get_backoffice_url(self) -> str:
        return reverse(self.owner.poll_url_name, args=[self.owner.pk]) if self.owner else ""


class DatePollInvitee(DatedRequest):
    """A person who is asked which dates of a poll suit them."""

    class Answer(models.TextChoices):
        YES = "yes", "Oui"
        IF_NEEDED = "if_needed", "Si besoin"
        NO = "no", "Non"

    poll = models.ForeignKey(DatePoll, models.CASCADE, related_name="invitees", verbose_name="sondage")
    person = models.ForeignKey("people.Person", models.CASCADE, related_name="+", verbose_name="personne")
    #: {Slot.key: Answer}. A « Non » to a withdrawn date stays, and counts again if it comes back.
    answers = models.JSONField("réponses", default=dict, blank=True)

    class Meta:
        verbose_name = "réponse à un sondage de dates"
        verbose_name_plural = "réponses à un sondage de dates"
        ordering = ["person__search_text", "id"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["poll", "person"], name="invitee_once_per_date_poll")]

    def __str__(self) -> str:
        return f"{self.person} – {self.poll}"

    @property
    def covers_every_date(self) -> bool:
        return all(slot.key in self.answers for slot in self.poll.slots)


class DatePollOwner(models.Model):
    """A group or a governing body, which runs one date poll at a time."""

    #: The permission with which staff run its polls, and the name of the page where they do.
    poll_permission: str
    poll_url_name: str

    date_poll = models.OneToOneField(
        DatePoll,
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="%(class)s",
        verbose_name="sondage de dates",
    )

    class Meta:
        abstract = True

    def get_polled_members(self) -> models.QuerySet:
        """Return the roles or the mandates whose people a poll asks today."""
        raise NotImplementedError

    @staticmethod
    def get_polled_terms(poll: models.OuterRef) -> models.QuerySet:
        """Return all the roles or mandates of a poll's owner. Whoever still has one may go on answering."""
        raise NotImplementedError
