"""The voting page of a personal convocation link, which needs neither an account nor a code."""

from __future__ import annotations

from functools import partial
from typing import Any, Self, cast

from django.db.models import QuerySet
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.meetings.services.participants import can_represent
from association.governance.models import Participant, Presence
from association.governance.votes.voting_pages import VotingPage, cached_until_write
from association.people.models import Person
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
    """Map the ID of each participant who is present to that of the person on file who attends for it."""
    presences = Presence.objects.filter(
        participant__meeting=meeting_id, left_at=None, delegate_name=""
    ).order_by()
    # A presence that names nobody is that of the holder.
    return dict(presences.values_list("participant", Coalesce("person", "participant__person")))


class VotingLinkPage(PersonalLinkMixin, VotingPage):
    """The voting page for the recipient of a convocation, while they attend for a participant."""

    template_name = "association/governance/votes/voting.html"
    link_class = VotingLink
    target_name = "participant"
    invalid_link_template = "association/governance/convocation_invalid_link.html"

    @cached_property
    def casters(self) -> list[Participant]:
        """Return the participants for which the recipient of the link is attending."""
        meeting_id = self.participant.meeting_id
        attendees = cached_until_write(f"attendees {meeting_id}", partial(get_attendee_ids, meeting_id))
        person = cast(Person, self.personal_link.person)
        attended_ids = {pk for pk, person_id in attendees.items() if person_id == person.pk}
        casters = [self.participant] if self.participant.pk in attended_ids else []
        if other_ids := attended_ids - {self.participant.pk}:
            others = VotingLink.get_queryset().filter(pk__in=other_ids)
            casters += [other for other in others if can_represent(other, person)]
        return casters

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "meeting": self.participant.meeting,
            "convocation_url": reverse("governance_convocation", args=[self.kwargs["token"]]),
        }
