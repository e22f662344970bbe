"""« Voter » in Mon espace, for those present at a meeting."""

from django.db.models import Exists, OuterRef, Q
from django.utils.functional import cached_property

from association.governance.models import Elector, Mandate, Participant
from association.governance.votes.voting_pages import VotingPage
from association.membership.models import Representative
from association.people.espace.pages import SpacePage


def sitting_now(user):
    """The lines of the roll a person sits for at this moment, themselves.

    A term that ends during the meeting lets them sit on; one that was never theirs (an import or a merge
    that is undone) does not.
    """
    day = OuterRef("meeting__starts_at__date")
    theirs = Q(person__user=user, start_on__lte=day) & (Q(end_on=None) | Q(end_on__gte=day))
    represents = Representative.objects.filter(theirs, organisation=OuterRef("organisation"))
    holds = Mandate.objects.filter(theirs, seat=OuterRef("seat"))
    by_name = Q(presences__person__user=user)
    by_right = Q(presences__person=None, person__user=user)
    arrived = {"presences__arrived_at__isnull": False, "presences__left_at": None}
    here = Participant.objects.filter(by_name | by_right, meeting__state="open", **arrived)
    return here.filter(Q(guest=True) | Exists(represents) | Exists(holds)).distinct()


def votes_wait(user):
    """Whether somebody has a vote to cast now."""
    return Elector.objects.filter(
        caster__in=sitting_now(user), voted=False, ballot__state="open", ballot__by_phone=True
    ).exists()


class VotingView(SpacePage, VotingPage):
    title = "Voter"
    template_name = "governance/espace/voting.html"

    @property
    def needs_person(self):
        """Whoever votes sits already: two hundred do so in the same minute, and nothing is asked in vain."""
        return self.request.method != "POST"

    @cached_property
    def casters(self):
        return sitting_now(self.request.user)
