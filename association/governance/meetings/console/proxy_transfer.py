"""The form that transfers the proxies of a member who has left the room to other members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.functional import cached_property

from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.services import proxies
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    from association.governance.meetings.console.participants import (
        ParticipantLine,
        ParticipantList,
        ProxyStatus,
    )


class TransferProxiesView(ConsoleFormView):
    """The form that transfers each proxy to an attendee whom the statutes allow to hold it.

    The query parameter "membre" is the id of the current holder.
    """

    page_title = "Réattribuer ses pouvoirs"
    form_template = "backoffice/governance/console/transfer_proxies.html"
    not_found_message = "Ce membre ne détient aucun pouvoir."

    @cached_property
    def roll(self) -> ParticipantList:
        return LiveMeeting(self.meeting).roll

    @cached_property
    def held_proxies(self) -> list[ProxyStatus]:
        """Return the proxies held by the member named in the URL."""
        holder_id = parse_pk(self.request.GET.get("membre"))
        return [proxy for proxy in self.roll.proxies if proxy.holder and proxy.holder.pk == holder_id]

    @property
    def subject(self) -> ParticipantLine | None:
        return self.held_proxies[0].holder if self.held_proxies else None

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "line": self.subject,
            "proxies": [(proxy.giver, self.possible_holders(proxy.giver)) for proxy in self.held_proxies],
            "article": self.meeting.rule_set.proxies_article,
        }

    def possible_holders(self, giver: ParticipantLine) -> list[ParticipantLine]:
        """Return the attendees who can hold this giver's proxy."""
        allowed = {participant.pk for participant in proxies.get_possible_holders(giver.participant)}
        return [line for line in self.roll.lines if line.presence and line.pk in allowed]

    def perform(self) -> str:
        transfers = {}
        for giver in (proxy.giver for proxy in self.held_proxies):
            holder = self.roll.get_line(parse_pk(self.request.POST.get(f"porteur-{giver.pk}")))
            if holder:
                transfers[giver.participant] = holder.participant
        if not transfers:
            raise BusinessRuleError("Choisissez le mandataire de ces pouvoirs.")
        proxies.transfer_proxies(meeting=self.meeting, to=transfers, user=self.request.user)
        return f"{format_count(len(transfers), 'pouvoir')} réattribué{'s' if len(transfers) > 1 else ''}."
