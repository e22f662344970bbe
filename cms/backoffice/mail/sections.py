"""The section of a detail page that lists the e-mails sent to a person or an organisation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from cms.backoffice.display import link_to_record, status_tag, tone_by
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date
from cms.mail import kinds
from cms.mail.models import Message, State

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

MAX_MESSAGES_SHOWN = 10
#: The tone of an e-mail's state. It suits the deliveries of a newsletter too, whose states have these values.
get_message_tone = tone_by(
    "state",
    info=[State.QUEUED, State.CLAIMED, State.SENDING],
    success=[State.ACCEPTED],
    warning=[State.UNCERTAIN],
    danger=[State.REJECTED],
)


def build_messages_section(
    messages: QuerySet[Message], user: AbstractUser, *, tab: str, with_address: bool = False
) -> TableSection:
    """Build the section of the latest messages, without the kinds and subjects that the user may not see."""
    can_open = user.has_perm("outbox.view_message")
    visible = messages.exclude(kind__in=kinds.get_hidden_codes(user)).defer("text", "html")
    rows = []
    for message in visible[:MAX_MESSAGES_SHOWN]:
        title = link_to_record(message) if can_open else kinds.get_safe_title(message)
        status = status_tag(message.get_state_display(), get_message_tone(message))
        row = [title, french_date(message.created_at), status]
        if with_address:
            row.insert(1, message.address)
        rows.append(row)
    headings = ["Objet", "Date", "Statut"]
    if with_address:
        headings.insert(1, "Destinataire")
    return TableSection("Derniers e-mails envoyés", headings, rows, "Aucun.", tab=tab)
