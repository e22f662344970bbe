"""The personal data in the outbox: its export, erasure and retention period."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet
from django.utils import timezone

from cms.mail import kinds
from cms.mail.models import Attachment, Message, MessageEvent, State
from cms.mail.rules import LOCAL_DELIVERY_REPLY
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


ERASED_ADDRESS = "efface@maillage.invalid"


def get_messages_to(subject: Subject) -> QuerySet[Message]:
    """Return the messages sent to a data subject, matched by person record, account or e-mail address.

    Staff can change who a record belongs to and which addresses it has. A signed-in user therefore gets only
    the messages sent to addresses they have verified. A security warning linked to another record is not the
    subject's, and is not erased with them.
    """
    linked_warning = Q(kind__in=kinds.get_warning_codes(), recipient_id__isnull=False)
    by_address = Q(address__in=subject.emails) & ~linked_warning
    by_record = Q(pk__in=[])
    for model, key in (("person", subject.person_id), ("user", subject.user_id)):
        record = {"recipient_type__app_label": "people", "recipient_type__model": model}
        by_record |= Q(recipient_id=key or 0, **record)
    if subject.is_self_service:
        by_record &= Q(address__in=subject.emails)
        # The address may have belonged to somebody else before.
        by_address &= Q(recipient_id=None) | ~Q(recipient_type__model__in=("person", "user"))
        if not subject.include_mentions:  # The user may have left a shared mailbox that they once verified.
            return Message.objects.filter(by_record)
    return Message.objects.filter(by_address | by_record)


def get_unsent_warnings(subject: Subject) -> QuerySet[Message]:
    """Return the unsent security warnings about a person's record, whatever their address.

    The address is ignored because staff may have just replaced the person's address with somebody else's.
    """
    return get_messages_to(subject).filter(
        kind__in=kinds.get_warning_codes(), state__in=(State.QUEUED, State.CLAIMED)
    )


def anonymise_messages(rows: QuerySet[Message], subject: Subject) -> None:
    """Erase the messages sent to a person, and the mentions of that person in other messages.

    The dates and the outcome of each message are preserved.
    """
    erase_message_contents(rows)
    if not subject.is_limited_to_rows:
        redact_messages(Mentions(subject))


def redact_messages(mentions: Mentions) -> None:
    """Remove a person from the messages that name them, or have them as Reply-To.

    These messages also lose their HTML body and, once sent, their attachments.
    """
    # An unsent security warning is left intact.
    others = Message.objects.exclude(
        kind__in=kinds.get_warning_codes(), state__in=(State.QUEUED, State.CLAIMED)
    )
    invitations = others.exclude(invitation_key="")
    mentions.redact_rows(mentions.rows(invitations, "invitation"), "invitation")
    rows = mentions.rows(others, "subject", "text", "html", "reply_to")
    mentions.redact_rows(rows, "subject", "text", "reply_to")
    # Tags and entities can split a name in HTML, so that body is dropped. The plain text has the same
    # content.
    rows.exclude(html="").update(html="")
    Attachment.objects.filter(message__in=rows.exclude(state__in=(State.QUEUED, State.CLAIMED))).delete()


def erase_message_contents(rows: QuerySet[Message]) -> int:
    """Erase the recipient, content and attachments of messages, and return the number of messages."""
    keys = list(rows.values_list("pk", flat=True))
    Attachment.objects.filter(message__in=keys).delete()
    MessageEvent.objects.filter(message__in=keys).update(detail="")
    # Unsent messages are cancelled, even claimed ones: the sender checks the state again before sending.
    Message.objects.filter(pk__in=keys, state__in=(State.QUEUED, State.CLAIMED)).update(
        state=State.CANCELLED, lease_owner=None, lease_until=None, settled_at=timezone.now()
    )
    # A server's reply may quote the address. That of the local mailbox tells that nothing was delivered.
    Message.objects.filter(pk__in=keys).exclude(reply=LOCAL_DELIVERY_REPLY).update(reply="")
    return Message.objects.filter(pk__in=keys).update(
        address=ERASED_ADDRESS,
        recipient_type=None,
        recipient_id=None,
        related_record="",
        subject="",
        text="",
        html="",
        reply_to="",
        headers={},
        invitation_key="",
        invitation={},
        key=None,
    )


declare_table(
    "outbox.Message",
    "E-mails envoyés par le réseau : adresse, objet, texte",
    purpose="Savoir ce qui a été écrit à qui, et retrouver un e-mail perdu",
    retention="Douze mois",
    erasure=Erasure.ANONYMISE,
    rows=get_messages_to,
    export_columns={
        "Créé le": "created_at",
        "À": "address",
        "Objet": "subject",
        "Texte": lambda row: "Confidentiel, effacé une fois l’e-mail envoyé" if row.is_secret else row.text,
        "Statut": "state",
    },
    erase=anonymise_messages,
)
declare_table(
    "outbox.Attachment",
    "Pièces jointes des e-mails",
    purpose="Savoir ce qui a été envoyé à qui",
    retention="Douze mois",
    erasure=Erasure.DELETE,
    follows="message",
    export_columns={"Nom": "name", "Type": "content_type"},
)
declare_no_personal_data("outbox", MessageEvent="names only the member of staff who acted")
declare_retention(
    "outbox.messages",
    "E-mails envoyés",
    months=12,
    minimum=6,
    basis="Délibération CNIL n° 2021-122 : journaux, six à douze mois",
    find_expired=lambda cutoff: Message.objects.filter(settled_at__lt=cutoff),
)
