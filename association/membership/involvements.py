"""What an organisation's record tells of its membership, its events and its colleges."""

from collections.abc import Set
from datetime import timedelta
from functools import partial
from typing import Any

from django.db.models import Case, DateField, F, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Cast
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.involvements import events
from association.involvements.asking import EVER, Asking, Link, Period
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Case as QualifierCase
from association.involvements.qualifiers import Cases, Choices, DateRange
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from association.involvements.sentences import describe_period, offer_transitions, tag_if_upcoming
from association.involvements.year import Year, YearFacts
from association.membership import year_facts
from association.membership.backoffice.requirements import (
    annotate_missing_signatures,
    build_lacks_filter,
    get_missing_requirements,
)
from association.membership.leaving.models import Resignation
from association.membership.models import CollegePeriod, Membership, MembershipEvent
from association.membership.outcomes import ENDINGS, DropCollegeChange
from association.membership.rules.founding_texts import TextKind
from association.membership.rules.lifecycle import DEPARTURE_EVENTS, EventKind, Status
from cms.backoffice.display import link_to_record, status_tag, tone_by
from cms.core.dated import ends_after_q, today
from cms.core.french import format_list, french_date

VIEW_PERMISSION = "membership.view_membership"
CHANGE_PERMISSION = "membership.change_membership"
DECIDE_PERMISSION = "membership.decide_membership"
#: The reasons for these events are grievances against a member, which only decision makers may read.
CONFIDENTIAL_REASON_KINDS = (EventKind.SUSPENSION, EventKind.EXCLUSION, EventKind.REFUSAL)


def offer_event(label: str, membership: Membership, kind: events.EventKind) -> Action:
    url = reverse("life_event_organisation", args=[membership.organisation_id], query={"evenement": kind})
    return Action(label, url)


def build_day_before(path: str) -> Cast:
    return Cast(F(path) - timedelta(days=1), DateField())


def build_unsigned_filter(kind: str, asking: Asking) -> Q:
    return Q(status_on__in=[Status.CANDIDATE, Status.ADMITTED]) & build_lacks_filter(kind, asking.on)


MISSING_REQUIREMENTS = {
    "decision": QualifierCase("Décision d’admission", Q(status_on=Status.CANDIDATE)),
    **{
        kind.value: QualifierCase(f"Signature : {kind.label.lower()}", partial(build_unsigned_filter, kind))
        for kind in TextKind
    },
}


class MembershipInvolvement[Row: Any](Involvement[Row]):
    """Rows that belong to a membership. A site that has joined in its own name has its own."""

    permissions: tuple[str, ...] = (VIEW_PERMISSION,)
    topic = Topic.MEMBERSHIP
    organisation: tuple[str, ...] = ("membership__organisation",)
    includes_sites = False
    #: The membership itself ends, or changes college, by the actions of the events (event_types.py).
    unaffected_by: Set[events.EventKind] = events.ORGANISATION_EVENTS


@register
class Memberships(MembershipInvolvement[Membership]):
    """The membership that has not ended. The thread tells its events instead of its dates.

    A condition reads the status of its own day. Between two dates, it finds who was a member in between.
    """

    code = "membership"
    label = "Adhésion"
    noun = "une adhésion"
    past_values = {"status": sorted(set(Status) - Status.open())}
    is_dated = True
    qualifiers = (
        Choices("status", "Statut", "status_on", Status.choices),
        DateRange("joined", "Premier jour d’adhésion", "active_from"),
        DateRange("left", "Dernier jour d’adhésion", "last_day_on"),
        Cases("missing", "Élément manquant", MISSING_REQUIREMENTS, permission=VIEW_PERMISSION),
    )
    model = Membership
    organisation = ("organisation",)
    end = "ended_on"
    position = 10
    outcomes = {
        **dict.fromkeys(ENDINGS, (Follow("Prend fin"),)),
        events.EventKind.COLLEGE: (Follow("Continue, dans le nouveau collège"),),
    }
    unaffected_by = events.ORGANISATION_EVENTS - outcomes.keys()

    def is_askable(self, asking: Asking) -> bool:
        """Every record of an organisation shows the status and the dates of its membership."""
        return super().is_askable(asking) or asking.user.has_perm("organisations.view_organisation")

    def filter_by_period(self, rows: QuerySet[Membership], period: Period, asking: Asking) -> QuerySet[Any]:
        memberships = rows.with_status(asking.on)  # type: ignore[attr-defined]
        memberships = memberships.annotate(last_day_on=build_day_before("ended_on"))
        if period.is_now:
            return memberships.filter(status_on__in=sorted(Status.open()))
        if period == EVER:
            return memberships.filter(status_on__isnull=False)
        first_day, last_day = period.get_bounds(asking.day)
        has_not_ended = ends_after_q(first_day, "ended_on") if first_day else Q()
        return memberships.filter(has_not_ended, active_from__lte=last_day)

    def prepare(self, rows: QuerySet[Membership], reading: Reading) -> QuerySet[Membership]:
        return annotate_missing_signatures(rows.with_college())  # type: ignore[attr-defined]

    def describe(self, row: Any, reading: Reading) -> Sentence:
        from association.membership.backoffice.membership_actions import RECORD_KEEPING_VIEWS
        from association.membership.backoffice.memberships import STATUS_TONES

        text = "Demande d’adhésion"
        if row.active_from:
            text = f"Membre {describe_period(row.active_from, row.last_day).lower()}"
        details = []
        if row.college_name:
            details.append(f"Collège : {row.college_name}")
        if row.territorial_network:
            details.append(f"Adhère par l’intermédiaire de : {row.territorial_network}")
        if missing := get_missing_requirements(row):
            details.append(f"Il manque : {format_list(missing)}")
        get_tone = tone_by("status", **STATUS_TONES)
        status = status_tag(row.get_status_display(), get_tone(row))
        actions = offer_transitions("membership", row, RECORD_KEEPING_VIEWS, reading)
        if reading.user.has_perm(DECIDE_PERMISSION):
            actions.append(offer_event("Changer de collège", row, events.EventKind.COLLEGE))
        has_page = row.status in Status.open() and row.status != Status.CANDIDATE
        if has_page and reading.user.has_perm(CHANGE_PERMISSION):
            url = reverse("membership:page_link", args=[row.organisation_id])
            actions.append(Action("Envoyer le lien de sa page", url))
        return Sentence(text, details, status, actions)

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_membership_facts(year)


@register
class MembershipEvents(MembershipInvolvement[MembershipEvent]):
    """Admissions, suspensions and departures. One that is decided for a later day is current."""

    code = "membership_event"
    logged_as = tuple(f"membership.{kind}" for kind in EventKind.values)
    label = "Événements d’adhésion"
    noun = "un événement d’adhésion"
    can_be_current = False
    qualifiers = (Choices("kind", "Événement", "kind", EventKind.choices),)
    model = MembershipEvent
    start = "displayed_on"
    recorded_at = "recorded_at"
    position = 20
    related = (
        "recorded_by",
        "membership__organisation",
        "membership__merged_into",
        "membership__resignation",
    )
    covers = ("membership.Membership.merged_into",)

    def get_rows(self) -> QuerySet[MembershipEvent]:
        """Annotate `displayed_on`, which is the SQL equivalent of `get_displayed_date()`."""
        day_before = build_day_before("on")
        displayed_on = Case(When(kind__in=sorted(DEPARTURE_EVENTS), then=day_before), default=F("on"))
        return MembershipEvent.objects.annotate(displayed_on=displayed_on)

    def filter_by_record(
        self, rows: QuerySet[MembershipEvent], reading: Reading
    ) -> QuerySet[MembershipEvent]:
        """Add the mergers by which the organisation absorbed other members."""
        is_own = Q(membership__organisation=reading.record)
        return rows.filter(is_own | Q(membership__merged_into=reading.record, kind=EventKind.MERGER))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        (own,) = super().get_links(asking, period)
        return [own, Link(own.rows.filter(kind=EventKind.MERGER), "membership__merged_into")]

    def get_current_filter(self) -> Q:
        return Q(on__gt=today())

    def describe(self, row: Any, reading: Reading) -> Sentence:
        user = reading.user
        details = [row.decision]
        actions = []
        if row.kind not in CONFIDENTIAL_REASON_KINDS or user.has_perm(DECIDE_PERMISSION):
            details.append(row.reason)
        resignation = getattr(row.membership, "resignation", None)
        if row.kind == EventKind.RESIGNATION and resignation and user.has_perm(CHANGE_PERMISSION):
            details.append(describe_resignation(resignation))
            if resignation.letter:
                url = reverse("membership:resignation_letter", args=[resignation.pk])
                actions.append(Action("Télécharger la lettre", url))
            url = reverse("membership:joindre-lettre", args=[row.membership_id])
            actions.append(Action("Remplacer la lettre" if resignation.letter else "Joindre la lettre", url))
        author = f" par {row.recorded_by}" if row.recorded_by else ""
        details.append(f"Saisi le {timezone.localdate(row.recorded_at):%d/%m/%Y}{author}")
        if status := tag_if_upcoming(row.on):
            label = "Dernier jour d’adhésion" if row.kind in DEPARTURE_EVENTS else "Date d’effet"
            details.insert(0, f"{label} : {french_date(row.displayed_on)}")
        return Sentence(self.name_event(row, reading), list(filter(None, details)), status, actions)

    def name_event(self, event: MembershipEvent, reading: Reading) -> str:
        membership = event.membership
        if event.kind != EventKind.MERGER or not membership.merged_into:
            return event.get_kind_display()
        if membership.organisation == reading.record:
            return format_html("Fusion dans « {} »", link_to_record(membership.merged_into))
        return format_html("Fusion : absorbe « {} »", link_to_record(membership.organisation))


def describe_resignation(resignation: Resignation) -> str:
    letter = f"Lettre du {french_date(resignation.letter_date)}," if resignation.letter_date else "Lettre"
    text = f"{letter} reçue le {french_date(resignation.received_on)}"
    if signatory := ", ".join(filter(None, (resignation.signatory, resignation.capacity))):
        text += f", signée par {signatory}"
    return text


@register
class Colleges(MembershipInvolvement[CollegePeriod]):
    """The first college of a membership, and its changes. One that is decided for a later day is current."""

    code = "college"
    logged_as = ("membership.change_college",)
    label = "Changements de collège"
    asked_as = "college"  # This is the field of criteria.py.
    model = CollegePeriod
    start = "start_on"
    position = 30
    outcomes = dict.fromkeys(ENDINGS, (DropCollegeChange(),))
    unaffected_by = events.ORGANISATION_EVENTS - ENDINGS

    def get_current_filter(self) -> Q:
        return Q(start_on__gt=today())

    def prepare(self, rows: QuerySet[CollegePeriod], reading: Reading) -> QuerySet[CollegePeriod]:
        earlier = CollegePeriod.objects.filter(
            membership=OuterRef("membership"), start_on__lt=OuterRef("start_on")
        )
        former_college = Subquery(earlier.order_by("-start_on").values("college__name")[:1])
        return rows.select_related("college").annotate(former_college=former_college)

    def describe(self, row: Any, reading: Reading) -> Sentence:
        college = link_to_record(row.college)
        if row.former_college:
            text = format_html("Changement de collège : {} → {}", row.former_college, college)
        else:
            text = format_html("Collège : {}", college)
        details = [row.decision] if row.decision else []
        if status := tag_if_upcoming(row.start_on):
            details.insert(0, describe_period(row.start_on, None))
        return Sentence(text, details, status)
