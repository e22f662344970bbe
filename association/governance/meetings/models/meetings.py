"""Meetings of a body, their agenda and its documents, and the usual agenda of each body."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from typing import TYPE_CHECKING, ClassVar

from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models import F, Q
from django.db.models.fields.files import FieldFile
from django.urls import reverse
from django.utils import timezone

from association.governance.bodies.models.bodies import Body
from association.governance.bodies.models.statutes import DecisionRule, RuleSet
from association.governance.meetings.rules.meetings import MAX_EARLY_OPENING, ItemKind, MeetingState
from association.governance.querysets import AgendaItemQuerySet, MeetingQuerySet
from association.meetings.models import BaseMeeting
from cms.backoffice.soft_deletion import NotRemovedManager, SoftDeletable
from cms.core.account_field import account_field
from cms.storage.private_storage import private_storage

if TYPE_CHECKING:
    from association.membership.models import College

MINUTES_KIND = "governance.minutes"


@dataclass(frozen=True)
class Signers:
    """The names of those who sign the minutes. A name is empty if nobody had the role."""

    chair: str
    secretary: str


class Meeting(BaseMeeting):
    """A meeting of a body. Its agenda may have an ordinary part and an extraordinary part.

    Its state changes only through the actions in rules/meetings.py. `rule_set` follows its date while it is a
    draft. It is fixed by the convocation, and a second call keeps that of the first.
    """

    State = MeetingState
    noun = "séance"
    calendar_uid_prefix = "seance"

    class Caller(models.TextChoices):
        PRESIDENT = "president", "La présidence"
        BOARD = "board", "Le conseil d’administration"
        MEMBERS = "members", "Des membres de l’instance"

    body = models.ForeignKey(Body, models.PROTECT, related_name="meetings", verbose_name="instance")
    #: The members vote from `convened_at` until `ends_at` and do not meet. Its `day` is the last day to vote.
    is_consultation = models.BooleanField("consultation écrite", default=False, editable=False)
    called_by = models.CharField("convoquée par", max_length=10, choices=Caller, default=Caller.PRESIDENT)
    requester_count = models.PositiveSmallIntegerField(
        "nombre de membres demandeurs",
        default=0,
        help_text="Si la séance est convoquée à la demande de membres.",
    )
    rule_set = models.ForeignKey(
        RuleSet,
        models.PROTECT,
        related_name="meetings",
        verbose_name="règles appliquées",
        editable=False,
    )
    state = models.CharField(
        "statut", max_length=12, choices=MeetingState, default=MeetingState.DRAFT, editable=False
    )
    convocation_note = models.TextField(
        "message d’accompagnement", max_length=1000, blank=True, editable=False
    )
    #: The name and the office under the letter of convocation, as it was sent.
    signer_name = models.CharField("signataire de la convocation", max_length=150, blank=True, editable=False)
    signer_office = models.CharField("qualité du signataire", max_length=100, blank=True, editable=False)
    #: Why the convocation was sent with less notice than the statutes ask for. The minutes print it.
    short_notice_reason = models.CharField("motif de l’urgence", max_length=300, blank=True, editable=False)
    #: How the members were convened, if Maillage sent nothing. It follows « envoyée le… » in the minutes.
    outside_convocation = models.CharField(
        "convoquée hors du site", max_length=100, blank=True, editable=False
    )
    #: What changed after the convocation (roll, rules, deadline), as the paragraphs that the minutes print.
    later_changes = models.TextField("changements depuis la convocation", blank=True, editable=False)
    #: For a second call, the earlier meeting that had no quorum.
    first_call = models.ForeignKey(
        "self",
        models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="second_calls",
        verbose_name="première convocation",
    )
    #: For a board that met without a convocation to elect its officers, the assembly that elected it.
    after_assembly = models.ForeignKey(
        "self",
        models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="board_meetings",
        verbose_name="tenue à l’issue de",
    )
    #: Set when the meeting moves to another day after the convocation. Earlier answers no longer count.
    answers_reset_at = models.DateTimeField("réponses redemandées le", null=True, blank=True, editable=False)
    opened_at = models.DateTimeField("ouverte à", null=True, blank=True, editable=False)
    #: The [person ID, office] pairs when it opened, which later elections do not alter.
    opening_offices = models.JSONField("fonctions à l’ouverture", null=True, blank=True, editable=False)
    closed_at = models.DateTimeField("levée à", null=True, blank=True, editable=False)
    current_item = models.ForeignKey(
        "AgendaItem",
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="+",
        verbose_name="point en cours",
    )
    #: Whether it was closed for lack of a quorum. Its minutes are then a record of non-quorum.
    without_quorum = models.BooleanField("sans quorum", default=False, editable=False)
    #: Whether it was held without Maillage. Only its signed minutes then say who came and what was decided.
    is_recorded_afterwards = models.BooleanField("enregistrée après coup", default=False, editable=False)
    #: Who presides over a consultation, and so breaks a tie and signs. It is fixed with the roll.
    president = models.ForeignKey(
        "people.Person",
        models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="presided_consultations",
        verbose_name="présidence de la consultation",
    )
    #: The chair and the secretary of the meeting, who sign the minutes.
    chair = models.CharField("présidence de séance", max_length=150, blank=True, editable=False)
    secretary = models.CharField("secrétariat de séance", max_length=150, blank=True, editable=False)
    #: The file that awaits its signatures. With the last one, or in the register, it is an issued document.
    pending_minutes = models.FileField(
        "procès-verbal à signer",
        upload_to="governance/minutes/",
        storage=private_storage,
        blank=True,
        editable=False,
    )
    #: It increases when signed minutes are corrected. Their issued document has the same version.
    minutes_version = models.PositiveSmallIntegerField("version du procès-verbal", default=1, editable=False)
    #: The hash of the text that `minutes` was generated from.
    minutes_hash = models.CharField(max_length=64, blank=True, editable=False)
    #: The hash of the content of `minutes` once that file is signed, online or on paper. Otherwise empty.
    signed_hash = models.CharField(max_length=64, blank=True, editable=False)
    #: When the text of the minutes last changed.
    minutes_drafted_at = models.DateTimeField(
        "procès-verbal établi le", null=True, blank=True, editable=False
    )
    minutes_sent_at = models.DateTimeField("procès-verbal envoyé le", null=True, blank=True, editable=False)
    #: A vote sets it before the state becomes APPROVED, which waits for the signatures.
    minutes_approved_on = models.DateField("procès-verbal approuvé le", null=True, blank=True, editable=False)
    created_at = models.DateTimeField("préparée le", auto_now_add=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    #: All the colleges, cached by the quorum services.
    _colleges: list[College]
    #: Annotated by `with_lacking_quorum()`.
    lacked_quorum: bool
    called_again: bool

    objects = MeetingQuerySet.as_manager()

    class Meta:
        verbose_name = "séance"
        verbose_name_plural = "séances"
        ordering = ["-starts_at", "-id"]
        permissions = [("run_meeting", "Tenir séance")]
        constraints = [
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="meeting_ends_after_it_starts",
                violation_error_message="L’heure de fin doit être postérieure à l’heure de début.",
            ),
            models.UniqueConstraint(
                fields=["first_call"],
                condition=~Q(state="cancelled"),
                name="meeting_called_again_once",
                violation_error_message="La seconde séance est déjà préparée.",
            ),
        ]
        indexes = [models.Index(fields=["body", "state", "starts_at"])]

    def __str__(self) -> str:
        return self.title

    @property
    def calendar_summary(self) -> str:
        return f"{self.body.short_name} : {self.title}"

    @property
    def calendar_description(self) -> str:
        return "\n".join(f"– {item.title}" for item in self.items.all())

    @property
    def check_in_opens_at(self) -> datetime:
        """Return the time from which people can check in and the meeting can be opened."""
        return self.starts_at - MAX_EARLY_OPENING

    @property
    def roll_day(self) -> date:
        """Return the day whose members and representatives apply: today while a consultation runs."""
        return min(self.day, timezone.localdate()) if self.is_consultation else self.day

    @property
    def state_label(self) -> str:
        """Return the label of the state. A consultation is not said to be convened."""
        is_consulting = self.is_consultation and self.state == MeetingState.CONVENED
        return "Consultation en cours" if is_consulting else self.get_state_display()

    @property
    def takes_written_votes(self) -> bool:
        """Return whether it is a written consultation, or the statutes let members vote ahead of it."""
        return self.is_consultation or self.rule_set.advance_voting

    @property
    def is_past_end_time(self) -> bool:
        """Return whether the scheduled end has passed, whatever the state of the meeting."""
        return self.ends_at <= timezone.now()

    @property
    def is_opened_afterwards(self) -> bool:
        """Return whether it was opened after it was held: its times are then those of the data entry."""
        if self.outside_convocation and self.opened_at:
            return self.opened_at > self.ends_at
        return bool(self.opened_at and timezone.localdate(self.opened_at) > timezone.localdate(self.ends_at))

    @property
    def is_second_call(self) -> bool:
        return self.first_call_id is not None

    @property
    def second_call(self) -> Meeting | None:
        """Return the meeting called because this one had no quorum, or None. Cancelled ones are ignored."""
        return self.second_calls.exclude(state=MeetingState.CANCELLED).first()

    def get_signers(self) -> Signers:
        """Return the names of the chair and the secretary: as corrected, or else the last in each role."""
        last = {officer.role: officer.name for officer in self.officers.all()}
        return Signers(
            chair=self.chair or last.get("chair", ""),
            secretary=self.secretary or last.get("secretary", ""),
        )

    def get_online_signatures(self) -> list:
        """Return the Approvals that hold the electronic signatures of the minutes, the chair's first."""
        signatures = [row for row in self.approvals.all() if row.is_signature and row.approved_at]
        return sorted(signatures, key=lambda signature: signature.subject)

    def get_unsigned_subjects(self) -> list[str]:
        """Return the signatures that the minutes still lack, as values of `Approval.Subject`.

        Minutes that were signed on paper, or signed and then issued, lack none.
        """
        signed = [signature.subject for signature in self.get_online_signatures()]
        if self.signed_hash and not (signed and self.pending_minutes):
            return []
        expected = ["minutes", "secretary"] if self.get_signers().secretary else ["minutes"]
        return [subject for subject in expected if subject not in signed]

    @property
    def has_all_signatures(self) -> bool:
        return bool(self.signed_hash) and not self.get_unsigned_subjects()

    @property
    def has_minutes(self) -> bool:
        """Whether the minutes have a file. Unlike `minutes`, this makes no query."""
        return bool(self.pending_minutes or self.signed_hash) or self.state == MeetingState.APPROVED

    @property
    def minutes(self) -> FieldFile | None:
        """The current file of the minutes: the one that awaits signatures, or else the last issued."""
        if self.pending_minutes:
            return self.pending_minutes
        issued = [document for document in self.issued_documents.all() if document.kind == MINUTES_KIND]
        return issued[-1].file if issued else None

    @property
    def has_released_minutes(self) -> bool:
        """Whether members may read the minutes: they are sent, approved, or signed by every signer."""
        if not self.has_minutes:
            return False
        return bool(self.minutes_sent_at or self.minutes_approved_on) or self.has_all_signatures

    def get_backoffice_url(self) -> str:
        return reverse("meeting:inspect", args=[self.pk])

    def get_run_url(self) -> str:
        """Return the URL of « Tenir la séance »: the console for an assembly, one page for other bodies."""
        return reverse("console:console" if self.body.is_assembly else "console:short", args=[self.pk])


#: Descending regime codes give the order ordinary, extraordinary, dissolution.
AGENDA_ORDERING = ("-regime", "order", "id")


class AgendaLine(models.Model):
    """The fields shared by the agenda items of a meeting and those of a body's usual agenda."""

    regime = models.CharField(
        "partie",
        max_length=15,
        choices=DecisionRule.Regime,
        default=DecisionRule.Regime.ORDINARY,
        help_text="Détermine le quorum et la majorité applicables à ce point.",
    )
    order = models.PositiveSmallIntegerField("ordre", default=0)
    title = models.CharField("point", max_length=200)
    kind = models.CharField("nature", max_length=12, choices=ItemKind, default=ItemKind.INFORMATION)
    minutes = models.PositiveSmallIntegerField("durée, en minutes", default=10)
    expects_documents = models.BooleanField(
        "documents à joindre",
        default=False,
        help_text="La convocation est signalée comme incomplète tant qu’ils ne sont pas joints.",
    )

    class Meta:
        abstract = True

    def __str__(self) -> str:
        return self.title


class UsualItem(AgendaLine):
    """An item of a body's usual agenda, which is copied into each new meeting."""

    body = models.ForeignKey(Body, models.CASCADE, related_name="usual_items", verbose_name="instance")

    class Meta:
        verbose_name = "point habituel"
        verbose_name_plural = "points habituels"
        ordering = ["body", *AGENDA_ORDERING]


class AgendaItem(AgendaLine, SoftDeletable):
    """An item on the agenda of a meeting, with the summary of its discussion."""

    class Audience(models.TextChoices):
        EVERYONE = "everyone", "Public"
        BODY = "body", "Membres de l’instance"
        CONFIDENTIAL = "confidential", "Confidentiel, en séance seulement"

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="items", verbose_name="séance")
    audience = models.CharField("confidentialité", max_length=12, choices=Audience, default=Audience.BODY)
    opened_at = models.DateTimeField("abordé à", null=True, blank=True, editable=False)
    #: The summary for the minutes. For the patients' slot, it says who spoke, or that nobody asked to.
    notes = models.TextField(
        "résumé des débats", blank=True, help_text="N’indiquez aucune donnée de patient."
    )

    #: Annotated by `with_document_count()`.
    document_count: int

    objects: ClassVar = NotRemovedManager.from_queryset(AgendaItemQuerySet)()

    class Meta:
        default_manager_name = "objects"
        verbose_name = "point de l’ordre du jour"
        verbose_name_plural = "points de l’ordre du jour"
        ordering = ["meeting", *AGENDA_ORDERING]

    @property
    def is_confidential(self) -> bool:
        return self.audience == self.Audience.CONFIDENTIAL

    def get_election_url(self) -> str:
        """Return the URL of the screen that prepares and changes the election of this item."""
        return reverse("meeting:election", args=[self.meeting_id], query={"point": self.pk})


class AgendaDocument(SoftDeletable):
    """A document attached to an agenda item, available through the convocation link and in Mon espace."""

    item = models.ForeignKey(AgendaItem, models.CASCADE, related_name="documents", verbose_name="point")
    title = models.CharField("titre", max_length=150)
    file = models.FileField("fichier", upload_to="governance/documents/", storage=private_storage)
    #: The earlier meeting whose minutes this document copies, if it was attached automatically.
    source_meeting = models.ForeignKey(
        Meeting, models.SET_NULL, null=True, blank=True, editable=False, related_name="+"
    )
    uploaded_by = account_field(verbose_name=None)
    uploaded_at = models.DateTimeField("joint le", auto_now_add=True)

    class Meta:
        default_manager_name = "objects"
        verbose_name = "document de séance"
        verbose_name_plural = "documents de séance"
        ordering = ["item", "id"]

    def __str__(self) -> str:
        return self.title

    @property
    def is_added_after_convocation(self) -> bool:
        """Return whether it was uploaded after the convocation, which therefore does not list it."""
        convened_at = self.item.meeting.convened_at
        return convened_at is not None and self.uploaded_at > convened_at
