"""The history of what a member was sent."""

from __future__ import annotations

from datetime import date

from django.contrib.contenttypes.models import ContentType
from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce, TruncDate

from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Person
from cms.mail import kinds
from cms.mail.models import Message


def select_terms_with_message(messages: QuerySet[Message]) -> QuerySet[Representative]:
    """Return the terms during which a representative was sent one of some e-mails.

    They are annotated with the `created_at` of the last one.
    """
    during_term = messages.filter(
        recipient_type=ContentType.objects.get_for_model(Person),
        recipient_id=OuterRef("person"),
        created_at__date__gte=OuterRef("start_on"),
        created_at__date__lte=OuterRef("last_counted_day"),
    )
    latest = during_term.order_by("-created_at").values("created_at")[:1]
    terms = Representative.objects.annotate(last_counted_day=Coalesce("end_on", date.max))
    return terms.annotate(created_at=Subquery(latest)).filter(created_at__isnull=False)


def get_sent_messages(organisation_id: int) -> QuerySet[Message]:
    """Return the e-mails sent to an organisation, or to its representatives during their term, newest first.

    Sign-in links and codes are left out. The messages are annotated with `day`.
    """
    types = ContentType.objects.get_for_models(Organisation, Person)
    terms = Representative.objects.filter(organisation=organisation_id)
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
