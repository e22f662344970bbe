"""The history of what a member was sent."""

from __future__ import annotations

from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import TruncDate

from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Person
from cms.mail import kinds
from cms.mail.models import Message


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
