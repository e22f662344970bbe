"""The voting page of a personal convocation link, which needs neither an account nor a code."""

from __future__ import annotations

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.models import Participant
from association.governance.votes.voting_pages import VotingPage
from cms.links.views import PersonalLinkMixin


class VotingLink(ConvocationLink):
    """The convocation link as the voting page loads it: with no names, because every phone polls it."""

    url_name = "governance_link_vote"

    @classmethod
    def get_queryset(cls) -> QuerySet[Participant]:
        return Participant.objects.exclude(invited_at=None).select_related("meeting").order_by("pk")


class VotingLinkPage(PersonalLinkMixin, VotingPage):
    """The voting page for the recipient of a convocation, while they attend for its participant."""

    template_name = "association/governance/votes/voting.html"
    link_class = VotingLink
    target_name = "participant"
    invalid_link_template = "association/governance/convocation_invalid_link.html"

    @cached_property
    def casters(self) -> list[Participant]:
        """Return the participant of the link, unless nobody or somebody else is attending for it."""
        attendees = (
            self.participant.presences.filter(left_at=None).order_by().values_list("person", flat=True)
        )
        # A presence that names nobody is that of the holder.
        attendee_ids = {person_id or self.participant.person_id for person_id in attendees}
        return [self.participant] if self.personal_link.person.pk in attendee_ids else []

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "meeting": self.participant.meeting,
            "convocation_url": reverse("governance_convocation", args=[self.kwargs["token"]]),
        }
