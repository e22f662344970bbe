"""The voting page of a personal convocation link, which needs neither an account nor a code."""

from __future__ import annotations

from functools import partial
from typing import Any, Self

from django.db.models import QuerySet
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.models import Participant, Presence
from association.governance.votes.voting_pages import VotingPage, cached_until_write
from cms.links.views import PersonalLinkMixin


class VotingLink(ConvocationLink):
    """The convocation link as the voting page loads it: with no names, because every phone polls it."""

    url_name = "governance_link_vote"

    @classmethod
    def get_queryset(cls) -> QuerySet[Participant]:
        return Participant.objects.exclude(invited_at=None).select_related("meeting").order_by("pk")

    @classmethod
    def load_payload(cls, payload: list[Any]) -> Self | None:
        """Check the link again only after a write to one of its tables, or on a new day.

        This suits a link that has no `max_age`, and whose conditions depend on the date but not on the hour.
        """
        return cached_until_write(f"link {payload}", partial(super().load_payload, payload))


def get_attendee_ids(meeting_id: int) -> dict[int, int | None]:
    """Map the ID of each participant who is present to that of the person who attends for it."""
    presences = Presence.objects.filter(participant__meeting=meeting_id, left_at=None).order_by()
    # A presence that names nobody is that of the holder.
    return dict(presences.values_list("participant", Coalesce("person", "participant__person")))


class VotingLinkPage(PersonalLinkMixin, VotingPage):
    """The voting page for the recipient of a convocation, while they attend for its participant."""

    template_name = "association/governance/votes/voting.html"
    link_class = VotingLink
    target_name = "participant"
    invalid_link_template = "association/governance/convocation_invalid_link.html"

    @cached_property
    def casters(self) -> list[Participant]:
        """Return the participant of the link, unless nobody or somebody else is attending for it."""
        meeting_id = self.participant.meeting_id
        attendees = cached_until_write(f"attendees {meeting_id}", partial(get_attendee_ids, meeting_id))
        is_attending = attendees.get(self.participant.pk) == self.personal_link.person.pk
        return [self.participant] if is_attending else []

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "meeting": self.participant.meeting,
            "convocation_url": reverse("governance_convocation", args=[self.kwargs["token"]]),
        }
