"""E-mails that staff write to members, and the history of what a member was sent."""

from __future__ import annotations

from collections.abc import Iterable
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import TruncDate

from association.membership.representatives.models import Representative
from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail import kinds
from cms.mail.models import Message
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def write_to_members(*, organisation_ids: Iterable[int], subject: str, text: str, user: User) -> int:
    """E-mail the recipient of each organisation, and return the number of addresses. Replies go to the user.

    An address receives the same text once a day at most, even if it stands for several organisations.

    Raises:
        BusinessRuleError: None of the organisations has an e-mail address.
    """
    recipients = {row.address: row for row in get_organisation_recipients(organisation_ids).values()}
    if not recipients:
        raise BusinessRuleError("Aucun de ces adhérents n’a d’adresse e-mail.")
    digest = sha256(repr((subject, text)).encode()).hexdigest()
    for address, recipient in recipients.items():
        queue_email(
            kind="membership.message",
            to=address,
            template="association/membership/emails/message.html",
            context={"title": subject, "message": text, "name": recipient.name},
            recipient=recipient.record,
            reply_to=user.email,
            key=f"membership.message:{today()}:{digest}:{address}",
        )
    return len(recipients)


def get_sent_messages(organisation_id: int | OuterRef) -> QuerySet[Message]:
    """Return the e-mails sent to an organisation, or to its representatives during their term, newest first.

    Sign-in links and codes are left out. The messages are annotated with `day`.
    """
    types = ContentType.objects.get_for_models(Organisation, Person)
    nested: Any = OuterRef(organisation_id) if isinstance(organisation_id, OuterRef) else organisation_id
    terms = Representative.objects.filter(organisation=nested)
    during_term = terms.filter(
        Q(end_on=None) | Q(end_on__gte=OuterRef("day")),
        start_on__lte=OuterRef("day"),
        person=OuterRef("recipient_id"),
    )
    to_representative = Q(
        Exists(during_term), recipient_type=types[Person], recipient_id__in=Subquery(terms.values("person"))
    )
    return (
        Message.objects.annotate(day=TruncDate("created_at"))
        .filter(Q(recipient_type=types[Organisation], recipient_id=organisation_id) | to_representative)
        .exclude(kind__in=kinds.get_short_lived_codes())
    )
