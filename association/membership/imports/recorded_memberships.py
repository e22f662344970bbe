"""The recorded memberships that imported rows are compared with, loaded in a fixed number of queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import date
from types import SimpleNamespace
from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.membership.models import CollegePeriod, Membership
from association.membership.rules.import_rows import (
    CollegePeriodData,
    EventData,
    MembershipHistory,
    SignatureData,
)
from association.membership.rules.lifecycle import ENDING_EVENTS, EventKind, get_displayed_date
from association.membership.services.memberships import check_can_apply
from association.organisations.models import Organisation, Partnership
from cms.core.dated import today
from cms.core.errors import get_refusal

if TYPE_CHECKING:
    from cms.imports.formats import LineResult


@dataclass
class RecordedMembership:
    """A membership and its history. `membership_id` is None for a membership that does not exist yet."""

    history: MembershipHistory = field(default_factory=MembershipHistory)
    membership_id: int | None = None
    signatures_waived: bool = False


class MembershipIndex:
    """The memberships and partnerships of the organisations named in a batch of rows."""

    def __init__(self, organisations: Collection[Organisation]) -> None:
        self.lives = defaultdict(list)
        for membership in _get_prefetched_memberships().filter(organisation__in=organisations):
            self.lives[membership.organisation_id].append(
                RecordedMembership(
                    build_membership_history(membership), membership.pk, membership.signatures_waived
                )
            )
        self.partnerships = defaultdict(list)
        for partnership in Partnership.objects.filter(organisation__in=organisations):
            self.partnerships[partnership.organisation_id].append(partnership)

    @staticmethod
    def get_export_rows() -> list[SimpleNamespace]:
        """Return one export row for each membership in the database."""
        return [
            build_membership_export_row(membership)
            for membership in _get_prefetched_memberships().order_by("organisation_id", "pk")
        ]

    def find_membership(
        self, organisation: Organisation, applied_on: date | None, line_result: LineResult
    ) -> RecordedMembership:
        """Return the membership that a row refers to, or an empty RecordedMembership for a new one.

        A row with an application date matches on that date, and is rejected if another membership is open. A
        row without one matches the open membership, or else the only one.
        """
        candidates = self.lives[organisation.pk]
        for candidate in candidates:
            if applied_on and candidate.history.get_event(EventKind.APPLICATION).on == applied_on:
                return candidate
        open_membership = next(
            (candidate for candidate in candidates if not candidate.history.ended_on), None
        )
        if applied_on is None:
            if open_membership or len(candidates) == 1:
                return open_membership or candidates[0]
        elif open_membership:
            day = open_membership.history.get_event(EventKind.APPLICATION).on
            line_result.add_error(
                f"« {organisation} » a une adhésion en cours, dont la candidature est du {day:%d/%m/%Y}.",
                "Candidature le",
                f"{applied_on:%d/%m/%Y}",
            )
        return RecordedMembership()

    def check_application(self, organisation: Organisation, on: date | None, line_result: LineResult) -> None:
        """Reject the row if the application breaks a rule that the back office also enforces."""
        if on is None:
            return
        ends = [membership.history.ended_on for membership in self.lives[organisation.pk]]
        if refusal := get_refusal(
            check_can_apply, organisation, on, ends, self.partnerships[organisation.pk]
        ):
            line_result.add_error(refusal)


def _get_prefetched_memberships() -> QuerySet[Membership]:
    return Membership.objects.select_related("organisation").prefetch_related(
        "events", "signatures__text", "college_periods__college"
    )


def build_membership_history(membership: Membership) -> MembershipHistory:
    """Return the history of a membership whose events, signatures and college periods are prefetched."""
    periods = _get_begun_periods(membership)
    last = periods[-1] if periods else None
    period = CollegePeriodData(last.college_id, last.start_on) if last else None
    events = [
        EventData(event.kind, event.on, event.decision, event.reason) for event in membership.events.all()
    ]
    signatures = [
        SignatureData(signature.text.kind, signature.signed_on) for signature in membership.signatures.all()
    ]
    return MembershipHistory(events, signatures, period)


def build_membership_export_row(membership: Membership) -> SimpleNamespace:
    """Return a membership with one attribute per spreadsheet column."""
    history = build_membership_history(membership)
    organisation = membership.organisation
    line = {
        "reference": organisation.pk,
        "finess": organisation.finess,
        "siret": organisation.siret,
        "rna": organisation.rna,
        "organisation": str(organisation),
        "city": organisation.city,
        "applied_on": history.get_event(EventKind.APPLICATION).on,
    }
    periods = _get_begun_periods(membership)
    if periods:
        line |= {
            "college": periods[-1].college_id,
            "college_since": periods[-1].start_on,
            "college_decision": periods[-1].decision,
        }
    if admission := history.get_event(EventKind.ADMISSION):
        line |= {"admitted_on": admission.on, "admission_decision": admission.decision}
    ending = next((event for event in history.events if event.kind in ENDING_EVENTS), None)
    if ending:
        line |= {
            "ending": ending.kind,
            "ended_on": get_displayed_date(ending.kind, ending.on),
            "ending_decision": ending.decision,
            "ending_reason": ending.reason,
        }
    return SimpleNamespace(**line)


def _get_begun_periods(membership: Membership) -> list[CollegePeriod]:
    """Return the prefetched periods in a college, without a change that is only planned."""
    return [period for period in membership.college_periods.all() if period.start_on <= today()]
