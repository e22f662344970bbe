"""Tells the holder of a member when staff change who represents it: whoever is named may vote and sign."""

from collections import defaultdict
from contextlib import contextmanager

from django.db import transaction
from django.db.models import Q

from association.membership.representatives.models import Representative
from association.records.dated import today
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
    merged_into: the key of the organisation that they have all become.
    """
    after = terms_not_over([*before, merged_into])
    for key, rows in before.items():
        holder = next((row for row in rows if row.kind == Representative.Kind.HOLDER and row.holds()), None)
        terms = after[merged_into or key]
        if holder and holder.person.preferred_email and _said(rows) != _said(terms):
            write(
                kind="membership.representatives_changed",
                to=holder.person.preferred_email,
                template="membership/representatives_changed",
                context={"person": holder.person, "organisation": holder.organisation, "terms": terms},
                recipient=holder.person,
            )


def terms_not_over(organisations):
    """{key of an organisation: the terms of its representatives, today or later}."""
    rows = Representative.objects.filter(
        Q(end_on=None) | Q(end_on__gt=today()), organisation__in=organisations
    )
    found = defaultdict(list)
    for row in rows.select_related("person", "organisation").prefetch_related("person__emails"):
        found[row.organisation_id].append(row)
    return found


def _said(rows):
    """What matters of terms: a day of the past that is put right changes nothing for anybody."""
    return {(row.person_id, row.kind, max(row.start_on, today()), row.end_on) for row in rows}
