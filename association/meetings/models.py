"""The abstract model of a meeting."""

from datetime import date

from django.db import models
from django.utils import timezone

from cms.core.account_field import account_field


class BaseMeeting(models.Model):
    """When and where a meeting is held, and what its invitees have been sent.

    A subclass has a `state` and its `State` choices, which include DRAFT and CANCELLED. For the calendar file
    it has `calendar_uid_prefix`, `calendar_summary` and `calendar_description`.
    """

    #: The feminine noun that messages use for this kind of meeting.
    noun: str
    #: Whether it is a written consultation, which has a last day instead of times and a place.
    is_written = False

    class Mode(models.TextChoices):
        ON_SITE = "on_site", "Sur place"
        REMOTE = "remote", "À distance"
        MIXED = "mixed", "Sur place et à distance"

    title = models.CharField("objet", max_length=150)
    starts_at = models.DateTimeField("début")
    ends_at = models.DateTimeField("fin")
    mode = models.CharField("modalité", max_length=8, choices=Mode, default=Mode.ON_SITE)
    place = models.CharField("lieu", max_length=200, blank=True)
    link = models.URLField("lien de visioconférence", blank=True)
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
    def day(self) -> date:
        """The day on which the meeting starts, in the network's time zone."""
        return timezone.localdate(self.starts_at)
