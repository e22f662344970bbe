"""Candidacies, written consultations and decisions to carry out. Nothing here reads how somebody voted."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.html import format_html

from association.governance.meetings.involvements import describe_meeting
from association.governance.meetings.outcomes import FollowRoll
from association.governance.meetings.resending import ResendConsultation
from association.governance.models import Candidate, Meeting, Participant, Resolution, WrittenVote
from association.governance.qualifiers import VIEW_MEETINGS, build_body_qualifier, build_meeting_qualifier
from association.governance.votes.outcomes import (
    CANDIDACY_OUTCOMES,
    CHANGE_DECISIONS,
    PassDecision,
    ReleaseDecision,
)
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, PERSON_EVENTS, Change, EventKind
from association.involvements.qualifiers import Case, Cases, DateRange, build_yes_no
from association.involvements.registry import (
    Involvement,
    Line,
    Reading,
    Sentence,
    Topic,
    declare_no_involvement,
    register,
)
from association.involvements.resending import on_new_address
from association.involvements.sentences import add_parties, offer_transitions
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.dated import today
from cms.core.french import french_date

VIEW_DECISIONS = "governance.view_resolution"
State = Resolution.State
#: Whether a vote was received, and never which.
HAS_VOTED = Q(Exists(WrittenVote.objects.valid().filter(participant=OuterRef("pk"))))


@register
class Candidacies(Involvement[Candidate]):
    code = "candidacy"
    label = "Candidatures à une élection"
    noun = "une candidature à une élection"
    current_words = "à venir"
    past_values = {"result": ["elected", "not_elected", "withdrawn"]}
    qualifiers = (
        build_body_qualifier("resolution__item__meeting__body", label="Instance qui élit"),
        Cases(
            "result",
            "Résultat",
            {
                "elected": Case("Siège obtenu", Q(elected=True)),
                "not_elected": Case(
                    "Siège non obtenu", Q(elected=False, withdrawn=False, resolution__state=State.PROCLAIMED)
                ),
                "withdrawn": Case("Candidature retirée", Q(elected=False, withdrawn=True)),
            },
        ),
    )
    model = Candidate
    permissions = (VIEW_DECISIONS,)
    topic = Topic.ROLES
    person = ("person", "deputy")
    organisation = ("organisation",)
    start = "resolution__item__meeting__starts_at"
    position = 35
    related = ("resolution__item__meeting__body", "person", "deputy", "organisation")
    outcomes = CANDIDACY_OUTCOMES
    unaffected_by = ALL_EVENTS - CANDIDACY_OUTCOMES.keys()

    def get_held_filter(self, change: Change) -> Q:
        return self.get_current_filter() & Q(resolution__item__meeting__starts_at__date__gte=change.on)

    def get_current_filter(self) -> Q:
        is_ended = Q(resolution__item__meeting__state__in=Meeting.State.ended())
        return Q(withdrawn=False, resolution__state=State.PREPARED) & ~is_ended

    def describe(self, row: Candidate, reading: Reading) -> Sentence:
        meeting = row.resolution.item.meeting
        is_deputy = row.deputy == reading.record
        label = "Candidature à une suppléance" if is_deputy else "Candidature à une élection"
        text: str = format_html("{} ({})", link_to_record(row.resolution, label), meeting.body)
        text = add_parties(text, reading, row.person, row.organisation)
        details = [row.post_name or str(row.resolution), f"Séance du {french_date(meeting.day)}"]
        if row.deputy and not is_deputy:
            details.append(format_html("Suppléance : {}", link_to_record(row.deputy)))
        return Sentence(text, details=details, status=_format_result(row))


def _format_result(candidate: Candidate) -> str:
    election = candidate.resolution
    if candidate.elected:
        return status_tag("Siège obtenu", Tone.SUCCESS)
    if candidate.withdrawn:
        return status_tag("Retirée", Tone.NEUTRAL)
    if election.state == State.PROCLAIMED:
        return status_tag("Siège non obtenu", Tone.NEUTRAL)
    if election.state == State.PREPARED and election.item.meeting.state not in Meeting.State.ended():
        return status_tag("Vote à venir", Tone.INFO)
    return status_tag("Sans suite", Tone.NEUTRAL)


@register
class Consultations(Involvement[Participant]):
    """The voting members of each written consultation, and whether they voted."""

    code = "consultation"
    label = "Consultations écrites"
    noun = "une consultation écrite"
    qualifiers = (
        build_meeting_qualifier(
            "meeting", Q(is_consultation=True, convened_at__isnull=False), "Consultation"
        ),
        build_yes_no("voted", "Participation", HAS_VOTED, "Vote reçu", "Sans vote"),
        build_body_qualifier("meeting__body"),
    )
    model = Participant
    permissions = (VIEW_MEETINGS,)
    topic = Topic.MEETINGS
    person = ("person",)
    organisation = ("organisation",)
    start = "meeting__convened_at"
    line = Line.OPEN
    position = 65
    outcomes = {
        **dict.fromkeys(
            (*MOVES, *DEPARTURES, EventKind.COLLEGE, EventKind.LEAVING, EventKind.ABSORPTION), (FollowRoll(),)
        ),
        **on_new_address(ResendConsultation()),
    }
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_held_filter(self, change: Change) -> Q:
        return self.get_current_filter() & Q(meeting__ends_at__date__gte=change.on)

    def get_rows(self) -> QuerySet[Participant]:
        states = [Meeting.State.CONVENED, Meeting.State.OPEN, *Meeting.State.held()]
        return Participant.objects.voting().filter(meeting__is_consultation=True, meeting__state__in=states)

    def get_current_filter(self) -> Q:
        return Q(meeting__state=Meeting.State.CONVENED)

    def prepare(self, rows: QuerySet[Participant], reading: Reading) -> QuerySet[Participant]:
        rows = rows.select_related("meeting__body", "person", "organisation")
        return rows.annotate(has_voted=HAS_VOTED)

    def describe(self, row: Any, reading: Reading) -> Sentence:
        meeting = row.meeting
        text: str = format_html("Consultation écrite : {}", describe_meeting(meeting))
        text = add_parties(text, reading, row.person, row.organisation)
        if row.has_voted:
            status = status_tag("Vote reçu", Tone.SUCCESS)
        elif _is_vote_awaited(row):
            status = status_tag(f"Vote attendu jusqu’au {french_date(meeting.day)}", Tone.WARNING)
        else:
            status = status_tag("Sans vote", Tone.NEUTRAL)
        return Sentence(text, details=[meeting.title], status=status)

    def summarise(self, rows: Sequence[Participant], reading: Reading) -> list[str]:
        meetings = dict.fromkeys(row.meeting for row in rows if _is_vote_awaited(row))
        return [
            link_to_record(meeting, f"Vote écrit attendu ({meeting.body.short_name})") for meeting in meetings
        ]


def _is_vote_awaited(row: Any) -> bool:
    is_open = row.meeting.state == Meeting.State.CONVENED and not row.meeting.is_past_end_time
    return is_open and not row.has_voted


@register
class DecisionsToCarryOut(Involvement[Resolution]):
    code = "resolution"
    label = "Décisions à exécuter"
    noun = "une décision à sa charge"
    current_words = "encore à exécuter"
    qualifiers = (build_body_qualifier("item__meeting__body"), DateRange("due", "Échéance", "due_on"))
    model = Resolution
    permissions = (VIEW_DECISIONS,)
    person = ("owner",)
    start = "decided_at"
    line = Line.OPEN
    position = 55
    related = ("item__meeting__body",)
    outcomes = dict.fromkeys(
        DEPARTURES, (ReleaseDecision("owner"), PassDecision("owner", permission=CHANGE_DECISIONS))
    )
    unaffected_by = PERSON_EVENTS - DEPARTURES

    def get_rows(self) -> QuerySet[Resolution]:
        return Resolution.objects.filter(state__in=[State.ADOPTED, State.PROCLAIMED])

    def get_current_filter(self) -> Q:
        return Q(done_on=None)

    def describe(self, row: Resolution, reading: Reading) -> Sentence:
        from association.governance.votes.backoffice.actions import MarkCarriedOutView

        details = [f"{row.item.meeting.body} du {french_date(row.item.meeting.day)}"]
        if row.due_on:
            details.append(f"Pour le {french_date(row.due_on)}")
        if row.done_on:
            status = status_tag(f"Exécutée le {french_date(row.done_on)}", Tone.SUCCESS)
        elif _is_late(row):
            status = status_tag("En retard", Tone.DANGER)
        else:
            status = status_tag("À exécuter", Tone.INFO)
        return Sentence(
            format_html("Responsable d’une décision : {}", link_to_record(row, row.name_in_messages)),
            details=details,
            status=status,
            actions=offer_transitions("resolution", row, [MarkCarriedOutView], reading),
        )

    def summarise(self, rows: Sequence[Resolution], reading: Reading) -> list[str]:
        items = []
        for row in sorted(rows, key=_is_late, reverse=True):
            label = "Décision en retard" if _is_late(row) else "Décision à exécuter"
            items.append(link_to_record(row, f"{label} ({row.item.meeting.body.short_name})"))
        return items


def _is_late(resolution: Resolution) -> bool:
    return resolution.due_on is not None and resolution.due_on < today()


declare_no_involvement(
    "governance.WrittenVote.voter",
    reason="No screen shows which representative cast a vote. The consultation tells that the member voted.",
)
