"""Meetings of a group: date and place, invitations, answers, attendance."""

from typing import Self

from django.conf import settings
from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from association.groups.models.groups import WorkingGroup
from association.groups.models.roles import GroupRole
from association.groups.querysets import GroupMeetingQuerySet, InviteeQuerySet
from association.groups.rules.meetings import ANSWERS_BY_MODE
from association.meetings.models import BaseMeeting
from association.organisations.models import Organisation
from association.people.models import Person
from cms.storage.private_storage import private_storage


class GroupMeeting(BaseMeeting):
    """A meeting of a working group. No e-mail is sent until it is convened."""

    noun = "réunion"
    calendar_uid_prefix = "reunion"

    class State(models.TextChoices):
        DRAFT = "draft", "En préparation"
        CONVENED = "convened", "Convoquée"
        HELD = "held", "Tenue"
        CANCELLED = "cancelled", "Annulée"

    group = models.ForeignKey(WorkingGroup, models.PROTECT, related_name="meetings", verbose_name="groupe")
    mode = models.CharField(
        "modalité", max_length=8, choices=BaseMeeting.Mode, default=BaseMeeting.Mode.MIXED
    )
    agenda = models.TextField("ordre du jour", blank=True, help_text="Un point par ligne.")
    state = models.CharField("statut", max_length=10, choices=State, default=State.DRAFT, editable=False)
    summary = models.TextField(
        "compte rendu", blank=True, help_text="Résumé des débats. N’indiquez aucune donnée de patient."
    )
    #: The file that a lead saved without publishing it, under its own name. No URL serves it.
    draft_minutes = models.FileField(
        "compte rendu non publié",
        upload_to="minutes/drafts/",
        storage=private_storage,
        max_length=255,
        blank=True,
        editable=False,
    )
    minutes_published_at = models.DateTimeField(
        "compte rendu publié le", null=True, blank=True, editable=False
    )
    #: The version of the last issued document, which lists read here. It is 0 until one is published.
    minutes_version = models.PositiveSmallIntegerField("version", default=0, editable=False)
    #: True when the content (attendance, decisions…) has changed since the minutes were published, so that a
    #: corrected version is needed.
    has_outdated_minutes = models.BooleanField("compte rendu à corriger", default=False, editable=False)
    #: True when the minutes are somebody's own file, which does not follow the attendance or the notes.
    has_uploaded_minutes = models.BooleanField("compte rendu déposé", default=False, editable=False)
    #: Set only after a silent correction: when the last version that the digest announces was published.
    announced_minutes_published_at = models.DateTimeField(
        "version annoncée publiée le", null=True, blank=True, editable=False
    )
    created_at = models.DateTimeField("créée le", auto_now_add=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    objects = GroupMeetingQuerySet.as_manager()

    class Meta:
        verbose_name = "réunion de groupe"
        verbose_name_plural = "réunions de groupe"
        ordering = ["-starts_at", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="group_meeting_ends_after_it_starts",
                violation_error_message="L’heure de fin doit être postérieure à l’heure de début.",
            )
        ]
        indexes = [models.Index(fields=["group", "state", "starts_at"])]

    def __str__(self) -> str:
        return f"{self.title} – {self.group}"

    @property
    def calendar_summary(self) -> str:
        return f"{self.group} : {self.title}"

    @property
    def calendar_description(self) -> str:
        page_url = settings.SITE_URL + reverse("espace_meeting", args=[self.group.slug, self.pk])
        parts = [
            self.agenda.strip(),
            f"Visioconférence : {self.link}" if self.link else "",
            f"La réunion dans Mon espace : {page_url}",
        ]
        return "\n\n".join(part for part in parts if part)

    @property
    def answer_choices(self) -> list[tuple[str, str]]:
        """The (value, label) of the answers that an invitee may give."""
        return [(value, Invitee.Answer(value).label) for value in ANSWERS_BY_MODE[self.mode]]

    @property
    def is_announced(self) -> bool:
        """Whether the meeting was convened or held. Otherwise, other members than the leads cannot see it."""
        return self.convened_at is not None or self.state == self.State.HELD

    @property
    def is_awaited(self) -> bool:
        """Whether the meeting is convened and has not started."""
        return self.state == self.State.CONVENED and self.starts_at > timezone.now()

    @property
    def is_awaiting_minutes(self) -> bool:
        return self.state == self.State.HELD and not self.has_minutes

    @property
    def has_minutes(self) -> bool:
        return self.minutes_version > 0


class Invitee(models.Model):
    """A person on the list of a meeting, with their answer and their attendance.

    The role and the organisation are those of the day of the meeting. A person who attends without an
    invitation also has a row, with no `invited_at`.
    """

    class Answer(models.TextChoices):
        ON_SITE = "on_site", "Je viens"
        REMOTE = "remote", "Je participe à distance"
        NO = "no", "Je ne peux pas"

    class Presence(models.TextChoices):
        ON_SITE = "on_site", "Sur place"
        REMOTE = "remote", "À distance"
        EXCUSED = "excused", "Excusé"
        ABSENT = "absent", "Absent"

        @classmethod
        def present(cls) -> frozenset[Self]:
            return frozenset({cls.ON_SITE, cls.REMOTE})

    meeting = models.ForeignKey(GroupMeeting, models.CASCADE, related_name="invitees", verbose_name="réunion")
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="group_invitations", verbose_name="personne"
    )
    role = models.CharField("rôle", max_length=10, choices=GroupRole.Role)
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="organisation"
    )
    invited_at = models.DateTimeField("invité le", null=True, blank=True, editable=False)
    answer = models.CharField("réponse", max_length=8, choices=Answer, blank=True)
    answered_at = models.DateTimeField("répondu le", null=True, blank=True, editable=False)
    presence = models.CharField("présence", max_length=8, choices=Presence, blank=True)

    objects = InviteeQuerySet.as_manager()

    class Meta:
        verbose_name = "personne invitée à une réunion"
        verbose_name_plural = "personnes invitées à une réunion"
        ordering = ["person__search_text", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["meeting", "person"],
                name="invitee_once_per_meeting",
                violation_error_message="Cette personne est déjà dans la liste.",
            )
        ]
        indexes = [models.Index(fields=["person", "presence"])]

    def __str__(self) -> str:
        return f"{self.person} – {self.meeting}"
