"""The links that vote, and the e-mail that carries one and nothing else.

People reply to a convocation or a written consultation, and the reply quotes its link to whoever reads the
network's mailbox. That link therefore does not vote. A voting link opens the same pages, is revoked with it,
and is sent when needed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import timedelta
from functools import partial
from hashlib import sha256
from typing import Any, Self

from django.conf import settings
from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils import timezone

from association.governance.meetings.services.delegates import (
    DelegateLink,
    get_delegate_answers,
    get_delegate_key,
    is_link_withheld,
)
from association.governance.meetings.services.meeting_emails import (
    CAN_VOTE,
    ConvocationLink,
    get_message_key_prefix,
)
from association.governance.models import Meeting, Participant, Presence
from association.people.models import Person
from cms.core import shared_cache
from cms.links.models import Revocation
from cms.mail.services import queue_email

#: Asking for one's link again within the same period of this length sends nothing more.
RESEND_PERIOD = timedelta(minutes=10)


def cached_until_write(key: str, compute: Callable[[], Any]) -> Any:
    """Keep what every phone asks for at each poll, until a table that it was read from is written.

    With several machines nothing is kept, because it decides who may vote: a machine that is cut off from the
    shared cache could not tell the others that it has revoked a link.
    """
    return compute() if "shared" in settings.CACHES else shared_cache.cached(f"voting {key}", compute)


class VotingLink(ConvocationLink):
    """A representative's voting link. It is loaded with no names, because every phone polls its page."""

    url_name = "governance_link_vote"

    def get_data(self) -> object:
        return CAN_VOTE

    @classmethod
    def get_queryset(cls) -> QuerySet[Participant]:
        revocations = Revocation.objects.filter(purpose=cls.purpose, target_id=OuterRef("meeting"))
        invited = Participant.objects.exclude(invited_at=None).select_related("meeting")
        return invited.annotate(has_revocations=Exists(revocations)).order_by("pk")

    def is_revoked(self) -> bool:
        """Spare a query at a meeting where no link was replaced, as most are."""
        return getattr(self.target, "has_revocations", True) and super().is_revoked()

    @classmethod
    def load_payload(cls, payload: list[Any]) -> Self | None:
        """Check the link again only after a write to one of its tables, or on a new day.

        This suits a link that has no `max_age`, and whose conditions depend on the date but not on the hour.
        """
        return cached_until_write(f"link {payload}", partial(super().load_payload, payload))


class DelegateVotingLink(DelegateLink):
    """A delegate's voting link. It is loaded from the cache, because every phone polls its page."""

    url_name = "governance_delegate_vote"

    def get_data(self) -> object:
        return CAN_VOTE

    @classmethod
    def load_payload(cls, payload: list[Any]) -> Self | None:
        return cached_until_write(f"delegate link {payload}", partial(super().load_payload, payload))


def get_resend_occasion() -> str:
    """Return the occasion of a link that its recipient asks for now."""
    return f"asked{timezone.now().timestamp() // RESEND_PERIOD.total_seconds():.0f}"


def send_voting_links(meeting: Meeting, presences: Iterable[Presence], *, occasion: str = "") -> None:
    """E-mail their voting link to those of some attendees who can vote by phone.

    Somebody who has no address, or was not convened or announced from the site, gets none: they vote from
    Mon espace or with a voting code.

    Args:
        occasion: Each attendee gets one e-mail for it. It defaults to the minute of their arrival.
    """
    for presence in presences:
        participant = presence.participant
        can_vote = participant.has_vote and (meeting.rule_set.remote_voting or not presence.remote)
        if not (can_vote and participant.invited_at):
            continue
        own_occasion = occasion or f"arrived{presence.arrived_at.timestamp() // 60:.0f}"
        if presence.delegate_name:
            _send_to_delegate(meeting, presence, own_occasion)
        elif presence.person:
            url = VotingLink(participant, presence.person).url
            _send_to_person(meeting, presence.person, url, own_occasion)


def send_postal_voting_link(*, participant: Participant, person: Person) -> None:
    """E-mail a representative the link to their convocation's page from which they can vote in writing."""
    path = reverse(ConvocationLink.url_name, args=[VotingLink(participant, person).token])
    _send_to_person(participant.meeting, person, settings.SITE_URL + path, get_resend_occasion())


def _send_to_person(meeting: Meeting, person: Person, url: str, occasion: str) -> None:
    if person.preferred_email:
        key = f"{person.pk}:{occasion}"
        _queue(meeting, person.formal_name, url, key, to=person.preferred_email, recipient=person)


def _send_to_delegate(meeting: Meeting, presence: Presence, occasion: str) -> None:
    answers = (
        get_delegate_answers(meeting).exclude(delegate_email="").filter(participant=presence.participant)
    )
    answer = answers.first()
    if answer is None or answer.delegate is None or is_link_withheld(answer):
        return
    if answer.delegate.is_named(presence.delegate_name):
        delegate_hash = sha256(repr(get_delegate_key(answer)).encode()).hexdigest()[:16]
        key = f"{delegate_hash}:{occasion}"
        _queue(meeting, answer.delegate_name, DelegateVotingLink(answer).url, key, to=answer.delegate_email)


def _queue(meeting: Meeting, name: str, url: str, key: str, **options: Any) -> None:
    queue_email(
        kind="governance.voting_link",
        template="association/governance/meetings/emails/voting_link.html",
        context={"meeting": meeting, "name": name, "link": url},
        key=f"{get_message_key_prefix(meeting)}voting_link:{key}",
        **options,
    )
