"""The « Mon espace » pages for voting and for counting paper ballots."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib import messages
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.governance.meetings.services.officers import get_eligible_assessors
from association.governance.models import Ballot, Elector, Mandate, Participant
from association.governance.votes.count_entry import CountEntry
from association.governance.votes.services import counting
from association.governance.votes.voting_pages import VotingPage, cached_until_write
from association.membership.models import Representative
from association.people.espace.pages import PersonalAreaMixin
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import get_submitted_record

if TYPE_CHECKING:
    from association.people.models import User


def get_ballots_to_count(user: User) -> QuerySet[Ballot]:
    """Return the secret ballots being counted in open meetings that the user attends as an assessor."""
    assessor_roles = get_eligible_assessors().filter(presence__person__user=user, meeting__state="open")
    rows = Ballot.objects.filter(secret=True, state=Ballot.State.COUNTING)
    return rows.filter(resolution__item__meeting__in=assessor_roles.values("meeting"))


class CountPaperBallotsView(PersonalAreaMixin, TemplateView):
    """The page « Compter les bulletins », where an assessor enters a count from their own phone.

    It shows one ballot at a time, those that the user has not counted first. Nobody sees another person's
    count.
    """

    title = "Dépouillement"
    template_name = "association/governance/votes/espace/counting.html"
    refused = ""

    @cached_property
    def ballots(self):
        return get_ballots_to_count(self.request.user).select_related("resolution__item__meeting")

    def post(self, request):
        try:
            ballot = get_submitted_record(
                self.ballots, request.POST.get("scrutin"), "Le dépouillement de ce vote est terminé."
            )
            typed = CountEntry(ballot, request.POST)
            ballot = counting.enter_count(ballot=ballot, tallies=typed.tallies(), user=request.user)
            messages.success(request, typed.get_success_message(ballot))
        except BusinessRuleError as error:
            self.refused = str(error)
            return self.get(request)
        return redirect(request.path)

    def get_context_data(self, **kwargs):
        counted = self.ballots.filter(counts__entered_by=self.request.user)
        ballot = self.ballots.exclude(pk__in=counted).first() or counted.first()
        return super().get_context_data(**kwargs) | {
            "refused": self.refused,
            "ballot": ballot,
            "counted": ballot in counted,
            "boxes": CountEntry(ballot, self.request.POST).boxes if ballot else [],
        }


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
