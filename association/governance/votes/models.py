"""Texts and elections put to the vote in a meeting, and their ballots."""

import uuid

from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.text import Truncator

from association.governance.bodies.models.bodies import Seat
from association.governance.meetings.models.meetings import AgendaItem
from association.governance.meetings.models.participants import Participant, Presence
from association.governance.querysets import BallotQuerySet, ResolutionQuerySet, WrittenVoteQuerySet
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.rules.model_resolutions import get_blanks
from association.governance.votes.rules.tallies import BallotBox, Tally
from association.membership.models import College
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.account_field import account_field


class Resolution(models.Model):
    """A text put to the vote under an item of the agenda, or seats to fill by an election."""

    class Kind(models.TextChoices):
        TEXT = "text", "Résolution"
        ELECTION = "election", "Élection"

    class State(models.TextChoices):
        PREPARED = "prepared", "À voter"
        ADOPTED = "adopted", "Adoptée"
        REJECTED = "rejected", "Rejetée"
        PROCLAIMED = "proclaimed", "Élection proclamée"
        WITHDRAWN = "withdrawn", "Retirée"

    item = models.ForeignKey(AgendaItem, models.CASCADE, related_name="resolutions", verbose_name="point")
    kind = models.CharField("nature", max_length=8, choices=Kind, default=Kind.TEXT, editable=False)
    order = models.PositiveSmallIntegerField("ordre", default=0, editable=False)
    text = models.TextField("texte mis aux voix", max_length=4000)
    #: The wording that was on the agenda, if it was changed since, and the time of the last change.
    initial_text = models.TextField("texte avant amendement", blank=True, editable=False)
    amended_at = models.DateTimeField("amendée le", null=True, blank=True, editable=False)
    #: The seats that an election fills. The college of each seat decides who may stand for it.
    seats = models.ManyToManyField(
        Seat, blank=True, related_name="elections", verbose_name="sièges à pourvoir"
    )
    #: The only college that votes in an election; None when the whole body votes.
    college = models.ForeignKey(
        College, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="collège électeur"
    )
    state = models.CharField("statut", max_length=10, choices=State, default=State.PREPARED, editable=False)
    decided_at = models.DateTimeField("décidée le", null=True, blank=True, editable=False)
    owner = models.ForeignKey(
        Person,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="governance_decisions",
        verbose_name="responsable",
    )
    due_on = models.DateField("échéance", null=True, blank=True)
    done_on = models.DateField("exécutée le", null=True, blank=True, editable=False)
    created_at = models.DateTimeField("préparée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    objects = ResolutionQuerySet.as_manager()

    class Meta:
        verbose_name = "décision"
        verbose_name_plural = "décisions"
        ordering = ["item", "order", "id"]

    def __str__(self) -> str:
        return Truncator(self.text).chars(120)

    @property
    def name_in_messages(self) -> str:
        """Return the start of the text in quotes, or a placeholder: a confidential text is never e-mailed."""
        return "un texte confidentiel" if self.item.is_confidential else f"« {self} »"

    @property
    def voters_display(self) -> str:
        if self.college_id:
            return f"Seulement le collège « {self.college} »"
        return "Tous les membres de l’instance"

    @property
    def is_election(self) -> bool:
        return self.kind == self.Kind.ELECTION

    @property
    def blanks(self) -> list[str]:
        """Return what remains to be filled in before a model text can be voted on."""
        return get_blanks(self.text) if self.state == self.State.PREPARED else []

    @property
    def amendment_warning(self) -> str:
        """Return what changing the text would do to the votes by correspondence, or "" if it has none."""
        number = sum(vote.text == self.text for vote in self.written_votes.all())
        subject = "Un membre a" if number == 1 else f"{number} membres ont"
        if number:
            return (
                f"{subject} voté ce texte par correspondance. Si vous le modifiez ou le retirez, ces votes "
                "ne seront pas comptés, même pour le quorum, et le procès-verbal le mentionnera."
            )
        return ""

    def count_unfilled_seats(self) -> int:
        """Return the number of seats of an election for which nobody is elected yet."""
        return self.seats.count() - self.candidates.filter(elected=True).count()

    def has_unbroken_tie(self) -> bool:
        """Return whether the latest round of an election left a tie, and somebody in it still stands."""
        last = self.ballots.exclude(state=Ballot.State.VOID).order_by("pk").last()
        tied_ids = last.result_sheet.get("tied") if last else None
        if not tied_ids:
            return False
        tied_lists = self.candidates.filter(pk__in=tied_ids).exclude(list_name="").values("list_name")
        standing = self.candidates.filter(withdrawn=False, elected=False)
        return standing.filter(Q(pk__in=tied_ids) | Q(list_name__in=tied_lists)).exists()

    def get_backoffice_url(self) -> str:
        return reverse("resolution:inspect", args=[self.pk])


class Candidate(models.Model):
    """A candidate in an election, with or without a deputy."""

    resolution = models.ForeignKey(
        Resolution, models.CASCADE, related_name="candidates", verbose_name="élection"
    )
    person = models.ForeignKey(Person, models.PROTECT, related_name="candidacies", verbose_name="candidat")
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="organisation"
    )
    deputy = models.ForeignKey(
        Person,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="candidacies_as_deputy",
        verbose_name="suppléant",
    )
    list_name = models.CharField(
        "liste",
        max_length=100,
        blank=True,
        help_text="Saisissez le même nom pour tous les candidats d’une liste, et ajoutez-les dans l’ordre.",
    )
    #: The names shown to voters and assessors, copied because somebody who edits the records could swap two
    #: names during the vote.
    entered_name = models.TextField("nom à la candidature", blank=True, editable=False)
    entered_organisation = models.TextField("organisation à la candidature", blank=True, editable=False)
    #: When an election fills several posts (posts.py): a seat of the candidate's post, and the post's name.
    seat = models.ForeignKey(
        Seat, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="siège visé"
    )
    post_name = models.TextField("poste visé", blank=True, editable=False)
    withdrawn = models.BooleanField("retirée", default=False, editable=False)
    elected = models.BooleanField("élu", default=False, editable=False)
    #: The seat and the end of the term (excluded) as proclaimed, even if the mandate later ends early.
    elected_to = models.TextField("siège obtenu", blank=True, editable=False)
    term_end_on = models.DateField("fin du mandat", null=True, blank=True, editable=False)
    term_renewal_year = models.PositiveSmallIntegerField(
        "année du renouvellement", null=True, blank=True, editable=False
    )

    class Meta:
        verbose_name = "candidature"
        verbose_name_plural = "candidatures"
        ordering = ["resolution", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["resolution", "person"],
                name="candidate_once_an_election",
                violation_error_message="Cette personne est déjà candidate.",
            )
        ]

    def __str__(self) -> str:
        return self.entered_name or str(self.person)

    @property
    def organisation_name(self) -> str:
        return self.entered_organisation or str(self.organisation or "")

    @property
    def changed_names(self) -> str:
        """Return the current person and organisation names, or "" if voters see the same ones."""
        today = str(self.person), str(self.organisation or "")
        return "" if today == (str(self), self.organisation_name) else ", ".join(filter(None, today))

    @property
    def ballot_label(self) -> str:
        """Return the name on the ballot: that of the candidate's list, if any, else their own."""
        return f"liste « {self.list_name} »" if self.list_name else str(self)


class Ballot(models.Model):
    """One vote on a resolution, or one round of an election.

    While it is OPEN, people vote from their phones. During COUNTING, the other votes are counted by show of
    hands or on paper. It is then CLOSED. A VOID ballot was cancelled, with a reason, and has no result. A
    REDONE ballot keeps its result but is superseded by another.
    """

    class State(models.TextChoices):
        OPEN = "open", "Vote ouvert"
        COUNTING = "counting", "Dépouillement"
        CLOSED = "closed", "Clos"
        VOID = "void", "Annulé"
        REDONE = "redone", "Refait"

        @classmethod
        def running(cls) -> frozenset[str]:
            return frozenset({cls.OPEN, cls.COUNTING})

    resolution = models.ForeignKey(
        Resolution, models.PROTECT, related_name="ballots", verbose_name="résolution"
    )
    round = models.PositiveSmallIntegerField("tour", default=1)
    secret = models.BooleanField("scrutin secret", default=False)
    by_phone = models.BooleanField("vote électronique", default=False)
    state = models.CharField("statut", max_length=8, choices=State, default=State.OPEN)
    #: A list of [name, votes per elector, number of electors] (see `BallotBox`), frozen at opening.
    box_data = models.JSONField("urnes", default=list)
    #: The keys that can be voted for: for and against, or this round's candidates. `max_choices` is how many
    #: one vote may name.
    options = models.JSONField("choix", default=list)
    max_choices = models.PositiveSmallIntegerField("choix par bulletin", default=1)
    written_vote_count = models.PositiveSmallIntegerField("votes par écrit", default=0)
    #: The votes of all the members, present or not, when it opened.
    roll_weight = models.PositiveIntegerField("voix de tous les membres", default=0)
    quorum = models.TextField("quorum à l’ouverture", blank=True)
    outcome = models.CharField("résultat", max_length=8, choices=BallotOutcome, blank=True)
    #: The result sheet: all the data needed for a recount (result_sheet.py). Empty until the ballot is
    #: closed.
    result_sheet = models.JSONField("feuille de résultat", default=dict)
    #: A list of [previous result as text, reason for the recount], one per corrected count.
    corrections = models.JSONField("résultats corrigés", default=list)
    #: The paper count that awaits a teller's confirmation: one `Tally`, as a dictionary, per ballot box.
    unconfirmed_count = models.JSONField("dépouillement à confirmer", default=list)
    is_count_contested = models.BooleanField("dépouillement contesté", default=False)
    #: The "tallies" and "receipts" of the secret votes by phone, with which a paper count can be corrected.
    #: They are kept only if the result and the tally sheet give them by subtraction, until the meeting ends.
    phone_count = models.JSONField("total des votes électroniques", default=dict)
    #: Why the ballot was cancelled or held again.
    void_reason = models.CharField("motif d’annulation", max_length=300, blank=True)
    opened_by = account_field(verbose_name=None)
    opened_at = models.DateTimeField("ouvert à")
    closed_at = models.DateTimeField("clos à", null=True, blank=True)

    #: Annotated by `with_turnout()`.
    elector_count: int
    voted_count: int
    pending_count: int

    objects = BallotQuerySet.as_manager()

    class Meta:
        verbose_name = "scrutin"
        verbose_name_plural = "scrutins"
        ordering = ["resolution", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["resolution", "round"],
                condition=~Q(state__in=["void", "redone"]),
                name="ballot_round_once",
            )
        ]

    def __str__(self) -> str:
        return (
            f"{self.resolution}, tour {self.round}" if self.resolution.is_election else str(self.resolution)
        )

    @property
    def running(self) -> bool:
        return self.state in self.State.running()

    @property
    def by_hand(self) -> bool:
        return not (self.secret or self.by_phone)

    @property
    def in_writing(self) -> bool:
        """Return whether every elector voted in writing, as in a written consultation."""
        return 0 < self.written_vote_count == sum(box.elector_count for box in self.boxes)

    @property
    def by_name(self) -> bool:
        """Return whether this is a recorded vote, by phone or roll call: the minutes say who voted what."""
        return self.by_phone and not self.secret and not self.resolution.is_election

    @property
    def can_reopen(self) -> bool:
        """Return whether voting by phone can resume, which requires that no count has been entered."""
        counted = self.corrections or self.unconfirmed_count
        return self.by_phone and self.state == self.State.COUNTING and not counted

    @property
    def unconfirmed_tallies(self) -> list[Tally]:
        return [Tally(**figures) for figures in self.unconfirmed_count]

    @property
    def has_paper_ballots(self) -> bool:
        """Return whether paper ballots are in a count that awaits confirmation or is being corrected."""
        return bool(self.phone_count) or any(tally.ballots for tally in self.unconfirmed_tallies)

    @property
    def boxes(self) -> list[BallotBox]:
        """Return `box_data` as BallotBox objects."""
        return [BallotBox(*box) for box in self.box_data]

    @property
    def total_weight(self) -> int:
        """Return the total number of votes of all the electors."""
        return sum(box.vote_weight * box.elector_count for box in self.boxes)

    @property
    def voters_by_code(self) -> list[str]:
        """Return the names of the members who voted with a code handed out at check-in.

        They are announced before the result, so that a member whose code was misused can object.
        """
        voted = self.electors.filter(by_code=True).values("caster")
        return [str(participant) for participant in Participant.objects.with_names().filter(pk__in=voted)]


class Elector(models.Model):
    """A member's vote in one ballot, and who casts it. Rows are created when the ballot opens.

    Attributes:
        choice: The vote, unless the ballot is secret. A secret ballot only records `voted`, without a time.
        presence: Who sat for the caster when the vote was cast, unless it is secret or in writing.
        has_declined: At the roll call, the member declined to take part in the vote.
    """

    ballot = models.ForeignKey(Ballot, models.CASCADE, related_name="electors", verbose_name="scrutin")
    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="elector_entries", verbose_name="membre"
    )
    caster = models.ForeignKey(
        Participant, models.CASCADE, related_name="votes_to_cast", verbose_name="vote par"
    )
    presence = models.ForeignKey(
        Presence, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="exprimé par"
    )
    box_index = models.PositiveSmallIntegerField()
    voted = models.BooleanField("a voté", default=False)
    has_declined = models.BooleanField("ne prend pas part au vote", default=False)
    by_code = models.BooleanField("avec un code de vote", default=False)
    by_roll_call = models.BooleanField("par appel nominal", default=False)
    choice = models.JSONField("vote", null=True, blank=True)

    class Meta:
        verbose_name = "électeur"
        verbose_name_plural = "électeurs"
        ordering = ["ballot", "id"]
        constraints = [
            models.UniqueConstraint(fields=["ballot", "participant"], name="elector_once_a_ballot")
        ]

    def __str__(self) -> str:
        return str(self.participant)


class WrittenVote(models.Model):
    """A member's vote on a text before its ballot: in a written consultation, or ahead of a meeting.

    It is copied into the ballot when that opens. No screen shows it to anybody else until then.
    """

    resolution = models.ForeignKey(
        Resolution, models.CASCADE, related_name="written_votes", verbose_name="résolution"
    )
    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="written_votes", verbose_name="membre"
    )
    #: The text as the member read it. The vote does not count for another wording.
    text = models.TextField("texte voté")
    #: As `Elector.choice`: empty for an abstention. It is emptied when the meeting ends or is cancelled.
    choice = models.JSONField("vote")
    #: The representative who voted. None if staff entered the vote.
    voter = models.ForeignKey(
        Person, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="exprimé par"
    )
    by_staff = models.BooleanField("saisi par le secrétariat", default=False)
    cast_at = models.DateTimeField("voté le", auto_now=True)

    objects = WrittenVoteQuerySet.as_manager()

    class Meta:
        verbose_name = "vote par écrit"
        verbose_name_plural = "votes par écrit"
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(fields=["resolution", "participant"], name="written_vote_once")
        ]

    def __str__(self) -> str:
        return str(self.participant)


class SecretVote(models.Model):
    """An anonymous vote, deleted once it is counted.

    It has no timestamp, and only the voter knows its key (see receipts.py).
    """

    key = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    ballot = models.ForeignKey(Ballot, models.CASCADE, related_name="secret_votes", verbose_name="scrutin")
    box_index = models.PositiveSmallIntegerField()
    choice = models.JSONField("vote")

    class Meta:
        verbose_name = "vote secret"
        verbose_name_plural = "votes secrets"
        ordering = ["key"]

    def __str__(self) -> str:
        return str(self.key)


class VotingCode(models.Model):
    """A code that lets somebody without an account vote from one phone."""

    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="voting_codes", verbose_name="membre"
    )
    digest = models.CharField(max_length=64, unique=True)
    used = models.BooleanField("utilisé", default=False)
    #: A hash that identifies the phone that used the code. That phone may enter it again.
    device_hash = models.CharField(max_length=64, blank=True)
    issued_by = account_field(verbose_name=None)
    issued_at = models.DateTimeField("remis à", auto_now_add=True)

    class Meta:
        verbose_name = "code de vote"
        verbose_name_plural = "codes de vote"
        ordering = ["participant", "id"]

    def __str__(self) -> str:
        return str(self.participant)


class Interest(models.Model):
    """A member's conflict of interest in an agenda item, and whether the member withdraws from that item."""

    item = models.ForeignKey(AgendaItem, models.CASCADE, related_name="interests", verbose_name="point")
    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="interests", verbose_name="membre"
    )
    reason = models.CharField("lien d’intérêts", max_length=300)
    #: None until the chair has decided.
    withdraws = models.BooleanField("se retire", null=True, blank=True)
    declared_by = account_field(verbose_name=None)
    declared_at = models.DateTimeField("déclaré le", auto_now_add=True)

    class Meta:
        verbose_name = "lien d’intérêts déclaré"
        verbose_name_plural = "liens d’intérêts déclarés"
        ordering = ["item", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["item", "participant"],
                name="interest_once_an_item",
                violation_error_message="Un lien d’intérêts est déjà déclaré pour ce point.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.participant} : {self.reason}"
