"""Tells the holder of a member when staff change who represents it: whoever is named may vote and sign."""

from collections import defaultdict
from contextlib import contextmanager

from django.db import transaction
from django.db.models import Exists, OuterRef

from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import EventKind
from association.records.dated import ends_after, today
from association.records.term_services import to_come
from cms.outbox.services import write


@contextmanager
def holders_warned(organisations):
    """Around an act: each holder in place before it is written to, where it changed the terms not over.

    organisations: keys.
    """
    with transaction.atomic():
        before = terms_not_over(organisations)
        yield
        warn_holders(before)


def warn_holders(before, merged_into=None):
    """Write to the former holder of each organisation whose terms have changed.

    before: what terms_not_over() returned before the act.
    merged_into: the key of the organisation that they have all become. The holder of a member is then written
    to even if no term changed, as the merge may have changed its membership.
    """
    after = terms_not_over([*before, merged_into])
    for key, rows in before.items():
        holder = next((row for row in rows if _is_holder_to_warn(row)), None)
        terms = after[merged_into or key]
        if holder and (to_come(rows) != to_come(terms) or (merged_into and holder.was_member)):
            context = {"person": holder.person, "organisation": holder.organisation, "terms": terms}
            write(
                kind="membership.representatives_changed",
                to=holder.person.preferred_email,
                template="membership/representatives_changed",
                context=context | {"merged": bool(merged_into)},
                recipient=holder.person,
            )


def _is_holder_to_warn(row):
    """Whether this is today's holder, with an address, unless the organisation has only ever applied."""
    is_holder = row.kind == Representative.Kind.HOLDER and row.holds()
    return is_holder and (row.speaks or row.was_member) and row.person.preferred_email


def terms_not_over(organisations):
    """{key of an organisation: the terms of its representatives, today or later}.

    Each says whether it `speaks` today, and whether its organisation ever `was_member`: admitted, whatever it
    signed.
    """
    rows = Representative.objects.filter(ends_after(today()), organisation__in=organisations)
    rows = rows.annotate(speaks=Exists(Representative.objects.speaking().filter(pk=OuterRef("pk"))))
    joined = Membership.objects.filter(
        organisation=OuterRef("organisation"), events__kind=EventKind.ADMISSION
    )
    rows = rows.annotate(was_member=Exists(joined))
    found = defaultdict(list)
    for row in rows.select_related("person", "organisation").prefetch_related("person__emails"):
        found[row.organisation_id].append(row)
    return found
