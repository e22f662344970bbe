"""The « Mon espace » page for voting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.functional import cached_property

from association.governance.models import Elector, Mandate, Participant
from association.governance.votes.voting_pages import VotingPage, cached_until_write
from association.membership.models import Representative
from association.people.espace.pages import PersonalAreaMixin

if TYPE_CHECKING:
    from association.people.models import User


def get_participants_represented_now(user: User) -> QuerySet[Participant]:
    """Return the participants for which the user is now attending an open meeting, proxies excluded.

    A term that ends during the meeting still counts. One that no longer exists, after an import or a merge
    was undone, does not.
    """
    day = OuterRef("meeting__starts_at__date")
    user_term = Q(person__user=user, start_on__lte=day) & (Q(end_on=None) | Q(end_on__gte=day))
    represents = Representative.objects.filter(user_term, organisation=OuterRef("organisation"))
    holds = Mandate.objects.filter(user_term, seat=OuterRef("seat"))
    by_name = Q(presences__person__user=user)
    by_right = Q(presences__person=None, presences__delegate_name="", person__user=user)
    arrived = {"presences__arrived_at__isnull": False, "presences__left_at": None}
    present = Participant.objects.filter(by_name | by_right, meeting__state="open", **arrived)
    return present.filter(Q(is_guest=True) | Exists(represents) | Exists(holds)).distinct()


def has_pending_vote(user: User) -> bool:
    """Return whether the user has a vote to cast by phone now."""
    return Elector.objects.filter(
        caster__in=get_participants_represented_now(user),
        voted=False,
        ballot__state="open",
        ballot__by_phone=True,
    ).exists()


class VotingView(PersonalAreaMixin, VotingPage):
    """The page « Voter », for signed-in users who are attending a meeting."""

    title = "Voter"
    template_name = "association/governance/votes/espace/voting.html"

    @property
    def needs_person(self) -> bool:
        """Spare a query to those who attend, because 300 of them poll every few seconds."""
        return self.request.method != "POST" and not self.casters

    @cached_property
    def casters(self) -> list[Participant]:
        user = self.request.user
        return cached_until_write(
            f"casters {user.pk}", lambda: list(get_participants_represented_now(user).order_by())
        )
