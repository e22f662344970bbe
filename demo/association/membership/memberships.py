"""Memberships, created in bulk from their histories, with statuses computed by the regular rules."""

from dataclasses import dataclass, field
from itertools import count

from django.utils import timezone

from association.membership.models import CollegePeriod, Membership, MembershipEvent, Signature
from association.membership.rules.lifecycle import EventKind, compute_membership_state
from association.organisations.models import Organisation
from cms.core.french import french_date
from demo.association.membership.histories import VERSIONS, History, generate_history
from demo.association.organisations.organisations import get_seed, is_invented, read_csv_rows
from demo.association.people.identities import pick_full_name
from demo.key_dates import BOARD_MEETINGS, FOUNDING
from demo.size import is_full_size
from demo.utils.randomness import seeded_random

#: The events that need a board decision. A member leaves without one.
DECIDED = {
    EventKind.ADMISSION,
    EventKind.REFUSAL,
    EventKind.SUSPENSION,
    EventKind.REINSTATEMENT,
    EventKind.EXCLUSION,
}
#: Merged member → the organisation that absorbed it.
MERGED_INTO = {
    "Réseau territorial de cancérologie du Ségala": "Réseau territorial de cancérologie des Causses",
    "3C du Piémont pyrénéen": "3C Garonne et Ariège",
}


@dataclass
class MembershipPlan:
    """An organisation with its history and the membership to create."""

    organisation: Organisation
    history: History
    membership: Membership = None
    decisions: dict = field(default_factory=dict)

    @property
    def invented(self):
        return is_invented(self.organisation)


def create_memberships(colleges, texts, facilities, invented, secretary):
    """Make every membership of the demonstration.

    facilities: {FINESS number or legal entity's name: Organisation}; invented: {name: Organisation};
    secretary: the account that recorded the events.
    """
    stories = [
        MembershipPlan(facilities[row["facility"]], generate_history(row["facility"], row["college"]))
        for row in _select_member_facilities(facilities)
    ] + [
        MembershipPlan(
            invented[row["name"]],
            generate_history(get_seed(invented[row["name"]]), row["college"], row["outcome"]),
        )
        for row in read_csv_rows("organisations.csv")
    ]
    _number_decisions(stories)
    today = timezone.localdate()
    for story in stories:
        story.membership = _build_membership(story, today, invented)
    Membership.objects.bulk_create([story.membership for story in stories])
    MembershipEvent.objects.bulk_create(
        event for story in stories for event in _iter_events(story, secretary)
    )
    Signature.objects.bulk_create(
        signature for story in stories for signature in _iter_signatures(story, texts)
    )
    CollegePeriod.objects.bulk_create(
        period for story in stories for period in _iter_periods(story, colleges)
    )


def _select_member_facilities(facilities: dict[str, Organisation]) -> list[dict[str, str]]:
    """Return the rows of the real members. The small size keeps the largest hospitals and a few others."""
    selected = []
    for rank, row in enumerate(read_csv_rows("member-facilities.csv")):
        is_large = facilities[row["facility"]].type.code in ("chu", "clcc")
        interval = 3 if row["college"] == "etablissements-autorises" else 8
        if is_full_size() or is_large or rank % interval == 0:
            selected.append(row)
    return selected


def _number_decisions(stories):
    """Number what the board decided, year by year: « décision n° 2021-04 »."""
    decided = [
        (fact.on, story.organisation.name, fact.kind, story)
        for story in stories
        for fact in story.history.facts
        if fact.kind in DECIDED and fact.on in BOARD_MEETINGS
    ]
    numbers = {}
    for on, _, kind, story in sorted(decided, key=lambda item: item[:3]):
        number = next(numbers.setdefault(on.year, count(1)))
        story.decisions[kind] = (
            f"Conseil d’administration du {french_date(on)}, décision n° {on.year}-{number:02d}"
        )


def _build_membership(story, today, invented):
    history = story.history
    now = compute_membership_state(history.facts, history.signed(), today, VERSIONS)
    into = MERGED_INTO.get(story.organisation.name)
    return Membership(
        organisation=story.organisation,
        status=now.status,
        active_from=now.active_from,
        ended_on=now.ended_on,
        merged_into=invented[into] if into else None,
    )


def _iter_events(story, secretary):
    for fact in story.history.facts:
        decision = story.decisions.get(fact.kind, "")
        if fact.kind == EventKind.ADMISSION and fact.on == FOUNDING:
            decision = "Assemblée générale constitutive, effet au 1er janvier 2018"
        yield MembershipEvent(
            membership=story.membership,
            kind=fact.kind,
            on=fact.on,
            decision=decision,
            reason=story.history.reasons.get(fact.kind, ""),
            recorded_by=secretary,
        )


def _iter_signatures(story, texts):
    """Yield the signatures. A real establishment is signed for by its management, not a named person."""
    if story.invented:
        rng = seeded_random(get_seed(story.organisation))
        signatory = pick_full_name(rng)
        capacity = rng.choice(["présidence", "direction", "coordination"])
    else:
        signatory = "La direction"
        capacity = "représentation légale"
    for kind, version, signed_on in story.history.signatures:
        yield Signature(
            membership=story.membership,
            text=texts[kind, version],
            signed_on=signed_on,
            signatory=signatory,
            capacity=capacity,
        )


def _iter_periods(story, colleges):
    for college, start_on, end_on in story.history.periods:
        moved = start_on != story.history.facts[0].on
        yield CollegePeriod(
            membership=story.membership,
            college=colleges[college],
            start_on=start_on,
            end_on=end_on,
            decision="Conseil d’administration du 13 décembre 2024, sur demande de l’adhérent"
            if moved
            else "",
        )
