"""Eligibility for board seats: a candidate works for a member of the seat's college."""

from dataclasses import dataclass
from datetime import date

from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.people.models import Affiliation
from cms.core.dated import today
from demo.utils.randomness import seeded_random


@dataclass(frozen=True)
class Candidate:
    """A person who may represent the member organisation they work for."""

    person: int
    organisation: int
    since: date


class CandidatePool:
    """The candidates of each college on any day, in a deterministic order."""

    def __init__(self):
        representatives = set(Representative.objects.active().values_list("organisation", "person"))
        posts = Affiliation.objects.active().exclude(function="").order_by("start_on", "pk")
        candidates = [
            Candidate(person, organisation, since)
            for organisation, person, since in posts.values_list("organisation", "person", "start_on")
        ]
        seeded_random("candidates").shuffle(candidates)
        # Representatives of members are elected first.
        self.candidates = sorted(
            candidates,
            key=lambda candidate: (candidate.organisation, candidate.person) not in representatives,
        )
        self._members = {}

    def of(self, college, on):
        """Return the candidates whose organisation is in the college both on that day and today."""
        member_ids = self._get_member_ids(college, on) & self._get_member_ids(college, today())
        return [
            candidate
            for candidate in self.candidates
            if candidate.since <= on and candidate.organisation in member_ids
        ]

    def _get_member_ids(self, college, on):
        if on not in self._members:
            members = Membership.objects.active(on).with_college(on)
            self._members[on] = list(members.values_list("organisation", "college_id"))
        return {organisation for organisation, college_id in self._members[on] if college_id == college.pk}

    def colleagues(self, candidate, on):
        """Return the other candidates who work for the same member on that day."""
        return [
            other
            for other in self.candidates
            if other.organisation == candidate.organisation and other != candidate and other.since <= on
        ]

    def newcomers(self, since):
        """Return the candidates whose affiliation started on or after a day."""
        return [candidate for candidate in self.candidates if candidate.since >= since]
