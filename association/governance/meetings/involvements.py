"""The meetings of the governing bodies: who sat in them, and whose approval is awaited."""

from collections.abc import Sequence
from typing import Any

from django.db.models import BigIntegerField, Exists, F, OuterRef, Prefetch, Q, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce, TruncDate
from django.utils import timezone
from django.utils.html import format_html

from association.correspondence.requests.involvement import RequestInvolvement
from association.governance import year_facts
from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.outcomes import (
    CHANGE_MEETINGS,
    FollowRoll,
    KeepSignature,
    LapseProxy,
    MoveGuest,
    RemoveGuest,
    WithdrawApproval,
)
from association.governance.meetings.request_kinds import ApprovalRequest
from association.governance.models import (
    Answer,
    Approval,
    Mandate,
    Meeting,
    Participant,
    Presence,
    Proxy,
)
from association.governance.qualifiers import (
    ANSWER,
    ATTENDANCE,
    VIEW_MEETINGS,
    build_body_qualifier,
    build_meeting_qualifier,
)
from association.involvements.asking import Asking, Link, Period
from association.involvements.columns import LastDate
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, Change, EventKind
from association.involvements.qualifiers import WITHOUT_SITES, Choices, build_yes_no
from association.involvements.registry import (
    Involvement,
    Reading,
    Sentence,
    Topic,
    declare_no_involvement,
    register,
)
from association.involvements.sentences import add_parties, join_parts
from association.involvements.year import Year, YearFacts
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.french import elide, french_date

COMING_STATES = (Meeting.State.DRAFT, Meeting.State.CONVENED)


def get_presences() -> QuerySet[Any]:
    """Return the presences, annotated with `sat_for_id`: the organisation on whose behalf somebody sat.

    It is that of the member convened, unless the deputy of a seat holds their mandate for another one.
    """
    mandates = Mandate.objects.active(OuterRef("day")).filter(  # type: ignore[arg-type]
        seat=OuterRef("participant__seat"), person=OuterRef("person")
    )
    own_organisation = Subquery(mandates.order_by().values("organisation")[:1])
    return Presence.objects.alias(day=TruncDate("participant__meeting__starts_at")).annotate(
        sat_for_id=Coalesce(own_organisation, "participant__organisation", output_field=BigIntegerField())
    )


@register
class Sittings(Involvement[Participant]):
    """The entries on the rolls of the meetings that were held.

    An entry is on the records of the member convened and of whoever came in their place.
    """

    code = "meeting"
    label = "Séances des instances"
    noun = "une participation à une séance"
    qualifiers = (
        build_meeting_qualifier(
            "meeting", Q(state__in=Meeting.State.held(), is_consultation=False, is_recorded_afterwards=False)
        ),
        ATTENDANCE,
        build_body_qualifier("meeting__body"),
        WITHOUT_SITES,
    )
    model = Participant
    #: Whoever reads the mandates may know whether a member attended, but not who came for it.
    permissions = (VIEW_MEETINGS, "governance.view_mandate")
    topic = Topic.MEETINGS
    person = ("person", "presences__person")
    organisation = ("organisation",)
    start = "meeting__starts_at"
    position = 30
    covers = ("governance.Presence.person",)
    columns = (LastDate("Dernière présence en séance"),)
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[Participant]:
        # Somebody who was taken off the roll before the meeting did not miss it.
        came = Exists(Presence.objects.filter(participant=OuterRef("pk")))
        return Participant.objects.of_held_meetings().filter(Q(removed_at=None) | Q(came))

    def is_readable(self, reading: Reading) -> bool:
        return reading.user.has_perm(VIEW_MEETINGS) if reading.is_person else super().is_readable(reading)

    def filter_by_record(self, rows: QuerySet[Participant], reading: Reading) -> QuerySet[Participant]:
        if reading.is_person:
            presences = Presence.objects.filter(person=reading.record)
            return rows.filter(Q(person=reading.record) | Q(pk__in=presences.values("participant")))
        keys = reading.keys_with_sites
        is_convened = Q(organisation__in=keys)
        if not reading.user.has_perm(VIEW_MEETINGS):
            return rows.filter(is_convened)
        deputies = Mandate.objects.filter(organisation__in=keys, kind=Mandate.Kind.DEPUTY).values("person")
        presences = get_presences().filter(person__in=deputies, sat_for_id__in=keys)
        return rows.filter(is_convened | Q(pk__in=presences.values("participant")))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the entries of those convened, then the same for whoever sat in their place."""
        entries: Any = self.filter_by_period(self.get_rows(), period, asking)
        rows = entries.with_attendance()
        if asking.is_person:
            return _link_people(rows)
        if asking.user.has_perm(VIEW_MEETINGS):
            return _link_organisations(rows)
        return [Link(rows.alias(has_sat=F("was_present")), "organisation")]

    def prepare(self, rows: Any, reading: Reading) -> QuerySet[Participant]:
        presences = Prefetch("presences", get_presences().select_related("person"))
        rows = rows.with_attendance().select_related("meeting__body", "person", "organisation")
        return rows.prefetch_related(presences)

    def describe(self, row: Participant, reading: Reading) -> Sentence:
        text = describe_meeting(row.meeting)
        if _is_convened(row, reading):
            text = add_parties(text, reading, row.organisation)
        status = _format_attendance(row)
        if not reading.user.has_perm(VIEW_MEETINGS):
            return Sentence(text, status=status)
        if row.was_present and not has_sat(row, reading):
            status = status_tag("Remplacement", Tone.INFO)
        return Sentence(text, details=_describe_attendees(row, reading), status=status)

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_sitting_facts(year, self.get_rows(), get_presences())


def _link_people(entries: QuerySet[Any]) -> list[Link]:
    is_holder = Q(person=None) | Q(person=OuterRef("person"))
    own_presences = Presence.objects.filter(is_holder, participant=OuterRef("pk"), delegate_name="")
    replaced = entries.annotate(attendee_id=F("presences__person"))
    replaced = replaced.filter(Q(person=None) | ~Q(person=F("attendee_id")), attendee_id__isnull=False)
    return [
        Link(entries.alias(has_sat=Exists(own_presences)), "person"),
        Link(replaced.alias(has_sat=Value(True)), "attendee_id"),
    ]


def _link_organisations(entries: QuerySet[Any]) -> list[Link]:
    presences = get_presences().filter(participant=OuterRef("pk"))
    own_presences = presences.filter(sat_for_id=F("participant__organisation"))
    # Only a seat has deputies from elsewhere, so the long roll of an assembly is spared their search.
    has_own_presence = Q(seat=None, was_present=True) | Q(Q(seat__isnull=False), Exists(own_presences))
    deputies = Mandate.objects.filter(kind=Mandate.Kind.DEPUTY).values("person")
    mandates = Mandate.objects.active(OuterRef("day")).filter(  # type: ignore[arg-type]
        seat=OuterRef("seat"), person=OuterRef("attendee_id"), kind=Mandate.Kind.DEPUTY
    )
    replaced = entries.filter(seat__isnull=False).alias(
        day=TruncDate("meeting__starts_at"), attendee_id=F("presences__person")
    )
    replaced = replaced.filter(attendee_id__in=deputies)
    replaced = replaced.annotate(sat_for_id=Subquery(mandates.order_by().values("organisation")[:1]))
    replaced = replaced.filter(Q(organisation=None) | ~Q(organisation=F("sat_for_id")))
    return [
        Link(entries.alias(has_sat=has_own_presence), "organisation"),
        Link(replaced.alias(has_sat=Value(True)), "sat_for_id"),
    ]


def describe_meeting(meeting: Meeting) -> str:
    """Return the link to a meeting, under the name of its body."""
    return link_to_record(meeting, str(meeting.body))


def has_sat(row: Participant, reading: Reading) -> bool:
    """Return whether the person, or somebody for the organisation, sat for a row of `Sittings.prepare()`."""
    presences: Any = row.presences.all()
    if not reading.is_person:
        return any(presence.sat_for_id in reading.keys_with_sites for presence in presences)
    return any(_get_attendee_id(presence) == reading.record.pk for presence in presences)


def _get_attendee_id(presence: Presence) -> int | None:
    is_holder = presence.capacity == Presence.Capacity.HOLDER
    return presence.participant.person_id if is_holder else presence.person_id


def _is_convened(row: Participant, reading: Reading) -> bool:
    if reading.is_person:
        return row.seat_id is None or row.person_id == reading.record.pk
    return row.organisation_id in reading.keys_with_sites


def _format_attendance(row: Participant) -> str:
    if row.was_present:
        return status_tag("Présence", Tone.SUCCESS)
    if row.was_represented:
        return status_tag("Pouvoir donné", Tone.INFO)
    return status_tag("Absence", Tone.NEUTRAL)


def _describe_attendees(row: Participant, reading: Reading) -> list[str]:
    """Say who came, and in whose place. The person whose record is read is not named."""
    convened = link_to_record(row.person) if row.person else ""
    names = []
    for presence in row.presences.all():
        name = link_to_record(presence.person) if presence.person else presence.delegate_name or convened
        if name and name not in names:
            names.append(name)
    if not names:
        return []
    attendees = join_parts(*names, separator=", ")
    if not convened or convened in names:
        return [] if reading.is_person else [attendees]
    preposition = elide("de", row.person).removesuffix(str(row.person))
    replaced = format_html("{}{}", preposition, convened)
    if not reading.is_person:
        return [format_html("{}, à la place {}", attendees, replaced)]
    if has_sat(row, reading):
        return [format_html("À la place {}", replaced)]
    return [format_html("À sa place : {}", attendees)]


@register
class Convocations(Involvement[Participant]):
    """The members and the guests of the coming meetings. Only an event reads them: they tell no fact yet."""

    code = "convocation"
    label = "Séances à venir"
    noun = "une convocation à une prochaine séance"
    qualifiers = (
        build_meeting_qualifier("meeting", Q(state__in=COMING_STATES, is_consultation=False)),
        ANSWER,
        build_body_qualifier("meeting__body"),
    )
    model = Participant
    permissions = (VIEW_MEETINGS,)
    topic = Topic.MEETINGS
    person = ("person",)
    organisation = ("organisation",)
    position = 31
    related = ("meeting__body", "meeting__rule_set", "person", "organisation")
    outcomes = {
        **dict.fromkeys(MOVES, (FollowRoll(), MoveGuest(), RemoveGuest(CHANGE_MEETINGS))),
        **dict.fromkeys(DEPARTURES, (FollowRoll(), RemoveGuest())),
        EventKind.COLLEGE: (FollowRoll(),),
        EventKind.LEAVING: (FollowRoll(),),
        EventKind.ABSORPTION: (FollowRoll(), MoveGuest()),
    }
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_rows(self) -> QuerySet[Participant]:
        rows = Participant.objects.on_roll()
        return rows.filter(meeting__state__in=COMING_STATES, meeting__is_consultation=False)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Add the meetings under way and the deputies announced, which `SentConvocations` tells."""
        states = (*COMING_STATES, Meeting.State.OPEN)
        rows = Participant.objects.on_roll().with_answer()
        rows = rows.filter(meeting__state__in=states, meeting__is_consultation=False)
        if not asking.is_person:
            return [Link(rows, "organisation")]
        return [Link(rows, "person"), Link(rows.filter(answer=Answer.Kind.DEPUTY), "answer_deputy")]

    def get_held_filter(self, change: Change) -> Q:
        return Q(meeting__starts_at__date__gte=change.on, meeting__ends_at__gt=timezone.now())

    def describe(self, row: Participant, reading: Reading) -> Sentence:
        kind = "Invitation" if row.is_guest else "Convocation"
        text = format_html("{} : {} du {}", kind, describe_meeting(row.meeting), french_date(row.meeting.day))
        return Sentence(add_parties(text, reading, row.person, row.organisation))


@register
class Proxies(Involvement[Proxy]):
    """The proxies given or held for a coming meeting. Only an event reads them."""

    code = "proxy"
    label = "Pouvoirs"
    noun = "un pouvoir pour une prochaine séance"
    qualifiers = (
        build_meeting_qualifier("giver__meeting", Q(state=Meeting.State.CONVENED, is_consultation=False)),
        Choices("side", "Sens", "side", [("giver", "Donné"), ("holder", "Reçu")]),
    )
    model = Proxy
    permissions = (VIEW_MEETINGS,)
    topic = Topic.MEETINGS
    person = ("giver__person", "holder__person")
    organisation = ("giver__organisation", "holder__organisation")
    position = 32
    related = (
        "giver__meeting__body",
        "giver__person",
        "giver__organisation",
        "holder__person",
        "holder__organisation",
    )
    outcomes = dict.fromkeys((*DEPARTURES, EventKind.LEAVING, EventKind.ABSORPTION), (LapseProxy(),))
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_rows(self) -> QuerySet[Proxy]:
        return Proxy.objects.filter(ended_at=None, giver__meeting__state=Meeting.State.CONVENED)

    def get_held_filter(self, change: Change) -> Q:
        return Q(giver__meeting__starts_at__date__gte=change.on, giver__meeting__ends_at__gt=timezone.now())

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        record = "person" if asking.is_person else "organisation"
        return [
            Link(self.get_rows().alias(side=Value(side)), f"{side}__{record}") for side in ("giver", "holder")
        ]

    def describe(self, row: Proxy, reading: Reading) -> Sentence:
        meeting = row.giver.meeting
        holder = format_participant(row.holder) if row.holder else "en blanc"
        return Sentence(
            format_html("Pouvoir : {} du {}", describe_meeting(meeting), french_date(meeting.day)),
            details=[f"{format_participant(row.giver)} → {holder}"],
        )


@register
class Approvals(RequestInvolvement[Approval]):
    kind_class = ApprovalRequest
    code = "approval"
    label = "Validations et signatures"
    noun = "une demande de validation ou de signature"
    past_values = {}
    qualifiers = (
        build_body_qualifier("meeting__body"),
        build_yes_no("agenda", "Objet", Q(subject=Approval.Subject.AGENDA), "Ordre du jour", "Procès-verbal"),
    )
    topic = Topic.MEETINGS
    position = 60
    own_outcomes = {
        EventKind.RETIREMENT: (WithdrawApproval(), KeepSignature()),
        EventKind.DEATH: (WithdrawApproval(),),
    }

    def get_rows(self) -> QuerySet[Approval]:
        """Return the approvals that were given, and those that the meeting still awaits."""
        is_pending = self.kind.get_open_filter() & Q(withdrawn_on=None)
        return super().get_rows().filter(Q(approved_at__isnull=False) | is_pending)

    def describe(self, row: Approval, reading: Reading) -> Sentence:
        meeting = format_html("{} du {}", describe_meeting(row.meeting), french_date(row.meeting.day))
        status = status_tag(row.outcome, Tone.SUCCESS if row.approved_at else Tone.WARNING)
        return Sentence(format_html("{} : {}", row.get_subject_display(), meeting), status=status)

    def summarise(self, rows: Sequence[Approval], reading: Reading) -> list[str]:
        return [link_to_record(row.meeting, f"{row} ({row.meeting.body.short_name})") for row in rows]


declare_no_involvement(
    "governance.Answer.deputy", reason="It only announces a deputy. The presence tells who came."
)
declare_no_involvement(
    "governance.Meeting.president",
    reason="A copy of who held the presidency when a consultation began, which the mandate tells.",
)
