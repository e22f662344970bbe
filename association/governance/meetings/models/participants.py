"""Participants of a meeting: who is convened, their answers, proxies and attendance."""

from dataclasses import dataclass

from django.db import models
from django.db.models import F, Q

from association.governance.bodies.models.bodies import Seat
from association.governance.bodies.models.statutes import DecisionRule
from association.governance.meetings.models.meetings import AgendaItem, Meeting
from association.governance.querysets import AnswerQuerySet, ParticipantQuerySet
from association.membership.models import College
from association.organisations.models import Organisation
from association.people.models import Person
from association.records.names import normalize_for_search
from cms.core.account_field import account_field

#: Headings for the participants who belong to no college, in lists grouped by college.
EX_OFFICIO = "Sièges de droit"
GUESTS = "Invités, sans droit de vote"


@dataclass(frozen=True)
class Delegate:
    """Somebody who attends one meeting for a member, and who has no record in the address book."""

    name: str
    function: str = ""
    email: str = ""

    def __str__(self) -> str:
        return f"{self.name} ({self.function})" if self.function else self.name

    def is_named(self, name: str) -> bool:
        """Return whether this is the delegate's name, whatever its case and accents."""
        return normalize_for_search(name) == normalize_for_search(self.name)


class Participant(models.Model):
    """An entry of a meeting's roll: an organisation (general assembly), a seat (other bodies) or a guest.

    A person with several seats has one entry. The roll is fixed by the convocation, and then changes only by
    a decision of the staff (services/roll_updates.py). The successor in a seat gets an entry of their own, so
    that what each holder did stays in their name. A member who moves to another seat keeps theirs.
    """

    #: The `no_vote_reason` of a participant whose only reason is that it was taken off the roll.
    REMOVED = "Ne siège plus à ce titre."

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="participants", verbose_name="séance")
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="organisation"
    )
    seat = models.ForeignKey(
        Seat, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="siège"
    )
    college = models.ForeignKey(
        College, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="collège"
    )
    #: The holder who is convened. None if the member has no representative.
    person = models.ForeignKey(
        Person, models.PROTECT, null=True, blank=True, related_name="convocations", verbose_name="titulaire"
    )
    is_guest = models.BooleanField("invité, sans droit de vote", default=False)
    vote_weight = models.PositiveSmallIntegerField("voix", default=1, help_text="0 : voix consultative.")
    #: Why a voting member has lost its vote (unpaid dues, for example), as displayed to that member.
    no_vote_reason = models.CharField("ne vote pas", max_length=300, blank=True)
    invited_at = models.DateTimeField("convoqué le", null=True, blank=True, editable=False)
    reminded_on = models.DateField("relancé le", null=True, blank=True, editable=False)
    #: When it was taken off the roll. It then has no vote, and its written votes are kept but not counted.
    removed_at = models.DateTimeField("retiré de la liste le", null=True, blank=True, editable=False)

    #: Set by `get_possible_holders()`.
    is_attending: bool
    #: Annotated by `with_answer()`.
    answer: str | None
    answer_deputy: int | None
    #: Annotated by `with_attendance()`.
    was_present: bool
    was_represented: bool

    objects = ParticipantQuerySet.as_manager()

    class Meta:
        verbose_name = "membre convoqué"
        verbose_name_plural = "membres convoqués"
        ordering = ["college__order", "organisation__search_text", "seat__order", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["meeting", "organisation"],
                condition=Q(seat__isnull=True, is_guest=False),
                name="participant_organisation_once",
            ),
            models.UniqueConstraint(
                fields=["meeting", "seat"],
                condition=Q(seat__isnull=False, removed_at__isnull=True),
                name="participant_seat_once",
            ),
            models.UniqueConstraint(
                fields=["meeting", "person"],
                condition=Q(is_guest=True),
                name="participant_guest_once",
                violation_error_message="Cette personne est déjà invitée.",
            ),
            models.CheckConstraint(
                condition=Q(is_guest=False) | Q(vote_weight=0), name="participant_guest_has_no_vote"
            ),
        ]
        indexes = [models.Index(fields=["person", "meeting"])]

    def __str__(self) -> str:
        return str(self.organisation or self.person or self.seat)

    @property
    def has_vote(self) -> bool:
        """Return whether the participant has the right to vote and counts in the quorum."""
        return self.vote_weight > 0 and not self.no_vote_reason

    @property
    def has_discarded_written_votes(self) -> bool:
        """Whether the member voted in writing, then lost its right to vote before the ballot."""
        return not self.has_vote and self.written_votes.awaiting_ballot().exists()


class Answer(models.Model):
    """A reply to a convocation.

    Replies are never edited: each one is a new row, and the latest applies.
    """

    class Kind(models.TextChoices):
        PRESENT = "present", "Je viens"
        REMOTE = "remote", "Je participe à distance"
        DEPUTY = "deputy", "Mon suppléant vient"
        DELEGATE = "delegate", "Quelqu’un d’autre vient"
        PROXY = "proxy", "Je donne pouvoir"
        ABSENT = "absent", "Je ne viens pas"
        VOTED = "voted", "J’ai voté"

    class Via(models.TextChoices):
        LINK = "link", "Lien de la convocation"
        SPACE = "space", "Mon espace"
        STAFF = "staff", "Secrétariat"
        CALENDAR = "agenda", "Agenda"

    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="answers", verbose_name="membre convoqué"
    )
    kind = models.CharField("réponse", max_length=8, choices=Kind)
    deputy = models.ForeignKey(
        Person,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="answers_as_deputy",
        verbose_name="suppléant",
    )
    delegate_name = models.CharField("nom du délégué", max_length=100, blank=True)
    delegate_function = models.CharField("fonction du délégué", max_length=100, blank=True)
    delegate_email = models.EmailField("adresse e-mail du délégué", blank=True)
    via = models.CharField("origine", max_length=6, choices=Via)
    answered_by = account_field(verbose_name=None)
    answered_at = models.DateTimeField("répondu le", auto_now_add=True)

    objects = AnswerQuerySet.as_manager()

    class Meta:
        verbose_name = "réponse à une convocation"
        verbose_name_plural = "réponses à une convocation"
        ordering = ["participant", "id"]

    def __str__(self) -> str:
        return f"{self.participant} : {self.get_kind_display()}"

    @property
    def delegate(self) -> Delegate | None:
        if self.kind != self.Kind.DELEGATE:
            return None
        return Delegate(self.delegate_name, self.delegate_function, self.delegate_email)


class Proxy(models.Model):
    """A proxy by which one member (the giver) lets another (the holder) vote for it.

    A blank proxy has no holder until one is assigned.
    """

    class EndReason(models.TextChoices):
        REVOKED = "revoked", "Retiré"
        REPLACED = "replaced", "Remplacé par un autre"
        GIVER_CAME = "giver_came", "Le membre est venu"
        DECLINED = "declined", "Refusé par le mandataire"
        MOVED = "moved", "La date de la séance a changé"

    giver = models.ForeignKey(
        Participant, models.CASCADE, related_name="given_proxies", verbose_name="donné par"
    )
    holder = models.ForeignKey(
        Participant,
        models.CASCADE,
        null=True,
        blank=True,
        related_name="held_proxies",
        verbose_name="donné à",
    )
    #: Hash of the holder's name when the proxy was given. It detects a later renaming: two records could swap
    #: their names while a member is choosing.
    holder_name_hash = models.CharField(max_length=16, blank=True, editable=False)
    #: Shown to the holder when they vote. It is erased when the meeting ends, because it could reveal a
    #: secret vote.
    instruction = models.CharField("consigne de vote", max_length=500, blank=True)
    #: Set when a blank proxy is assigned to a holder under the rule of the statutes.
    assigned_at = models.DateTimeField("attribué le", null=True, blank=True, editable=False)
    via = models.CharField("origine", max_length=6, choices=Answer.Via)
    recorded_by = account_field(verbose_name=None)
    given_at = models.DateTimeField("donné le", auto_now_add=True)
    ended_at = models.DateTimeField("caduc depuis", null=True, blank=True, editable=False)
    end_reason = models.CharField("pourquoi", max_length=10, choices=EndReason, blank=True, editable=False)

    class Meta:
        verbose_name = "pouvoir"
        verbose_name_plural = "pouvoirs"
        ordering = ["given_at", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["giver"],
                condition=Q(ended_at__isnull=True),
                name="proxy_one_active_per_giver",
                violation_error_message="Ce membre a déjà donné pouvoir.",
            ),
            models.CheckConstraint(
                condition=Q(holder__isnull=True) | ~Q(holder=F("giver")), name="proxy_not_to_oneself"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.giver} → {self.holder or 'en blanc'}"


class Presence(models.Model):
    """A period during which a person attends a meeting for a participant.

    A delegate has a `delegate_name` and no `person`.
    """

    class Capacity(models.TextChoices):
        HOLDER = "holder", "titulaire"
        DEPUTY = "deputy", "suppléant"
        DELEGATE = "delegate", "délégué"

    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="presences", verbose_name="membre convoqué"
    )
    person = models.ForeignKey(
        Person,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="meeting_presences",
        verbose_name="représentant",
    )
    delegate_name = models.CharField("nom du délégué", max_length=100, blank=True)
    delegate_function = models.CharField("fonction du délégué", max_length=100, blank=True)
    remote = models.BooleanField("à distance", default=False)
    arrived_at = models.DateTimeField("arrivée")
    left_at = models.DateTimeField("départ", null=True, blank=True)
    recorded_by = account_field(verbose_name=None)

    #: Set by `get_officer_candidates()`: a Seat.Office value, or "".
    office: str

    class Meta:
        verbose_name = "présence"
        verbose_name_plural = "présences"
        ordering = ["arrived_at", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["participant"],
                condition=Q(left_at__isnull=True),
                name="presence_one_open_per_participant",
                violation_error_message="Ce membre est déjà dans la salle.",
            ),
            models.CheckConstraint(
                condition=Q(left_at__isnull=True) | Q(left_at__gte=F("arrived_at")),
                name="presence_ends_after_it_starts",
            ),
        ]

    def __str__(self) -> str:
        return str(self.participant)

    @property
    def delegate(self) -> Delegate | None:
        return Delegate(self.delegate_name, self.delegate_function) if self.delegate_name else None

    @property
    def attendee_name(self) -> str:
        """The name of who sits, on file or not. It is empty if the presence names nobody."""
        return self.person.formal_name if self.person else self.delegate_name

    @property
    def capacity(self) -> Capacity:
        """Whether the attendee is the person convened, a standing deputy, or a delegate for this meeting."""
        if self.delegate_name:
            return self.Capacity.DELEGATE
        if self.person_id in (None, self.participant.person_id):
            return self.Capacity.HOLDER
        return self.Capacity.DEPUTY

    @property
    def attendee_key(self) -> tuple[int | str, ...]:
        """A value that the presences of one attendee share.

        Two delegates of one name are the same only if the same representative sends them, so that a member
        cannot take another's vote by naming a namesake.
        """
        if self.person_id:
            return ("person", self.person_id)
        if self.delegate_name and self.participant.person_id:
            return ("delegate", normalize_for_search(self.delegate_name), self.participant.person_id)
        return ("participant", self.participant_id)


class QuorumRecord(models.Model):
    """An immutable record of the quorum at one moment of a meeting, with its explanation."""

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="quorum_records", verbose_name="séance")
    regime = models.CharField("partie", max_length=15, choices=DecisionRule.Regime)
    item = models.ForeignKey(
        AgendaItem,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="quorum_records",
        verbose_name="point",
    )
    reached = models.BooleanField("quorum atteint")
    present = models.PositiveIntegerField("présents")
    represented = models.PositiveIntegerField("représentés")
    required = models.PositiveIntegerField("requis")
    entitled = models.PositiveIntegerField("sur")
    #: A list of [college name, present, represented, required, entitled].
    colleges = models.JSONField("par collège", default=list)
    explanation = models.TextField("explication")
    recorded_by = account_field(verbose_name=None)
    recorded_at = models.DateTimeField("constaté à", auto_now_add=True)

    class Meta:
        verbose_name = "constat de quorum"
        verbose_name_plural = "constats de quorum"
        ordering = ["recorded_at", "id"]

    def __str__(self) -> str:
        return self.explanation
